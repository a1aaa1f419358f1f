package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.internal.restic.Restic;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the key {@code backups} of the whole file and of each cluster, which overrides single settings. */
public final class CopiesReader {
    private static final int MAX_KEEP = 1000;

    private CopiesReader() {}

    public static CopyPolicy.Table read(YamlMap root) {
        CopyPolicy general =
                root.get("backups").map(node -> policy(node, CopyPolicy.NONE)).orElse(CopyPolicy.NONE);
        Map<String, CopyPolicy> clusters = new TreeMap<>();
        root.get("clusters").filter(YamlNode::isMap).map(YamlNode::map).ifPresent(all -> {
            for (String name : all.keys()) {
                all.get(name)
                        .filter(YamlNode::isMap)
                        .flatMap(cluster -> cluster.map().get("backups"))
                        .ifPresent(node -> clusters.put(name, policy(node, general)));
            }
        });
        return new CopyPolicy.Table(general, clusters);
    }

    private static CopyPolicy policy(YamlNode node, CopyPolicy inherited) {
        YamlMap map = node.map();
        map.allowOnly("repository", "required", "keep", "max_age");
        Optional<YamlNode> repository =
                inherited.repository().isEmpty() ? Optional.of(map.require("repository")) : map.get("repository");
        return new CopyPolicy(
                repository.map(CopiesReader::repository).orElse(inherited.repository()),
                map.get("required").map(YamlNode::bool).orElse(inherited.required()),
                map.get("keep")
                        .map(keep -> keep.is("all") ? 0 : keep.integer(1, MAX_KEEP))
                        .orElse(inherited.keep()),
                map.get("max_age")
                        .map(age -> age.duration(Duration.ofMinutes(1), Duration.ofDays(3650)))
                        .orElse(inherited.maxAge()));
    }

    private static String repository(YamlNode node) {
        String text = node.word();
        if (text.isEmpty() || text.equals("none")) {
            return "";
        }
        Restic.locationProblem(text).ifPresent(node::problem);
        return text;
    }
}
