package dev.rota.coordinator.app;

import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.security.RoleGrant;
import dev.rota.wire.operator.v1.AuditGrpc;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** Whole coordinators on loopback ports, with the cluster {@code chat} of the nodes n1 and n2, and clients for them. */
final class Installation implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final String ANONYMOUS = "anonymous";

    static final String RECIPE = """
            format: 1
            recipe: shop
            version: {detect: {run: ["/bin/version"], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            clustered: false
            health: [{tcp: "127.0.0.1:1"}]
            installed: /opt/shop/current
            gate: {wait: 0s, stable: 0s, retry: 1m, every: 50ms}
            phases:
              stage: {do: [{fetch: artifact}]}
              stop: {do: [{run: ["/bin/stop"]}]}
              install: {do: [{link: {path: /opt/shop/current, to: /opt/shop/next}}]}
              start: {do: [{run: ["/bin/start"]}]}
            """;

    private final Path directory;
    private final String more;
    private final Authority authority;
    private final Map<String, CoordinatorApp> running = new ConcurrentSkipListMap<>();
    private final Map<String, Integer> ports = new TreeMap<>();
    private final Map<String, Integer> peerPorts = new TreeMap<>();
    private final Map<String, ManagedChannel> channels = new ConcurrentHashMap<>();

    /** Issues the identities viewer, operator, admin, n1, n2 and peer (the first coordinator), and starts the coordinators. */
    Installation(Path directory, String... names) throws IOException {
        this(directory, List.of(names), "");
    }

    /** The same with further lines in each configuration. */
    Installation(Path directory, List<String> names, String more) throws IOException {
        this.more = more;
        this.directory = directory;
        this.authority = Authority.init(directory.resolve(names.get(0) + "/ca"), "test", Instant::now);
        for (Role role : Role.values()) {
            authority.issueOperator(role.label(), role).writeTo(directory.resolve(role.label()));
        }
        for (String node : List.of("n1", "n2")) {
            authority.issueAgent(node).writeTo(directory.resolve(node));
        }
        authority.issueCoordinator(names.get(0), List.of("127.0.0.1")).writeTo(directory.resolve("peer"));
        Files.writeString(Files.createDirectory(directory.resolve("recipes")).resolve("shop.yaml"), RECIPE);
        for (String name : names) {
            authority.issueCoordinator(name, List.of("127.0.0.1")).writeTo(directory.resolve(name + "/tls"));
            ports.put(name, FreePorts.next());
            peerPorts.put(name, FreePorts.next());
        }
        ports.keySet().stream()
                .map(name -> CompletableFuture.runAsync(() -> start(name), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void start(String name) {
        StringBuilder text = new StringBuilder("""
                name: %1$s
                data: %1$s
                listen: 127.0.0.1:%2$d
                recipes: recipes
                clusters:
                  chat: {recipe: shop, nodes: [{name: n1}, {name: n2}]}
                """.formatted(name, ports.get(name)));
        text.append(more);
        if (ports.size() > 1) {
            text.append("coordinators:\n");
            ports.forEach(
                    (other, port) -> text.append("  - {name: %s, address: \"127.0.0.1:%d\", peer: \"127.0.0.1:%d\"}%n"
                            .formatted(other, port, peerPorts.get(other))));
        }
        try {
            CoordinatorConfig config =
                    CoordinatorConfig.load(Files.writeString(directory.resolve(name + ".yaml"), text));
            running.put(name, CoordinatorApp.start(config, cause -> {}));
        } catch (IOException | JournalException e) {
            throw new AssertionError(name, e);
        }
    }

    /** Runs {@code rota-coordinator join} with a token, and returns its exit code and output. */
    Map.Entry<Integer, String> join(String name, String through, String token, String fingerprint) throws IOException {
        ports.put(name, FreePorts.next());
        StringWriter output = new StringWriter();
        String[] arguments = {
            "join",
            "--coordinator",
            address(through),
            "--token",
            token,
            "--ca-fingerprint",
            fingerprint,
            "--listen",
            address(name),
            "--address",
            "127.0.0.1",
            "--config",
            file(name).toString(),
            "--data",
            file(name).resolveSibling("data").toString()
        };
        return Map.entry(
                Main.run(arguments, new PrintWriter(output, true), new PrintWriter(output, true)), output.toString());
    }

    /** The configuration of a coordinator that joins, in a directory of its own. */
    Path file(String name) {
        return directory.resolve("host-" + ports.get(name) + "/coordinator.yaml");
    }

    String address(String name) {
        return "127.0.0.1:" + ports.get(name);
    }

    void start(String name, Path file) throws IOException, JournalException {
        running.put(name, CoordinatorApp.start(CoordinatorConfig.load(file), cause -> {}));
    }

    void reload(String name, Path file) {
        Objects.requireNonNull(running.get(name)).reload(file);
    }

    Set<String> running() {
        return running.keySet();
    }

    void reload(String name) {
        Objects.requireNonNull(running.get(name)).reload(directory.resolve(name + ".yaml"));
    }

    void stop(String name) {
        Objects.requireNonNull(running.remove(name)).close();
    }

    /** Waits for a leader that has raised the feature level. */
    String leader() {
        return await().atMost(PATIENCE)
                .until(() -> running.keySet().stream().filter(this::leads).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private boolean leads(String name) {
        try {
            CoordinatorList list = OperatorGrpc.newBlockingStub(channel(name, "viewer"))
                    .listCoordinators(ListCoordinatorsRequest.getDefaultInstance());
            return list.getLeaderName().equals(name)
                    && !list.getMayBeOld()
                    && list.getFeatureLevel() == FeatureLevel.SUPPORTED;
        } catch (StatusRuntimeException redirected) {
            return false;
        }
    }

    List<dev.rota.wire.operator.v1.AuditEvent> audit(String coordinator) {
        return AuditGrpc.newBlockingStub(channel(coordinator, "viewer"))
                .listAuditEvents(
                        ListAuditEventsRequest.newBuilder().setLimit(500).build())
                .getEventsList();
    }

    ManagedChannel channel(String coordinator, String identity) {
        return channels.computeIfAbsent(address(coordinator) + " " + identity, key -> {
            SslContextBuilder tls = GrpcSslContexts.forClient()
                    .trustManager(directory.resolve("admin/ca.pem").toFile());
            if (!identity.equals(ANONYMOUS)) {
                tls.keyManager(
                        directory.resolve(identity + "/cert.pem").toFile(),
                        directory.resolve(identity + "/key.pem").toFile());
            }
            try {
                return NettyChannelBuilder.forAddress("127.0.0.1", Objects.requireNonNull(ports.get(coordinator)))
                        .sslContext(tls.build())
                        .build();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
        running.values().forEach(CoordinatorApp::close);
    }

    void issue(String name, String grant) throws IOException {
        authority.issueOperator(name, RoleGrant.parse(grant).orElseThrow()).writeTo(directory.resolve(name));
    }
}
