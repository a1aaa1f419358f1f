package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the process that has locked the package database. It reads the kernel's table, because trying a lock could make its next user fail. */
public final class PackageLocks {
    public static final List<Path> FILES = Stream.of(
                    "/var/lib/dpkg/lock-frontend",
                    "/var/lib/dpkg/lock",
                    "/var/lib/rpm/.rpm.lock",
                    "/usr/lib/sysimage/rpm/.rpm.lock")
            .map(Path::of)
            .toList();

    private static final Pattern LOCK =
            Pattern.compile("\\d+: POSIX +\\w+ +WRITE (?<pid>\\d+) \\w+:\\w+:(?<inode>\\d+) .*");

    private PackageLocks() {}

    /** Names the holder of one of these files. Empty if none is seen; the installation then still waits for the lock itself. */
    public static Optional<String> holder(List<Path> files) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/locks"))) {
                Matcher lock = LOCK.matcher(line);
                for (Path file : lock.matches() ? files : List.<Path>of()) {
                    Path process = Path.of("/proc", lock.group("pid"));
                    // /proc/locks shows the device underneath an overlay, so the process's open files identify the file
                    // system.
                    if (Files.exists(file)
                            && String.valueOf(Files.getAttribute(file, "unix:ino"))
                                    .equals(lock.group("inode"))
                            && hasOpen(process, file.toRealPath())) {
                        return Optional.of(Files.readString(process.resolve("comm"))
                                        .strip() + " (process " + lock.group("pid") + ") holds the package lock "
                                + file);
                    }
                }
            }
            return Optional.empty();
        } catch (IOException | UncheckedIOException endedOrNotOurs) {
            return Optional.empty();
        }
    }

    /** Waits until none of these files is locked or the deadline has passed, and reports each holder. */
    static void await(List<Path> files, Deadline deadline, Consumer<String> output) throws InterruptedException {
        Optional<String> holder = holder(files);
        while (holder.isPresent() && !deadline.passed()) {
            output.accept("waiting: " + holder.get() + "\n");
            deadline.pause(Duration.ofSeconds(2));
            holder = holder(files);
            if (holder.isEmpty()) {
                output.accept("the package lock is free\n");
            }
        }
    }

    private static boolean hasOpen(Path process, Path file) throws IOException {
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            return descriptors.anyMatch(descriptor -> {
                try {
                    return Files.readSymbolicLink(descriptor).equals(file);
                } catch (IOException closed) {
                    return false;
                }
            });
        }
    }
}
