package dev.rota.coordinator.runtime.advice.source;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.plan.rollback.RejoinPlanner;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Drawback;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.List;

/** Drafts the ways to make one cluster again of nodes that run apart from it, or cannot start in it. */
public record RejoinRemedies(Situation s) {
    private static final int MAX_SIDES = 3;

    /** One draft for each side whose data could be kept. All other nodes join that side. */
    public List<Remedy> drafts() {
        if (!RejoinPlanner.supports(s.recipe())) {
            return List.of();
        }
        List<List<String>> sides = MembershipCheck.sides(s.cluster(), s.survey().nodes());
        // A side that consists only of new or departed nodes has no data worth keeping.
        List<List<String>> candidates = sides.stream()
                .filter(side -> sides.size() == 1 || !side.stream().allMatch(s::lacksClusterData))
                .filter(side -> side.size() < s.cluster().nodes().size())
                .map(this::withoutDeparted)
                .filter(side -> !side.isEmpty())
                .limit(MAX_SIDES)
                .toList();
        return candidates.stream().map(side -> keeping(side, candidates)).toList();
    }

    /** A node whose join was never confirmed cannot pass its data on. */
    private List<String> withoutDeparted(List<String> side) {
        return side.stream().filter(node -> !s.outside(node)).toList();
    }

    private Remedy keeping(List<String> side, List<List<String>> candidates) {
        List<String> joining = s.nodes().filter(node -> !side.contains(node)).toList();
        String action = NameLists.text(joining) + " to " + NameLists.text(side);
        CreatePlanRequest request = s.withLastGates().addAllRejoin(joining).build();
        Remedy draft = Remedy.draft(
                        RemedyType.REJOIN,
                        Direction.REPAIR,
                        "join " + action + otherRelease(joining, side),
                        Steps.plan(request))
                .withSubject(String.join("-", joining))
                .withTitle("Join " + action);
        // A node that was emptied looks like one whose peers are down, so only a majority speaks for itself.
        boolean othersMayHaveTheData =
                side.size() <= joining.size() && !joining.stream().allMatch(this::knownToBeEmpty);
        if (candidates.size() == 1 && !othersMayHaveTheData) {
            return draft;
        }
        // Most clients were probably on the larger side, but only the operator can know which writes matter.
        Remedy choice = draft.assuming(
                HoldCode.MEMBERS_DISAGREE.name(),
                "check that the data to keep is on " + NameLists.text(side) + otherDirection(side, joining));
        boolean largerSideWorks = candidates.stream().anyMatch(other -> other.size() > side.size() && works(other));
        return largerSideWorks || !works(side) ? choice.despite(Drawback.RISKS_DATA) : choice;
    }

    private boolean works(List<String> side) {
        return side.stream().anyMatch(s::works);
    }

    /** Nodes that are down are no side yet, and may refuse to start beside one that was emptied. */
    private String otherDirection(List<String> side, List<String> joining) {
        boolean allDown = joining.stream().noneMatch(s::healthy);
        return allDown && !works(side)
                ? " (if not, stop " + NameLists.text(side) + ", start " + NameLists.text(joining) + " and ask again)"
                : "";
    }

    /** A join that was reported as failed may still have copied the data. */
    private boolean knownToBeEmpty(String node) {
        return s.lacksClusterData(node)
                && s.unsuccessful().stream().noneMatch(r -> r.nodes().containsKey(node) && r.begun(node, Phase.JOIN));
    }

    private String otherRelease(List<String> joining, List<String> side) {
        List<Version> running = side.stream()
                .flatMap(node -> s.release(node).stream())
                .distinct()
                .toList();
        boolean differs =
                joining.stream().flatMap(node -> s.release(node).stream()).anyMatch(own -> !running.contains(own));
        return differs && running.size() == 1 ? ", and install " + running.get(0) + " first" : "";
    }
}
