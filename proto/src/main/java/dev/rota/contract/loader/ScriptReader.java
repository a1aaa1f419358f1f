package dev.rota.contract.loader;

import dev.rota.contract.recipe.Compose;
import dev.rota.contract.template.Values;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a recipe's {@code scripts} section, in which each script is inline text or {@code {file: PATH}}. */
final class ScriptReader {
    private static final String SECTION = "scripts";

    /** What a YAML block scalar cannot hold. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("[\\p{Cc}\\x{2028}\\x{2029}\\x{FEFF}\\x{FFFE}\\x{FFFF}&&[^\\t\\n]]");

    private static final String COMPOSE_SCRIPT =
            Recipes.resource("lib/replace.sh") + Recipes.resource("lib/compose.sh");

    private ScriptReader() {}

    /** The files beside a recipe. */
    interface Directory {
        /** The text at a relative path. The exception's message is shown to the operator. */
        String read(String path) throws IOException;

        /** The Compose script of a released revision. All other recipes get the current one. */
        default Optional<String> composeScript() {
            return Optional.empty();
        }
    }

    /** Name to text. No values are substituted: a script gets them as arguments. */
    static Map<String, String> read(YamlMap map, Directory directory) {
        Map<String, String> scripts = new LinkedHashMap<>();
        for (String name : map.keys()) {
            if (!name.matches("[a-z][a-z0-9_-]{0,31}")) {
                map.problems()
                        .add(
                                map.at(name),
                                "'" + name
                                        + "' is not a valid script name: lower-case letters, digits, _ and -, at most 32");
            }
            YamlNode script = map.require(name);
            scripts.put(name, script.isMap() ? file(script.map(), directory) : script.word());
        }
        if (hasFiles(map)) {
            scripts.forEach((name, text) -> refuseUnprintable(map, name, text));
        }
        return Collections.unmodifiableMap(scripts);
    }

    /** The recipe's own scripts, and the bundled one. */
    static Map<String, String> withCompose(Map<String, String> own, Directory directory) {
        Map<String, String> all = new LinkedHashMap<>(own);
        all.put(Compose.SCRIPT, directory.composeScript().orElse(COMPOSE_SCRIPT));
        return all;
    }

    private static String file(YamlMap reference, Directory directory) {
        reference.allowOnly("file");
        YamlNode node = reference.require("file");
        String path = node.word();
        if (path.isEmpty()) {
            return "";
        }
        try {
            // YAML does the same to an inline script, and a shell accepts neither a byte order mark nor CRLF.
            String text = directory.read(path).replaceFirst("^\\x{FEFF}", "").replaceAll("\r\n?", "\n");
            if (text.isBlank()) {
                node.problem("script file '" + path + "': the file is empty");
            }
            return text;
        } catch (IOException e) {
            node.problem("script file '" + path + "': " + e.getMessage());
            return "";
        }
    }

    private static void refuseUnprintable(YamlMap map, String name, String text) {
        Matcher found = UNPRINTABLE.matcher(text);
        if (found.find()) {
            long line = text.substring(0, found.end()).lines().count();
            map.require(name)
                    .problem(String.format(
                            "script '%s' has the control character U+%04X in line %s; a script must be plain UTF-8 text",
                            name, text.codePointAt(found.start()), line));
        }
    }

    private static boolean hasFiles(YamlMap section) {
        return section.keys().stream().anyMatch(name -> section.require(name).isMap());
    }

    /**
     * The recipe as one self-contained text; unchanged if it names no files. Digests are taken of this text and stored in plans, so its
     * layout must never change.
     */
    static String inline(String text, YamlMap root, Map<String, String> scripts) {
        if (scripts.isEmpty()
                || !root.has(SECTION)
                || !hasFiles(root.require(SECTION).map())) {
            return text;
        }
        if (!root.at(SECTION).endsWith(":1")
                || !root.at().equals(root.at(root.keys().get(0)))) {
            root.problems()
                    .add(root.at(SECTION), "with script files, top-level keys must not be indented or in braces");
            return text;
        }
        List<String> lines = text.lines().toList();
        int next = root.keys().indexOf(SECTION) + 1;
        int end = next < root.keys().size() ? lineIndex(root, root.keys().get(next)) : lines.size();
        while (lines.get(end - 1).startsWith("#")) {
            end--;
        }
        StringBuilder whole = new StringBuilder();
        lines.subList(0, lineIndex(root, SECTION))
                .forEach(line -> whole.append(line).append('\n'));
        whole.append(SECTION).append(":\n");
        for (String name : root.require(SECTION).map().keys()) {
            whole.append("  ").append(name).append(": ").append(block(scripts.getOrDefault(name, "")));
        }
        lines.subList(end, lines.size()).forEach(line -> whole.append(line).append('\n'));
        return whole.toString();
    }

    private static int lineIndex(YamlMap map, String key) {
        return Integer.parseInt(map.at(key).replaceFirst("(?s).*:(\\d+):\\d+", "$1")) - 1;
    }

    /** A literal block scalar with exactly this value. */
    private static String block(String script) {
        String indentation = script.equals(script.stripLeading()) ? "" : "2";
        String chomping = script.endsWith("\n\n") ? "+" : script.endsWith("\n") ? "" : "-";
        StringBuilder block = new StringBuilder("|" + indentation + chomping + "\n");
        script.lines()
                .forEach(line ->
                        block.append(line.isEmpty() ? "" : "    ").append(line).append('\n'));
        return block.toString();
    }

    /** Reports each script that no template uses. Meaningful only if all templates were read. */
    static void refuseUnused(YamlMap map, Set<String> used) {
        for (String name : map.keys()) {
            if (!used.contains(Values.script(name))) {
                map.problems().add(map.at(name), "script '" + name + "' is never used: ${" + Values.script(name) + "}");
            }
        }
    }
}
