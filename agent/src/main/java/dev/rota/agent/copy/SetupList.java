package dev.rota.agent.copy;

import dev.rota.contract.text.Labelled;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** What an empty host needs besides the files of a node's setup, as lines of {@code KEY=VALUE}. A recipe prints the keys up to {@code PACKAGE}. */
public record SetupList(List<String> lines) {
    /** Its name in a snapshot. */
    public static final String ENTRY = "setup.txt";

    public enum Item implements Labelled {
        /** A file or directory to copy. */
        FILE,
        /** A directory that the restore fills. */
        DATA,
        /** A directory that is created empty. */
        DIRECTORY,
        /** A directory with the release, which no package installs. */
        RELEASE,
        /** A file whose package is needed. */
        NEEDS,
        /** A systemd unit, with its files and its package. */
        UNIT,
        /** A package, as {@code NAME}; or the product's own, as {@code NAME=VERSION}. */
        PACKAGE,
        /** The directory of a Docker volume with data, which only Docker creates. */
        VOLUME,
        /** A unit that is enabled. */
        ENABLED,
        /** A line of {@code /etc/passwd}, or of {@code /etc/group}, for an owner of files and its groups. */
        USER,
        GROUP,
        /** The agent's configuration file. */
        AGENT
    }

    public static SetupList parse(String text) {
        return new SetupList(text.lines().distinct().toList());
    }

    public List<String> get(Item key) {
        String prefix = key.label() + "=";
        return lines.stream()
                .filter(line -> line.startsWith(prefix) && line.length() > prefix.length())
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    public List<Path> paths(Item key) {
        return get(key).stream()
                .map(Path::of)
                .filter(Path::isAbsolute)
                .map(Path::normalize)
                .toList();
    }

    /** The listed paths that lie in a release's directory, and are no part of the release. */
    public List<Path> excluded() {
        return Stream.of(Item.FILE, Item.DATA, Item.DIRECTORY)
                .flatMap(key -> paths(key).stream())
                .filter(path -> paths(Item.RELEASE).stream()
                        .anyMatch(release -> path.startsWith(release) && !path.equals(release)))
                .toList();
    }

    public SetupList with(Item key, Collection<?> values) {
        return new SetupList(Stream.concat(lines.stream(), values.stream().map(value -> key.label() + "=" + value))
                .distinct()
                .toList());
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }
}
