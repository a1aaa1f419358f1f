package dev.rota.coordinator.plan.upgrade;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.notes.text.Whitespace;
import dev.rota.coordinator.plan.path.Hop;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The commands that Rota runs during a hop, to recognize those that the notes ask an operator to run. */
final class RecipeCommands {
    private static final Set<String> LAUNCHERS = Set.of("$", "sudo", "sh", "bash", "php", "python", "python3");

    private final List<List<String>> commands = new ArrayList<>();

    /** An action under a condition does not count: it may not run on this cluster. */
    RecipeCommands(Recipe recipe, Hop hop, List<Plan.Batch> batches) {
        hop.scripts().forEach(script -> commands.add(List.of(name(script))));
        recipe.phases().forEach((phase, spec) -> {
            if (batches.stream().anyMatch(batch -> batch.has(phase))) {
                for (ActionSpec action : spec.actions()) {
                    if (action.when().isEmpty() && action.work() instanceof Work.Run run) {
                        commands.add(
                                run.command().stream().map(RecipeCommands::name).toList());
                    }
                }
            }
        });
    }

    /** Whether there are command lines and Rota runs each of them. The directory and the user are ignored. */
    boolean include(List<String> lines) {
        return !lines.isEmpty()
                && lines.stream()
                        .map(RecipeCommands::words)
                        .allMatch(words -> !words.isEmpty() && commands.stream().anyMatch(c -> c.containsAll(words)));
    }

    private static List<String> words(String line) {
        List<String> words = List.of(Whitespace.fold(line).split(" ", -1));
        int first = 0;
        while (first < words.size() && LAUNCHERS.contains(words.get(first))) {
            boolean user = words.get(first).equals("sudo") && words.indexOf("-u") == first + 1;
            first += user ? 3 : 1;
        }
        return words.stream().skip(first).map(RecipeCommands::name).toList();
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
