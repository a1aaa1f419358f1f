package dev.rota.agent.action.compose.host;

import com.google.gson.JsonParseException;
import dev.rota.agent.action.api.Activity;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.ContainerLoad;
import dev.rota.agent.action.compose.model.Image;
import dev.rota.agent.action.compose.model.JsonFields;
import dev.rota.agent.action.compose.model.Network;
import dev.rota.agent.action.compose.model.Volume;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Docker's command line, with typed answers. */
public final class Docker {
    /** Keeps the answer of one call well below the limit of a command's output. */
    private static final int INSPECTED_AT_ONCE = 16;

    /** Enough to find a line among those that ten seconds of Rota's own requests cause. */
    private static final int ACTIVITY_LINES = 500;

    private static final int LISTINGS = 4;
    private static final Pattern ABSENT = Pattern.compile(
            "no such (container|image|network|object|volume)|network \\S+ not found", Pattern.CASE_INSENSITIVE);

    private final Programs programs;
    private final Optional<EngineSocket> socket;

    public Docker(Programs programs) {
        this.programs = programs;
        this.socket = EngineSocket.of(programs.environment());
    }

    /** Why Rota cannot use this host's container engine. */
    public Optional<String> objection() {
        Programs.Answer version = attempt("version", "--format", "{{json .Server}}");
        if (version.succeeded()) {
            return Optional.of("the container engine is Podman, which is not supported")
                    .filter(any -> version.text().toLowerCase(Locale.ROOT).contains("podman"));
        }
        if (isInstalled("docker")) {
            return Optional.of(System.getProperty("user.name") + " cannot reach Docker: " + version.lastLine());
        }
        return Optional.of("Docker is not installed" + (isInstalled("podman") ? ", and Podman is not supported" : ""));
    }

    private boolean isInstalled(String program) {
        return programs.run(List.of("sh", "-c", "command -v \"$0\"", program)).succeeded();
    }

    /** The images that run under Podman, if it is installed. */
    public List<String> podmanImages() {
        Programs.Answer listed = programs.run(List.of("podman", "ps", "--format", "{{.Image}}"));
        return listed.succeeded() ? listed.text().lines().toList() : List.of();
    }

    /** The containers of a project's services, newest first. */
    public List<Container> containersOf(String project) {
        return containers(Optional.of(Container.LABEL + "project=" + project)).stream()
                .filter(container -> container.project().equals(project))
                .toList();
    }

    /** All containers of the host, newest first. */
    public List<Container> containers() {
        return containers(Optional.empty());
    }

    private List<Container> containers(Optional<String> label) {
        Optional<List<Container>> found = socket.flatMap(engine -> engine.containers(label));
        // Others may remove a container between the listing and the inspection.
        for (int i = 0; found.isEmpty() && i < LISTINGS; i++) {
            Programs.Answer ids = label.isEmpty()
                    ? attempt("ps", "--all", "--quiet")
                    : attempt("ps", "--all", "--quiet", "--filter", "label=" + label.get());
            if (!ids.succeeded()) {
                throw ComposeFailure.failed("the container engine does not answer: " + ids.lastLine());
            }
            found = inspect("container", ids.text().lines().toList(), Container::of);
        }
        return found.orElseThrow(() -> ComposeFailure.failed("the host's containers keep changing"));
    }

    public Optional<Container> container(String name) {
        return inspect("container", name).map(Container::of);
    }

    /** Empty if the host does not have it. A container can outlive its image. */
    public Optional<Image> image(String reference) {
        return reference.isEmpty()
                ? Optional.empty()
                : inspect("image", reference).map(Image::of);
    }

    public Optional<String> imageId(String reference) {
        return image(reference).map(Image::id);
    }

    public Optional<Network> network(String name) {
        return inspect("network", name).map(Network::of);
    }

    /** The named volumes of these containers, by name. */
    public Map<String, Volume> volumesOf(List<Container> containers) {
        Map<String, Volume> volumes = new TreeMap<>();
        containers.stream()
                .flatMap(container -> container.mounts().stream())
                .filter(mount -> !mount.volume().isEmpty() && !mount.isAnonymous())
                .map(Container.Attachment::volume)
                .distinct()
                .forEach(name -> inspect("volume", name).ifPresent(json -> volumes.put(name, Volume.of(json))));
        return volumes;
    }

    private Optional<JsonFields> inspect(String kind, String name) {
        Optional<EngineSocket.Response> quick = socket.flatMap(engine -> engine.inspect(kind, name));
        return quick.isPresent()
                ? quick.get().found()
                : inspect(kind, List.of(name), json -> json)
                        .flatMap(all -> all.stream().findFirst());
    }

    /** Empty if one of them does not exist. */
    private <T> Optional<List<T>> inspect(String kind, List<String> names, Function<JsonFields, T> reader) {
        List<T> found = new ArrayList<>();
        for (int from = 0; from < names.size(); from += INSPECTED_AT_ONCE) {
            List<String> words = new ArrayList<>(List.of(kind, "inspect", "--"));
            words.addAll(names.subList(from, Math.min(names.size(), from + INSPECTED_AT_ONCE)));
            Programs.Answer answer = attempt(words);
            if (!answer.succeeded() && ABSENT.matcher(answer.text()).find()) {
                return Optional.empty();
            }
            if (!answer.succeeded()) {
                throw ComposeFailure.failed(
                        "cannot inspect the " + kind + " " + names.get(from) + ": " + answer.lastLine());
            }
            parse(answer.text()).items().forEach(json -> found.add(reader.apply(json)));
        }
        return Optional.of(found);
    }

    static JsonFields parse(String json) {
        try {
            return JsonFields.parse(json);
        } catch (JsonParseException unused) {
            // The parser's message could quote a secret.
            throw ComposeFailure.failed("the answer of Docker is not JSON");
        }
    }

    /** Pulls an image unless the host has it. */
    public void provide(String reference) {
        if (image(reference).isEmpty()) {
            Programs.Answer pulled = pull(reference);
            if (!pulled.succeeded()) {
                throw ComposeFailure.refused("cannot pull " + reference + ": " + pulled.lastLine()
                        + ". The node needs access to that registry, and root's 'docker login' if it is private");
            }
        }
    }

    public Programs.Answer pull(String reference) {
        return attempt("pull", "--quiet", "--", reference);
    }

    /** Makes a name lead to an image. */
    public void tag(String id, String name) {
        if (!imageId(name).equals(Optional.of(id))) {
            run("tag", "--", id, name);
        }
    }

    /** Writes all of a container's changes to its image into a file. */
    public void diff(Container container, Path file) {
        Programs.Answer diff =
                programs.run(List.of("sh", "-c", "docker diff \"$0\" >\"$1\"", container.id(), file.toString()));
        if (!diff.succeeded()) {
            throw ComposeFailure.failed("'docker diff " + container.name() + "' has failed: " + diff.lastLine());
        }
    }

    /** Copies a path of a container into a directory, with its owners and times. Without {@code withContent}, a directory arrives empty. */
    public void copyOut(Container container, Path path, boolean withContent, Path directory) {
        Programs.Answer copied = programs.run(List.of(
                "sh",
                "-c",
                "docker cp \"$0\" - | tar -xpf - --numeric-owner -C \"$1\" "
                        + (withContent ? "" : "--no-recursion --occurrence --no-unquote -- \"${0##*/}\""),
                container.id() + ":" + path,
                directory.toString()));
        if (!copied.succeeded()) {
            throw ComposeFailure.failed("cannot copy " + path + " from " + container.name() + ": "
                    + copied.text().lines().findFirst().orElse(""));
        }
    }

    /** The last lines of a container's log. */
    public List<String> log(Container container) {
        return log(container, 20);
    }

    private List<String> log(Container container, int lines) {
        Programs.Answer log = programs.run(
                List.of("docker", "logs", "--tail", String.valueOf(lines), container.id()),
                Map.of(),
                Optional.empty(),
                true);
        return log.succeeded() ? log.text().lines().toList() : List.of();
    }

    /** What these running containers are doing. It takes about two seconds. */
    public Activity activity(List<Container> containers) {
        Programs.Answer stats = attempt(Stream.concat(
                        Stream.of("stats", "--no-stream", "--format", "{{json .}}", "--"),
                        containers.stream().map(Container::id))
                .toList());
        if (!stats.succeeded()) {
            throw ComposeFailure.failed("'docker stats' has failed: " + stats.lastLine());
        }
        List<ContainerLoad> loads =
                stats.text().lines().map(line -> ContainerLoad.of(parse(line))).toList();
        return new Activity(
                containers.stream()
                        .flatMap(container -> log(container, ACTIVITY_LINES).stream())
                        .toList(),
                loads.stream().mapToDouble(ContainerLoad::cpuPercent).max().orElse(0),
                loads.stream().mapToLong(ContainerLoad::diskBytes).sum());
    }

    public void run(String... words) {
        run(List.of(words));
    }

    public void run(List<String> words) {
        Programs.Answer answer = attempt(words);
        if (!answer.succeeded()) {
            throw ComposeFailure.failed("'docker " + words.get(0) + "' has failed: " + answer.lastLine());
        }
    }

    /** For a removal whose object may be gone already, or still in use. */
    public void runIfPossible(String... words) {
        var unused = attempt(words);
    }

    public Programs.Answer attempt(String... words) {
        return attempt(List.of(words));
    }

    public Programs.Answer attempt(List<String> words) {
        return programs.run(Stream.concat(Stream.of("docker"), words.stream()).toList());
    }
}
