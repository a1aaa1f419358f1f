package dev.rota.agent.app;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.observe.ProductQueries;
import dev.rota.agent.action.observe.Survey;
import dev.rota.agent.config.Settings;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.action.Query;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.Recipe;
import dev.rota.enrollment.EnrollmentException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the products that run on this host or under Docker Compose, by running each recipe's version query. */
final class ProductDetector {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** A listing inspects every container of the host. */
    private static final Duration LIST_LIMIT = Duration.ofMinutes(2);

    private final Path scratch;
    private int attempts;

    /**
     * A detected product and its configuration.
     *
     * @param version empty if the product does not respond
     * @param survey present for a Compose service
     * @param problem why there is no version
     */
    record Found(ConfigDraft draft, Optional<String> version, Optional<Survey> survey, String problem) {
        Found with(ConfigDraft other) {
            return new Found(other, version, survey, problem);
        }

        /** Empty for a product on the host. */
        String service() {
            return survey.isEmpty() ? "" : draft.parameters().getOrDefault(Compose.PARAMETER, "");
        }

        Optional<String> refusal() {
            return survey.map(found -> found.facts().get(Survey.UNSUPPORTED));
        }
    }

    /** The running containers of a product: its Compose services, and why the others are not supported.
     *
     * @param kept {@code PROJECT/SERVICE IMAGE} for the services that no application upgrades
     */
    record Containers(List<String> services, List<String> refusals, List<String> kept) {}

    /** The recipes' scripts are written below {@code scratch}, which their users must be able to traverse. */
    ProductDetector(Path scratch) {
        this.scratch = scratch;
    }

    /** The draft's recipe, or else all recipes that describe one product. */
    List<String> candidates(ConfigDraft draft) throws IOException {
        // Reports errors that do not depend on the product, such as an invalid node name.
        var unused = withoutParameters(draft).withRecipe(Recipes.SYSTEM).load(scratch);
        return draft.recipe().isEmpty()
                ? recipes(draft).all().stream()
                        .map(Recipe::name)
                        .filter(name -> !Set.of(Recipes.SYSTEM, Recipes.ROTA, Recipes.COMPOSE)
                                .contains(name))
                        .toList()
                : List.of(draft.recipe());
    }

    /** Detects the product on the host and in each Compose service. Omits candidates that the draft's parameters do not fit. */
    List<Found> detect(ConfigDraft draft, List<String> services) throws IOException, InterruptedException {
        List<ConfigDraft> drafts = new ArrayList<>();
        services.forEach(service -> drafts.add(draft.withParameter(Compose.PARAMETER, service)));
        if (drafts.isEmpty()) {
            drafts.add(draft);
        }
        List<Found> all = new ArrayList<>();
        for (ConfigDraft each : drafts) {
            try {
                Found found = ask(each);
                if (found.version().isPresent() || !services.isEmpty()) {
                    all.add(found);
                }
            } catch (EnrollmentException unfit) {
                // It needs parameters that were not given, or a user that this host lacks.
            }
        }
        return all;
    }

    /** Finds no containers if the draft sets the service parameter, even to an empty value. */
    Containers containers(ConfigDraft draft) throws IOException, InterruptedException {
        if (draft.parameters().containsKey(Compose.PARAMETER)
                || recipes(draft).find(draft.recipe()).filter(Compose::supports).isEmpty()) {
            return new Containers(List.of(), List.of(), List.of());
        }
        return list(draft, "find");
    }

    /** The main service of each Compose application. */
    Containers applications(ConfigDraft draft) throws IOException, InterruptedException {
        return list(withoutParameters(draft).withRecipe(Recipes.COMPOSE), "applications");
    }

    private Containers list(ConfigDraft draft, String verb) throws IOException, InterruptedException {
        Containers found = new Containers(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        try {
            query(draft.withParameter(Compose.PARAMETER, "any/any"), Compose.query(verb))
                    .forEach(pair -> {
                        switch (pair.getKey()) {
                            case "service" -> found.services().add(pair.getValue());
                            case "kept" -> found.kept().add(pair.getValue());
                            default -> found.refusals().add(pair.getValue());
                        }
                    });
        } catch (ActionFailure e) {
            found.refusals().add(e.message());
        } catch (EnrollmentException unfit) {
            // It needs parameters that were not given.
        }
        return found;
    }

    /** What a verb of the Compose script prints about the draft's service; empty if it fails. */
    Optional<List<String>> lines(ConfigDraft draft, String verb) throws IOException, InterruptedException {
        Query query = new Query(Compose.command(List.of(verb)), "^(?<name>)(?<value>.+)$", true);
        try {
            return Optional.of(
                    query(draft, query).stream().map(Map.Entry::getValue).toList());
        } catch (ActionFailure e) {
            return Optional.empty();
        }
    }

    private List<Map.Entry<String, String>> query(ConfigDraft draft, Query query)
            throws IOException, InterruptedException, ActionFailure {
        ContextFactory contexts = contexts(draft);
        contexts.writeFiles();
        StepContext context = contexts.observation();
        return new ProductQueries(context, LIST_LIMIT)
                .pairs(query, Deadline.in(LIST_LIMIT, context.clock()), "the containers");
    }

    Found ask(ConfigDraft draft) throws IOException, InterruptedException {
        ContextFactory contexts = contexts(draft);
        return LogSilencer.run(() -> {
            var unused = Wiring.prepareQueries(contexts);
            StepContext context = contexts.observation();
            Optional<Survey> survey = context.isComposeService() ? Optional.of(Survey.of(context)) : Optional.empty();
            try {
                String version = new ProductQueries(context).version(Deadline.in(LIMIT, context.clock()));
                return new Found(draft, Optional.of(version), survey, "");
            } catch (ActionFailure notRunning) {
                return new Found(draft, Optional.empty(), survey, notRunning.message());
            }
        });
    }

    /** Each attempt has its own directory, so that none sees what another has discovered. */
    private ContextFactory contexts(ConfigDraft draft) throws IOException, InterruptedException {
        Settings settings = draft.withData(scratch.resolve("data" + attempts++)).load(scratch);
        return LogSilencer.run(() -> Wiring.offline(settings));
    }

    private static Recipes recipes(ConfigDraft draft) throws IOException {
        return Recipes.load(draft.recipes().orElse(null));
    }

    private static ConfigDraft withoutParameters(ConfigDraft draft) {
        return new ConfigDraft(
                draft.node(),
                draft.coordinators(),
                draft.data(),
                draft.tls(),
                draft.recipe(),
                draft.recipes(),
                Map.of());
    }
}
