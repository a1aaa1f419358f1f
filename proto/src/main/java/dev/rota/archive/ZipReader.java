package dev.rota.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rota.archive.ArchiveEntry.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;

/** Reads a zip through its central directory, which alone has the modes, and the sizes of streamed entries. */
final class ZipReader {
    private static final Charset DOS = Charset.forName("IBM437");

    /** The library keeps the directory in memory, at up to ten times its size. */
    private static final int MAX_DIRECTORY_MIB = 20;

    private static final Set<ZipMethod> METHODS = Set.of(
            ZipMethod.STORED,
            ZipMethod.DEFLATED,
            ZipMethod.ENHANCED_DEFLATED,
            ZipMethod.BZIP2,
            ZipMethod.IMPLODING,
            ZipMethod.UNSHRINKING);

    private ZipReader() {}

    static void read(ArchiveSource source, long size, EntryRules rules) throws IOException {
        try (ZipFile zip = open(source, size)) {
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntriesInPhysicalOrder());
            boolean hasSlashes = entries.stream().anyMatch(e -> e.getName().contains("/"));
            for (ZipArchiveEntry entry : entries) {
                RawPath name = name(entry);
                // On Unix a backslash is an ordinary character, but some Windows tools claim to be Unix.
                if (!hasSlashes || entry.getPlatform() != ZipArchiveEntry.PLATFORM_UNIX) {
                    name = new RawPath(name.bytes().replace('\\', '/'));
                }
                readEntry(zip, entry, name, rules);
            }
        }
    }

    private static ZipFile open(ArchiveSource source, long size) throws IOException {
        AtomicLong allowed = new AtomicLong(MAX_DIRECTORY_MIB << 20);
        ArchiveSource limited = (into, offset) -> {
            if (allowed.addAndGet(-into.remaining()) < 0) {
                throw new BadArchiveException(
                        "its list of entries exceeds " + MAX_DIRECTORY_MIB + " MiB; repack it as a tar");
            }
            return source.read(into, offset);
        };
        try {
            ZipFile zip = ZipFile.builder()
                    .setSeekableByteChannel(new SourceChannel(limited, size))
                    .setCharset(DOS)
                    .get();
            allowed.set(Long.MAX_VALUE);
            return zip;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (IOException | RuntimeException e) {
            throw new BadArchiveException("it is damaged or truncated: the zip's list of entries cannot be read", e);
        }
    }

    /** A name without a declared encoding is CP437 by the specification, but Linux and macOS write UTF-8. */
    private static RawPath name(ZipArchiveEntry entry) {
        RawPath raw = RawPath.of(entry.getRawName());
        return switch (entry.getNameSource()) {
            case NAME_WITH_EFS_FLAG -> raw;
            case NAME -> raw.isUtf8() ? raw : RawPath.of(entry.getName().getBytes(UTF_8));
            case UNICODE_EXTRA_FIELD -> RawPath.of(entry.getName().getBytes(UTF_8));
        };
    }

    private static void readEntry(ZipFile zip, ZipArchiveEntry entry, RawPath name, EntryRules rules)
            throws IOException {
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw new BadArchiveException("entry " + name + " is encrypted; repack the archive without a password");
        }
        if (METHODS.stream().noneMatch(method -> method.getCode() == entry.getMethod())) {
            throw new BadArchiveException("entry " + name + " uses the unsupported compression method "
                    + entry.getMethod() + "; repack the archive with deflate");
        }
        boolean directory = name.bytes().endsWith("/");
        Kind kind = directory ? Kind.DIRECTORY : entry.isUnixSymlink() ? Kind.SYMBOLIC_LINK : Kind.FILE;
        int mode = entry.getUnixMode() == 0 ? (directory ? 0755 : 0644) : entry.getUnixMode() & 07777;
        try (CheckedInputStream content = new CheckedInputStream(
                new DecodedStream(DecodedStream.decode(() -> zip.getInputStream(entry))), new CRC32())) {
            RawPath target = RawPath.of(
                    kind == Kind.SYMBOLIC_LINK ? content.readNBytes(EntryRules.MAX_TARGET_BYTES + 1) : new byte[0]);
            rules.accept(
                    new ArchiveEntry(
                            kind, name, target, mode, entry.getLastModifiedTime(), Optional.empty(), false, Map.of()),
                    content);
            content.transferTo(OutputStream.nullOutputStream());
            if (content.getChecksum().getValue() != entry.getCrc()) {
                throw new BadArchiveException("it is damaged: entry " + name + " does not match its checksum");
            }
        }
    }
}
