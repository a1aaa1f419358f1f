package dev.rota.input;

import dev.rota.contract.yaml.ConfigException;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlNode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Reads configuration files and scripts, and the paths in them. */
public final class YamlFiles {
    private static final int MAX_BYTES = 4 << 20;

    private YamlFiles() {}

    /**
     * Parses a file of at most 4 MB.
     *
     * @throws ConfigException if it is unreadable, too large or not YAML
     */
    public static YamlNode read(Path file) {
        try {
            return YamlDocument.parse(InputFiles.text(file, MAX_BYTES), file.toString());
        } catch (FileSystemException e) {
            throw new ConfigException(file + ":1:1", String.valueOf(e.getReason()), e);
        }
    }

    /** Reads a path as {@link UserPaths#resolve} does. An invalid one is recorded as a problem and reads as {@code base}. */
    public static Path path(Path base, YamlNode node) {
        String text = node.word();
        if (text.matches("~|null|Null|NULL") && !Files.exists(base.resolve(text))) {
            node.problem("'" + text + "' means no value in YAML; write a path, or remove the key");
            return base;
        }
        try {
            return UserPaths.resolve(base, text).normalize();
        } catch (InvalidPathException e) {
            node.problem(String.valueOf(e.getMessage()));
            return base;
        }
    }
}
