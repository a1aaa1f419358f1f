package dev.rota.contract;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the top level of a recipe file, and delegates its sections to the other readers. */
final class RecipeReader {
    private static final int FORMAT = 1;
    private static final int MAX_SERIES = 6;
    private static final int DEFAULT_SERIES = 2;

    /** Examples for the error message about a missing key. */
    private static final Map<String, String> MISSING = Map.of(
            "format", "format: 1",
            "recipe", "recipe: shop",
            "version", "version: {detect: {run: [shopd, --version], capture: '(?<version>[0-9.]+)'}}",
            "path", "path: {rule: direct}",
            "health", "health: [{tcp: \"127.0.0.1:8080\"}]",
            "installed", "installed: /opt/shop/current",
            "phases", "phases: {start: {do: [{service: {unit: shop, do: start}}]}}");

    private final YamlMap root;
    private final TemplateCheck templates;
    private final Optional<YamlMap> declared;
    private final Optional<YamlMap> scripts;

    RecipeReader(YamlNode node) {
        this.root = node.map();
        this.declared = root.get("parameters").map(YamlNode::map);
        this.scripts = root.get("scripts").map(YamlNode::map);
        Set<String> own = keys(declared);
        if (isSystem()) {
            own.addAll(Values.OF_SYSTEM);
        }
        if (root.has("roles")) {
            own.add(NodeRole.PARAMETER);
        }
        Set<String> files = keys(scripts);
        if (root.has("compose")) {
            files.add(Compose.SCRIPT);
        }
        this.templates = TemplateCheck.of(own, files);
    }

    private boolean isSystem() {
        return root.get("recipe").filter(name -> name.is(Recipes.SYSTEM)).isPresent();
    }

    private static Set<String> keys(Optional<YamlMap> map) {
        return map.map(m -> new LinkedHashSet<>(m.keys())).orElseGet(LinkedHashSet::new);
    }

    /** Reads as much of the recipe as possible. The result must not be used if there are problems. */
    Recipe read(String text, String source, ScriptReader.Directory directory) {
        root.allowOnly(
                "format",
                "recipe",
                "about",
                "clustered",
                "version",
                "path",
                "procedure",
                "evidence",
                "newest",
                "notes",
                "hazards",
                "manual",
                "full_stop",
                "test_drained",
                "downgrade",
                "shared_data",
                "parameters",
                "environment",
                "user",
                "member",
                "members",
                "replicas",
                "master",
                "quorum",
                "voters",
                "ok_to_stop",
                "while_stopped",
                "health",
                "smoke",
                "census",
                "configuration",
                "doctor",
                "installed",
                "gate",
                "between",
                "phases",
                "rollback",
                "modules",
                "scripts",
                "discover",
                "survey",
                "sql",
                "secrets",
                "compose",
                "rehearsal",
                "releases",
                "roles",
                "shard",
                "test_account",
                "error_log",
                "hot_fixes",
                "merge",
                "needless");
        required("format").integer(FORMAT, FORMAT);
        boolean clustered = flag("clustered", true);
        YamlMap version = required("version").map();
        version.allowOnly("scheme", "series", "detect", "data");
        int seriesParts =
                version.get("series").map(n -> n.integer(1, MAX_SERIES)).orElse(DEFAULT_SERIES);
        boolean membersKnown = root.get("members").filter(node -> !isNone(node)).isPresent();
        QueryReader queries = new QueryReader(templates);
        Map<String, String> texts =
                scripts.map(map -> ScriptReader.read(map, directory)).orElse(Map.of());
        byte[] whole = ScriptReader.inline(text, root, texts).getBytes(StandardCharsets.UTF_8);
        if (whole.length > RecipeLoader.MAX_BYTES) {
            scripts.ifPresent(map -> map.problem("the recipe and its scripts together are larger than 1 MB"));
        }
        Map<Phase, Recipe.PhaseSpec> phases =
                new PhaseReader(templates, membersKnown, isSystem()).read(required("phases"));
        Recipe.Availability availability = AvailabilityReader.read(root, templates, clustered, membersKnown);
        boolean healthByRole = !root.has("health")
                && root.has("roles")
                && availability.roles().stream().allMatch(role -> role.health().isPresent());
        List<Recipe.SmokeTest> smoke = root.get("smoke")
                .map(n -> new ConditionReader(templates, membersKnown).smokeTests(n, List.of()))
                .orElse(List.of());
        Recipe recipe = new Recipe(
                name(),
                Digest.sha256(whole),
                source,
                root.get("about").map(YamlNode::string).orElse(""),
                clustered,
                scheme(version),
                seriesParts,
                queries.capture(version.require("detect"), "version"),
                PathReader.read(required("path"), seriesParts),
                procedure(),
                NotesReader.read(root.get("notes")),
                root.get("hazards").map(HazardReader::read).orElse(List.of()),
                root.get("manual").map(ManualReader::read).orElse(List.of()),
                fullStop(),
                !AvailabilityReader.downgradeIsQualified(root) && flag("downgrade", false),
                flag("shared_data", false),
                parameters(),
                environment(),
                root.get("user")
                        .map(templates.in(TemplateCheck.Scope.USER)::word)
                        .orElse(""),
                root.get("member")
                        .map(templates.in(TemplateCheck.Scope.SETUP)::word)
                        .orElse("${" + Values.NODE_NAME + "}"),
                root.get("members").filter(n -> membersKnown).map(n -> queries.each(n, "member")),
                root.get("replicas").map(n -> queries.each(n, "name", "value")),
                root.get("master").map(n -> queries.capture(n, "member")),
                healthByRole ? List.of() : new ConditionReader(templates, membersKnown).list(required("health")),
                templates.path(required("installed")),
                GateReader.read(root.get("gate"), Recipe.GateSettings.DEFAULT),
                root.has("configuration") ? withCheck(phases) : phases,
                root.get("rollback")
                        .map(new PhaseReader(templates, membersKnown, isSystem())::readRollback)
                        .orElse(Map.of()),
                new Recipe.Watching(
                        between(),
                        smoke,
                        root.get("doctor").map(n -> doctor(n, phases)).orElse(List.of()),
                        root.get("census")
                                .map(n -> CensusQuery.read(n, templates, "product", List.of()))
                                .orElse(List.of())),
                root.get("modules").map(new ModulesReader(templates, membersKnown)::read),
                root.has("compose") ? ComposeReader.scripts(texts, directory) : texts,
                new Recipe.Installation(
                        root.get("discover").map(n -> queries.each(n, "name", "value")),
                        root.get("survey").map(n -> queries.each(n, "name", "value")),
                        root.get("sql").map(new PhaseReader(templates, membersKnown, false)::readSql),
                        root.get("secrets").map(n -> n.list(this::secretFile)).orElse(List.of()),
                        root.get("rehearsal").map(new PhaseReader(templates, membersKnown, false)::readRehearsal),
                        root.get("releases")
                                .map(n -> Publication.read(n.map(), templates))
                                .orElse(Publication.NONE),
                        version.get("data").map(n -> queries.capture(n, "version")),
                        root.get("configuration")
                                .map(n -> Configuration.read(
                                        n, templates, new PhaseReader(templates, membersKnown, false)))),
                availability,
                new ExtensionReader(templates).read(root, smoke));
        RecipeRules.check(recipe, root, templates.used());
        if (root.problems().isEmpty()) {
            declared.ifPresent(map -> ParameterReader.refuseUnused(map, templates.used()));
            scripts.ifPresent(map -> ScriptReader.refuseUnused(map, templates.used()));
        }
        return recipe;
    }

    /** Every node validates its configuration in the phase {@code check}, before any is changed. */
    private static Map<Phase, Recipe.PhaseSpec> withCheck(Map<Phase, Recipe.PhaseSpec> phases) {
        Map<Phase, Recipe.PhaseSpec> all = new EnumMap<>(Map.of(Phase.CHECK, Configuration.empty(Phase.CHECK)));
        all.putAll(phases);
        return Collections.unmodifiableMap(all);
    }

    private Map<String, Recipe.Parameter> parameters() {
        Map<String, Recipe.Parameter> all = new LinkedHashMap<>(
                declared.map(map -> ParameterReader.read(map, templates)).orElse(Map.of()));
        if (root.has("roles")) {
            templates.used().add(NodeRole.PARAMETER);
            all.putIfAbsent(
                    NodeRole.PARAMETER, new Recipe.Parameter(NodeRole.PARAMETER, Optional.of(""), "The node's role."));
        }
        return Collections.unmodifiableMap(all);
    }

    private Map<String, String> environment() {
        Map<String, String> own =
                root.get("environment").map(templates::variables).orElse(Map.of());
        return root.get("compose")
                .map(section -> new ComposeReader(templates).environment(section, own))
                .orElse(own);
    }

    private static List<Recipe.Action> doctor(YamlNode titles, Map<Phase, Recipe.PhaseSpec> phases) {
        List<Recipe.Action> checks = Optional.ofNullable(phases.get(Phase.CHECK))
                .map(Recipe.PhaseSpec::actions)
                .orElse(List.of());
        List<Recipe.Action> named = new ArrayList<>();
        for (YamlNode title : titles.list()) {
            List<Recipe.Action> found = checks.stream()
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

    private Recipe.SecretFile secretFile(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("file", "each");
        return new Recipe.SecretFile(
                templates.path(map.require("file")),
                map.get("each").map(n -> templates.pattern(n, "value")).orElse("^(?<value>.+)$"));
    }

    private YamlNode required(String key) {
        return required(root, key);
    }

    /** A key that every recipe has. */
    static YamlNode required(YamlMap root, String key) {
        return root.require(key, MISSING.getOrDefault(key, ""));
    }

    private String name() {
        YamlNode name = required("recipe");
        String text = name.word();
        if (!text.isEmpty() && !Recipe.isName(text)) {
            name.problem("'" + text + "' is not a valid recipe name: lower-case letters, digits and -, at most 32");
        }
        return text;
    }

    private static VersionScheme scheme(YamlMap version) {
        version.get("scheme").ifPresent(n -> n.oneOf(VersionScheme.DOTTED.label()));
        return VersionScheme.DOTTED;
    }

    /** Whether the product has a cluster but cannot list its members. */
    private static boolean isNone(YamlNode members) {
        return members.is("none");
    }

    private Recipe.Procedure procedure() {
        Recipe.Procedure modes =
                root.get("procedure").map(RecipeReader::procedure).orElse(new Recipe.Procedure(true, true));
        return new Recipe.Procedure(
                modes.softUpdate(),
                modes.softUpgrade(),
                root.get("evidence").map(n -> n.list(HazardReader::evidence)).orElse(List.of()),
                root.get("newest").flatMap(PathReader::version));
    }

    private static Recipe.Procedure procedure(YamlNode node) {
        if (node.isScalar()) {
            boolean soft = soft(node);
            return new Recipe.Procedure(soft, soft);
        }
        YamlMap map = node.map();
        map.allowOnly("update", "upgrade");
        return new Recipe.Procedure(soft(map.require("update")), soft(map.require("upgrade")));
    }

    private static boolean soft(YamlNode node) {
        return node.oneOf("soft", "full-stop").equals("soft");
    }

    private Recipe.FullStop fullStop() {
        Optional<YamlMap> map = root.get("full_stop").map(YamlNode::map);
        map.ifPresent(m -> m.allowOnly("strategy"));
        List<Recipe.FullStop> all = List.of(Recipe.FullStop.values());
        List<String> labels = all.stream().map(Recipe.FullStop::label).toList();
        return map.map(m -> all.get(labels.indexOf(m.require("strategy").oneOf(labels.toArray(String[]::new)))))
                .orElse(Recipe.FullStop.STOP_ALL);
    }

    private Duration between() {
        Optional<YamlMap> map = root.get("between").map(YamlNode::map);
        map.ifPresent(m -> m.allowOnly("stable"));
        return GateReader.time(map, "stable", Duration.ZERO);
    }

    private boolean flag(String key, boolean otherwise) {
        return root.get(key).map(YamlNode::bool).orElse(otherwise);
    }
}
