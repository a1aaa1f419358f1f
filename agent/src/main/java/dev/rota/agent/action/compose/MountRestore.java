package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.STOPPED;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;

import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.rule.ImageSafety;
import dev.rota.agent.action.compose.rule.MountRules;
import dev.rota.file.DurableFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which mounts a rollback restores. The script's shell functions then swap their content, and keep what was there. */
final class MountRestore {
    /** For a plan that does not say which mounts it spares: SERVICE|PATH|CONTAINER for those found to be shared since its check. */
    private static final String SHARED = "shared";

    private static final String DONE = "mounts.done";

    private final ManagedService service;
    private final ServiceMounts mounts;
    private final OtherContainers others;
    private final List<HostMount> current;
    private final List<Path> skipped;

    /** By the mount's name. */
    private final Map<String, String> writers = new TreeMap<>();

    private MountRestore(ManagedService service, boolean restoring) {
        this.service = service;
        new ServiceStart(service).replaceRemoved();
        mounts = new ServiceMounts(service);
        current = mounts.link(restoring);
        skipped = mounts.skipped();
        others = new OtherContainers(service);
        current.forEach(mount -> others.writer(mount, skipped).ifPresent(writer -> writers.put(mount.name(), writer)));
        if (service.settings().sparedMounts().isEmpty()) {
            rememberWriters();
        } else {
            requirePlannedMounts();
        }
    }

    private void rememberWriters() {
        SortedSet<String> lines = new TreeSet<>(service.records().lines(SHARED));
        for (HostMount mount : current) {
            String start = mount.owner() + "|" + mount.path() + "|";
            Optional.ofNullable(writers.get(mount.name())).ifPresent(writer -> lines.add(start + writer));
            lines.stream()
                    .filter(line -> line.startsWith(start) && !isRestoredAnyway(mount))
                    .findFirst()
                    .ifPresent(line -> writers.putIfAbsent(mount.name(), line.substring(start.length())));
        }
        service.records().store(SHARED, lines);
    }

    /** Restoring only some of the planned mounts would start the old release on a mixture of old and new data. */
    private void requirePlannedMounts() {
        for (HostMount mount : current) {
            if (writers.containsKey(mount.name())
                    && !MountRules.isListed(service.settings().sparedMounts(), mount)) {
                throw refused(
                        "the container " + writers.get(mount.name()) + " can now write to " + mount.name()
                                + ", which the plan restores in a rollback. Stop that container to have its files there replaced too, or plan again");
            }
        }
    }

    private boolean isRestoredAnyway(HostMount mount) {
        return service.settings().restoredIfShared().contains(mount.path());
    }

    private boolean isSpared(HostMount mount) {
        return writers.containsKey(mount.name())
                || (MountRules.isListed(service.settings().sparedMounts(), mount) && !isRestoredAnyway(mount));
    }

    /**
     * Prints the entries that the agent need not unpack from a backup.
     *
     * @param purpose {@code begin} in the check of a hop, {@code continue} in that of a turn's rollback, or the directory that the agent
     *     is about to unpack into. There, each mount gets a link to a directory on its own file system.
     */
    static void printTargets(ManagedService service, String purpose) {
        if (purpose.equals("begin")) {
            service.records().remove(SHARED);
        }
        boolean restoring = purpose.startsWith("/");
        MountRestore restore = new MountRestore(service, restoring);
        service.records()
                .lines(ServiceMounts.SKIPPED_ENTRIES)
                .forEach(entry -> service.printer().pair("omit", entry));
        for (HostMount mount : restore.current) {
            if (restore.isSpared(mount)) {
                service.printer().pair("omit", mount.entry());
                continue;
            }
            restore.skipped.stream()
                    .filter(inner -> inner.startsWith(mount.source()))
                    .forEach(inner -> service.printer()
                            .pair("omit", mount.entry() + "/" + mount.source().relativize(inner)));
            if (restoring && Files.isDirectory(mount.source())) {
                restore.shell(
                        restore.skipped, "", "unpack_beside", mount.source().toString(), purpose + "/" + mount.entry());
            }
        }
    }

    /** Refuses, while the service still runs, a backup whose list of mounts is in this directory and that could not be restored. */
    static void requireRestorable(ManagedService service, Path directory) {
        new MountRestore(service, false).requireSameMounts(listIn(directory));
    }

    /** Replaces the content of each mount with that of an unpacked backup. The mounts themselves stay. */
    static void restore(ManagedService service, Path unpacked) {
        try {
            // After a reboot the agent repeats this command alone.
            if (Files.exists(unpacked.resolve(ServiceMounts.LIST)) || !Files.exists(unpacked.resolve(DONE))) {
                new RestartPolicies(service).clear(service.records().lines(STOPPED));
                new ServiceStop(service).requireStopped();
                List<HostMount> backedUp = listIn(unpacked);
                MountRestore restore = new MountRestore(service, true);
                restore.requireSameMounts(backedUp);
                restore.replace(unpacked, backedUp);
                unchecked(() -> {
                    DurableFiles.move(unpacked.resolve(ServiceMounts.LIST), unpacked.resolve(DONE));
                    return true;
                });
            }
        } finally {
            var unused = call(service, Map.of(), "discard_unpacked", unpacked.toString());
        }
    }

    private static List<HostMount> listIn(Path directory) {
        return HostMount.parse(unchecked(() -> DurableFiles.readText(directory.resolve(ServiceMounts.LIST)))
                .orElseThrow(() -> refused("the backup was not made of a Compose service")));
    }

    private void requireSameMounts(List<HostMount> backedUp) {
        List<HostMount> inProject = service.mounts(service.containers());
        for (HostMount before : backedUp) {
            Optional<HostMount> now = named(current, before);
            // An anonymous volume comes and goes with an image.
            boolean isGone = named(inProject, before).isEmpty()
                    && before.kind() != HostMount.Kind.ANONYMOUS
                    && !service.settings().skipped().contains(before.path());
            if (isGone) {
                throw refused("the backup has the mount " + before.path() + " of the service " + before.owner()
                        + ", but the service no longer does. Undo that edit and run 'docker compose up -d', or add "
                        + before.path() + " to skip to roll back without it");
            }
            if (now.isPresent()
                    && !isSpared(now.get())
                    && !MountRules.isSamePlace(before.withSource(HostFiles.real(before.source())), now.get())) {
                throw refused(before.path() + " of the service " + before.owner() + " was backed up from "
                        + before.source() + ", and is now " + now.get().source()
                        + ", which a restore would overwrite. Undo that edit and run 'docker compose create'; or if the data has only moved, link the old path to the new; or add "
                        + before.path() + " to skip to roll back without it");
            }
        }
    }

    private static Optional<HostMount> named(List<HostMount> mounts, HostMount wanted) {
        return mounts.stream()
                .filter(mount -> mount.name().equals(wanted.name()))
                .findFirst();
    }

    private void replace(Path unpacked, List<HostMount> backedUp) {
        // What was skipped then is not in the backup.
        String skipList = unchecked(() -> DurableFiles.readText(unpacked.resolve(ServiceMounts.SKIP_LIST)))
                .orElse("");
        Stream<Path> skippedThen =
                skipList.lines().filter(line -> line.startsWith("/")).map(line -> HostFiles.real(Path.of(line)));
        List<Path> untouched = Stream.concat(skipped.stream(), skippedThen).toList();
        for (HostMount mount : current) {
            // The backup has a directory that several services mount under the name of one of them.
            Optional<HostMount> saved = named(backedUp, mount)
                    .or(() -> backedUp.stream()
                            .filter(other ->
                                    other.source().equals(mount.source()) || MountRules.isSubpath(other, mount))
                            .findFirst());
            if (writers.containsKey(mount.name())) {
                note(
                        mount,
                        ", because the container " + writers.get(mount.name())
                                + " can write to it; it still has what the new release wrote");
            } else if (saved.isEmpty()) {
                note(mount, ", because it is not in the backup");
            } else if (isSpared(mount)) {
                note(mount, ", as planned; it still has what the new release wrote");
            } else {
                shell(
                        untouched,
                        skipList,
                        "replace_path",
                        contentOf(mount, saved.get(), unpacked).toString(),
                        mount.source().toString());
            }
        }
        Predicate<HostMount> isOutside = before -> named(mounts.all(), before).isEmpty()
                && mounts.all().stream().noneMatch(mount -> mount.source().equals(before.source()));
        backedUp.stream()
                .filter(isOutside)
                .filter(before -> HostFiles.hasData(HostFiles.real(unpacked.resolve(before.entry()))))
                .forEach(before -> note(before, ", because it does not belong to the application now"));
    }

    private static Path contentOf(HostMount mount, HostMount saved, Path unpacked) {
        Path entry = unpacked.resolve(saved.entry());
        if (!MountRules.isSubpath(saved, mount)) {
            return entry;
        }
        Path part = HostFiles.real(entry.resolve(saved.source().relativize(mount.source())));
        if (!part.startsWith(HostFiles.real(entry)) || !Files.exists(part)) {
            throw refused("the backup of " + saved.name() + " lacks the subpath that is mounted at " + mount.path()
                    + "; add that to skip to roll back without it");
        }
        return part;
    }

    private void note(HostMount mount, String reason) {
        shell(List.of(), "", "restore_note", ImageSafety.printable(mount.name() + " was not restored" + reason));
    }

    private void shell(List<Path> untouched, String skipList, String... words) {
        Map<String, String> lists = Map.of(
                "replace_skipped",
                lines(untouched.stream()),
                "replace_unsaved",
                skipList,
                "replace_pinned",
                lines(others.runningMounts().stream().map(HostMount::source)),
                "replace_exposed",
                lines(Stream.concat(skipped.stream(), current.stream().map(HostMount::source))));
        int exit = call(service, lists, words);
        if (exit != 0) {
            // The function has printed the cause, which must stay the last error of the output.
            throw new ComposeFailure(ComposeFailure.Kind.REPORTED, words[0] + " exited with code " + exit);
        }
    }

    private static int call(ManagedService service, Map<String, String> lists, String... words) {
        return service.programs()
                .runAttached(
                        Stream.concat(Stream.of("sh", service.settings().script(), "files"), Stream.of(words))
                                .toList(),
                        lists,
                        "/");
    }

    private static String lines(Stream<Path> paths) {
        return paths.map(Path::toString).distinct().collect(Collectors.joining("\n"));
    }
}
