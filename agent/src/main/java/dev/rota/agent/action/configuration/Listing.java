package dev.rota.agent.action.configuration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The {@code KIND=VALUE} lines in which a recipe describes the configuration.
 *
 * @param error why they are incomplete; empty if they are not
 */
record Listing(List<String> lines, String error) {
    private static final int MAX_FILES = 500;

    /** The agent's heap is small, and holds several copies at once. */
    private static final int MAX_BYTES = 2 * FileCopy.MAX_BYTES;

    List<String> values(String kind) {
        return lines.stream()
                .filter(line -> line.startsWith(kind + "="))
                .map(line -> line.substring(kind.length() + 1).strip())
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
    }

    /** The files that only a restart reads. */
    SortedSet<String> startupFiles() throws IOException {
        return expand(values("startup_file"));
    }

    /** Whether the path, which may no longer exist, is one of the {@link #startupFiles}. */
    boolean needsRestart(String path) {
        return values("startup_file").stream()
                .anyMatch(pattern -> matcher(Path.of(pattern).normalize()).matches(Path.of(path)));
    }

    /** Each set has certificates and their keys. */
    List<SortedSet<String>> certificates() throws IOException {
        List<SortedSet<String>> groups = new ArrayList<>();
        for (String group : values("certificate")) {
            groups.add(expand(List.of(group.split("\\|", -1))));
        }
        return groups;
    }

    /** Reads the files. Only certificates and keys are expected to exist. */
    SortedMap<String, FileCopy> read() throws IOException {
        SortedSet<String> paths = expand(values("file"));
        paths.addAll(startupFiles());
        paths.removeIf(path -> !Files.isRegularFile(Path.of(path)));
        certificates().forEach(paths::addAll);
        SortedMap<String, FileCopy> files = new TreeMap<>();
        long bytes = 0;
        for (String path : paths) {
            FileCopy copy = FileCopy.read(Path.of(path));
            bytes += copy.content().orElse("").length();
            if (bytes > MAX_BYTES || paths.size() > MAX_FILES) {
                throw new IOException("the configuration has more than " + MAX_FILES + " files or 2 MB");
            }
            files.put(path, copy);
        }
        return files;
    }

    private static SortedSet<String> expand(List<String> patterns) throws IOException {
        SortedSet<String> paths = new TreeSet<>();
        for (String pattern : patterns) {
            if (pattern.startsWith("/")) {
                matches(Path.of(pattern).normalize()).stream()
                        .filter(path -> !Files.isDirectory(path))
                        .forEach(path -> paths.add(path.toString()));
            } else if (!pattern.isEmpty()) {
                throw new IOException("expected the absolute path of a configuration file, found '" + pattern + "'");
            }
        }
        return paths;
    }

    private static List<Path> matches(Path pattern) throws IOException {
        Path parent = pattern.getParent();
        if (parent == null || !pattern.toString().matches(".*[*?\\[{].*") || Files.exists(pattern)) {
            return List.of(pattern);
        }
        PathMatcher name = matcher(pattern.getFileName());
        List<Path> found = new ArrayList<>();
        for (Path directory : matches(parent)) {
            if (Files.isDirectory(directory)) {
                try (Stream<Path> entries = Files.list(directory)) {
                    entries.filter(entry -> name.matches(entry.getFileName())).forEach(found::add);
                }
            }
        }
        return found;
    }

    private static PathMatcher matcher(Path pattern) {
        return pattern.getFileSystem().getPathMatcher("glob:" + pattern);
    }
}
