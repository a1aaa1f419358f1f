package dev.rota.contract.loader;

import dev.rota.contract.loader.action.PhaseReader;
import dev.rota.contract.loader.action.QueryReader;
import dev.rota.contract.loader.action.RequestReader;
import dev.rota.contract.loader.action.TemplateCheck;
import dev.rota.contract.recipe.Configuration;
import dev.rota.contract.recipe.Installation;
import dev.rota.contract.recipe.Publication;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads the keys of {@link Installation}. */
final class InstallationReader {
    private final TemplateCheck templates;
    private final RequestReader requests;
    private final PhaseReader phases;

    InstallationReader(TemplateCheck templates, boolean membersKnown) {
        this.templates = templates;
        this.requests = new RequestReader(templates);
        this.phases = new PhaseReader(templates, membersKnown, false);
    }

    Installation read(YamlMap root) {
        QueryReader queries = new QueryReader(templates);
        return new Installation(
                templates.path(RecipeReader.required(root, "installed")),
                root.get("discover").map(n -> queries.each(n, "name", "value")),
                root.get("survey").map(n -> queries.each(n, "name", "value")),
                root.get("hot_fixes").map(n -> queries.each(n, "name", "digest", "place")),
                root.get("sql").map(phases::readSql),
                root.get("merge").map(requests::command),
                root.get("secrets").map(n -> n.list(this::secretFile)).orElse(List.of()),
                root.get("rehearsal").map(phases::readRehearsal),
                root.get("releases")
                        .map(n -> PublicationReader.read(n.map(), templates))
                        .orElse(Publication.NONE),
                root.get("configuration").map(this::configuration),
                root.get("setup").map(this::setup).orElse(Installation.Setup.NONE));
    }

    private Installation.Setup setup(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("list", "prepare", "start_restores");
        return new Installation.Setup(
                map.get("list").map(requests::command),
                map.get("prepare").map(requests::command),
                map.get("start_restores").map(YamlNode::bool).orElse(false));
    }

    private Installation.SecretFile secretFile(YamlNode node) {
        YamlMap map = node.map();
        map.allowOnly("file", "each");
        return new Installation.SecretFile(
                templates.path(map.require("file")),
                map.get("each").map(n -> templates.pattern(n, "value")).orElse("^(?<value>.+)$"));
    }

    private Configuration configuration(YamlNode node) {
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
                map.get("list").map(n -> requests.command(n)),
                map.get("user").map(templates::word).orElse(""),
                map.get("rewrites")
                        .filter(n -> !n.is("false"))
                        .map(n -> n.is("true") ? Configuration.NO_LINE : templates.pattern(n)),
                map.get("validate")
                        .map(n -> new RequestReader(templates.in(TemplateCheck.Scope.VALIDATION)).command(n)),
                map.get("status").map(n -> requests.command(n)),
                map.get("reload").map(phases::readReload),
                map.get("restart_master").map(phases::readReload),
                map.get("when").map(templates::matches).orElse(Map.of()));
    }
}
