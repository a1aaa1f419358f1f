package dev.rota.e2e;

import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.demo.Http;
import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Debian's Prometheus and promtool, unpacked in the test cache. The server listens on loopback. */
final class Prometheus implements AutoCloseable {
    private static final Duration WITHIN = Duration.ofSeconds(90);

    private final Site site;
    private final Tools tools;
    private final String address;

    /** One series of an instant vector. */
    record Sample(Map<String, String> labels, double value) {}

    /** A scrape target, {@code HOST:PORT}, and the labels that are added to its series. */
    record Target(String address, Map<String, String> labels) {}

    /** Fetches the package, or skips the test with the reason. Takes one of {@code ports}; nothing is started yet. */
    Prometheus(Path directory, Ports ports) throws IOException, InterruptedException {
        Path repository = Path.of(System.getProperty("rota.repository")).toRealPath();
        this.site = new Site(repository, directory, 0, ports, new Processes(directory));
        this.tools = new Tools(site, "prometheus", List.of("prometheus"));
        this.address = "127.0.0.1:" + ports.next();
        try {
            tools.prepare();
        } catch (Unavailable e) {
            abort("Prometheus is not available: " + e.getMessage());
        }
    }

    /** The base URL of the server, which is known before it starts. */
    String url() {
        return "http://" + address;
    }

    /** Starts the server and waits until it answers queries. The first scrape follows about five seconds later. */
    void start(String job, List<Target> targets, Duration interval, List<Path> ruleFiles)
            throws IOException, InterruptedException {
        String every = interval.toMillis() + "ms";
        List<Map<String, Object>> groups = targets.stream()
                .map(target -> Map.of("targets", List.of(target.address()), "labels", target.labels()))
                .toList();
        Map<String, Object> configuration = Map.of(
                "global", Map.of("scrape_interval", every, "evaluation_interval", every),
                "rule_files", ruleFiles.stream().map(Path::toString).toList(),
                "scrape_configs", List.of(Map.of("job_name", job, "static_configs", groups)));
        Path file = Files.writeString(site.directory().resolve("prometheus.yml"), new Gson().toJson(configuration));
        List<String> command = command(
                "prometheus",
                "--config.file=" + file,
                "--storage.tsdb.path=" + site.directory().resolve("tsdb"),
                "--web.listen-address=" + address);
        Processes.Child server = site.processes().start("prometheus", command, Map.of(), site.directory());
        Until.holds("Prometheus is ready", WITHIN, () -> {
            if (!server.process().isAlive()) {
                throw new IOException("Prometheus ended:\n" + Files.readString(server.log()));
            }
            return Http.get(url() + "/-/ready").isPresent();
        });
    }

    /** Evaluates a query whose result is an instant vector; throws when Prometheus rejects it. */
    List<Sample> query(String promql) throws IOException, InterruptedException {
        String body = Http.get(url() + "/api/v1/query?query=" + URLEncoder.encode(promql, StandardCharsets.UTF_8))
                .orElseThrow(() -> new IOException("Prometheus did not evaluate " + promql));
        return Json.list(Json.object(Json.parse(body), "data"), "result").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .map(Prometheus::sample)
                .toList();
    }

    /** Runs promtool. */
    Outcome promtool(String... arguments) throws IOException, InterruptedException {
        return run(command("promtool", arguments));
    }

    /** Runs {@code promtool check metrics}, which reads the exposition text from standard input. */
    Outcome checkMetrics(String text) throws IOException, InterruptedException {
        Path file = Files.writeString(site.directory().resolve("metrics.txt"), text);
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" < \"$0\"", file.toString()));
        command.addAll(command("promtool", "check", "metrics"));
        return run(command);
    }

    /** Stops the server by its process id. */
    @Override
    public void close() {
        site.processes().close();
    }

    private Outcome run(List<String> command) throws IOException, InterruptedException {
        return site.processes().run(command, site.directory(), WITHIN);
    }

    private List<String> command(String program, String... arguments) {
        List<String> command = new ArrayList<>(tools.command("usr/bin/" + program));
        command.addAll(List.of(arguments));
        return command;
    }

    private static Sample sample(JsonObject series) {
        Map<String, String> labels = new TreeMap<>();
        Json.object(series, "metric").asMap().forEach((name, value) -> labels.put(name, value.getAsString()));
        String value = Json.list(series, "value").get(1).getAsString();
        return new Sample(labels, Double.parseDouble(value.replace("Inf", "Infinity")));
    }
}
