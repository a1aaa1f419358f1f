package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.plan.Topology;
import dev.rota.coordinator.plan.layout.CompensationBatch;
import dev.rota.coordinator.plan.layout.Estimates;
import dev.rota.coordinator.plan.layout.StartOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out the batches of a rollback, using the recipe's rollback actions for phases that change a node. */
final class RollbackLayout {
    /** Phases that use their forward actions, because they do not depend on the target release. */
    private static final Set<Phase> AS_ALWAYS =
            EnumSet.of(Phase.STAGE, Phase.CHECK, Phase.ANNOUNCE, Phase.BACKUP, Phase.CLEANUP);

    private static final List<Phase> SOFT_TURN = List.of(
            Phase.BACKUP,
            Phase.DRAIN,
            Phase.LEAVE,
            Phase.STOP,
            Phase.MIGRATE,
            Phase.INSTALL,
            Phase.START,
            Phase.JOIN,
            Phase.VERIFY,
            Phase.UNDRAIN);
    private static final List<Phase> OUT =
            List.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP, Phase.MIGRATE, Phase.INSTALL, Phase.RESTORE);
    private static final List<Phase> LAST =
            List.of(Phase.MIGRATE, Phase.INSTALL, Phase.RESTORE, Phase.START, Phase.VERIFY, Phase.UNDRAIN);
    private static final List<Phase> DETACH = List.of(Phase.LEAVE, Phase.STOP);
    private static final List<Phase> RETURN = List.of(Phase.MIGRATE, Phase.INSTALL, Phase.RESTORE);
    private static final List<Phase> IN = List.of(Phase.START, Phase.JOIN, Phase.VERIFY, Phase.UNDRAIN);

    private final Recipe recipe;
    private final List<String> nodes;
    private final Set<String> restored;
    private final Set<String> reading;
    private final Set<String> reverted;
    private final Estimates estimates;
    private final LeftOut leftOut;
    private final RestorePolicy policy;
    private final List<Batch> batches = new ArrayList<>();
    /** The node that had the trial rollback. It serves afterwards, regardless of its earlier state. */
    private String tried = "";

    /** The source of the release to roll back to. */
    enum Source {
        /** The release's artifact is staged and installed. */
        CATALOGUE,
        /** The nodes have kept it, so there is nothing to stage. */
        DISK,
        /** The release is already installed. */
        INSTALLED
    }

    /**
     * The steps to omit.
     *
     * @param stopped nodes that are proven to be stopped, so there is nothing to drain
     * @param broken nodes whose product cannot be checked
     * @param unsaved nodes that are not backed up
     * @param unchecked nodes that would fail the check, because they are drained or already have the previous release
     * @param detached nodes that have left the cluster already
     * @param backup whether to omit all backups
     * @param source where the release comes from
     */
    record LeftOut(
            Set<String> stopped,
            Set<String> broken,
            Set<String> unsaved,
            Set<String> unchecked,
            Set<String> detached,
            boolean backup,
            Source source) {
        LeftOut {
            stopped = Set.copyOf(stopped);
            broken = Set.copyOf(broken);
            unsaved = Set.copyOf(unsaved);
            unchecked = Set.copyOf(unchecked);
            detached = Set.copyOf(detached);
        }

        private boolean phase(String node, Phase phase) {
            return switch (phase) {
                case BACKUP -> backup || unsaved.contains(node);
                case CHECK -> broken.contains(node) || unchecked.contains(node) || detached.contains(node);
                case DRAIN -> stopped.contains(node);
                case LEAVE -> detached.contains(node);
                case STAGE -> source != Source.CATALOGUE;
                case INSTALL -> source == Source.INSTALLED;
                default -> false;
            };
        }
    }

    /**
     * Creates the layout of one hop.
     *
     * @param nodes in the order in which they leave service; the last one starts first
     * @param restored the nodes whose backups are restored
     * @param reading the nodes that read their backups before the first stop, even if they have no check
     * @param reverted the nodes that revert a migration
     */
    RollbackLayout(
            Recipe recipe,
            List<String> nodes,
            Set<String> restored,
            Set<String> reading,
            Set<String> reverted,
            Estimates estimates,
            LeftOut leftOut,
            RestorePolicy policy) {
        this.policy = policy;
        this.recipe = recipe;
        this.nodes = List.copyOf(nodes);
        this.restored = Set.copyOf(restored);
        this.reading = Set.copyOf(reading);
        this.reverted = Set.copyOf(reverted);
        this.estimates = estimates;
        this.leftOut = leftOut;
    }

    /** Rolls back one node at a time. */
    List<Batch> soft() {
        prepare();
        for (String node : nodes) {
            turn("roll back " + node, node, SOFT_TURN, true);
        }
        undo();
        all("clean up", List.of(Phase.CLEANUP), true);
        return List.copyOf(batches);
    }

    /** Stops all nodes, rolls them back and starts the last stopped one first. A quorum product starts all nodes together. */
    List<Batch> stopAll(Optional<String> trial, List<Topology.Wave> waves) {
        prepare();
        boolean stopped = recipe.backsUpStopped();
        if (restored.isEmpty()) {
            if (!stopped) {
                all("back up", List.of(Phase.BACKUP), true);
            }
            trial.ifPresent(this::trial);
            all("drain", List.of(Phase.DRAIN), true);
            for (String node : nodes) {
                turn("stop " + node, node, List.of(Phase.STOP), !drains() && node.equals(nodes.get(0)));
            }
        } else {
            close();
            // A drain may leave a node open, as without a load balancer, and the order of the stops is irrelevant to a
            // restore.
            all("stop " + NameLists.text(nodes), List.of(Phase.STOP), !drains());
        }
        if (stopped) {
            all("back up", List.of(Phase.BACKUP), false);
        }
        all("migrate", List.of(Phase.MIGRATE), false);
        all("install", List.of(Phase.INSTALL), false);
        all("restore", List.of(Phase.RESTORE), false);
        StartOrder.lay(waves, false, (title, who, phases) -> some(title, who, phases, false));
        all("undrain", List.of(Phase.UNDRAIN), false);
        undo();
        all("clean up", List.of(Phase.CLEANUP), true);
        return List.copyOf(batches);
    }

    /** All nodes but the last leave the cluster. The last is rolled back alone, and the others then join it and receive its data. */
    List<Batch> shrink(Optional<String> trial) {
        String last = nodes.get(nodes.size() - 1);
        List<String> others = nodes.subList(0, nodes.size() - 1);
        prepare();
        if (restored.isEmpty()) {
            all("back up", List.of(Phase.BACKUP), true);
            trial.ifPresent(this::trial);
            for (String node : others) {
                turn("take out " + node, node, OUT, node.equals(others.get(0)));
            }
            turn("stop " + last, last, List.of(Phase.DRAIN, Phase.STOP), others.isEmpty());
        } else {
            close();
            for (String node : others) {
                List<Phase> out = installsLater(node) ? DETACH : concat(DETACH, RETURN);
                turn("take out " + node, node, out, !drains() && node.equals(others.get(0)));
            }
            turn("stop " + last, last, List.of(Phase.STOP), !drains() && others.isEmpty());
        }
        turn((leftOut.source() == Source.INSTALLED ? "restore " : "roll back ") + last, last, LAST, false);
        for (String node : others) {
            turn("bring back " + node, node, installsLater(node) ? concat(RETURN, IN) : IN, false);
        }
        undo();
        all("clean up", List.of(Phase.CLEANUP), true);
        return List.copyOf(batches);
    }

    /**
     * Closes all nodes at once, because a restore discards every write that they still take (safety rule 43). The backup waits for that only
     * if nothing else keeps the replaced data. A node that is down is backed up first, so that a failure there closes nothing.
     */
    private void close() {
        List<String> saved = recipe.backsUpStopped() ? List.of() : nodes;
        Map<Boolean, List<String>> afterDrain =
                saved.stream().collect(Collectors.partitioningBy(n -> policy.backsUp() && wanted(n, Phase.DRAIN)));
        some("back up", afterDrain.getOrDefault(false, List.of()), List.of(Phase.BACKUP), true);
        all("drain", List.of(Phase.DRAIN), true);
        some("back up", afterDrain.getOrDefault(true, List.of()), List.of(Phase.BACKUP), false);
    }

    private boolean drains() {
        return nodes.stream().anyMatch(node -> wanted(node, Phase.DRAIN));
    }

    /** While the service is closed, a node that only joins the restored one has time to wait. */
    private boolean installsLater(String node) {
        return !restored.isEmpty() && !restored.contains(node);
    }

    private static List<Phase> concat(List<Phase> first, List<Phase> then) {
        return Stream.concat(first.stream(), then.stream()).toList();
    }

    /** Takes all nodes out before the first one joins, because a product may refuse a join while it lists a member that is away. */
    List<Batch> rejoin() {
        all("prepare", List.of(Phase.STAGE), true);
        boolean afterStop = recipe.backsUpStopped();
        if (!afterStop) {
            all("back up", List.of(Phase.BACKUP), true);
        }
        // The node is stopped first, so that the members cannot see it and need not trust it.
        List<Phase> out = afterStop
                ? List.of(Phase.DRAIN, Phase.STOP, Phase.BACKUP, Phase.LEAVE, Phase.INSTALL)
                : List.of(Phase.DRAIN, Phase.STOP, Phase.LEAVE, Phase.INSTALL);
        // From the first stop to the last join, some node does not serve.
        nodes.forEach(node -> turn("take out " + node, node, out, node.equals(nodes.get(0))));
        nodes.forEach(node -> turn("join " + node, node, IN, false));
        undo();
        return List.copyOf(batches);
    }

    /** Starts the old release on the current data while the other nodes still serve. */
    private void trial(String node) {
        boolean backedUp = wanted(node, Phase.BACKUP);
        turn("try the rollback on " + node, node, SOFT_TURN.subList(1, SOFT_TURN.size()), true);
        tried = node;
        if (!backedUp) {
            turn("back up " + node, node, List.of(Phase.BACKUP), true);
        }
    }

    private void prepare() {
        all("prepare", List.of(Phase.STAGE, Phase.CHECK), true);
        List<Lane> reads = reading.stream()
                .filter(n -> !nodes.contains(n) || !wanted(n, Phase.CHECK))
                .sorted()
                .map(n -> new Lane(n, List.of(step(Phase.RESTORE).backupCheck())))
                .toList();
        if (!reads.isEmpty()) {
            batches.add(new Batch("read the backups", reads, true));
        }
        turn("announce", nodes.get(0), List.of(Phase.ANNOUNCE), true);
    }

    private void undo() {
        CompensationBatch.batch(recipe, nodes, estimates).ifPresent(batches::add);
    }

    private void all(String title, List<Phase> phases, boolean safePoint) {
        some(title, nodes, phases, safePoint);
    }

    private void turn(String title, String node, List<Phase> phases, boolean safePoint) {
        some(title, List.of(node), phases, safePoint);
    }

    private void some(String title, List<String> who, List<Phase> phases, boolean safePoint) {
        List<Lane> lanes = who.stream()
                .map(n -> new Lane(
                        n,
                        phases.stream()
                                .filter(p -> wanted(n, p))
                                .map(this::step)
                                .toList()))
                .filter(lane -> !lane.steps().isEmpty())
                .toList();
        if (!lanes.isEmpty()) {
            batches.add(new Batch(title, lanes, safePoint));
        }
    }

    private boolean wanted(String node, Phase phase) {
        return switch (phase) {
            case VERIFY -> true;
            case STAGE, CHECK, DRAIN, LEAVE, INSTALL -> has(phase) && !leftOut(node, phase);
            case BACKUP -> has(phase) && !leftOut(node, phase) && !backupOnlyAddsOutage(node);
            case RESTORE -> restored.contains(node);
            case MIGRATE -> reverted.contains(node);
            default -> has(phase);
        };
    }

    /** The restore keeps what it replaces, and the backup would be made after the stop too. */
    private boolean backupOnlyAddsOutage(String node) {
        return policy == RestorePolicy.MOVE_ASIDE && restored.contains(node) && recipe.backsUpStopped();
    }

    private boolean leftOut(String node, Phase phase) {
        if (node.equals(tried) && phase != Phase.INSTALL) {
            return phase == Phase.BACKUP && leftOut.backup();
        }
        return leftOut.phase(node, phase);
    }

    private boolean has(Phase phase) {
        return spec(phase).isPresent();
    }

    private Optional<PhaseSpec> spec(Phase phase) {
        return recipe.phase(phase, !AS_ALWAYS.contains(phase));
    }

    private PlannedStep step(Phase phase) {
        Optional<Duration> estimate = recipe.phases().containsKey(phase)
                ? estimates.of(phase)
                : spec(phase).map(PhaseSpec::estimate).orElse(estimates.of(phase));
        return spec(phase)
                .map(s -> new PlannedStep(phase, s.on(), s.within(), true, estimate, false))
                .orElseGet(() -> new PlannedStep(phase, On.SELF, Duration.ZERO, false, estimate, false));
    }
}
