package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.HostMount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which mounts are backed up, and which of them a rollback may replace. All sources are real paths. */
public final class MountRules {
    private static final List<Path> SYSTEM = Stream.of(
                    "/dev", "/proc", "/sys", "/run", "/var/run", "/etc/localtime", "/etc/timezone")
            .map(Path::of)
            .toList();

    private MountRules() {}

    /** Whether a source belongs to the host's system, and so is no application's data. */
    public static boolean isSystem(Path source) {
        return source.getNameCount() == 0 || SYSTEM.stream().anyMatch(source::startsWith);
    }

    /** Where a path of the containers is on the host: for each service, in its innermost mount that contains it. */
    public static List<Path> onHost(List<HostMount> mounts, String path) {
        Map<String, List<HostMount>> byOwner =
                mounts.stream().collect(Collectors.groupingBy(HostMount::owner, TreeMap::new, Collectors.toList()));
        return byOwner.values().stream()
                .flatMap(own -> innermost(own, path).stream())
                .map(mount -> locate(mount, path))
                .distinct()
                .toList();
    }

    /** Of two mounts at the same path, it is the later one. */
    public static Optional<HostMount> innermost(List<HostMount> mounts, String path) {
        return mounts.stream()
                .filter(mount -> normal(path).startsWith(normal(mount.path())))
                .reduce((one, other) -> normal(other.path()).getNameCount()
                                >= normal(one.path()).getNameCount()
                        ? other
                        : one);
    }

    /** Where a path inside a mount is on the host. It is always below the mount's source. */
    public static Path locate(HostMount mount, String path) {
        return mount.source().resolve(normal(mount.path()).relativize(normal(path)));
    }

    private static Path normal(String path) {
        return Path.of("/").resolve(path).normalize();
    }

    /** The mounts that belong in a backup. One that is saved as part of another is left out. */
    public static List<HostMount> saved(List<HostMount> mounts, Collection<Path> skipped) {
        List<HostMount> wanted = mounts.stream()
                .filter(mount -> mount.writable() && !skipped.contains(mount.source()))
                .toList();
        List<HostMount> saved = new ArrayList<>();
        for (HostMount mount : wanted) {
            boolean savedAlready =
                    saved.stream().anyMatch(earlier -> earlier.source().equals(mount.source()));
            boolean savedWithParent = wanted.stream()
                    .anyMatch(outer ->
                            !outer.source().equals(mount.source()) && covers(outer.source(), mount.source(), skipped));
            if (!savedAlready && !savedWithParent) {
                saved.add(mount);
            }
        }
        return saved;
    }

    /** Whether the backup of one path includes another. */
    private static boolean covers(Path outer, Path inner, Collection<Path> skipped) {
        return inner.startsWith(outer)
                && skipped.stream().noneMatch(gap -> gap.startsWith(outer) && inner.startsWith(gap));
    }

    /** The first container that can write to what a backup has of this mount. */
    public static Optional<String> writer(HostMount saved, Collection<Path> skipped, List<HostMount> foreign) {
        return foreign.stream()
                .filter(HostMount::writable)
                .filter(other ->
                        saved.source().startsWith(other.source()) || covers(saved.source(), other.source(), skipped))
                .map(HostMount::owner)
                .findFirst();
    }

    /** Whether restoring the backup of one mount into another puts the data back where it came from. */
    public static boolean isSamePlace(HostMount backedUp, HostMount current) {
        // After "down" and "up", an anonymous volume is a new one, and nothing else can have filled it.
        boolean bothAnonymous =
                backedUp.kind() == HostMount.Kind.ANONYMOUS && current.kind() == HostMount.Kind.ANONYMOUS;
        return bothAnonymous || backedUp.source().equals(current.source()) || isSubpath(backedUp, current);
    }

    /** Whether a backup has the whole volume of which a subpath is mounted, as those of release 1.3.0 do. */
    public static boolean isSubpath(HostMount backedUp, HostMount current) {
        return backedUp.kind() == HostMount.Kind.VOLUME
                && current.kind() == HostMount.Kind.VOLUME
                && current.source().startsWith(backedUp.source())
                && !current.source().equals(backedUp.source());
    }

    /** Whether a plan's list, which has {@code ***} in place of a secret, names the mount. */
    public static boolean isListed(String planned, HostMount mount) {
        return Stream.of(planned.split("\\|", -1))
                .anyMatch(name -> mount.name()
                        .matches(Stream.of(name.split("\\*\\*\\*", -1))
                                .map(Pattern::quote)
                                .collect(Collectors.joining(".*"))));
    }
}
