package dev.rota.agent.job;

import dev.rota.agent.job.store.ScriptFiles;
import dev.rota.internal.CommandDefinition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the recipe and context for a step's target: the product or the operating system.
 *
 * @param system the contexts for operating system packages; empty if this agent does not manage them
 * @param earlier earlier revisions of both recipes
 * @param commands the commands of the agent's configuration, by name
 */
public record StepTargets(
        ContextFactory product,
        Optional<ContextFactory> system,
        List<ContextFactory> earlier,
        Map<String, CommandDefinition> commands) {

    /** Targets without commands. */
    public StepTargets(ContextFactory product, Optional<ContextFactory> system, List<ContextFactory> earlier) {
        this(product, system, earlier, Map.of());
    }

    /** Targets with only the product. */
    public static StepTargets of(ContextFactory product) {
        return new StepTargets(product, Optional.empty(), List.of());
    }

    /** The revision with that digest. Without one, the newest: of the system's recipe if that is named, else of the product's. */
    public ContextFactory of(String recipe, String digest) {
        return earlier.stream()
                .filter(c ->
                        c.recipe().name().equals(recipe) && c.recipe().digest().equals(digest))
                .findFirst()
                .or(() -> system.filter(s -> s.recipe().name().equals(recipe)))
                .orElse(product);
    }

    /** Adds the recipes of a replaced configuration as earlier revisions, so that a rollout in progress can finish with them. */
    public StepTargets keeping(StepTargets replaced) {
        List<String> digests = digests();
        List<String> names = all().stream().map(c -> c.recipe().name()).toList();
        Stream<ContextFactory> kept = replaced.all().stream()
                .filter(c -> names.contains(c.recipe().name())
                        && !digests.contains(c.recipe().digest()));
        return new StepTargets(
                product, system, Stream.concat(earlier.stream(), kept).toList(), commands);
    }

    /** Whether the recipe name selects the operating system rather than the product. */
    boolean isSystem(String recipe) {
        return system.filter(s -> s.recipe().name().equals(recipe)).isPresent()
                && !product.recipe().name().equals(recipe);
    }

    /** The digests of all revisions that this agent can run. */
    public List<String> digests() {
        return all().stream().map(c -> c.recipe().digest()).distinct().toList();
    }

    /** Writes the scripts of all revisions and removes any others. */
    void writeFiles() throws IOException {
        for (ContextFactory revision : all()) {
            revision.writeFiles();
        }
        ScriptFiles.retain(all().stream().map(ContextFactory::recipe).toList(), product.places());
    }

    /** The newest come last, so their users own the state directories. */
    private List<ContextFactory> all() {
        return Stream.concat(earlier.stream(), Stream.concat(Stream.of(product), system.stream()))
                .toList();
    }
}
