package dev.rota.agent.app;

import static dev.rota.enrollment.YamlText.quoted;

import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.Settings;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.enrollment.EnrollmentException;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.YamlText;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The configuration that {@code join} writes. */
record ConfigDraft(
        String node,
        List<String> coordinators,
        Path data,
        Path tls,
        String recipe,
        Optional<Path> recipes,
        Map<String, String> parameters) {

    ConfigDraft withRecipe(String name) {
        return new ConfigDraft(node, coordinators, data, tls, name, recipes, parameters);
    }

    ConfigDraft withParameter(String name, String value) {
        Map<String, String> all = new LinkedHashMap<>(parameters);
        all.put(name, value);
        return new ConfigDraft(node, coordinators, data, tls, recipe, recipes, all);
    }

    ConfigDraft withData(Path directory) {
        return new ConfigDraft(node, coordinators, directory, tls, recipe, recipes, parameters);
    }

    ConfigDraft joined(String name, List<String> all) {
        return new ConfigDraft(name, all, data, tls, recipe, recipes, parameters);
    }

    /** Validates everything but the certificate, through a file in a scratch directory. */
    Settings load(Path scratch) throws IOException {
        Path file = scratch.resolve("agent.yaml");
        DurableFiles.replace(file, yaml(), "rw-------");
        try {
            return SettingsLoader.load(file, HostChecks.withoutTls());
        } catch (ConfigException e) {
            String problems =
                    String.valueOf(e.getMessage()).replaceAll(Pattern.quote(file.toString()) + ":\\d+:\\d+: ", "");
            throw new EnrollmentException(EnrollmentException.Reason.INVALID, problems, e);
        }
    }

    String yaml() {
        IdentityFiles files = IdentityFiles.in(tls);
        StringBuilder text = new StringBuilder("""
                node: %s
                coordinators: [%s]
                data: %s
                tls:
                  ca: %s
                  cert: %s
                  key: %s
                recipe: %s
                """.formatted(
                        quoted(node),
                        coordinators.stream().map(YamlText::quoted).collect(Collectors.joining(", ")),
                        quoted(data),
                        quoted(files.ca()),
                        quoted(files.certificate()),
                        quoted(files.key()),
                        quoted(recipe)));
        recipes.ifPresent(
                directory -> text.append("recipes: ").append(quoted(directory)).append('\n'));
        if (!parameters.isEmpty()) {
            text.append("parameters:\n");
            parameters.forEach((name, value) -> text.append("  " + quoted(name) + ": " + quoted(value) + "\n"));
        }
        return text.toString();
    }
}
