package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.rollout.engine.PendingEffects;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.sim.Breach;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares what Rota commits about its rollouts with the {@link Shop} and with what the operator asked for. */
final class RolloutOracle {

    private static final Set<Phase> CHANGES = EnumSet.of(
            Phase.DRAIN,
            Phase.LEAVE,
            Phase.STOP,
            Phase.INSTALL,
            Phase.MIGRATE,
            Phase.RESTORE,
            Phase.START,
            Phase.RELOAD,
            Phase.FINALIZE);

    private static final Set<Phase> BEYOND_THE_STOP =
            EnumSet.of(Phase.WHILE_STOPPED, Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.START);

    private final OperatorWorld world;
    private final Map<String, RolloutState> latest = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private final Set<String> known = new HashSet<>();
    private final Set<String> changing = new HashSet<>();
    private final Set<String> beganInService = new HashSet<>();
    private final Set<StepKey> takenOut = new HashSet<>();
    private final Set<String> ended = new HashSet<>();
    /** The batch in which each rollout's abort was accepted. */
    private final Map<String, Integer> aborted = new HashMap<>();

    /** For each full stop that was aborted before it had changed a release or data, the nodes that must serve again. */
    private final Map<String, List<Server>> abortedEarly = new HashMap<>();

    /** The nodes that served, and those that were stopped, when each rollout ordered its first change. */
    private final Map<String, List<Server>> servedBefore = new HashMap<>();

    private final Map<String, List<String>> stoppedBefore = new HashMap<>();

    private boolean forced;

    RolloutOracle(OperatorWorld world) {
        this.world = world;
    }

    void committed(RolloutState r) {
        if (seen.add(r.id())) {
            world.shop().servers().forEach(s -> s.disturbed = false);
        }
        Optional.ofNullable(latest.put(r.id(), r)).ifPresent(before -> noteEarlyAbort(before, r));
        requireCauseOfRollback(r);
        world.census().committed(r);
        world.edits().committed(r);
        if (r.status() instanceof RolloutStatus.Held held
                && (OutsideChanges.outdatedPlan(r) || held.is(HoldCode.NODE_RESTARTED))
                && !world.wasChangedOutside()
                && world.shop().servers().stream().noneMatch(s -> s.disturbed)) {
            throw new Breach("a rollout is held for a change that nobody made", held.sentence());
        }
        if (!r.status().ended()) {
            for (Effect effect : PendingEffects.of(r)) {
                if (effect instanceof Effect.RunStep step && !step.back() && !step.undo()) {
                    ordered(r, step.key());
                }
                if (effect instanceof Effect.RunStep step && abortedEarly.containsKey(r.id())) {
                    requireOnlyReturn(r, step);
                }
            }
        } else if (ended.add(r.id())) {
            world.trace(() -> r.id() + " ends as " + r.status().label() + ": " + world.shop());
            doubtUnconfirmedMigrations(r);
            requireReturned(r);
            if (!(r.status() instanceof RolloutStatus.Aborted abort && abort.replaced())) {
                world.source().ended(r);
            }
            world.edits().ended(r);
            if (r.status() instanceof RolloutStatus.Succeeded) {
                succeeded(r);
            }
        }
    }

    /** A failure policy needs more than a test without a result. */
    private static void requireCauseOfRollback(RolloutState r) {
        r.rollbacks()
                .forEach((node, rollback) -> r.historyOf(node).stream()
                        .filter(step -> rollback.by().equals(RolloutStatus.RolledBack.BY_POLICY)
                                && step.finishedAt().equals(rollback.at()))
                        .map(step -> step.facts().keySet().stream()
                                .filter(fact -> fact.startsWith("smoke."))
                                .toList())
                        .filter(tests ->
                                !tests.isEmpty() && tests.stream().allMatch(test -> test.endsWith("/time limit")))
                        .forEach(tests -> {
                            throw new Breach("a slow smoke test causes a rollback", r.id() + ", " + tests);
                        }));
    }

    /** Of a cluster's rollouts, only one has steps in progress, apart from the undo steps of an abort. */
    void oneAtWork(CoordinatorState state) {
        List<RolloutState> working = ClusterQueue.of(state, ShopRecipe.NAME).stream()
                .filter(r ->
                        PendingEffects.of(r).stream().anyMatch(e -> e instanceof Effect.RunStep step && !step.undo()))
                .toList();
        if (working.size() > 1) {
            throw new Breach(
                    "two rollouts work on one cluster",
                    working.stream().map(RolloutState::id).toList().toString());
        }
    }

    /** Checks the rollouts of both products. */
    void sharedHosts(CoordinatorState state) {
        if (state.rollouts().keySet().stream().filter(known::add).count() > 0) {
            world.depot().rolloutBegins();
        }
        Stream<String> turns = Stream.of(ShopRecipe.NAME, Depot.NAME)
                .flatMap(cluster -> state.active(cluster).stream())
                .filter(r -> !r.facts().outOfService().isEmpty())
                .map(RolloutState::id);
        if (turns.count() > 1 && world.shop().servers().stream().anyMatch(s -> s.name.matches("n[123]"))) {
            throw new Breach(
                    "the turns of two products on the same hosts overlap",
                    state.rollouts().keySet().toString());
        }
    }

    /** A soft turn keeps its group serving, and its role waits for the earlier ones. A fault since the start excuses Rota. */
    private void requireGroups(RolloutState r, StepKey step) {
        Shop shop = world.shop();
        Server own = shop.server(step.node()).orElseThrow();
        if (own.place.equals(GroupId.NONE)
                || r.hop().mode() != Mode.SOFT
                || shop.servers().stream().anyMatch(s -> s.disturbed)) {
            return;
        }
        List<Server> others = shop.alike(own).stream().filter(s -> s != own).toList();
        if (step.phase() == Phase.STOP
                && own.runs()
                && !others.isEmpty()
                && others.stream()
                        .noneMatch(s -> s.runs() && !r.facts().outOfService().contains(s.name))) {
            throw new Breach("a soft turn stops the last node of a group", step.toString());
        }
        int direction = r.hop().to().compareTo(r.hop().from());
        int target = ShopSteps.release(r.hop().to().text());
        if (step.phase() == Phase.INSTALL
                && step.attempt() == 1
                && direction != 0
                && shop.running().stream()
                        .anyMatch(s -> direction * (Shop.rank(own) - Shop.rank(s)) > 0
                                && direction * (target - s.running) > 0
                                && r.nodes().containsKey(s.name)
                                && (r.plan().operation().kind() == OperationKind.UPGRADE
                                        || r.plan().batches().stream()
                                                .anyMatch(b -> b.has(Phase.INSTALL)
                                                        && b.lane(s.name).isPresent())))) {
            throw new Breach("a role changes before an earlier one", step.toString());
        }
    }

    /** A restored journal has lost the aborts since its backup. */
    void journalRestored() {
        aborted.clear();
        abortedEarly.clear();
        latest.clear();
    }

    void abortAccepted(RolloutState r) {
        aborted.putIfAbsent(r.id(), r.batch());
    }

    /** An abort was committed. One that is forced, or that gives up a return which has failed, promises nothing. */
    private void noteEarlyAbort(RolloutState before, RolloutState r) {
        boolean pending =
                r.status().asked().filter(RolloutStatus.Stopping::abort).isPresent();
        boolean wasPending =
                before.status().asked().filter(RolloutStatus.Stopping::abort).isPresent();
        boolean inFullStop = before.plan().operation().kind() == OperationKind.UPGRADE
                && before.hop().mode() == Mode.FULL_STOP
                && before.rollbacks().isEmpty();
        boolean changedNothing = before.nodes().keySet().stream()
                .noneMatch(node -> BEYOND_THE_STOP.stream().anyMatch(phase -> before.begun(node, phase)));
        boolean givenUp = r.status() instanceof RolloutStatus.Aborted
                && (forced || (before.status() instanceof RolloutStatus.Held && wasPending));
        if (givenUp) {
            abortedEarly.remove(r.id());
        } else if ((pending || r.status() instanceof RolloutStatus.Aborted) && inFullStop && changedNothing) {
            abortedEarly.putIfAbsent(r.id(), servedBefore.getOrDefault(r.id(), List.of()));
        }
    }

    /** The operator is about to send a control, which may be a forced abort. */
    void controlled(boolean force) {
        forced = force;
    }

    private void requireOnlyReturn(RolloutState r, Effect.RunStep step) {
        StepKey key = step.key();
        boolean startsOldRelease = key.phase() == Phase.START && step.back();
        if (BEYOND_THE_STOP.contains(key.phase()) && !startsOldRelease) {
            throw new Breach("a full stop goes on after an abort before its installation", key.toString());
        }
        boolean firstHop = r.hop().firstBatch() == 0;
        if (startsOldRelease
                && firstHop
                && stoppedBefore.getOrDefault(r.id(), List.of()).contains(key.node())) {
            throw new Breach("an abort starts a node that was stopped before the rollout", key.toString());
        }
    }

    private void requireReturned(RolloutState r) {
        for (Server s : abortedEarly.getOrDefault(r.id(), List.of())) {
            if (!world.shop().serves(s) && !s.disturbed && !world.wasChangedOutside()) {
                throw new Breach(
                        "an abort before the installation leaves a node out of service", r.id() + ", " + s.name);
            }
        }
    }

    /** A migration may be repeated by the operator if Rota has not shown them that it was done. */
    void doubtUnconfirmedMigrations(RolloutState r) {
        for (String node : r.nodes().keySet()) {
            int attempts = r.attempts(node, Phase.MIGRATE);
            if (attempts > 0
                    && r.historyOf(node).stream()
                            .noneMatch(s -> s.phase() == Phase.MIGRATE
                                    && s.attempt() == attempts
                                    && s.outcome() == StepReport.Outcome.DONE)) {
                world.steps().doubtMigrations(r.id());
                if (r.hop().downgrade()) {
                    world.steps().doubtDowngrade(node);
                }
            }
        }
    }

    private void noteService(RolloutState r) {
        Shop shop = world.shop();
        servedBefore.put(
                r.id(),
                shop.servers().stream()
                        .filter(s -> shop.serves(s) && !s.mute && r.nodes().containsKey(s.name))
                        .toList());
        stoppedBefore.put(
                r.id(),
                shop.servers().stream()
                        .filter(s -> !s.runs() && !s.disturbed)
                        .map(s -> s.name)
                        .toList());
    }

    private void ordered(RolloutState r, StepKey step) {
        if (CHANGES.contains(step.phase()) && changing.add(r.id())) {
            world.requirements().check(r.plan(), world.shop());
            noteService(r);
            if (r.plan().createdBy().equals(ReleasePolicy.AUTHOR)) {
                world.source().starts(r.plan());
            }
            if (world.shop().hasQuorum()
                    && world.shop().servers().stream()
                            .anyMatch(s -> world.shop().serves(s) && !s.sick && !s.mute)) {
                beganInService.add(r.id());
            }
        }
        if (step.phase() == Phase.FINALIZE && r.attempts(step.node(), Phase.FINALIZE) == 1) {
            requireWorking(r, "a rollout finalizes although it has broken a node");
        }
        if (step.phase() == Phase.DRAIN
                && step.attempt() == 1
                && takenOut.add(step)
                && r.hop().mode() == Mode.SOFT
                && !r.plan().operation().recovers()
                && r.currentBatch().orElseThrow().lanes().size() == 1) {
            requireWorking(r, "a turn begins although a node fails its users");
        }
        if (world.shop().server(step.node()).isPresent()) {
            requireGroups(r, step);
        }
        if (step.phase() == Phase.STOP) {
            requireTrial(r, step.node());
        }
        int since = aborted.getOrDefault(r.id(), r.batch());
        if (CHANGES.contains(step.phase())
                && IntStream.rangeClosed(since + 1, r.batch())
                        .anyMatch(i -> r.plan().batches().get(i).safePoint())) {
            throw new Breach("an aborted rollout goes on past a safe point", step.toString());
        }
    }

    /** A rollback that keeps the data, of a cluster that serves, starts the old release before a second node stops, or warns that it cannot. */
    private void requireTrial(RolloutState r, String stopping) {
        Plan plan = r.plan();
        boolean due = plan.operation().kind() == OperationKind.ROLLBACK
                && beganInService.contains(r.id())
                && r.hop().downgrade()
                && !plan.restoresBackups()
                && plan.evidence().warnings().stream().noneMatch(w -> w.startsWith("all nodes stop before"));
        if (due
                && r.nodes().keySet().stream().anyMatch(n -> !n.equals(stopping) && r.begun(n, Phase.STOP))
                && r.nodes().keySet().stream().noneMatch(n -> r.begun(n, Phase.START))) {
            throw new Breach("a rollback stops a second node before the old release has run", r.id());
        }
    }

    /** A repair has no smoke gate, and nothing is expected of a node that was left out or failing before. */
    private void requireWorking(RolloutState r, String rule) {
        boolean skipped = r.history().stream().anyMatch(record -> record.facts().containsKey("skipped"));
        for (Server s : world.shop().running()) {
            if (s.brokenIn.equals(r.id())
                    && !skipped
                    && !r.plan().operation().onlyCompensates()
                    && r.nodes().containsKey(s.name)
                    && !r.passedOver(s.name)
                    && world.shop().serves(s)
                    && !s.mute
                    && !s.slow
                    && r.monitoring().known().stream()
                            .noneMatch(k -> k.node().equals(s.name)
                                    && !(s.mendedIn.equals(r.id()) && k.test().equals("checkout")))) {
                throw new Breach(rule, r.id() + ", " + s.name);
            }
        }
    }

    private void succeeded(RolloutState r) {
        requireWorking(r, "a rollout succeeds although it has broken a node");
        world.census().succeeded(r);
        Plan plan = r.plan();
        Shop shop = world.shop();
        OperationKind kind = plan.operation().kind();
        int target = ShopSteps.release(plan.to().text());
        boolean installs = kind == OperationKind.UPGRADE || kind == OperationKind.ROLLBACK;
        if (kind == OperationKind.UPGRADE
                && !world.steps().wasFinalizedManually()
                && shop.servers().stream()
                        .allMatch(s -> !s.disturbed && !s.store.changedOutside && s.store.floor < target)
                && Finalization.of(world.committed(), r) == Finalization.DONE) {
            throw new Breach("an upgrade is wrongly called finalized", r.id());
        }
        for (Server s : shop.servers()) {
            boolean verified = plan.batches().stream()
                    .flatMap(b -> b.lane(s.name).stream())
                    .anyMatch(lane -> lane.steps().stream().anyMatch(step -> step.phase() == Phase.VERIFY));
            boolean asked =
                    kind == OperationKind.UPGRADE && plan.options().selection().includes(s.name);
            if (plan.operation().keepsNodesInService()
                    || kind == OperationKind.FINALIZE
                    || s.disturbed
                    || !(verified || asked)
                    || r.leftOut(s.name)) {
                continue;
            }
            if ((verified && !shop.serves(s) && shop.dataExists()) || (installs && s.installed != target)) {
                throw new Breach("a rollout succeeds and its node does not serve the target", r.id() + ", " + s.name);
            }
            boolean newerUser =
                    shop.servers().stream().anyMatch(other -> other.store == s.store && other.installed > target);
            if (kind == OperationKind.ROLLBACK
                    && shop.has(Trait.REVERT)
                    && s.store.version > target
                    && !newerUser
                    && !plan.restoresBackups()
                    && plan.rollbackOf().equals(Optional.of(s.store.migratedIn))) {
                throw new Breach("a rollback succeeds without reverting a migration", r.id() + ", " + s.name);
            }
        }
    }
}
