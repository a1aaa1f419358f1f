package dev.rota.demo;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The directory that holds all files of one run.
 *
 * @param path an absolute path
 */
public record WorkDirectory(Path path) {
    private static final String PREFIX = "rota-demo-";
    private static final String MARK = "ROTA_SITE";
    /** The maximum number of passes, because a process may start another one while it is being stopped. */
    private static final int ROUNDS_MAX = 10;

    private static final Duration LEFTOVER_GRACE = Duration.ofSeconds(2);
    private static final long MB = 1024L * 1024;

    /** Creates a temporary work directory. */
    public static WorkDirectory create() throws IOException {
        return new WorkDirectory(Files.createTempDirectory(PREFIX).toRealPath());
    }

    /**
     * The work directory of an earlier run.
     *
     * @throws UsageException if the path is not a work directory
     */
    static WorkDirectory of(String text) throws IOException, UsageException {
        Path path = Path.of(text).toAbsolutePath().normalize();
        Path name = path.getFileName();
        if (name == null || !name.toString().matches(PREFIX + "\\d+")) {
            throw new UsageException(
                    "--stop " + text + ": not a demo's work directory, whose name is " + PREFIX + " and a number");
        }
        return new WorkDirectory(Files.isDirectory(path) ? path.toRealPath() : path);
    }

    /**
     * Stops the processes of an earlier run, and removes the directory.
     *
     * @return a summary for the user
     * @throws UsageException when there was nothing to stop or to remove
     */
    String stop() throws IOException, InterruptedException, UsageException {
        boolean there = Files.isDirectory(path);
        int ended = endProcesses();
        if (!there && ended == 0) {
            throw new UsageException("--stop " + path
                    + ": no such directory, and none of its processes is running; was it already stopped?");
        }
        if (there) {
            remove();
        }
        return "stopped %d processes%s".formatted(ended, there ? " and removed " + path : "");
    }

    /** The environment variable by which {@link #endProcesses} finds a process whose command line does not name the directory. */
    Map<String, String> mark() {
        return Map.of(MARK, path.toString());
    }

    /**
     * Stops every process whose command line names the directory or whose environment has its mark. Parentage is not enough: steps and
     * daemons run in their own sessions, and kept processes are orphans. Spares this process and its ancestors, whose command lines may
     * also name the directory.
     *
     * @return the number of processes stopped
     */
    int endProcesses() throws InterruptedException {
        int ended = 0;
        for (int round = 0; round < ROUNDS_MAX; round++) {
            int now = endThoseSeen();
            if (now == 0) {
                break;
            }
            ended += now;
        }
        return ended;
    }

    private int endThoseSeen() throws InterruptedException {
        Pattern mark = Pattern.compile(Pattern.quote(path.toString()) + "(?!\\d)");
        Set<Long> spared = new HashSet<>();
        for (Optional<ProcessHandle> p = Optional.of(ProcessHandle.current());
                p.isPresent();
                p = p.get().parent()) {
            spared.add(p.get().pid());
        }
        List<ProcessHandle> left = ProcessHandle.allProcesses()
                .filter(p -> !spared.contains(p.pid()))
                .filter(p -> mark.matcher(p.info().commandLine().orElse("")).find() || isMarked(p))
                .toList();
        for (ProcessHandle process : left) {
            Processes.end(process, LEFTOVER_GRACE);
        }
        return left.size();
    }

    /** Works only on Linux, and only for processes of the same user. */
    private boolean isMarked(ProcessHandle process) {
        try {
            byte[] environment = Files.readAllBytes(Path.of("/proc", String.valueOf(process.pid()), "environ"));
            return List.of(new String(environment, StandardCharsets.UTF_8).split("\0", -1))
                    .contains(MARK + "=" + path);
        } catch (IOException gone) {
            return false;
        }
    }

    /** Describes the directory's size and how to remove it. */
    public String describe() {
        return "logs and data are in %s (%d MB); to remove them: rm -r %s"
                .formatted(path, (bytes() + MB - 1) / MB, path);
    }

    private long bytes() {
        long[] sum = {0};
        try {
            Files.walkFileTree(path, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    sum[0] += attributes.isRegularFile() ? attributes.size() : 0;
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException gone) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            System.err.println("demo: " + path + " cannot be read completely: " + e.getMessage());
        }
        return sum[0];
    }

    /** Deletes the directory recursively. */
    public void remove() throws IOException {
        MoreFiles.deleteRecursively(path, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}
