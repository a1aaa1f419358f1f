package dev.rota.coordinator.config;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.ClusterLimits;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.Nearest;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Inventory.Cluster;
import dev.rota.coordinator.domain.inventory.Inventory.Node;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.security.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads clusters and their nodes. Node names must be unique across clusters. A cluster without nodes carries only settings. */
final class InventoryReader {
    private static final int MAX_ZONE = Node.MAX_ZONE;

    private final Optional<Recipes> recipes;
    private final ReviewRule reviewByDefault;
    private final SecretReader secrets;
    private final Map<String, String> placeOfNode = new HashMap<>();
    private final SortedMap<String, ClusterChecks> checks = new TreeMap<>();

    /** {@code recipes} is empty when they could not be read; then recipe names are not checked. */
    InventoryReader(Optional<Recipes> recipes, ReviewRule reviewByDefault, SecretReader secrets) {
        this.secrets = secrets;
        this.recipes = recipes;
        this.reviewByDefault = reviewByDefault;
    }

    /** The key {@code review} of a cluster or of the whole file. */
    static ReviewRule review(YamlMap map, ReviewRule otherwise) {
        return map.get("review")
                .map(rule -> switch (rule.oneOf("optional", "passages", "required", "always")) {
                    case "always" -> ReviewRule.ALWAYS;
                    case "required" -> ReviewRule.REQUIRED;
                    case "passages" -> ReviewRule.PASSAGES;
                    default -> ReviewRule.OPTIONAL;
                })
                .orElse(otherwise);
    }

    Inventory read(YamlNode clusters) {
        YamlMap byName = clusters.map();
        List<Cluster> all = new ArrayList<>();
        for (String name : byName.keys()) {
            if (!Names.valid(name)) {
                byName.problems().add(byName.at(name), "'" + name + "' is not a valid name: " + Names.RULE);
            }
            all.add(cluster(name, byName.require(name)));
        }
        return new Inventory(all);
    }

    /** The external checks of the clusters that were read. */
    SortedMap<String, ClusterChecks> checks() {
        return checks;
    }

    private Cluster cluster(String name, YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly(
                "recipe",
                "nodes",
                "assume",
                "probe",
                "blockers",
                "metric_gates",
                "quorum",
                "defaults",
                "approval",
                "rehearsal",
                "review",
                "retest",
                "backups");
        Optional<Recipe> product =
                map.get("recipe").filter(YamlNode::isScalar).flatMap(n -> recipes.flatMap(all -> all.find(n.string())));
        List<Node> members =
                map.get("nodes").map(list -> list.list(n -> node(n, product))).orElse(List.of());
        Optional<YamlNode> recipe = members.isEmpty() ? map.get("recipe") : Optional.of(map.require("recipe"));
        if (members.size() > ClusterLimits.MAX_NODES) {
            map.require("nodes")
                    .problem("cluster '" + name + "' has " + members.size() + " nodes, and the limit is "
                            + ClusterLimits.MAX_NODES + "; split it into several clusters");
        }
        ClusterChecks external = ChecksReader.read(map);
        checks.put(
                name,
                new ClusterChecks(
                        external.probe(),
                        external.blockers(),
                        map.get("quorum").map(rule -> rule.oneOf("majority")).isPresent(),
                        map.get("defaults")
                                .map(d -> DefaultsReader.read(d, members.size()))
                                .orElse(PlanDefaults.NONE),
                        required(map, "approval"),
                        review(map, reviewByDefault),
                        map.get("metric_gates").map(gates -> MetricGatesReader.read(gates, secrets)),
                        required(map, "rehearsal"),
                        map.get("retest").map(InventoryReader::retest).orElse(Optional.of(ClusterChecks.RETEST))));
        return new Cluster(name, recipe.map(this::recipe).orElse(""), members, assume(map.get("assume")));
    }

    private static Optional<Duration> retest(YamlNode node) {
        return node.isScalar() && node.string().equals("never")
                ? Optional.empty()
                : Optional.of(node.duration(Duration.ofMinutes(1), Duration.ofHours(24)));
    }

    private static boolean required(YamlMap map, String key) {
        return map.get(key)
                .filter(rule -> rule.oneOf("none", "required").equals("required"))
                .isPresent();
    }

    private static SortedMap<String, String> assume(Optional<YamlNode> node) {
        SortedMap<String, String> all = new TreeMap<>();
        if (node.isEmpty()) {
            return all;
        }
        YamlMap map = node.get().map();
        for (String key : map.keys()) {
            YamlNode value = map.require(key);
            String text = value.word();
            if (!key.matches("[a-z][a-z0-9._-]{0,31}") || text.length() > MAX_ZONE) {
                value.problem("'" + key + ": " + text
                        + "' is not a valid assumption: expected a name of lower-case letters, digits and ._-, and one word"
                        + ", such as storage: sql");
            }
            all.put(key, text);
        }
        return all;
    }

    private String recipe(YamlNode node) {
        String name = node.word();
        if (recipes.isEmpty() || name.isEmpty() || recipes.get().find(name).isPresent()) {
            return name;
        }
        List<String> known = recipes.get().all().stream().map(Recipe::name).toList();
        node.problem(
                "unknown recipe '" + name + "'" + Nearest.hint(name, known) + "; known: " + String.join(", ", known));
        return name;
    }

    private Node node(YamlNode node, Optional<Recipe> recipe) {
        YamlMap map = node.map();
        map.allowOnly("name", "zone", "role", "host");
        YamlNode nameNode = map.require("name");
        String name = ConfigReader.name(nameNode);
        String earlier = name.isEmpty() ? null : placeOfNode.putIfAbsent(name, nameNode.at());
        if (earlier != null) {
            nameNode.problem("node '" + name + "' is listed twice, first at " + earlier);
        }
        map.get("role")
                .ifPresent(
                        role -> recipe.flatMap(r -> r.unknownRole(role.word())).ifPresent(role::problem));
        return new Node(
                name,
                map.get("zone").map(InventoryReader::zone).orElse(""),
                map.get("role").map(YamlNode::word).orElse(""),
                map.get("host").map(ConfigReader::name).orElse(""));
    }

    private static String zone(YamlNode node) {
        String zone = node.word();
        if (zone.length() > MAX_ZONE) {
            node.problem("a zone name is limited to " + MAX_ZONE + " characters");
        }
        return zone;
    }
}
