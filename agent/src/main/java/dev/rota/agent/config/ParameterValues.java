package dev.rota.agent.config;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.input.InputFiles;
import dev.rota.input.YamlFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The configured values of a recipe's parameters: inline, {@code {file: PATH}} or {@code {env: NAME}}. Errors never quote a value. */
final class ParameterValues {
    private static final int MAX_BYTES = 64 * 1024;

    /** The group may read: systemd and Kubernetes hand credentials to a service that way. */
    private static final Set<PosixFilePermission> WIDEST_MODE = PosixFilePermissions.fromString("rwxr-x---");

    private final Path base;
    private final Map<String, YamlNode> written = new LinkedHashMap<>();
    private final Map<String, String> values = new LinkedHashMap<>();

    /** Reads a section of the configuration; paths are relative to {@code base}. */
    ParameterValues(Optional<YamlNode> section, Path base) {
        this.base = base;
        section.map(YamlNode::map).ifPresent(map -> map.keys().forEach(name -> written.put(name, map.require(name))));
        written.forEach((name, node) -> values.put(name, node.isMap() ? reference(node.map()) : node.string()));
    }

    Map<String, String> values() {
        return values;
    }

    /** The recipe with the parameters marked as secret whose values come from a file or the environment. */
    Recipe mark(Recipe recipe) {
        return recipe.withSecrets(written.entrySet().stream()
                .filter(entry -> entry.getValue().isMap())
                .map(Map.Entry::getKey)
                .toList());
    }

    /** The recipe's secret parameters whose values are inline in the configuration file. */
    List<String> inlineSecrets(Recipe recipe) {
        return recipe.secretParameters().stream()
                .filter(name -> Optional.ofNullable(written.get(name))
                        .filter(value -> value.isScalar() && !value.is(""))
                        .isPresent())
                .toList();
    }

    private String reference(YamlMap map) {
        if (map.keys().equals(List.of("file"))) {
            return file(map.require("file"));
        }
        if (map.keys().equals(List.of("env"))) {
            return variable(map.require("env"));
        }
        map.problem("expected text, {file: PATH} or {env: NAME}; quote a value that starts with {");
        return "";
    }

    private static String variable(YamlNode node) {
        String name = node.string();
        if (!name.matches("[A-Za-z_][A-Za-z0-9_]*")) {
            node.problem("expected the name of an environment variable, without $");
            return "";
        }
        String value = System.getenv(name);
        if (value == null) {
            node.problem("the environment variable " + name + " is not set");
            return "";
        }
        return trimmed(node, value, "the environment variable " + name);
    }

    private String file(YamlNode node) {
        Path file = YamlFiles.path(base, node);
        try {
            String text = InputFiles.text(file, MAX_BYTES);
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (!WIDEST_MODE.containsAll(mode)) {
                node.problem(file + " holds a secret and is accessible to other users ("
                        + PosixFilePermissions.toString(mode) + "); run: chmod 600 " + file);
            }
            return trimmed(node, text, file.toString());
        } catch (IOException e) {
            node.problem(String.valueOf(e.getMessage()));
            return "";
        }
    }

    private static String trimmed(YamlNode node, String text, String source) {
        String value = text.replaceAll("\r\n?", "\n").strip();
        if (value.isEmpty()) {
            node.problem(source + " is empty");
        } else if (value.chars().anyMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t')) {
            node.problem(source + " has a control character; expected plain UTF-8 text");
        }
        return value;
    }
}
