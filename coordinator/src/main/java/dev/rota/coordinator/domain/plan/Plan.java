package dev.rota.coordinator.domain.plan;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.KeyedList;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.monitoring.MonitoringPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * The complete description of a rollout, fixed before it starts.
 *
 * @param id SHA-256 (hex) of the canonical form of all other fields
 * @param recipeDigest the digest of the recipe used for planning
 * @param hops the upgrade path; at least one hop, each starting where the previous one ends
 * @param members every node of the cluster as it was when the plan was made, except {@link Safeguards#absent} ones
 * @param batches the batches of all hops, run in sequence
 * @param membersCompared the product lists its members, and the lists are compared before leave and in the health gate
 * @param replicasCompared the product's replicas are compared before a node leaves
 * @param safeguards the product's requirements
 * @param evidence the release note findings and survey facts
 * @param options the request's options, completed by the planner
 * @param basis digests of the other planning inputs, by name; they must be unchanged when the plan is applied
 */
@Value.Builder
public record Plan(
        String id,
        Operation operation,
        String cluster,
        String product,
        String recipeDigest,
        List<PlannedHop> hops,
        List<Member> members,
        List<Batch> batches,
        GateSettings gate,
        Turns turns,
        boolean membersCompared,
        boolean replicasCompared,
        Safeguards safeguards,
        Evidence evidence,
        RolloutOptions options,
        SortedMap<String, String> basis,
        Instant createdAt,
        String createdBy)
        implements WithPlan {
    /** The phases of a turn that change a node's state. */
    public static final Set<Phase> TURN_PHASES = Collections.unmodifiableSet(EnumSet.of(
            Phase.DRAIN,
            Phase.LEAVE,
            Phase.STOP,
            Phase.INSTALL,
            Phase.MIGRATE,
            Phase.RESTORE,
            Phase.RELOAD,
            Phase.START,
            Phase.JOIN,
            Phase.VERIFY,
            Phase.UNDRAIN));

    public Plan {
        if (hops.isEmpty() || hops.get(0).firstBatch() != 0) {
            throw new IllegalArgumentException("a plan needs a hop that starts at the first batch");
        }
        for (int i = 1; i < hops.size(); i++) {
            if (!hops.get(i - 1).to().equals(hops.get(i).from())
                    || hops.get(i - 1).firstBatch() >= hops.get(i).firstBatch()) {
                throw new IllegalArgumentException("a hop must start where the previous one ends");
            }
        }
        hops = List.copyOf(hops);
        members = KeyedList.copyOf(members, Member::node);
        batches = List.copyOf(batches);
        basis = Collections.unmodifiableSortedMap(new TreeMap<>(basis));
    }

    /** The operation, if it is a module reload. */
    public Optional<Reload> reload() {
        return operation instanceof Reload r ? Optional.of(r) : Optional.empty();
    }

    /** The operation, if it is a reconfiguration. */
    public Optional<Reconfiguration> reconfiguration() {
        return operation instanceof Reconfiguration r ? Optional.of(r) : Optional.empty();
    }

    /** Whether it undoes edits of the configuration. */
    public boolean returnsToLastGood() {
        return operation instanceof Reconfiguration r && r.lastGood();
    }

    /** How the node activates its configuration, if it has a turn in a reconfiguration. */
    public Optional<Activation> activation(String node) {
        return reconfiguration().map(r -> r.nodes().get(node)).map(Reconfiguration.Change::activation);
    }

    /** Whether the node's turn has the phase {@code reload} instead of a stop and a start. */
    public boolean reloads(String node) {
        return reload().isPresent()
                || activation(node).filter(a -> a != Activation.RESTART).isPresent();
    }

    /** The recipe's definition of a phase in this operation. */
    public Optional<PhaseSpec> phase(Recipe recipe, Phase phase, boolean back) {
        return reload().isPresent()
                ? recipe.modules().flatMap(m -> m.phase(phase, back))
                : recipe.phase(phase, back, reconfiguration().map(Reconfiguration::strongest));
    }

    /** The failure policy that applies unless the operator or the cluster's defaults choose one. */
    public FailurePolicy usualFailurePolicy() {
        return (reload().isPresent() || reconfiguration().isPresent()) && !operation.recovers()
                ? FailurePolicy.OF_RELOADS
                : FailurePolicy.DEFAULT;
    }

    /** The operation, if it is an operating system patch. */
    public Optional<Patch> patch() {
        return operation instanceof Patch p ? Optional.of(p) : Optional.empty();
    }

    /** Whether a step uses the operating system's recipe instead of the product's. The undo of {@code stage} always does. */
    public boolean bySystem(Phase phase, boolean undo) {
        return undo ? phase == Phase.STAGE : patch().isPresent() && Patch.PHASES.contains(phase);
    }

    /** The id of the rollout that this plan rolls back, if any. */
    public Optional<String> rollbackOf() {
        return operation.rollbackOf();
    }

    /** The command that undoes the rollout of an upgrade, a reload or a reconfiguration. */
    public String undoCommand(String rollout) {
        return "rota rollback " + cluster + " --of " + rollout;
    }

    /** Whether it is a rollback that begins by restoring backups, and so replaces whatever state the nodes are in. */
    public boolean restoresBackups() {
        return operation instanceof Operation.Rollback
                && hops.get(0).rollbackOf().filter(RollbackSource::restores).isPresent();
    }

    /** Whether it joins the detached nodes of its hop to the others, whose release and data they get. */
    public boolean rejoins() {
        return operation instanceof Operation.Restore restore
                && restore.backup().isEmpty();
    }

    /** Whether it backs the nodes up while they serve, and so neither changes nor verifies them. */
    public boolean onlyBacksUp() {
        return operation instanceof Operation.Backup backup && !backup.stops();
    }

    /** Whether it replaces or only saves whatever state its nodes are in, so that a difference from their record is no obstacle. */
    public boolean overridesDrift() {
        return restoresBackups() || rejoins() || onlyBacksUp();
    }

    /** The version the nodes to be upgraded run. */
    public Version from() {
        return hops.get(0).from();
    }

    /** The version all nodes run in the end. */
    public Version to() {
        return hops.get(hops.size() - 1).to();
    }

    /** Soft only if every hop is. */
    public Mode mode() {
        return deciding().mode();
    }

    /** The hop that determines the plan's mode: the first full stop, or else the first hop. */
    public PlannedHop deciding() {
        return hops.stream().filter(h -> h.mode() == Mode.FULL_STOP).findFirst().orElse(hops.get(0));
    }

    /** The hop that a batch belongs to. An index past the last batch maps to the last hop. */
    public PlannedHop hopOf(int batch) {
        PlannedHop last = hops.get(0);
        for (PlannedHop h : hops) {
            if (h.firstBatch() <= batch) {
                last = h;
            }
        }
        return last;
    }

    public String shortId() {
        return id.substring(0, Math.min(12, id.length()));
    }

    /** Whether this is a rollback to an older release. */
    public boolean returnsToOlder() {
        return operation() instanceof Operation.Rollback && to().compareTo(from()) < 0;
    }

    /** The index after the last batch of a hop. */
    public int endOf(PlannedHop hop) {
        return hops.stream()
                .mapToInt(PlannedHop::firstBatch)
                .filter(first -> first > hop.firstBatch())
                .findFirst()
                .orElse(batches.size());
    }

    public List<Batch> batchesOf(PlannedHop hop) {
        return batches.subList(hop.firstBatch(), endOf(hop));
    }

    /** Index of the first batch of the hop in which a node has that phase. */
    public OptionalInt first(PlannedHop hop, Phase phase) {
        return IntStream.range(hop.firstBatch(), endOf(hop))
                .filter(i -> batches.get(i).has(phase))
                .findFirst();
    }

    /**
     * The node whose backup in a hop includes what the cluster shares, such as an SQL dump. In a soft hop it is backed up first; in a full
     * stop it starts first, and is the one that a rollback restores.
     */
    public Optional<String> sharedBackupNode(PlannedHop hop) {
        return first(hop, hop.mode() == Mode.SOFT ? Phase.BACKUP : Phase.VERIFY).stream()
                .mapToObj(i -> batches.get(i).lanes().get(0).node())
                .findFirst();
    }

    /** Whether Rota runs SQL statements in a hop. */
    public boolean runsSql(PlannedHop hop) {
        return evidence.sql().stream().anyMatch(s -> hopOf(s.batch()).firstBatch() == hop.firstBatch());
    }

    /** Why the installed release cannot be installed again; empty when no node reported an obstacle. */
    public String rollbackObstacle() {
        return hops.get(0).rollbackPath().obstacle();
    }

    /** Whether a batch starts a hop other than the first. */
    public boolean beginsHop(int batch) {
        return batch > 0 && hops.stream().anyMatch(h -> h.firstBatch() == batch);
    }

    /** The versions on the upgrade path, starting with the installed one. */
    public List<Version> path() {
        List<Version> path = new ArrayList<>(List.of(from()));
        hops.forEach(h -> path.add(h.to()));
        return List.copyOf(path);
    }

    /**
     * A node as it was when the plan was made: its name in the product's cluster and the version it ran.
     *
     * @param artifactSha256 the artifact it ran from; empty if unknown
     */
    public record Member(String node, String member, String zone, Version version, String artifactSha256) {}

    /**
     * Lanes that run in parallel.
     *
     * @param safePoint the run may be paused or aborted before this batch: every node serves
     */
    public record Batch(String title, List<Lane> lanes, boolean safePoint) {
        public Batch {
            lanes = KeyedList.copyOf(lanes, Lane::node);
        }

        /** The steps of all lanes. */
        public Stream<PlannedStep> steps() {
            return lanes.stream().flatMap(lane -> lane.steps().stream());
        }

        /** Whether any node has a step of that phase. */
        public boolean has(Phase phase) {
            for (Lane lane : lanes) {
                for (PlannedStep step : lane.steps()) {
                    if (step.phase() == phase) {
                        return true;
                    }
                }
            }
            return false;
        }

        /** Whether it watches nodes that have returned to service. */
        public boolean watches() {
            return steps().anyMatch(step -> step.check() == HealthCheck.WATCH);
        }

        /** Whether all its steps are compensations. */
        public boolean undoes() {
            for (Lane lane : lanes) {
                for (PlannedStep step : lane.steps()) {
                    if (!step.undo()) {
                        return false;
                    }
                }
            }
            return true;
        }

        /** The lane of a node, if it has one in this batch. */
        public Optional<Lane> lane(String node) {
            return KeyedList.copyOf(lanes, Lane::node).find(node);
        }
    }

    /** One node's steps in one batch, run in sequence. */
    public record Lane(String node, List<PlannedStep> steps) {
        public Lane {
            steps = List.copyOf(steps);
        }

        public boolean has(Phase phase) {
            return steps.stream().anyMatch(step -> step.phase() == phase);
        }
    }

    /**
     * One phase of a lane.
     *
     * @param acts whether the recipe has actions for the phase; if not, only its gate is evaluated
     * @param estimate the expected duration, if known
     * @param back whether the step rolls back to the hop's source release
     * @param undo whether the step is the compensation of its phase
     * @param check what the health gate requires, if the phase is {@code verify}
     */
    public record PlannedStep(
            Phase phase,
            On on,
            Duration within,
            boolean acts,
            Optional<Duration> estimate,
            boolean back,
            boolean undo,
            HealthCheck check) {
        /** Creates a step with the usual health gate. */
        public PlannedStep(
                Phase phase,
                On on,
                Duration within,
                boolean acts,
                Optional<Duration> estimate,
                boolean back,
                boolean undo) {
            this(phase, on, within, acts, estimate, back, undo, HealthCheck.STABLE);
        }

        /** Creates a step that is not a compensation. */
        public PlannedStep(
                Phase phase, On on, Duration within, boolean acts, Optional<Duration> estimate, boolean back) {
            this(phase, on, within, acts, estimate, back, false);
        }

        /** The same step with more time. */
        public PlannedStep longer(Duration by) {
            return new PlannedStep(phase, on, within.plus(by), acts, estimate, back, undo, check);
        }

        /** Creates the compensation of a phase. */
        public static PlannedStep undo(Phase phase, On on, Duration within, Optional<Duration> estimate) {
            return new PlannedStep(phase, on, within, true, estimate, false, true);
        }

        /** Creates the step that only reads the backup which this restore step needs. */
        public PlannedStep backupCheck() {
            return new PlannedStep(Phase.CHECK, On.SELF, within, false, Optional.empty(), back);
        }

        public boolean isBackupCheck() {
            return phase == Phase.CHECK && !acts;
        }

        /** Returns the same phase as a rollback step. */
        public PlannedStep forRollback() {
            return new PlannedStep(phase, on, within, acts, estimate, true);
        }

        /** The step's name in plans and reports. */
        public String title() {
            return undo ? "undo " + phase.label() : phase.label();
        }
    }

    /** What the health gate of a {@code verify} step requires (safety rule 5). The names are stored in the journal. */
    public enum HealthCheck {
        /** The node stays healthy for the stable time before it returns to service. */
        STABLE,
        /** The node is healthy. It is watched after its return, or another node of a reload is watched instead. */
        ONCE,
        /** The node is healthy and passes its smoke tests while it is drained. It is watched after its return. */
        TESTED,
        /** The node is back in service. It passes its smoke tests, and stays healthy for the stable time. */
        WATCH;

        /** How long the gate ignores results. */
        public Duration initial(GateSettings gate) {
            return this == WATCH ? Duration.ZERO : gate.initial();
        }

        /** How long the gate must keep passing. */
        public Duration stable(GateSettings gate) {
            return this == ONCE || this == TESTED ? Duration.ZERO : gate.stable();
        }
    }

    /** The external monitoring of the rollout. */
    public MonitoringPolicy monitoringPolicy() {
        return options.monitoring();
    }

    public Member member(String node) {
        return KeyedList.copyOf(members, Member::node)
                .find(node)
                .orElseThrow(() -> new IllegalArgumentException("node " + node + " is not in plan " + id));
    }

    /** Replaces the options and clears the id. */
    public Plan with(RolloutOptions other) {
        return withId("").withOptions(other);
    }

    /** Adds warnings and clears the id. */
    public Plan withWarnings(List<String> more) {
        return withId("").withEvidence(evidence.warning(more));
    }

    /** Replaces the manual steps, numbers them in the order in which they are due, and clears the id. */
    public Plan withManual(List<ManualStep> steps) {
        return steps.equals(evidence.manual()) ? this : withId("").withEvidence(evidence.withManual(steps));
    }

    /** Replaces the monitoring policy and clears the id. */
    public Plan withOversight(MonitoringPolicy policy) {
        return withId("").withOptions(options.with(policy));
    }

    /** Changes the order of the turns. An amended plan keeps the id of the approved plan. */
    public Plan reordered(List<Batch> newBatches, Turns newTurns) {
        return withBatches(newBatches).withTurns(newTurns);
    }

    /** Switches to another revision of the recipe and keeps the id. */
    public Plan withRecipe(String digest, List<Batch> newBatches, GateSettings newGate, Safeguards newSafeguards) {
        return withRecipeDigest(digest)
                .withBatches(newBatches)
                .withGate(newGate)
                .withSafeguards(newSafeguards);
    }

    /** The roles and shards, or else one group with all members. */
    public List<NodeGroup> groups() {
        if (!safeguards.groups().isEmpty()) {
            return safeguards.groups();
        }
        Set<String> nodes = new TreeSet<>();
        members.forEach(m -> nodes.add(m.node()));
        return List.of(new NodeGroup(
                GroupId.NONE,
                nodes,
                safeguards.absent().size(),
                maxUnavailable(),
                minServing(),
                new NodeGroup.Checks(
                        safeguards.quorum(),
                        safeguards.votersListed(),
                        safeguards.okToStop(),
                        membersCompared,
                        replicasCompared)));
    }

    /** The group of a member. */
    public NodeGroup groupOf(String node) {
        return groups().stream()
                .filter(g -> g.has(node))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("node " + node + " is not in plan " + id));
    }

    /** The nodes that go out of service with a member. */
    public List<Neighbour> neighboursOf(String node) {
        return safeguards.neighbours().stream()
                .filter(n -> n.beside().equals(node))
                .toList();
    }

    /** The plan's cluster, and those of its neighbours. */
    public List<String> clusters() {
        return Stream.concat(
                        Stream.of(cluster), safeguards.neighbours().stream().map(Neighbour::cluster))
                .distinct()
                .toList();
    }

    /** Most nodes that may be out of service at once in soft mode, unless there are several {@link #groups}. */
    public int maxUnavailable() {
        return options.maxUnavailable().atMost(members.size());
    }

    /** Fewest nodes that must serve in soft mode. */
    public int minServing() {
        return options.minServing().atLeast(members.size());
    }

    public int stepCount() {
        return batches.stream()
                .flatMap(b -> b.lanes().stream())
                .mapToInt(l -> l.steps().size())
                .sum();
    }

    /** The nodes that have a step of that phase. */
    public SortedSet<String> nodesWith(Phase phase) {
        return batches.stream()
                .flatMap(batch -> batch.lanes().stream())
                .filter(lane -> lane.has(phase))
                .map(Lane::node)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
