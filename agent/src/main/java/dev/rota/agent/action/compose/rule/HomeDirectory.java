package dev.rota.agent.action.compose.rule;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds out whose home a project's {@code ~} and {@code $HOME} stood for, because the agent is not the user who started it. */
public final class HomeDirectory {
    private static final Pattern BELOW_HOME = Pattern.compile("(?:~|\\$HOME|\\$\\{HOME})/([^\\s:\"',}\\]]+)");

    private HomeDirectory() {}

    /**
     * The directory below which the most paths of the files are mounted; empty if none is.
     *
     * @param files the text of the Compose files and of their variables
     * @param bound the sources of the containers' bind mounts
     */
    public static Optional<Path> of(String files, Path project, Collection<Path> bound) {
        Map<Path, Integer> votes = new TreeMap<>();
        for (String below :
                BELOW_HOME.matcher(files).results().map(found -> found.group(1)).collect(Collectors.toSet())) {
            Path part = Path.of(below).normalize();
            boolean isMounted = bound.stream().anyMatch(source -> source.endsWith(part));
            for (Path source : Set.copyOf(bound)) {
                if (!isMounted || source.endsWith(part)) {
                    without(source, part).ifPresent(home -> votes.merge(home, 1, Integer::sum));
                }
            }
        }
        // A mount "./data" looks like "~/data" in a home that is the project's directory.
        Comparator<Path> likelihood = Comparator.<Path>comparingInt(home -> votes.getOrDefault(home, 0))
                .thenComparing(home -> !home.equals(project));
        return votes.keySet().stream().max(likelihood);
    }

    /** A variable can name a directory below the home, and a mount one below that. */
    private static Optional<Path> without(Path source, Path part) {
        for (Path above = source; above != null; above = above.getParent()) {
            int names = above.getNameCount() - part.getNameCount();
            if (above.endsWith(part) && names > 0) {
                return Optional.of(Path.of("/").resolve(above.subpath(0, names)));
            }
        }
        return Optional.empty();
    }
}
