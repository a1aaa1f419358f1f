package dev.rota.contract;

import dev.rota.contract.internal.RecipeExtensions;
import dev.rota.contract.internal.RecipeExtensions.ErrorPattern;
import dev.rota.contract.internal.RecipeExtensions.NeedlessStep;
import dev.rota.contract.internal.RecipeExtensions.TestAccountCommands;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Reads the keys of {@link RecipeExtensions}. */
final class ExtensionReader {
    private static final int MAX_NEEDLESS = 64;

    private final TemplateCheck templates;

    ExtensionReader(TemplateCheck templates) {
        this.templates = templates;
    }

    RecipeExtensions read(YamlMap root, List<Recipe.SmokeTest> smoke) {
        return new RecipeExtensions(
                root.get("test_account").map(node -> testAccount(node.map(), smoke)),
                root.get("error_log").map(node -> errorLog(node.map())),
                root.get("hot_fixes").map(node -> new QueryReader(templates).each(node, "name", "digest", "place")),
                root.get("merge").map(this::command),
                root.get("needless").map(node -> PathReader.items(node, MAX_NEEDLESS)).orElse(List.of()).stream()
                        .map(item -> needless(item.map()))
                        .toList(),
                root.get("test_drained").map(YamlNode::bool).orElse(false));
    }

    private TestAccountCommands testAccount(YamlMap map, List<Recipe.SmokeTest> smoke) {
        map.allowOnly("test", "when", "create", "remove");
        YamlNode test = map.require("test");
        String title = test.word();
        if (!title.isEmpty() && smoke.stream().noneMatch(one -> one.name().equals(title))) {
            test.problem("expected the title of a smoke test of this recipe");
        }
        return new TestAccountCommands(
                title,
                command(map.require("create")),
                command(map.require("remove")),
                map.get("when").map(templates::matches).orElse(Map.of()));
    }

    private Work.Run command(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly(
                RequestReader.concat(List.of("run"), RequestReader.RUN_KEYS).toArray(String[]::new));
        return new RequestReader(templates).run(map);
    }

    private ErrorPattern errorLog(YamlMap map) {
        map.allowOnly("file", "each");
        return new ErrorPattern(templates.path(map.require("file")), templates.pattern(map.require("each"), "error"));
    }

    private static NeedlessStep needless(YamlMap map) {
        map.allowOnly("step", "when", "above");
        YamlNode step = map.require("step");
        String pattern = step.word();
        try {
            var unused = Pattern.compile(pattern);
        } catch (PatternSyntaxException e) {
            step.problem("not a valid regular expression: " + e.getDescription());
        }
        NeedlessStep rule = new NeedlessStep(
                pattern,
                map.get("when").map(HazardReader::when).orElseGet(TreeMap::new),
                map.get("above").map(YamlNode::word).orElse(""));
        if (rule.when().isEmpty() && rule.above().isEmpty()) {
            map.problem("expected when or above, with the facts that make the step needless");
        }
        return rule;
    }
}
