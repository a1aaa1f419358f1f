package dev.rota.contract.loader;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.loader.action.ComposeReader;
import dev.rota.contract.loader.action.PhaseReader;
import dev.rota.contract.loader.action.QueryReader;
import dev.rota.contract.loader.action.TemplateCheck;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Clustering;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.DowngradeRule;
import dev.rota.contract.recipe.Execution;
import dev.rota.contract.recipe.NodeRole;
import dev.rota.contract.recipe.Parameter;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.Versioning;
import dev.rota.contract.template.Values;
import dev.rota.contract.text.Digest;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.nio.charset.StandardCharsets;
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

    /** In the order in which the message about an unknown key lists them. */
    private static final List<String> KEYS = List.of(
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
            "setup",
            "needless");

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
        root.allowOnly(KEYS.toArray(String[]::new));
        required("format").integer(FORMAT, FORMAT);
        YamlMap version = required("version").map();
        // "none" says that the product has a cluster but cannot list its members.
        boolean membersKnown =
                root.get("members").filter(node -> !node.is("none")).isPresent();
        Map<String, String> texts =
                scripts.map(map -> ScriptReader.read(map, directory)).orElse(Map.of());
        PhaseReader phaseReader = new PhaseReader(templates, membersKnown, isSystem());
        Map<Phase, PhaseSpec> phases = phaseReader.read(required("phases"));
        Clustering clustering = ClusterReader.clustering(root, templates, membersKnown);
        Recipe recipe = new Recipe(
                name(),
                digest(text, texts),
                source,
                root.get("about").map(YamlNode::string).orElse(""),
                versioning(version),
                UpgradeReader.read(root),
                root.get("downgrade").map(UpgradeReader::downgrade).orElse(DowngradeRule.NEVER),
                NotesReader.read(root.get("notes")),
                clustering,
                ClusterReader.availability(root, templates, membersKnown),
                parameters(),
                execution(texts, directory),
                new MonitoringReader(templates, membersKnown).read(root, clustering.roles(), phases),
                new InstallationReader(templates, membersKnown).read(root),
                root.has("configuration") ? withCheck(phases) : phases,
                root.get("rollback").map(phaseReader::readRollback).orElse(Map.of()),
                root.get("modules").map(new ModulesReader(templates, membersKnown)::read));
        RecipeRules.check(recipe, root, templates.used());
        if (root.problems().isEmpty()) {
            declared.ifPresent(map -> ParameterReader.refuseUnused(map, templates.used()));
            scripts.ifPresent(map -> ScriptReader.refuseUnused(map, templates.used()));
        }
        return recipe;
    }

    private String digest(String text, Map<String, String> scriptTexts) {
        byte[] whole = ScriptReader.inline(text, root, scriptTexts).getBytes(StandardCharsets.UTF_8);
        if (whole.length > RecipeLoader.MAX_BYTES) {
            scripts.ifPresent(map -> map.problem("the recipe and its scripts together are larger than 1 MB"));
        }
        return Digest.sha256(whole);
    }

    private Versioning versioning(YamlMap version) {
        version.allowOnly("scheme", "series", "detect", "data");
        version.get("scheme").ifPresent(n -> n.oneOf("dotted"));
        int seriesParts =
                version.get("series").map(n -> n.integer(1, MAX_SERIES)).orElse(DEFAULT_SERIES);
        QueryReader queries = new QueryReader(templates);
        return new Versioning(
                seriesParts,
                queries.capture(version.require("detect"), "version"),
                version.get("data").map(n -> queries.capture(n, "version")),
                PathReader.read(required("path"), seriesParts));
    }

    private Execution execution(Map<String, String> scriptTexts, ScriptReader.Directory directory) {
        Map<String, String> own =
                root.get("environment").map(templates::variables).orElse(Map.of());
        Optional<YamlNode> compose = root.get("compose");
        return new Execution(
                compose.map(section -> new ComposeReader(templates).environment(section, own))
                        .orElse(own),
                root.get("user")
                        .map(templates.in(TemplateCheck.Scope.USER)::word)
                        .orElse(""),
                compose.isPresent() ? ScriptReader.withCompose(scriptTexts, directory) : scriptTexts);
    }

    /** Every node validates its configuration in the phase {@code check}, before any is changed. */
    private static Map<Phase, PhaseSpec> withCheck(Map<Phase, PhaseSpec> phases) {
        Map<Phase, PhaseSpec> all = new EnumMap<>(Map.of(Phase.CHECK, PhaseSpec.empty(Phase.CHECK)));
        all.putAll(phases);
        return Collections.unmodifiableMap(all);
    }

    private Map<String, Parameter> parameters() {
        Map<String, Parameter> all = new LinkedHashMap<>(
                declared.map(map -> ParameterReader.read(map, templates)).orElse(Map.of()));
        if (root.has("roles")) {
            templates.used().add(NodeRole.PARAMETER);
            all.putIfAbsent(
                    NodeRole.PARAMETER, new Parameter(NodeRole.PARAMETER, Optional.of(""), "The node's role.", false));
        }
        return Collections.unmodifiableMap(all);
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
}
