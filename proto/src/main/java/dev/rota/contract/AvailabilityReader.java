package dev.rota.contract;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the keys {@code quorum}, {@code voters}, {@code ok_to_stop}, {@code while_stopped}, {@code roles} and {@code shard} of a recipe. */
final class AvailabilityReader {
    private static final String REFUSE = "refuse";
    private static final String WHILE_MIXED = "while-mixed";
    private static final String UNTIL_LAST_DRAIN = "until-last-drain";

    private AvailabilityReader() {}

    static Recipe.Availability read(YamlMap root, TemplateCheck templates, boolean clustered, boolean membersKnown) {
        if (!clustered) {
            Stream.of("quorum", "voters", "roles", "shard")
                    .filter(root::has)
                    .forEach(key -> root.problems()
                            .add(
                                    root.at(key),
                                    "a product with 'clustered: false' has no '" + key + "'; remove one of the two"));
        }
        Optional<YamlNode> whileStopped = root.get("while_stopped");
        Optional<YamlMap> byHop =
                root.get("downgrade").filter(n -> !n.isScalar()).map(YamlNode::map);
        byHop.ifPresent(m -> m.allowOnly("update", "upgrade"));
        Optional<String> upgrade = byHop.map(m -> m.require("upgrade").oneOf("false", WHILE_MIXED, UNTIL_LAST_DRAIN));
        return new Recipe.Availability(
                root.get("quorum").map(AvailabilityReader::majority).orElse(false),
                root.get("voters").map(n -> new QueryReader(templates).each(n, "member")),
                root.get("ok_to_stop")
                        .map(new ConditionReader(templates, membersKnown)::list)
                        .orElse(List.of()),
                upgrade.map(value -> !value.equals("false")).orElse(downgradeIsQualified(root)),
                whileStopped.filter(n -> n.is(REFUSE)).isEmpty(),
                whileStopped
                        .filter(n -> !n.is(REFUSE))
                        .map(AvailabilityReader::phases)
                        .orElse(Set.of()),
                byHop.filter(m -> m.require("update").oneOf("false", "true").equals("true"))
                        .isPresent(),
                upgrade.equals(Optional.of(UNTIL_LAST_DRAIN)),
                root.get("roles")
                        .map(n -> RoleReader.read(n, templates, membersKnown))
                        .orElse(List.of()),
                root.get("shard").map(n -> new QueryReader(templates).capture(n, "shard")));
    }

    static boolean majority(YamlNode quorum) {
        return quorum.oneOf("majority", "none").equals("majority");
    }

    /** Whether the key {@code downgrade} is more than a flag. */
    static boolean downgradeIsQualified(YamlMap root) {
        return root.get("downgrade")
                .filter(n -> n.is(WHILE_MIXED) || !n.isScalar())
                .isPresent();
    }

    private static Set<Phase> phases(YamlNode node) {
        String[] labels =
                Recipe.Availability.NEED_PRODUCT.stream().map(Phase::label).toArray(String[]::new);
        return node.list(item -> item.oneOf(labels)).stream()
                .flatMap(label -> Phase.of(label).stream())
                .collect(Collectors.toUnmodifiableSet());
    }
}
