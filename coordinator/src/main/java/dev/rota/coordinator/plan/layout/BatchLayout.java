package dev.rota.coordinator.plan.layout;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.plan.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Arranges nodes and phases into batches for soft and full-stop mode. */
public final class BatchLayout {
    private static final List<Phase> PREPARE = List.of(Phase.STAGE, Phase.CHECK);
    private static final List<Phase> SOFT_TURN = List.of(
            Phase.BACKUP,
            Phase.DRAIN,
            Phase.LEAVE,
            Phase.STOP,
            Phase.INSTALL,
            Phase.MIGRATE,
            Phase.RESTORE,
            Phase.START,
            Phase.JOIN,
            Phase.VERIFY,
            Phase.UNDRAIN);
    private static final List<Phase> SHRINK_OUT =
            List.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP, Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE);
    private static final List<Phase> SHRINK_LAST =
            List.of(Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.START, Phase.VERIFY, Phase.UNDRAIN);
    private static final Set<Phase> INSTALLS =
            EnumSet.of(Phase.STAGE, Phase.INSTALL, Phase.MIGRATE, Phase.RESTORE, Phase.CLEANUP);
    private static final List<Phase> SHRINK_BACK = List.of(Phase.START, Phase.JOIN, Phase.VERIFY, Phase.UNDRAIN);

    private final Recipe recipe;
    private final List<String> nodes;
    private final Estimates estimates;
    private final OperationKind kind;
    private final Scope scope;
    private final List<Batch> batches = new ArrayList<>();

    /**
     * What the batches include.
     *
     * @param stopped nodes whose turns omit the phases that need the running product
     * @param finalizes whether the recipe's finalize phase follows the turns
     * @param migrated nodes whose data needs no migration
     */
    public record Scope(OperationKind kind, List<String> stopped, boolean finalizes, Set<String> migrated) {}

    private BatchLayout(Recipe recipe, List<String> nodes, Estimates estimates, Scope scope) {
        this.recipe = recipe;
        this.nodes = nodes;
        this.estimates = estimates;
        this.kind = scope.kind();
        this.scope = scope;
    }

    /** Lays out the turns in sequence. The nodes of one turn run in parallel. */
    public static List<Batch> soft(Recipe recipe, List<List<String>> turns, Estimates estimates, Scope scope) {
        BatchLayout l =
                new BatchLayout(recipe, turns.stream().flatMap(List::stream).toList(), estimates, scope);
        l.prepare();
        for (List<String> turn : turns) {
            l.some(l.kind.label() + " " + NameLists.text(turn), turn, SOFT_TURN, true);
        }
        l.finish();
        return List.copyOf(l.batches);
    }

    /** Lays out a full stop. The node that stops last starts first. */
    public static List<Batch> fullStop(
            Recipe recipe,
            FullStop strategy,
            List<String> nodes,
            List<Topology.Wave> waves,
            Estimates estimates,
            Scope scope) {
        BatchLayout l = new BatchLayout(recipe, nodes, estimates, scope);
        return strategy == FullStop.SHRINK ? l.shrink() : l.stopAll(waves);
    }

    /** Stop all, change all, start the last stopped first. */
    private List<Batch> stopAll(List<Topology.Wave> waves) {
        prepare();
        boolean stopped = recipe.backsUpStopped();
        if (!stopped) {
            all("back up", List.of(Phase.BACKUP), true);
        }
        all("drain", List.of(Phase.DRAIN), true);
        if (has(Phase.DRAIN) && !backupNeedsNoProduct()) {
            backUpAgain(nodes);
        }
        for (String node : nodes) {
            turn("stop " + node, node, List.of(Phase.STOP), !has(Phase.DRAIN) && node.equals(nodes.get(0)));
        }
        if (stopped) {
            all("back up", List.of(Phase.BACKUP), false);
        } else if (backupNeedsNoProduct()) {
            backUpAgain(nodes);
        }
        all("install", List.of(Phase.INSTALL), false);
        migrate(nodes.get(nodes.size() - 1));
        all("catch up", List.of(Phase.RESTORE), false);
        StartOrder.lay(waves, true, (title, who, phases) -> some(title, who, phases, false));
        all("undrain", List.of(Phase.UNDRAIN), false);
        finish();
        return List.copyOf(batches);
    }

    /** All nodes but the last leave the cluster. The last is upgraded alone, and the others then join it. */
    private List<Batch> shrink() {
        String last = nodes.get(nodes.size() - 1);
        List<String> others = nodes.subList(0, nodes.size() - 1);
        List<Phase> out = migratesOnce(recipe)
                ? SHRINK_OUT.stream().filter(p -> p != Phase.MIGRATE).toList()
                : SHRINK_OUT;
        prepare();
        all("back up", List.of(Phase.BACKUP), true);
        for (String node : others) {
            turn("take out " + node, node, out, node.equals(others.get(0)));
        }
        if (backupNeedsNoProduct()) {
            turn("stop " + last, last, List.of(Phase.DRAIN, Phase.STOP), others.isEmpty());
            backUpAgain(List.of(last));
        } else {
            List<Phase> stop =
                    repeatsBackup() ? List.of(Phase.DRAIN, Phase.BACKUP, Phase.STOP) : List.of(Phase.DRAIN, Phase.STOP);
            turn("stop " + last, last, stop, others.isEmpty());
        }
        turn(kind.label() + " " + last, last, SHRINK_LAST, false);
        for (String node : others) {
            turn("bring back " + node, node, SHRINK_BACK, false);
        }
        finish();
        return List.copyOf(batches);
    }

    /** The backup that a rollback restores must be from after the last write (safety rule 43). */
    private void backUpAgain(List<String> who) {
        if (repeatsBackup()) {
            some("back up again", who, List.of(Phase.BACKUP), false);
        }
    }

    private boolean repeatsBackup() {
        return kind == OperationKind.UPGRADE && recipe.rollback().containsKey(Phase.RESTORE);
    }

    private boolean backupNeedsNoProduct() {
        PhaseSpec backup = recipe.phases().get(Phase.BACKUP);
        return recipe.worksWhileStopped(Phase.BACKUP) || (backup != null && backup.stopped());
    }

    private void prepare() {
        all("prepare", PREPARE, true);
        if (has(Phase.ANNOUNCE)) {
            batches.add(new Batch("announce", List.of(lane(runningFirst().get(0), List.of(Phase.ANNOUNCE))), true));
        }
    }

    private void finish() {
        CompensationBatch.batch(recipe, runningFirst(), estimates).ifPresent(batches::add);
        if (scope.finalizes()) {
            turn("finalize", nodes.get(0), List.of(Phase.FINALIZE), true);
        }
        all("clean up", List.of(Phase.CLEANUP), true);
    }

    private List<String> runningFirst() {
        return nodes.stream()
                .sorted(Comparator.comparing(scope.stopped()::contains))
                .toList();
    }

    private void migrate(String firstUp) {
        some("migrate", migratesOnce(recipe) ? List.of(firstUp) : nodes, List.of(Phase.MIGRATE), false);
    }

    public static boolean migratesOnce(Recipe recipe) {
        return new DataFit(recipe).migratesOnce();
    }

    private void all(String title, List<Phase> phases, boolean safePoint) {
        some(title, nodes, phases, safePoint);
    }

    private void some(String title, List<String> who, List<Phase> phases, boolean safePoint) {
        List<Lane> lanes = who.stream()
                .map(n -> lane(n, phases))
                .filter(lane -> !lane.steps().isEmpty())
                .toList();
        if (!lanes.isEmpty()) {
            batches.add(new Batch(title, lanes, safePoint));
        }
    }

    private void turn(String title, String node, List<Phase> phases, boolean safePoint) {
        some(title, List.of(node), phases, safePoint);
    }

    private Lane lane(String node, List<Phase> phases) {
        return new Lane(
                node,
                phases.stream()
                        .filter(p -> has(p) || p == Phase.VERIFY)
                        .filter(p -> p != Phase.MIGRATE || mayMigrate(node))
                        .filter(p ->
                                recipe.worksWhileStopped(p) || !scope.stopped().contains(node))
                        .map(this::step)
                        .toList());
    }

    private boolean mayMigrate(String node) {
        boolean done = batches.stream()
                .flatMap(b -> b.lanes().stream())
                .filter(l -> !l.node().equals(node))
                .anyMatch(l -> l.has(Phase.MIGRATE));
        PhaseSpec spec = recipe.phases().get(Phase.MIGRATE);
        return spec != null && !scope.migrated().contains(node) && (!spec.once() || !done);
    }

    private boolean has(Phase phase) {
        return recipe.phases().containsKey(phase) && runs(phase) && (phase != Phase.BACKUP || backsUp());
    }

    /**
     * Other operations that keep the release also keep the data. They skip a backup that needs a stopped product, which often covers all user
     * files.
     */
    private boolean backsUp() {
        return kind == OperationKind.UPGRADE || kind == OperationKind.BACKUP || !recipe.backsUpStopped();
    }

    private PlannedStep step(Phase phase) {
        PhaseSpec spec = recipe.phases().get(phase);
        return spec == null
                ? new PlannedStep(phase, On.SELF, Duration.ZERO, false, estimates.of(phase), false)
                : new PlannedStep(phase, spec.on(), spec.within(), true, estimates.of(phase), false);
    }

    /** The strategy of a full stop of that many nodes. */
    public static FullStop strategy(Recipe recipe, int nodes) {
        boolean canShrink = joins(recipe) && nodes > 1;
        return recipe.upgrades().fullStop() == FullStop.SHRINK && canShrink ? FullStop.SHRINK : FullStop.STOP_ALL;
    }

    private boolean runs(Phase phase) {
        return switch (kind) {
            case UPGRADE -> true;
            case RESTART, BACKUP, RECONFIGURE -> !INSTALLS.contains(phase);
            case PATCH -> !INSTALLS.contains(phase) || Patch.PHASES.contains(phase);
            case ROLLBACK, RESTORE, RELOAD, REPAIR, FINALIZE, SELF_UPGRADE ->
                throw new IllegalStateException("a " + kind.label() + " has its own layout");
        };
    }

    /** Whether nodes of that product leave and join each other. */
    public static boolean joins(Recipe recipe) {
        return recipe.phases().containsKey(Phase.LEAVE) && recipe.phases().containsKey(Phase.JOIN);
    }
}
