package dev.rota.coordinator.runtime;

import com.google.protobuf.Timestamp;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.wire.agent.v1.Heartbeat;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.StepOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.UnaryOperator;

/**
 * A coordinator whose clock is set by the test, and the cluster {@code chat} of three nodes with agents that answer at once. By the
 * estimates of its recipe the turn of a node may take 10 minutes, and as long again to be taken back.
 */
public final class Shop implements AutoCloseable {
    /** A Monday. */
    public static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");

    private static final String ARTIFACT = "a".repeat(64);
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String RECIPE = """
            format: 1
            recipe: shop
            version: {detect: {run: ["/bin/version"], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            downgrade: true
            members: {run: ["/bin/members"], each: '(?<member>\\S+)'}
            member: "${node.name}"
            health: [{tcp: "127.0.0.1:1"}]
            installed: /opt/shop/current
            gate: {wait: 0s, stable: 0s, retry: 1m, every: 50ms}
            phases:
              stage: {estimate: 10s, do: [{fetch: artifact}]}
              stop: {estimate: 1m, do: [{run: ["/bin/stop"]}]}
              install: {estimate: 2m, do: [{link: {path: /opt/shop/current, to: /opt/shop/next}}]}
              start: {estimate: 2m, do: [{run: ["/bin/start"]}]}
            """ + Reloads.MODULES;

    private final MemoryArtifacts store = new MemoryArtifacts().with(ARTIFACT, new byte[1]);
    private final MemoryJournal journal = new MemoryJournal(MemoryJournal.empty(), 1);
    private final Coordinator coordinator;
    private final PlanCreation operations;
    private final Catalogue catalogue;
    private final FakeAgents agents;
    private volatile Instant now = NOON;

    /** Its recipe is written into {@code directory}. */
    public Shop(Path directory) throws IOException, JournalException {
        this(directory, EventLoops.engine());
    }

    /** With an edited recipe, and these settings for the cluster. */
    public Shop(Path directory, UnaryOperator<String> edit, ClusterChecks settings)
            throws IOException, JournalException {
        this(
                directory,
                EventLoops.engine(),
                edit.apply(RECIPE),
                new ExternalMonitoring(Unmonitored.monitoring().checks(), Map.of("chat", settings)));
    }

    /** With these external checks. */
    public Shop(Path directory, ExternalMonitoring outside) throws IOException, JournalException {
        this(directory, EventLoops.engine(), RECIPE, outside);
    }

    Shop(Path directory, ScheduledExecutorService loop) throws IOException, JournalException {
        this(directory, loop, RECIPE, Unmonitored.monitoring());
    }

    private Shop(Path directory, ScheduledExecutorService loop, String recipe, ExternalMonitoring settings)
            throws IOException, JournalException {
        Files.writeString(directory.resolve("shop.yaml"), recipe);
        CoordinatorTest.Relay relay = new CoordinatorTest.Relay();
        coordinator = new Coordinator(
                journal,
                relay,
                new Inventory(List.of(new Inventory.Cluster(
                        "chat",
                        "shop",
                        NODES.stream().map(n -> new Inventory.Node(n, "")).toList(),
                        new TreeMap<>()))),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                Recipes.load(directory),
                new CoordinatorTest.NoLogs(),
                () -> now,
                failure -> {
                    throw new AssertionError(failure);
                },
                settings,
                loop,
                CoordinatorStateMachine::apply);
        coordinator.start();
        agents = new FakeAgents(ARTIFACT, RecipeLoader.load(recipe, "shop").digest(), coordinator, "1.0", NODES);
        relay.to(agents);
        operations = coordinator.newOperations(store, product -> catalogue().notes(product), Runnable::run);
        agents.connectAll(coordinator);
        catalogue = coordinator.newCatalogue(store, ArtifactReplication.ALONE);
        catalogue.add("add 1.0", release("1.0")).join();
        catalogue.add("add 2.0", release("2.0")).join();
    }

    private static Release release(String version) {
        return new Release(
                "shop",
                Version.parse(version),
                new Release.ArtifactRef(ARTIFACT, 1, "shop.tgz"),
                Optional.empty(),
                "",
                Optional.empty(),
                Instant.EPOCH,
                "tester");
    }

    /** The coordinator. */
    public Coordinator coordinator() {
        return coordinator;
    }

    /** What operators may ask of it. */
    public PlanCreation operations() {
        return operations;
    }

    /** Its journal. */
    public MemoryJournal journal() {
        return journal;
    }

    /** Its releases. */
    public Catalogue catalogue() {
        return catalogue;
    }

    /** Its artifacts. */
    public MemoryArtifacts store() {
        return store;
    }

    /** What its clock shows. */
    public Instant now() {
        return now;
    }

    /** From now on its clock shows this. */
    public void at(Instant time) {
        now = time;
    }

    /** Somebody has put another version on a node, and its agent has seen that. */
    public void version(String node, String version) {
        agents.version(node, version);
        coordinator
                .observer()
                .survey(coordinator.config().inventory().clusterOf(node).orElseThrow())
                .join();
        settle();
    }

    /** The agents show that they are there, and by their clocks it is this time. */
    public void agentsAt(Instant time) {
        Timestamp theirs = TimeCodec.timestamp(time);
        // The best of their last messages counts.
        for (int i = 0; i < 3; i++) {
            NODES.forEach(n -> coordinator
                    .agentEvents()
                    .heartbeat(n, Heartbeat.newBuilder().setAt(theirs).build()));
        }
    }

    /** The file of the module {@code carts} is another one now, on every node. */
    public void moduleChanged() {
        NODES.forEach(n -> agents.file(n, "new"));
    }

    /** From now on the steps of a phase end so; {@code UNSPECIFIED}: no answer at all. */
    public void stepsEnd(String phase, StepOutcome outcome) {
        agents.answer(s -> s.getId().getPhase().equals(phase) ? outcome : StepOutcome.STEP_OUTCOME_DONE);
    }

    /** Whether a node was asked for this step, {@code node.phase.attempt}. */
    public boolean ran(String step) {
        return agents.ran().contains(step);
    }

    /** The product on a node has stopped. */
    public void stopped(String node) {
        agents.stop(node);
    }

    /** The agent of a node is gone. */
    public void disconnect(String node) {
        agents.disconnect(node);
    }

    /** The coordinator looks for agents that do not answer, as it does all the time. */
    public void lookForSilentAgents() {
        coordinator.post(coordinator.silentAgents()::check);
        settle();
    }

    /** Waits until all that was posted to the loop is done. */
    public void settle() {
        catalogue.forget(List.of()).join();
    }

    @Override
    public void close() {
        coordinator.close();
    }

    /** From now on every survey has these fields. */
    public void survey(Observation.Builder fields) {
        agents.survey(fields.build());
    }

    /** The extra time in the last request for the doctor's checks. */
    public int extraMinutes() {
        return agents.extraMinutes();
    }
}
