package dev.rota.archive;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.BasicArrayCache;
import org.tukaani.xz.XZInputStream;

/** The formats that can be unpacked, recognized by their first bytes. */
public enum ArchiveFormat {
    ZIP("504b(0304|0506|0708|3030504b)"),
    TAR_GZIP("1f8b"),
    TAR_BZIP2("425a683.314159"),
    TAR_XZ("fd377a585a00"),
    /** pzstd begins with a skippable frame. */
    TAR_ZSTD("28b52ffd|5.2a4d18"),
    /** Anything else: the oldest tar format has no signature. */
    TAR("");

    private static final int HEAD_BYTES = 8;

    /** Twice what {@code xz -9} needs. */
    private static final int MAX_XZ_KIB = 130 * 1024;

    private final Pattern signature;

    ArchiveFormat(String hex) {
        signature = Pattern.compile(hex);
    }

    public static ArchiveFormat of(Path file) throws IOException {
        try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            return of(in);
        }
    }

    /** Does not advance the stream. */
    static ArchiveFormat of(BufferedInputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        String head = HexFormat.of().formatHex(in.readNBytes(HEAD_BYTES));
        in.reset();
        return Arrays.stream(values())
                .filter(f -> f.signature.matcher(head).lookingAt())
                .findFirst()
                .orElseThrow();
    }

    /** Also reads concatenated streams, which parallel compressors write. */
    InputStream decompress(InputStream in) throws IOException {
        return switch (this) {
            case TAR_GZIP -> new GZIPInputStream(in, ArchiveReader.BUFFER);
            case TAR_BZIP2 -> new BZip2CompressorInputStream(in, true);
            case TAR_XZ ->
                new XZInputStream(
                        in,
                        (int) Math.min(MAX_XZ_KIB, Runtime.getRuntime().maxMemory() / 2 / 1024),
                        new BasicArrayCache());
            case TAR_ZSTD -> new ZstdInputStreamNoFinalizer(in);
            case TAR, ZIP -> in;
        };
    }
}
