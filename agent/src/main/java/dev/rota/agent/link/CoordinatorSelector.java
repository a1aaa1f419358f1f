package dev.rota.agent.link;

import dev.rota.internal.KnownCoordinators;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the next coordinator and reconnect delay, following leader redirects or else rotating. Confined to the link
 * thread.
 */
final class CoordinatorSelector {
    /** The number of consecutive redirects followed without backoff. Coordinators that disagree must not cause a busy loop. */
    private static final int MAX_REDIRECTS = 3;

    private final KnownCoordinators known;
    private final Backoff backoff;
    private Optional<String> leader = Optional.empty();
    private int next;
    private int redirects;
    private boolean restart;

    CoordinatorSelector(KnownCoordinators known, Backoff backoff) {
        this.known = known;
        this.backoff = backoff;
    }

    /** The coordinator to try now. */
    String current() {
        List<String> coordinators = known.all();
        return leader.orElseGet(() -> coordinators.get(next % coordinators.size()));
    }

    /**
     * Selects the next coordinator after a connection has ended or failed.
     *
     * @param named the leader's address from a redirect; followed even if it is not configured, because it must present a certificate from
     *     the same CA
     * @param took the duration of the connection or attempt
     * @return the delay before the next attempt
     */
    Duration ended(Optional<String> named, Duration took) {
        Optional<String> elsewhere =
                named.filter(KnownCoordinators::isAddress).filter(address -> !address.equals(current()));
        if (elsewhere.isEmpty()) {
            leader = Optional.empty();
            next = restart ? 0 : (next + 1) % known.all().size();
            restart = false;
            return backoff.next(took);
        }
        leader = elsewhere;
        redirects++;
        return redirects <= MAX_REDIRECTS ? backoff.turn() : backoff.next(took);
    }

    void overloaded() {
        backoff.overloaded();
    }

    void spread(Duration window) {
        backoff.spread(window);
    }

    /** Resets the backoff and the redirect count after a stable connection. */
    void good() {
        backoff.reset();
        redirects = 0;
        // Behind a proxy, the coordinators' own addresses may be out of reach, so the configured ones are tried first.
        restart = !known.learned().isEmpty() && !known.learned().contains(current());
    }
}
