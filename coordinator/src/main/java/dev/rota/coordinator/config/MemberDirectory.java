package dev.rota.coordinator.config;

import dev.rota.contract.yaml.YamlNode;
import dev.rota.coordinator.config.CoordinatorConfig.Member;
import dev.rota.enrollment.YamlText;
import dev.rota.file.DurableFiles;
import dev.rota.input.YamlFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The addresses of the coordinators: those in the configuration, and those that this coordinator has learned. The learned ones are kept in
 * its data directory, because the journal needs them before it can start. Thread-safe.
 */
public final class MemberDirectory {
    public static final String FILE = "coordinators.yaml";
    /** Includes two spare places for replacing lost members. The limit is low because every entry waits for a majority. */
    public static final int MAX_MEMBERS = 7;

    private final Path data;
    private final List<Member> configured;
    private List<Member> learned;

    public MemberDirectory(CoordinatorConfig config) {
        this.data = config.data();
        this.configured = config.coordinators();
        this.learned = stored(data);
    }

    /** The learned addresses in a data directory. */
    public static List<Member> stored(Path data) {
        Path file = data.resolve(FILE);
        return Files.exists(file) ? read(YamlFiles.read(file)) : List.of();
    }

    /** Reads the content of {@link #FILE}. */
    public static List<Member> read(YamlNode root) {
        // A replacement may take over the address of a coordinator that is still listed.
        List<Member> members = root.list(node -> new CoordinatorsReader().member(node));
        root.problems().throwIfAny();
        return members;
    }

    public static void store(Path data, Collection<Member> members) throws IOException {
        StringBuilder text = new StringBuilder("# Rota maintains this file.\n");
        for (Member member : members) {
            text.append("- {name: %s, address: %s, peer: %s}\n"
                    .formatted(
                            YamlText.quoted(member.name()),
                            YamlText.quoted(member.address()),
                            YamlText.quoted(member.peer())));
        }
        DurableFiles.replace(data.resolve(FILE), members.isEmpty() ? text + "[]\n" : text.toString(), "rw-r--r--");
    }

    /** All coordinators by name, with the configured addresses of those that have both kinds. Empty if this one is alone. */
    public synchronized List<Member> all() {
        Map<String, Member> all = new TreeMap<>();
        learned.forEach(member -> all.put(member.name(), member));
        configured.forEach(member -> all.put(member.name(), member));
        return List.copyOf(all.values());
    }

    /** Records a coordinator's addresses, unless they are configured. Returns whether anything has changed. */
    public synchronized boolean learn(Member member) throws IOException {
        if (learned.contains(member)
                || configured.stream().anyMatch(known -> known.name().equals(member.name()))) {
            return false;
        }
        return replace(Stream.concat(
                        learned.stream().filter(known -> !known.name().equals(member.name())), Stream.of(member))
                .toList());
    }

    /** Forgets the learned addresses of all other names. Returns whether anything has changed. */
    public synchronized boolean retain(Predicate<String> names) throws IOException {
        return replace(
                learned.stream().filter(member -> names.test(member.name())).toList());
    }

    private boolean replace(List<Member> next) throws IOException {
        if (next.equals(learned)) {
            return false;
        }
        store(data, next);
        learned = next;
        return true;
    }
}
