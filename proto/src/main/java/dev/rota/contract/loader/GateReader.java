package dev.rota.contract.loader;

import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.time.Duration;
import java.util.Optional;

/** Reads the settings of health gates. */
final class GateReader {
    private static final Duration MAX_GATE = Duration.ofHours(24);
    private static final Duration MIN_EVERY = Duration.ofMillis(10);
    private static final Duration MAX_EVERY = Duration.ofMinutes(1);

    private GateReader() {}

    /** Reads a gate, taking missing settings from {@code otherwise}. */
    static GateSettings read(Optional<YamlNode> node, GateSettings otherwise) {
        Optional<YamlMap> map = node.map(YamlNode::map);
        map.ifPresent(m -> m.allowOnly("wait", "stable", "retry", "every"));
        return new GateSettings(
                time(map, "wait", otherwise.initial()),
                time(map, "stable", otherwise.stable()),
                time(map, "retry", otherwise.retry()),
                map.flatMap(m -> m.get("every"))
                        .map(n -> n.duration(MIN_EVERY, MAX_EVERY))
                        .orElse(otherwise.every()));
    }

    /** Reads one duration of a gate. */
    static Duration time(Optional<YamlMap> map, String key, Duration otherwise) {
        return map.flatMap(m -> m.get(key))
                .map(n -> n.duration(Duration.ZERO, MAX_GATE))
                .orElse(otherwise);
    }
}
