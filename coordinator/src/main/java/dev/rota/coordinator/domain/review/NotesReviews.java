package dev.rota.coordinator.domain.review;

import dev.rota.contract.version.Version;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * The latest review of each hop, for each kind of cluster. Immutable.
 *
 * @param all by {@link NotesReview#key}
 */
public record NotesReviews(SortedMap<String, NotesReview> all) {
    public static final NotesReviews NONE = new NotesReviews(TreePMap.empty());
    /** Beyond this number, the oldest review that forbids nothing is dropped. */
    static final int KEPT = 2_000;

    /** The reviews of exactly this hop. */
    public Stream<NotesReview> of(String product, Version from, Version to) {
        return all.values().stream()
                .filter(r -> r.product().equals(product) && r.from().equals(from) && r.to().equals(to));
    }

    /** The latest review of a list's hop that covers a cluster with these facts, whatever notes it was about. */
    public Optional<NotesReview> latest(String product, PlannedReview list, ReviewFacts facts) {
        return of(product, list.from(), list.to())
                .filter(r -> r.facts().covers(facts))
                .max(Comparator.comparing(NotesReview::at)
                        .thenComparingInt(r -> r.facts().values().size()));
    }

    /** The latest review, if it was of the list's current notes. */
    public Optional<NotesReview> current(String product, PlannedReview list, ReviewFacts facts) {
        return latest(product, list, facts).filter(r -> r.digest().equals(list.digest()));
    }

    /** Finds a reviewer's ban. A ban also applies to other facts, to a longer hop, and after the notes have changed. */
    public Optional<NotesReview> ban(String product, Version from, Version to) {
        return all.values().stream()
                .filter(r -> r.product().equals(product) && r.verdict() == NotesReview.Verdict.FULL_STOP)
                .filter(r -> from.compareTo(r.from()) <= 0 && r.to().compareTo(to) <= 0)
                .findFirst();
    }

    public PlannedReview.Effect effect(String product, PlannedReview list, ReviewFacts facts) {
        if (ban(product, list.from(), list.to()).isPresent()) {
            return PlannedReview.Effect.FORBIDDEN;
        }
        boolean cleared = list.alarm() != PlannedReview.Alarm.NONE
                && current(product, list, facts)
                        .filter(r -> r.verdict() == NotesReview.Verdict.SOFT)
                        .filter(r -> r.admin() || list.alarm() == PlannedReview.Alarm.DOUBT)
                        .isPresent();
        return cleared ? PlannedReview.Effect.CLEARED : PlannedReview.Effect.NONE;
    }

    /** Adds a review, which replaces the earlier ones of its hop that it covers. */
    public NotesReviews with(NotesReview review) {
        SortedMap<String, NotesReview> kept = new TreeMap<>(all);
        of(review.product(), review.from(), review.to())
                .filter(earlier -> review.facts().covers(earlier.facts()))
                .forEach(earlier -> kept.remove(earlier.key()));
        if (kept.size() >= KEPT) {
            kept.values().stream()
                    .filter(r -> r.verdict() != NotesReview.Verdict.FULL_STOP)
                    .min(Comparator.comparing(NotesReview::at))
                    .ifPresent(oldest -> kept.remove(oldest.key()));
        }
        kept.put(review.key(), review);
        return new NotesReviews(TreePMap.fromSortedMap(kept));
    }
}
