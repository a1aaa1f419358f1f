package dev.rota.file;

import dev.rota.contract.text.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.function.LongConsumer;

/** SHA-256 of files and streams, in lower-case hexadecimal. */
public final class Digests {
    /** Read size: large enough to be limited by the disk, small enough for the agent's heap. */
    public static final int BUFFER = 128 * 1024;

    private static final int SLICE = 2048;

    private Digests() {}

    /** Feeds a part of a buffer in slices: the JVM switches to the processor's SHA instructions by the number of calls. */
    public static void update(MessageDigest digest, byte[] buffer, int offset, int length) {
        for (int at = 0; at < length; at += SLICE) {
            digest.update(buffer, offset + at, Math.min(SLICE, length - at));
        }
    }

    /** Adds a whole file to the digest and returns its size. */
    public static long feed(MessageDigest digest, Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return feed(digest, in, bytes -> {});
        }
    }

    private static long feed(MessageDigest digest, InputStream in, LongConsumer progress) throws IOException {
        long total = 0;
        byte[] buffer = new byte[BUFFER];
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
            update(digest, buffer, 0, n);
            progress.accept(n);
            total += n;
        }
        return total;
    }

    public static String of(Path file) throws IOException {
        return of(file, bytes -> {});
    }

    /** Like {@link #of(Path)}, and reports the size of each piece read. */
    public static String of(Path file, LongConsumer progress) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return of(in, progress);
        }
    }

    /** Reads the rest of a stream, and leaves it open. */
    public static String of(InputStream in) throws IOException {
        return of(in, bytes -> {});
    }

    private static String of(InputStream in, LongConsumer progress) throws IOException {
        MessageDigest digest = Digest.start();
        feed(digest, in, progress);
        return Digest.hex(digest);
    }
}
