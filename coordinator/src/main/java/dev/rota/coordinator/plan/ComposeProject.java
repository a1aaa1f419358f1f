package dev.rota.coordinator.plan;

import dev.rota.coordinator.domain.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What a plan's basis records about the Compose projects of its nodes. */
public final class ComposeProject {
    private static final String NAME = "rota_project";
    private static final String UNSAVED = "rota_unsaved";
    private static final String DATABASES = "rota_databases";
    private static final String BYTES = "rota_bytes";
    private static final String SIZE_KEY = "the most bytes in the mounts of ";
    private static final String MOUNTS_KEY = "the replaced mounts, with their sizes, of ";

    /** The facts of a survey that describe the project instead of the product. */
    public static final Set<String> FACTS = Set.of(NAME, UNSAVED, DATABASES, BYTES);

    private ComposeProject() {}

    /** The entries for a node with these facts; none unless it is a Compose service. */
    public static SortedMap<String, String> basis(String node, Map<String, String> facts) {
        SortedMap<String, String> basis = new TreeMap<>();
        if (facts.containsKey(NAME)) {
            basis.put(nameKey(node), facts.get(NAME));
            basis.put(unsavedKey(node), facts.getOrDefault(UNSAVED, ""));
        }
        if (facts.containsKey(DATABASES)) {
            basis.put(databasesKey(node), facts.get(DATABASES));
        }
        return basis;
    }

    /** The entries that only describe a node's mounts. They change all the time, and do not make a plan stale. */
    static SortedMap<String, String> description(String node, Map<String, String> facts, String replacedMounts) {
        return new TreeMap<>(Map.of(SIZE_KEY + node, facts.getOrDefault(BYTES, ""), MOUNTS_KEY + node, replacedMounts));
    }

    public static boolean isDescription(String key) {
        return key.startsWith(SIZE_KEY) || key.startsWith(MOUNTS_KEY);
    }

    /** The mounts whose content a rollback replaces, with their sizes. */
    public static List<String> replacedMounts(Plan plan) {
        return ofAllNodes(plan, node -> MOUNTS_KEY + node);
    }

    /** An upper bound for the data of any one node; 0 if it is not known. */
    public static long mostBytes(Plan plan) {
        return ofAllNodes(plan, node -> SIZE_KEY + node).stream()
                .filter(bytes -> bytes.length() < 19 && bytes.chars().allMatch(Character::isDigit))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    /** The databases that a rollback would leave as the new release has written them. */
    public static List<String> unrestoredDatabases(Plan plan) {
        return ofAllNodes(plan, ComposeProject::databasesKey);
    }

    private static List<String> ofAllNodes(Plan plan, UnaryOperator<String> key) {
        return plan.members().stream()
                .flatMap(member -> Stream.of(
                        plan.basis().getOrDefault(key.apply(member.node()), "").split("\\|", -1)))
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }

    private static String databasesKey(String node) {
        return "the databases that are not restored on " + node;
    }

    /** The project of a plan that changes nothing but one Compose service and its companions. */
    public static Optional<String> only(Plan plan) {
        return plan.members().size() == 1 && plan.patch().isEmpty()
                ? Optional.ofNullable(
                        plan.basis().get(nameKey(plan.members().get(0).node())))
                : Optional.empty();
    }

    /** The databases and paths that the node's backup lacks. */
    public static List<String> unsaved(Plan plan, String node) {
        return Stream.of(plan.basis().getOrDefault(unsavedKey(node), "").split("\\|", -1))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private static String nameKey(String node) {
        return "the Compose project of " + node;
    }

    private static String unsavedKey(String node) {
        return "the data that is not backed up on " + node;
    }
}
