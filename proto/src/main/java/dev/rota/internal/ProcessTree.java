package dev.rota.internal;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Ends processes together with their descendants. */
public final class ProcessTree {
    /** How long an aborted command may take to clean up after itself. */
    public static final Duration GRACE = Duration.ofSeconds(10);

    /** Only a process that is stuck in the kernel, or belongs to another user, outlives KILL for so long. */
    private static final Duration AFTER_KILL = Duration.ofSeconds(5);

    private static final Duration POLL = Duration.ofMillis(20);

    private ProcessTree() {}

    /** Sends TERM, and KILL after the grace period. Returns when all have exited, or shortly after the KILL. */
    public static void end(List<Long> pids, Duration grace) throws InterruptedException {
        List<ProcessHandle> tree = withDescendants(pids.stream().flatMap(pid -> ProcessHandle.of(pid).stream()));
        tree.forEach(ProcessHandle::destroy);
        if (!exited(tree, grace)) {
            List<ProcessHandle> left = withDescendants(tree.stream().filter(ProcessTree::runs));
            left.forEach(ProcessHandle::destroyForcibly);
            exited(left, AFTER_KILL);
        }
    }

    /** Parents come first, so that a shell does not answer the end of its child by starting the next one. */
    private static List<ProcessHandle> withDescendants(Stream<ProcessHandle> roots) {
        return roots.flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
                .distinct()
                .toList();
    }

    private static boolean exited(List<ProcessHandle> processes, Duration within) throws InterruptedException {
        long end = System.nanoTime() + within.toNanos();
        while (processes.stream().anyMatch(ProcessTree::runs)) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            Thread.sleep(POLL.toMillis());
        }
        return true;
    }

    /** The handle detects a reused pid, and the table a zombie. */
    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && ProcessTable.runs(process.pid());
    }
}
