package dev.rota.contract.loader;

import dev.rota.contract.recipe.DowngradeRule;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.recipe.UpgradeRules.NeedlessStep;
import dev.rota.contract.recipe.UpgradeRules.Procedure;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads the keys of {@link UpgradeRules} and {@link DowngradeRule}. */
final class UpgradeReader {
    private static final int MAX_NEEDLESS = 64;
    private static final String WHILE_MIXED = "while-mixed";
    private static final String UNTIL_LAST_DRAIN = "until-last-drain";

    private UpgradeReader() {}

    static UpgradeRules read(YamlMap root) {
        return new UpgradeRules(
                procedure(root),
                root.get("hazards").map(HazardReader::read).orElse(List.of()),
                root.get("manual").map(ManualReader::read).orElse(List.of()),
                root.get("needless").map(node -> PathReader.items(node, MAX_NEEDLESS)).orElse(List.of()).stream()
                        .map(item -> needless(item.map()))
                        .toList(),
                fullStop(root));
    }

    static DowngradeRule downgrade(YamlNode node) {
        if (node.isScalar()) {
            boolean whileMixed = node.is(WHILE_MIXED);
            return new DowngradeRule(!whileMixed && node.bool(), false, whileMixed, false);
        }
        YamlMap byHop = node.map();
        byHop.allowOnly("update", "upgrade");
        String upgrade = byHop.require("upgrade").oneOf("false", WHILE_MIXED, UNTIL_LAST_DRAIN);
        boolean withinSeries = byHop.require("update").oneOf("false", "true").equals("true");
        return new DowngradeRule(false, withinSeries, !upgrade.equals("false"), upgrade.equals(UNTIL_LAST_DRAIN));
    }

    private static Procedure procedure(YamlMap root) {
        Optional<YamlNode> modes = root.get("procedure");
        modes.filter(node -> !node.isScalar()).ifPresent(node -> node.map().allowOnly("update", "upgrade"));
        return new Procedure(
                modes.map(node -> soft(node, "update")).orElse(true),
                modes.map(node -> soft(node, "upgrade")).orElse(true),
                root.get("evidence").map(n -> n.list(HazardReader::evidence)).orElse(List.of()),
                root.get("newest").flatMap(PathReader::version));
    }

    /** A single mode applies to both kinds of change. */
    private static boolean soft(YamlNode modes, String change) {
        YamlNode mode = modes.isScalar() ? modes : modes.map().require(change);
        return mode.oneOf("soft", "full-stop").equals("soft");
    }

    private static FullStop fullStop(YamlMap root) {
        Optional<YamlMap> map = root.get("full_stop").map(YamlNode::map);
        map.ifPresent(m -> m.allowOnly("strategy"));
        List<FullStop> all = List.of(FullStop.values());
        List<String> labels = all.stream().map(FullStop::label).toList();
        return map.map(m -> all.get(labels.indexOf(m.require("strategy").oneOf(labels.toArray(String[]::new)))))
                .orElse(FullStop.STOP_ALL);
    }

    private static NeedlessStep needless(YamlMap map) {
        map.allowOnly("step", "when", "above");
        YamlNode step = map.require("step");
        String pattern = step.word();
        try {
            var unused = Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            step.problem("not a valid regular expression: " + e.getDescription());
        }
        NeedlessStep rule = new NeedlessStep(
                pattern,
                map.get("when").map(HazardReader::when).orElseGet(TreeMap::new),
                map.get("above").map(YamlNode::word).orElse(""));
        if (rule.when().isEmpty() && rule.above().isEmpty()) {
            map.problem("expected when or above, with the facts that make the step needless");
        }
        return rule;
    }
}
