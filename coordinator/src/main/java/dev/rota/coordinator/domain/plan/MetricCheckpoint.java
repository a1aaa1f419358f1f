package dev.rota.coordinator.domain.plan;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.monitoring.MetricGate;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The metric gates that are due at the end of a batch. In soft mode that is every turn, and in a full stop the batch that returns the
 * last node to service.
 *
 * @param checks empty if none is due
 */
public record MetricCheckpoint(List<Check> checks) {
    public MetricCheckpoint {
        checks = List.copyOf(checks);
    }

    /** A gate and the nodes that it evaluates, in the order of their turns. */
    public record Check(MetricGate gate, List<String> nodes) {}

    /** The checkpoint after a batch if no node is skipped. */
    public static MetricCheckpoint after(Plan plan, int batch) {
        return after(plan, batch, node -> false);
    }

    /** The checkpoint after a batch, without the nodes whose turns were skipped. */
    public static MetricCheckpoint after(Plan plan, int batch, Predicate<String> skipped) {
        List<MetricGate> gates =
                plan.monitoringPolicy().metrics().map(MetricPolicy::gates).orElse(List.of());
        if (gates.isEmpty() || !returnsNodes(plan, batch)) {
            return new MetricCheckpoint(List.of());
        }
        PlannedHop hop = plan.hopOf(batch);
        int first = hop.firstBatch();
        List<String> turn = turn(plan, batch, skipped);
        List<String> canaries = turn;
        if (hop.mode() == Mode.SOFT) {
            // Without canaries, or if all were skipped, the first nodes that change take their place.
            int lastCanary = plan.turns().order().stream()
                    .filter(p -> p.why() == Turns.Why.CANARY && p.batch() >= first && p.batch() < plan.endOf(hop))
                    .mapToInt(Turns.Place::batch)
                    .max()
                    .orElse(first);
            boolean due = batch == lastCanary
                    || (batch > lastCanary
                            && IntStream.range(first, batch)
                                    .allMatch(
                                            i -> nodes(plan, i, i + 1, skipped).isEmpty()));
            canaries = due ? nodes(plan, first, batch + 1, skipped) : List.of();
        }
        List<Check> checks = new ArrayList<>();
        for (MetricGate gate : gates) {
            checks.add(new Check(gate, gate.canariesOnly() ? canaries : turn));
        }
        checks.removeIf(check -> check.nodes().isEmpty());
        return new MetricCheckpoint(checks);
    }

    /** The nodes whose turn ends with a batch. */
    public static List<String> turn(Plan plan, int batch, Predicate<String> skipped) {
        if (!returnsNodes(plan, batch)) {
            return List.of();
        }
        return plan.hopOf(batch).mode() == Mode.SOFT
                ? nodes(plan, batch, batch + 1, skipped)
                : wholeHop(plan, batch, skipped);
    }

    /** All nodes that had a turn in the hop, if this batch returns the last of them to service. */
    public static List<String> wholeHop(Plan plan, int batch, Predicate<String> skipped) {
        if (!returnsNodes(plan, batch)) {
            return List.of();
        }
        PlannedHop hop = plan.hopOf(batch);
        boolean last =
                plan.batches().subList(batch + 1, plan.endOf(hop)).stream().noneMatch(MetricCheckpoint::returnsNodes);
        return last ? nodes(plan, hop.firstBatch(), batch + 1, skipped) : List.of();
    }

    private static boolean returnsNodes(Plan plan, int batch) {
        return batch >= 0
                && batch < plan.batches().size()
                && returnsNodes(plan.batches().get(batch));
    }

    private static boolean returnsNodes(Plan.Batch batch) {
        return (batch.has(Phase.VERIFY) || batch.has(Phase.UNDRAIN)) && !batch.undoes();
    }

    private static List<String> nodes(Plan plan, int from, int to, Predicate<String> skipped) {
        return plan.batches().subList(from, to).stream()
                .filter(MetricCheckpoint::returnsNodes)
                .flatMap(b -> b.lanes().stream())
                .map(Plan.Lane::node)
                .filter(skipped.negate())
                .distinct()
                .toList();
    }

    /** The total observation time of the batches {@code from} (inclusive) to {@code to} (exclusive). */
    public static Duration observation(Plan plan, int from, int to) {
        Duration sum = Duration.ZERO;
        for (int batch = from; batch < to; batch++) {
            sum = sum.plus(after(plan, batch).observation());
        }
        return sum;
    }

    /** The gates are evaluated together, after the longest of their observation times. */
    public Duration observation() {
        return checks.stream()
                .map(c -> c.gate().observe())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** All evaluated nodes, in the order of their turns. Every check includes the last one. */
    public List<String> nodes() {
        return checks.stream()
                .map(Check::nodes)
                .max(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    public List<String> names() {
        return checks.stream().map(c -> c.gate().name()).toList();
    }
}
