package dev.rota.agent.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.LongConsumer;

/** SHA-256 of bytes and files. */
public final class Digests {
    /** Read size: large enough to be limited by the disk, small enough for the agent's heap. */
    public static final int BUFFER = 128 * 1024;

    private static final int SLICE = 2048;

    private Digests() {}

    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    /** The digest in lower-case hexadecimal; resets it. */
    public static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Feeds the start of a buffer in slices: the JVM switches to the processor's SHA instructions by the number of calls. */
    public static void update(MessageDigest digest, byte[] buffer, int length) {
        for (int at = 0; at < length; at += SLICE) {
            digest.update(buffer, at, Math.min(SLICE, length - at));
        }
    }

    /** Adds a whole file to the digest and returns its size. */
    public static long feed(MessageDigest digest, Path file) throws IOException {
        return feed(digest, file, bytes -> {});
    }

    private static long feed(MessageDigest digest, Path file, LongConsumer progress) throws IOException {
        long total = 0;
        byte[] buffer = new byte[BUFFER];
        try (InputStream in = Files.newInputStream(file)) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                update(digest, buffer, n);
                progress.accept(n);
                total += n;
            }
        }
        return total;
    }

    /** SHA-256 of a file in lower-case hexadecimal. */
    public static String of(Path file) throws IOException {
        return of(file, bytes -> {});
    }

    /** Like {@link #of(Path)}, and reports the size of each piece read. */
    public static String of(Path file, LongConsumer progress) throws IOException {
        MessageDigest digest = sha256();
        feed(digest, file, progress);
        return hex(digest);
    }
}
