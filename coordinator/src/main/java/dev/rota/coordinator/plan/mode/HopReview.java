package dev.rota.coordinator.plan.mode;

import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.review.NotesReview;
import dev.rota.coordinator.domain.review.NotesReviews;
import dev.rota.coordinator.domain.review.PlannedReview;
import dev.rota.coordinator.domain.review.PlannedReview.Alarm;
import dev.rota.coordinator.domain.review.PlannedReview.Effect;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.notes.NotesVerdict;
import dev.rota.coordinator.plan.PlanInputs;
import dev.rota.coordinator.plan.path.Hop;
import java.util.List;
import java.util.Optional;

/**
 * The review list of a hop in a plan, and the verdict that bears on its mode.
 *
 * @param list empty while the journal cannot store it
 */
public record HopReview(Optional<PlannedReview> list, Optional<NotesReview> verdict) {

    public static HopReview of(PlanInputs in, Hop hop, ProductNotes notes, HopNotes read) {
        if (in.reviews().isEmpty()) {
            return new HopReview(Optional.empty(), Optional.empty());
        }
        if (hop.to().compareTo(hop.from()) <= 0) {
            var nothing = new PlannedReview(hop.from(), hop.to(), "", List.of(), 0, Alarm.NONE, Effect.NONE);
            return new HopReview(Optional.of(nothing), Optional.empty());
        }
        NotesReviews reviews = in.reviews().get();
        String product = in.recipe().name();
        ReviewFacts facts = new ReviewFacts(read.assumed());
        PlannedReview list =
                ReviewReading.of(in.recipe(), in.releases(), notes, hop, facts).list(alarm(in, hop, read));
        return new HopReview(
                Optional.of(list.with(reviews.effect(product, list, facts))),
                reviews.ban(product, hop.from(), hop.to()).or(() -> reviews.current(product, list, facts)));
    }

    private static Alarm alarm(PlanInputs in, Hop hop, HopNotes read) {
        if (read.verdict().outcome() == NotesVerdict.Outcome.FULL_STOP) {
            return Alarm.BAN;
        }
        boolean doubt = read.verdict().forbidsSoft()
                || !read.missing().isEmpty()
                || (read.stops() && ReviewReading.stopStepsDecide(in.recipe(), hop));
        return doubt ? Alarm.DOUBT : Alarm.NONE;
    }

    /** Whether a reviewer has dismissed the reader's objection to a soft upgrade. */
    boolean cleared() {
        return list.filter(l -> l.effect() == Effect.CLEARED).isPresent();
    }

    /** Why a hop is soft although the reader objects. */
    Reason clearance(HopNotes notes) {
        String objection = notes.verdict().forbidsSoft() || notes.missing().isEmpty()
                ? " dismissed what the notes say against it"
                : " allowed it without release notes";
        return new Reason(
                Reason.Code.PROCEDURE_DEFAULT,
                "a soft upgrade is possible, because " + verdict.orElseThrow().by() + objection,
                true,
                notes.cited().filter(cited -> notes.verdict().forbidsSoft()));
    }

    /** The reviewer's own ban, if there is one. */
    Optional<Reason> ban() {
        return verdict.filter(v -> v.verdict() == NotesReview.Verdict.FULL_STOP)
                .map(v -> new Reason(
                        Reason.Code.NOTES_BAN,
                        v.by() + " reviewed the notes from " + v.from() + " to " + v.to()
                                + " and forbade a soft upgrade: " + v.reason(),
                        true));
    }

    /** Adds the reviewer's verdict to a reason from the notes. */
    Reason applyTo(Reason reason) {
        Optional<NotesReview> soft = verdict.filter(v -> v.verdict() == NotesReview.Verdict.SOFT);
        if (!reason.decided() || soft.isEmpty()) {
            return reason;
        }
        String answer = cleared()
                ? "; cleared by " + soft.get().by() + ": " + soft.get().reason()
                : "; " + soft.get().by() + " reviewed it as soft, but only an admin can override a definite ban";
        return new Reason(reason.code(), reason.sentence() + answer, !cleared(), reason.cited());
    }
}
