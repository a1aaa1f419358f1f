package dev.rota.coordinator.web.view;

import dev.rota.coordinator.domain.NameLists;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.ManualStep;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Reason;
import dev.rota.wire.operator.v1.ReleaseReview;
import java.util.List;
import java.util.stream.Collectors;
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

    /** The phases of a batch, after its nodes unless the title names them; its estimate; and any limit on a later rollback. */
    public static String work(Batch batch) {
        List<String> nodes = batch.getLanesList().stream().map(Lane::getNode).toList();
        String names = NameLists.text(nodes);
        long estimate = batch.getLanesList().stream()
                .mapToLong(Lane::getEstimateMs)
                .max()
                .orElse(0);
        return (batch.getTitle().endsWith(names) ? "" : names + ": ")
                + batch.getLanesList().stream()
                        .flatMap(lane -> lane.getPhasesList().stream())
                        .distinct()
                        .collect(Collectors.joining(", "))
                + (estimate == 0 ? "" : "; " + Formats.elapsed(estimate))
                + switch (batch.getReversibility()) {
                    case "with-restore" -> "; a rollback then restores the backup";
                    case "irreversible" -> "; a rollback is then not possible";
                    default -> "";
                };
    }
}
