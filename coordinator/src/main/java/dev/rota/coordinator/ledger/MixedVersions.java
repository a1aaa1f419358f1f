package dev.rota.coordinator.ledger;

import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Tracks how long a cluster has run two versions, against the alarm limit. The timer carries over to the cluster's next
 * rollout.
 *
 * @param since when the first node served with another version than the rest
 */
public record MixedVersions(Instant since, Duration limit) {

    /** The timer of an active or ended rollout; empty if only one version runs. */
    public static Optional<MixedVersions> of(RolloutState s) {
        return s.mixedSince()
                .map(since -> new MixedVersions(since, s.plan().options().mixedLimit()));
    }

    /** The timer of the cluster's newest rollout. */
    public static Optional<MixedVersions> of(CoordinatorState s, String cluster) {
        return s.last(cluster).flatMap(MixedVersions::of);
    }

    /**
     * The timer's start for a new rollout. With mixed versions, the previous timer continues or a new one starts. With one version, the
     * previous timer continues only if members are absent.
     */
    static Optional<Instant> atStart(CoordinatorState s, RolloutState fresh) {
        long versions =
                fresh.plan().members().stream().map(m -> m.version()).distinct().count();
        return versions < 2
                ? of(s, fresh.plan().cluster())
                        .map(MixedVersions::since)
                        .filter(since -> !fresh.plan().safeguards().absent().isEmpty())
                : of(s, fresh.plan().cluster()).map(MixedVersions::since).or(() -> Optional.of(fresh.startedAt()));
    }

    public boolean tooLong(Instant now) {
        return now.isAfter(since.plus(limit));
    }

    private static String text(Duration d) {
        long seconds = d.toSeconds();
        return seconds % 3600 == 0 ? seconds / 3600 + "h" : seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
    }

    public String sentence(Instant now) {
        return "the cluster has run two versions since " + since
                + (tooLong(now) ? ", longer than the limit of " : "; the limit is ") + text(limit);
    }
}
