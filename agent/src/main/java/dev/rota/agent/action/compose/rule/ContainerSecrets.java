package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.agent.action.compose.model.ServiceConfig;
import dev.rota.secret.Redactor;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the secrets that a project gives its containers: in variables, in commands, and as files. */
public final class ContainerSecrets {
    private static final int MIN_LENGTH = 6;
    private static final String KEYWORD =
            "(?i)(?:pass(?:word|wd|phrase)?|pwd?|secret|token|key|salt|credential|cookie|auth|dsn|webhook(?:_url)?)s?";
    private static final Pattern NAMES_SECRET = Pattern.compile(KEYWORD + "[_\\d]*$");
    private static final Pattern MENTIONS_SECRET = Pattern.compile(KEYWORD + "(?![a-z])");
    private static final Pattern NAMES_PLACE = Pattern.compile("(?i)(?:file|path|dir|url|uri|host|version)$");
    private static final Pattern URL_PASSWORD = Pattern.compile("://[^\\s/:]*:([^\\s/]+)@");

    /** As in a connection string, a query or an option. */
    private static final Pattern SETTING =
            Pattern.compile("(?i)(?:pass(?:word|wd)?|pwd|secret|token|key)=[\"']?([^&;\\s\"']+)");

    private static final Pattern OPTION =
            Pattern.compile("(?i)--[\\w-]*(?:pass(?:word)?|secret|token|auth) +[\"']?([^\\s\"'-][^\\s\"']*)");

    /** What Rota's messages say of the project. Masking a password that is part of it would garble them, and thereby give it away. */
    private final String names;

    private final List<String> found = new ArrayList<>();

    private ContainerSecrets(Stream<String> names) {
        this.names = String.join("\n", names.toList());
    }

    /** {@code content} reads a file of the host, and is empty for anything but a small regular file. */
    public static List<String> of(List<Container> project, Function<Path, String> content) {
        ContainerSecrets secrets = new ContainerSecrets(project.stream()
                .flatMap(container -> Stream.concat(
                        Stream.of(container.name(), container.service(), container.reference()),
                        container.mounts().stream().flatMap(mount -> Stream.of(mount.path(), mount.source())))));
        for (Container container : project) {
            secrets.inSettings(container.environment(), container.startCommand());
            for (Container.Attachment mount : container.mounts()) {
                boolean isNamedAsSecret = container.environment().entrySet().stream()
                        .anyMatch(variable -> variable.getValue().equals(mount.path())
                                && MENTIONS_SECRET.matcher(variable.getKey()).find());
                if (isNamedAsSecret || mount.path().startsWith("/run/secrets/")) {
                    secrets.add(content.apply(Path.of(mount.source())));
                }
            }
        }
        return secrets.found;
    }

    /** Those that the next containers will get. {@code variables} is the text of the files from which Compose reads variables. */
    public static List<String> of(ProjectConfig config, String variables, Function<Path, String> content) {
        ContainerSecrets secrets = new ContainerSecrets(Stream.concat(
                Stream.of(config.name()),
                config.services().stream()
                        .flatMap(service -> Stream.concat(
                                Stream.of(service.name(), service.image()), service.mountPaths().stream()))));
        for (ServiceConfig service : config.services()) {
            secrets.inSettings(service.environment(), service.command());
        }
        config.secretSources("file").forEach(file -> secrets.add(content.apply(Path.of(file))));
        for (String name : config.secretSources("environment")) {
            Pattern.compile("(?m)^\\s*(?:export +)?" + Pattern.quote(name) + " *= *([\"']?)(.+?)\\1(?: +#.*|\\s*)$")
                    .matcher(variables)
                    .results()
                    .forEach(match -> secrets.add(match.group(2)));
        }
        return secrets.found;
    }

    private void inSettings(Map<String, String> variables, List<String> command) {
        variables.forEach((name, value) -> {
            boolean mayBeSecret = MENTIONS_SECRET.matcher(name).find() && Redactor.isDistinctive(value);
            if (NAMES_SECRET.matcher(name).find() ? !isWorkingDirectory(name) : mayBeSecret && !namesPlace(name)) {
                add(value);
            }
            inText(value);
        });
        inText(String.join(" ", command));
    }

    private static boolean isWorkingDirectory(String name) {
        return name.equals("PWD") || name.equals("OLDPWD");
    }

    private static boolean namesPlace(String name) {
        return NAMES_PLACE.matcher(name).find();
    }

    private void inText(String text) {
        // Between these delimiters, even a short or common password matches nothing else.
        URL_PASSWORD
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .forEach(password -> found.add(isCommon(password) ? ":" + password + "@" : password));
        Stream.of(SETTING, OPTION)
                .flatMap(pattern -> pattern.matcher(text).results())
                .forEach(match -> add(match.group(1)));
    }

    private void add(String secret) {
        if (!isCommon(secret.strip())) {
            found.add(secret.strip());
        }
    }

    private boolean isCommon(String secret) {
        return secret.length() < MIN_LENGTH || names.contains(secret);
    }
}
