package dev.rota.internal;

import dev.rota.file.DurableFiles;
import io.grpc.Metadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The coordinators that an agent or operator tries: the configured ones, then those that the leader has announced. Thread-safe. */
public final class KnownCoordinators {
    /** The response header with the addresses of all coordinators, separated by commas. Its value is empty if there is only one. */
    public static final Metadata.Key<String> HEADER =
            Metadata.Key.of("rota-coordinators", Metadata.ASCII_STRING_MARSHALLER);

    /** Where the learned addresses are kept. */
    public static final String FILE = "learned-coordinators";

    private static final int MAX_LEARNED = 16;
    private static final Pattern ADDRESS =
            Pattern.compile("(?:[A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}]):(\\d{1,5})");

    private final List<String> configured;
    private final Path file;
    private volatile List<String> learned;

    /** Reads what was learned earlier from a directory. A file that is missing or damaged only means that nothing was learned. */
    public KnownCoordinators(List<String> configured, Path directory) {
        this.configured = List.copyOf(configured);
        this.file = directory.resolve(FILE);
        try {
            learned = valid(Files.readAllLines(file));
        } catch (IOException nothingLearned) {
            learned = List.of();
        }
    }

    /** Whether this is {@code host:port}. */
    public static boolean isAddress(String text) {
        return ADDRESS.matcher(text).results().anyMatch(found -> {
            int port = Integer.parseInt(found.group(1));
            return found.group().equals(text) && port > 0 && port <= 65_535;
        });
    }

    private static List<String> valid(List<String> addresses) {
        return addresses.stream()
                .filter(KnownCoordinators::isAddress)
                .limit(MAX_LEARNED)
                .toList();
    }

    public List<String> all() {
        return Stream.concat(configured.stream(), learned.stream()).distinct().toList();
    }

    public List<String> learned() {
        return learned;
    }

    /** Replaces the learned addresses. They are used even if they cannot be stored. */
    public synchronized void learn(List<String> announced) throws IOException {
        List<String> next = valid(announced);
        if (!next.equals(learned)) {
            learned = next;
            DurableFiles.replace(
                    file, next.stream().map(address -> address + "\n").collect(Collectors.joining()), "rw-r--r--");
        }
    }
}
