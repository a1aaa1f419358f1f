package dev.rota.contract.loader;

import dev.rota.contract.loader.action.RequestReader;
import dev.rota.contract.loader.action.TemplateCheck;
import dev.rota.contract.recipe.Publication;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the section {@code releases}. */
final class PublicationReader {
    private static final List<String> OF_VERSION = List.of("version", "major", "minor");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$?\\{([^}]*)}");

    private PublicationReader() {}

    static Publication read(YamlMap map, TemplateCheck templates) {
        map.allowOnly("sources", "notes", "current");
        return new Publication(
                map.get("sources")
                        .map(list -> list.list(n -> source(n.map(), templates)))
                        .orElse(List.of()),
                map.get("notes").map(list -> list.list(n -> url(n, pattern(n)))).orElse(List.of()),
                map.get("current").map(n -> url(n, n.word())).orElse(""));
    }

    private static Publication.Source source(YamlMap map, TemplateCheck templates) {
        map.allowOnly("when", "github", "file", "checksum", "signature");
        YamlNode github = map.require("github");
        if (!github.word().matches("[\\w-]+/[\\w.-]+")) {
            github.problem("expected OWNER/REPOSITORY");
        }
        return new Publication.Source(
                map.get("when").map(templates::matches).orElse(Map.of()),
                github.word(),
                pattern(map.require("file"), "arch"),
                map.get("checksum").map(n -> pattern(n, "file")).orElse(""),
                map.get("signature")
                        .map(n -> n.isList() ? n.list(place -> pattern(place, "file")) : List.of(pattern(n, "file")))
                        .orElse(List.of()));
    }

    private static String url(YamlNode node, String url) {
        if (!url.matches("https?://[^/{\\s]+/\\S*[^/\\s]")) {
            node.problem("expected the http or https URL of a file");
        }
        return url;
    }

    private static String pattern(YamlNode node, String... more) {
        List<String> known = RequestReader.concat(OF_VERSION, List.of(more));
        String text = node.word();
        PLACEHOLDER
                .matcher(text)
                .results()
                .filter(m -> m.group().startsWith("$") || !known.contains(m.group(1)))
                .forEach(m -> node.problem(
                        "unknown placeholder " + m.group() + "; allowed: {" + String.join("}, {", known) + "}"));
        return text;
    }
}
