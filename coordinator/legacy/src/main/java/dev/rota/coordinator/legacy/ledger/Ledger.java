package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Compensation;
import dev.rota.coordinator.legacy.domain.RecordedNode;
import dev.rota.coordinator.legacy.engine.Compensations;
import dev.rota.coordinator.legacy.engine.Engine;
import dev.rota.coordinator.legacy.engine.RolloutState;
import dev.rota.coordinator.legacy.engine.Transition;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.state.Event;
import dev.rota.coordinator.legacy.state.Frozen;
import dev.rota.wire.journal.v1.NodeRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

public final class Ledger {
    private Ledger() {}

    public sealed interface Outcome {
        record Accepted(CoordinatorState state, String subject) implements Outcome {}

        record Rejected(String code) implements Outcome {}
    }

    public static Outcome apply(CoordinatorState s, Entry entry) {
        Optional<Outcome> repeated = repeated(s, entry.requestId());
        if (repeated.isPresent()) {
            return repeated.get();
        }
        if (entry instanceof Entry.InventoryDeclared e) {
            return accepted(
                    s.with(e.inventory()).withClusterFacts(s.clusterFacts().of(e.inventory())), "", "");
        } else if (entry instanceof Entry.NodesRecorded e) {
            SortedMap<String, RecordedNode> recorded =
                    new TreeMap<>(s.clusterFacts().recorded());
            recorded.putAll(e.nodes());
            return accepted(
                    s.with(e.inventory()).withClusterFacts(s.clusterFacts().withRecorded(recorded)), "", "");
        } else if (entry instanceof Entry.UndoneByHand e) {
            return undone(s, e);
        } else if (entry instanceof Entry.CoordinatorDeclared e) {
            return declared(s, e);
        } else if (entry instanceof Entry.ReleaseAdded e) {
            return CatalogueEntries.added(s, e);
        } else if (entry instanceof Entry.ReleaseWithdrawn e) {
            return CatalogueEntries.withdrawn(s, e);
        } else if (entry instanceof Entry.ReleaseRemoved e) {
            return CatalogueEntries.removed(s, e);
        } else if (entry instanceof Entry.NotesImported e) {
            return CatalogueEntries.imported(s, e);
        } else if (entry instanceof Entry.NotesRemoved e) {
            return CatalogueEntries.removed(s, e);
        } else if (entry instanceof Entry.PlanMade e) {
            return plan(s, e);
        } else if (entry instanceof Entry.RolloutStarted e) {
            return start(s, e);
        } else if (entry instanceof Entry.RolloutChanged e) {
            return change(s, e);
        } else if (entry instanceof Entry.RunStarted e) {
            return RunEntries.apply(s, e);
        } else if (entry instanceof Entry.RunChanged e) {
            return RunEntries.apply(s, e);
        } else if (entry instanceof Entry.Announced e) {
            return accepted(s, e.requestId(), e.cluster());
        } else {
            return CalendarEntries.apply(s, entry);
        }
    }

    private static Optional<Outcome> repeated(CoordinatorState s, String requestId) {
        return requestId.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(s.requests().get(requestId)).map(subject -> new Outcome.Accepted(s, subject));
    }

    private static Outcome undone(CoordinatorState s, Entry.UndoneByHand e) {
        List<Compensation> left = new ArrayList<>(s.clusterFacts().leftOver(e.cluster()));
        for (String id : e.ids()) {
            if (!left.removeIf(c -> c.id().equals(id))) {
                return new Outcome.Rejected("NO_PROBLEM");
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
            return new Outcome.Rejected("PLAN_BROKEN");
        }
        SortedMap<String, Plan> plans = new TreeMap<>(s.plans());
        plans.put(p.id(), p);
        List<String> order = new ArrayList<>(s.planOrder());
        order.add(p.id());
        if (order.size() > CoordinatorState.MAX_PLANS) {
            plans.remove(order.remove(0));
        }
        return accepted(s.withPlans(plans, order), e.requestId(), p.id());
    }

    private static Outcome start(CoordinatorState s, Entry.RolloutStarted e) {
        Plan plan = s.plans().get(e.planId());
        if (plan == null) {
            return new Outcome.Rejected("NO_PLAN");
        }
        Optional<RolloutState> same = s.rollouts().values().stream()
                .filter(r -> r.plan().id().equals(plan.id()))
                .findFirst();
        if (same.isPresent()) {
            return new Outcome.Rejected("PLAN_APPLIED");
        }
        Optional<Outcome> withdrawn = plan.repair() ? Optional.empty() : CatalogueEntries.withdrawn(s, plan);
        if (withdrawn.isPresent()) {
            return withdrawn.get();
        }
        Optional<RolloutState> active = s.active(plan.cluster());
        if (active.isPresent()) {
            return new Outcome.Rejected("CLUSTER_BUSY");
        }
        if (s.rollouts().containsKey(e.rolloutId())) {
            return new Outcome.Rejected("ROLLOUT_EXISTS");
        }
        if (!inventoryHolds(s, plan)) {
            return new Outcome.Rejected(Admission.STALE_PLAN);
        }
        RolloutState first = RolloutState.start(e.rolloutId(), plan, e.by(), e.at(), e.known())
                .with(e.admission());
        RolloutState fresh = Compensations.takenOver(
                first.withMixedSince(mixedSince(s, first)), s.clusterFacts().leftOver(plan.cluster()));
        Transition t = Engine.next(fresh, new Event.Began(e.at()));
        return t instanceof Transition.Accepted a
                ? accepted(
                        withRollout(
                                s.withClusterFacts(s.clusterFacts().withLeftOver(plan.cluster(), List.of())),
                                a.state()),
                        e.requestId(),
                        e.rolloutId())
                : new Outcome.Rejected("NOT_STARTED");
    }

    /** Versions that are mixed at the start have been so since the cluster's last rollout says, or since now. */
    private static Optional<Instant> mixedSince(CoordinatorState s, RolloutState fresh) {
        if (fresh.plan().members().stream().map(Plan.Member::version).distinct().count() < 2) {
            return Optional.empty();
        }
        return s.inOrder().stream()
                .filter(r -> r.plan().cluster().equals(fresh.plan().cluster()))
                .reduce((a, b) -> b)
                .flatMap(RolloutState::mixedSince)
                .or(() -> Optional.of(fresh.startedAt()));
    }

    private static boolean inventoryHolds(CoordinatorState s, Plan plan) {
        List<NodeRecord> planned = plan.members().stream()
                .map(m -> NodeRecord.newBuilder()
                        .setName(m.node())
                        .setZone(m.zone())
                        .build())
                .toList();
        return s.cluster(plan.cluster())
                .filter(c ->
                        c.getRecipe().equals(plan.product()) && c.getNodesList().equals(planned))
                .isPresent();
    }

    private static Outcome change(CoordinatorState s, Entry.RolloutChanged e) {
        RolloutState r = s.rollouts().get(e.rolloutId());
        if (r == null) {
            return new Outcome.Rejected("NO_ROLLOUT");
        }
        if (r.revision() != e.expectedRevision()) {
            return new Outcome.Rejected("STALE");
        }
        Transition t = Engine.next(r, e.event());
        if (t instanceof Transition.Rejected no) {
            return new Outcome.Rejected(no.code());
        }
        return accepted(withRollout(s, ((Transition.Accepted) t).state()), e.requestId(), e.rolloutId());
    }

    static CoordinatorState withRollout(CoordinatorState before, RolloutState changed) {
        boolean over = changed.status().ended();
        String cluster = changed.plan().cluster();
        RolloutState r = over ? changed.withCompensations(List.of()) : changed;
        CoordinatorState s = over
                ? before.withClusterFacts(
                        Drift.ended(before.clusterFacts().withLeftOver(cluster, changed.compensations()), changed))
                : before;
        if (s.rollouts().containsKey(r.id())) {
            return s.withRollouts(Frozen.with(s.rollouts(), r.id(), r), s.rolloutOrder());
        }
        SortedMap<String, RolloutState> rollouts = new TreeMap<>(s.rollouts());
        rollouts.put(r.id(), r);
        List<String> order = new ArrayList<>(s.rolloutOrder());
        order.add(r.id());
        if (order.size() > CoordinatorState.MAX_ROLLOUTS) {
            forgettable(s.withRollouts(rollouts, order)).ifPresent(id -> {
                order.remove(id);
                rollouts.remove(id);
            });
        }
        return s.withRollouts(rollouts, order);
    }

    private static Optional<String> forgettable(CoordinatorState s) {
        List<RolloutState> ended =
                s.inOrder().stream().filter(r -> r.status().ended()).toList();
        return ended.stream()
                .filter(r -> !FailedVersions.remembers(s, r))
                .findFirst()
                .or(() -> ended.stream().findFirst())
                .map(RolloutState::id);
    }

    static Outcome accepted(CoordinatorState s, String requestId, String subject) {
        if (requestId.isEmpty()) {
            return new Outcome.Accepted(s, subject);
        }
        SortedMap<String, String> requests = new TreeMap<>(s.requests());
        requests.put(requestId, subject);
        List<String> order = new ArrayList<>(s.requestOrder());
        order.add(requestId);
        if (order.size() > CoordinatorState.MAX_REQUESTS) {
            requests.remove(order.remove(0));
        }
        return new Outcome.Accepted(s.withRequests(requests, order), subject);
    }
}
