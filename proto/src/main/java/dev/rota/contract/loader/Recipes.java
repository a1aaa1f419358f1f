package dev.rota.contract.loader;

import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.YamlDocument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The recipes of one host: the built-in ones and those of its recipes directory. */
public final class Recipes {
    /** The recipe that updates a host's operating system packages, whatever product runs there. */
    public static final String SYSTEM = "system";

    /** The recipe with which every agent upgrades Rota itself; also that of hosts that run only a coordinator. */
    public static final String ROTA = "rota";

    /** The recipe for any service under Docker Compose. */
    public static final String COMPOSE = "compose";

    private static final List<String> BUILT_IN = List.of(
            "appcircle",
            COMPOSE,
            "ejabberd",
            "etcd",
            "mattermost",
            "nextcloud",
            "patroni",
            "rabbitmq",
            "redis",
            ROTA,
            "sample",
            "seafile",
            SYSTEM);

    static final String RESOURCES = "/dev/rota/recipes/";
    private static final String SUFFIX = ".yaml";
    private static final String BUILT_IN_SOURCE = "built-in ";

    private final Map<String, Recipe> byName;
    private final Map<String, List<Recipe>> revisions = Collections.synchronizedMap(new TreeMap<>());

    /** The built-in recipes, parsed on first use. */
    private static final class Shipped {
        static final List<Recipe> RECIPES =
                BUILT_IN.stream().map(Recipes::builtIn).toList();
    }

    private Recipes(Map<String, Recipe> byName) {
        this.byName = byName;
    }

    /**
     * Loads the built-in recipes and the {@code NAME.yaml} files of a directory, which replace built-in ones of the same name. Files whose
     * name begins with a dot are ignored.
     *
     * @param directory may be absent or not exist: built-in recipes only
     * @throws ConfigException listing the problems of all files
     */
    public static Recipes load(@Nullable Path directory) {
        Map<String, Recipe> byName = new TreeMap<>();
        Shipped.RECIPES.forEach(recipe -> byName.put(recipe.name(), recipe));
        List<ConfigException> broken = new ArrayList<>();
        for (Path file : directory == null ? List.<Path>of() : files(directory)) {
            try {
                Recipe recipe = named(file);
                byName.put(recipe.name(), recipe);
            } catch (ConfigException e) {
                broken.add(e);
            }
        }
        if (!broken.isEmpty()) {
            throw ConfigException.ofAll(broken);
        }
        return new Recipes(byName);
    }

    /** A name {@code compose.APPLICATION} finds the recipe {@link #COMPOSE} under that name. */
    public Optional<Recipe> find(String name) {
        return ComposeProducts.isApplication(name)
                ? find(COMPOSE).map(generic -> generic.named(name))
                : Optional.ofNullable(byName.get(name));
    }

    /** The revision of a recipe with that digest, if it is one of its {@link #revisions}. */
    public Optional<Recipe> find(String name, String digest) {
        Predicate<Recipe> wanted = recipe -> recipe.digest().equals(digest);
        return find(name)
                .filter(wanted)
                .or(() -> revisions(name).stream().filter(wanted).findFirst());
    }

    /**
     * The recipe of that name, then that of the previous release of Rota, if it differs. An operator's recipe has
     * no earlier revision, even if it replaces a built-in one. An earlier revision also gets the newest one's hazards, which are facts about
     * the product and concern only the planner.
     */
    public List<Recipe> revisions(String name) {
        if (ComposeProducts.isApplication(name)) {
            return revisions(COMPOSE).stream()
                    .map(generic -> generic.named(name))
                    .toList();
        }
        return find(name)
                .map(current -> revisions.computeIfAbsent(name, unused -> loadRevisions(current)))
                .orElse(List.of());
    }

    private static List<Recipe> loadRevisions(Recipe current) {
        if (!isBuiltIn(current)) {
            return List.of(current);
        }
        String file = current.name() + SUFFIX;
        RecipeArchive archive = new RecipeArchive();
        return archive.find(file)
                .map(text -> RecipeLoader.load(text, BUILT_IN_SOURCE + RecipeArchive.PREFIX + file, archive))
                .filter(previous -> !previous.digest().equals(current.digest()))
                .map(previous ->
                        List.of(current, previous.withHazards(current.upgrades().hazards())))
                .orElse(List.of(current));
    }

    public Recipe system() {
        return find(SYSTEM).orElseThrow(() -> new IllegalStateException("there is no recipe " + SYSTEM));
    }

    /** Whether a recipe came with this installation, and not from a directory. */
    public static boolean isBuiltIn(Recipe recipe) {
        return recipe.source().startsWith(BUILT_IN_SOURCE);
    }

    /** All recipes, by name. */
    public List<Recipe> all() {
        return List.copyOf(byName.values());
    }

    /** The text of a recipe with its comments and its script files inlined. A copy of it is a complete recipe with the same digest. */
    public static String text(Recipe recipe) {
        String written = isBuiltIn(recipe)
                ? builtInText(recipe.source().substring(BUILT_IN_SOURCE.length()))
                : RecipeLoader.text(Path.of(recipe.source()));
        return ScriptReader.inline(
                written,
                YamlDocument.parse(written, recipe.source()).map(),
                recipe.execution().scripts());
    }

    /**
     * A valid starter recipe, with comments on what to change.
     *
     * @param name the value of the key {@code recipe}
     */
    public static String begun(String name) {
        return resource("new.txt").replace("NAME", name);
    }

    private static Recipe builtIn(String name) {
        String file = name + SUFFIX;
        return RecipeLoader.load(resource(file), BUILT_IN_SOURCE + file, Recipes::resource);
    }

    private static String builtInText(String path) {
        return path.startsWith(RecipeArchive.PREFIX)
                ? new RecipeArchive().read(path.substring(RecipeArchive.PREFIX.length()))
                : resource(path);
    }

    static String resource(String name) {
        String resource = RESOURCES + name;
        try (InputStream in = Recipes.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException(resource + " is missing from this installation");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(resource + " cannot be read", e);
        }
    }

    private static Recipe named(Path file) {
        Recipe recipe = RecipeLoader.load(file);
        String expected = recipe.name() + SUFFIX;
        if (!String.valueOf(file.getFileName()).equals(expected)) {
            throw new ConfigException(
                    file + ":1:1", "recipe '" + recipe.name() + "' must be in a file named '" + expected + "'");
        }
        return recipe;
    }

    private static List<Path> files(Path directory) {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(file -> {
                        String name = String.valueOf(file.getFileName());
                        return name.endsWith(SUFFIX) && !name.startsWith(".");
                    })
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new ConfigException(directory + ":1:1", "the recipes directory cannot be read: " + e, e);
        }
    }
}
