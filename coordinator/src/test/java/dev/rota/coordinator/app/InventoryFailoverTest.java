package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.FetchArtifactRequest;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.inventory.v1.AddNodeRequest;
import dev.rota.wire.inventory.v1.NodeInventoryGrpc;
import dev.rota.wire.inventory.v1.RemoveNodeRequest;
import dev.rota.wire.inventory.v1.ReplaceNodeRequest;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.ListNotificationsRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.internal.testing.StreamRecorder;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes nodes and reloads files on three whole coordinators, over loopback sockets. */
class InventoryFailoverTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String CLUSTERS = """
            clusters:
              chat: {recipe: sample, nodes: [{name: n1}, {name: n2}]}
              queue: {approval: required}
            """;

    @TempDir
    Path directory;

    private final Map<String, CoordinatorApp> running = new ConcurrentHashMap<>();
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, ManagedChannel> channels = new TreeMap<>();
    private final StringBuilder members = new StringBuilder("coordinators:\n");

    private Authority authority;

    @BeforeEach
    void start() throws ExecutionException, IOException, InterruptedException {
        authority = Authority.init(directory.resolve("ca"), "c1", Instant::now);
        authority.issueOperator("ada", Role.ADMIN).writeTo(directory.resolve("ada"));
        authority.issueOperator("otto", Role.OPERATOR).writeTo(directory.resolve("otto"));
        for (String node : List.of("n1", "n2", "q1")) {
            authority.issueAgent(node).writeTo(directory.resolve(node));
        }
        for (String name : List.of("c1", "c2", "c3")) {
            authority
                    .issueCoordinator(name, List.of("127.0.0.1"))
                    .writeTo(directory.resolve(name).resolve("tls"));
            ports.put(name, FreePorts.next());
            members.append("  - {name: %s, address: \"127.0.0.1:%d\", peer: \"127.0.0.1:%d\"}\n"
                    .formatted(name, ports.get(name), FreePorts.next()));
        }
        List<Callable<Boolean>> starts = new ArrayList<>();
        for (String name : ports.keySet()) {
            CoordinatorConfig config = CoordinatorConfig.load(write(name, CLUSTERS));
            starts.add(() -> running.put(name, CoordinatorApp.start(config, cause -> {})) == null);
        }
        ExecutorService starters = Executors.newCachedThreadPool();
        try {
            for (Future<Boolean> started : starters.invokeAll(starts)) {
                assertThat(started.get()).isTrue();
            }
        } finally {
            starters.shutdownNow();
        }
    }

    @AfterEach
    void stop() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        running.values().forEach(CoordinatorApp::close);
    }

    @Test
    @Tag("soak")
    void changesTakeEffectAtOnceAndOutliveTheLeader() throws Exception {
        String first = leader();
        NodeInventoryGrpc.NodeInventoryBlockingStub admin = NodeInventoryGrpc.newBlockingStub(channel("ada", first));
        AddNodeRequest add = AddNodeRequest.newBuilder()
                .setRequestId("add")
                .setCluster("queue")
                .setNode("q1")
                .setRecipe("sample")
                .build();
        assertThat(end(connect(first, "q1", "a"))).contains("not in any cluster");
        assertThatThrownBy(() -> NodeInventoryGrpc.newBlockingStub(channel("otto", first))
                        .addNode(add))
                .hasMessageContaining("PERMISSION_DENIED");
        assertThat(admin.addNode(add).getNodesList()).containsExactly("q1");
        welcomed(connect(first, "q1", "a"));

        var removed = welcomed(connect(first, "n2", "b"));
        var replaced = welcomed(connect(first, "n1", "old"));
        RemoveNodeRequest remove = RemoveNodeRequest.newBuilder()
                .setRequestId("remove")
                .setNode("n2")
                .build();
        assertThat(admin.removeNode(remove).getNodesList()).containsExactly("n1");
        assertThat(admin.replaceNode(ReplaceNodeRequest.newBuilder()
                                .setRequestId("replace")
                                .setNode("n1")
                                .build())
                        .getCluster())
                .isEqualTo("chat");
        assertThat(end(removed)).contains("was removed");
        assertThat(ended(replaced).getDescription()).containsAnyOf("was replaced", "was revoked");
        Instant revoked = Instant.now();
        FetchArtifactRequest fetch =
                FetchArtifactRequest.newBuilder().setSha256("a".repeat(64)).build();
        assertThatThrownBy(() -> AgentLinkGrpc.newBlockingStub(channel("n2", first))
                        .fetchArtifact(fetch)
                        .next())
                .hasMessageContaining("not in any cluster");

        Objects.requireNonNull(running.remove(first)).close();
        String next = leader();

        assertThat(nodes(next)).containsExactly("n1", "q1");
        assertThat(end(connect(next, "n2", "b"))).contains("was removed");
        var withOldKey = connect(next, "n1", "emptied");
        assertThatThrownBy(() -> welcomed(withOldKey)).hasMessageContaining("was revoked");

        // A certificate is dated in whole seconds.
        await().until(() -> Instant.now().getEpochSecond() > revoked.getEpochSecond());
        authority.issueAgent("n1").writeTo(directory.resolve("n1-new"));
        Objects.requireNonNull(channels.put("n1@" + next, channel("n1-new", next)))
                .shutdownNow();
        assertThat(end(connect(next, "n1", "old"))).contains("was replaced");
        welcomed(connect(next, "n1", "new"));
        welcomed(connect(next, "q1", "a"));
        assertThat(NodeInventoryGrpc.newBlockingStub(channel("ada", next))
                        .removeNode(remove)
                        .getNodesList())
                .containsExactly("n1");
        assertThat(problems(next, "COORDINATOR")).containsExactly("coordinator " + first + " is unreachable");
    }

    @Test
    @Tag("soak")
    void aReloadAppliesAValidFileAndDoctorReportsTheRest() throws Exception {
        String leader = leader();
        String changed = CLUSTERS.replace("n2", "n3");

        reload(leader, changed + "clock_skew: soon\n");
        assertThat(nodes(leader)).containsExactly("n1", "n2");
        assertThat(problems(leader, "CONFIGURATION")).singleElement().asString().contains(leader, "changed nothing");

        var dropped = welcomed(connect(leader, "n2", "b"));
        Path told = directory.resolve("told");
        String target = "notifications: {ops: {run: [sh, -c, 'cat >>\"$0\"', '%s']}}\n";
        for (String name : running.keySet()) {
            reload(name, changed + target.formatted(told));
        }
        assertThat(nodes(leader)).containsExactly("n1", "n3");
        assertThat(end(dropped)).contains("not in any cluster");
        assertThat(problems(leader, "CONFIGURATION")).isEmpty();
        hold(leader, "first");
        await().atMost(PATIENCE)
                .until(() -> Files.exists(told) && Files.readString(told).contains("first"));

        Path moved = directory.resolve("moved");
        reload(leader, changed + target.formatted(moved) + "heartbeat: 1s\n");
        assertThat(problems(leader, "CONFIGURATION"))
                .as("the leader's restart, and each follower's other settings")
                .hasSize(running.size())
                .filteredOn(problem -> problem.endsWith("need a restart: heartbeat"))
                .hasSize(1);
        assertThat(operator(leader)
                        .releaseAll(ReleaseAllRequest.newBuilder()
                                .setRequestId("release")
                                .build())
                        .hasStandstill())
                .isFalse();
        hold(leader, "second");
        await().atMost(PATIENCE)
                .until(() -> Files.exists(moved) && Files.readString(moved).contains("second"));
        assertThat(told).content().doesNotContain("second");

        reload(leader, changed);
        assertThat(operator(leader)
                        .listNotifications(ListNotificationsRequest.getDefaultInstance())
                        .getTargetsList())
                .isEmpty();
        await().atMost(PATIENCE).until(() -> problems(leader, "COORDINATOR").isEmpty());
    }

    @Test
    @Tag("core")
    void doctorReportsAFollowersInvalidFile() throws Exception {
        String leader = leader();
        String follower = running.keySet().stream()
                .filter(name -> !name.equals(leader))
                .findFirst()
                .orElseThrow();

        reload(follower, "clusters: [");
        await().atMost(PATIENCE)
                .until(() -> problems(leader, "CONFIGURATION").toString().contains(follower));

        reload(follower, CLUSTERS);
        await().atMost(PATIENCE).until(() -> problems(leader, "CONFIGURATION").isEmpty());
    }

    private void hold(String coordinator, String reason) {
        HoldAllRequest request = HoldAllRequest.newBuilder()
                .setRequestId(reason)
                .setReason(reason)
                .build();
        assertThat(operator(coordinator).holdAll(request).hasStandstill()).isTrue();
    }

    /** Waits for a leader that has committed a feature level. */
    private String leader() {
        return await().atMost(PATIENCE)
                .until(() -> running.keySet().stream().filter(this::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private boolean leads(String name) {
        try {
            CoordinatorList list = operator(name).listCoordinators(ListCoordinatorsRequest.getDefaultInstance());
            return list.getLeaderName().equals(name)
                    && !list.getMayBeOld()
                    && list.getFeatureLevel() >= FeatureLevel.PREVIOUS;
        } catch (StatusRuntimeException follower) {
            return false;
        }
    }

    private List<String> nodes(String coordinator) {
        return operator(coordinator).listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                .map(Node::getName)
                .toList();
    }

    private List<String> problems(String coordinator, String code) {
        return operator(coordinator).diagnose(DiagnoseRequest.getDefaultInstance()).getProblemsList().stream()
                .filter(problem -> problem.getCode().equals(code))
                .map(Problem::getSentence)
                // Reported until a node joins that cluster.
                .filter(sentence -> !sentence.contains("settings for cluster queue"))
                .toList();
    }

    private StreamRecorder<CoordinatorMessage> connect(String coordinator, String node, String instance) {
        StreamRecorder<CoordinatorMessage> received = StreamRecorder.create();
        AgentLinkGrpc.newStub(channel(node, coordinator))
                .connect(received)
                .onNext(AgentMessage.newBuilder()
                        .setHello(Hello.newBuilder()
                                .setNode(node)
                                .setRecipe("sample")
                                .setInstance(instance))
                        .build());
        return received;
    }

    private static StreamRecorder<CoordinatorMessage> welcomed(StreamRecorder<CoordinatorMessage> stream)
            throws ExecutionException, InterruptedException, TimeoutException {
        assertThat(stream.firstValue()
                        .get(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .hasWelcome())
                .isTrue();
        return stream;
    }

    private static String end(StreamRecorder<CoordinatorMessage> stream) throws Exception {
        Status status = ended(stream);
        assertThat(status.getCode()).as("%s", status).isEqualTo(Status.Code.FAILED_PRECONDITION);
        return String.valueOf(status.getDescription());
    }

    private static Status ended(StreamRecorder<CoordinatorMessage> stream) throws Exception {
        assertThat(stream.awaitCompletion(60, TimeUnit.SECONDS)).isTrue();
        return Status.fromThrowable(Objects.requireNonNull(stream.getError()));
    }

    private OperatorGrpc.OperatorBlockingStub operator(String coordinator) {
        return OperatorGrpc.newBlockingStub(channel("ada", coordinator));
    }

    private ManagedChannel channel(String identity, String coordinator) {
        Path files = directory.resolve(identity);
        return channels.computeIfAbsent(identity + "@" + coordinator, unused -> {
            try {
                return NettyChannelBuilder.forAddress("127.0.0.1", Objects.requireNonNull(ports.get(coordinator)))
                        .sslContext(GrpcSslContexts.forClient()
                                .trustManager(files.resolve("ca.pem").toFile())
                                .keyManager(
                                        files.resolve("cert.pem").toFile(),
                                        files.resolve("key.pem").toFile())
                                .build())
                        .build();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void reload(String name, String settings) throws IOException {
        Objects.requireNonNull(running.get(name)).reload(write(name, settings));
    }

    private Path write(String name, String settings) throws IOException {
        return Files.writeString(
                directory.resolve(name + ".yaml"),
                "name: %1$s\ndata: %1$s\nlisten: 127.0.0.1:%2$d\n".formatted(name, ports.get(name))
                        + members
                        + settings);
    }
}
