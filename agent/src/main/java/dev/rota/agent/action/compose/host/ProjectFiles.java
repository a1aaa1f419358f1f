package dev.rota.agent.action.compose.host;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files with which the operator has started a project.
 *
 * @param environmentFiles those given with {@code --env-file}
 * @param home what {@code ~} stands for in them, if they use it
 */
public record ProjectFiles(Path directory, List<Path> composeFiles, List<Path> environmentFiles, Optional<Path> home) {
    /** The container's image must have passed {@code ImageSafety}, or these labels could be the image's. */
    public static String recordOf(Container container) {
        return Stream.of("working_dir", "config_files", "environment_file")
                .map(key -> container.label("project." + key) + "|")
                .collect(Collectors.joining());
    }

    public static ProjectFiles parse(String record) {
        String[] fields = (record + "||").split("\\|", -1);
        Path directory = Path.of(fields[0]);
        return new ProjectFiles(directory, paths(directory, fields[1]), paths(directory, fields[2]), Optional.empty());
    }

    public ProjectFiles withHome(Optional<Path> other) {
        return new ProjectFiles(directory, composeFiles, environmentFiles, other);
    }

    /** The same project, read from other files. */
    public ProjectFiles withFiles(List<Path> compose, List<Path> environment) {
        return new ProjectFiles(directory, compose, environment, home);
    }

    /** The content of all files. */
    public String text() {
        return all().stream().map(ProjectFiles::content).collect(Collectors.joining("\n"));
    }

    private static List<Path> paths(Path directory, String list) {
        return Stream.of(list.split(",", -1))
                .filter(name -> !name.isEmpty())
                .map(directory::resolve)
                .toList();
    }

    /** Where Compose reads variables. The default file need not exist. */
    public List<Path> variableFiles() {
        return environmentFiles.isEmpty() ? List.of(directory.resolve(".env")) : environmentFiles;
    }

    public List<Path> all() {
        return Stream.concat(composeFiles.stream(), variableFiles().stream()).toList();
    }

    /** Whether these are the other's files, and further ones that exist. */
    public boolean addsFilesTo(ProjectFiles other) {
        return directory.equals(other.directory)
                && environmentFiles.equals(other.environmentFiles)
                && composeFiles.size() > other.composeFiles.size()
                && composeFiles.containsAll(other.composeFiles)
                && composeFiles.stream().allMatch(Files::isRegularFile);
    }

    public void requireExisting() {
        for (Path file : composeFiles) {
            if (!Files.isRegularFile(file)) {
                throw ComposeFailure.refused(
                        "the service was created from " + file + ", which does not exist on this host");
            }
        }
    }

    /** A file's bytes, one character for each, so that an edit keeps any encoding. Empty if it does not exist. */
    public static String content(Path file) {
        try {
            return DurableFiles.read(file)
                    .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
                    .orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Changes with the content of any of the files. */
    public String digest() {
        return Digest.sha256(
                all().stream().map(file -> file + "\0" + content(file)).collect(Collectors.joining("\0")));
    }

    /** The variables that could be part of an image's name. */
    public SortedSet<String> imageVariables() {
        Pattern variable = Pattern.compile("\\$\\{?([A-Za-z_]\\w*)");
        return composeFiles.stream()
                .flatMap(file -> content(file).lines())
                .filter(Pattern.compile("^[^#]*(image[\"']?:|&[^ ]+ )").asPredicate())
                .flatMap(line -> variable.matcher(line).results())
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
