package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;
import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;

import com.google.gson.JsonObject;
import dev.rota.agent.action.compose.host.ComposeTool;
import dev.rota.agent.action.compose.host.ProjectFiles;
import dev.rota.agent.action.compose.model.Container;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Runs a command in a new container of the service. All have one name, so the engine itself prevents two migrations at once. */
record OneOffContainer(ManagedService service) {
    private static final Duration POLL = Duration.ofMillis(500);

    String name() {
        return service.settings().prefix() + "-task";
    }

    boolean runs() {
        return service.docker().container(name()).filter(Container::isActive).isPresent();
    }

    /** Waits for one that another command has started, or whose client was killed, and shows the end of its output. */
    void await() {
        if (runs()) {
            service.printer().remark("waiting for " + name() + ", which an earlier command has started");
            while (runs()) {
                service.programs().pause(POLL);
            }
            service.docker()
                    .container(name())
                    .ifPresent(ended -> service.docker().log(ended).forEach(service.printer()::remark));
            service.refresh();
        }
    }

    /** The same, but a time-out removes it. */
    void awaitOrEnd() {
        var unused = removingAtTimeOut(() -> {
            await();
            return 0;
        });
    }

    /**
     * Returns the command's exit code. The command replaces the image's entrypoint, unless {@code --with-entrypoint} is among the options.
     *
     * @param words options of {@code compose run}, then {@code --} and the command
     * @param image instead of the installed one
     */
    int run(List<String> words, Optional<String> image) {
        Path override = service.records().temporary(override(image).getBytes(StandardCharsets.UTF_8));
        try {
            ProjectFiles files = service.files();
            ComposeTool tool = new ComposeTool(
                    service.programs(),
                    service.settings().project(),
                    files.withFiles(
                            Stream.concat(files.composeFiles().stream(), Stream.of(override))
                                    .toList(),
                            files.environmentFiles()));
            List<String> command = tool.command(service.profiles(Set.of(service.name())), arguments(words));
            await();
            removeIfEnded();
            int exit = removingAtTimeOut(() -> {
                int code = service.programs()
                        .runAttached(command, Map.of(), files.directory().toString());
                // The client may have lost its connection.
                await();
                return code;
            });
            removeIfEnded();
            return exit;
        } finally {
            unchecked(() -> Files.deleteIfExists(override));
        }
    }

    /** {@code compose run} obeys the service's {@code pull_policy}, and has no option against that in older versions. */
    private String override(Optional<String> image) {
        JsonObject settings = new JsonObject();
        settings.addProperty("pull_policy", "never");
        image.ifPresent(reference -> settings.addProperty("image", reference));
        JsonObject services = new JsonObject();
        services.add(service.name(), settings);
        return "{\"services\": " + services + "}";
    }

    private List<String> arguments(List<String> words) {
        int separator = words.indexOf("--");
        if (separator < 0 || separator == words.size() - 1) {
            throw refused("a one-off container needs '--' and a command");
        }
        List<String> options = new ArrayList<>(words.subList(0, separator));
        String program = words.get(separator + 1);
        List<String> arguments =
                new ArrayList<>(List.of("--progress", "quiet", "run", "--no-deps", "--no-TTY", "--name", name()));
        // A new container would get empty anonymous volumes. A colon in the image's path would begin another field of
        // the option.
        service.newest(service.name()).stream()
                .flatMap(container -> container.mounts().stream())
                .filter(mount -> mount.isAnonymous() && !mount.path().contains(":"))
                .forEach(mount -> arguments.addAll(List.of("--volume", mount.volume() + ":" + mount.path())));
        boolean keepsEntrypoint = options.remove("--with-entrypoint");
        arguments.addAll(options);
        // Compose splits an entrypoint into words as a shell does.
        arguments.addAll(
                keepsEntrypoint
                        ? List.of(service.name(), program)
                        : List.of("--entrypoint", "'" + program + "'", service.name()));
        arguments.addAll(words.subList(separator + 2, words.size()));
        return arguments;
    }

    /** Without {@code --force}, so that a command that has just begun is never ended. */
    private void removeIfEnded() {
        service.docker()
                .container(name())
                .ifPresent(ended -> service.docker().runIfPossible("rm", "--volumes", ended.id()));
    }

    /** Ending Docker's client does not end its command. */
    private int removingAtTimeOut(IntSupplier work) {
        return service.programs()
                .onTimeOut(List.of("sh", "-c", "docker rm --force --volumes \"$0\" >/dev/null 2>&1", name()), work);
    }
}
