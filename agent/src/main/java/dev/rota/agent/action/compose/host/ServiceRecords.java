package dev.rota.agent.action.compose.host;

import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Rota remembers of a service, as small text files in one directory. The scripts of released recipes share them, so the format of a
 * file never changes.
 */
public record ServiceRecords(Path directory) {
    /** The project's directory and files, because {@code docker compose down} removes the labels that name them. */
    public static final String PROJECT = "project";

    /** The home directory to which the project's files refer. */
    public static final String HOME = "home";

    /** The services that Rota has stopped. It exists from a stop until the next start. */
    public static final String STOPPED = "stopped";

    /** The services that the last start has started. */
    public static final String STARTED = "started";

    /** Exists from a start until its health gate has passed. */
    public static final String UNVERIFIED = "unverified";

    /** Exists until a newly installed release has migrated. */
    public static final String UNMIGRATED = "unmigrated";

    /** The services that run once for each release. */
    public static final String JOBS = "jobs";

    /** The services that keep their image, and whose settings an install has changed. */
    public static final String AFFECTED = "affected";

    /** SERVICE PORT for what listened before the stop. */
    public static final String PORTS = "ports";

    /** SERVICE PORT SCHEME for what answered HTTP before the stop. */
    public static final String ANSWERS = "answers";

    /** SERVICE PORT SCHEME for what answered the path of the parameter {@code url} before the stop. */
    public static final String URL_ANSWERS = "url-answers";

    /** The upgraded services that listened on any port before the stop, exposed or not. */
    public static final String LISTENERS = "listeners";

    /** The services that the next install closes to clients. */
    public static final String CLOSABLE = "closable";

    /** Exists from the install of a release until it is opened to clients. */
    public static final String CLOSED = "closed";

    /** SERVICE ADDRESS... of the stopped services. */
    public static final String ADDRESSES = "addresses";

    /** The images of the project's containers at the last stop, in the format of a release's companions. */
    public static final String LAST_IMAGES = "last-images";

    /** A directory with the restart policy of each service for which Rota has cleared it. */
    public static final String FENCED = "fenced";

    /** CONTAINER STARTED SERVING: when a run of a container began, and when it was first seen to serve. */
    public static final String SERVING = "serving";

    /** A directory with the real mount points of each service's container, after a line that identifies its image and mounts. */
    public static final String MOUNT_POINTS = "mount-points";

    /** CONTAINER STARTED for the stopped containers that have no data outside their mounts. With a third word, no client has reached it. */
    public static final String SECURED = "secured";

    public Path path(String name) {
        return directory.resolve(name);
    }

    public boolean has(String name) {
        return Files.exists(path(name));
    }

    /** Empty if there is no such record. */
    public List<String> lines(String name) {
        return unchecked(() -> DurableFiles.readText(path(name)))
                .orElse("")
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Parses the words of each line. */
    public <T> List<T> rows(String name, Function<List<String>, T> parser) {
        return lines(name).stream()
                .map(line -> parser.apply(List.of(line.strip().split(" +", -1))))
                .toList();
    }

    /** The names in a directory of records, the latest written first. */
    public List<String> list(String name) {
        return unchecked(() -> {
            try (Stream<Path> files = has(name) ? Files.list(path(name)) : Stream.of()) {
                return files.sorted(Comparator.comparingLong(
                                        (Path file) -> file.toFile().lastModified())
                                .reversed())
                        .map(file -> String.valueOf(file.getFileName()))
                        .toList();
            }
        });
    }

    /** Replaces a record atomically and durably. */
    public void store(String name, Collection<String> lines) {
        if (!has(name) || !lines(name).equals(List.copyOf(lines))) {
            unchecked(() -> {
                DurableFiles.move(prepare(name, lines), path(name));
                return true;
            });
        }
    }

    public <T> void store(String name, Collection<T> rows, Function<T, String> line) {
        store(name, rows.stream().map(line).toList());
    }

    /** Stores a record unless it exists. Of two concurrent callers, the first wins. */
    public void storeOnce(String name, Collection<String> lines) {
        unchecked(() -> {
            Path fresh = prepare(name, lines);
            try {
                Files.createLink(path(name), fresh);
            } catch (FileAlreadyExistsException earlier) {
                // That one stands.
            }
            return Files.deleteIfExists(fresh);
        });
    }

    private Path prepare(String name, Collection<String> lines) throws IOException {
        DurableFiles.directories(path(name).resolveSibling(""));
        Path fresh = temporary(lines.stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining())
                .getBytes(StandardCharsets.UTF_8));
        DurableFiles.sync(fresh);
        return fresh;
    }

    /** A new file that only the agent can read. The caller deletes it. */
    public Path temporary(byte[] content) {
        return unchecked(() -> {
            DurableFiles.directories(directory);
            Path file = Files.createTempFile(directory, "new.", "");
            try {
                return Files.write(file, content);
            } catch (IOException e) {
                Files.delete(file);
                throw e;
            }
        });
    }

    public void remove(String... names) {
        for (String name : names) {
            unchecked(() -> Files.deleteIfExists(path(name)));
        }
    }

    /** Work on files. */
    public interface FileWork<T> {
        T get() throws IOException;
    }

    /** A command reports every such failure in the same way, so none is declared. */
    public static <T> T unchecked(FileWork<T> work) {
        try {
            return work.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
