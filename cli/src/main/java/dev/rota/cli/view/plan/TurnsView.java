package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.Place;
import dev.rota.wire.operator.v1.Plan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Renders a plan's node order, concurrency limits and pauses. */
final class TurnsView {
    /** A lane with one of these phases is a node's turn. */
    private static final Set<String> TURN_PHASES = Set.of("stop", "install", "reload", "start", "undrain");

    private static final int SUMMARY_NODES = 8;

    private TurnsView() {}

    /** The nodes of the first hop: by turns in a soft rollout, else as a list. */
    static String order(Plan plan, boolean complete) {
        Hop hop = plan.getHopsList().get(0);
        List<List<String>> turns = PlanSummary.batches(plan, hop).stream()
                .map(batch -> batch.getLanesList().stream()
                        .filter(lane -> lane.getPhasesList().stream().anyMatch(TURN_PHASES::contains))
                        .map(Lane::getNode)
                        .toList())
                .filter(turn -> !turn.isEmpty())
                .distinct()
                .toList();
        List<String> nodes = turns.stream().flatMap(List::stream).distinct().toList();
        if (!hop.getMode().equals("soft")) {
            return Abbreviations.names(nodes, complete);
        }
        return nodes.size() > SUMMARY_NODES
                ? nodes.size() + " in " + turns.size() + " turns: " + Abbreviations.names(nodes, complete)
                : turns.stream().map(turn -> String.join(" and ", turn)).collect(Collectors.joining(", then "));
    }

    /** What happens to the other nodes of a parallel turn when one fails. */
    static String parallelFailure(Plan plan) {
        return plan.getOrderList().stream().anyMatch(p -> p.getWhy().equals("side-by-side"))
                ? "if a node fails, the others of its turn finish if they have left or stopped, and otherwise wait"
                : "";
    }

    /** Where the rollout pauses automatically. */
    static String pauses(Plan plan) {
        if (plan.getPausesBeforeCount() == 0) {
            return "";
        }
        Set<String> canaries = new LinkedHashSet<>();
        plan.getOrderList().stream().filter(p -> p.getWhy().equals("canary")).forEach(p -> canaries.add(p.getNode()));
        if (canaries.isEmpty()) {
            return "before the service is closed; continue with 'rota rollouts resume'";
        }
        return "after the " + (canaries.size() == 1 ? "canary " : "canaries ")
                + TextWidth.printable(Abbreviations.names(List.copyOf(canaries), false))
                + (plan.getPausesBeforeCount() > 1 ? ", in every hop" : "") + "; continue with 'rota rollouts resume'";
    }

    /** Adds the reason for each node's position in a hop. */
    static void addOrder(Plan plan, Hop hop, Text text) {
        int from = hop.getFirstBatch();
        int to = from + hop.getBatches();
        List<Place> own = plan.getOrderList().stream()
                .filter(p -> p.getBatch() >= from && p.getBatch() < to)
                .toList();
        if (own.isEmpty()) {
            long nodes = plan.getBatchesList().subList(from, to).stream()
                    .flatMap(b -> b.getLanesList().stream())
                    .map(Lane::getNode)
                    .distinct()
                    .count();
            if (nodes > 1 && plan.getRollbackOf().isEmpty()) {
                text.heading("Order: as in the configuration");
            }
            return;
        }
        Table table = Table.of(Column.right("#"), Column.left("NODE"), Column.folded("REASON", 20));
        own.forEach(p -> table.row(
                Cell.of(p.getBatch() + 1), Cell.of(p.getNode()), Cell.of(TextWidth.printable(p.getSentence()))));
        text.heading("Order (# is the batch)").table(2, table);
    }
}
