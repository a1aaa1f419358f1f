package dev.rota.browser;

import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Upgrades the sample cluster, and takes a picture of the rollout's page during the fourth node's turn. */
public final class ReadmePicture {
    private static final int NODES = 5;
    private static final int MAX_HEIGHT = 1000;
    private static final long MAX_BYTES = 150_000;

    private ReadmePicture() {}

    /** The arguments are the repository, an empty work directory, and the file to write. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        try {
            take(Path.of(arguments[0]), Path.of(arguments[1]), Path.of(arguments[2]));
        } catch (Unavailable e) {
            System.err.println("screenshot: " + e.getMessage());
            System.exit(1);
        }
    }

    private static void take(Path repository, Path directory, Path file)
            throws IOException, InterruptedException, Unavailable {
        Chromium chromium = Chromium.find();
        Path picture = directory.resolve("rollout.png");
        try (Stage stage = new Stage(repository, directory, "sample", NODES, Optional.empty());
                Browser browser = chromium.start(directory.resolve("profile"))) {
            Runtime.getRuntime().addShutdownHook(new Thread(stage::close, "stop"));
            Installation rota = stage.rota();
            stage.product().watch();
            rota.coordinators().serveConsoles();
            stage.bringUp();
            rota.addReleases();
            String link = Json.text(
                    Json.parse(rota.rota("console", "--output", "json").orThrow("rota console")), "url");
            browser.signIn(link);
            // With the default gates of half a minute, the steps would be too narrow to see.
            String plan = Json.text(rota.plan("1.1", "--stable", "1s", "--gate-every", "200ms"), "id");
            rota.rota("apply", plan).orThrow("rota apply");
            browser.open(URI.create(link).resolve("/rollouts/shop").toString());
            for (int node = 1; node < NODES; node++) {
                String started = "[data-node=n" + node + "] .bar.in:not(.running)";
                browser.until("n" + node + " has started", () -> browser.count(started) > 0);
            }
            browser.screenshot(picture, Browser.DESKTOP, "#controls", MAX_HEIGHT);
        }
        if (Files.size(picture) > MAX_BYTES) {
            throw new IOException("the picture has " + Files.size(picture) + " bytes, more than " + MAX_BYTES);
        }
        Files.write(file, Files.readAllBytes(picture));
    }
}
