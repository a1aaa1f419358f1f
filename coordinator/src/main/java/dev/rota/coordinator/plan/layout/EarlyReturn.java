package dev.rota.coordinator.plan.layout;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Moves the stable time of a full stop's health gates out of the outage (safety rule 5). The nodes that return first are watched while
 * they serve, before another one joins them. The others are watched together at the end.
 */
public final class EarlyReturn {
    private final List<Batch> batches;
    private final GateSettings gate;

    /** The index of the first batch in which all nodes have stopped. */
    private final int stopped;

    private EarlyReturn(List<Batch> batches, GateSettings gate) {
        this.batches = new ArrayList<>(batches);
        this.gate = gate;
        this.stopped = last(batch -> batch.has(Phase.STOP)) + 1;
    }

    /**
     * Rearranges the batches of a full-stop hop, unless the options forbid it or it would gain nothing.
     *
     * @param selfContained whether any one node can provide the service, which is not so with several roles or shards
     * @param tested whether a failing smoke test may keep a node drained
     */
    public static List<Batch> of(
            List<Batch> batches, Recipe recipe, RolloutOptions options, boolean selfContained, boolean tested) {
        if (options.watchDrained() && ComposeProducts.isGeneric(recipe.name())) {
            return batches.stream().map(EarlyReturn::keptClosed).toList();
        }
        boolean drains =
                recipe.phases().containsKey(Phase.DRAIN) && recipe.phases().containsKey(Phase.UNDRAIN);
        boolean joins = batches.stream().anyMatch(batch -> batch.has(Phase.JOIN));
        boolean stops = batches.stream().anyMatch(batch -> batch.has(Phase.STOP));
        if (options.watchDrained() || !stops || !(drains || joins)) {
            return batches;
        }
        EarlyReturn layout = new EarlyReturn(
                batches, options.gate().applyTo(recipe.monitoring().gate()));
        if (selfContained) {
            layout.undrainFirstAlone();
        }
        layout.shortenGates(tested && recipe.monitoring().testsDrained());
        layout.addWatches();
        return List.copyOf(layout.batches);
    }

    /** A Compose application returns early through the actions of its {@code verify}. Without them, its undrain opens it. */
    private static Batch keptClosed(Batch batch) {
        List<Lane> lanes = batch.lanes().stream()
                .map(lane -> new Lane(
                        lane.node(),
                        lane.steps().stream().map(EarlyReturn::keptClosed).toList()))
                .toList();
        return new Batch(batch.title(), lanes, batch.safePoint());
    }

    private static PlannedStep keptClosed(PlannedStep step) {
        return step.phase() == Phase.VERIFY
                ? new PlannedStep(Phase.VERIFY, PhaseSpec.On.SELF, Duration.ZERO, false, step.estimate(), step.back())
                : step;
    }

    /** Where one node starts before the others, it need not wait for them to be undrained. */
    private void undrainFirstAlone() {
        int first = next(batch -> batch.has(Phase.VERIFY));
        int undrain = next(batch -> batch.has(Phase.UNDRAIN));
        if (undrain <= first + 1 || !batches.get(first).has(Phase.START)) {
            return;
        }
        Batch start = batches.get(first);
        Batch all = batches.get(undrain);
        Lane lane = start.lanes().get(0);
        List<PlannedStep> steps = new ArrayList<>(lane.steps());
        all.lane(lane.node()).ifPresent(own -> steps.addAll(own.steps()));
        batches.set(first, new Batch(start.title(), List.of(new Lane(lane.node(), steps)), start.safePoint()));
        List<Lane> others = all.lanes().stream()
                .filter(other -> !other.node().equals(lane.node()))
                .toList();
        batches.set(undrain, new Batch(all.title(), others, all.safePoint()));
    }

    private void shortenGates(boolean tested) {
        for (int i = stopped; i < batches.size(); i++) {
            Batch batch = batches.get(i);
            List<Lane> lanes = new ArrayList<>();
            for (Lane lane : batch.lanes()) {
                HealthCheck check = tested && precedesUndrain(i, lane) ? HealthCheck.TESTED : HealthCheck.ONCE;
                lanes.add(new Lane(
                        lane.node(),
                        lane.steps().stream()
                                .map(step -> step.phase() == Phase.VERIFY ? shortened(step, check) : step)
                                .toList()));
            }
            batches.set(i, new Batch(batch.title(), lanes, batch.safePoint()));
        }
    }

    /** A test may need every role, so it waits for the gate that the undrain follows directly. */
    private boolean precedesUndrain(int index, Lane lane) {
        Optional<Lane> following =
                batches.stream().skip(index + 1L).findFirst().flatMap(batch -> batch.lane(lane.node()));
        return lane.has(Phase.UNDRAIN)
                || following.filter(next -> next.has(Phase.UNDRAIN)).isPresent();
    }

    private PlannedStep shortened(PlannedStep step, HealthCheck check) {
        Optional<Duration> estimate =
                step.estimate().map(time -> time.compareTo(gate.stable()) < 0 ? time : time.minus(gate.stable()));
        return new PlannedStep(
                step.phase(), step.on(), step.within(), step.acts(), estimate, step.back(), false, check);
    }

    private void addWatches() {
        if (gate.stable().isZero()) {
            return;
        }
        Phase returns = next(batch -> batch.has(Phase.UNDRAIN)) < 0 ? Phase.VERIFY : Phase.UNDRAIN;
        int first = next(batch -> batch.has(returns));
        int last = last(batch -> batch.has(returns));
        if (last > first) {
            batches.add(last + 1, watch(nodes(batches.subList(first + 1, last + 1), Phase.VERIFY)));
        }
        batches.add(first + 1, watch(nodes(batches.subList(stopped, first + 1), Phase.VERIFY)));
    }

    private Batch watch(List<String> nodes) {
        PlannedStep step = new PlannedStep(
                Phase.VERIFY,
                PhaseSpec.On.SELF,
                Duration.ZERO,
                false,
                Optional.of(gate.stable()),
                false,
                false,
                HealthCheck.WATCH);
        return new Batch(
                "watch " + NameLists.text(nodes),
                nodes.stream().map(node -> new Lane(node, List.of(step))).toList(),
                false);
    }

    private static List<String> nodes(List<Batch> some, Phase phase) {
        return some.stream()
                .flatMap(batch -> batch.lanes().stream())
                .filter(lane -> lane.has(phase))
                .map(Lane::node)
                .distinct()
                .toList();
    }

    /** The first such batch after the stop, or -1. */
    private int next(Predicate<Batch> wanted) {
        return IntStream.range(stopped, batches.size())
                .filter(i -> wanted.test(batches.get(i)))
                .findFirst()
                .orElse(-1);
    }

    private int last(Predicate<Batch> wanted) {
        return IntStream.range(0, batches.size())
                .filter(i -> wanted.test(batches.get(i)))
                .max()
                .orElse(-1);
    }
}
