package dev.rota.summary;

import dev.rota.contract.protocol.Activation;
import dev.rota.wire.operator.v1.ConfigurationChange;
import dev.rota.wire.operator.v1.ConfigurationOutcome;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes what a plan or a rollout does with the nodes' configuration. Nodes that are alike share a line. */
public final class ConfigurationSummary {
    private ConfigurationSummary() {}

    public static List<String> changes(Plan plan) {
        return lines(plan.getConfigurationList(), ConfigurationChange::getNode, c -> change(c, plan.getLastGood()));
    }

    public static List<String> outcomes(Rollout rollout) {
        return lines(rollout.getConfigurationList(), ConfigurationOutcome::getNode, ConfigurationSummary::outcome);
    }

    /** The nodes that activate their change in that way. */
    static List<String> nodes(Plan plan, Activation activation) {
        return plan.getConfigurationList().stream()
                .filter(c -> c.getActivation().equals(activation.label()))
                .map(ConfigurationChange::getNode)
                .toList();
    }

    private static String change(ConfigurationChange c, boolean lastGood) {
        String files = new TreeMap<>(c.getFilesMap())
                .entrySet().stream()
                        .map(e -> e.getKey() + " (" + e.getValue() + ")")
                        .collect(Collectors.joining(", "));
        String how = Activation.of(c.getActivation())
                .map(known -> switch (known) {
                    case RELOAD -> lastGood ? "without a restart" : "a reload is enough";
                    case RESTART -> "with a restart";
                    case MASTER_FIRST -> "with a restart as the master";
                })
                .orElse(c.getActivation());
        return (files.isEmpty() ? "no file has changed" : (lastGood ? "undo " : "") + files)
                + (c.getPendingCount() == 0 ? "" : "; not in effect: " + String.join(", ", c.getPendingList())) + "; "
                + how;
    }

    private static String outcome(ConfigurationOutcome o) {
        String state = switch (o.getState()) {
            case "active" -> "activated";
            case "reloaded" -> "reloaded; the recipe has no 'status', so it is unknown whether the change is in effect";
            case "restored" -> "returned to the last good files";
            case "pending" -> "not activated and not restored; the next start will read the files that are in place";
            default -> "not verified; the change may be in place and in effect";
        };
        return state
                + (o.getRejectedCount() == 0
                        ? ""
                        : "; the rejected ones are kept as " + String.join(", ", o.getRejectedList()));
    }

    private static <T> List<String> lines(List<T> all, Function<T, String> node, Function<T, String> text) {
        return all.stream()
                .collect(Collectors.groupingBy(
                        text, LinkedHashMap::new, Collectors.mapping(node, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(e -> e.getValue() + ": " + e.getKey())
                .toList();
    }
}
