package dev.rota.sample;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Prevents a node from serving stale data after the others have continued without it, because it hung or because views differ.
 *
 * <p>A node serves for one term after all members in its view have confirmed that view. No write is acknowledged while a node that has left
 * the view may still hold its lease. In a partition, the smaller side does not serve.
 */
final class Lease {
    /** Shorter than the timeout that drops a hung member, so that its lease has expired by then. */
    private static final long TERM_MS = 3_000;

    private static final long RENEW_EVERY_MS = 300;
    /** A node that does not respond within this time is assumed not to be in a serving partition. */
    private static final int LOOK_MS = 500;

    private final Settings settings;
    private final Group group;
    /** When this node last confirmed each other node's view, by name. */
    private final Map<String, Long> confirmed = new ConcurrentHashMap<>();

    private long begin = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(TERM_MS);
    private int mergesCaughtUp;

    Lease(Settings settings, Group group) {
        this.settings = settings;
        this.group = group;
    }

    /** Renews the lease in an endless loop. */
    void keep() throws InterruptedException {
        while (true) {
            long asked = System.nanoTime();
            if (hasCaughtUp() && isConfirmed()) {
                synchronized (this) {
                    begin = asked;
                    notifyAll();
                }
            }
            TimeUnit.MILLISECONDS.sleep(RENEW_EVERY_MS);
        }
    }

    synchronized boolean isValid() {
        return isWithinTerm(begin);
    }

    /** Waits until this node may serve. */
    synchronized boolean await(long withinMs) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(withinMs);
        while (!isValid()) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
            if (leftMs <= 0) {
                return false;
            }
            wait(leftMs);
        }
        return true;
    }

    /** Records that this node has caught up after that many merges. The lease is not renewed before then. */
    synchronized void caughtUp(int merges) {
        mergesCaughtUp = Math.max(mergesCaughtUp, merges);
    }

    /** Confirms another node's renewal. Fails if the two views differ. */
    void confirm(String asker, List<String> seenByAsker) throws IOException {
        List<String> members = group.members();
        if (!members.equals(seenByAsker)) {
            throw new IOException(settings.name() + " sees " + members + ", " + asker + " sees " + seenByAsker);
        }
        confirmed.put(asker, System.nanoTime());
    }

    /** Whether no node outside these members may still serve clients, who would miss the newest writes there. */
    boolean onlyServedBy(List<String> members) {
        for (Map.Entry<String, Long> other : Map.copyOf(confirmed).entrySet()) {
            if (!members.contains(other.getKey()) && isWithinTerm(other.getValue())) {
                if (serves(new Neighbours(settings), other.getKey())) {
                    return false;
                }
                confirmed.remove(other.getKey(), other.getValue());
            }
        }
        return true;
    }

    private synchronized boolean hasCaughtUp() {
        return mergesCaughtUp == group.merges();
    }

    private boolean isConfirmed() {
        Neighbours neighbours = new Neighbours(settings, LOOK_MS);
        List<String> members = group.members();
        List<String> apart = settings.others().stream()
                .filter(other -> !members.contains(other) && serves(neighbours, other))
                .toList();
        boolean greaterPart = apart.size() < members.size()
                || (apart.size() == members.size() && Collections.min(members).compareTo(Collections.min(apart)) < 0);
        return greaterPart
                && group.allAnswer(Request.of(Request.Kind.CONFIRM, settings.name() + " " + String.join(" ", members)));
    }

    private boolean serves(Neighbours neighbours, String node) {
        return neighbours
                .identity(node)
                .filter(Neighbours.Identity::serving)
                .filter(other -> other.clusterId().equals(group.clusterId()))
                .isPresent();
    }

    private static boolean isWithinTerm(long begin) {
        return System.nanoTime() - begin < TimeUnit.MILLISECONDS.toNanos(TERM_MS);
    }
}
