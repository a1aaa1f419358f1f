package dev.rota.coordinator.config;

import dev.rota.contract.text.Digest;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.enrollment.YamlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** The part of the configuration that must be the same on all coordinators, because the leader's applies. */
public final class SharedSettings {
    /** The keys that a new coordinator never takes over. */
    public static final Set<String> OWN = Set.of("name", "data", "listen", "tls", "coordinators");
    /** The keys that it takes over if they suit its host. */
    public static final Set<String> LISTENERS = Set.of("web", "metrics");

    private SharedSettings() {}

    /** A digest for each key. It ignores comments, layout, the order of keys, and the paths of secrets and recipes. */
    static Map<String, String> digests(YamlMap root, Function<YamlNode, Path> paths) {
        Map<String, String> digests = new TreeMap<>();
        for (String key : root.keys()) {
            if (!OWN.contains(key) && !LISTENERS.contains(key)) {
                YamlNode value = root.require(key);
                digests.put(key, Digest.sha256(key.equals("recipes") ? recipes(paths.apply(value)) : canonical(value)));
            }
        }
        return digests;
    }

    private static String canonical(YamlNode node) {
        if (node.isList()) {
            return node.list(SharedSettings::canonical).toString();
        }
        if (!node.isMap()) {
            return YamlText.quoted(node.string());
        }
        YamlMap map = node.map();
        Map<String, String> sorted = new TreeMap<>();
        map.keys()
                .forEach(key -> sorted.put(
                        key, map.get(key).map(SharedSettings::canonical).orElse("")));
        return map.keys().equals(List.of("file")) ? "file" : sorted.toString();
    }

    private static String recipes(Path directory) {
        try {
            StringBuilder listing = new StringBuilder();
            for (Path file : tree(directory)) {
                if (Files.isRegularFile(file)) {
                    listing.append(directory.relativize(file))
                            .append(' ')
                            .append(Digest.sha256(Files.readAllBytes(file)))
                            .append('\n');
                }
            }
            return listing.toString();
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** A file, or a directory and its content, in order and without hidden files. */
    public static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(file -> !("/" + root.relativize(file)).contains("/."))
                    .sorted()
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** A configuration without some of its top-level keys. The comments and the layout of the rest stay. */
    public static String without(String text, Set<String> keys) {
        YamlMap map = YamlDocument.parse(text, "").map();
        if (!map.keys().stream().allMatch(key -> map.at(key).endsWith(":1"))) {
            return without(inBlockStyle(text), keys);
        }
        Map<String, String> keyAt = new HashMap<>();
        map.keys().forEach(key -> keyAt.put(map.at(key), key));

        StringBuilder kept = new StringBuilder();
        boolean removing = false;
        int number = 0;
        for (String line : text.lines().toList()) {
            String key = keyAt.get(":" + ++number + ":1");
            removing = key == null ? removing : keys.contains(key);
            boolean marker = line.matches("(---|\\.\\.\\.)(\\s.*)?|%.*");
            if (!marker && (!removing || line.startsWith("#"))) {
                kept.append(line).append('\n');
            }
        }
        return kept.toString();
    }

    /** For a file that is indented as a whole, or written as JSON. */
    private static String inBlockStyle(String text) {
        Object content = new Load(LoadSettings.builder().build()).loadFromString(text);
        return new Dump(DumpSettings.builder()
                        .setDefaultFlowStyle(FlowStyle.BLOCK)
                        .build())
                .dumpToString(content);
    }
}
