package dev.rota.agent.exec;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Flushes a whole file system to disk, which is much faster than syncing thousands of files individually. */
public final class FileSystemSync {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private FileSystemSync() {}

    /**
     * Makes everything written so far below a path durable.
     *
     * @throws IOException if that fails or takes longer than five minutes
     */
    public static void sync(Path path) throws IOException, InterruptedException {
        CommandLine command = CommandLine.of(List.of("sync", "-f", path.toString()), RunAs.self());
        CommandRunner.Result result = CommandRunner.run(command, LIMIT);
        if (result.timedOut() || result.exit() != 0) {
            throw new IOException("cannot write " + path + " to the disk: "
                    + (result.timedOut()
                            ? "timed out after 5 minutes"
                            : result.output().strip()));
        }
    }
}
