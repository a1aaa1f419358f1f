package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.artifact.DirectoryArtifactStore;
import dev.rota.coordinator.codec.SnapshotCodec;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.fixture.Recordings;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.journal.RaftJournal;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.CoordinatorTest;
import dev.rota.coordinator.runtime.FakeAgents;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.security.Authority;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.net.TlsCredentials;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.ReleaseAllRequest;
import dev.rota.wire.operator.v1.RolloutControl;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * This coordinator takes over the data directory and the backup of each release, as {@code deploy/release/installation.sh} leaves them.
 * The clock is fixed, because the recorded certificates expire.
 */
@ParameterizedClass
@MethodSource("recordings")
class ReleasedInstallationTest {
    private static final Identity ADA = new Identity.Operator("ada", Role.ADMIN);
    private static final String HELD = "chat-2";
    private static final String WAITING = "wiki-3";

    private final Path directory;
    private final Instant opening;
    private final ResourceStack resources = new ResourceStack();
    private final CoordinatorTest.Relay relay = new CoordinatorTest.Relay();
    private volatile Instant now;

    private record Site(Coordinator coordinator, OperatorApi api, Path data, String recipeDigest) {
        String status(String rollout) {
            return coordinator.state().rollout(rollout).orElseThrow().status().label();
        }

        void control(String rollout, RolloutControl control) {
            ControlRolloutRequest request = ControlRolloutRequest.newBuilder()
                    .setRequestId(control.name())
                    .setRollout(rollout)
                    .setControl(control)
                    .build();
            api.rollouts().control(ADA, request).join();
        }
    }

    ReleasedInstallationTest(Path archive, @TempDir Path directory) throws IOException {
        this.directory = directory;
        Recordings.unpack(archive, directory);
        List<String> times = Files.readAllLines(archive.resolveSibling("times.txt"));
        now = Instant.parse(times.get(0));
        opening = Instant.parse(times.get(1));
    }

    static List<Path> recordings() throws IOException {
        return Recordings.named("installation.zip");
    }

    @AfterEach
    void stop() {
        resources.close();
    }

    @ParameterizedTest(name = "from the backup: {0}")
    @ValueSource(booleans = {false, true})
    void everythingThatWasStoredIsThere(boolean fromBackup) throws IOException, JournalException {
        Site site = start(fromBackup);
        CoordinatorState state = site.coordinator().state();
        Registry registry = state.registry();

        assertThat(state.inventory().clusters())
                .flatMap(Inventory.Cluster::nodes)
                .map(node -> node.name() + "/" + node.zone())
                .containsExactly("n1/", "n2/", "n3/b", "w1/", "w2/");
        assertThat(state.inOrder())
                .map(r -> r.id() + " " + r.plan().operation().label() + " "
                        + r.status().label())
                .containsExactly(
                        "wiki-1 restart succeeded",
                        "chat-2 upgrade held",
                        "wiki-3 upgrade " + (fromBackup ? "paused" : "waiting"));
        assertThat(registry.approvals().all().values())
                .map(approval -> approval.by() + " " + approval.planId())
                .containsExactlyInAnyOrderElementsOf(state.inOrder().stream()
                        .map(r -> "bob " + r.plan().id())
                        .toList());
        assertThat(registry.reviews().all().values())
                .map(r -> r.to().text(), r -> r.verdict().name(), r -> r.by(), r -> r.reason())
                .containsExactly(tuple("2.0", "SOFT", "bob", "old nodes read the new carts"));
        assertThat(registry.rehearsals().all().values())
                .map(
                        r -> r.cluster(),
                        r -> r.node(),
                        r -> r.report().orElseThrow().passed(0))
                .containsExactly(tuple("chat", "n1", true));
        assertThat(registry.access().revocations().values())
                .map(revocation -> revocation.principal())
                .filteredOn(principal -> !principal.equals(Principal.ALL_OPERATORS))
                .map(Principal::name)
                .containsExactly("eve");
        assertThat(registry.access().tokens()).hasSize(fromBackup ? 0 : 1);
        assertThat(registry.audit().events().values())
                .map(event -> event.origin().actor() + " " + event.request().action())
                .contains("ada add-node", "bob approve-plan");
        assertThat(state.calendar().windows()).containsOnlyKeys("move");
        assertThat(state.calendar().freezes()).containsOnlyKeys("year-end");
        assertThat(state.releases()).containsOnlyKeys("shop/1.0", "shop/2.0");
        DirectoryArtifactStore artifacts = DirectoryArtifactStore.open(DataLayout.artifacts(site.data()));
        assertThat(artifacts.find(artifact(site))).isPresent();
        assertThat(state.notes("shop"))
                .singleElement()
                .matches(note -> artifacts.find(note.sha256()).isPresent());
    }

    @Test
    void theJournalGivesTheRecordedStateAndTheStepLogsAreRead() throws IOException, JournalException {
        Coordinator coordinator = start(false).coordinator();
        CoordinatorState recorded = SnapshotCodec.decode(Files.readAllBytes(directory.resolve("state")));

        assertThat(coordinator.state().plans()).isEqualTo(recorded.plans());
        assertThat(coordinator.state().releases()).isEqualTo(recorded.releases());
        assertThat(coordinator.state().calendar()).isEqualTo(recorded.calendar());
        assertThat(coordinator.state().registry()).isEqualTo(recorded.registry());
        assertThat(coordinator.state().inOrder())
                .map(r -> r.history())
                .isEqualTo(recorded.inOrder().stream().map(r -> r.history()).toList());
        assertThat(coordinator.logs().read(HELD))
                .map(StepLogs.Chunk::text)
                .anyMatch(text -> text.contains("the port is taken"));
    }

    @ParameterizedTest(name = "from the backup: {0}")
    @ValueSource(booleans = {false, true})
    void theHeldRolloutIsRetriedToItsEnd(boolean fromBackup) throws IOException, JournalException {
        Site site = start(fromBackup);
        FakeAgents agents = connect(site, List.of("n1", "n2", "n3"), List.of("n1", "n2"));

        site.control(HELD, RolloutControl.ROLLOUT_CONTROL_RETRY);

        await().atMost(Installation.PATIENCE).until(() -> site.status(HELD), "succeeded"::equals);
        assertThat(agents.ran())
                .filteredOn(step -> !step.contains("cleanup"))
                .containsExactly("n2.start.2", "n3.backup.1", "n3.stop.1", "n3.install.1", "n3.start.1");
    }

    @ParameterizedTest(name = "from the backup: {0}")
    @ValueSource(booleans = {false, true})
    void theApprovedRolloutRunsWhenItsWindowOpens(boolean fromBackup) throws IOException, JournalException {
        Site site = start(fromBackup);
        FakeAgents agents = connect(site, List.of("w1", "w2"), List.of());
        if (fromBackup) {
            site.control(WAITING, RolloutControl.ROLLOUT_CONTROL_RESUME);
        }
        await().atMost(Installation.PATIENCE).until(() -> site.status(WAITING), "waiting"::equals);
        assertThat(agents.ran()).noneMatch(step -> step.contains("stop"));

        now = opening;

        await().atMost(Installation.PATIENCE).until(() -> site.status(WAITING), "succeeded"::equals);
        assertThat(List.of("w1", "w2")).map(agents::version).containsOnly("2.0");
    }

    @ParameterizedTest(name = "from the backup: {0}")
    @ValueSource(booleans = {false, true})
    void theCertificatesAreReadAndTheAuthorityIssuesMore(boolean fromBackup)
            throws IOException, GeneralSecurityException {
        Path data = site(fromBackup).resolve("data");
        Authority.open(DataLayout.authority(data), () -> now)
                .issueAgent("n4")
                .writeTo(directory.resolve("identities/n4"));

        assertThat(identity(DataLayout.tls(data))).isEqualTo(new Identity.Coordinator("c1"));
        assertThat(List.of("ada", "bob", "n1", "n4"))
                .map(name -> identity(directory.resolve("identities/" + name)))
                .containsExactly(
                        ADA,
                        new Identity.Operator("bob", Role.OPERATOR),
                        new Identity.Agent("n1"),
                        new Identity.Agent("n4"));
    }

    /** {@link TlsCredentials#verify} would use the real clock. */
    private Identity identity(Path files) throws IOException, GeneralSecurityException {
        TlsCredentials credentials = new TlsCredentials(
                directory.resolve("identities/ada/ca.pem"), files.resolve("cert.pem"), files.resolve("key.pem"), now);
        credentials.chain().get(0).verify(credentials.authorities().get(0).getPublicKey());
        return Identity.of(credentials.chain().get(0)).orElseThrow();
    }

    /** The directory with the configuration and the data. */
    private Path site(boolean fromBackup) {
        if (!fromBackup) {
            return directory.resolve("site");
        }
        Path fresh = directory.resolve("fresh");
        StringWriter output = new StringWriter();
        PrintWriter out = new PrintWriter(output, true);
        String[] restore = {
            "restore", "--config", fresh + "/c.yaml", "--from", directory + "/backup.tar", "--keep-operator", "bob"
        };
        assertThat(Main.run(restore, out, out)).as(output::toString).isZero();
        return fresh;
    }

    private Site start(boolean fromBackup) throws IOException, JournalException {
        CoordinatorConfig config = CoordinatorConfig.load(site(fromBackup).resolve("c.yaml"));
        Coordinator coordinator = resources.add(new Coordinator(
                resources.add(new RaftJournal(DataLayout.journal(config.data()), "c1", Optional.empty())),
                relay,
                config.inventory(),
                new CoordinatorAddresses("c1", new TreeMap<>()),
                config.recipes(),
                resources.add(AuditWiring.stepLogs(config.data())),
                () -> now,
                failure -> {
                    throw new AssertionError(failure);
                },
                new ExternalMonitoring(
                        Unmonitored.monitoring().checks(), config.checks(), config.commands(), config.review())));
        coordinator.start();
        DirectoryArtifactStore store = DirectoryArtifactStore.open(DataLayout.artifacts(config.data()));
        OperatorApi api = OperatorWiring.create(
                coordinator,
                coordinator.newOperations(store, product -> NoteSource.NONE, Runnable::run),
                coordinator.newCatalogue(store, ArtifactReplication.ALONE),
                store,
                Runnable::run,
                config.heartbeat(),
                "1");
        if (fromBackup) {
            api.calendar()
                    .releaseAll(
                            ADA,
                            ReleaseAllRequest.newBuilder()
                                    .setRequestId("release")
                                    .build())
                    .join();
        }
        return new Site(
                coordinator,
                api,
                config.data(),
                config.recipes().find("shop").orElseThrow().digest());
    }

    private FakeAgents connect(Site site, List<String> nodes, List<String> upgraded) {
        FakeAgents agents = new FakeAgents(artifact(site), site.recipeDigest(), site.coordinator(), "1.0", nodes);
        upgraded.forEach(node -> agents.version(node, "2.0"));
        relay.to(agents);
        agents.connectAll(site.coordinator());
        return agents;
    }

    private static String artifact(Site site) {
        return Objects.requireNonNull(site.coordinator().state().releases().get("shop/2.0"))
                .artifact()
                .sha256();
    }
}
