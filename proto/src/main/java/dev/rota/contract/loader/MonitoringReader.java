package dev.rota.contract.loader;

import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.CensusQuery;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.SmokeTest;
import dev.rota.contract.action.Work;
import dev.rota.contract.loader.action.ConditionReader;
import dev.rota.contract.loader.action.RequestReader;
import dev.rota.contract.loader.action.TemplateCheck;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Monitoring;
import dev.rota.contract.recipe.Monitoring.ErrorPattern;
import dev.rota.contract.recipe.Monitoring.TestAccountCommands;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.internal.census.Census;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the keys of {@link Monitoring}, and the checks that an agent's configuration adds to them. */
public final class MonitoringReader {
    private static final int MAX_QUERIES = 8;
    private static final int MAX_TITLE = 100;

    private final TemplateCheck templates;
    private final ConditionReader conditions;

    MonitoringReader(TemplateCheck templates, boolean membersKnown) {
        this.templates = templates;
        this.conditions = new ConditionReader(templates, membersKnown);
    }

    /** Reads further smoke tests, which may use the recipe's parameters. Errors go to the list's problems. */
    public static List<SmokeTest> moreSmokeTests(Recipe recipe, YamlNode list) {
        return extending(recipe).conditions.smokeTests(list, recipe.monitoring().smoke());
    }

    /** Reads further census queries, like {@link #moreSmokeTests}. */
    public static List<CensusQuery> moreCensus(Recipe recipe, YamlNode node) {
        return extending(recipe).census(node, "local", recipe.monitoring().census());
    }

    private static MonitoringReader extending(Recipe recipe) {
        return new MonitoringReader(
                TemplateCheck.of(recipe.parameters().keySet(), Set.of()),
                recipe.clustering().members().isPresent());
    }

    Monitoring read(YamlMap root, List<NodeRole> roles, Map<Phase, PhaseSpec> phases) {
        boolean healthByRole = !root.has("health")
                && root.has("roles")
                && roles.stream().allMatch(role -> role.health().isPresent());
        List<SmokeTest> smoke =
                root.get("smoke").map(n -> conditions.smokeTests(n, List.of())).orElse(List.of());
        Optional<YamlMap> between = root.get("between").map(YamlNode::map);
        between.ifPresent(map -> map.allowOnly("stable"));
        return new Monitoring(
                healthByRole ? List.of() : conditions.list(RecipeReader.required(root, "health")),
                GateReader.read(root.get("gate"), GateSettings.DEFAULT),
                GateReader.time(between, "stable", Duration.ZERO),
                smoke,
                root.get("census").map(n -> census(n, "product", List.of())).orElse(List.of()),
                root.get("test_drained").map(YamlNode::bool).orElse(false),
                root.get("doctor").map(n -> doctor(n, phases)).orElse(List.of()),
                root.get("test_account").map(n -> testAccount(n.map(), smoke)),
                root.get("error_log").map(n -> errorLog(n.map())));
    }

    /** Reads one query or a list, which follows {@code earlier} ones. A query without a title is called {@code untitled}. */
    private List<CensusQuery> census(YamlNode node, String untitled, List<CensusQuery> earlier) {
        List<CensusQuery> all = new ArrayList<>(earlier);
        for (YamlNode item : node.isList() ? node.list() : List.of(node)) {
            YamlMap map = item.map();
            map.allowOnly(RequestReader.concat(List.of("run", "title", "when"), RequestReader.RUN_KEYS)
                    .toArray(String[]::new));
            String title = map.get("title")
                    .map(YamlNode::word)
                    .orElse(all.size() == earlier.size() ? untitled : untitled + " " + (all.size() + 1));
            if (title.length() > MAX_TITLE || title.chars().anyMatch(Character::isISOControl)) {
                map.problem("a title is one line of at most " + MAX_TITLE + " characters");
            } else if (title.equals(Census.HOST)
                    || all.stream().anyMatch(q -> q.title().equals(title))) {
                map.problem("there is already a census '" + title + "'; choose another title");
            }
            all.add(new CensusQuery(
                    title,
                    new RequestReader(templates).run(map),
                    map.get("when").map(templates::matches).orElse(Map.of())));
        }
        if (all.size() > MAX_QUERIES) {
            node.problem("a node may have at most " + MAX_QUERIES + " census queries, with those of its recipe");
        }
        return List.copyOf(all.subList(earlier.size(), all.size()));
    }

    private static List<ActionSpec> doctor(YamlNode titles, Map<Phase, PhaseSpec> phases) {
        List<ActionSpec> checks = Optional.ofNullable(phases.get(Phase.CHECK))
                .map(PhaseSpec::actions)
                .orElse(List.of());
        List<ActionSpec> named = new ArrayList<>();
        for (YamlNode title : titles.list()) {
            List<ActionSpec> found = checks.stream()
                    .filter(a -> title.is(a.title())
                            && (a.work() instanceof Work.Run
                                    || a.work() instanceof Work.Http
                                    || a.work() instanceof Work.Wait))
                    .toList();
            if (!named.addAll(found)) {
                title.problem("expected the title of a 'run', 'http' or 'wait' action in the phase check");
            }
        }
        return List.copyOf(named);
    }

    private TestAccountCommands testAccount(YamlMap map, List<SmokeTest> smoke) {
        map.allowOnly("test", "when", "create", "remove", "renew");
        YamlNode test = map.require("test");
        String title = test.word();
        if (!title.isEmpty() && smoke.stream().noneMatch(one -> one.name().equals(title))) {
            test.problem("expected the title of a smoke test of this recipe");
        }
        RequestReader requests = new RequestReader(templates);
        return new TestAccountCommands(
                title,
                requests.command(map.require("create")),
                requests.command(map.require("remove")),
                map.get("when").map(templates::matches).orElse(Map.of()),
                map.get("renew").map(age -> age.duration(Duration.ofDays(1), Duration.ofDays(365))));
    }

    private ErrorPattern errorLog(YamlMap map) {
        map.allowOnly("file", "each");
        return new ErrorPattern(templates.path(map.require("file")), templates.pattern(map.require("each"), "error"));
    }
}
