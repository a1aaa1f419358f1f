package dev.rota.contract;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A recipe's section {@code configuration}: the files that the product reads, and how a change of them takes effect.
 *
 * @param listed templates of lines such as {@code list} prints
 * @param user template of the user that the product reads the files as; empty for the recipe's
 * @param rewrites matches the lines that the product maintains itself; present if it writes to its files at all
 * @param status prints what is in effect
 * @param when as in {@link Recipe.Action}
 */
public record Configuration(
        List<String> listed,
        Optional<Work.Run> list,
        String user,
        Optional<String> rewrites,
        Optional<Work.Run> validate,
        Optional<Work.Run> status,
        Optional<Recipe.PhaseSpec> reload,
        Optional<Recipe.PhaseSpec> restartMaster,
        Map<String, String> when) {
    private static final String NO_LINE = "(?!)";

    /** Whether the section applies with these values; a missing value counts as empty. */
    public boolean appliesTo(Map<String, String> values) {
        return Recipe.matches(when, values);
    }

    /** Whether the product's own changes of its files look like edits. */
    public boolean rewritesAnyLine() {
        return rewrites.equals(Optional.of(NO_LINE));
    }

    /** The definition of a phase of a reconfiguration. Even without actions, the agent validates, restores or compares the files in it. */
    Optional<Recipe.PhaseSpec> phase(Recipe recipe, Activation activation, Phase phase, boolean back) {
        if (phase == Phase.RELOAD) {
            return Optional.of((activation == Activation.MASTER_FIRST ? restartMaster : reload).orElse(empty(phase)));
        } else if (phase != Phase.CHECK && phase != Phase.VERIFY) {
            return recipe.phase(phase, back);
        }
        return Optional.of(recipe.phase(phase, back)
                .filter(own -> activation != Activation.RELOAD)
                .orElse(empty(phase)));
    }

    static Recipe.PhaseSpec empty(Phase phase) {
        return new Recipe.PhaseSpec(
                phase,
                Recipe.On.SELF,
                false,
                false,
                Recipe.PhaseSpec.DEFAULT_WITHIN,
                Optional.of(Duration.ofMillis(100)),
                List.of(),
                List.of());
    }

    static Configuration read(YamlNode node, TemplateCheck templates, PhaseReader phases) {
        YamlMap map = node.map();
        map.allowOnly(
                "files",
                "startup_files",
                "certificates",
                "endpoints",
                "list",
                "user",
                "rewrites",
                "validate",
                "status",
                "reload",
                "restart_master",
                "when");
        List<String> listed = new ArrayList<>();
        for (String kind : List.of("file", "startup_file")) {
            map.get(kind + "s").map(templates::paths).orElse(List.of()).forEach(path -> listed.add(kind + "=" + path));
        }
        map.get("certificates")
                .map(templates::paths)
                .ifPresent(paths -> listed.add("certificate=" + String.join("|", paths)));
        if (listed.isEmpty() && !map.has("list")) {
            map.problem("expected 'files', 'startup_files', 'certificates' or 'list'");
        }
        map.get("endpoints").ifPresent(all -> listed.addAll(all.list(n -> "endpoint=" + templates.address(n))));
        if (map.has("endpoints") && !map.has("certificates") && !map.has("list")) {
            map.problems().add(map.at("endpoints"), "'endpoints' needs the 'certificates' that they serve");
        }
        return new Configuration(
                List.copyOf(listed),
                map.get("list").map(n -> command(n, templates)),
                map.get("user").map(templates::word).orElse(""),
                map.get("rewrites").filter(n -> !n.is("false")).map(n -> n.is("true") ? NO_LINE : templates.pattern(n)),
                map.get("validate").map(n -> command(n, templates.in(TemplateCheck.Scope.VALIDATION))),
                map.get("status").map(n -> command(n, templates)),
                map.get("reload").map(phases::readReload),
                map.get("restart_master").map(phases::readReload),
                map.get("when").map(templates::matches).orElse(Map.of()));
    }

    private static Work.Run command(YamlNode node, TemplateCheck templates) {
        YamlMap map = node.map();
        map.allowOnly(
                RequestReader.concat(List.of("run"), RequestReader.RUN_KEYS).toArray(String[]::new));
        return new RequestReader(templates).run(map);
    }
}
