package dev.rota.demo;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.rota.demo.console.Transcript;
import dev.rota.demo.ejabberd.PackagedEjabberd;
import dev.rota.demo.ejabberd.PackagedSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Starts a cluster and Rota, upgrades the product under load with the real command line, prints the progress and shuts down. Arguments: the
 * repository's directory, then the options of {@code deploy/demo.sh}. Exit codes: 0 upgraded without problems, 1 failure, 2 usage, 6 rolled
 * back as intended, 7 held, 77 the product is unavailable on this machine, otherwise the code of the failed command.
 */
public final class Demo implements Operator.Desk {
    private static final int SHORT_ID = 12;

    private final Options options;
    private final Transcript out;
    private final Stage stage;
    private final Optional<Damage> damage;
    private Optional<Reload> reload = Optional.empty();
    private Optional<Hosts> hosts = Optional.empty();
    private Optional<Path> notes = Optional.empty();

    private Demo(Options options, Stage stage, Optional<Damage> damage, Transcript out) {
        this.damage = damage;
        this.options = options;
        this.stage = stage;
        this.out = out;
    }

    public static void main(String[] args) throws InterruptedException {
        System.exit(Harness.run("demo", args, Demo::start));
    }

    private static int start(Harness harness, List<String> words)
            throws IOException, InterruptedException, Unavailable, UsageException {
        Path repository = harness.repository();
        if (words.size() == 2 && words.get(0).equals("--stop")) {
            WorkDirectory kept = WorkDirectory.of(words.get(1));
            SystemdHosts.remove(repository, kept.path());
            System.out.println("demo: " + kept.stop());
            return 0;
        }
        Options options = Options.parse(words);
        if (options.report().isPresent()) {
            ReportFile.check(options.report().get());
        }
        if (options.packaged().isPresent() && !IsolatedJvm.isCurrent()) {
            return IsolatedJvm.run(
                    Demo.class, repository, options.packaged().get().image(), words);
        }
        return run(harness, options);
    }

    private static int run(Harness harness, Options options) throws IOException, InterruptedException, Unavailable {
        Optional<Damage> damage = options.damages()
                ? Optional.of(new Damage(harness.repository(), harness.directory(), options.product()))
                : Optional.empty();
        Stage stage = harness.use(new Stage(
                harness.repository(),
                harness.directory(),
                site -> options.packaged()
                        .<Product>map(setup -> new PackagedEjabberd(site, setup, options.keep()))
                        .orElseGet(() -> Products.of(options.product(), options.operation(), site)),
                options.nodes(),
                damage.map(Damage::recipes),
                options.coordinators(),
                Network.LOOPBACK));
        Demo demo = new Demo(options, stage, damage, new Transcript(System.out, options.verbose()));
        int exit = 1;
        try {
            exit = demo.play();
            return exit;
        } catch (Unavailable e) {
            exit = Harness.UNAVAILABLE;
            throw e;
        } finally {
            if (!harness.stopping()) {
                demo.leave(harness, exit);
            }
        }
    }

    /** No browser could reach the network namespace of systemd hosts. */
    private boolean hasConsole() {
        return options.keep() && options.packaged().isEmpty();
    }

    /** Reports what is left behind and how to remove it. A run that went as intended leaves nothing unless {@code --keep} was given. */
    private void leave(Harness harness, int exit) throws IOException, InterruptedException {
        boolean keep = options.keep() && (exit == 0 || exit == Following.HELD || exit == Following.ENDED_BADLY);
        if (keep) {
            harness.leaveRunning();
        }
        boolean heldOrRolledBack = exit == Following.HELD
                || (exit == Following.ENDED_BADLY
                        && (options.damages() || !options.onFailure().equals("hold")));
        boolean asMeant = exit == 0
                || exit == Harness.UNAVAILABLE
                || (heldOrRolledBack && options.failure().isPresent());
        if (!asMeant) {
            out.diagnose(stage.directory().resolve("log/demo.log"));
        }
        if (keep && hasConsole()) {
            JsonObject link =
                    Json.parse(stage.rota().rota("console", "--output", "json").orThrow("rota console"));
            say("to open the console, accept its throw-away certificate ('rota console' prints a new link):");
            out.story("  " + Json.text(link, "url"));
        }
        if (keep && options.setupOnly()) {
            stage.afterSetup(notes).forEach(out::story);
        } else if (keep) {
            stage.afterRollout(exit == Following.HELD, upgradable(exit)).forEach(out::story);
        } else if (asMeant) {
            harness.removeFilesAtExit();
        }
    }

    /** The version that all nodes run at the end, if another upgrade can be planned from it. */
    private Optional<String> upgradable(int exit) {
        if (exit != 0
                || options.rollback()
                || stage.product().releases().isEmpty()
                || !options.packaged().map(PackagedSetup::upgradable).orElse(true)) {
            return Optional.empty();
        }
        return Optional.of(
                options.operation() == Options.Operation.UPGRADE
                        ? target()
                        : stage.product().installedVersion());
    }

    private String target() {
        return options.to().orElse(stage.product().defaultTarget());
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Starts the cluster and Rota, and adds the releases that the run needs. */
    private void setUp() throws IOException, InterruptedException, Unavailable {
        Product product = stage.product();
        say("starting cluster %s (%s of %s %s), %s and %s"
                .formatted(
                        product.cluster(),
                        count(options.nodes(), "node"),
                        product.name(),
                        product.installedVersion(),
                        count(options.coordinators(), "coordinator"),
                        count(options.nodes(), "agent")));
        out.detail("demo: the work directory is " + stage.directory());
        if (options.packaged().filter(PackagedSetup::upgradable).isPresent()) {
            say("23.01 and 24.12 are Debian's unmodified packages; 23.04 is 23.01 repackaged under that version");
        }
        product.watch();
        if (options.operation() == Options.Operation.RELOAD) {
            ((Reloadable) product).withModules();
        }
        if (options.operation() == Options.Operation.PATCH) {
            hosts = Optional.of(stage.rota().withHosts());
        }
        if (hasConsole()) {
            stage.rota().coordinators().serveConsoles();
        }
        stage.bringUp();
        for (ReleaseFile release : product.releases()) {
            if (!options.setupOnly() || release.version().equals(product.installedVersion())) {
                must(stage.rota().addReleaseWords(release));
            }
        }
        notes = product.notes();
        if (notes.isPresent() && !options.setupOnly()) {
            must(List.of("releases", "import", product.name(), notes.get().toString()));
            if (product instanceof SampleProduct && options.operation() == Options.Operation.UPGRADE) {
                must(List.of(
                        "releases",
                        "review",
                        product.name(),
                        target(),
                        "--from",
                        product.installedVersion(),
                        "--accept"));
                say("imported the release notes and accepted their review");
            }
        }
    }

    private int play() throws IOException, InterruptedException, Unavailable {
        setUp();
        if (options.setupOnly()) {
            return 0;
        }
        Product product = stage.product();
        String to = target();
        say("all nodes are serving; starting client load");
        product.startLoad();
        Optional<Operator.Fault> fault =
                options.failure().map(f -> new Operator.Fault(product.nodes().get(f.node() - 1), f.phase()));
        if (fault.isPresent()) {
            if (damage.isPresent()) {
                damage.get().on(fault.get().node());
            } else {
                product.injectFault(fault.get().phase(), fault.get().node(), to);
            }
            say("injected a fault: phase " + fault.get().phase() + " will fail on "
                    + fault.get().node());
        }
        if (options.operation() == Options.Operation.RELOAD) {
            reload = Optional.of(new Reload(
                    (Reloadable) product, product.nodes(), stage.directory().resolve("changed")));
        }
        JsonObject plan = plan(to);
        Operator operator = new Operator(this, product.cluster(), fault, options.heal());
        hosts.ifPresent(Hosts::rebootWhenTold);
        int exit = operator.execute(shortId(plan));
        return report(plan, exit, operator.wrong()) ? exit : 1;
    }

    /** Stops the clients, builds the report, and returns whether the run went as intended. An expected hold counts as intended. */
    private boolean report(JsonObject plan, int exit, List<String> wrongSoFar)
            throws IOException, InterruptedException {
        Product product = stage.product();
        LoadFigures load = product.stopLoad();
        List<String> wrong = new ArrayList<>(wrongSoFar);
        boolean rolledBack = exit == Following.ENDED_BADLY
                && !Json.list(Json.object(rollout(), "rollback"), "nodes").isEmpty();
        boolean upgrades = options.operation() == Options.Operation.UPGRADE;
        if (upgrades && (exit == 0 || rolledBack)) {
            wrong.addAll(product.verify(versions(rollout())));
        } else if (!upgrades) {
            wrong.addAll(product.verify(product.installedVersion()));
        }
        Map<String, Object> extras = new LinkedHashMap<>(product.reportExtras());
        extras.put("operation", options.operation().label());
        extras.put("manualSteps", Json.list(plan, "manual").size());
        if (hosts.isPresent()) {
            extras.putAll(hosts.get().figures());
            wrong.addAll(hosts.get().wrong());
        }
        if (reload.isPresent()) {
            extras.putAll(
                    damage.isPresent()
                            ? reload.get().rolledBack(rollout())
                            : reload.get().figures(rollout(), Report.seconds(rollout())));
            wrong.addAll(reload.get().wrong());
            Map<String, Object> sessions = sessions(product.reportExtras());
            extras.putAll(sessions);
            sessions.forEach((figure, count) -> {
                if (!count.equals(0L)) {
                    wrong.add("the reload disturbed XMPP sessions: " + figure + " " + count);
                }
            });
        }
        JsonObject rollout = rollout();
        if (options.rollback() && exit == 0) {
            RollbackRun rollback =
                    RollbackRun.perform(this, stage.rota(), (PackagedEjabberd) product, options.stable());
            extras.putAll(rollback.figures());
            wrong.addAll(rollback.problems());
        }
        Report report = Report.of(rollout, load, extras, wrong);
        report.summary().forEach(line -> out.detail("demo: " + line));
        report.result().forEach(this::say);
        if (options.report().isPresent()) {
            report.write(options.report().get());
            say("the report is in " + options.report().get());
        }
        return (exit == 0 || rolledBack) ? report.wrong().isEmpty() : wrongSoFar.isEmpty();
    }

    /** The lost connections and messages, which a reload must not cause; empty for a product without sessions. */
    private static Map<String, Object> sessions(Map<String, Object> figures) {
        Map<String, Object> noticed = new LinkedHashMap<>();
        if (figures.get("xmpp") instanceof Map<?, ?> xmpp) {
            noticed.put("disconnects", Long.valueOf(String.valueOf(xmpp.get("disconnects"))));
            noticed.put("lostMessages", Long.valueOf(String.valueOf(xmpp.get("lost"))));
        }
        return noticed;
    }

    /** The expected version of each node: the current hop's release if its turn is done, otherwise the previous one. */
    private static Map<String, String> versions(JsonObject rollout) {
        JsonArray path = Json.list(rollout, "path");
        int hop = (int) Json.number(rollout, "hop");
        Map<String, String> versions = new LinkedHashMap<>();
        for (JsonObject node : Json.objects(rollout, "nodes")) {
            boolean done = Json.text(node, "state").equals("done");
            versions.put(Json.text(node, "node"), path.get(done ? hop : hop - 1).getAsString());
        }
        return versions;
    }

    /** The plan's id, abbreviated as {@code rota} prints it. */
    static String shortId(JsonObject plan) {
        return Json.text(plan, "id").substring(0, SHORT_ID);
    }

    private JsonObject plan(String to) throws IOException, InterruptedException {
        if (options.operation() != Options.Operation.UPGRADE) {
            return plan(reload.map(r -> r.words(stage.product().cluster()))
                    .orElse(List.of(options.operation().label(), stage.product().cluster())));
        }
        List<String> words = new ArrayList<>(List.of("--stable", options.stable()));
        options.mode().ifPresent(mode -> words.addAll(List.of("--mode", mode)));
        if (!options.onFailure().equals("hold")) {
            words.addAll(List.of("--on-failure", options.onFailure()));
        }
        out.story("$ rota plan " + stage.product().cluster() + " --to " + to + " " + String.join(" ", words));
        JsonObject plan = stage.rota().plan(to, words.toArray(String[]::new));
        rota("plan", "show", Json.text(plan, "id"));
        return plan;
    }

    /** Plans an operation other than an upgrade, and prints the plan. */
    private JsonObject plan(List<String> operation) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(operation);
        words.addAll(List.of("--stable", options.stable()));
        out.story("$ rota " + String.join(" ", words));
        words.addAll(List.of("--output", "json"));
        JsonObject plan =
                Json.parse(stage.rota().rota(words.toArray(String[]::new)).orThrow("rota " + words.get(0)));
        rota("plan", "show", Json.text(plan, "id"));
        return plan;
    }

    @Override
    public JsonObject rollout() throws IOException, InterruptedException {
        return stage.rota().rollout();
    }

    @Override
    public void askNodes() throws InterruptedException {
        out.detail("demo: state of the nodes, queried directly:");
        stage.product().describeNodes().forEach(line -> out.detail("  " + line));
    }

    @Override
    public void heal() throws IOException {
        say("removing the fault: " + stage.product().healCommand());
        stage.product().heal();
    }

    private void must(List<String> words) throws IOException, InterruptedException {
        Consumer<String> lines = out.command(words);
        stage.rota()
                .rota(words.toArray(String[]::new))
                .orThrow("rota " + String.join(" ", words))
                .lines()
                .forEach(lines);
    }

    @Override
    public int rota(String... words) throws IOException, InterruptedException {
        return stage.rota().rota(out.command(List.of(words)), words).exit();
    }

    @Override
    public void say(String line) {
        out.story("demo: " + line);
    }
}
