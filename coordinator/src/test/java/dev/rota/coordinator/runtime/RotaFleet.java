package dev.rota.coordinator.runtime;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Simulated hosts with Rota 1.0.0, and the real runtime of whichever coordinator leads. The hosts h1, h2 and h3 run the coordinators c1,
 * c2 and c3; n1, n2 and n3 run only a product's agent.
 */
final class RotaFleet implements AgentLinks, AutoCloseable {
    static final List<String> NODES = List.of("h1", "h2", "h3", "n1", "n2", "n3");

    private static final String ARTIFACT = "a".repeat(64);
    private static final String RECIPE = """
            format: 1
            recipe: rota
            version: {detect: {run: [/bin/version], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            members: none
            health: [{run: ["true"]}]
            installed: /usr/lib/rota
            gate: {stable: 0s, retry: 2m, every: 20ms}
            phases:
              stage: {do: [{package: {do: stage, name: rota}}]}
              install: {within: 10m, do: [{package: {do: install, name: rota}}]}
            """;

    /** Settings by cluster; they apply from the next election. */
    final Map<String, ClusterChecks> settings = new ConcurrentHashMap<>();

    /** The hosts of nodes that share one; they apply from the next election. */
    final Map<String, String> hosts = new ConcurrentHashMap<>();

    /** The versions that run, by node and by coordinator. A coordinator without one is down. */
    final Map<String, String> versions = new ConcurrentHashMap<>();

    /** What the agents answer instead of describing a package, by node. */
    final Map<String, String> obstacles = new ConcurrentHashMap<>();

    /** The coordinator that each host says it runs. */
    final Map<String, String> hosted = new ConcurrentHashMap<>();

    /** The agent processes that serve several nodes, by node. */
    final Map<String, String> processes = new ConcurrentHashMap<>();

    /** The nodes whose install step was dispatched, in order. */
    final List<String> installs = new CopyOnWriteArrayList<>();

    /** What an install step does in place of restarting the host's programs and succeeding, by node. */
    final Map<String, Consumer<RunStep>> faults = new ConcurrentHashMap<>();

    private final Set<String> connected = ConcurrentHashMap.newKeySet();
    private final Set<StepId> accepted = ConcurrentHashMap.newKeySet();
    private final List<byte[]> entries = MemoryJournal.empty();
    private final MemoryArtifacts store = new MemoryArtifacts().with(ARTIFACT, new byte[1]);
    private final List<String> coordinators;
    private final Recipes recipes;
    private volatile Duration ahead = Duration.ZERO;
    private volatile Leader leader;

    private record Leader(String name, MemoryJournal journal, Coordinator runtime, OperatorApi api) {}

    /** c1 leads. The catalogue has rota 1.0.1. */
    RotaFleet(Path directory, String... coordinators) throws Exception {
        Files.writeString(directory.resolve("rota.yaml"), RECIPE);
        this.recipes = Recipes.load(directory);
        this.coordinators = List.of(coordinators);
        Stream.concat(NODES.stream(), this.coordinators.stream()).forEach(name -> versions.put(name, "1.0.0"));
        this.coordinators.forEach(name -> hosted.put(name.replace('c', 'h'), name));
        this.leader = start("c1", 1);
        Release release = new Release(
                Recipes.ROTA,
                Version.parse("1.0.1"),
                new Release.ArtifactRef(ARTIFACT, 1, "rota.deb"),
                Optional.empty(),
                "",
                Optional.empty(),
                Instant.EPOCH,
                "ada");
        runtime()
                .newCatalogue(store, ArtifactReplication.ALONE)
                .add("add", release)
                .join();
        lagging("");
        NODES.forEach(this::connect);
    }

    private Leader start(String name, long term) throws JournalException {
        MemoryJournal journal = new MemoryJournal(entries, term);
        Journal named = (Journal) Proxy.newProxyInstance(
                Journal.class.getClassLoader(),
                new Class<?>[] {Journal.class},
                (proxy, method, arguments) ->
                        method.getName().equals("leaderName") ? name : method.invoke(journal, arguments));
        Coordinator runtime = new Coordinator(
                named,
                this,
                new Inventory(List.of(
                        cluster("control", Recipes.ROTA, NODES.subList(0, 3)),
                        cluster("chat", "sample", NODES.subList(3, 6)))),
                new CoordinatorAddresses(name, new TreeMap<>()),
                recipes,
                new CoordinatorTest.NoLogs(),
                () -> Instant.ofEpochMilli(System.currentTimeMillis()).plus(ahead),
                failure -> {
                    throw new AssertionError(failure);
                },
                new ExternalMonitoring(Unmonitored.monitoring().checks(), settings));
        runtime.rota()
                .connect(
                        Objects.requireNonNull(versions.get(name)),
                        other -> CompletableFuture.supplyAsync(
                                () -> Objects.requireNonNull(versions.get(other)), Runnable::run));
        runtime.start();
        OperatorApi api = OperatorWiring.create(
                runtime,
                runtime.newOperations(store, product -> NoteSource.NONE, Runnable::run),
                runtime.newCatalogue(store, ArtifactReplication.ALONE),
                store,
                Runnable::run,
                Duration.ofSeconds(5),
                "test");
        return new Leader(name, journal, runtime, api);
    }

    private Inventory.Cluster cluster(String name, String recipe, List<String> nodes) {
        return new Inventory.Cluster(
                name,
                recipe,
                nodes.stream()
                        .map(n -> new Inventory.Node(n, "", "", hosts.getOrDefault(n, "")))
                        .toList());
    }

    /** Ends the leader's process. A coordinator that knows only the journal takes over, and the agents connect to it. */
    void elect(String name) throws JournalException {
        long term = leader.journal().term() + 1;
        connected.clear();
        accepted.clear();
        runtime().close();
        leader = start(name, term);
        lagging("");
        NODES.forEach(this::connect);
    }

    /** From now on, that coordinator is behind and the others are not. */
    void lagging(String behind) {
        leader.journal()
                .members(coordinators.stream()
                        .map(name -> new Journal.Member(
                                name,
                                name.equals(leader.name()) ? Journal.Role.LEADER : Journal.Role.FOLLOWER,
                                versions.containsKey(name),
                                OptionalLong.of(name.equals(behind) ? 7 : 0)))
                        .toList());
    }

    void stop(String coordinator) {
        versions.remove(coordinator);
        lagging("");
    }

    void connect(String node) {
        connected.add(node);
        Recipe rota = recipes.find(Recipes.ROTA).orElseThrow();
        runtime()
                .agentEvents()
                .connected(
                        node,
                        Hello.newBuilder()
                                .setAgentVersion(versions.getOrDefault(node, ""))
                                .addRecipeRevisions(rota.digest())
                                .build());
    }

    void disconnect(String node) {
        connected.remove(node);
        runtime().agentEvents().disconnected(node);
    }

    /** Moves the clock forward. */
    void pass(Duration time) {
        ahead = ahead.plus(time);
    }

    boolean steppedDown() {
        synchronized (leader.journal()) {
            return leader.journal().changes().contains("step down");
        }
    }

    Coordinator runtime() {
        return leader.runtime();
    }

    OperatorApi api() {
        return leader.api();
    }

    @Override
    public boolean connected(String node) {
        return connected.contains(node);
    }

    @Override
    public boolean send(String node, CoordinatorMessage message) {
        if (!connected(node)) {
            return false;
        }
        if (message.hasListModules()) {
            runtime()
                    .agentEvents()
                    .modules(node, describe(node, message.getListModules().getRequestId()));
        } else if (message.hasRunStep()) {
            run(node, message.getRunStep());
        }
        return true;
    }

    private ModuleList describe(String node, long request) {
        ModuleList.Builder list = ModuleList.newBuilder().setRequestId(request).setRecipe(Recipes.ROTA);
        if (obstacles.containsKey(node)) {
            return list.setCode("EXIT_STATUS")
                    .addProblems(obstacles.getOrDefault(node, ""))
                    .build();
        }
        list.addModulesBuilder()
                .setName("package")
                .setInstalled(versions.getOrDefault(node, ""))
                .setDetail("deb amd64");
        if (processes.containsKey(node)) {
            list.addModulesBuilder().setName("process").setDetail(processes.getOrDefault(node, ""));
        }
        if (hosted.containsKey(node)) {
            list.addModulesBuilder().setName("coordinator").setDetail(hosted.getOrDefault(node, ""));
        }
        return list.build();
    }

    private void run(String node, RunStep step) {
        if (!step.getId().getPhase().equals("install")) {
            succeed(step);
            return;
        }
        // As real agents do, ignores a step that is resent after a reconnection.
        if (!accepted.add(step.getId())) {
            return;
        }
        installs.add(node);
        faults.getOrDefault(node, this::install).accept(step);
    }

    /** Restarts the host's programs with the new version, and reports success. */
    void install(RunStep step) {
        String node = step.getId().getNode();
        Stream.of(node, step.getValuesOrThrow("node.member"))
                .filter(name -> !name.isEmpty())
                .forEach(name -> versions.put(name, step.getValuesOrThrow("release.version")));
        connect(node);
        succeed(step);
    }

    void succeed(RunStep step) {
        runtime()
                .agentEvents()
                .result(
                        step.getId().getNode(),
                        StepResult.newBuilder()
                                .setId(step.getId())
                                .setToken(step.getToken())
                                .setOutcome(StepOutcome.STEP_OUTCOME_DONE)
                                .build());
    }

    @Override
    public void close() {
        runtime().close();
    }
}
