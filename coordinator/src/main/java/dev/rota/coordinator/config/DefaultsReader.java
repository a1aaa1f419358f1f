package dev.rota.coordinator.config;

import dev.rota.contract.ClusterLimits;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions.GateOverrides;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.internal.CommandDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a cluster's {@code defaults}. The keys are those of a script step; as elsewhere in this file, they may use underscores. */
final class DefaultsReader {
    private static final List<String> KEYS = List.of(
            "mode",
            "max-unavailable",
            "min-serving",
            "canary",
            "pause-after",
            "gate-wait",
            "stable",
            "gate-retry",
            "gate-every",
            "on-failure",
            "retries",
            "retry-backoff",
            "defer-finalize",
            "watch-drained",
            "before-turn",
            "while-stopped",
            "after-turn");
    private static final Pattern BOUND = Pattern.compile("(\\d{1,6})(%?)");
    private static final int MAX_CANARIES = 50;
    private static final Duration LONGEST = Duration.ofHours(24);

    private final YamlMap map;

    private DefaultsReader(YamlMap map) {
        this.map = map;
    }

    /** {@code nodes} is the size of the cluster. */
    static PlanDefaults read(YamlNode node, int nodes) {
        return new DefaultsReader(node.map()).read(nodes);
    }

    private PlanDefaults read(int nodes) {
        map.allowOnly(KEYS.stream().map(this::spelling).toArray(String[]::new));
        return new PlanDefaults(
                get("mode").flatMap(n -> Mode.of(n.oneOf("soft", "full-stop"))),
                get("max-unavailable").flatMap(DefaultsReader::bound),
                get("min-serving").flatMap(n -> minServing(n, nodes)),
                canaries(),
                new GateOverrides(
                        time("gate-wait", Duration.ZERO, LONGEST),
                        time("stable", Duration.ZERO, LONGEST),
                        time("gate-retry", Duration.ZERO, LONGEST),
                        time("gate-every", Duration.ofMillis(10), LONGEST)),
                get("on-failure").flatMap(n -> FailurePolicy.Then.of(n.oneOf("hold", "rollback-node", "rollback-all"))),
                get("retries").map(n -> n.integer(0, FailurePolicy.MAX_RETRIES)),
                time("retry-backoff", Duration.ofMillis(1), FailurePolicy.MAX_PAUSE),
                get("defer-finalize").map(YamlNode::bool).orElse(false),
                get("watch-drained").map(YamlNode::bool).orElse(false),
                TurnCommands.of(phase -> get(phase.label())
                        .map(ConfigReader::name)
                        .filter(name -> !name.equals(CommandDefinition.NONE))
                        .orElse("")));
    }

    private String spelling(String key) {
        String underscores = key.replace('-', '_');
        return map.has(underscores) && !map.has(key) ? underscores : key;
    }

    private Optional<YamlNode> get(String key) {
        return map.get(spelling(key));
    }

    private Optional<Duration> time(String key, Duration min, Duration max) {
        return get(key).map(n -> n.duration(min, max));
    }

    private Optional<Canaries> canaries() {
        Optional<YamlNode> pause = get("pause-after");
        pause.ifPresent(n -> {
            n.oneOf("canary");
            if (!map.has("canary")) {
                n.problem("pause-after needs the key canary with a number of nodes");
            }
        });
        return get("canary").map(n -> new Canaries(n.integer(1, MAX_CANARIES), List.of(), pause.isPresent()));
    }

    private static Optional<CountOrPercent> minServing(YamlNode node, int nodes) {
        Optional<CountOrPercent> bound = bound(node);
        if (nodes > 1 && bound.filter(b -> b.atLeast(nodes) >= nodes).isPresent()) {
            node.problem(
                    "min-serving must be less than the cluster's " + nodes + " nodes, or no node could take its turn");
        }
        return bound;
    }

    private static Optional<CountOrPercent> bound(YamlNode node) {
        String text = node.word();
        Matcher parts = BOUND.matcher(text);
        if (parts.matches()) {
            CountOrPercent bound = new CountOrPercent(Integer.parseInt(parts.group(1)), text.endsWith("%"));
            if (bound.value() >= 1 && bound.value() <= (bound.percent() ? 100 : ClusterLimits.MAX_NODES)) {
                return Optional.of(bound);
            }
        }
        if (!text.isEmpty()) {
            node.problem("expected 1 to " + ClusterLimits.MAX_NODES + " nodes or 1% to 100%, found '" + text + "'");
        }
        return Optional.empty();
    }
}
