package dev.rota.coordinator.runtime.advice.source;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.history.LastUpgrade;
import dev.rota.coordinator.ledger.EvidenceLedger;
import dev.rota.coordinator.rollout.engine.NodeRollbackSteps;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.TurnGates;
import dev.rota.coordinator.runtime.advice.check.PlanCheck;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Obstacle;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyRanking;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Rollbacks;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.request.OriginalRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Searches for the ways to the release before the last upgrade. None of them goes further back, or installs a newer release. */
public final class RollbackSearch {
    private final Situation s;
    private final PlanCheck plans;
    private final LastUpgrade upgrade;
    private final Version previous;
    private final RollbackProgress progress;

    /** The first refusal of each code that the search has met. */
    private final Map<String, Obstacle> obstacles = new LinkedHashMap<>();

    private RollbackSearch(Situation s, PlanCheck plans, LastUpgrade upgrade) {
        this.s = s;
        this.plans = plans;
        this.upgrade = upgrade;
        this.previous = upgrade.previous();
        this.progress = new RollbackProgress(s, upgrade);
    }

    /** The checked ways. They include those of the {@code others} that lead to the previous release. */
    public static Rollbacks find(Situation s, PlanCheck plans, List<Remedy> others) {
        Optional<LastUpgrade> upgrade = s.upgrade();
        if (upgrade.isEmpty()) {
            return new Rollbacks(
                    upgrade,
                    false,
                    List.of(),
                    List.of(new Obstacle(
                            RefusalCode.NOTHING_TO_TAKE_BACK, "the history has no upgrade of " + s.name())));
        }
        RollbackSearch search = new RollbackSearch(s, plans, upgrade.get());
        if (search.progress.complete()) {
            return new Rollbacks(upgrade, true, List.of(), List.of());
        }
        List<Remedy> ways = search.ways(others);
        boolean keepsData = !ways.isEmpty() && !ways.get(0).loses();
        return new Rollbacks(upgrade, false, ways, keepsData ? List.of() : List.copyOf(search.obstacles.values()));
    }

    private List<Remedy> ways(List<Remedy> others) {
        if (progress.furtherBack()) {
            met(
                    RefusalCode.NOTHING_TO_TAKE_BACK,
                    s.name() + " has a release older than " + previous + ", from which "
                            + upgrade.rollout().id() + " began");
            return List.of();
        }
        List<Remedy> ways = new ArrayList<>(
                others.stream().flatMap(other -> asRollback(other).stream()).toList());
        if (!s.standsStill() && !ways.isEmpty()) {
            // The running rollout is a rollback already.
            return ways;
        }
        boolean upgradeIsActive = s.active().filter(upgrade::involves).isPresent();
        if (upgradeIsActive && s.abortReturnsService() && progress.undone()) {
            return List.of(PlanCheck.afterAbort(
                    s, Remedy.draft(RemedyType.ABORT, Direction.ROLLBACK, "return to service with " + previous)));
        }
        if (progress.returnedManually()) {
            met(
                    RefusalCode.DATA_UNKNOWN,
                    previous
                            + " already runs on every node, and a restore would lose what it has taken; say what became of the data, as 'rota recover "
                            + s.name() + "' shows");
            return List.of();
        }
        if (!progress.undone() || progress.hasLeftovers()) {
            ways.addAll(plannedWays());
        } else if (upgradeIsActive && progress.requiredNodesServe()) {
            ways.add(
                    PlanCheck.afterAbort(s, Remedy.draft(RemedyType.ABORT, Direction.ROLLBACK, "stay on " + previous)));
        } else if (ways.isEmpty()) {
            met(
                    RefusalCode.NOTHING_TO_TAKE_BACK,
                    "no node has a release newer than " + previous
                            + ", but the cluster needs a repair; see 'rota recover " + s.name() + "'");
            return ways;
        }
        ways.sort(RemedyRanking.ofRollbacks(s));
        return (s.abortReturnsService() ? s.active() : s.moving())
                .map(r -> halt(r, ways))
                .orElse(ways);
    }

    /** The nodes of a running rollout are changing, so it must stop before any of the ways can be trusted. */
    private List<Remedy> halt(RolloutState r, List<Remedy> waysIfStoppedNow) {
        RolloutHalt halt = new RolloutHalt(s, upgrade, r, waysIfStoppedNow);
        if (!halt.leadsBack(obstacles.values())) {
            return List.of();
        }
        if (halt.comesTooLate()) {
            obstacles.clear();
            met(
                    RefusalCode.NO_WAY_BACK,
                    r.id() + " can stop only at its next safe point, and by then " + previous
                            + " can no longer run on the data; the recipe cannot restore backups");
            return List.of();
        }
        return List.of(halt.remedy());
    }

    /** The remedy, if it leads to the previous release. */
    private Optional<Remedy> asRollback(Remedy remedy) {
        if (remedy.result().isEmpty()) {
            return Optional.of(remedy).filter(this::restartsPreviousRelease);
        }
        // These need a decision that 'rota rollback' must not make for the operator.
        if (remedy.needsReason() || remedy.type() == RemedyType.SKIP || remedy.type() == RemedyType.RETRY_NO_BACKUP) {
            return Optional.empty();
        }
        RolloutState after = remedy.result().get();
        if (after.rollbacks().isEmpty()) {
            return endsOnPreviousRelease(after.plan()) ? Optional.of(remedy) : Optional.empty();
        }
        Set<String> returned = nodesRolledBack(remedy, after);
        boolean undoesUpgrade =
                after.id().equals(upgrade.rollout().id()) && after.hop().from().equals(previous);
        return undoesUpgrade && returned.containsAll(after.facts().upgraded())
                ? withEarlierParts(remedy, 0, returned)
                : Optional.empty();
    }

    /** Once releases and data are back, a repair that brings up the remaining nodes completes the rollback. */
    private boolean restartsPreviousRelease(Remedy remedy) {
        Set<String> verified = remedy.verifiedNodes();
        boolean onlyRestarts = !verified.isEmpty()
                && remedy.plan()
                        .filter(plan -> plan.operation().keepsReleaseAndData())
                        .isPresent();
        return onlyRestarts
                && progress.undone()
                && progress.requiredNodes().allMatch(node -> s.inService(node) || verified.contains(node));
    }

    private boolean endsOnPreviousRelease(Plan plan) {
        boolean alreadyThere = plan.operation().keepsReleaseAndData() && progress.undone();
        return plan.to().equals(previous) && (plan.returnsToOlder() || alreadyThere);
    }

    /** The nodes that the rollout is rolling back, and those that it will roll back after them. */
    private static Set<String> nodesRolledBack(Remedy remedy, RolloutState after) {
        boolean all = after.rollbacks().values().stream().anyMatch(NodeRollback::all);
        // A retry that succeeds removes the evidence that its failure has left.
        RolloutState cleared = remedy.doubt().isEmpty() ? after : EvidenceLedger.preview(after, Optional.empty());
        Set<String> returned = new TreeSet<>(after.rollbacks().keySet());
        after.facts().upgraded().stream()
                .filter(node -> all || TurnGates.rejected(after, node))
                .filter(node -> NodeRollbackSteps.obstacle(cleared, node).isEmpty())
                .forEach(returned::add);
        return returned;
    }

    /** The gentlest plan that keeps the data, and the gentlest that restores the backups. */
    private List<Remedy> plannedWays() {
        progress.requiredNodes()
                .filter(node -> s.seen(node).isEmpty())
                .forEach(
                        node -> met(
                                RefusalCode.NODE_SILENT,
                                "the agent of " + node
                                        + " does not answer; start it, or remove a host that is gone for good with 'rota nodes remove'"));
        boolean canRestore = s.recipe().rollback().containsKey(Phase.RESTORE);
        List<Remedy> found = new ArrayList<>();
        for (int part = 0; part < upgrade.parts().size(); part++) {
            Optional<Remedy> usual = tryRollback(part, request(part).build());
            usual.ifPresent(found::add);
            if (usual.isEmpty() || usual.get().failures() > 0) {
                tryRollback(part, request(part).setMode(Mode.FULL_STOP.label()).build())
                        .ifPresent(found::add);
            }
            if (canRestore) {
                tryRollback(part, request(part).setFromBackups(true).build()).ifPresent(found::add);
            }
        }
        if (obstacles.isEmpty()) {
            met(
                    RefusalCode.NO_WAY_BACK,
                    "no rollback of " + upgrade.rollout().id() + " would return every node to " + previous
                            + " with its data");
        }
        if (found.isEmpty() && !canRestore) {
            met(RefusalCode.NO_WAY_BACK, "the recipe " + s.recipe().name() + " cannot restore backups");
        }
        found.sort(RemedyRanking.of(s));
        return Stream.concat(
                        found.stream().filter(way -> !way.loses()).limit(1),
                        found.stream().filter(Remedy::loses).limit(1))
                .toList();
    }

    private CreatePlanRequest.Builder request(int part) {
        return OriginalRequest.gates(upgrade.rollout().plan())
                .setRollbackOf(upgrade.parts().get(part).id());
    }

    private Optional<Remedy> tryRollback(int part, CreatePlanRequest request) {
        try {
            return checkRollback(part, request);
        } catch (Refusal no) {
            if (worthReporting(no, part, request)) {
                obstacles.putIfAbsent(no.code(), new Obstacle(no.code(), String.valueOf(no.getMessage())));
            }
            return Optional.empty();
        }
    }

    private Optional<Remedy> checkRollback(int part, CreatePlanRequest request) throws Refusal {
        Plan plan = plans.plan(s, request.toBuilder().setAcceptLoss(true).build());
        boolean restores = !plan.nodesWith(Phase.RESTORE).isEmpty();
        Remedy draft = restores
                ? Remedy.draft(RemedyType.RESTORE, Direction.ROLLBACK, "roll back to " + previous + " with the backups")
                        .withTitle("Restore " + previous + " from the backups")
                : Remedy.draft(RemedyType.DOWNGRADE, Direction.ROLLBACK, "roll back to " + previous)
                        .withTitle("Downgrade to " + previous);
        Remedy checked = plans.check(s, draft, request, plan).withPartial(false);
        if (!plan.to().equals(previous)) {
            return Optional.empty();
        }
        Set<String> returned = plan.nodesWith(Phase.INSTALL);
        Optional<Remedy> way = withEarlierParts(checked, part, returned);
        if (way.isPresent() && restores && !request.getFromBackups()) {
            met(
                    RefusalCode.DATA_LOST,
                    s.doubtAboutData()
                            .map(HopFailure::sentence)
                            .orElse(previous + " is not known to run on the current data"));
        }
        return way;
    }

    /** The search also tries requests that the operator would not make, and their refusals would only confuse. */
    private boolean worthReporting(Refusal no, int part, CreatePlanRequest request) {
        boolean wrongPart = upgrade.parts().size() > 1
                && (RefusalCode.ROLLOUT_TOO_OLD.matches(no.code())
                        || RefusalCode.NOTHING_TO_TAKE_BACK.matches(no.code()));
        boolean forcedFullStop = !request.getMode().isEmpty();
        // Only the first part of an upgrade has backups of the previous release.
        boolean laterBackups =
                request.getFromBackups() && part < upgrade.parts().size() - 1;
        return !wrongPart && !forcedFullStop && !laterBackups;
    }

    /**
     * Checks that the nodes which a remedy leaves on a newer release can follow without a full stop, each with the part of the upgrade that
     * changed it.
     *
     * @return the remedy, partial if such nodes exist; empty if they cannot follow
     */
    private Optional<Remedy> withEarlierParts(Remedy remedy, int part, Set<String> returned) {
        Set<String> left = s.nodes()
                .filter(node -> progress.newer(node) && !returned.contains(node))
                .collect(Collectors.toCollection(TreeSet::new));
        if (left.isEmpty()) {
            return Optional.of(remedy);
        }
        Situation next = s.after(upgrade.parts().get(part).id(), returned, previous);
        for (int earlier = part + 1; earlier < upgrade.parts().size() && !left.isEmpty(); earlier++) {
            Optional<Plan> plan = planToPrevious(next, earlier);
            if (plan.isEmpty()) {
                continue;
            }
            if (plan.get().mode() == Mode.FULL_STOP) {
                return Optional.empty();
            }
            Set<String> following = plan.get().nodesWith(Phase.INSTALL);
            left.removeAll(following);
            next = next.after(upgrade.parts().get(earlier).id(), following, previous);
        }
        String effect = remedy.effect()
                + (remedy.continuesRollout() ? ", and then" : ", first on " + NameLists.text(returned) + " and then on")
                + " the nodes that were upgraded earlier";
        return left.isEmpty() ? Optional.of(remedy.withPartial(true).withEffect(effect)) : Optional.empty();
    }

    private Optional<Plan> planToPrevious(Situation in, int part) {
        try {
            return Optional.of(plans.plan(in, request(part).build()))
                    .filter(plan -> plan.to().equals(previous));
        } catch (Refusal refused) {
            return Optional.empty();
        }
    }

    private void met(RefusalCode code, String sentence) {
        obstacles.putIfAbsent(code.name(), new Obstacle(code, sentence));
    }
}
