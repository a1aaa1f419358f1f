package dev.rota.coordinator.app.recovery;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.config.CopiesReader;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.coordinator.domain.data.CopyPolicy;
import dev.rota.input.YamlFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of a configuration that backup and recovery need. Unlike the full configuration, it can be read before the
 * files that it names exist.
 *
 * @param file the configuration file, absolute
 * @param peers the peer addresses of the other coordinators, by name
 * @param references the TLS files, recipes and secret files that it names
 * @param copies the repositories of the nodes
 */
record ConfigOutline(
        Path file,
        String name,
        Path data,
        SortedMap<String, String> peers,
        List<Reference> references,
        CopyPolicy.Table copies) {
    /** A named path; {@code relative} if it moves with the configuration file. */
    record Reference(String written, Path path, boolean relative) {}

    static ConfigOutline load(Path file) {
        return of(file, YamlFiles.read(file));
    }

    static ConfigOutline of(Path location, YamlNode root) {
        Path file = location.toAbsolutePath().normalize();
        Path base = file.resolveSibling("");
        YamlMap map = root.map();
        String name = map.require("name").word();
        Path data = YamlFiles.path(base, map.require("data"));
        SortedMap<String, String> peers = new TreeMap<>();
        MemberDirectory.stored(data)
                .forEach(member -> peers.put(member.name(), member.peer().toString()));
        for (YamlNode node : map.get("coordinators").map(YamlNode::list).orElse(List.of())) {
            YamlMap member = node.map();
            peers.put(member.require("name").word(), member.require("peer").word());
        }
        peers.remove(name);
        List<Reference> references = new ArrayList<>();
        map.get("recipes").ifPresent(node -> references.add(reference(base, node)));
        map.get("tls")
                .map(YamlNode::map)
                .ifPresent(tls -> tls.keys().forEach(key -> references.add(reference(base, tls.require(key)))));
        collectSecrets(base, root, references);
        CopyPolicy.Table copies = CopiesReader.read(map);
        root.problems().throwIfAny();
        return new ConfigOutline(file, name, data, peers, List.copyOf(references), copies);
    }

    /** This outline with the coordinators that a backup had learned. */
    ConfigOutline with(List<CoordinatorConfig.Member> learned) {
        SortedMap<String, String> all = new TreeMap<>(peers);
        learned.stream()
                .filter(member -> !member.name().equals(name))
                .forEach(member -> all.putIfAbsent(member.name(), member.peer().toString()));
        return new ConfigOutline(file, name, data, all, references, copies);
    }

    /** The directory against which relative paths are resolved. */
    Path directory() {
        return file.resolveSibling("");
    }

    /** Finds values of the form {@code {file: PATH}}. A map of headers can have that form too, and names no file. */
    private static void collectSecrets(Path base, YamlNode node, List<Reference> references) {
        if (node.isList()) {
            node.list().forEach(item -> collectSecrets(base, item, references));
        } else if (node.isMap()) {
            YamlMap map = node.map();
            if (map.keys().equals(List.of("file")) && map.require("file").isScalar()) {
                Reference secret = reference(base, map.require("file"));
                if (!Files.notExists(secret.path())) {
                    references.add(secret);
                }
            } else {
                map.keys().forEach(key -> map.get(key).ifPresent(value -> collectSecrets(base, value, references)));
            }
        }
    }

    private static Reference reference(Path base, YamlNode node) {
        Path path = YamlFiles.path(base, node);
        return new Reference(node.word(), path, !node.word().startsWith("/") && path.startsWith(base));
    }
}
