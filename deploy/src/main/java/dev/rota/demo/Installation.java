package dev.rota.demo;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The coordinators, one agent per node and the operator's command line, all set up through Rota's own commands. */
public final class Installation {
    /** For a JVM that does not run long enough to gain from the optimizing compiler. */
    static final Map<String, String> SHORT_RUN = Map.of("ROTA_JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    private static final List<String> NO_GATE_DELAYS = List.of("--stable", "0s", "--gate-every", "200ms");
    /** Following a rollout may never end, and an image's registry must be contacted from the site's network. */
    private static final List<String> NEED_PROCESS = List.of("--wait", "watch", "--image");

    private static final Duration SETUP_WITHIN = Duration.ofSeconds(60);
    private static final Duration CONNECTED_WITHIN = Duration.ofMinutes(3);
    private static final Duration COMMAND_WITHIN = Duration.ofMinutes(20);
    private static final Gson GSON = new Gson();

    private final Site site;
    private final Product product;
    private final Coordinators coordinators;
    private final Network network;
    private final Path directory;
    private final Optional<Path> recipes;
    private final Map<String, String> zones = new LinkedHashMap<>();
    private Optional<Hosts> hosts = Optional.empty();
    private boolean defaultReview;

    /**
     * Describes the installation below the site's directory. Creates no files.
     *
     * @param recipes a directory of recipes that override the built-in ones
     * @param count the number of coordinators
     */
    public Installation(Site site, Product product, Optional<Path> recipes, int count, Network network) {
        this.site = site;
        this.product = product;
        this.recipes = recipes;
        this.directory = site.directory().resolve("rota");
        this.network = product.systemdHosts().map(Network.class::cast).orElse(network);
        this.coordinators = new Coordinators(site, directory, count, this.network);
    }

    public Coordinators coordinators() {
        return coordinators;
    }

    /** Sets the zone of each node. Call it before {@link #prepare}. */
    public void zones(Map<String, String> byNode) {
        zones.putAll(byNode);
    }

    /** Gives every node a simulated host with its own packages. Call it before {@link #prepare}. */
    public Hosts withHosts() {
        Hosts made = new Hosts(site, product, this);
        hosts = Optional.of(made);
        return made;
    }

    /** Leaves out the key {@code review}, which the first release does not know. Call it before {@link #prepare}. */
    public void withDefaultReview() {
        defaultReview = true;
    }

    /** Creates the certificates and configuration files. */
    public void prepare() throws IOException, InterruptedException, Unavailable {
        Files.createDirectories(directory);
        if (hosts.isPresent()) {
            hosts.get().prepare();
        }
        for (List<String> words : coordinators.setUp()) {
            setUp(words);
        }
        for (String node : product.nodes()) {
            issue("agent", node);
            Files.writeString(directory.resolve(node + ".yaml"), GSON.toJson(agentSettings(node, node)) + "\n");
        }
        issue("operator", "demo", "--role", "admin");
        coordinators.writeSettings(this::coordinatorSettings);
    }

    /** Starts every coordinator without waiting for it to be ready. */
    public void startCoordinator() throws IOException {
        for (String name : coordinators.names()) {
            coordinators.start(name);
        }
    }

    public void startAgent(String node) throws IOException {
        Optional<SystemdHosts> systemd = product.systemdHosts();
        if (systemd.isEmpty()) {
            startAgent(
                    node, "run", "--config", directory.resolve(node + ".yaml").toString());
            return;
        }
        try {
            AgentUnit.start(systemd.get(), node, directory.resolve(node), agentSettings(node, node));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while starting the agent of " + node, e);
        }
    }

    /** Starts the agent of one node with the certificate of another. */
    public void startAgentWithCertificateOf(String other, String node) throws IOException {
        Path config = directory.resolve(node + "-as-" + other + ".yaml");
        Files.writeString(config, GSON.toJson(agentSettings(node, other)) + "\n");
        startAgent(node, "run", "--config", config.toString());
    }

    /** Starts the coordinators and every agent, and waits until every node is observed serving. */
    public void start() throws IOException, InterruptedException {
        startCoordinator();
        for (String node : product.nodes()) {
            startAgent(node);
        }
        awaitServing();
        if (coordinators.names().size() > 1) {
            awaitFeatureLevel();
        }
    }

    /** A majority serves before the last coordinator has started, but only with the features of the first release. */
    private void awaitFeatureLevel() throws IOException, InterruptedException {
        Until.holds(
                "the coordinators have raised the feature level",
                CONNECTED_WITHIN,
                () -> poll("coordinators", "list")
                        .filter(list -> Json.objects(list, "coordinators").stream()
                                .allMatch(c ->
                                        Json.number(c, "supportedFeatureLevel") <= Json.number(list, "featureLevel")))
                        .isPresent());
    }

    /** Waits until the leading coordinator sees every node serve. */
    public void awaitServing() throws IOException, InterruptedException {
        Until.holds(
                "every node is connected and serving (logs in " + site.directory() + "/log)",
                CONNECTED_WITHIN,
                () -> nodes().stream()
                                .filter(node -> Json.flag(node, "serving"))
                                .count()
                        == product.nodes().size());
    }

    /** The cluster's nodes as {@code rota nodes} shows them; none if no coordinator answers. */
    public List<JsonObject> nodes() throws IOException, InterruptedException {
        return poll("nodes", product.cluster())
                .map(list -> Json.objects(list, "nodes"))
                .orElse(List.of());
    }

    /** Kills every coordinator. */
    public void killCoordinator() throws InterruptedException {
        for (String name : coordinators.names()) {
            coordinators.kill(name);
        }
    }

    public void killAgent(String node) throws InterruptedException {
        site.processes().kill(agent(node));
    }

    /** Stops a node's agent gracefully. */
    public void stopAgent(String node) throws InterruptedException {
        site.processes().stop(agent(node));
    }

    /** Runs {@code rota-agent observe} for a node on this machine. */
    public Processes.Outcome observe(String node) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(product.enter(node));
        command.addAll(List.of(
                program("rota-agent"),
                "observe",
                "--config",
                directory.resolve(node + ".yaml").toString()));
        return site.processes()
                .run(command, product.agentEnvironment(node), site.directory(), SETUP_WITHIN, line -> {});
    }

    public Path agentLog(String node) {
        return site.directory().resolve("log").resolve(agent(node) + ".log");
    }

    public boolean agentRuns(String node) {
        return site.processes().running(agent(node)).isPresent();
    }

    /** The data directory of the first coordinator, which has the certificate authority. */
    public Path data() {
        return coordinators.data(coordinators.names().get(0));
    }

    /** The jobs directory of a node's agent. */
    public Path jobs(String node) {
        return directory.resolve(node + "-data").resolve("jobs");
    }

    /** Adds the product's releases to the coordinator. */
    public void addReleases() throws IOException, InterruptedException {
        for (ReleaseFile release : product.releases()) {
            addRelease(release).orThrow("rota releases add " + release.version());
        }
    }

    public Processes.Outcome addRelease(ReleaseFile release) throws IOException, InterruptedException {
        return rota(addReleaseWords(release).toArray(String[]::new));
    }

    /** Imports the product's release notes, if it has any. */
    public void importNotes() throws IOException, InterruptedException {
        Optional<Path> notes = product.notes();
        if (notes.isPresent()) {
            rota("releases", "import", product.name(), notes.get().toString()).orThrow("rota releases import");
        }
    }

    /** The arguments of {@code rota} that add a release. */
    List<String> addReleaseWords(ReleaseFile release) throws IOException {
        List<String> words = new ArrayList<>(List.of("releases", "add", product.name(), release.version()));
        words.addAll(releaseOptions(release));
        return words;
    }

    /** The options of {@code rota releases add} for a release. */
    List<String> releaseOptions(ReleaseFile release) throws IOException {
        List<String> words = new ArrayList<>(product.releaseSource(release));
        release.soft()
                .ifPresent(
                        soft -> words.addAll(List.of(soft ? "--soft" : "--full-stop", "--reason", release.reason())));
        release.follows().ifPresent(version -> words.addAll(List.of("--follows", version)));
        return words;
    }

    public JsonObject plan(String to, String... more) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("plan", product.cluster(), "--to", to, "--output", "json"));
        words.addAll(List.of(more));
        return Json.parse(rota(words.toArray(String[]::new)).orThrow("rota plan"));
    }

    /** Runs a command that makes a plan, without delays in its gates, and returns the plan. */
    public JsonObject planWithoutDelays(List<String> command) throws IOException, InterruptedException {
        String[] words = Stream.of(command, NO_GATE_DELAYS, List.of("--output", "json"))
                .flatMap(List::stream)
                .toArray(String[]::new);
        return Json.parse(rota(words).orThrow("rota " + String.join(" ", command)));
    }

    /** The cluster's newest rollout. */
    public JsonObject rollout() throws IOException, InterruptedException {
        return query("rollouts", "show", product.cluster());
    }

    /** The hold of the cluster's newest rollout; empty if it is not held. */
    public JsonObject hold() throws IOException, InterruptedException {
        return Json.object(rollout(), "hold");
    }

    /** Confirms the manual steps if they hold the rollout, and returns whether they did. */
    public boolean confirmManualSteps() throws IOException, InterruptedException {
        boolean manual = Json.text(hold(), "code").equals("MANUAL_STEP");
        if (manual) {
            rota("rollouts", "confirm", product.cluster(), "--all").orThrow("rota rollouts confirm");
        }
        return manual;
    }

    /** The JSON output of a command that only reads, and must succeed. */
    public JsonObject query(String... words) throws IOException, InterruptedException {
        return Json.parse(json(words).orThrow("rota " + String.join(" ", words)));
    }

    /** Like {@link #query}, but empty if the command fails. */
    public Optional<JsonObject> poll(String... words) throws IOException, InterruptedException {
        Processes.Outcome outcome = json(words);
        return outcome.exit() == 0 ? Optional.of(Json.parse(outcome.output())) : Optional.empty();
    }

    private Processes.Outcome json(String... words) throws IOException, InterruptedException {
        return rota(
                Stream.concat(Stream.of(words), Stream.of("--output", "json")).toArray(String[]::new));
    }

    /** Runs {@code rota}: in this JVM, unless it follows a rollout, names an image or belongs to another release. */
    public Processes.Outcome rota(String... words) throws IOException, InterruptedException {
        if (Stream.of(words).anyMatch(NEED_PROCESS::contains)
                || Stream.of(words).limit(1).anyMatch(List.of("rollback", "recover")::contains)
                || !EmbeddedPrograms.areThoseOf(site.repository())) {
            return rota(line -> {}, words);
        }
        List<String> addresses = new ArrayList<>();
        for (String address : coordinators.addresses()) {
            addresses.add(network.fromThisJvm(address));
        }
        Map<String, String> environment = environment();
        environment.put("ROTA_COORDINATOR", String.join(",", addresses));
        return EmbeddedPrograms.rota(List.of(words), environment, site.directory());
    }

    /** Runs {@code rota} as a process, and streams its output line by line. */
    public Processes.Outcome rota(Consumer<String> lines, String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(commandLine());
        command.addAll(List.of(words));
        return site.processes().run(command, environment(), site.directory(), COMMAND_WITHIN, lines);
    }

    /** The command that runs {@code rota} where it reaches the coordinators. */
    List<String> commandLine() {
        return Stream.concat(network.enterAsOperator().stream(), Stream.of(program("rota")))
                .toList();
    }

    /** The environment variables that connect {@code rota} to these coordinators. */
    public Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("ROTA_COORDINATOR", String.join(",", coordinators.addresses()));
        environment.put("ROTA_IDENTITY", directory.resolve("demo").toString());
        return environment;
    }

    /** Path of one of Rota's programs. */
    public String program(String name) {
        return site.repository().resolve("deploy/bin").resolve(name).toString();
    }

    /** Issues a certificate into the directory {@code rota/NAME} of the site. */
    public void issue(String kind, String name, String... more) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(
                List.of("issue", kind, name, "--out", directory.resolve(name).toString(), "--data", data().toString()));
        words.addAll(List.of(more));
        setUp(words);
    }

    private void setUp(List<String> words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program("rota-coordinator")));
        command.addAll(words);
        Processes.Outcome outcome = EmbeddedPrograms.areThoseOf(site.repository())
                ? EmbeddedPrograms.coordinator(words)
                : site.processes().run(command, SHORT_RUN, site.directory(), SETUP_WITHIN, line -> {});
        outcome.orThrow("rota-coordinator " + words.get(0));
    }

    private void startAgent(String node, String... words) throws IOException {
        List<String> command = new ArrayList<>(hosts.map(h -> h.enter(node)).orElseGet(() -> product.enter(node)));
        command.add(program("rota-agent"));
        command.addAll(List.of(words));
        site.processes().start(agent(node), command, product.agentEnvironment(node), site.directory());
    }

    private Map<String, Object> coordinatorSettings() {
        Map<String, Object> cluster = new LinkedHashMap<>();
        cluster.put("recipe", product.name());
        cluster.put(
                "nodes",
                product.nodes().stream()
                        .map(node -> zones.containsKey(node)
                                ? Map.of("name", node, "zone", zones.get(node))
                                : Map.of("name", node))
                        .toList());
        if (!product.assumptions().isEmpty()) {
            cluster.put("assume", product.assumptions());
        }
        cluster.putAll(product.watching());
        Map<String, Object> settings = new LinkedHashMap<>();
        // Four missed heartbeats end a connection. Agents must leave a frozen leader soon, but a busy machine can
        // stall one for two seconds.
        settings.put("heartbeat", coordinators.names().size() > 1 ? "500ms" : "2s");
        // One observation of ejabberd starts dozens of processes. Gates request their own observations.
        settings.put("observe", product.name().equals("ejabberd") ? "10s" : "2s");
        recipes.ifPresent(own -> settings.put("recipes", own.toString()));
        if (!defaultReview) {
            // Nobody is there to read the notes.
            settings.put("review", "optional");
        }
        settings.put("clusters", Map.of(product.cluster(), cluster));
        return settings;
    }

    private Map<String, Object> agentSettings(String node, String certificate) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put("node", node);
        settings.put("coordinators", coordinators.addresses());
        settings.put("data", directory.resolve(node + "-data").toString());
        settings.put("tls", tls(directory.resolve(certificate)));
        settings.put("recipe", product.name());
        recipes.ifPresent(own -> settings.put("recipes", own.toString()));
        settings.put("parameters", product.agentParameters(node));
        hosts.ifPresent(h -> settings.put("system", h.parameters(node)));
        return settings;
    }

    private static Map<String, String> tls(Path identity) {
        return Map.of(
                "ca", identity.resolve("ca.pem").toString(),
                "cert", identity.resolve("cert.pem").toString(),
                "key", identity.resolve("key.pem").toString());
    }

    private static String agent(String node) {
        return "agent-" + node;
    }
}
