package dev.rota.coordinator.ledger;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.engine.Compensations;
import dev.rota.coordinator.rollout.engine.Engine;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.ImmutableSorted;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.Transition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides how an entry changes the coordinator's state, or rejects it. A pure function that the leader evaluates; the
 * journal records the resulting change.
 */
public final class CoordinatorStateMachine {
    private CoordinatorStateMachine() {}

    /** The result of deciding an entry. */
    public sealed interface Outcome {
        /** The new state; {@code subject} is the id of the created or changed object. */
        record Accepted(CoordinatorState state, String subject) implements Outcome {}

        /** Nothing changed. */
        record Rejected(RefusalCode code, String reason) implements Outcome {}
    }

    public static Outcome apply(CoordinatorState s, Entry entry) {
        return repeated(s, entry.requestId()).orElseGet(() -> entry.accept(new Decider(s)));
    }

    private record Decider(CoordinatorState s) implements Entry.Visitor<Outcome> {
        @Override
        public Outcome visit(Entry.InventoryDeclared e) {
            return accepted(
                    s.with(e.inventory())
                            .withClusterFacts(
                                    s.clusterFacts().of(e.inventory()).withDataOf(s.inventory(), e.inventory())),
                    "",
                    "");
        }

        @Override
        public Outcome visit(Entry.NodesRecorded e) {
            SortedMap<String, RecordedNode> recorded =
                    new TreeMap<>(s.clusterFacts().recorded());
            recorded.putAll(e.nodes());
            CoordinatorState after =
                    s.with(e.inventory()).withClusterFacts(s.clusterFacts().withRecorded(recorded));
            for (Map.Entry<String, ClusterData> data : e.data().entrySet()) {
                after = DataRecords.with(after, data.getKey(), data.getValue());
            }
            return accepted(e.restored() ? DataRecords.restored(after, e.nodes()) : after, "", "");
        }

        @Override
        public Outcome visit(Entry.ManuallyUndone e) {
            return undone(s, e);
        }

        @Override
        public Outcome visit(Entry.CoordinatorDeclared e) {
            return declared(s, e);
        }

        @Override
        public Outcome visit(Entry.ReleaseAdded e) {
            return CatalogueEntries.added(s, e);
        }

        @Override
        public Outcome visit(Entry.ReleaseWithdrawn e) {
            return CatalogueEntries.withdrawn(s, e);
        }

        @Override
        public Outcome visit(Entry.ReleaseRemoved e) {
            return CatalogueEntries.removed(s, e);
        }

        @Override
        public Outcome visit(Entry.NotesImported e) {
            return CatalogueEntries.imported(s, e);
        }

        @Override
        public Outcome visit(Entry.NotesRemoved e) {
            return CatalogueEntries.removed(s, e);
        }

        @Override
        public Outcome visit(Entry.PlanMade e) {
            return plan(s, e);
        }

        @Override
        public Outcome visit(Entry.RolloutStarted e) {
            return start(s, e);
        }

        @Override
        public Outcome visit(Entry.WindowAdded e) {
            return CalendarEntries.added(s, e);
        }

        @Override
        public Outcome visit(Entry.WindowRemoved e) {
            return CalendarEntries.removed(s, e);
        }

        @Override
        public Outcome visit(Entry.FreezeAdded e) {
            return CalendarEntries.added(s, e);
        }

        @Override
        public Outcome visit(Entry.FreezeRemoved e) {
            return CalendarEntries.removed(s, e);
        }

        @Override
        public Outcome visit(Entry.CalendarChanged e) {
            return CalendarEntries.changed(s, e);
        }

        @Override
        public Outcome visit(Entry.AllHeld e) {
            return CalendarEntries.held(s, e);
        }

        @Override
        public Outcome visit(Entry.AllReleased e) {
            return CalendarEntries.released(s, e);
        }

        @Override
        public Outcome visit(Entry.RunStarted e) {
            return RunEntries.apply(s, e);
        }

        @Override
        public Outcome visit(Entry.RunChanged e) {
            return RunEntries.apply(s, e);
        }

        @Override
        public Outcome visit(Entry.StandingChanged e) {
            return accepted(s.with(s.runs().withStanding(e.name(), e.script())), e.requestId(), e.name());
        }

        @Override
        public Outcome visit(Entry.Announced e) {
            return accepted(s, e.requestId(), e.cluster());
        }

        @Override
        public Outcome visit(Entry.RolloutChanged e) {
            return change(s, e);
        }

        @Override
        public Outcome visit(Entry.RegistryChanged e) {
            return accepted(s.with(e.registry()), e.requestId(), e.subject());
        }
    }

    /** The outcome for a retry of a request that was already applied. */
    private static Optional<Outcome> repeated(CoordinatorState s, String requestId) {
        return requestId.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(s.requests().get(requestId)).map(subject -> new Outcome.Accepted(s, subject));
    }

    private static Outcome undone(CoordinatorState s, Entry.ManuallyUndone e) {
        List<Compensation> left = new ArrayList<>(s.clusterFacts().leftOver(e.cluster()));
        for (String id : e.ids()) {
            if (!left.removeIf(c -> c.id().equals(id))) {
                return new Outcome.Rejected(
                        RefusalCode.NO_PROBLEM, "cluster " + e.cluster() + " has no leftover " + id);
            }
        }
        return accepted(
                s.withClusterFacts(s.clusterFacts().withLeftOver(e.cluster(), left)), e.requestId(), e.cluster());
    }

    private static Outcome declared(CoordinatorState s, Entry.CoordinatorDeclared e) {
        SortedMap<String, String> coordinators = new TreeMap<>(s.coordinators());
        if (e.address().isEmpty()) {
            coordinators.remove(e.name());
        } else {
            coordinators.put(e.name(), e.address());
        }
        return accepted(s.withCoordinators(coordinators), e.requestId(), e.name());
    }

    private static Outcome plan(CoordinatorState s, Entry.PlanMade e) {
        Plan p = e.plan();
        if (s.plans().containsKey(p.id())) {
            return new Outcome.Accepted(s, p.id());
        }
        Optional<String> stranger = p.batches().stream()
                .flatMap(b -> b.lanes().stream())
                .map(Plan.Lane::node)
                .filter(n -> p.members().stream().noneMatch(m -> m.node().equals(n)))
                .findFirst();
        if (stranger.isPresent() || p.members().isEmpty()) {
            return new Outcome.Rejected(
                    RefusalCode.PLAN_BROKEN,
                    "the plan has steps for '" + stranger.orElse("") + "', which is not one of its members");
        }
        SortedMap<String, Plan> plans = new TreeMap<>(s.plans());
        plans.put(p.id(), p);
        List<String> order = new ArrayList<>(s.planOrder());
        order.add(p.id());
        List<String> ofCluster = order.stream()
                .filter(id -> Objects.requireNonNull(plans.get(id)).cluster().equals(p.cluster()))
                .toList();
        if (tooMany(ofCluster.size(), p)) {
            order.remove(ofCluster.get(0));
            plans.remove(ofCluster.get(0));
        }
        if (order.size() > CoordinatorState.MAX_PLANS) {
            plans.remove(order.remove(0));
        }
        return accepted(s.withPlans(plans, order), e.requestId(), p.id());
    }

    private static boolean tooMany(int ofCluster, Plan newest) {
        return ofCluster * newest.members().size() > CoordinatorState.MAX_NODES_RETAINED;
    }

    private static Outcome start(CoordinatorState s, Entry.RolloutStarted e) {
        Plan plan = s.plans().get(e.planId());
        if (plan == null) {
            return new Outcome.Rejected(RefusalCode.NO_PLAN, "there is no plan " + e.planId());
        }
        Optional<RolloutState> same = s.rollouts().values().stream()
                .filter(r -> r.plan().id().equals(plan.id()))
                .findFirst();
        if (same.isPresent()) {
            return new Outcome.Rejected(
                    RefusalCode.PLAN_APPLIED,
                    "plan " + plan.shortId() + " was already applied as rollout "
                            + same.get().id() + " (" + same.get().status().label() + ")");
        }
        Optional<Outcome> withdrawn =
                Withdrawals.ignoredBy(s, plan) ? Optional.empty() : CatalogueEntries.withdrawn(s, plan);
        if (withdrawn.isPresent()) {
            return withdrawn.get();
        }
        Optional<RolloutState> obstacle = ClusterQueue.obstacle(s, plan);
        if (obstacle.isPresent()) {
            return new Outcome.Rejected(
                    RefusalCode.CLUSTER_BUSY, ClusterQueue.describe(obstacle.get()) + "; end it first");
        }
        Optional<String> conflict = SelfUpgradeExclusion.conflict(s, plan);
        if (conflict.isPresent()) {
            return new Outcome.Rejected(RefusalCode.CLUSTER_BUSY, conflict.get());
        }
        if (s.rollouts().containsKey(e.rolloutId())) {
            return new Outcome.Rejected(RefusalCode.ROLLOUT_EXISTS, "rollout " + e.rolloutId() + " already exists");
        }
        if (!inventoryHolds(s, plan)) {
            return new Outcome.Rejected(
                    RefusalCode.STALE_PLAN,
                    "the nodes of cluster " + plan.cluster() + " have changed since plan " + plan.shortId()
                            + " was made; plan again");
        }
        RolloutState first = RolloutState.start(e.rolloutId(), plan, e.by(), e.at(), e.known())
                .with(e.admission());
        RolloutState fresh = Compensations.takenOver(
                first.withMixedSince(MixedVersions.atStart(s, first)),
                s.clusterFacts().leftOver(plan.cluster()));
        Transition t = Engine.next(fresh, new Event.Began(e.at()));
        if (!(t instanceof Transition.Accepted a)) {
            return new Outcome.Rejected(
                    RefusalCode.NOT_STARTED,
                    "plan " + plan.shortId() + " cannot start: " + ((Transition.Rejected) t).reason());
        }
        CoordinatorState started =
                withRollout(s.withClusterFacts(s.clusterFacts().withLeftOver(plan.cluster(), List.of())), a.state());
        return accepted(ClusterQueue.passed(started, a.state(), e.at()), e.requestId(), e.rolloutId());
    }

    /** Whether the inventory still has exactly the plan's nodes, product and zones. */
    private static boolean inventoryHolds(CoordinatorState s, Plan plan) {
        if (plan.operation().spansAllClusters()) {
            return s.inventory().nodeCount() == plan.members().size()
                    && plan.members().stream()
                            .allMatch(m -> s.inventory().clusterOf(m.node()).isPresent());
        }
        List<Inventory.Node> planned = plan.members().stream()
                .map(m -> new Inventory.Node(m.node(), m.zone()))
                .toList();
        return s.inventory()
                .cluster(plan.cluster())
                .filter(c -> c.recipe().equals(plan.product())
                        && c.nodes().stream()
                                .filter(n -> !plan.safeguards().absent().contains(n.name()))
                                .toList()
                                .equals(planned))
                .isPresent();
    }

    private static Outcome change(CoordinatorState s, Entry.RolloutChanged e) {
        RolloutState r = s.rollouts().get(e.rolloutId());
        if (r == null) {
            return new Outcome.Rejected(RefusalCode.NO_ROLLOUT, "there is no rollout " + e.rolloutId());
        }
        if (r.revision() != e.expectedRevision()) {
            return new Outcome.Rejected(
                    RefusalCode.STALE,
                    "rollout " + r.id() + " is at revision " + r.revision() + ", not " + e.expectedRevision());
        }
        Transition t = Engine.next(r, e.event());
        if (t instanceof Transition.Rejected no) {
            return new Outcome.Rejected(no.code(), no.reason());
        }
        RolloutState next = ((Transition.Accepted) t).state();
        CoordinatorState changed = withRollout(s, next);
        boolean aborts = e.event() instanceof Event.Controlled c && c.control() == Event.Control.ABORT;
        boolean resumes = r.status().waitsSince().isPresent()
                && next.status().waitsSince().isEmpty()
                && !aborts;
        if (!resumes) {
            return accepted(changed, e.requestId(), e.rolloutId());
        }
        Optional<RolloutState> other = s.active(r.plan().cluster())
                .filter(first -> first.status().waitsSince().isEmpty());
        if (other.isPresent() && !next.status().ended()) {
            return new Outcome.Rejected(
                    RefusalCode.CLUSTER_BUSY, ClusterQueue.describe(other.get()) + "; try again when it has ended");
        }
        return accepted(
                other.isPresent()
                        ? changed
                        : ClusterQueue.passed(changed, next, e.event().at()),
                e.requestId(),
                e.rolloutId());
    }

    /** Stores a rollout. Once it has ended, its pending compensations move to its cluster. */
    static CoordinatorState withRollout(CoordinatorState before, RolloutState changed) {
        boolean over = changed.status().ended();
        String cluster = changed.plan().cluster();
        RolloutState r = over ? changed.withCompensations(List.of()) : changed;
        CoordinatorState s = over ? ended(before, changed) : DataRecords.stored(before, cluster);
        if (s.rollouts().containsKey(r.id())) {
            return s.withRollouts(ImmutableSorted.with(s.rollouts(), r.id(), r), s.rolloutOrder());
        }
        SortedMap<String, RolloutState> rollouts = new TreeMap<>(s.rollouts());
        rollouts.put(r.id(), r);
        List<String> order = new ArrayList<>(s.rolloutOrder());
        order.add(r.id());
        CoordinatorState all = s.withRollouts(new TreeMap<>(rollouts), order);
        List<RolloutState> ofCluster = all.rolloutsOf(cluster).toList();
        boolean clusterFull = tooMany(ofCluster.size(), r.plan());
        Optional<RolloutState> evicted = clusterFull || order.size() > CoordinatorState.MAX_ROLLOUTS
                ? forgettable(all, clusterFull ? ofCluster : all.inOrder())
                : Optional.empty();
        if (evicted.isEmpty()) {
            return all;
        }
        order.remove(evicted.get().id());
        rollouts.remove(evicted.get().id());
        return DataRecords.stored(s, evicted.get().plan().cluster()).withRollouts(rollouts, order);
    }

    private static CoordinatorState ended(CoordinatorState before, RolloutState r) {
        ClusterFacts facts = DataRecords.ended(before, r).clusterFacts();
        facts = facts.withMoreLeftOver(r.plan().cluster(), r.compensations());
        for (Neighbour n : r.plan().safeguards().neighbours()) {
            facts = facts.withMoreLeftOver(
                    n.cluster(),
                    r.compensations().stream()
                            .filter(c -> c.rollout().equals(r.id())
                                    && c.node().equals(n.beside())
                                    && n.phases().contains(c.phase()))
                            .map(c -> new Compensation(c.rollout(), n.node(), c.phase(), c.since()))
                            .toList());
        }
        return before.withClusterFacts(Drift.ended(facts, r));
    }

    /** The oldest rollout that has ended and that nothing else depends on, else the oldest that has ended. */
    private static Optional<RolloutState> forgettable(CoordinatorState s, List<RolloutState> candidates) {
        List<RolloutState> ended =
                candidates.stream().filter(r -> r.status().ended()).toList();
        Map<String, ClusterData> data = new TreeMap<>();
        Map<String, Set<String>> fixes = new TreeMap<>();
        return ended.stream()
                .filter(r -> !FailedVersions.remembers(s, r) && !ReleaseHistory.remembers(s, r))
                .filter(r -> !data.computeIfAbsent(r.plan().cluster(), c -> DataRecords.of(s, c))
                        .needs(r.id()))
                .filter(r -> r.plan().reload().isEmpty()
                        || !fixes.computeIfAbsent(
                                        r.plan().cluster(),
                                        c -> LoadedModules.of(s, c).needed())
                                .contains(r.id()))
                .findFirst()
                .or(() -> ended.stream().findFirst());
    }

    /** Accepts an entry and records its request id. */
    static Outcome accepted(CoordinatorState s, String requestId, String subject) {
        if (requestId.isEmpty()) {
            return new Outcome.Accepted(s, subject);
        }
        SortedMap<String, String> requests = ImmutableSorted.with(s.requests(), requestId, subject);
        List<String> order = new ArrayList<>(s.requestOrder());
        order.add(requestId);
        if (order.size() > CoordinatorState.MAX_REQUESTS) {
            requests = ImmutableSorted.copyOf(requests).minus(order.remove(0));
        }
        return new Outcome.Accepted(s.withRequests(requests, order), subject);
    }
}
