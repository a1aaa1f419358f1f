package dev.rota.contract.loader;

import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.version.Version;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the {@code hazards} and the {@code evidence} of a recipe. */
final class HazardReader {
    private static final int MAX_HAZARDS = 256;

    private HazardReader() {}

    static List<UpgradeRules.Hazard> read(YamlNode node) {
        return PathReader.items(node, MAX_HAZARDS).stream()
                .flatMap(item -> hazard(item.map()).stream())
                .toList();
    }

    private static Optional<UpgradeRules.Hazard> hazard(YamlMap map) {
        map.allowOnly("release", "when", "why", "keeps_data");
        Optional<Version> release = PathReader.version(map.require("release"));
        SortedMap<String, String> when = map.get("when").map(HazardReader::when).orElseGet(TreeMap::new);
        String why = map.require("why").word();
        boolean keepsData = map.get("keeps_data").map(YamlNode::bool).orElse(false);
        return release.map(r -> new UpgradeRules.Hazard(r, when, why, keepsData));
    }

    static UpgradeRules.HopEvidence evidence(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("tested", "promised", "when", "for");
        if (map.has("tested") == map.get("promised").map(YamlNode::word).isPresent()) {
            map.problem("expected either tested, with the releases, or promised, with the vendor's document");
        }
        List<Version> releases = map.get("tested").map(YamlNode::list).orElse(List.of()).stream()
                .flatMap(release -> PathReader.version(release).stream())
                .toList();
        if (map.has("tested")
                && (releases.size() < 2
                        || !releases.equals(
                                releases.stream().sorted().distinct().toList()))) {
            map.require("tested").problem("expected at least two releases, oldest first");
        }
        List<String> claims =
                map.require("for", "for: [soft, rollback]").list(claim -> claim.oneOf("soft", "rollback"));
        return new UpgradeRules.HopEvidence(
                releases,
                map.get("when").map(HazardReader::when).orElseGet(TreeMap::new),
                claims.contains("soft"),
                claims.contains("rollback"));
    }

    static SortedMap<String, String> when(YamlNode node) {
        YamlMap map = node.map();
        SortedMap<String, String> when = new TreeMap<>();
        map.keys().forEach(key -> when.put(key, map.require(key).word()));
        return when;
    }
}
