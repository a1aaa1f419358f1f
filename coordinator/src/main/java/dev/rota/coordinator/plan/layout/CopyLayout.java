package dev.rota.coordinator.plan.layout;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.Turns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds the steps that copy a finished plan's backups: one among its preparations, and one after everything else. */
public final class CopyLayout {
    private static final PlannedStep PREPARE = step(Phase.PREPARE_COPY, Duration.ofMinutes(5), Duration.ofSeconds(1));
    /** The first copy of much data over a slow line takes that long. An abort ends it. */
    private static final PlannedStep COPY = step(Phase.COPY, Duration.ofHours(24), Duration.ofSeconds(5));

    private CopyLayout() {}

    private static PlannedStep step(Phase phase, Duration within, Duration estimate) {
        return new PlannedStep(phase, PhaseSpec.On.SELF, within, true, Optional.of(estimate), false);
    }

    /** The nodes whose backups are worth a copy. A recovery must not depend on a repository, and a restart changes no data. */
    private static List<String> candidates(Plan plan) {
        boolean copied = plan.operation() instanceof Operation.Upgrade || plan.operation() instanceof Operation.Backup;
        return plan.batches().stream()
                .flatMap(batch -> batch.lanes().stream())
                .filter(lane -> copied && lane.steps().stream().anyMatch(step -> step.phase() == Phase.BACKUP))
                .map(Lane::node)
                .distinct()
                .toList();
    }

    /** No index of an upgrade's batches changes. Only a backup, which refers to none, may need a new first batch. */
    public static Plan added(Plan plan) {
        List<String> nodes = candidates(plan);
        if (nodes.isEmpty()) {
            return withTimeToFetch(plan);
        }
        List<Batch> batches = new ArrayList<>(plan.batches());
        Batch first = batches.get(0);
        if (first.has(Phase.STAGE) || first.has(Phase.CHECK)) {
            Stream<Lane> existing =
                    first.lanes().stream().map(lane -> nodes.contains(lane.node()) ? prepared(lane) : lane);
            Stream<Lane> further = nodes.stream()
                    .filter(node ->
                            first.lanes().stream().noneMatch(lane -> lane.node().equals(node)))
                    .map(node -> new Lane(node, List.of(PREPARE)));
            batches.set(
                    0, new Batch(first.title(), Stream.concat(existing, further).toList(), first.safePoint()));
        } else if (plan.operation() instanceof Operation.Backup && plan.turns().equals(Turns.PLAIN)) {
            batches.add(0, batch("prepare", nodes, PREPARE));
        }
        batches.add(batch("copy the backup", nodes, COPY));
        return plan.withBatches(batches);
    }

    /** The check before a restore may have to fetch the backup's copy first. Its actions keep their own limits. */
    private static Plan withTimeToFetch(Plan plan) {
        Set<String> restored = plan.hops().stream()
                .flatMap(hop -> hop.rollbackOf().stream())
                .flatMap(source -> source.restored().keySet().stream())
                .collect(Collectors.toSet());
        return plan.withBatches(plan.batches().stream()
                .map(batch -> new Batch(
                        batch.title(),
                        batch.lanes().stream()
                                .map(lane -> restored.contains(lane.node()) ? withTimeToFetch(lane) : lane)
                                .toList(),
                        batch.safePoint()))
                .toList());
    }

    private static Lane withTimeToFetch(Lane lane) {
        return new Lane(
                lane.node(),
                lane.steps().stream()
                        .map(step -> step.phase() == Phase.CHECK && !step.undo() ? step.longer(COPY.within()) : step)
                        .toList());
    }

    private static Batch batch(String title, List<String> nodes, PlannedStep step) {
        return new Batch(
                title, nodes.stream().map(node -> new Lane(node, List.of(step))).toList(), true);
    }

    private static Lane prepared(Lane lane) {
        return new Lane(
                lane.node(),
                Stream.concat(Stream.of(PREPARE), lane.steps().stream()).toList());
    }
}
