package dev.rota.coordinator.web.view;

import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Reason;
import dev.rota.wire.operator.v1.ReleaseReview;
import java.util.List;
import java.util.stream.Stream;

/** Selects the evidence that a plan's page shows. */
public final class PlanDecision {
    private static final int PASSAGES_SHOWN = 3;

    private PlanDecision() {}

    /** The rules of a hop that decided its mode, or those that did not apply. */
    public static List<Reason> reasons(Hop hop, boolean decided) {
        return hop.getReasonsList().stream()
                .filter(reason -> reason.getDecided() == decided)
                .toList();
    }

    /** The most suspicious passages. */
    public static List<Citation> top(ReleaseReview review) {
        return review.getPassagesList().stream().limit(PASSAGES_SHOWN).toList();
    }

    /** Every citation that the page shows in its note. */
    public static Stream<Citation> citations(Plan plan) {
        return Stream.of(
                        plan.getHopsList().stream()
                                .flatMap(hop -> hop.getReasonsList().stream())
                                .map(Reason::getCited),
                        plan.getReviewList().stream().flatMap(review -> top(review).stream()),
                        plan.getManualList().stream().map(ManualStep::getCited))
                .flatMap(cited -> cited)
                .filter(cited -> cited.getFirstLine() > 0);
    }
}
