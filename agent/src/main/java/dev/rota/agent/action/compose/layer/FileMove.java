package dev.rota.agent.action.compose.layer;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;
import static java.util.stream.Collectors.joining;

import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.ImageSafety;
import dev.rota.agent.file.FileTrees;
import dev.rota.internal.ShellWords;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Copies what containers have outside their mounts into the project's directory, and prints the bind mounts for their data. */
public record FileMove(LayerContext service) {
    public static final String COMMAND = "move-files";
    private static final String SCRIPT = COMMAND + ".sh";

    /** Writes the script with which an operator runs this. It lists no paths, because clients write until then. */
    Path script(Collection<Container> containers) {
        String command = Stream.of(
                        service.program().stream(),
                        Stream.of(COMMAND),
                        containers.stream().map(Container::service))
                .flatMap(words -> words)
                .map(ShellWords::quote)
                .collect(joining(" "));
        service.records()
                .store(
                        SCRIPT,
                        List.of(
                                "# Stops containers, and copies out what they have outside their mounts.",
                                "exec " + command));
        return service.records().path(SCRIPT);
    }

    public void run(List<Container> containers) {
        service.printer().line("Add these volumes to the Compose file. Remove a mount that was misspelt.");
        containers.forEach(this::move);
        service.printer().line("Then run: docker compose up -d");
    }

    private void move(Container container) {
        SortedSet<Path> whileRunning = new TreeSet<>();
        if (LayerScan.hasProcesses(container)) {
            try (LayerScan scan = new LayerScan(service, container, service.programs())) {
                whileRunning.addAll(scan.placesOfData());
            }
        }
        Docker docker = new Docker(service.programs());
        docker.run("stop", container.id());
        Container stopped = docker.container(container.id())
                .orElseThrow(() -> failed("the container " + container.name() + " was removed"));
        String name = container.service() + "-" + container.shortId();
        Path target = service.directory().resolve(name);
        // Only an earlier copy of this container has that name.
        unchecked(() -> {
            FileTrees.delete(target);
            return true;
        });
        try (LayerScan scan = new LayerScan(service, stopped, service.programs())) {
            SortedSet<Path> places = scan.copyWithPlaces(whileRunning, target);
            service.printer()
                    .line("  " + container.service() + ":" + (places.isEmpty() ? " # needs none" : "\n    volumes:"));
            places.forEach(place -> service.printer()
                    .line("      - {type: bind, source: " + yaml("./" + name + place) + ", target: "
                            + yaml(place.toString()) + "}"));
        }
    }

    /** The container chooses the paths. */
    private static String yaml(String path) {
        String escaped = path.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "$$");
        return "\"" + ImageSafety.printable(escaped) + "\"";
    }
}
