package dev.rota.agent.app;

import dev.rota.agent.action.api.ArtifactSource;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.agent.config.HomeParameters;
import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.Settings;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.DataLock;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.job.NodeParameters;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Parameters;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.Nearest;
import dev.rota.contract.yaml.Problems;
import dev.rota.file.DurableFiles;
import dev.rota.input.UserPaths;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The settings for {@code rota-agent try}, from the agent's configuration or from the command line alone.
 *
 * @param given the recipe's parameters and the values that a coordinator would send, by name
 */
record TrySetup(Recipe recipe, Optional<Path> config, Map<String, String> given) {
    private static final long OUTPUT = 1024L * 1024;
    private static final long FLOOR = 200L * 1024 * 1024;
    private static final String AT = "--set";

    /** A recipe file, or the name of a built-in recipe. */
    static Recipe recipe(String named) {
        if (named.contains("/") || named.endsWith(".yaml") || Files.isRegularFile(Path.of(named))) {
            return RecipeLoader.load(UserPaths.of(named));
        }
        return Recipes.load(null)
                .find(named)
                .orElseThrow(() -> new ConfigException(
                        named, "no built-in recipe has this name; to use your own, pass its file: " + named + ".yaml"));
    }

    /** The given values that a coordinator would send. */
    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>(given);
        values.keySet().removeAll(recipe.parameters().keySet());
        return values;
    }

    /**
     * Creates the contexts for the trial.
     *
     * @param real whether files will be written: below the agent's data directory, or else in a new temporary one
     * @throws ConfigException if a value is missing or unknown
     */
    ContextFactory contexts(boolean real) throws IOException, InterruptedException {
        refuseUnknown();
        ContextFactory contexts = create(real || Wiring.needsFiles(recipe));
        // A stopped product cannot be discovered; the stored values or the defaults apply then.
        var unused = Wiring.prepareQueries(contexts);
        return contexts;
    }

    private ContextFactory create(boolean real) throws IOException {
        if (config.isPresent()) {
            Settings settings = SettingsLoader.load(config.get(), new HostChecks(Clock.systemUTC()), recipe);
            ContextFactory agents = Wiring.offline(settings);
            return at(new DataLayout(directory(settings.data(), real)), agents);
        }
        Path data = real ? Files.createTempDirectory("rota-try-") : Path.of("/tmp/rota-try");
        if (real) {
            Files.setPosixFilePermissions(data, DataLock.MODE);
        }
        String node = Optional.ofNullable(given.get(Values.NODE_NAME))
                .orElse(InetAddress.getLocalHost().getHostName());
        NodeParameters parameters = parameters(node);
        return new ContextFactory(
                node,
                recipe,
                parameters,
                RunAs.user(Settings.user(recipe, node, parameters.values())),
                new DataLayout(data),
                (sha256, offset, limit, sink) -> {
                    throw new ArtifactSource.UnavailableException("no artifact was given; pass --artifact FILE");
                },
                OUTPUT,
                FLOOR,
                Clock.systemUTC());
    }

    /** A directory separate from the agent's own steps, which may be in progress. */
    private static Path directory(Path data, boolean real) throws IOException {
        Path own = data.resolve("try");
        if (real) {
            DurableFiles.directories(data, DataLock.MODE);
            DurableFiles.directories(own, DataLock.MODE);
            // The recipe's saved state also applies in a trial.
            Path state = new DataLayout(data).state();
            Path link = new DataLayout(own).state();
            DurableFiles.directories(state, DataLock.MODE);
            if (!Files.exists(link)) {
                Files.createSymbolicLink(link, own.relativize(state));
            }
        }
        return own;
    }

    private static ContextFactory at(DataLayout places, ContextFactory agents) {
        return new ContextFactory(
                agents.node(),
                agents.recipe(),
                agents.parameters(),
                agents.user(),
                places,
                agents.source(),
                agents.outputBytes(),
                agents.diskFloorBytes(),
                agents.clock());
    }

    private NodeParameters parameters(String node) {
        Map<String, String> own = new TreeMap<>(given);
        own.keySet().retainAll(recipe.parameters().keySet());
        Problems problems = new Problems();
        UnaryOperator<String> at = name -> AT + " " + name + "=VALUE";
        own = HomeParameters.expand(recipe, node, own, at, problems);
        var unused = Parameters.resolve(recipe, node, own, at, problems);
        problems.throwIfAny();
        return new NodeParameters(recipe, node, own);
    }

    void refuseUnknown() {
        List<String> known = new ArrayList<>(recipe.parameters().keySet());
        known.addAll(Values.ALL);
        for (String name : given.keySet()) {
            if (!known.contains(name)) {
                throw new ConfigException(AT + " " + name, "the recipe has no such value" + Nearest.hint(name, known));
            }
            if (config.isPresent() && recipe.parameters().containsKey(name)) {
                throw new ConfigException(
                        AT + " " + name, "this parameter comes from the configuration; change it in " + config.get());
            }
        }
    }
}
