package dev.rota.demo;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The coordinators of an installation and their processes. A single one is named {@code demo}; several are {@code c1}, {@code c2} and so
 * on. The first one has the certificate authority.
 */
public final class Coordinators {
    private static final Gson GSON = new Gson();

    private final Site site;
    private final Network network;
    private final Map<String, Place> places = new LinkedHashMap<>();
    private final Map<String, String> consoles = new LinkedHashMap<>();

    /**
     * The addresses and paths of one coordinator.
     *
     * @param process the name of its process and log
     */
    private record Place(String name, String process, String address, String peer, Path data, Path config) {}

    /** Describes one coordinator, or at least three, below a directory. Creates no files. */
    Coordinators(Site site, Path directory, int count, Network network) {
        this.site = site;
        this.network = network;
        List<String> names = count == 1
                ? List.of("demo")
                : IntStream.rangeClosed(1, count).mapToObj(i -> "c" + i).toList();
        for (String name : names) {
            String process = count == 1 ? "coordinator" : name;
            places.put(
                    name,
                    new Place(
                            name,
                            process,
                            address(name),
                            count == 1 ? "" : address(name),
                            directory.resolve(count == 1 ? "data" : name + "-data"),
                            directory.resolve(process + ".yaml")));
        }
    }

    private String address(String name) {
        return network.host(name) + ":" + site.ports().next();
    }

    /** Enables the web consoles, each on its own loopback address because browsers keep cookies per host. Call it before {@link #setUp}. */
    public void serveConsoles() {
        places.keySet()
                .forEach(name -> consoles.put(
                        name,
                        "127.0.0." + (consoles.size() + 1) + ":" + site.ports().next()));
    }

    public List<String> names() {
        return List.copyOf(places.keySet());
    }

    /** The addresses for agents and operators, in order. */
    public List<String> addresses() {
        return places.values().stream().map(Place::address).toList();
    }

    public Path data(String name) {
        return place(name).data();
    }

    public Path log(String name) {
        return site.directory().resolve("log").resolve(place(name).process() + ".log");
    }

    /** Starts a coordinator without waiting for it to be ready. */
    public void start(String name) throws IOException {
        Place place = place(name);
        List<String> command = new ArrayList<>(network.enter(name));
        command.addAll(List.of(
                site.repository().resolve("deploy/bin/rota-coordinator").toString(),
                "serve",
                "--config",
                place.config().toString()));
        site.processes().start(place.process(), command, Installation.SHORT_RUN, site.directory());
    }

    /** Kills a coordinator and waits for it to exit. */
    public void kill(String name) throws InterruptedException {
        site.processes().kill(place(name).process());
    }

    /** Suspends a coordinator until {@link #thaw}. */
    public void freeze(String name) throws IOException, InterruptedException {
        site.processes().signal(place(name).process(), "STOP");
    }

    /** Resumes a suspended coordinator. */
    public void thaw(String name) throws IOException, InterruptedException {
        site.processes().signal(place(name).process(), "CONT");
    }

    /** Whether a coordinator's process is alive, even if suspended. */
    public boolean runs(String name) {
        return site.processes().running(place(name).process()).isPresent();
    }

    /** The {@code rota-coordinator} commands that give each coordinator its certificate, in order. */
    List<List<String>> setUp() {
        List<List<String>> commands = new ArrayList<>();
        String authority = places.values().iterator().next().data().toString();
        for (Place place : places.values()) {
            // The loopback address is for a Relay.
            String host =
                    network.host(place.name()) + (network.enterAsOperator().isEmpty() ? "" : ",127.0.0.1");
            commands.add(
                    commands.isEmpty()
                            ? List.of("init", "--data", authority, "--name", place.name(), "--address", host)
                            : List.of(
                                    "issue",
                                    "coordinator",
                                    place.name(),
                                    "--address",
                                    host,
                                    "--out",
                                    place.data().resolve("tls").toString(),
                                    "--data",
                                    authority));
        }
        return commands;
    }

    /** Writes each coordinator's configuration: its own settings plus the common ones. */
    void writeSettings(Supplier<Map<String, Object>> common) throws IOException {
        for (Place place : places.values()) {
            Map<String, Object> settings = new LinkedHashMap<>();
            settings.put("name", place.name());
            settings.put("data", place.data().toString());
            settings.put("listen", place.address());
            settings.putAll(common.get());
            Optional.ofNullable(consoles.get(place.name()))
                    .ifPresent(listen -> settings.put("web", Map.of("listen", listen)));
            if (places.size() > 1) {
                settings.put(
                        "coordinators",
                        places.values().stream()
                                .map(p -> Map.of("name", p.name(), "address", p.address(), "peer", p.peer()))
                                .toList());
            }
            Files.writeString(place.config(), GSON.toJson(settings) + "\n");
        }
    }

    private Place place(String name) {
        return Optional.ofNullable(places.get(name))
                .orElseThrow(() -> new IllegalArgumentException("there is no coordinator " + name));
    }
}
