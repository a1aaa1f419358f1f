package dev.rota.agent.config;

import dev.rota.agent.config.Settings.BoundRecipe;
import dev.rota.agent.config.Settings.Limits;
import dev.rota.agent.config.Settings.Tls;
import dev.rota.agent.exec.sandbox.RehearsalSettings;
import dev.rota.contract.action.CensusQuery;
import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.loader.MonitoringReader;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Parameters;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.Problems;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.input.YamlFiles;
import dev.rota.internal.CommandDefinition;
import dev.rota.internal.restic.ResticSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Loads the agent's configuration and the files it names, reporting all errors together. */
public final class SettingsLoader {
    private static final String DEFAULT_DATA = "/var/lib/rota-agent";
    private static final long MB = 1024L * 1024;
    private static final Limits DEFAULT_LIMITS = new Limits(MB, 200 * MB, 200);
    private static final long MIN_OUTPUT = 64 * 1024;
    private static final long MAX_OUTPUT = 64 * MB;
    private static final int MAX_PORT = 65_535;
    private static final int MIN_JOBS = 10;
    private static final int MAX_JOBS = 10_000;
    private static final int DEFAULT_KEEP = 3;
    private static final int MAX_KEEP = 1_000;
    private static final long MIN_REHEARSAL_MEMORY = 128 * MB;
    private static final long MAX_REHEARSAL_BYTES = 1L << 50;
    private static final int MAX_NICE = 19;
    private static final Duration DEFAULT_COMMAND_TIMEOUT = Duration.ofMinutes(10);

    private final Path file;
    private final Path base;
    private final Optional<Recipe> given;

    private SettingsLoader(Path file, Optional<Recipe> given) {
        this.file = file;
        this.given = given;
        this.base = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(Path.of("/"));
    }

    /**
     * Reads and checks a configuration file.
     *
     * @param checks validates the files, certificates and users that it names
     * @throws ConfigException listing every problem with file, line and column
     */
    public static Settings load(Path file, HostChecks checks) {
        return new SettingsLoader(file, Optional.empty()).read(YamlFiles.read(file), checks);
    }

    /**
     * Loads a configuration with another revision of its recipe.
     *
     * @param recipe replaces the recipe that the file names, and must have the same name
     */
    public static Settings load(Path file, HostChecks checks, Recipe recipe) {
        return new SettingsLoader(file, Optional.of(recipe)).read(YamlFiles.read(file), checks);
    }

    private Settings read(YamlNode root, HostChecks checks) {
        Problems problems = root.problems();
        List<ConfigException> others = new ArrayList<>();
        YamlMap map = root.map();
        map.allowOnly(
                "node",
                "coordinators",
                "data",
                "tls",
                "recipe",
                "recipes",
                "parameters",
                "system",
                "limits",
                "backups",
                "smoke",
                "census",
                "rehearsal",
                "commands");
        String node = node(map.require("node"));
        List<String> coordinators = coordinators(map.require("coordinators"));
        Path data = map.get("data").map(this::path).orElse(Path.of(DEFAULT_DATA));
        checks.data(map.at("data"), data, problems);
        Tls tls = tls(map.require("tls"), node, checks);
        Limits limits = map.get("limits").map(SettingsLoader::limits).orElse(DEFAULT_LIMITS);
        int keepBackups = map.get("backups").map(SettingsLoader::keepBackups).orElse(DEFAULT_KEEP);
        Optional<Path> backupDirectory = map.get("backups")
                .filter(YamlNode::isMap)
                .flatMap(backups -> backups.map().get("directory"))
                .map(directory -> backupDirectory(directory, data));
        CopySettings copies = copies(map, tls);
        RehearsalSettings rehearsal = rehearsal(map.get("rehearsal").map(YamlNode::map), tls);
        Map<String, CommandDefinition> commands =
                map.get("commands").map(n -> commands(n, checks)).orElse(Map.of());
        Optional<Recipes> recipes = recipes(map, others);
        ParameterValues own = new ParameterValues(map.get("parameters"), base);
        ParameterValues ofSystem = new ParameterValues(map.get("system"), base);
        Optional<Recipe> named = recipes.flatMap(all -> recipe(all, map));
        List<SmokeTest> smoke = named.flatMap(r -> map.get("smoke").map(n -> MonitoringReader.moreSmokeTests(r, n)))
                .orElse(List.of());
        List<CensusQuery> census = named.flatMap(r -> map.get("census").map(n -> MonitoringReader.moreCensus(r, n)))
                .orElse(List.of());
        Optional<Recipe> recipe = named.map(r -> own.mark(r).withChecks(smoke, census));
        Map<String, String> parameters =
                recipe.map(r -> resolve(r, node, own, "parameters", map)).orElse(Map.of());
        boolean onlySystem = named.isPresent() && named.equals(recipes.map(Recipes::system));
        if (onlySystem) {
            map.get("system").ifPresent(key -> key.problem("with 'recipe: system', put these under 'parameters'"));
        }
        Optional<BoundRecipe> system = onlySystem
                ? recipe.map(r -> new BoundRecipe(r, parameters))
                : recipes.map(all -> ofSystem.mark(all.system()))
                        .map(r -> new BoundRecipe(r, resolve(r, node, ofSystem, "system", map)));
        recipe.filter(r -> parameters.keySet().containsAll(r.parameters().keySet()))
                .ifPresent(r -> checks.user(map.at("recipe"), Settings.user(r, node, parameters), problems));
        throwAll(problems, others);
        Map<String, String> configured = configured(recipe.orElseThrow(), node, own, "parameters", map);
        List<BoundRecipe> earlier =
                earlier(recipes.orElseThrow(), recipe.orElseThrow().name(), node, configured);
        earlier.replaceAll(h -> new BoundRecipe(h.recipe().withChecks(smoke, census), h.parameters()));
        if (!recipe.orElseThrow().name().equals(Recipes.SYSTEM)) {
            earlier.addAll(earlier(
                    recipes.orElseThrow(),
                    Recipes.SYSTEM,
                    node,
                    configured(system.orElseThrow().recipe(), node, ofSystem, "system", map)));
        }
        if (!recipe.orElseThrow().name().equals(Recipes.ROTA)) {
            recipes.orElseThrow().revisions(Recipes.ROTA).forEach(r -> earlier.add(new BoundRecipe(r, Map.of())));
        }
        return new Settings(
                node,
                coordinators,
                data,
                tls,
                recipe.orElseThrow(),
                parameters,
                configured,
                system.orElseThrow(),
                List.copyOf(earlier),
                limits,
                keepBackups,
                backupDirectory.map(directory -> directory.resolve(node)),
                copies,
                rehearsal,
                commands,
                HostChecks.exposedSecrets(file, own.inlineSecrets(recipe.orElseThrow())));
    }

    /** A revision that would ignore a configured parameter, or miss a required one, was not written for this installation. */
    private static List<BoundRecipe> earlier(
            Recipes recipes, String name, String node, Map<String, String> configured) {
        List<Recipe> revisions = recipes.revisions(name);
        List<BoundRecipe> usable = new ArrayList<>();
        for (Recipe revision : revisions.stream().skip(1).toList()) {
            Problems problems = new Problems();
            var unused = Parameters.resolve(revision, node, configured, parameter -> parameter, problems);
            if (problems.isEmpty()) {
                usable.add(new BoundRecipe(revision, configured));
            }
        }
        return usable;
    }

    private static void throwAll(Problems problems, List<ConfigException> others) {
        List<ConfigException> all = new ArrayList<>();
        try {
            problems.throwIfAny();
        } catch (ConfigException e) {
            all.add(e);
        }
        all.addAll(others);
        if (!all.isEmpty()) {
            throw ConfigException.ofAll(all);
        }
    }

    private static String node(YamlNode node) {
        String name = node.string();
        if (!name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,62}")) {
            node.problem(
                    "'" + name
                            + "' is not a valid node name: 1 to 63 letters, digits, '.', '_' or '-', the first a letter or digit");
        }
        return name;
    }

    private static List<String> coordinators(YamlNode node) {
        List<String> all = node.list(item -> {
            String address = item.string();
            if (!address.matches("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+):\\d{1,5}")) {
                item.problem("'" + address + "' is not a valid address: expected host:port");
            } else {
                port(item, address);
            }
            return address;
        });
        if (node.isList() && all.isEmpty()) {
            node.problem("expected at least one host:port");
        }
        return all;
    }

    private static void port(YamlNode item, String address) {
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        if (port < 1 || port > MAX_PORT) {
            item.problem("'" + address + "' has an invalid port: expected a number from 1 to " + MAX_PORT);
        }
    }

    private Path path(YamlNode node) {
        return YamlFiles.path(base, node);
    }

    private Tls tls(YamlNode node, String name, HostChecks checks) {
        YamlMap map = node.map();
        map.allowOnly("ca", "cert", "key");
        YamlNode ca = map.require("ca");
        YamlNode cert = map.require("cert");
        YamlNode key = map.require("key");
        Tls tls = new Tls(path(ca), path(cert), path(key));
        if (map.has("ca") && map.has("cert") && map.has("key")) {
            checks.tls(ca, cert, key, tls, name);
        }
        return tls;
    }

    private static Limits limits(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("output", "disk_floor", "jobs");
        return new Limits(
                map.get("output").map(n -> n.size(MIN_OUTPUT, MAX_OUTPUT)).orElse(DEFAULT_LIMITS.outputBytes()),
                map.get("disk_floor").map(YamlNode::size).orElse(DEFAULT_LIMITS.diskFloorBytes()),
                map.get("jobs").map(n -> n.integer(MIN_JOBS, MAX_JOBS)).orElse(DEFAULT_LIMITS.jobs()));
    }

    private RehearsalSettings rehearsal(Optional<YamlMap> map, Tls tls) {
        map.ifPresent(m -> m.allowOnly("directory", "disk", "reserve", "memory", "time", "nice"));
        Function<String, Optional<YamlNode>> key = name -> map.flatMap(m -> m.get(name));
        RehearsalSettings defaults = RehearsalSettings.DEFAULT;
        return new RehearsalSettings(
                key.apply("directory").map(this::path),
                key.apply("disk").map(n -> n.size(MB, MAX_REHEARSAL_BYTES)),
                key.apply("reserve").map(YamlNode::size).orElse(defaults.reserveBytes()),
                key.apply("memory").map(n -> n.size(MIN_REHEARSAL_MEMORY, MAX_REHEARSAL_BYTES)),
                key.apply("time")
                        .map(n -> n.duration(Duration.ofSeconds(1), Duration.ofHours(24)))
                        .orElse(defaults.time()),
                key.apply("nice").map(n -> n.integer(0, MAX_NICE)).orElse(defaults.nice()),
                List.of(tls.key(), file));
    }

    private static Map<String, CommandDefinition> commands(YamlNode node, HostChecks checks) {
        Map<String, CommandDefinition> commands = CommandDefinition.read(node, DEFAULT_COMMAND_TIMEOUT, true);
        commands.forEach((name, command) -> checks.user(node.map().at(name), command.user(), node.problems()));
        return commands;
    }

    private static int keepBackups(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("keep", "directory", "secrets", "include");
        return map.get("keep").map(n -> n.integer(1, MAX_KEEP)).orElse(DEFAULT_KEEP);
    }

    private Path backupDirectory(YamlNode node, Path data) {
        Path directory = path(node).normalize();
        if (directory.startsWith(data.normalize())) {
            node.problem("expected a directory outside the agent's data directory " + data);
        }
        return directory;
    }

    private CopySettings copies(YamlMap root, Tls tls) {
        Optional<YamlMap> backups = root.get("backups").filter(YamlNode::isMap).map(YamlNode::map);
        List<Path> setup = new ArrayList<>(List.of(file.toAbsolutePath(), tls.ca(), tls.cert(), tls.key()));
        root.get("recipes").filter(YamlNode::isScalar).map(this::path).ifPresent(setup::add);
        root.get("parameters")
                .filter(YamlNode::isMap)
                .map(YamlNode::map)
                .ifPresent(parameters -> parameters.keys().stream()
                        .map(parameters::require)
                        .filter(YamlNode::isMap)
                        .flatMap(value -> value.map().get("file").filter(YamlNode::isScalar).stream())
                        .map(this::path)
                        .forEach(setup::add));
        backups.flatMap(map -> map.get("include")).ifPresent(list -> setup.addAll(list.list(this::path)));
        return new CopySettings(
                backups.flatMap(map -> map.get("secrets")).map(this::path).orElse(ResticSecrets.DEFAULT_FILE),
                List.copyOf(setup));
    }

    private Optional<Recipes> recipes(YamlMap map, List<ConfigException> others) {
        Optional<Path> directory = map.get("recipes").map(this::path);
        if (directory.isPresent() && !Files.isDirectory(directory.get())) {
            map.problems().add(map.at("recipes"), directory.get() + " is not a directory");
        }
        try {
            return Optional.of(Recipes.load(directory.orElse(null)));
        } catch (ConfigException e) {
            others.add(e);
            return Optional.empty();
        }
    }

    private Optional<Recipe> recipe(Recipes recipes, YamlMap map) {
        YamlNode name = map.require("recipe");
        if (given.isPresent()) {
            if (!name.string().equals(given.get().name())) {
                name.problem("this agent is for recipe '" + name.string() + "', not for '"
                        + given.get().name() + "'; use a configuration for that recipe");
            }
            return given;
        }
        Optional<Recipe> found = recipes.find(name.string());
        if (found.isEmpty() && map.has("recipe")) {
            String known =
                    String.join(", ", recipes.all().stream().map(Recipe::name).toList());
            name.problem("no recipe '" + name.string() + "'; known: " + known);
        }
        return found;
    }

    private static Map<String, String> configured(
            Recipe recipe, String node, ParameterValues written, String key, YamlMap map) {
        return HomeParameters.expand(recipe, node, written.values(), positions(key, map), map.problems());
    }

    /** Resolves a recipe's parameters. {@code key} names the section that configures them. */
    private static Map<String, String> resolve(
            Recipe recipe, String node, ParameterValues written, String key, YamlMap map) {
        return Parameters.resolve(
                recipe, node, configured(recipe, node, written, key, map), positions(key, map), map.problems());
    }

    private static UnaryOperator<String> positions(String key, YamlMap map) {
        Optional<YamlMap> written = map.get(key).filter(YamlNode::isMap).map(YamlNode::map);
        return name -> written.map(p -> p.at(name)).orElse(map.at(key));
    }
}
