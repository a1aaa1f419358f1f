package dev.rota.agent.action.compose.layer;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ServiceRecords.MOUNT_POINTS;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;

import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.model.LayerChange;
import dev.rota.agent.action.compose.rule.ContainerLayer;
import dev.rota.agent.action.compose.rule.ContainerLayer.EmptyMounts;
import dev.rota.agent.action.compose.rule.ContainerLayer.Verdict;
import dev.rota.agent.action.compose.rule.MountRules;
import dev.rota.contract.text.Digest;
import dev.rota.file.DurableFiles;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Goes through what one container has changed outside its mounts. The list can exceed the agent's heap, so it stays in a file. */
final class LayerScan implements AutoCloseable {
    private static final Path ROOT = Path.of("/");

    /** No volume should cover one of these. */
    private static final Set<String> SHARED =
            Set.of("/", "/etc", "/home", "/opt", "/root", "/srv", "/usr", "/usr/local", "/var", "/var/lib", "/var/www");

    private static final int MOST_PLACES = 10_000;

    /** Each takes a call of Docker, during the outage. */
    private static final int FEW_COPIES = 30;

    private final Container container;
    private final Programs programs;
    private final Docker docker;
    private final ContainerLayer layer;
    private final List<Path> mountPoints;
    private final List<Path> skipped;
    private final Path listing;
    private final Map<Path, Boolean> mountable = new TreeMap<>();

    /** Fails unless Docker lists all changes. */
    LayerScan(LayerContext service, Container container, Programs programs) {
        this.container = container;
        this.programs = programs;
        docker = new Docker(programs);
        layer = new ContainerLayer(
                new ServingTimes(service.records()).startUps(container), emptyMounts(service, container));
        mountPoints = mountPoints(service, container);
        skipped = service.skipped().stream().map(ROOT::resolve).collect(Collectors.toCollection(ArrayList::new));
        listing = service.records().temporary(new byte[0]);
        try {
            docker.diff(container, listing);
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    private static EmptyMounts emptyMounts(LayerContext service, Container container) {
        List<Path> directories = service.mounts().apply(List.of(container)).stream()
                .filter(HostMount::writable)
                .map(mount -> HostFiles.real(mount.source()))
                .filter(source -> !MountRules.isSystem(source) && Files.isDirectory(source))
                .toList();
        long empty = directories.stream()
                .filter(source -> !HostFiles.hasData(source))
                .count();
        return empty == 0 ? EmptyMounts.NONE : empty == directories.size() ? EmptyMounts.ALL : EmptyMounts.SOME;
    }

    /** Only a running container shows where the image's links have led its mounts, so that is recorded. */
    private static List<Path> mountPoints(LayerContext service, Container container) {
        String record = MOUNT_POINTS + "/" + container.service();
        String stamp = Digest.sha256(container.imageId() + container.mounts());
        if (hasProcesses(container)) {
            service.records()
                    .store(
                            record,
                            Stream.concat(
                                            Stream.of(stamp),
                                            LayerView.mountPoints(container).stream()
                                                    .map(Path::toString))
                                    .toList());
        }
        List<String> kept = service.records().lines(record);
        return Stream.concat(
                        container.mounts().stream().map(Container.Attachment::path),
                        kept.indexOf(stamp) == 0 ? kept.stream().skip(1) : Stream.empty())
                .map(Path::of)
                .toList();
    }

    static boolean hasProcesses(Container container) {
        return container.state().pid() != 0;
    }

    /** The directories and files of a running container that a volume would have to cover, so that a new one has its data. */
    SortedSet<Path> placesOfData() {
        return placesOfData(LayerView.ofRunning(container));
    }

    private SortedSet<Path> placesOfData(LayerView view) {
        SortedSet<Path> known = new TreeSet<>();
        SortedSet<Path> places = new TreeSet<>();
        judge(view, (change, verdict) -> {
            boolean isNewDirectory = change.kind() == LayerChange.Kind.ADDED
                    && view.isDirectory(change.path())
                    && mayBeCovered(change.path());
            if (verdict == Verdict.DATA || isNewDirectory) {
                Path place = ancestors(change.path())
                        .filter(known::contains)
                        .findFirst()
                        .orElseGet(() -> widen(view, change.path()));
                known.add(place);
                if (verdict == Verdict.DATA) {
                    places.add(place);
                }
            }
            if (known.size() > MOST_PLACES) {
                throw failed(
                        container.name() + " has files in more than " + MOST_PLACES + " places outside its mounts");
            }
        });
        if (!view.isPresent()) {
            throw failed("the container " + container.name() + " has ended while its files were examined");
        }
        return places;
    }

    /** A volume must not hide files of the image, or no later image could replace them. */
    private Path widen(LayerView view, Path path) {
        Optional<Path> dataDirectory = ContainerLayer.dataRoot(path).filter(this::mayBeCovered);
        // A copy does not show the image's files.
        if (dataDirectory.isPresent() || !view.live()) {
            return dataDirectory.orElse(path);
        }
        return ancestors(path)
                .skip(1)
                .takeWhile(directory -> mountable.computeIfAbsent(
                        directory, any -> mayBeCovered(directory) && !view.hasFile(directory, layer::isOfImage)))
                .reduce(path, (inner, outer) -> outer);
    }

    /**
     * Copies a stopped container's places of data whole into a directory, and its other changed files too.
     *
     * @param earlier the places that it had while it ran
     * @return those that still exist, and the new ones
     */
    SortedSet<Path> copyWithPlaces(SortedSet<Path> earlier, Path directory) {
        skipped.addAll(earlier);
        LayerView copy = copyTo(directory);
        SortedSet<Path> places = placesOfData(copy);
        forEachChange(change -> {
            if (change.kind() != LayerChange.Kind.DELETED && earlier.contains(change.path())) {
                places.add(change.path());
            }
        });
        places.forEach(place -> copyOut(place, true, copy));
        return places;
    }

    private void copyOut(Path path, boolean withContent, LayerView copy) {
        Path into = unchecked(() -> Files.createDirectories(copy.locate(path).resolveSibling("")));
        docker.copyOut(container, path, withContent, into);
    }

    private boolean mayBeCovered(Path directory) {
        return !SHARED.contains(directory.toString()) && !holdsMount(directory);
    }

    private boolean holdsMount(Path directory) {
        return mountPoints.stream().anyMatch(mount -> mount.startsWith(directory));
    }

    /** From the path itself upwards. */
    private static Stream<Path> ancestors(Path path) {
        return Stream.iterate(path.getNameCount(), depth -> depth > 0, depth -> depth - 1)
                .map(depth -> ROOT.resolve(path.subpath(0, depth)));
    }

    /** Copies the changed files into a directory, under their paths. Many are copied with the directories around them. */
    LayerView copyTo(Path directory) {
        LayerView copy = new LayerView(directory, false);
        Copies copies = new Copies();
        forEachChange(copies);
        copies.accept(new LayerChange(LayerChange.Kind.DELETED, ROOT));
        unchecked(() -> {
            DurableFiles.directories(directory);
            return true;
        });
        copies.withContent.forEach((path, whole) -> copyOut(path, whole, copy));
        return copy;
    }

    /** Finds a few paths that cover the changes. Docker lists a directory directly before its entries. */
    private final class Copies implements Consumer<LayerChange> {
        private final Map<Path, Boolean> withContent = new TreeMap<>();
        private Optional<LayerChange> previous = Optional.empty();
        private int depth = Integer.MAX_VALUE;

        @Override
        public void accept(LayerChange next) {
            previous.filter(LayerScan.this::matters)
                    .filter(change -> change.kind() == LayerChange.Kind.UNREADABLE
                            || (!next.path().startsWith(change.path()) && !holdsMount(change.path())))
                    .ifPresent(change -> add(change.path(), change.kind() == LayerChange.Kind.UNREADABLE));
            previous = Optional.of(next);
            while (withContent.size() > FEW_COPIES && depth > 1) {
                Map<Path, Boolean> all = new TreeMap<>(withContent);
                int deepest =
                        all.keySet().stream().mapToInt(Path::getNameCount).max().orElseThrow();
                depth = Math.max(1, Math.min(depth, deepest) - 1);
                withContent.clear();
                all.forEach(this::add);
            }
        }

        private void add(Path path, boolean whole) {
            Path cover = ancestors(path)
                    .takeWhile(outer -> outer.getNameCount() >= depth && !holdsMount(outer))
                    .reduce(path, (inner, outer) -> outer);
            withContent.merge(cover, whole || !cover.equals(path), Boolean::logicalOr);
        }
    }

    /** Reports each change that neither a mount, the parameter {@code skip} nor its path settles. */
    void judge(LayerView view, BiConsumer<LayerChange, Verdict> listener) {
        forEachChange(change -> {
            if (matters(change)) {
                listener.accept(
                        change,
                        change.kind() == LayerChange.Kind.UNREADABLE
                                ? Verdict.DATA
                                : view.file(change).map(layer::judge).orElse(Verdict.DISPENSABLE));
            }
        });
    }

    private boolean matters(LayerChange change) {
        return change.kind() != LayerChange.Kind.DELETED
                && Stream.concat(mountPoints.stream(), skipped.stream()).noneMatch(change.path()::startsWith)
                && !ContainerLayer.isDispensable(change.path());
    }

    private void forEachChange(Consumer<LayerChange> visitor) {
        unchecked(() -> {
            try (Scanner entries =
                    new Scanner(new InputStreamReader(Files.newInputStream(listing), StandardCharsets.UTF_8))) {
                entries.useDelimiter(LayerChange.SEPARATOR).forEachRemaining(entry -> {
                    programs.requireTime("the examination of the files of " + container.name());
                    visitor.accept(LayerChange.parse(entry));
                });
                if (entries.ioException() != null) {
                    throw entries.ioException();
                }
            }
            return true;
        });
    }

    @Override
    public void close() {
        unchecked(() -> Files.deleteIfExists(listing));
    }
}
