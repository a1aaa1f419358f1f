package dev.rota.demo.appcircle;

import com.google.common.io.Resources;
import dev.rota.demo.Http;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Processes;
import dev.rota.demo.Product;
import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.Until;
import dev.rota.demo.standin.Clients;
import dev.rota.demo.standin.ReleasePackage;
import dev.rota.demo.standin.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A self-hosted Appcircle server: one host with a stand-in for its script and its containers. It always stops for an upgrade. */
public final class AppcircleProduct implements Product {
    /** The installed version comes first. The path from it to 3.30.0 requires 3.29.0. */
    private static final List<String> VERSIONS = List.of("3.28.3", "3.29.0", "3.30.0");

    public static final List<String> PHASES = List.of("backup", "check", "install", "start", "stop");
    private static final Duration WITHIN = Duration.ofMinutes(1);
    private static final String NODE = "n1";
    private static final String PROJECT = "spacetech";
    private static final String NOTES = "release-notes.md";
    public static final List<String> TARGETS = VERSIONS.subList(1, VERSIONS.size());

    private final Site site;
    private final Tools tools;
    private final Path home;
    private final int port;
    private final List<ReleaseFile> releases = new ArrayList<>();
    private final Clients clients = new Clients(5, 25);

    public AppcircleProduct(Site site) {
        this.site = site;
        this.tools = new Tools(site);
        this.home = site.directory().resolve(NODE);
        this.port = site.ports().next();
    }

    @Override
    public String name() {
        return "appcircle";
    }

    @Override
    public String cluster() {
        return "builds";
    }

    @Override
    public List<String> nodes() {
        return List.of(NODE);
    }

    @Override
    public String installedVersion() {
        return VERSIONS.get(0);
    }

    @Override
    public String defaultTarget() {
        return VERSIONS.get(VERSIONS.size() - 1);
    }

    @Override
    public void prepare() throws IOException, InterruptedException, Unavailable {
        tools.prepare();
        for (String version : VERSIONS) {
            releases.add(ReleaseFile.of(version, archive(version, version)));
        }
        Files.createDirectories(fault(""));
        Files.createDirectories(containers().resolve("images"));
        Files.createDirectories(volumes());
        Path bin = home.resolve("bin");
        Tools.program(bin, "php", tools.php());
        Tools.program(bin, "curl", tools.command("curl"));
        Tools.program(bin, "sqlite3", tools.command("sqlite3"));
        Tools.program(bin, "crontab", List.of("true"));
        Tools.program(
                bin, "docker", List.of(standin("appcircle/docker"), volumes().toString()));
        Tools.program(bin, "sudo", List.of(standin("sudo")), fault("check"), "sudo: a password is required");
        Tools.program(
                bin,
                "snapshot",
                List.of(standin("appcircle/snapshot"), volumes().toString()),
                fault("backup"),
                "snapshot: no space left on device");
        ReleasePackage.unzip(releases.get(0).artifact(), root());
        Path project = Files.createDirectories(root().resolve("projects").resolve(PROJECT));
        Files.writeString(project.resolve("global.yaml"), "external:\n  scheme: http\n  port: " + port + "\n");
        Files.writeString(project.resolve("generated-secret.yaml"), "secret: made once\n");
    }

    private String standin(String file) {
        return site.repository().resolve("deploy/standin").resolve(file).toString();
    }

    /** Builds a package whose name and content have different versions. */
    public Path archive(String name, String version) throws IOException {
        String script = Files.readString(Path.of(standin("appcircle/ac-self-hosted.sh")));
        return ReleasePackage.zip(
                site.directory().resolve("artifacts/appcircle-server-linux-x64-%s-1712.zip".formatted(name)),
                new TreeMap<>(Map.of(
                        "ac-self-hosted.sh",
                        script.replace("@VERSION@", version),
                        "helper-tools/services.php",
                        Files.readString(Path.of(standin("appcircle/services.php"))))));
    }

    @Override
    public List<ReleaseFile> releases() {
        return List.copyOf(releases);
    }

    @Override
    public Optional<Path> notes() throws IOException {
        Path directory = Files.createDirectories(site.directory().resolve("notes"));
        Files.write(
                directory.resolve(NOTES), Resources.toByteArray(Resources.getResource(AppcircleProduct.class, NOTES)));
        return Optional.of(directory);
    }

    @Override
    public Map<String, String> assumptions() {
        return Map.of("dmz", "no", "proxy", "no", "snapshot", "yes");
    }

    @Override
    public void startCluster() throws IOException, InterruptedException {
        for (String command : List.of("export", "upgrade", "up")) {
            script(command);
        }
        Until.holds("Appcircle serves", WITHIN, () -> Http.get(url() + "/ready").isPresent());
    }

    /** The script's output for a command. The exit code of {@code check} is meaningless. */
    public String script(String command) throws IOException, InterruptedException {
        Processes.Outcome outcome = site.processes()
                .run(
                        List.of(root().resolve("ac-self-hosted.sh").toString(), "-n", PROJECT, command),
                        agentEnvironment(NODE),
                        root(),
                        WITHIN,
                        line -> {});
        return command.equals("check") ? outcome.output() : outcome.orThrow(command);
    }

    @Override
    public Map<String, String> agentParameters(String node) {
        return Map.of(
                "root", root().toString(),
                "project", PROJECT,
                "page", url() + "/",
                "user", System.getProperty("user.name"),
                "releases", home.resolve("releases").toString(),
                "saved", home.resolve("saved").toString(),
                "snapshot", home.resolve("bin/snapshot").toString());
    }

    @Override
    public Map<String, String> agentEnvironment(String node) {
        return Tools.path(home.resolve("bin"));
    }

    @Override
    public void startLoad() throws IOException, InterruptedException {
        clients.start(url());
    }

    @Override
    public LoadFigures stopLoad() throws InterruptedException {
        return clients.stop();
    }

    @Override
    public void injectFault(String phase, String node, String target) throws IOException {
        if (!PHASES.contains(phase)) {
            throw new IllegalArgumentException(
                    "Appcircle can be made to fail in " + String.join(", ", PHASES) + ", not in " + phase);
        }
        Files.writeString(fault(phase), "");
    }

    @Override
    public void heal() throws IOException {
        for (String phase : PHASES) {
            Files.deleteIfExists(fault(phase));
        }
    }

    @Override
    public String healCommand() {
        return "rm -f " + fault("*");
    }

    @Override
    public List<String> describeNodes() throws InterruptedException {
        try {
            return List.of(NODE + ": " + script("check").strip() + "; "
                    + script("version").lines().findFirst().orElse(""));
        } catch (IOException e) {
            return List.of(NODE + ": " + e.getMessage());
        }
    }

    @Override
    public List<String> verify(Map<String, String> versions) throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        String wanted = versions.getOrDefault(NODE, "");
        try {
            if (!script("version").startsWith("Appcircle script version: " + wanted + "\n")) {
                wrong.add(NODE + ": expected version " + wanted + ", found " + script("version"));
            }
            if (!imageVersion().equals(wanted)) {
                wrong.add(NODE + ": expected images of " + wanted + ", found " + imageVersion());
            }
            if (!script("check").contains("All services are running successfully")) {
                wrong.add(NODE + ": " + script("check"));
            }
            if (Files.exists(containers().resolve("reset-was-called"))) {
                wrong.add("all data was deleted by 'reset'");
            }
        } catch (IOException e) {
            wrong.add(String.valueOf(e.getMessage()));
        }
        return wrong;
    }

    private String imageVersion() throws IOException {
        return Files.readString(containers().resolve("images").resolve(PROJECT)).strip();
    }

    @Override
    public Map<String, Object> reportExtras() {
        return clients.failures();
    }

    /** Address of its services. */
    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** The directory of the script. */
    public Path root() {
        return home.resolve("appcircle-server");
    }

    /** The content and migration level of the containers' database, without the load's keys. */
    public String data() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(tools.command("sqlite3"));
        command.addAll(List.of(
                volumes().resolve("data.sqlite").toString(),
                "SELECT * FROM kv WHERE key NOT LIKE '%-client-%' ORDER BY key"));
        return Files.readString(volumes().resolve("data-version"))
                + site.processes().run(command, home, WITHIN).orThrow("sqlite3");
    }

    /** Images and volumes of the containers, which are not in the installation. */
    public Path containers() {
        return home.resolve("containers");
    }

    private Path volumes() {
        return containers().resolve("volumes").resolve(PROJECT);
    }

    private Path fault(String phase) {
        return home.resolve("fault").resolve(phase);
    }

    @Override
    public void shutDown() throws InterruptedException {
        clients.close();
        Processes.stopByFile(volumes().resolve("pid"), Processes.GRACE);
    }
}
