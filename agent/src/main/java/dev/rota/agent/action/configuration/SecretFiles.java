package dev.rota.agent.action.configuration;

import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.contract.recipe.Installation;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.input.EncodedText;
import dev.rota.input.InputFiles;
import dev.rota.secret.Redactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the product's own secrets from the files that a recipe lists under {@code secrets}. */
public final class SecretFiles {
    private static final Logger LOG = LoggerFactory.getLogger(SecretFiles.class);
    private static final int MAX_BYTES = 1024 * 1024;
    private static final int MAX_PER_FILE = 100;
    private static final int MIN_LENGTH = 6;

    private SecretFiles() {}

    /** The secrets that the files hold now. */
    public static List<String> read(Recipe recipe, TemplateExpander values) {
        List<String> secrets = new ArrayList<>();
        for (Installation.SecretFile file : recipe.installation().secrets()) {
            Matcher found = Pattern.compile(values.pattern(file.pattern()), Pattern.MULTILINE)
                    .matcher(text(values.text(file.path())));
            for (int count = 0; count < MAX_PER_FILE && found.find(); count++) {
                String secret = found.group("value");
                if (secret != null && !isCommon(secret, values)) {
                    secrets.add(secret);
                }
            }
        }
        return secrets;
    }

    /** Masking a password that is also part of a name or a path would garble those, and thereby give it away. */
    private static boolean isCommon(String secret, TemplateExpander values) {
        return secret.length() < MIN_LENGTH
                || values.asMap().getOrDefault(Values.NODE_MEMBER, "").contains(secret)
                || values.asMap().values().stream()
                        .filter(value -> value.startsWith("/") || !Redactor.isDistinctive(secret))
                        .anyMatch(value -> value.contains(secret));
    }

    /** Empty if the file is absent or unreadable: a recipe lists the files of all kinds of installation. */
    private static String text(String name) {
        try {
            Path file = Path.of(name);
            return Files.isRegularFile(file)
                    ? EncodedText.of(InputFiles.bytes(file, MAX_BYTES)).decodeLeniently()
                    : "";
        } catch (IOException | InvalidPathException e) {
            LOG.debug("cannot look for secrets in {}", name, e);
            return "";
        }
    }
}
