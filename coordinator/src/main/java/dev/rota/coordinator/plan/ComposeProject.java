package dev.rota.coordinator.plan;

import dev.rota.coordinator.domain.plan.Plan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a plan's basis records about the Compose projects of its nodes. */
public final class ComposeProject {
    private static final String NAME = "rota_project";
    private static final String UNSAVED = "rota_unsaved";

    /** The facts of a survey that describe the project instead of the product. */
    public static final Set<String> FACTS = Set.of(NAME, UNSAVED);

    private ComposeProject() {}

    /** The entries for a node with these facts; none unless it is a Compose service. */
    public static SortedMap<String, String> basis(String node, Map<String, String> facts) {
        SortedMap<String, String> basis = new TreeMap<>();
        if (facts.containsKey(NAME)) {
            basis.put(nameKey(node), facts.get(NAME));
            basis.put(unsavedKey(node), facts.getOrDefault(UNSAVED, ""));
        }
        return basis;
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
