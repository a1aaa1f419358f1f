package dev.rota.contract.loader;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.Condition;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Query;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Parameter;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Template;
import dev.rota.contract.template.Values;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Carries out commands of a built-in recipe as an agent would, with programs of the test's own first on the PATH. */
final class RecipeRun {
    private final Recipe recipe;
    private final Path directory;
    private final Map<String, String> values = new TreeMap<>();
    private final Map<String, String> variables = new TreeMap<>();
    private Map<Phase, PhaseSpec> phases;
    private Map<Phase, PhaseSpec> rollback;

    /** How a command ended, and whether that is what the recipe asks for. */
    record Ended(int code, String output, boolean asWanted) {}

    /** In that directory, which is {@code root} to the recipe unless a value says otherwise. */
    RecipeRun(String name, Path directory) throws IOException {
        this.recipe = Recipes.load(null).find(name).orElseThrow();
        this.directory = directory;
        this.phases = recipe.phases();
        this.rollback = recipe.rollback();
        for (Map.Entry<String, String> script : recipe.execution().scripts().entrySet()) {
            values.put(
                    Values.script(script.getKey()),
                    text("scripts/" + script.getKey(), script.getValue()).toString());
        }
        values.put(Values.STATE_DIR, directory.resolve("state").toString());
        values.put(Values.REPLACED_DIR, "");
        Files.createDirectories(directory.resolve("programs"));
    }

    RecipeRun with(String name, String value) {
        values.put(name, value);
        return this;
    }

    /** Sets an environment variable that the agent would provide. */
    RecipeRun variable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    /** From now on phases are those of a reload. */
    void reload() {
        phases = recipe.modules().orElseThrow().phases();
        rollback = recipe.modules().orElseThrow().rollback();
    }

    /** A program the commands find. */
    Path program(String name, String body) throws IOException {
        return executable("programs/" + name, body);
    }

    Path executable(String name, String body) throws IOException {
        Path file = text(name, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file;
    }

    Path text(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text);
    }

    /** Runs the action with that title; {@code back} takes it from {@code rollback}. */
    Ended run(Phase phase, boolean back, String title) throws IOException, InterruptedException {
        return run((Work.Run) action(phase, back, title).work());
    }

    private ActionSpec action(Phase phase, boolean back, String title) {
        PhaseSpec spec = Objects.requireNonNull((back ? rollback : phases).get(phase));
        return spec.actions().stream()
                .filter(a -> a.title().equals(title))
                .findFirst()
                .orElseThrow();
    }

    /** Whether the commands say yes by which the action with that title is proven. */
    boolean proven(Phase phase, String title) throws IOException, InterruptedException {
        return hold(action(phase, false, title).until());
    }

    /** Whether the commands say yes by which the action with that title is left out. */
    boolean leftOut(Phase phase, String title) throws IOException, InterruptedException {
        return hold(action(phase, false, title).unless());
    }

    private boolean hold(List<Condition> conditions) throws IOException, InterruptedException {
        List<Work.Run> questions = conditions.stream()
                .filter(Condition.CommandAnswers.class::isInstance)
                .map(c -> ((Condition.CommandAnswers) c).run())
                .toList();
        for (Work.Run question : questions) {
            if (!run(question).asWanted()) {
                return false;
            }
        }
        return !questions.isEmpty();
    }

    Ended run(Phase phase, String title) throws IOException, InterruptedException {
        return run(phase, false, title);
    }

    /** Runs one of the recipe's scripts. */
    Ended script(String name, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", "${script." + name + "}"));
        command.addAll(List.of(arguments));
        return run(new Work.Run(
                command,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(0),
                List.of(),
                List.of(),
                Optional.empty()));
    }

    /** The survey's inventory, as {@code STATE|NAME}, with paths relative to the directory. */
    List<String> inventory() throws IOException, InterruptedException {
        return run((Work.Run) recipe.installation().survey().orElseThrow().source())
                .output()
                .lines()
                .filter(line -> line.startsWith("data="))
                .map(line ->
                        line.substring("data=".length(), line.lastIndexOf('|')).replace(directory + "/", ""))
                .toList();
    }

    /** The list of modules, as the product gives it. */
    String modules() throws IOException, InterruptedException {
        return run((Work.Run) recipe.modules().orElseThrow().list().source()).output();
    }

    /** Asks for the version; what the recipe finds in the answer is the output. */
    String version() throws IOException, InterruptedException {
        return answer(recipe.versioning().detect());
    }

    /** The same for the data's version. */
    String dataVersion() throws IOException, InterruptedException {
        return answer(recipe.versioning().dataVersion().orElseThrow());
    }

    private String answer(Query query) throws IOException, InterruptedException {
        Ended ended = run((Work.Run) query.source());
        var found = Pattern.compile(query.pattern(), Pattern.MULTILINE).matcher(ended.output());
        return found.find() ? String.valueOf(found.group("version")) : "none in: " + ended.output();
    }

    private Ended run(Work.Run work) throws IOException, InterruptedException {
        Map<String, String> all = new TreeMap<>(values);
        for (Parameter parameter : recipe.parameters().values()) {
            parameter.defaultValue().ifPresent(text -> all.putIfAbsent(parameter.name(), text));
        }
        all.replaceAll((name, text) -> Template.expand(text, all));
        List<String> command = new ArrayList<>(List.of("env")); // finds programs on the PATH given here
        work.command().forEach(word -> command.add(Template.expand(word, all)));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).directory(directory.toFile());
        recipe.execution()
                .environment()
                .forEach((name, text) -> builder.environment().put(name, Template.expand(text, all)));
        builder.environment().putAll(variables);
        work.environment().forEach((name, text) -> builder.environment().put(name, Template.expand(text, all)));
        builder.environment()
                .put(
                        "PATH",
                        directory.resolve("programs") + ":"
                                + builder.environment().get("PATH"));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        boolean wanted = (work.exit().isEmpty() || work.exit().contains(code))
                && work.expect().stream().allMatch(e -> found(Template.expandPattern(e, all), output))
                && work.reject().stream().noneMatch(r -> found(Template.expandPattern(r, all), output));
        return new Ended(code, output, wanted);
    }

    private static boolean found(String pattern, String text) {
        return Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).find();
    }

    /** All files below a directory with what they hold. */
    static Map<String, String> tree(Path root) throws IOException {
        Map<String, String> tree = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                tree.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return tree;
    }
}
