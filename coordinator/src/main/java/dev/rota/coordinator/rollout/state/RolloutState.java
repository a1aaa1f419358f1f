package dev.rota.coordinator.rollout.state;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * The immutable state of one execution of a plan.
 *
 * @param revision number of events applied; a proposal for another revision is rejected
 * @param batch index of the current batch; the number of batches when all are done
 * @param nodes state of every node of the cluster
 * @param attempts how often each phase of each node was started, by {@code node/phase}
 * @param history ended steps and gates, oldest first
 * @param mixedSince since when the cluster has run two versions
 * @param waited the total time spent waiting for an operator or the calendar, excluding the current wait
 * @param added manual steps that were added after planning
 * @param rollbacks current and past rollbacks, by node
 * @param skipped the skipped steps and turns, oldest first
 * @param compensations side effects to undo, including those inherited from earlier rollouts
 * @param monitoring external monitoring results
 * @param admission the leader's latest calendar decision
 * @param closing the reason turns must end after their current step; empty if they continue
 * @param amendments the changes that {@code plan} has had since it was applied, oldest first
 * @param rollbackBan what has become known since planning against rolling back a node that ran the new release
 * @param census what each node had before its turn
 */
@Value.Builder
public record RolloutState(
        String id,
        Plan plan,
        String startedBy,
        Instant startedAt,
        long revision,
        RolloutStatus status,
        int batch,
        SortedMap<String, NodeState> nodes,
        NodeFacts facts,
        SortedMap<String, Integer> attempts,
        List<StepRecord> history,
        Optional<Instant> mixedSince,
        Duration waited,
        List<ManualStep> added,
        SortedMap<String, NodeRollback> rollbacks,
        List<Skip> skipped,
        List<Compensation> compensations,
        MonitoringState monitoring,
        CalendarAdmission admission,
        String closing,
        List<Amendment> amendments,
        Optional<NodeRollback.Ban> rollbackBan,
        SortedMap<String, CensusBaseline> census)
        implements WithRolloutState {

    public RolloutState {
        nodes = ImmutableSorted.copyOf(nodes);
        attempts = ImmutableSorted.copyOf(attempts);
        history = StepRecords.copyOf(history);
        added = List.copyOf(added);
        rollbacks = ImmutableSorted.copyOf(rollbacks);
        skipped = List.copyOf(skipped);
        compensations = List.copyOf(compensations);
        amendments = List.copyOf(amendments);
        census = ImmutableSorted.copyOf(census);
    }

    /** A rollout before its first event. */
    public static RolloutState start(String id, Plan plan, String by, Instant at) {
        return start(id, plan, by, at, List.of());
    }

    /**
     * A rollout before its first event.
     *
     * @param known the problems that already exist
     */
    public static RolloutState start(String id, Plan plan, String by, Instant at, List<BaselineProblem> known) {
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
                NodeFacts.none(),
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                Duration.ZERO,
                List.of(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                MonitoringState.begin(at, known),
                CalendarAdmission.FREE,
                "",
                List.of(),
                Optional.empty(),
                new TreeMap<>());
    }

    /** The hop the current batch belongs to; the last one after the last batch. */
    public PlannedHop hop() {
        return plan.hopOf(batch);
    }

    /** The version a node ran when the current hop began. */
    public Version versionBefore(String node) {
        return hop().firstBatch() == 0 ? plan.member(node).version() : hop().from();
    }

    /** The digest of the artifact that a node ran when the current hop began; empty if unknown. */
    public String artifactBefore(String node) {
        int index = plan.hops().indexOf(hop());
        return index == 0
                ? plan.member(node).artifactSha256()
                : plan.hops().get(index - 1).artifact().sha256();
    }

    public NodeState node(String name) {
        return Objects.requireNonNull(nodes.get(name), () -> "no node " + name);
    }

    public Optional<Plan.Batch> currentBatch() {
        return batch >= 0 && batch < plan.batches().size()
                ? Optional.of(plan.batches().get(batch))
                : Optional.empty();
    }

    /** The manual steps that must be confirmed before the current batch begins. */
    public List<ManualStep> unconfirmed() {
        return Stream.concat(plan.evidence().manual().stream(), added.stream())
                .filter(m -> m.beforeBatch() <= batch && !facts.confirmed().contains(m.id()))
                .toList();
    }

    /** The node's steps in the current batch: its lane, its rollback steps, or none if its turn was skipped. */
    public List<Plan.PlannedStep> lane(String node) {
        boolean undoes = currentBatch().filter(Plan.Batch::undoes).isPresent();
        NodeRollback turnback = rollbacks.get(node);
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

    /** Whether an operator skipped the node's turn. */
    public boolean leftOut(String node) {
        return skipped.stream().anyMatch(s -> s.turn() && s.node().equals(node));
    }

    /** How the node's restore keeps what it replaces. A restore is never skipped: that record means {@code --no-backup}. */
    public RestorePolicy restores(String node) {
        return skipped.stream()
                        .anyMatch(s -> !s.turn()
                                && s.phase() == Phase.RESTORE
                                && s.node().equals(node))
                ? RestorePolicy.DISCARD
                : plan.options().restores();
    }

    /** The step of this hop that made the backup which the node's own rollback would restore. */
    public Optional<StepRecord> backupOf(String node) {
        return historyOf(node).stream()
                .filter(r -> r.batch() >= hop().firstBatch() && r.madeBackup())
                .reduce((earlier, later) -> later);
    }

    /** The time after which a backup may lack writes. Earlier releases, whose restores are unguarded, identify a backup by its end. */
    public Instant timeOfBackup(StepRecord step) {
        return plan.options().restores() == RestorePolicy.UNGUARDED ? step.finishedAt() : step.startedAt();
    }

    /** Whether the node was excluded or skipped: it has no turn, and may be down as long as the others suffice. */
    public boolean passedOver(String node) {
        return leftOut(node) || !plan.options().selection().includes(node);
    }

    /** Whether the rollout has changed no node yet. */
    public boolean untouched() {
        return hop().firstBatch() == 0 && nodes.keySet().stream().noneMatch(this::changed);
    }

    /** Whether the node may have been changed in this hop. */
    public boolean changed(String node) {
        return facts.outOfService().contains(node) || Plan.TURN_PHASES.stream().anyMatch(phase -> begun(node, phase));
    }

    /** The ended steps and gates of one node, oldest first. */
    public List<StepRecord> historyOf(String node) {
        return StepRecords.copyOf(history).of(node);
    }

    /** How often the phase of the node was started. */
    public int attempts(String node, Phase phase) {
        return attempts.getOrDefault(node + "/" + phase.label(), 0);
    }

    /** The highest attempt of the node's phase that the history records before that batch, or 0. */
    public int attemptsBefore(int firstBatch, String node, Phase phase) {
        return historyOf(node).stream()
                .filter(r ->
                        r.batch() < firstBatch && r.phase() == phase && r.gate().isEmpty())
                .mapToInt(StepRecord::attempt)
                .max()
                .orElse(0);
    }

    /** The attempt number shown to operators. Attempts are numbered across all hops, but the first one in a later hop is not a retry. */
    public int tryOf(String node, Phase phase, int attempt) {
        return attempt
                - plan.hops().stream()
                        .filter(hop -> hop.firstBatch() > 0 && hop.firstBatch() <= batch)
                        .mapToInt(hop -> attemptsBefore(hop.firstBatch(), node, phase))
                        .filter(before -> before < attempt)
                        .max()
                        .orElse(0);
    }

    public RolloutState with(RolloutStatus s) {
        return withStatus(s);
    }

    public RolloutState with(String node, NodeState s) {
        return withNodes(ImmutableSorted.with(nodes, node, s));
    }

    public RolloutState with(NodeFacts f) {
        return withFacts(f);
    }

    public RolloutState with(StepRecord r) {
        return withHistory(StepRecords.copyOf(history).plus(List.of(r)));
    }

    /** Adds a fact to a step of the history. */
    public RolloutState withFact(StepRecord step, String name, String value) {
        return withStep(step, step.withFact(name, value));
    }

    /** Replaces a step of the history. */
    public RolloutState withStep(StepRecord step, StepRecord replacement) {
        List<StepRecord> changed = new ArrayList<>(history);
        changed.set(history.lastIndexOf(step), replacement);
        return withHistory(changed);
    }

    public RolloutState withAttempt(String node, Phase phase) {
        return withAttempts(ImmutableSorted.with(attempts, node + "/" + phase.label(), attempts(node, phase) + 1));
    }

    /** Withdraws an attempt that no agent has received. */
    public RolloutState withoutAttempt(String node, Phase phase) {
        SortedMap<String, Integer> fewer = new TreeMap<>(attempts);
        fewer.computeIfPresent(node + "/" + phase.label(), (key, count) -> count > 1 ? count - 1 : null);
        return withAttempts(fewer);
    }

    public RolloutState nextRevision() {
        return withRevision(revision + 1);
    }

    /** Adds waiting time. A negative duration, from a clock that was set back, adds nothing. */
    public RolloutState waited(Duration more) {
        return withWaited(more.isNegative() ? waited : waited.plus(more));
    }

    public RolloutState with(MonitoringState o) {
        return withMonitoring(o);
    }

    public RolloutState with(CalendarAdmission a) {
        return withAdmission(a);
    }

    /** Replaces the baselines of these nodes. */
    public RolloutState counted(Map<String, CensusBaseline> baselines) {
        return baselines.isEmpty()
                ? this
                : withCensus(ImmutableSorted.copyOf(census).plusAll(baselines));
    }

    public RolloutState closing(String why) {
        return withClosing(why);
    }

    /** Adds a manual step, unless one with its id exists. */
    public RolloutState adding(ManualStep step) {
        if (added.stream().anyMatch(m -> m.id().equals(step.id()))) {
            return this;
        }
        return withAdded(plus(added, step));
    }

    public RolloutState turned(String node, NodeRollback turnback) {
        return withRollbacks(ImmutableSorted.with(rollbacks, node, turnback));
    }

    public RolloutState with(Skip skip) {
        return withSkipped(plus(skipped, skip));
    }

    /** Replaces the plan and records the amendment. */
    public RolloutState amended(Plan changed, Amendment amendment) {
        return withPlan(changed).withAmendments(plus(amendments, amendment));
    }

    /** Whether that rollout has run while this one waited. */
    public boolean overtakenBy(String rolloutId) {
        return amendments.stream()
                .anyMatch(
                        a -> a.kind() == Amendment.Kind.OVERTAKEN && a.rollout().equals(rolloutId));
    }

    public Stream<String> batchNodes() {
        return currentBatch().stream().flatMap(b -> b.lanes().stream()).map(Plan.Lane::node);
    }

    /** What the health gate of a step in the node's current lane requires. */
    public HealthCheck healthCheck(String node, int step) {
        List<Plan.PlannedStep> steps = lane(node);
        return step >= 0 && step < steps.size() ? steps.get(step).check() : HealthCheck.STABLE;
    }

    /** The batches of this hop after the current one. */
    public Stream<Plan.Batch> laterBatches() {
        return plan.batches().subList(0, plan.endOf(hop())).stream().skip(batch + 1L);
    }

    /** Whether the node's current lane, or a later batch of this hop, has that phase. */
    public boolean hasAhead(String node, Phase phase) {
        return Stream.concat(
                        lane(node).stream(),
                        laterBatches()
                                .filter(b -> !rollbacks.containsKey(node))
                                .flatMap(b -> b.lane(node).stream())
                                .flatMap(l -> l.steps().stream()))
                .anyMatch(p -> p.phase() == phase);
    }

    /** Whether the node's phase was started in this hop. The attempts of earlier hops are all in the history. */
    public boolean begun(String node, Phase phase) {
        return attempts(node, phase) > attemptsBefore(hop().firstBatch(), node, phase);
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
