package dev.rota.agent.config;

import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Template;
import dev.rota.contract.template.Values;
import dev.rota.internal.CommandDefinition;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The agent's validated configuration.
 *
 * @param node this node's name
 * @param coordinators {@code host:port} of each coordinator
 * @param data the agent's data directory
 * @param recipe the recipe of this node's product
 * @param parameters the values of the recipe's parameters
 * @param configured the parameters that the file sets
 * @param system the recipe that updates the host's packages, with its parameters
 * @param earlier earlier revisions of both recipes that accept the configured parameters, with those parameters; and all revisions of the
 *     recipe with which Rota upgrades itself
 * @param keepBackups the number of hops whose backups are kept, at least 1
 * @param backupDirectory this node's own directory below {@code backups.directory}
 * @param commands what scripts and plans may run on this node, by name
 * @param warnings settings that are valid but unsafe
 */
public record Settings(
        String node,
        List<String> coordinators,
        Path data,
        Tls tls,
        Recipe recipe,
        Map<String, String> parameters,
        Map<String, String> configured,
        BoundRecipe system,
        List<BoundRecipe> earlier,
        Limits limits,
        int keepBackups,
        Optional<Path> backupDirectory,
        CopySettings copies,
        RehearsalSettings rehearsal,
        Map<String, CommandDefinition> commands,
        List<String> warnings) {
    /** A recipe with the values of its parameters. */
    public record BoundRecipe(Recipe recipe, Map<String, String> parameters) {}

    /** The user as whom a recipe runs its commands on a node; empty for the agent's own. */
    public static String user(Recipe recipe, String node, Map<String, String> parameters) {
        Map<String, String> values = new TreeMap<>(parameters);
        values.put(Values.NODE_NAME, node);
        values.put(Values.NODE_MEMBER, Template.expand(recipe.clustering().member(), values));
        // The product's user exists only in its container, and must not reach the container engine.
        return Compose.applies(recipe, parameters)
                ? ""
                : Template.expand(recipe.execution().user(), values);
    }

    /** PEM files: the coordinators' authority, this agent's certificate, and its key. */
    public record Tls(Path ca, Path cert, Path key) {}

    /**
     * Resource limits.
     *
     * @param outputBytes output kept on disk for each step
     * @param diskFloorBytes the minimum free space on file systems that the agent writes to
     * @param jobs the number of acknowledged steps to keep
     */
    public record Limits(long outputBytes, long diskFloorBytes, int jobs) {}
}
