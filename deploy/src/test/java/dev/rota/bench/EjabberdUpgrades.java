package dev.rota.bench;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.demo.Installation;
import dev.rota.demo.IsolatedJvm;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Network;
import dev.rota.demo.Processes;
import dev.rota.demo.Stage;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.ejabberd.PackagedEjabberd;
import dev.rota.demo.ejabberd.PackagedSetup;
import dev.rota.e2e.EjabberdReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The first soft upgrade and the first full stop of three packaged ejabberd nodes, under the demo's load. */
public final class EjabberdUpgrades implements Benchmark {
    static final Map<String, String> TEST_ACCOUNT =
            Map.of("test_account", "smoke@localhost", "test_password", "for-smoke-tests");

    private static final PackagedSetup SETUP = new PackagedSetup("23.01", false, false);
    private static final PackagedSetup BEHIND_HAPROXY = new PackagedSetup("23.01", false, true);
    private static final int ROUNDS = Integer.getInteger("bench.rounds", 3);
    private static final String RATIO = "ratio";
    private static final int UNAVAILABLE = 77;

    @Override
    public String name() {
        return "ejabberd";
    }

    @Override
    public void run(Ground ground) throws IOException, InterruptedException, Skipped {
        List<String> parts =
                List.of(System.getProperty("bench.parts", "default,soft,full").split(","));
        if (parts.contains("default")) {
            isolated(EjabberdUpgrades.class, ground, "default");
        }
        if (parts.contains("soft")) {
            System.out.printf(
                    Locale.ROOT,
                    "overhead / product time, median: %.1f%% (target: 10%%)%n",
                    100 * median(ground, "soft"));
        }
        if (parts.contains("full")) {
            System.out.printf(
                    Locale.ROOT, "outage / bare upgrade, median: %.2f (target: 1.4)%n", median(ground, "full"));
        }
    }

    /** Runs a part on a new cluster in each round, and returns the median of the ratios that it has written. */
    private static double median(Ground ground, String part) throws IOException, InterruptedException, Skipped {
        double[] ratios = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            Path round = Files.createDirectory(ground.directory().resolve(part + i));
            isolated(EjabberdUpgrades.class, new Ground(ground.repository(), round, ground.processes()), part);
            ratios[i] = Double.parseDouble(Files.readString(round.resolve(RATIO)));
        }
        Arrays.sort(ratios);
        return ratios[ROUNDS / 2];
    }

    /** Runs a main class once for each part, in a network of its own. */
    static void isolated(Class<?> main, Ground ground, String... parts)
            throws IOException, InterruptedException, Skipped {
        for (String part : parts) {
            int exit = IsolatedJvm.run(
                    main,
                    ground.repository(),
                    SETUP.image(),
                    List.of(part, ground.directory().toString()));
            if (exit == UNAVAILABLE) {
                throw new Skipped("this machine cannot run the test hosts");
            } else if (exit != 0) {
                throw new IOException("the part '" + part + "' ended with exit code " + exit);
            }
        }
    }

    /** Runs one part in the hosts' network. The arguments are the repository, the part and the work directory. */
    public static void main(String[] arguments) throws IOException, InterruptedException, Unavailable {
        Path directory = Path.of(arguments[2]);
        try (Processes processes = new Processes(directory)) {
            Ground ground = new Ground(Path.of(arguments[0]), directory, processes);
            switch (arguments[1]) {
                case "default" -> withDefaults(ground);
                case "soft" -> soft(ground);
                default -> fullStop(ground);
            }
        }
    }

    private static void withDefaults(Ground ground) throws IOException, InterruptedException, Unavailable {
        try (Stage stage = stage(ground, "default", Optional.empty())) {
            ((PackagedEjabberd) stage.product()).parameters(TEST_ACCOUNT);
            stage.bringUp();
            String target = prepareSoft(stage);
            JsonObject rollout = upgrade(stage.rota(), "23.04");
            System.out.printf(
                    Locale.ROOT,
                    "soft upgrade from 23.01 to %s with default options: %.1f s%n  %s %s%n",
                    target,
                    (Json.number(rollout, "overheadMs") + Json.number(rollout, "productMs")) / 1000.0,
                    stage.product().stopLoad(),
                    stage.product().reportExtras());
        }
    }

    private static void soft(Ground ground) throws IOException, InterruptedException, Unavailable {
        try (Stage stage = stage(ground, "soft", Optional.empty())) {
            ((PackagedEjabberd) stage.product()).parameters(TEST_ACCOUNT);
            stage.bringUp();
            String target = prepareSoft(stage);
            JsonObject rollout = upgradeWithoutWatching(stage.rota(), "23.04");
            double own = Json.number(rollout, "overheadMs") / 1000.0;
            double inProduct = Json.number(rollout, "productMs") / 1000.0;
            System.out.printf(
                    Locale.ROOT,
                    "soft upgrade from 23.01 to %s: %.1f s in the product, %.1f s overhead: %.1f%%%n",
                    target,
                    inProduct,
                    own,
                    100 * own / inProduct);
            Files.writeString(ground.directory().resolve(RATIO), Double.toString(own / inProduct));
            System.out.println("  overhead in ms by phase, on the slowest node: " + overheadByPhase(rollout));
            System.out.println(
                    "  " + stage.product().stopLoad() + " " + stage.product().reportExtras());
        }
    }

    /** Registers the test account, adds 23.04 and starts the load. Returns a description of that release. */
    static String prepareSoft(Stage stage) throws IOException, InterruptedException {
        PackagedEjabberd product = (PackagedEjabberd) stage.product();
        product.control("n1", "register", "smoke", "localhost", "for-smoke-tests")
                .orThrow("ejabberdctl register");
        boolean real = EjabberdReleases.has("23.04");
        if (real) {
            EjabberdReleases.addToCatalogue(stage.rota(), "23.04");
        } else {
            stage.rota().addReleases();
        }
        product.startLoad();
        return real ? "23.04" : "itself, relabelled";
    }

    private static Map<String, Long> overheadByPhase(JsonObject rollout) {
        Map<String, Long> slowest = new LinkedHashMap<>();
        for (JsonElement node : Json.list(rollout, "nodes")) {
            for (JsonElement element : Json.list(node.getAsJsonObject(), "steps")) {
                JsonObject step = element.getAsJsonObject();
                long own = Json.number(step, "tookMs") - Json.number(step, "commandMs") - Json.number(step, "waitMs");
                slowest.merge(Json.text(step, "phase"), own, Math::max);
            }
        }
        return slowest;
    }

    private static void fullStop(Ground ground) throws IOException, InterruptedException, Unavailable {
        try (Stage stage = stage(ground, "full", Optional.empty(), BEHIND_HAPROXY)) {
            stage.bringUp();
            stage.rota().addReleases();
            double bare = manualSteps(stage.product().systemdHosts().orElseThrow());
            stage.product().startLoad();
            JsonObject rollout = upgrade(stage.rota(), "24.12");
            LoadFigures load = stage.product().stopLoad();
            double down = load.maxGapMs() / 1000.0;
            Files.writeString(ground.directory().resolve(RATIO), Double.toString(down / bare));
            System.out.printf(
                    Locale.ROOT,
                    "%s from 23.01 to 24.12 behind haproxy: %.1f s, of which %.1f s down; bare stop, installation and start: %.1f s; %.2f times%n  %s%n",
                    Json.text(rollout, "mode"),
                    (Json.number(rollout, "overheadMs") + Json.number(rollout, "productMs")) / 1000.0,
                    down,
                    bare,
                    down / bare,
                    load);
        }
    }

    /** Upgrades the idle node on the spare host, and returns the seconds. */
    private static double manualSteps(SystemdHosts hosts) throws IOException, InterruptedException {
        // haproxy has the same ports.
        hosts.sh("services", "systemctl stop haproxy && systemctl start ejabberd");
        long begun = System.nanoTime();
        hosts.sh("services", """
                systemctl stop ejabberd
                DEBIAN_FRONTEND=noninteractive apt-get install -qy -o Dpkg::Options::=--force-confold /srv/ejabberd-24.12/*.deb
                systemctl start ejabberd
                """);
        double seconds = (System.nanoTime() - begun) / 1e9;
        hosts.sh(
                "services", "ejabberdctl status | grep -F 24.12 && systemctl stop ejabberd && systemctl start haproxy");
        return seconds;
    }

    /** The time for which a healthy node is watched is the operator's choice, and would count as overhead. */
    static JsonObject upgradeWithoutWatching(Installation rota, String version)
            throws IOException, InterruptedException {
        return upgrade(rota, version, "--stable", "0s");
    }

    private static JsonObject upgrade(Installation rota, String version, String... options)
            throws IOException, InterruptedException {
        rota.importNotes();
        JsonObject plan = rota.plan(version, options);
        Processes.Outcome outcome = rota.rota("apply", Json.text(plan, "id"), "--wait");
        while (outcome.exit() != 0 && rota.confirmManualSteps()) {
            outcome = rota.rota("rollouts", "watch", "chat");
        }
        outcome.orThrow("the upgrade");
        return saved(rota.rollout(), version);
    }

    /** Writes a rollout with the times of its steps into the directory {@code bench.reports}, if that is set. */
    static JsonObject saved(JsonObject rollout, String name) throws IOException {
        String directory = System.getProperty("bench.reports", "");
        if (!directory.isEmpty()) {
            Files.writeString(Files.createDirectories(Path.of(directory)).resolve(name + ".json"), rollout.toString());
        }
        return rollout;
    }

    static Stage stage(Ground ground, String name, Optional<Path> recipes) throws IOException {
        return stage(ground, name, recipes, SETUP);
    }

    private static Stage stage(Ground ground, String name, Optional<Path> recipes, PackagedSetup setup)
            throws IOException {
        return new Stage(
                ground.repository(),
                Files.createDirectory(ground.directory().resolve(name)),
                site -> new PackagedEjabberd(site, setup, false),
                3,
                recipes,
                1,
                Network.LOOPBACK);
    }
}
