package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlMap;
import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.security.PrivateFiles;
import dev.rota.input.InputFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/** Reads a secret given inline or as {@code {file: PATH}}. The file must be readable only by its owner. */
final class SecretReader {
    private static final int MAX_BYTES = 8 << 10;

    private final Function<YamlNode, Path> path;

    /** {@code path} resolves a path in the configuration file. */
    SecretReader(Function<YamlNode, Path> path) {
        this.path = path;
    }

    /** Reads a single-line secret. After an error it returns an empty string, and the message never shows a file's contents. */
    String line(YamlNode node) {
        String text = text(node);
        if (text.chars().anyMatch(Character::isISOControl)) {
            node.problem("expected a single line of text");
            return "";
        }
        return text;
    }

    /** Reads a secret that may have several lines. */
    String text(YamlNode node) {
        if (!node.isMap()) {
            return node.word();
        }
        YamlMap map = node.map();
        map.allowOnly("file");
        YamlNode file = map.require("file");
        if (file.word().isEmpty()) {
            return "";
        }
        Path from = path.apply(file);
        try {
            PrivateFiles.requirePrivate(from);
            String text = InputFiles.text(from, MAX_BYTES).strip();
            if (text.isEmpty()) {
                file.problem(from + " is empty");
            }
            return text;
        } catch (IOException e) {
            file.problem("the file cannot be used: " + e.getMessage());
            return "";
        }
    }
}
