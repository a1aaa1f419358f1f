package dev.rota.agent.action.compose.layer;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.SECURED;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;

import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.ContainerLayer.Verdict;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.text.Text;
import dev.rota.file.DurableFiles;
import dev.rota.internal.NoticeFacts;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps a new container from costing what the old one has written outside its mounts. Data refuses an upgrade, and a rollback sets it aside.
 * Generated files are always set aside, because that verdict may be wrong.
 */
public record LayerGuard(LayerContext service) {
    /** A directory for each container whose data was set aside. Only the operator deletes them. */
    private static final String KEPT = "kept-files";

    /** For each service, a directory for each container. Only the operator deletes them, because they may have data. */
    private static final String GENERATED = "generated-files";

    private static final String COPY = "layer.new";

    /** A plan shows only 255 characters of an objection. */
    private static final int LONGEST_PLACE = 50;

    /** Why these running containers must not be replaced. It writes the script that the answer names. */
    public Optional<String> objection(List<Container> containers, Programs programs) {
        return Optional.of(placesOfData(containers, programs))
                .filter(places -> !places.isEmpty())
                .map(this::loss);
    }

    /** For those of the containers that run and have data outside their mounts. */
    public Map<Container, SortedSet<Path>> placesOfData(List<Container> containers, Programs programs) {
        Map<Container, SortedSet<Path>> places = new LinkedHashMap<>();
        for (Container container :
                containers.stream().filter(LayerScan::hasProcesses).toList()) {
            try (LayerScan scan = new LayerScan(service, container, programs)) {
                places.put(container, scan.placesOfData());
            }
        }
        places.values().removeIf(Set::isEmpty);
        return places;
    }

    private String loss(Map<Container, SortedSet<Path>> places) {
        Map.Entry<Container, SortedSet<Path>> first =
                places.entrySet().iterator().next();
        String place = first.getValue().first().toString();
        int others = places.values().stream().mapToInt(Set::size).sum() - 1;
        return first.getKey().service() + " would lose "
                + Text.excerpt(place, LONGEST_PLACE)
                + ", which is in no mount" + (others == 0 ? "" : ", and " + others + " more")
                + ". To move that to a volume, run 'sh " + new FileMove(service).script(places.keySet())
                + "'. To give it up, add it to skip";
    }

    /** Refuses to replace these containers if one has data. */
    public void requireNoData(List<Container> containers) {
        objection(containers, service.programs()).ifPresent(why -> {
            throw refused(why);
        });
        requireNoDataInStopped(containers);
    }

    /** Some programs save their data only when they stop. */
    public void requireNoDataInStopped(List<Container> containers) {
        for (Container container : unsecured(containers)) {
            if (!LayerScan.hasProcesses(container)) {
                secure(container, false).ifPresent(file -> {
                    throw refused(loss(Map.of(container, new TreeSet<>(Set.of(file)))));
                });
            }
        }
    }

    /** Sets the files of those containers aside that Compose is about to replace. It asks for their services only if that matters. */
    public void keepFiles(List<Container> containers, Supplier<Set<String>> replacedServices) {
        List<Container> unsecured = unsecured(containers);
        Set<String> replaced = unsecured.isEmpty() ? Set.of() : replacedServices.get();
        unsecured.stream()
                .filter(container -> replaced.contains(container.service()))
                .forEach(this::keepFiles);
    }

    /** Whether one of these that runs has such a path. */
    public static boolean exists(List<Container> containers, String path) {
        return containers.stream()
                .filter(LayerScan::hasProcesses)
                .anyMatch(container ->
                        LayerView.ofRunning(container).exists(Path.of("/").resolve(path)));
    }

    private void keepFiles(Container container) {
        try {
            secure(container, true)
                    .ifPresent(file -> service.printer()
                            .line("fact: " + NoticeFacts.PREFIX + "files-of-" + container.service() + "="
                                    + container.service() + " had files outside its mounts; they are kept in "
                                    + keptFilesOf(container)));
        } catch (ComposeFailure | UncheckedIOException failure) {
            if (failure instanceof ComposeFailure own) {
                own.rethrowIfFinal();
            }
            String problem = "the files that " + container.name() + " has outside its mounts cannot be kept: "
                    + failure.getMessage();
            if (!service.records().lines(SECURED).contains(unserved(container))) {
                throw failed(
                        problem + ". To give them up, run 'docker rm --force " + container.name() + "', and retry");
            }
            service.printer().remark("warning: " + problem);
        }
    }

    /** Notes that no client has reached these containers, so that a failure to keep their files does not hold up their rollback. */
    public void noteUnserved(List<Container> containers) {
        containers.forEach(container -> remember(unserved(container)));
    }

    private static String unserved(Container container) {
        return stamp(container) + " unserved";
    }

    /** The directories with data that was set aside. */
    public List<Path> kept() {
        return service.records().list(KEPT).stream()
                .map(name -> service.records().path(KEPT + "/" + name))
                .toList();
    }

    private Path keptFilesOf(Container container) {
        return service.records().path(KEPT + "/" + container.service() + "-" + container.shortId());
    }

    private List<Container> unsecured(List<Container> containers) {
        List<String> secured = service.records().lines(SECURED);
        return containers.stream()
                .filter(container -> container.state().status() != Container.Status.CREATED)
                .filter(container -> !secured.contains(stamp(container)))
                .toList();
    }

    private static String stamp(Container container) {
        return container.id() + " " + container.state().startedAt();
    }

    private void remember(String line) {
        List<String> current =
                service.containers().get().stream().map(LayerGuard::stamp).toList();
        service.records()
                .store(
                        SECURED,
                        Stream.concat(service.records().lines(SECURED).stream(), Stream.of(line))
                                .filter(each -> current.stream().anyMatch(each::startsWith))
                                .distinct()
                                .toList());
    }

    /** Sets the container's generated files aside, and with {@code keepsData} its data too. Returns a file of that data. */
    private Optional<Path> secure(Container container, boolean keepsData) {
        Path directory = service.records().path(COPY);
        delete(directory);
        try (LayerScan scan = new LayerScan(service, container, service.programs())) {
            LayerView copy = scan.copyTo(directory);
            List<Path> data = new ArrayList<>();
            scan.judge(copy, (change, verdict) -> {
                if (verdict == Verdict.DATA && data.isEmpty()) {
                    data.add(change.path());
                }
            });
            if (data.isEmpty()) {
                keepGenerated(container, scan, copy);
            } else if (keepsData) {
                keepAll(directory, keptFilesOf(container));
            }
            if (data.isEmpty() && !LayerScan.hasProcesses(container)) {
                remember(stamp(container));
            }
            return data.stream().findFirst();
        } finally {
            delete(directory);
        }
    }

    /** The copy must be on the disk before the container is removed. */
    private void keepAll(Path copy, Path target) {
        unchecked(() -> {
            DurableFiles.directories(target.resolveSibling(""));
            FileTrees.delete(target);
            return Files.move(copy, target);
        });
        Programs.Answer synced = service.programs().run(List.of("sync", "--file-system", target.toString()));
        if (!synced.succeeded()) {
            throw failed(synced.lastLine());
        }
    }

    private void keepGenerated(Container container, LayerScan scan, LayerView copy) {
        String ofService = GENERATED + "/" + container.service();
        LayerView target = new LayerView(service.records().path(ofService + "/" + container.shortId()), false);
        scan.judge(copy, (change, verdict) -> {
            if (verdict == Verdict.GENERATED) {
                Path file = target.locate(change.path());
                unchecked(() -> {
                    DurableFiles.directories(target.root());
                    Files.createDirectories(file.resolveSibling(""));
                    return Files.move(copy.locate(change.path()), file, StandardCopyOption.REPLACE_EXISTING);
                });
            }
        });
    }

    private static void delete(Path tree) {
        unchecked(() -> {
            FileTrees.delete(tree);
            return true;
        });
    }
}
