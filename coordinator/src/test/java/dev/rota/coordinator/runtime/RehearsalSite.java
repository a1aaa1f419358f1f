package dev.rota.coordinator.runtime;

import static org.awaitility.Awaitility.await;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.notification.NotificationRules;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.coordinator.service.RequestGate;
import dev.rota.coordinator.service.audit.ApprovalService;
import dev.rota.coordinator.service.rehearsal.RehearsalService;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.Plan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** A coordinator that can be replaced by a new leader, and three fake agents that only record what they are told about rehearsals. */
final class RehearsalSite implements AgentLinks, AutoCloseable {
    static final Identity ADA = new Identity.Operator("ada", Role.OPERATOR);

    static final String SECTION = """
            rehearsal:
              backup: {within: 10m, do: [{run: [/bin/dump]}]}
              restore: {within: 10m, do: [{run: [/bin/load]}]}
              start: {within: 5m, do: [{run: [/bin/start]}]}
              stop: {within: 5m, do: [{run: [/bin/stop]}]}
            """;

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
              install: {estimate: 1m, do: [{link: {path: /opt/shop/current, to: /opt/shop/next}}]}
              migrate: {within: 2h, estimate: 1m, do: [{run: ["/bin/migrate"]}]}
              start: {estimate: 1m, do: [{run: ["/bin/start"]}]}
            """;

    private static final String ARTIFACT = "a".repeat(64);
    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /** What the agents were sent about rehearsals, by node. */
    final List<Map.Entry<String, CoordinatorMessage>> sent = new CopyOnWriteArrayList<>();

    final List<Notification> notifications = new CopyOnWriteArrayList<>();
    final FakeAgents agents;

    private final List<byte[]> entries = MemoryJournal.empty();
    private final MemoryArtifacts store = new MemoryArtifacts().with(ARTIFACT, new byte[1]);
    private final AtomicInteger requests = new AtomicInteger();
    private final Recipes recipes;
    private volatile Instant now = Shop.NOON;
    private MemoryJournal journal;
    private Coordinator coordinator;

    RehearsalSite(Path directory, String section) throws Exception {
        Files.writeString(directory.resolve("shop.yaml"), RECIPE + section);
        recipes = Recipes.load(directory);
        journal = new MemoryJournal(entries, 1);
        coordinator = create();
        agents = new FakeAgents(ARTIFACT, recipes.find("shop").orElseThrow().digest(), coordinator, "1.0", NODES);
        start();
        addReleases();
    }

    void addReleases() {
        for (String version : List.of("1.0", "2.0")) {
            catalogue()
                    .add(
                            id(),
                            new Release(
                                    "shop",
                                    Version.parse(version),
                                    new Release.ArtifactRef(ARTIFACT, 1, "shop.tgz"),
                                    Optional.empty(),
                                    "",
                                    Optional.empty(),
                                    Instant.EPOCH,
                                    "tester"))
                    .join();
        }
    }

    private Coordinator create() {
        return new Coordinator(
                journal,
                this,
                new Inventory(List.of(new Inventory.Cluster(
                        "chat",
                        "shop",
                        NODES.stream().map(n -> new Inventory.Node(n, "")).toList(),
                        new TreeMap<>()))),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                recipes,
                new CoordinatorTest.NoLogs(),
                () -> now,
                failure -> {
                    throw new AssertionError(failure);
                },
                Unmonitored.monitoring(),
                EventLoops.engine(),
                (before, entry) -> {
                    var outcome = CoordinatorStateMachine.apply(before, entry);
                    if (outcome instanceof CoordinatorStateMachine.Outcome.Accepted accepted) {
                        notifications.addAll(NotificationRules.of(1, entry, before, accepted.state()));
                    }
                    return outcome;
                });
    }

    private void start() throws JournalException {
        coordinator.start();
        agents.connectAll(coordinator);
        settle();
    }

    /** Another coordinator takes over with the same journal. */
    void failOver() throws JournalException {
        coordinator.close();
        agents.hangUp();
        journal = new MemoryJournal(entries, journal.term() + 1);
        coordinator = create();
        start();
    }

    Coordinator coordinator() {
        return coordinator;
    }

    MemoryJournal journal() {
        return journal;
    }

    private Catalogue catalogue() {
        return coordinator.newCatalogue(store, ArtifactReplication.ALONE);
    }

    OperatorApi api() {
        PlanCreation plans = coordinator.newOperations(store, product -> NoteSource.NONE, Runnable::run);
        return OperatorWiring.create(coordinator, plans, catalogue(), store, Runnable::run, Duration.ofSeconds(5), "1");
    }

    RehearsalService service() {
        return new RehearsalService(
                new RequestGate(
                        coordinator.reads(),
                        coordinator.members(),
                        coordinator.stateReader(),
                        coordinator.config(),
                        Runnable::run),
                coordinator.stateReader(),
                coordinator.rehearsals());
    }

    ApprovalService approvals() {
        return new ApprovalService(
                new RequestGate(
                        coordinator.reads(),
                        coordinator.members(),
                        coordinator.stateReader(),
                        coordinator.config(),
                        Runnable::run),
                new ApprovalCommands(
                        coordinator.stateReader(), coordinator.config(), coordinator.proposer(), coordinator.clock()),
                api().plans());
    }

    String id() {
        return "request " + requests.incrementAndGet();
    }

    /** A new plan, which is an upgrade to 2.0 unless it is edited. */
    Plan plan(UnaryOperator<CreatePlanRequest.Builder> edit) {
        now = now.plusMillis(1);
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder()
                .setRequestId(id())
                .setCluster("chat")
                .setTo("2.0");
        return api().plans().create(ADA, edit.apply(request).build()).join();
    }

    void at(Instant time) {
        now = time;
    }

    /** The request with this index, once it has been sent. */
    Rehearse request(int index) {
        return await().until(this::requests, all -> all.size() > index).get(index);
    }

    List<Rehearse> requests() {
        return sent.stream()
                .map(Map.Entry::getValue)
                .filter(CoordinatorMessage::hasRehearse)
                .map(CoordinatorMessage::getRehearse)
                .toList();
    }

    /** Waits until all that was posted to the loop is done and committed. */
    void settle() {
        coordinator.proposer().submit(() -> true).join();
    }

    @Override
    public boolean connected(String node) {
        return agents.connected(node);
    }

    @Override
    public boolean send(String node, CoordinatorMessage message) {
        if (message.hasRehearse() || message.hasCancelRehearsal()) {
            sent.add(Map.entry(node, message));
        }
        return agents.send(node, message);
    }

    @Override
    public void close() {
        coordinator.close();
    }
}
