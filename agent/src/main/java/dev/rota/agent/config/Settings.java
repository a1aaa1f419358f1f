package dev.rota.agent.config;

import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.contract.Compose;
import dev.rota.contract.Recipe;
import dev.rota.contract.Template;
import dev.rota.contract.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The agent's validated configuration.
 *
 * @param node this node's name
 * @param coordinators {@code host:port} of each coordinator
 * @param data directory that is the agent's own
 * @param recipe what this node's product is and how it is handled
 * @param parameters the recipe's parameters with their values
 * @param configured those of them that the file sets
 * @param system how the host's packages are updated, with the values of that recipe's parameters
 * @param earlier earlier revisions of both recipes that accept the configured parameters, with those parameters; and all
 *     revisions of the recipe with which Rota upgrades itself
 * @param keepBackups of so many hops the backups are kept, at least 1
 * @param warnings what is valid but unsafe
 */
public record Settings(
        String node,
        List<String> coordinators,
        Path data,
        Tls tls,
        Recipe recipe,
        Map<String, String> parameters,
        Map<String, String> configured,
        Handling system,
        List<Handling> earlier,
        Limits limits,
        int keepBackups,
        RehearsalSettings rehearsal,
        List<String> warnings) {
    /** A recipe with the values of its parameters. */
    public record Handling(Recipe recipe, Map<String, String> parameters) {}

    /** Who commands run as: the recipe's user with its values; empty for the agent's own. */
    public String user() {
        return user(recipe, node, parameters);
    }

    /** The same for another recipe. */
    public static String user(Recipe recipe, String node, Map<String, String> parameters) {
        Map<String, String> values = new TreeMap<>(parameters);
        values.put(Values.NODE_NAME, node);
        values.put(Values.NODE_MEMBER, Template.expand(recipe.member(), values));
        // The product's user exists only in its container, and must not reach the container engine.
        return Compose.applies(recipe, parameters) ? "" : Template.expand(recipe.user(), values);
    }

    /** PEM files: the coordinators' authority, this agent's certificate, and its key. */
    public record Tls(Path ca, Path cert, Path key) {}

    /**
     * Bounds.
     *
     * @param outputBytes output kept on disk for each step
     * @param diskFloorBytes what must stay free where the agent writes
     * @param jobs acknowledged steps that are kept
     */
    public record Limits(long outputBytes, long diskFloorBytes, int jobs) {}
}
