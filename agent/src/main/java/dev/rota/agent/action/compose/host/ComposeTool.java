package dev.rota.agent.action.compose.host;

import dev.rota.agent.action.compose.model.ProjectConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@code docker compose} on a project, with the files that the operator used. */
public record ComposeTool(Programs programs, String project, ProjectFiles files) {
    /** A value that shows where a variable ends up in the configuration. */
    public static final String PROBE = "rota-value";

    /** The resolved configuration of all services. */
    public ProjectConfig config() {
        Programs.Answer answer = readConfig(Map.of());
        if (!answer.succeeded()) {
            throw ComposeFailure.refused(
                    "docker compose cannot read the files of " + project + ": " + answer.lastLine());
        }
        return new ProjectConfig(Docker.parse(answer.text()));
    }

    /** The configuration if a variable had the value {@link #PROBE}; empty if it would be invalid. */
    public Optional<ProjectConfig> probe(String variable) {
        return Optional.of(readConfig(Map.of(variable, PROBE)))
                .filter(Programs.Answer::succeeded)
                .map(answer -> new ProjectConfig(Docker.parse(answer.text())));
    }

    /**
     * The other files that the Compose files name, such as those of {@code env_file}, {@code include} and {@code secrets}. Compose's output
     * omits some of them, so every word that is the path of a file counts.
     */
    public List<Path> includedFiles() {
        Set<Path> found = new LinkedHashSet<>();
        for (Deque<Path> unread = new ArrayDeque<>(files.composeFiles()); !unread.isEmpty(); ) {
            Path naming = unread.pop();
            for (String word : ProjectFiles.content(naming)
                    .replaceAll("(?m)(^|\\s)#.*", "")
                    .split("[^\\w./@+-]+", -1)) {
                Stream.of(files.directory().resolve(word), naming.resolveSibling(word))
                        .map(Path::normalize)
                        .filter(file -> !word.startsWith("/") || file.toString().endsWith(".env"))
                        .filter(file -> Files.isRegularFile(file)
                                && found.add(file)
                                && file.toString().matches(".*\\.ya?ml"))
                        .forEach(unread::add);
            }
        }
        return List.copyOf(found);
    }

    private Programs.Answer readConfig(Map<String, String> variables) {
        // The services of different profiles need not be consistent with each other.
        return programs.run(
                command(List.of("*"), List.of("config", "--no-consistency", "--format", "json")),
                variables,
                directory(),
                false);
    }

    /** The hash that Compose would record for each service of a configuration in a file; none if it cannot tell. */
    public Map<String, String> hashes(Path resolved, Collection<String> profiles) {
        ComposeTool alone =
                new ComposeTool(programs, project, files.withFiles(List.of(resolved), files.environmentFiles()));
        Programs.Answer answer =
                programs.run(alone.command(profiles, List.of("config", "--hash", "*")), Map.of(), directory(), false);
        Map<String, String> hashes = new TreeMap<>();
        answer.text()
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> answer.succeeded() && words.length == 2)
                .forEach(words -> hashes.put(words[0], words[1]));
        return hashes;
    }

    /** The names of the containers that {@code up} would replace; empty if Compose cannot tell. Only its progress output says that. */
    public Optional<Set<String>> wouldRecreate(
            Collection<String> profiles, Collection<String> services, boolean withDependencies) {
        List<String> words = new ArrayList<>(List.of("--dry-run", "--progress", "plain"));
        words.addAll(create(services, withDependencies));
        return Optional.of(programs.run(command(profiles, words), Map.of(), directory(), true))
                .filter(Programs.Answer::succeeded)
                .map(answer -> Pattern.compile("Container (\\S+) +Recreate")
                        .matcher(answer.text())
                        .results()
                        .map(found -> found.group(1))
                        .collect(Collectors.toSet()));
    }

    /** The arguments that create the missing and the outdated containers of these services, and start none. */
    public static List<String> create(Collection<String> services, boolean withDependencies) {
        List<String> words = new ArrayList<>(List.of("up", "--no-start", "--no-build", "--pull", "never"));
        if (!withDependencies) {
            words.add("--no-deps");
        }
        words.add("--");
        words.addAll(services);
        return words;
    }

    /** Changes containers. The lock makes it wait for a call that an earlier agent process has left running. */
    public Programs.Answer change(Path lock, Collection<String> profiles, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of("flock", lock.toString()));
        words.addAll(command(
                profiles,
                Stream.concat(Stream.of("--progress", "quiet"), arguments.stream())
                        .toList()));
        return programs.run(words, Map.of(), directory(), true);
    }

    public List<String> command(Collection<String> profiles, List<String> arguments) {
        // Compose would prefer the agent's time zone to the value in .env.
        List<String> words = new ArrayList<>(List.of("env", "-u", "TZ"));
        files.home().ifPresent(home -> words.addAll(List.of("HOME=" + home, "DOCKER_CONFIG=" + ownDockerConfig())));
        words.addAll(List.of("docker", "compose", "--ansi", "never"));
        words.addAll(List.of(
                "--project-name",
                project,
                "--project-directory",
                files.directory().toString()));
        files.composeFiles().forEach(file -> words.addAll(List.of("--file", file.toString())));
        files.environmentFiles().stream()
                .filter(Files::exists)
                .forEach(file -> words.addAll(List.of("--env-file", file.toString())));
        profiles.forEach(profile -> words.addAll(List.of("--profile", profile)));
        words.addAll(arguments);
        return words;
    }

    private Optional<String> directory() {
        if (!Files.isDirectory(files.directory())) {
            throw ComposeFailure.refused("the directory " + files.directory() + " of the project " + project
                    + " does not exist on this host");
        }
        return Optional.of(files.directory().toString());
    }

    /** Docker must not take its plugins and credentials from another user's home. */
    private String ownDockerConfig() {
        return programs.environment().getOrDefault("DOCKER_CONFIG", System.getProperty("user.home") + "/.docker");
    }
}
