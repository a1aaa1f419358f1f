package dev.rota.contract.loader;

import dev.rota.contract.loader.action.ConditionReader;
import dev.rota.contract.loader.action.QueryReader;
import dev.rota.contract.loader.action.TemplateCheck;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Availability;
import dev.rota.contract.recipe.Clustering;
import dev.rota.contract.template.Values;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the keys of {@link Clustering} and {@link Availability}. */
final class ClusterReader {
    private static final String REFUSE = "refuse";

    private ClusterReader() {}

    static Clustering clustering(YamlMap root, TemplateCheck templates, boolean membersKnown) {
        boolean clustered = root.get("clustered").map(YamlNode::bool).orElse(true);
        if (!clustered) {
            Stream.of("quorum", "voters", "roles", "shard")
                    .filter(root::has)
                    .forEach(key -> root.problems()
                            .add(
                                    root.at(key),
                                    "a product with 'clustered: false' has no '" + key + "'; remove one of the two"));
        }
        QueryReader queries = new QueryReader(templates);
        return new Clustering(
                clustered,
                root.get("shared_data").map(YamlNode::bool).orElse(false),
                root.get("member")
                        .map(templates.in(TemplateCheck.Scope.SETUP)::word)
                        .orElse("${" + Values.NODE_NAME + "}"),
                root.get("members").filter(n -> membersKnown).map(n -> queries.each(n, "member")),
                root.get("replicas").map(n -> queries.each(n, "name", "value")),
                root.get("master").map(n -> queries.capture(n, "member")),
                root.get("roles")
                        .map(n -> RoleReader.read(n, templates, membersKnown))
                        .orElse(List.of()),
                root.get("shard").map(n -> queries.capture(n, "shard")));
    }

    static Availability availability(YamlMap root, TemplateCheck templates, boolean membersKnown) {
        Optional<YamlNode> whileStopped = root.get("while_stopped");
        return new Availability(
                root.get("quorum").map(ClusterReader::majority).orElse(false),
                root.get("voters").map(n -> new QueryReader(templates).each(n, "member")),
                root.get("ok_to_stop")
                        .map(new ConditionReader(templates, membersKnown)::list)
                        .orElse(List.of()),
                whileStopped.filter(n -> n.is(REFUSE)).isEmpty(),
                whileStopped
                        .filter(n -> !n.is(REFUSE))
                        .map(ClusterReader::phases)
                        .orElse(Set.of()));
    }

    static boolean majority(YamlNode quorum) {
        return quorum.oneOf("majority", "none").equals("majority");
    }

    private static Set<Phase> phases(YamlNode node) {
        String[] labels = Availability.NEED_PRODUCT.stream().map(Phase::label).toArray(String[]::new);
        return node.list(item -> item.oneOf(labels)).stream()
                .flatMap(label -> Phase.of(label).stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
