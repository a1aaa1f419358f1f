package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.ConfigOption;
import dev.rota.coordinator.app.common.ProgramVersion;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.grpc.peer.PeerChannels;
import dev.rota.coordinator.grpc.peer.PeerClients;
import dev.rota.coordinator.grpc.peer.PeerService;
import dev.rota.coordinator.notes.NoteSource;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.catalogue.ArtifactReconciler;
import dev.rota.coordinator.runtime.catalogue.Catalogue;
import dev.rota.coordinator.runtime.catalogue.MajorityReplication;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.notification.BacklogReplicator;
import dev.rota.coordinator.runtime.quorum.PeerMonitor;
import dev.rota.internal.DaemonThreads;
import dev.rota.wire.peer.v1.Description;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the communication between coordinators outside the journal. Inactive for a single coordinator. */
record PeerWiring(Catalogue catalogue, ArtifactReconciler care, PeerService service, PeerClients clients) {
    private static final long LOOK_SECONDS = 1;
    private static final long COMPARE_SECONDS = 30;
    private static final Logger LOG = LoggerFactory.getLogger(PeerWiring.class);

    static PeerWiring start(
            CoordinatorConfig config,
            Coordinator coordinator,
            PeerAddresses addresses,
            ArtifactStore artifacts,
            Executor transfers,
            Clock clock,
            ResourceStack resources)
            throws IOException {
        PeerChannels channels = new PeerChannels(ConfigOption.tls(config));
        PeerClients clients = resources.add(new PeerClients(coordinator.members()::address, channels, artifacts));
        Catalogue catalogue =
                coordinator.newCatalogue(artifacts, new MajorityReplication(coordinator.members(), clients));
        ArtifactReconciler care = coordinator.newArtifactCare(artifacts, clients, catalogue::forget);
        coordinator
                .rota()
                .connect(ProgramVersion.text(), name -> clients.describe(name).thenApply(d -> d.version()));
        PeerMonitor configurations = new PeerMonitor(coordinator.members(), clients, coordinator.clocks());
        ScheduledExecutorService thread = thread(resources);
        addresses.update();
        // Copying artifacts can occupy the other thread for minutes.
        ScheduledExecutorService membership = thread(resources);
        repeat(membership, addresses::update, LOOK_SECONDS);
        repeat(thread, care::reconcile, LOOK_SECONDS);
        repeat(
                membership,
                () -> {
                    var unused = configurations.poll();
                },
                COMPARE_SECONDS);
        coordinator.members().pollWith(configurations::poll);
        repeat(membership, configurations::pollIfUnsettled, LOOK_SECONDS);
        repeat(
                thread,
                new BacklogReplicator(coordinator.notifications(), coordinator.members(), coordinator.clock(), clients)
                        ::replicate,
                LOOK_SECONDS);
        PeerService service = new PeerService(
                (from, wanted) -> hold(care, clients, artifacts, from, wanted),
                transfers,
                () -> describe(coordinator.members(), addresses),
                clock,
                coordinator.notifications()::shared);
        return new PeerWiring(catalogue, care, service, clients);
    }

    private static Description describe(CoordinatorMembers members, PeerAddresses addresses) {
        Description.Builder description = Description.newBuilder()
                .setVersion(ProgramVersion.text())
                .setInventorySha256(members.ownInventory())
                .setReloadProblem(members.reloadProblems().getOrDefault(members.own(), ""))
                .setConsoleUrl(members.consoles().getOrDefault(members.own(), ""))
                .setPeer(addresses.ownPeer())
                .putAllSharedSettings(members.settings());
        // Without a leader, a new member knows only the names that it was given.
        if (!members.leaderName().isEmpty()) {
            members.voters().forEach(voter -> description.putVoters(voter.name(), voter.connected()));
        }
        return description.build();
    }

    private static void hold(
            ArtifactReconciler care,
            PeerClients clients,
            ArtifactStore artifacts,
            String from,
            List<StoredArtifact> wanted)
            throws IOException {
        care.held(wanted);
        for (StoredArtifact artifact : wanted) {
            if (artifacts.find(artifact.sha256()).isEmpty()) {
                clients.fetch(from, artifact);
            }
        }
    }

    /** The texts of a product's notes. Missing files are fetched first where possible. */
    NoteSource notes(String product) {
        var missing = care.obtain(catalogue.noteBytes(product));
        if (!missing.isEmpty()) {
            LOG.warn("{} notes of {} are missing", missing.size(), product);
        }
        return catalogue.notes(product);
    }

    /** A thread for periodic calls to other coordinators. */
    static ScheduledExecutorService thread(ResourceStack resources) {
        ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("rota-peers"));
        resources.add(thread::shutdownNow);
        return thread;
    }

    static void repeat(ScheduledExecutorService thread, Runnable look, long seconds) {
        var unused = thread.scheduleWithFixedDelay(
                () -> {
                    try {
                        look.run();
                    } catch (RuntimeException e) {
                        LOG.error("unexpected failure", e);
                    }
                },
                seconds,
                seconds,
                TimeUnit.SECONDS);
    }
}
