package dev.rota.load.xmpp;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The client's XEP-0198 state: the stanzas that the server has not acknowledged, and the count of handled ones. Thread-safe. */
final class StreamManagement {
    /** Counters on the wire wrap at 2^32. */
    private static final long WRAP = 1L << 32;

    private final Deque<String> backlog = new ArrayDeque<>();
    private final Deque<String> unacknowledged = new ArrayDeque<>();
    private long acknowledged;
    private long handled;
    private String resumption = "";

    /** Starts counting for a new session, and queues the unacknowledged stanzas of the previous one for resending. */
    synchronized void begin() {
        unacknowledged.stream().filter(s -> !s.startsWith("<presence")).forEach(backlog::add);
        unacknowledged.clear();
        acknowledged = 0;
        handled = 0;
        resumption = "";
    }

    /** The next stanza to be sent again, now counted as sent in this session. */
    synchronized Optional<String> nextOfBacklog() {
        Optional<String> next = Optional.ofNullable(backlog.poll());
        next.ifPresent(unacknowledged::add);
        return next;
    }

    /** Sets the id for resuming this session; empty if it cannot be resumed. */
    synchronized void resumableAs(String id) {
        resumption = id;
    }

    /** Id of the session that can be resumed, empty if there is none. */
    synchronized String resumption() {
        return resumption;
    }

    /** Records a stanza that is about to be sent. */
    synchronized void sent(String stanza) {
        unacknowledged.add(stanza);
    }

    /** Records the server's count of handled stanzas. */
    synchronized void acknowledged(long count) {
        long more = Math.floorMod(count - acknowledged, WRAP);
        // A count above the number sent is a server error, and acknowledges everything.
        for (long i = 0; i < more && !unacknowledged.isEmpty(); i++) {
            unacknowledged.remove();
        }
        acknowledged = count;
    }

    /** What the server has not acknowledged, oldest first. */
    synchronized List<String> unacknowledged() {
        return List.copyOf(unacknowledged);
    }

    /** Counts a handled stanza from the server. */
    synchronized void received() {
        handled = (handled + 1) % WRAP;
    }

    /** How many stanzas of the server were handled. */
    synchronized long handled() {
        return handled;
    }
}
