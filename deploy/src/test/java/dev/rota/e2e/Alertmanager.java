package dev.rota.e2e;

import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonParser;
import dev.rota.demo.Http;
import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Debian's Alertmanager and amtool, unpacked in the test cache. The server listens on loopback. */
final class Alertmanager implements AutoCloseable {
    private final Site site;
    private final Tools tools;
    private final String address;

    /** Starts the server, or skips the test with the reason. */
    Alertmanager(Path directory, Ports ports) throws IOException, InterruptedException {
        this.site =
                new Site(Scene.repository(), Files.createDirectories(directory), 0, ports, new Processes(directory));
        this.tools = new Tools(site, "alertmanager", List.of("prometheus-alertmanager"));
        this.address = "127.0.0.1:" + ports.next();
        try {
            tools.prepare();
        } catch (Unavailable e) {
            abort("Alertmanager is not available: " + e.getMessage());
        }
        Path file = Files.writeString(
                directory.resolve("alertmanager.yml"), "{route: {receiver: none}, receivers: [{name: none}]}");
        List<String> command = new ArrayList<>(tools.command(relocatedServer().toString()));
        command.addAll(List.of(
                "--config.file=" + file,
                "--storage.path=" + directory.resolve("data"),
                "--web.listen-address=" + address,
                "--cluster.listen-address="));
        Processes.Child server = site.processes().start("alertmanager", command, Map.of(), directory);
        Until.holds("Alertmanager is ready", Scene.LONG, () -> {
            if (!server.process().isAlive()) {
                throw new IOException("Alertmanager ended:\n" + Files.readString(server.log()));
            }
            return Http.get(url() + "/-/ready").isPresent();
        });
    }

    /** Debian's build has the path of its templates compiled in. In the copy, a relative path of the same length leads to the unpacked ones. */
    private Path relocatedServer() throws IOException {
        String program =
                Files.readString(tools.tree().resolve("usr/bin/prometheus-alertmanager"), StandardCharsets.ISO_8859_1);
        Path copy = Files.writeString(
                site.directory().resolve("alertmanager"),
                program.replace("/usr/share/prometheus/", ".usr/share/prometheus/"),
                StandardCharsets.ISO_8859_1);
        Files.createSymbolicLink(site.directory().resolve(".usr"), tools.tree().resolve("usr"));
        return Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwx------"));
    }

    private String url() {
        return "http://" + address;
    }

    /** A program that runs amtool against this server. */
    Path amtool() throws IOException {
        List<String> command = new ArrayList<>(tools.command("usr/bin/amtool"));
        command.add("--alertmanager.url=" + url());
        return Tools.program(site.directory(), "amtool", command);
    }

    /** The state of each silence that was ever made: active or expired. */
    List<String> silences() throws InterruptedException {
        String body = Http.get(url() + "/api/v2/silences").orElseThrow();
        return JsonParser.parseString(body).getAsJsonArray().asList().stream()
                .map(silence -> Json.text(Json.object(silence.getAsJsonObject(), "status"), "state"))
                .toList();
    }

    @Override
    public void close() {
        site.processes().close();
    }
}
