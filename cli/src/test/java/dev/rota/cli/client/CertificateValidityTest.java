package dev.rota.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.rota.cli.FakeOperator;
import dev.rota.cli.ManualPacer;
import dev.rota.cli.Samples;
import dev.rota.cli.client.TestAuthority.Validity;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Expired and not yet valid certificates, over real TLS on loopback. */
class CertificateValidityTest {
    private static final Validity EXPIRED =
            new Validity(Instant.parse("2000-01-01T00:00:00Z"), Instant.parse("2001-02-03T04:05:06Z"));
    private static final Validity FUTURE =
            new Validity(Instant.parse("2201-02-03T04:05:06Z"), Instant.parse("2202-01-01T00:00:00Z"));

    private final FakeOperator operator = new FakeOperator();
    private final List<Server> servers = new ArrayList<>();
    private TestAuthority authority = new TestAuthority();

    @TempDir
    Path directory = Path.of("");

    @AfterEach
    void stop() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void anExpiredOperatorCertificateIsNamedWithTheCommandThatRenewsIt() throws IOException {
        Path identity = identity(EXPIRED);

        CommandFailure failure = failure(identity, coordinator(Validity.current()));

        assertThat(failure.sentence())
                .isEqualTo("your certificate " + identity.resolve("cert.pem") + " expired on 2001-02-03 04:05:06Z");
        assertThat(failure.hints())
                .containsExactly(
                        "on the host with Rota's CA, issue a new one: rota-coordinator issue operator NAME --role ROLE"
                                + " --data DATA_DIR --out NEW_DIR",
                        "then copy the new files to " + identity);
    }

    @Test
    void anOperatorCertificateThatIsNotYetValidPointsAtTheClocks() throws IOException {
        Path identity = identity(FUTURE);

        CommandFailure failure = failure(identity, coordinator(Validity.current()));

        assertThat(failure.sentence())
                .isEqualTo("your certificate " + identity.resolve("cert.pem")
                        + " is not valid until 2201-02-03 04:05:06Z");
        assertThat(failure.hints()).singleElement().asString().startsWith("check the clocks of this host");
    }

    @Test
    void anExpiredCaComesBeforeTheCertificatesItIssued() throws IOException {
        authority = new TestAuthority(EXPIRED);
        Path identity = identity(EXPIRED);

        CommandFailure failure = failure(identity, coordinator(EXPIRED));

        assertThat(failure.sentence())
                .isEqualTo("the CA certificate " + identity.resolve("ca.pem") + " expired on 2001-02-03 04:05:06Z");
        assertThat(failure.hints()).last().asString().contains("rota-coordinator init", "rota-coordinator issue");
    }

    @Test
    void anExpiredCaIsNamedWhileItsCertificatesAreStillValid() throws IOException {
        authority = new TestAuthority(EXPIRED);

        assertThat(failure(identity(Validity.current()), coordinator(Validity.current()))
                        .sentence())
                .startsWith("the CA certificate ");
    }

    @Test
    void aCaThatIsNotYetValidPointsAtTheClocks() throws IOException {
        authority = new TestAuthority(FUTURE);
        Path identity = identity(FUTURE);

        CommandFailure failure = failure(identity, coordinator(FUTURE));

        assertThat(failure.sentence())
                .isEqualTo("the CA certificate " + identity.resolve("ca.pem")
                        + " is not valid until 2201-02-03 04:05:06Z");
        assertThat(failure.hints()).first().asString().startsWith("check the clocks of this host");
    }

    @Test
    void anExpiredCoordinatorCertificateIsNamedWithTheCommandThatRenewsIt() throws IOException {
        Address coordinator = coordinator(EXPIRED);

        CommandFailure failure = failure(identity(Validity.current()), coordinator);

        assertThat(failure.sentence())
                .isEqualTo("the certificate of the coordinator at " + coordinator + " expired on 2001-02-03 04:05:06Z");
        assertThat(failure.hints())
                .containsExactly(
                        "on the host with Rota's CA, issue a new one: rota-coordinator issue coordinator NAME"
                                + " --address HOST --data DATA_DIR --out NEW_DIR",
                        "then replace that coordinator's TLS files and restart it");
    }

    @Test
    void aCoordinatorCertificateThatIsNotYetValidPointsAtTheClocks() throws IOException {
        Address coordinator = coordinator(FUTURE);

        CommandFailure failure = failure(identity(Validity.current()), coordinator);

        assertThat(failure.sentence())
                .isEqualTo("the certificate of the coordinator at " + coordinator
                        + " is not valid until 2201-02-03 04:05:06Z");
        assertThat(failure.hints()).singleElement().asString().startsWith("check the clocks of this host");
    }

    @Test
    void theFailuresOfOtherCoordinatorsFollowTheCertificate() throws IOException, InterruptedException {
        Address stopped = coordinator(Validity.current());
        Address expired = coordinator(EXPIRED);
        servers.get(0).shutdownNow().awaitTermination();

        CommandFailure failure = failure(identity(Validity.current()), stopped, expired);

        assertThat(failure.sentence()).startsWith("the certificate of the coordinator at " + expired + " expired");
        assertThat(failure.hints()).last().isEqualTo("also, no coordinator at " + stopped + ": connection refused");
    }

    @Test
    void anExpiredCoordinatorDoesNotHideAValidOne() throws IOException {
        try (OperatorClient client =
                open(identity(Validity.current()), coordinator(EXPIRED), coordinator(Validity.current()))) {
            assertThat(client.status()).isEqualTo(Samples.status());
        }
    }

    private CommandFailure failure(Path identity, Address... coordinators) {
        CommandFailure failure = assertThrows(CommandFailure.class, () -> status(identity, coordinators));
        assertThat(failure.exitCode()).isEqualTo(ExitCode.NO_COORDINATOR);
        assertThat(operator.requests()).isEmpty();
        return failure;
    }

    private static void status(Path identity, Address... coordinators) {
        try (OperatorClient client = open(identity, coordinators)) {
            client.status();
        }
    }

    private static OperatorClient open(Path identity, Address... coordinators) {
        return new NettyClientFactory(new ManualPacer(), () -> {})
                .open(new ConnectionSettings(List.of(coordinators), identity, Duration.ofSeconds(30)));
    }

    private Path identity(Validity validity) throws IOException {
        return authority.identity(directory.resolve("operator"), validity);
    }

    private Address coordinator(Validity validity) throws IOException {
        Path own = authority.identity(directory.resolve("coordinator-" + servers.size()), validity);
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .sslContext(GrpcSslContexts.forServer(
                                own.resolve("cert.pem").toFile(),
                                own.resolve("key.pem").toFile())
                        .protocols("TLSv1.3")
                        .trustManager(own.resolve("ca.pem").toFile())
                        .clientAuth(ClientAuth.REQUIRE)
                        .build())
                .addService(operator)
                .build()
                .start();
        servers.add(server);
        return new Address("localhost", server.getPort());
    }
}
