package dev.rota.contract.loader;

import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.version.Change;
import dev.rota.contract.version.Version;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads a recipe's manual steps. */
final class ManualReader {
    private static final int MAX_STEPS = 64;

    private ManualReader() {}

    static List<UpgradeRules.Manual> read(YamlNode node) {
        return PathReader.items(node, MAX_STEPS).stream()
                .map(item -> step(item.map()))
                .toList();
    }

    private static UpgradeRules.Manual step(YamlMap map) {
        map.allowOnly("release", "to", "change", "when", "due", "what");
        Optional<Version> release = map.get("release").flatMap(PathReader::version);
        return new UpgradeRules.Manual(
                release,
                map.get("change").map(ManualReader::change),
                map.get("when").map(HazardReader::when).orElseGet(TreeMap::new),
                map.get("due").map(ManualReader::due).orElse(UpgradeRules.Due.START),
                map.require("what").word(),
                map.get("to").flatMap(PathReader::range));
    }

    private static Change change(YamlNode node) {
        return node.oneOf(Change.UPDATE.label(), Change.UPGRADE.label()).equals(Change.UPDATE.label())
                ? Change.UPDATE
                : Change.UPGRADE;
    }

    private static UpgradeRules.Due due(YamlNode node) {
        List<UpgradeRules.Due> all = List.of(UpgradeRules.Due.values());
        String word = node.oneOf(all.stream().map(UpgradeRules.Due::label).toArray(String[]::new));
        return all.stream().filter(due -> due.label().equals(word)).findFirst().orElse(UpgradeRules.Due.START);
    }
}
