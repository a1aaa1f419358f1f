package dev.rota.contract.loader.action;

import dev.rota.contract.action.Condition;
import dev.rota.contract.action.Work;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.template.Values;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the section {@code compose}, and turns the actions and conditions for containers into calls of the {@link Compose} script. */
public final class ComposeReader {
    private static final List<String> SECTION_KEYS = List.of("images", "with", "skip");
    private static final List<String> VERSIONS = List.of(Values.RELEASE_VERSION, Values.RELEASE_PREVIOUS);

    /** Their variables are set only if the recipe has the key, so that messages offer a choice only where it exists. */
    private static final List<String> OPTIONAL_KEYS = List.of("restore_shared", "migrate");

    private final TemplateCheck templates;

    public ComposeReader(TemplateCheck templates) {
        this.templates = templates;
    }

    /** The recipe's own variables, and those that the script reads. */
    public Map<String, String> environment(YamlNode section, Map<String, String> own) {
        YamlMap map = section.map();
        map.allowOnly(RequestReader.concat(SECTION_KEYS, OPTIONAL_KEYS).toArray(String[]::new));
        Map<String, String> all = new LinkedHashMap<>(own);
        all.put("ROTA_COMPOSE", templates.value(section, Values.script(Compose.SCRIPT)));
        all.put("ROTA_COMPOSE_SERVICE", templates.value(section, Compose.PARAMETER));
        all.put("ROTA_COMPOSE_STATE", templates.value(section, Values.STATE_DIR) + "/compose");
        for (String key : SECTION_KEYS) {
            all.put(
                    "ROTA_COMPOSE_" + key.toUpperCase(Locale.ROOT),
                    map.get(key).map(templates::text).orElse(""));
        }
        for (String key : OPTIONAL_KEYS) {
            map.get(key)
                    .ifPresent(node -> all.put("ROTA_COMPOSE_" + key.toUpperCase(Locale.ROOT), templates.text(node)));
        }
        return all;
    }

    Work.Run action(YamlNode node) {
        YamlMap map = node.map();
        String verb = map.require("do")
                .oneOf(
                        "stage", "check", "fence", "stop", "volumes", "install", "restore", "start", "open", "unfence",
                        "clean");
        List<String> words = new ArrayList<>(List.of(verb));
        List<String> values = switch (verb) {
            case "stage" -> RequestReader.concat(VERSIONS, List.of(Values.ARTIFACT_FILE, Values.ARTIFACT_SHA256));
            case "check", "clean" -> VERSIONS;
            case "install", "start" -> List.of(Values.RELEASE_VERSION);
            default -> List.of();
        };
        values.forEach(name -> words.add(templates.value(node, name)));
        if (verb.equals("restore")) {
            map.allowOnly("do", "from");
            words.add(templates.path(map.require("from")));
        } else {
            map.allowOnly("do");
        }
        return call(node, words);
    }

    Condition condition(YamlNode node) {
        return new Condition.CommandAnswers(call(node, List.of(node.oneOf("running", "alive", "stopped"))));
    }

    /** Moves a command into a container. Its variables are passed by name, which keeps their values off the command line. */
    Work.Run inContainer(Work.Run run, YamlNode place, Optional<YamlNode> user) {
        List<String> words = new ArrayList<>(List.of(place.oneOf("container", "one-off", "staged")));
        if (place.is("staged")) {
            words.add(templates.value(place, Values.RELEASE_VERSION));
        }
        user.ifPresent(name -> words.addAll(List.of("--user", templates.word(name))));
        run.directory().ifPresent(directory -> words.addAll(List.of("--workdir", directory)));
        run.environment().keySet().forEach(name -> words.addAll(List.of("--env", name)));
        words.add("--");
        words.addAll(run.command());
        return new Work.Run(
                call(place, words).command(),
                run.environment(),
                Optional.empty(),
                run.stdin(),
                run.exit(),
                run.expect(),
                run.reject(),
                run.log());
    }

    /** The title of an action that calls the script and has none. */
    static Optional<String> title(Work work) {
        if (!(work instanceof Work.Run run)
                || run.command().size() < 3
                || !run.command()
                        .subList(0, 2)
                        .equals(Compose.command(List.of()).command())) {
            return Optional.empty();
        }
        List<String> words = run.command();
        int program = words.indexOf("--") + 1;
        return Optional.of(
                program > 0 && program < words.size() ? "run " + words.get(program) : "compose " + words.get(2));
    }

    private Work.Run call(YamlNode node, List<String> words) {
        if (!templates.hasScript(Compose.SCRIPT)) {
            node.problem("this needs the recipe's section 'compose'");
        }
        return Compose.command(words);
    }
}
