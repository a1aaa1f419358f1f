package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a cluster's {@code defaults}. The keys are those of a script step; as elsewhere in this file, they may use underscores. */
final class DefaultsReader {
    private static final List<PlanOption> OPTIONS =
            Stream.of(PlanOption.values()).filter(PlanOption::allowedInDefaults).toList();

    private DefaultsReader() {}

    /** {@code nodes} is the size of the cluster. */
    static PlanDefaults read(YamlNode node, int nodes) {
        YamlMap map = node.map();
        map.allowOnly(OPTIONS.stream().map(option -> spelling(map, option)).toArray(String[]::new));
        CreatePlanRequest.Builder given = CreatePlanRequest.newBuilder();
        Map<PlanOption, String> values = new TreeMap<>();
        for (PlanOption option : OPTIONS) {
            map.get(spelling(map, option)).ifPresent(value -> {
                option.set(given, value, value.at());
                if (option.isGiven(given)) {
                    check(option, value, given, nodes);
                    values.put(option, String.join(",", option.get(given)));
                }
            });
        }
        return new PlanDefaults(values);
    }

    private static String spelling(YamlMap map, PlanOption option) {
        String underscores = option.key().replace('-', '_');
        return map.has(underscores) && !map.has(option.key()) ? underscores : option.key();
    }

    /** What a default must satisfy beyond the option's type. */
    private static void check(PlanOption option, YamlNode value, CreatePlanRequest.Builder given, int nodes) {
        switch (option) {
            case CANARY -> {
                if (given.getCanariesCount() > 0) {
                    value.problem("a default for canary is a number of nodes, not their names");
                }
            }
            case PAUSE_AFTER -> {
                if (!PlanOption.CANARY.isGiven(given)) {
                    value.problem("pause-after needs the key canary with a number of nodes");
                }
            }
            case MIN_SERVING -> {
                int serving = CountOrPercent.of(given.getMinServing(), given.getMinServingPercent())
                        .atLeast(nodes);
                if (nodes > 1 && serving >= nodes) {
                    value.problem("min-serving must be less than the cluster's " + nodes
                            + " nodes, or no node could take its turn");
                }
            }
            case BEFORE_TURN, WHILE_STOPPED, AFTER_TURN -> ConfigReader.name(value);
            default -> {}
        }
    }
}
