package dev.rota.e2e;

import dev.rota.contract.action.CensusQuery;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Parameter;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Template;
import dev.rota.contract.template.Values;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Runs single commands of built-in recipes as an agent would, with real programs of Debian's packages. */
final class RecipeCommands {
    private static final Duration WITHIN = Duration.ofMinutes(1);
    private static final Recipes BUILT_IN = Recipes.load(null);

    private final Path directory;
    private final Path bin;
    private final Processes processes;
    private final Site site;
    private final Tools tools;
    private boolean released;

    /** In that directory; ends the test as skipped where the programs cannot be had. */
    RecipeCommands(Path directory) throws IOException, InterruptedException {
        this.directory = directory.toRealPath();
        this.bin = this.directory.resolve("bin");
        this.processes = new Processes(this.directory);
        Path repository = Path.of(System.getProperty("rota.repository")).toRealPath();
        this.site = new Site(repository, this.directory, 1, new Ports(), processes);
        this.tools = new Tools(site);
        try {
            tools.prepare();
        } catch (Unavailable e) {
            Assumptions.abort(String.valueOf(e.getMessage()));
        }
    }

    Site site() {
        return site;
    }

    Tools tools() {
        return tools;
    }

    /** Chooses between the recipes of the first release and the current ones. */
    void useReleased(boolean first) {
        released = first;
    }

    private static Recipe ofFirstRelease(String name) throws IOException {
        Path archive = Path.of(
                System.getProperty("rota.repository"), "deploy/src/test/resources/released/d9bb2f7/recipes.zip");
        try (FileSystem zip = FileSystems.newFileSystem(archive)) {
            return RecipeLoader.load(Files.readString(zip.getPath(name + ".yaml")), name + ".yaml");
        }
    }

    /** Has the commands find a program by that name. */
    void program(String name, List<String> command) throws IOException {
        Tools.program(bin, name, command);
    }

    /** Runs the command of the action with that title; {@code back} takes it from {@code rollback}. */
    Processes.Outcome execute(String recipe, Phase phase, boolean back, String title, Map<String, String> given)
            throws IOException, InterruptedException {
        return run(command(recipe, phase, back, title, given));
    }

    /** The words of that command, which may be one of a reload. */
    List<String> command(String recipe, Phase phase, boolean back, String title, Map<String, String> given)
            throws IOException {
        Recipe loaded =
                released ? ofFirstRelease(recipe) : BUILT_IN.find(recipe).orElseThrow();
        Optional<PhaseSpec> ofReload =
                loaded.modules().map(modules -> (back ? modules.rollback() : modules.phases()).get(phase));
        Work.Run work = Stream.concat(loaded.phase(phase, back).stream(), ofReload.stream())
                .flatMap(spec -> spec.actions().stream())
                .filter(action -> action.title().equals(title))
                .map(action -> (Work.Run) action.work())
                .findFirst()
                .orElseThrow();
        return words(loaded, work, given);
    }

    /** Runs the census query with that title. */
    Processes.Outcome census(String recipe, String title, Map<String, String> given)
            throws IOException, InterruptedException {
        Recipe loaded = BUILT_IN.find(recipe).orElseThrow();
        CensusQuery query = loaded.monitoring().census().stream()
                .filter(q -> q.title().equals(title))
                .findFirst()
                .orElseThrow();
        return run(words(loaded, query.command(), given));
    }

    /** Runs the command of the smoke test with that title. */
    Processes.Outcome smoke(String recipe, String title, Map<String, String> given)
            throws IOException, InterruptedException {
        Recipe loaded = BUILT_IN.find(recipe).orElseThrow();
        Condition condition = loaded.monitoring().smoke().stream()
                .filter(test -> test.name().equals(title))
                .findFirst()
                .orElseThrow()
                .condition();
        return run(words(loaded, ((Condition.CommandAnswers) condition).run(), given));
    }

    private List<String> words(Recipe loaded, Work.Run work, Map<String, String> given) throws IOException {
        Map<String, String> values = new TreeMap<>(given);
        Map.of("hop.id", "r-1.1.back", "node.name", "n1", Values.REPLACED_DIR, "")
                .forEach(values::putIfAbsent);
        values.putIfAbsent(
                Values.STATE_DIR,
                Files.createDirectories(directory.resolve("state")).toString());
        for (Parameter parameter : loaded.parameters().values()) {
            parameter.defaultValue().ifPresent(text -> values.putIfAbsent(parameter.name(), text));
        }
        for (Map.Entry<String, String> script : loaded.execution().scripts().entrySet()) {
            values.put(
                    Values.script(script.getKey()),
                    write("scripts/" + script.getKey(), script.getValue()).toString());
        }
        // Defaults name each other.
        for (int i = 0; i < values.size(); i++) {
            values.replaceAll((name, text) -> Template.expand(text, values));
        }
        List<String> command = new ArrayList<>(List.of("env")); // finds programs on the PATH given here
        loaded.execution()
                .environment()
                .forEach((name, text) -> command.add(name + "=" + Template.expand(text, values)));
        work.environment().forEach((name, text) -> command.add(name + "=" + Template.expand(text, values)));
        work.command().forEach(word -> command.add(Template.expand(word, values)));
        return command;
    }

    Processes.Outcome run(List<String> command) throws IOException, InterruptedException {
        return processes.run(command, Tools.path(bin), directory, WITHIN, line -> {});
    }

    Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        return Files.writeString(file, text);
    }
}
