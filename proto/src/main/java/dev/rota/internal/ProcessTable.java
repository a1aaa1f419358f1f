package dev.rota.internal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Inspects processes through {@code /proc}. Zombies count as not running. */
public final class ProcessTable {
    /** Marks the agent's wrapper among the processes of the host. */
    public static final String WRAPPER_MARK = "rota-job";

    private static final Path PROC = Path.of("/proc");
    /** The indexes of the parent, process group and start time among the fields after the command name in {@code stat}. */
    private static final int PARENT = 1;

    private static final int GROUP = 2;

    private static final int STARTED = 19;

    private ProcessTable() {}

    /** One running process. */
    public record Running(long pid, List<String> command) {
        /** The command line, arguments separated by spaces. */
        public String text() {
            return String.join(" ", command);
        }
    }

    /** The id of the current boot; a process of another boot cannot run. */
    public static String bootId() {
        try {
            return Files.readString(PROC.resolve("sys/kernel/random/boot_id")).strip();
        } catch (IOException e) {
            return "unknown";
        }
    }

    public static boolean runs(long pid) {
        return stat(pid).isPresent();
    }

    /** The start time of a process in clock ticks since boot; empty if it is not running. */
    public static OptionalLong started(long pid) {
        return stat(pid).map(s -> OptionalLong.of(Long.parseLong(s[STARTED]))).orElse(OptionalLong.empty());
    }

    /** The current parent of a process; empty if the process is not running. */
    public static OptionalLong parent(long pid) {
        return stat(pid).map(s -> OptionalLong.of(Long.parseLong(s[PARENT]))).orElse(OptionalLong.empty());
    }

    /** Whether any process of a group runs. */
    public static boolean groupRuns(long group) {
        return !group(group).isEmpty();
    }

    /** The running processes of a group. */
    public static List<Long> group(long group) {
        String wanted = Long.toString(group);
        return pids().stream()
                .filter(pid -> stat(pid).filter(s -> s[GROUP].equals(wanted)).isPresent())
                .toList();
    }

    /** Whether a process leads its own group, so that a signal to the group reaches only it and what it started. */
    public static boolean leadsGroup(long pid) {
        return stat(pid).filter(s -> s[GROUP].equals(Long.toString(pid))).isPresent();
    }

    /** All processes except kernel threads, this process, and the agent's wrappers, whose command lines repeat the wrapped command. */
    public static List<Running> all() {
        long self = ProcessHandle.current().pid();
        List<Running> all = new ArrayList<>();
        for (long pid : pids()) {
            List<String> command = commandLine(pid);
            if (pid != self && !command.isEmpty() && !command.contains(WRAPPER_MARK) && runs(pid)) {
                all.add(new Running(pid, command));
            }
        }
        return all;
    }

    private static List<Long> pids() {
        List<Long> pids = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(PROC, "[0-9]*")) {
            entries.forEach(p -> pids.add(Long.valueOf(p.getFileName().toString())));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read " + PROC, e);
        }
        return pids;
    }

    private static List<String> commandLine(long pid) {
        try {
            String text = Files.readString(PROC.resolve(pid + "/cmdline"), StandardCharsets.ISO_8859_1);
            String utf8 = new String(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
            return utf8.isEmpty() ? List.of() : Arrays.asList(utf8.split("\0"));
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The fields after the command name, which may contain spaces and parentheses; empty for a zombie. */
    private static Optional<String[]> stat(long pid) {
        try {
            String text = Files.readString(PROC.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1);
            String[] fields = text.substring(text.lastIndexOf(')') + 2).split(" ", -1);
            boolean gone = fields[0].equals("Z") || fields[0].equals("X");
            return gone || fields.length <= STARTED ? Optional.empty() : Optional.of(fields);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
