package dev.rota.coordinator.legacy.engine;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Compensation;
import dev.rota.coordinator.legacy.plan.ManualStep;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.PlannedHop;
import dev.rota.coordinator.legacy.state.Facts;
import dev.rota.coordinator.legacy.state.Frozen;
import dev.rota.coordinator.legacy.state.NodeState;
import dev.rota.coordinator.legacy.state.Overseen;
import dev.rota.coordinator.legacy.state.RolloutStatus;
import dev.rota.coordinator.legacy.state.Skip;
import dev.rota.coordinator.legacy.state.StepRecord;
import dev.rota.coordinator.legacy.state.Turnback;
import dev.rota.wire.journal.v1.KnownRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

public record RolloutState(
        String id,
        Plan plan,
        String startedBy,
        Instant startedAt,
        long revision,
        RolloutStatus status,
        int batch,
        SortedMap<String, NodeState> nodes,
        Facts facts,
        SortedMap<String, Integer> attempts,
        List<StepRecord> history,
        Optional<Instant> mixedSince,
        Duration waited,
        List<ManualStep> added,
        SortedMap<String, Turnback> back,
        List<Skip> skipped,
        List<Compensation> compensations,
        Overseen overseen,
        Admission admission,
        String closing) {
    public RolloutState {
        nodes = Frozen.copyOf(nodes);
        attempts = Frozen.copyOf(attempts);
        history = List.copyOf(history);
        added = List.copyOf(added);
        back = Frozen.copyOf(back);
        skipped = List.copyOf(skipped);
        compensations = List.copyOf(compensations);
    }

    public static RolloutState start(String id, Plan plan, String by, Instant at, List<KnownRecord> known) {
        SortedMap<String, NodeState> nodes = new TreeMap<>();
        plan.members().forEach(m -> nodes.put(m.node(), new NodeState.Waiting()));
        return new RolloutState(
                id,
                plan,
                by,
                at,
                0,
                new RolloutStatus.Running(),
                -1,
                nodes,
                Facts.none(),
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                Duration.ZERO,
                List.of(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                Overseen.begin(at, known),
                Admission.FREE,
                "");
    }

    public PlannedHop hop() {
        return plan.hopOf(batch);
    }

    public Version versionBefore(String node) {
        return hop().firstBatch() == 0 ? plan.member(node).version() : hop().from();
    }

    public String artifactBefore(String node) {
        int index = plan.hops().indexOf(hop());
        return index == 0
                ? plan.member(node).artifactSha256()
                : plan.hops().get(index - 1).artifact().getSha256();
    }

    public NodeState node(String name) {
        return Objects.requireNonNull(nodes.get(name), () -> "no node " + name);
    }

    public Optional<Plan.Batch> currentBatch() {
        return batch >= 0 && batch < plan.batches().size()
                ? Optional.of(plan.batches().get(batch))
                : Optional.empty();
    }

    public List<ManualStep> unconfirmed() {
        return Stream.concat(plan.evidence().manual().stream(), added.stream())
                .filter(m -> m.beforeBatch() <= batch && !facts.confirmed().contains(m.id()))
                .toList();
    }

    public List<Plan.PlannedStep> lane(String node) {
        boolean undoes = currentBatch().filter(Compensations::undoes).isPresent();
        Turnback turnback = back.get(node);
        if (turnback != null && !undoes) {
            return turnback.steps();
        }
        return leftOut(node) && !undoes
                ? List.of()
                : currentBatch()
                        .flatMap(b -> b.lane(node))
                        .map(Plan.Lane::steps)
                        .orElse(List.of());
    }

    public boolean leftOut(String node) {
        return skipped.stream().anyMatch(s -> s.turn() && s.node().equals(node));
    }

    public boolean untouched() {
        return hop().firstBatch() == 0 && nodes.keySet().stream().noneMatch(n -> WayBackFrom.tookEffect(this, n));
    }

    public int attempts(String node, Phase phase) {
        return attempts.getOrDefault(node + "/" + phase.label(), 0);
    }

    int attemptsBefore(int firstBatch, String node, Phase phase) {
        return history.stream()
                .filter(r -> r.batch() < firstBatch
                        && r.node().equals(node)
                        && r.phase() == phase
                        && r.gate().isEmpty())
                .mapToInt(StepRecord::attempt)
                .max()
                .orElse(0);
    }

    SortedMap<String, NodeState.Stuck> stuck() {
        SortedMap<String, NodeState.Stuck> stuck = new TreeMap<>();
        nodes.forEach((node, s) -> {
            if (s instanceof NodeState.Stuck st) {
                stuck.put(node, st);
            }
        });
        stuck.putAll(Closing.waiting(this));
        return stuck;
    }

    RolloutState with(RolloutStatus s) {
        Draft d = new Draft(this);
        d.status = s;
        return d.state();
    }

    RolloutState with(String node, NodeState s) {
        Draft d = new Draft(this);
        d.nodes = Frozen.with(nodes, node, s);
        return d.state();
    }

    RolloutState with(Facts f) {
        Draft d = new Draft(this);
        d.facts = f;
        return d.state();
    }

    RolloutState withBatch(int b) {
        Draft d = new Draft(this);
        d.batch = b;
        return d.state();
    }

    RolloutState with(StepRecord r) {
        Draft d = new Draft(this);
        d.history = new ArrayList<>(history);
        d.history.add(r);
        return d.state();
    }

    RolloutState withAttempt(String node, Phase phase) {
        Draft d = new Draft(this);
        d.attempts = Frozen.with(attempts, node + "/" + phase.label(), attempts(node, phase) + 1);
        return d.state();
    }

    public RolloutState withMixedSince(Optional<Instant> since) {
        Draft d = new Draft(this);
        d.mixedSince = since;
        return d.state();
    }

    public RolloutState withCompensations(List<Compensation> all) {
        Draft d = new Draft(this);
        d.compensations = all;
        return d.state();
    }

    RolloutState nextRevision() {
        Draft d = new Draft(this);
        d.revision = revision + 1;
        return d.state();
    }

    RolloutState waited(Duration more) {
        Draft d = new Draft(this);
        d.waited = more.isNegative() ? waited : waited.plus(more);
        return d.state();
    }

    RolloutState with(Overseen o) {
        Draft d = new Draft(this);
        d.overseen = o;
        return d.state();
    }

    public RolloutState with(Admission a) {
        Draft d = new Draft(this);
        d.admission = a;
        return d.state();
    }

    RolloutState closing(String why) {
        Draft d = new Draft(this);
        d.closing = why;
        return d.state();
    }

    public RolloutState adding(ManualStep step) {
        if (added.stream().anyMatch(m -> m.id().equals(step.id()))) {
            return this;
        }
        Draft d = new Draft(this);
        d.added = new ArrayList<>(added);
        d.added.add(step);
        return d.state();
    }

    RolloutState turned(String node, Turnback turnback) {
        Draft d = new Draft(this);
        d.back = Frozen.with(back, node, turnback);
        return d.state();
    }

    RolloutState with(Skip skip) {
        Draft d = new Draft(this);
        d.skipped = new ArrayList<>(skipped);
        d.skipped.add(skip);
        return d.state();
    }

    private static final class Draft {
        private final RolloutState before;
        private long revision;
        private RolloutStatus status;
        private int batch;
        private SortedMap<String, NodeState> nodes;
        private Facts facts;
        private SortedMap<String, Integer> attempts;
        private List<StepRecord> history;
        private Optional<Instant> mixedSince;
        private Duration waited;
        private List<ManualStep> added;
        private Overseen overseen;
        private Admission admission;
        private String closing;
        private SortedMap<String, Turnback> back;
        private List<Skip> skipped;
        private List<Compensation> compensations;

        Draft(RolloutState before) {
            this.before = before;
            this.revision = before.revision;
            this.status = before.status;
            this.batch = before.batch;
            this.nodes = before.nodes;
            this.facts = before.facts;
            this.attempts = before.attempts;
            this.history = before.history;
            this.mixedSince = before.mixedSince;
            this.waited = before.waited;
            this.added = before.added;
            this.overseen = before.overseen;
            this.admission = before.admission;
            this.closing = before.closing;
            this.back = before.back;
            this.skipped = before.skipped;
            this.compensations = before.compensations;
        }

        RolloutState state() {
            return new RolloutState(
                    before.id,
                    before.plan,
                    before.startedBy,
                    before.startedAt,
                    revision,
                    status,
                    batch,
                    nodes,
                    facts,
                    attempts,
                    history,
                    mixedSince,
                    waited,
                    added,
                    back,
                    skipped,
                    compensations,
                    overseen,
                    admission,
                    closing);
        }
    }
}
