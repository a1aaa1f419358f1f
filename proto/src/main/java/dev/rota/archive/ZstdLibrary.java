package dev.rota.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.RecyclingBufferPool;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Loads zstd's native library, which must first be copied from its jar to a file system that is not mounted noexec. */
public final class ZstdLibrary {
    private static final int LEVEL = 3;

    /** More would outrun the one thread that reads and hashes. */
    private static final int MAX_THREADS = 4;

    private static final int JOB_BYTES = 2 << 20;

    private ZstdLibrary() {}

    /** Compresses into a stream. The library must be loaded. */
    public static OutputStream compress(OutputStream out, boolean parallel) throws IOException {
        return new ZstdOutputStreamNoFinalizer(out, RecyclingBufferPool.INSTANCE, LEVEL)
                .setChecksum(true)
                .setWorkers(
                        parallel ? Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors()) : 0)
                .setJobSize(JOB_BYTES);
    }

    /**
     * Tries the temporary directory, the given ones, the home directory and that of the jar. Does nothing once loaded.
     *
     * @throws IOException if none of them works
     */
    public static void load(Path... directories) throws IOException {
        List<File> candidates = candidates(directories);
        String cause = "";
        for (File candidate : candidates) {
            try {
                Native.load(candidate);
                return;
            } catch (LinkageError e) {
                cause = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            }
        }
        throw new IOException("the zstd library cannot be loaded from any of " + candidates + " (" + cause
                + "); set ROTA_JAVA_OPTS=-DZstdTempFolder=DIR to a writable directory that is not mounted noexec");
    }

    /** The directories that {@link #load} tries, in order. */
    public static List<File> candidates(Path... directories) {
        List<File> candidates = new ArrayList<>();
        candidates.add(new File(System.getProperty("ZstdTempFolder", System.getProperty("java.io.tmpdir"))));
        for (Path directory : directories) {
            candidates.add(directory.toFile());
        }
        candidates.add(new File(System.getProperty("user.home")));
        String jar =
                Native.class.getProtectionDomain().getCodeSource().getLocation().getPath();
        candidates.add(new File(URLDecoder.decode(jar.replace("+", "%2B"), UTF_8)).getParentFile());
        return candidates;
    }
}
