package dev.rota.demo.mattermost;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.standin.Front;
import dev.rota.demo.standin.Postgres;
import dev.rota.demo.standin.Tools;
import dev.rota.demo.standin.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One node: its installation, its unit, and the programs its agent finds on the PATH. */
final class MattermostNode {
    /** The fault file that makes the dump fail. A schema-only dump has another first argument, and is not affected. */
    static final String NO_DUMP = "backup--no-password";

    /** Access token of the system administrator. */
    static final String TOKEN = "t0ken";

    /** Last part of the incoming webhook's address. */
    static final String HOOK = "upgrades";

    private static final String UNIT = "mattermost";
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();
    private static final Duration WITHIN = Duration.ofMinutes(1);

    private final Site site;
    private final String name;
    private final Path home;
    private final String address;
    private Optional<Units> made = Optional.empty();

    MattermostNode(Site site, String name) {
        this.site = site;
        this.name = name;
        this.home = site.directory().resolve(name);
        this.address = "127.0.0.1:" + site.ports().next();
    }

    String name() {
        return name;
    }

    String url() {
        return "http://" + address;
    }

    Path root() {
        return home.resolve("mattermost");
    }

    Path configuration() {
        return root().resolve("config/config.json");
    }

    /** The password file for the dump program, readable only by its owner. */
    private Path password() {
        return root().resolve("config/rota-dump.secret");
    }

    /** Unpacks the release and configures it. */
    void install(Path artifact, Tools tools, Postgres postgres, Front front) throws IOException, InterruptedException {
        Files.createDirectories(fault(""));
        site.processes()
                .run(List.of("tar", "-xzf", artifact.toString(), "-C", home.toString()), home, WITHIN)
                .orThrow("unpacking " + artifact);
        Files.createDirectories(root().resolve("plugins/calendar"));
        Files.writeString(root().resolve("plugins/calendar/plugin.json"), "{\"id\": \"calendar\"}\n");
        Files.writeString(root().resolve("data/picture.png"), "uploaded before\n");
        Files.writeString(configuration(), GSON.toJson(settings(postgres)) + "\n");
        Files.createFile(
                password(), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(
                password(),
                "127.0.0.1:%d:*:%s:%s%n"
                        .formatted(postgres.port(), MattermostDatabase.USER, MattermostDatabase.PASSWORD));

        Units units = new Units(site, home);
        made = Optional.of(units);
        Path bin = home.resolve("bin");
        Tools.program(bin, "php", tools.php());
        Tools.program(bin, "curl", tools.command("curl"));
        for (String program : List.of("psql", "initdb", "pg_ctl")) {
            Tools.program(bin, program, postgres.command(program));
        }
        Tools.program(
                bin,
                "pg_dump",
                postgres.command("pg_dump"),
                fault(NO_DUMP),
                "pg_dump: error: connection to server failed");
        Tools.program(
                bin, "cp", List.of("/bin/cp"), fault("install"), "cp: cannot create file: No space left on device");
        Tools.program(bin, "proxy", front.program(), fault("$1"), "proxy: does not answer");
        Map<String, String> environment = new LinkedHashMap<>(units.path());
        environment.put("STANDIN_NODE", name);
        environment.put("STANDIN_FAULTS", fault("").toString());
        units.define(
                UNIT,
                root().resolve("bin/mattermost").toString(),
                environment,
                "WorkingDirectory=" + root(),
                "Type=notify",
                "TimeoutStartSec=1h");
    }

    private Map<String, Object> settings(Postgres postgres) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put(
                "ServiceSettings",
                new TreeMap<>(Map.of(
                        "ListenAddress",
                        address,
                        "EnableLocalMode",
                        true,
                        "LocalModeSocketLocation",
                        "logs/local.socket")));
        settings.put(
                "SqlSettings", Map.of("DriverName", "postgres", "DataSource", MattermostDatabase.url(postgres, true)));
        settings.put("FileSettings", Map.of("Directory", "./data/"));
        settings.put("ClusterSettings", Map.of("Enable", true, "ClusterName", "demo"));
        settings.put("Demo", Map.of("Token", TOKEN, "Hook", HOOK));
        return settings;
    }

    void start() throws IOException, InterruptedException {
        units().systemctl("start", UNIT);
    }

    /** Stops the server process, regardless of its unit's state. */
    void end() {
        made.flatMap(units -> units.process(UNIT)).ifPresent(Processes::killNow);
    }

    /** The file that activates a fault while it exists. */
    Path fault(String fault) {
        return home.resolve("fault").resolve(fault);
    }

    /** The file that makes stopping the unit fail while it exists. */
    Path stuck() {
        return units().fault("stop", UNIT);
    }

    private Units units() {
        return made.orElseThrow(() -> new IllegalStateException(name + " was not made"));
    }

    Map<String, String> environment() {
        return units().path();
    }

    Map<String, String> parameters(Postgres postgres, Front front) {
        Map<String, String> parameters = new LinkedHashMap<>();
        parameters.put("root", root().toString());
        parameters.put("user", System.getProperty("user.name"));
        parameters.put("url", url());
        parameters.put("database_name", MattermostDatabase.url(postgres, false));
        parameters.put("database_password", password().toString());
        parameters.put("proxy", home.resolve("bin/proxy").toString());
        parameters.put("announce", front.url() + "/hooks/" + HOOK);
        parameters.put("cluster", site.nodeCount() > 1 ? "yes" : "no");
        parameters.put("token", TOKEN);
        return parameters;
    }
}
