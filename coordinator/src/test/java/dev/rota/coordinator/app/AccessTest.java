package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.text.Digest;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.access.JoinToken;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.enrollment.Enrollment;
import dev.rota.enrollment.EnrollmentException;
import dev.rota.enrollment.IdentityFiles;
import dev.rota.enrollment.LeaderCalls;
import dev.rota.enrollment.RotaCertificates;
import dev.rota.net.TlsCredentials;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.enrollment.v1.IssuedCertificate;
import dev.rota.wire.enrollment.v1.JoiningNode;
import dev.rota.wire.enrollment.v1.RenewCertificateRequest;
import dev.rota.wire.enrollment.v1.RenewalGrpc;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.CoordinatorList;
import dev.rota.wire.operator.v1.CreateTokenRequest;
import dev.rota.wire.operator.v1.CreatedToken;
import dev.rota.wire.operator.v1.DeleteTokenRequest;
import dev.rota.wire.operator.v1.DiagnoseRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.KnownIdentity;
import dev.rota.wire.operator.v1.ListCoordinatorsRequest;
import dev.rota.wire.operator.v1.ListIdentitiesRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.ListTokensRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import dev.rota.wire.operator.v1.Token;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.internal.testing.StreamRecorder;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Tokens, renewal and revocation on three whole coordinators. Only c1 starts with the authority's key. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("soak")
class AccessTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Map<String, CoordinatorApp> running = new ConcurrentHashMap<>();
    private final Map<String, String> addresses = new TreeMap<>();
    private final StringBuilder members = new StringBuilder();
    private Path directory;
    private String fingerprint;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException, InterruptedException {
        directory = temporary;
        Authority authority = Authority.init(
                directory.resolve("c1/ca"), "c1", () -> Instant.now().minus(Duration.ofDays(400)));
        fingerprint = RotaCertificates.fingerprint(List.of(authority.certificate()));
        issuer(0).issueOperator("root", Role.ADMIN).writeTo(directory.resolve("root"));
        for (String name : List.of("c1", "c2", "c3")) {
            authority
                    .issueCoordinator(name, List.of("127.0.0.1"))
                    .writeTo(directory.resolve(name).resolve("tls"));
            addresses.put(name, freeAddress());
            members.append("  - {name: %s, address: \"%s\", peer: \"%s\"}%n"
                    .formatted(name, addresses.get(name), freeAddress()));
        }
        addresses.keySet().stream()
                .map(name -> CompletableFuture.runAsync(() -> begin(name), task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        await().atMost(PATIENCE)
                .until(() -> addresses.keySet().stream()
                        .allMatch(name -> Files.exists(directory.resolve(name + "/ca/ca-key.pem"))));
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> coordinators().getFeatureLevel() >= FeatureLevel.PREVIOUS);
    }

    @AfterAll
    void stop() {
        running.values().forEach(CoordinatorApp::close);
    }

    @Test
    void aTokenAdmitsOneNodeOnce() throws IOException, InterruptedException {
        String token = token(CreateTokenRequest.newBuilder().setCluster("shop").setZone("b"));

        IssuedCertificate issued = join(token, "s1", "s1");

        assertThat(issued.getCluster()).isEqualTo("shop");
        assertThat(issued.getCoordinatorsList()).containsExactlyInAnyOrderElementsOf(addresses.values());
        IdentityFiles files = files("s1");
        new TlsCredentials(files.ca(), files.certificate(), files.key(), Instant.now())
                .verify(TlsCredentials.Usage.CLIENT);
        assertThat(Identity.of(files.leaf())).contains(new Identity.Agent("s1"));
        assertThat(Files.getPosixFilePermissions(files.key())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(as(
                                "root",
                                c -> OperatorGrpc.newBlockingStub(c)
                                        .listNodes(ListNodesRequest.newBuilder()
                                                .setCluster("shop")
                                                .build()))
                        .getNodesList())
                .extracting(Node::getName, Node::getZone)
                .containsExactly(tuple("s1", "b"));
        assertRefused(() -> join(token, "s2", "s2"), EnrollmentException.Reason.DENIED, "already used by agent s1");
    }

    @Test
    void anEnrolmentWhoseReplyWasLostCanBeRepeated() throws IOException, InterruptedException {
        String token = token(CreateTokenRequest.newBuilder().setNode("n1"));
        Files.createDirectories(files("lost").certificate().resolve("in-the-way"));
        assertThatThrownBy(() -> join(token, "", "lost")).isInstanceOf(FileSystemException.class);
        Files.delete(files("lost").certificate().resolve("in-the-way"));
        Files.delete(files("lost").certificate());

        assertThat(join(token, "", "lost").getName()).isEqualTo("n1");
    }

    @Test
    void wrongExpiredAndDeletedTokensAreDenied() throws IOException, InterruptedException {
        assertRefused(() -> join("rota_wrong", "x1", "x1"), EnrollmentException.Reason.DENIED, "unknown");

        String expiring = token(CreateTokenRequest.newBuilder().setLifetimeSeconds(1));
        await().atMost(PATIENCE).until(() -> state(expiring).equals("expired"));
        assertRefused(() -> join(expiring, "x1", "x1"), EnrollmentException.Reason.DENIED, "expired at");

        String deleted = token(CreateTokenRequest.newBuilder());
        as(
                "root",
                c -> AccessControlGrpc.newBlockingStub(c)
                        .deleteToken(DeleteTokenRequest.newBuilder()
                                .setRequestId("delete")
                                .setId(JoinToken.id(Digest.sha256(deleted)))
                                .build()));
        assertRefused(() -> join(deleted, "x1", "x1"), EnrollmentException.Reason.DENIED, "unknown");
        assertThat(files("x1").certificate()).doesNotExist();
    }

    @Test
    void aRefusalLeavesTheTokenValid() throws IOException, InterruptedException {
        join(token(CreateTokenRequest.newBuilder().setCluster("taken")), "t1", "t1");
        String token = token(CreateTokenRequest.newBuilder().setCluster("taken"));

        assertRefused(
                () -> Enrollment.with(all(), "sha256:" + "0".repeat(64)),
                EnrollmentException.Reason.INVALID,
                "token was not sent");
        assertRefused(() -> join(token, "t1", "impostor"), EnrollmentException.Reason.REFUSED, "has joined before");
        assertRefused(() -> join(token, "../t2", "impostor"), EnrollmentException.Reason.INVALID, "not allowed");
        assertRefused(
                () -> Enrollment.with(all(), fingerprint).enroll(token, Optional.empty(), files("impostor")),
                EnrollmentException.Reason.INVALID,
                "is for a node");

        assertThat(state(token)).isEqualTo("valid");
    }

    @Test
    void theTokenIsNotSentToAnAddressThatTheCertificateLacks() throws IOException, InterruptedException {
        String token = token(CreateTokenRequest.newBuilder().setOperator("far").setRole("viewer"));
        Enrollment enrollment = Enrollment.with(List.of(all().get(0).replace("127.0.0.1", "localhost")), fingerprint);

        assertRefused(
                () -> enrollment.enroll(token, Optional.empty(), files("far")),
                EnrollmentException.Reason.UNREACHABLE,
                "localhost");

        assertThat(state(token)).isEqualTo("valid");
    }

    @Test
    void doctorAndNotificationsWarnUntilAnotherLeaderRenews() throws IOException, InterruptedException {
        issuer(340).issueOperator("old", Role.VIEWER).writeTo(directory.resolve("old"));
        identity("old", "old");
        await().atMost(PATIENCE).until(() -> identity("root", "old").equals("expiring"));
        assertThat(expiryWarnings())
                .singleElement()
                .asString()
                .startsWith("the certificate of operator old expires on");
        await().atMost(PATIENCE)
                .ignoreExceptions()
                .until(() -> Files.readString(directory.resolve("notified")).contains("operator old"));
        assertThat(directory.resolve("notified")).content().contains("certificate-expiry");

        without(
                "c1",
                () -> files("old")
                        .renew(as(
                                        "old",
                                        c -> RenewalGrpc.newBlockingStub(c)
                                                .renewCertificate(RenewCertificateRequest.getDefaultInstance()))
                                .getCertificate()));

        assertThat(files("old").leaf().getNotAfter().toInstant())
                .isAfter(Instant.now().plus(Duration.ofDays(364)));
        assertThat(Identity.of(files("old").leaf())).contains(new Identity.Operator("old", Role.VIEWER));
        assertThat(identity("old", "old")).isEqualTo("valid");
        assertThat(expiryWarnings()).isEmpty();
    }

    @Test
    void aRevocationHoldsOnEveryCoordinatorAndAfterAFailover() throws IOException, InterruptedException {
        issuer(0).issueOperator("gone", Role.ADMIN).writeTo(directory.resolve("gone"));
        String theirs = token(
                "gone",
                CreateTokenRequest.newBuilder().setOperator("accomplice").setRole("admin"));
        revoke("gone");

        for (String address : all()) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertRefused(
                            () -> LeaderCalls.call(
                                    List.of(address),
                                    a -> channel("gone", a),
                                    c -> OperatorGrpc.newBlockingStub(c)
                                            .getStatus(GetStatusRequest.getDefaultInstance())),
                            EnrollmentException.Reason.DENIED,
                            "was revoked"));
        }
        without(coordinators().getLeaderName(), () -> {
            assertThat(identity("root", "gone")).isEqualTo("revoked");
            assertRefused(
                    () -> as(
                            "gone",
                            c -> RenewalGrpc.newBlockingStub(c)
                                    .renewCertificate(RenewCertificateRequest.getDefaultInstance())),
                    EnrollmentException.Reason.DENIED,
                    "was revoked");
            assertRefused(
                    () -> Enrollment.with(all(), fingerprint).enroll(theirs, Optional.empty(), files("accomplice")),
                    EnrollmentException.Reason.DENIED,
                    "unknown");
        });

        Enrollment.with(all(), fingerprint)
                .enroll(
                        token(CreateTokenRequest.newBuilder()
                                .setOperator("gone")
                                .setRole("viewer")),
                        Optional.empty(),
                        files("back"));
        assertThat(identity("back", "gone")).isEqualTo("valid");
        assertRefused(() -> identity("gone", "gone"), EnrollmentException.Reason.DENIED, "was revoked");
    }

    @Test
    void aRevocationEndsTheStreamOfAnAgent() throws IOException, InterruptedException {
        issuer(0).issueAgent("n2").writeTo(directory.resolve("n2"));
        ManagedChannel channel = channel(
                "n2", Objects.requireNonNull(addresses.get(coordinators().getLeaderName())));
        try {
            StreamRecorder<CoordinatorMessage> received = StreamRecorder.create();
            AgentLinkGrpc.newStub(channel)
                    .connect(received)
                    .onNext(AgentMessage.newBuilder()
                            .setHello(Hello.newBuilder()
                                    .setNode("n2")
                                    .setRecipe("sample")
                                    .setRecipeDigest(Recipes.load(null)
                                            .find("sample")
                                            .orElseThrow()
                                            .digest()))
                            .build());
            await().atMost(PATIENCE).until(() -> connected("n2"));

            revoke("n2");

            await().atMost(PATIENCE).until(() -> received.getError() != null);
            assertThat(Status.fromThrowable(received.getError()).getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
            await().atMost(PATIENCE).until(() -> !connected("n2"));
            assertThat(as("root", c -> OperatorGrpc.newBlockingStub(c).diagnose(DiagnoseRequest.getDefaultInstance()))
                            .getProblemsList())
                    .extracting(Problem::getAdvice)
                    .contains("root revoked its certificate; to admit it again: rota tokens create --node n2");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void doctorReportsSettingsThatNoNodeUses() throws IOException, InterruptedException {
        assertThat(as("root", c -> OperatorGrpc.newBlockingStub(c).diagnose(DiagnoseRequest.getDefaultInstance()))
                        .getProblemsList())
                .extracting(Problem::getSentence)
                .anyMatch(sentence -> sentence.contains("settings for cluster mistyped, which has no nodes"));
    }

    @Test
    void aCertificateThatWasNeverUsedCanBeRevoked() throws IOException, InterruptedException {
        issuer(1).issueOperator("unused", Role.VIEWER).writeTo(directory.resolve("unused"));
        revoke("unused");
        assertRefused(() -> identity("unused", "unused"), EnrollmentException.Reason.DENIED, "was revoked");
    }

    private boolean connected(String node) throws IOException, InterruptedException {
        return as("root", c -> OperatorGrpc.newBlockingStub(c).listNodes(ListNodesRequest.getDefaultInstance()))
                .getNodesList()
                .stream()
                .anyMatch(n -> n.getName().equals(node) && n.getConnected());
    }

    private void without(String coordinator, Executable work) {
        Objects.requireNonNull(running.remove(coordinator)).close();
        try {
            assertDoesNotThrow(work);
        } finally {
            begin(coordinator);
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .until(() -> coordinators().getCoordinatorsList().stream().allMatch(c -> c.getConnected()));
        }
    }

    private static void assertRefused(ThrowingCallable call, EnrollmentException.Reason reason, String message) {
        EnrollmentException refusal = catchThrowableOfType(EnrollmentException.class, call);
        assertThat(refusal).hasMessageContaining(message);
        assertThat(refusal.reason()).isEqualTo(reason);
    }

    private void revoke(String name) throws IOException, InterruptedException {
        as(
                "root",
                c -> AccessControlGrpc.newBlockingStub(c)
                        .revokeIdentity(RevokeIdentityRequest.newBuilder()
                                .setRequestId("revoke-" + name)
                                .setName(name)
                                .setReason("test")
                                .build()));
    }

    private String identity(String caller, String name) throws IOException, InterruptedException {
        return as(
                        caller,
                        c -> AccessControlGrpc.newBlockingStub(c)
                                .listIdentities(ListIdentitiesRequest.getDefaultInstance()))
                .getIdentitiesList()
                .stream()
                .filter(i -> i.getName().equals(name))
                .map(KnownIdentity::getState)
                .findFirst()
                .orElse("");
    }

    private List<String> expiryWarnings() throws IOException, InterruptedException {
        return as("root", c -> OperatorGrpc.newBlockingStub(c).diagnose(DiagnoseRequest.getDefaultInstance()))
                .getProblemsList()
                .stream()
                .filter(p -> p.getCode().equals("CERTIFICATE_EXPIRY"))
                .map(Problem::getSentence)
                .toList();
    }

    private CoordinatorList coordinators() throws IOException, InterruptedException {
        return as(
                "root",
                c -> OperatorGrpc.newBlockingStub(c).listCoordinators(ListCoordinatorsRequest.getDefaultInstance()));
    }

    private String token(CreateTokenRequest.Builder request) throws IOException, InterruptedException {
        return token("root", request);
    }

    private String token(String admin, CreateTokenRequest.Builder request) throws IOException, InterruptedException {
        String token = UUID.randomUUID().toString();
        request.setRequestId(UUID.randomUUID().toString())
                .setTokenSha256(Digest.sha256(token))
                .setLifetimeSeconds(request.getLifetimeSeconds() == 0 ? 600 : request.getLifetimeSeconds());
        CreatedToken created =
                as(admin, c -> AccessControlGrpc.newBlockingStub(c).createToken(request.build()));
        assertThat(created.getCaFingerprint()).isEqualTo(fingerprint);
        return token;
    }

    private String state(String token) throws IOException, InterruptedException {
        return as("root", c -> AccessControlGrpc.newBlockingStub(c).listTokens(ListTokensRequest.getDefaultInstance()))
                .getTokensList()
                .stream()
                .filter(t -> Digest.sha256(token).startsWith(t.getId()))
                .map(Token::getState)
                .findFirst()
                .orElseThrow();
    }

    private IssuedCertificate join(String token, String node, String identity)
            throws IOException, InterruptedException {
        return Enrollment.with(List.of(addresses.get("c3")), fingerprint)
                .enroll(
                        token,
                        Optional.of(JoiningNode.newBuilder()
                                .setName(node)
                                .setRecipe("sample")
                                .build()),
                        files(identity));
    }

    private <T> T as(String identity, Function<Channel, T> call) throws IOException, InterruptedException {
        return LeaderCalls.call(all(), address -> channel(identity, address), call);
    }

    private ManagedChannel channel(String identity, String address) throws IOException {
        IdentityFiles files = files(identity);
        return Grpc.newChannelBuilder(
                        address,
                        TlsChannelCredentials.newBuilder()
                                .trustManager(files.ca().toFile())
                                .keyManager(
                                        files.certificate().toFile(),
                                        files.key().toFile())
                                .build())
                .build();
    }

    private List<String> all() {
        return List.copyOf(addresses.values());
    }

    private IdentityFiles files(String identity) {
        return IdentityFiles.in(directory.resolve(identity));
    }

    private Authority issuer(int daysAgo) throws IOException {
        return Authority.open(directory.resolve("c1/ca"), () -> Instant.now().minus(Duration.ofDays(daysAgo)));
    }

    private void begin(String name) {
        try {
            Path file = Files.writeString(
                    directory.resolve(name + ".yaml"),
                    """
                    name: %1$s
                    data: %1$s
                    listen: %2$s
                    failure_detection: fast
                    clusters:
                      chat: {recipe: sample, nodes: [{name: n1}, {name: n2}]}
                      mistyped: {approval: required}
                    notifications: {file: {run: [/bin/sh, -c, 'cat >>"$0"', "%3$s"]}}
                    coordinators:
                    """.formatted(name, addresses.get(name), directory.resolve("notified")) + members);
            running.put(name, CoordinatorApp.start(CoordinatorConfig.load(file), cause -> {}));
        } catch (IOException | JournalException e) {
            throw new AssertionError(name, e);
        }
    }

    private static String freeAddress() throws IOException {
        return "127.0.0.1:" + FreePorts.next();
    }
}
