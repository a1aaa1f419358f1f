package dev.rota.agent.link;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Chooses the next coordinator and reconnect delay, following leader redirects or else rotating. Confined to the link
 * thread.
 */
final class CoordinatorSelector {
    /** The number of consecutive redirects followed without backoff. Coordinators that disagree must not cause a busy loop. */
    private static final int MAX_REDIRECTS = 3;

    private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9._:\\[\\]-]{1,260}:\\d{1,5}");

    private final List<String> coordinators;
    private final Backoff backoff;
    private Optional<String> leader = Optional.empty();
    private int next;
    private int redirects;

    CoordinatorSelector(List<String> coordinators, Backoff backoff) {
        this.coordinators = List.copyOf(coordinators);
        this.backoff = backoff;
    }

    /** The coordinator to try now. */
    String current() {
        return leader.orElseGet(() -> coordinators.get(next));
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
        Optional<String> elsewhere = named.filter(
                        address -> ADDRESS.matcher(address).matches())
                .filter(address -> !address.equals(current()));
        if (elsewhere.isEmpty()) {
            leader = Optional.empty();
            next = (next + 1) % coordinators.size();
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
    }
}
