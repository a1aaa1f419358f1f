package dev.rota.coordinator.runtime.planning;

import static java.util.stream.Collectors.joining;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.DataPlace;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.WaitExplanation.Answer;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.data.DataInventory;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.internal.ShellWords;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The requirement that an operator has accepted each place of data that a plan leaves out or drops. */
final class DataAcceptance {
    private DataAcceptance() {}

    /** Empty if the plan puts no data at risk that was not accepted. */
    static Optional<PlanRequirement> of(CoordinatorState state, Plan plan, Optional<PlanSurvey> survey) {
        List<DataPlace> places = DataInventory.atRisk(
                plan, survey.map(s -> s.report().nodes()), state.registry().acceptedData(plan.cluster()));
        if (places.isEmpty()) {
            return Optional.empty();
        }
        String command = command(plan.cluster(), places);
        String sentence = DataInventory.restores(plan)
                ? "the backup does not cover " + names(places)
                        + ", which may not fit the restored data; return that to the time of the backup yourself. To restore the rest"
                : dropped(plan.cluster(), places);
        return Optional.of(new PlanRequirement(
                PlanRequirement.Kind.DATA,
                PlanRequirement.State.UNMET,
                RefusalCode.DATA_NOT_ACCEPTED.name(),
                sentence + ", run: " + command,
                List.of(new Answer("accept-data", "accept that for the cluster", command))));
    }

    /** Why a patch of another cluster must not stop these nodes of this one. */
    static Optional<Refusal> ofNeighbours(String cluster, Collection<NodeObservation> nodes, Set<String> accepted) {
        return Optional.of(DataInventory.transientIn(nodes, accepted))
                .filter(places -> !places.isEmpty())
                .map(places -> new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.DATA_NOT_ACCEPTED,
                        "the patch also stops nodes of " + cluster + ", and " + dropped(cluster, places) + ", run: "
                                + command(cluster, places)));
    }

    private static String dropped(String cluster, List<DataPlace> places) {
        return "stopping a node drops " + names(places) + "; to give that up in every rollout of " + cluster;
    }

    private static String names(List<DataPlace> places) {
        return places.stream().map(DataPlace::described).collect(joining(", "));
    }

    static String command(String cluster, List<DataPlace> places) {
        return "rota data accept " + cluster + " "
                + places.stream().map(place -> ShellWords.quote(place.name())).collect(joining(" "));
    }
}
