package dev.rota.agent.app;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.ProductQueries;
import dev.rota.agent.config.Settings;
import dev.rota.agent.job.ContextFactory;
import dev.rota.contract.Recipe;
import dev.rota.contract.Recipes;
import dev.rota.enrollment.EnrollmentException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the products that run on this host, by asking for the version as each recipe would. */
final class ProductDetector {
    private final Path scratch;

    /** The recipes' scripts are written below {@code scratch}, which their users must be able to pass through. */
    ProductDetector(Path scratch) {
        this.scratch = scratch;
    }

    /** The version of each running product, by recipe. Recipes that the draft's parameters do not fit are left out. */
    SortedMap<String, String> detect(ConfigDraft draft) throws IOException, InterruptedException {
        // Reports what is wrong whatever the product, such as the node's name.
        var unused = new ConfigDraft(
                        draft.node(),
                        draft.coordinators(),
                        draft.data(),
                        draft.tls(),
                        Recipes.SYSTEM,
                        draft.recipes(),
                        Map.of())
                .load(scratch);
        SortedMap<String, String> found = new TreeMap<>();
        for (Recipe recipe : Recipes.load(draft.recipes().orElse(null)).all()) {
            // These two describe any host.
            if (!Set.of(Recipes.SYSTEM, "rota").contains(recipe.name())) {
                try {
                    version(draft.withRecipe(recipe.name())).ifPresent(version -> found.put(recipe.name(), version));
                } catch (EnrollmentException unfit) {
                    // It needs parameters that were not given, or a user that this host lacks.
                }
            }
        }
        return found;
    }

    /** The version that runs; empty if the product does not answer. */
    Optional<String> version(ConfigDraft draft) throws IOException, InterruptedException {
        Settings settings = draft.withData(scratch.resolve("data")).load(scratch);
        return LogSilencer.run(() -> {
            ContextFactory contexts = Wiring.offline(settings);
            var unused = Wiring.prepareQueries(contexts);
            StepContext context = contexts.observation();
            try {
                return Optional.of(
                        new ProductQueries(context).version(Deadline.in(Duration.ofSeconds(10), context.clock())));
            } catch (ActionFailure notRunning) {
                return Optional.empty();
            }
        });
    }
}
