package dev.rota.coordinator.journal;

import dev.rota.coordinator.journal.storage.Roster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import javax.net.ssl.SSLServerSocket;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.PerDestinationBundler;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.stack.Protocol;
import org.jgroups.util.DefaultSocketFactory;

/**
 * Builds a member's JGroups stack. A single member uses an in-process transport and opens no port; otherwise there is
 * one mutual TLS port. Broken connections reveal crashed members, and silence reveals hung ones.
 */
final class RaftStack implements AutoCloseable {
    private static final String CLUSTER = "rota-journal";
    private static final long ALONE_JOIN_MS = 200;
    /** How long a starting member searches for peers before it forms its own view. The views merge later. */
    private static final long JOIN_MS = 300;

    private static final long LEAVE_MS = 500;
    private static final long MERGE_MIN_MS = 500;
    private static final long MERGE_MAX_MS = 1500;
    /** How long a merge waits for a member. A merge is cancelled after twice this time, and until then no member can leave the view. */
    private static final long MERGE_MS = 1000;
    /** How long the view coordinator waits for members to acknowledge a new view. */
    private static final long VIEW_ACK_MS = 500;

    private static final long VOTE_MS = 500;
    private static final int CONNECT_MS = 500;
    private static final int HANDSHAKE_MS = 500;
    /** ChaCha20 is first because it is much faster without AES instructions, which the JVM uses only after the last JIT tier. */
    private static final String[] CIPHERS = {
        "TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256"
    };

    private static final int FRAGMENT_BYTES = 60_000;

    private final JChannel channel;
    private final String cluster;
    private final HandshakeTimeouts handshakes = new HandshakeTimeouts(Duration.ofMillis(CONNECT_MS + HANDSHAKE_MS));

    RaftStack(String name, SafeRaft raft, Optional<JournalPeers> peers, Supplier<Roster> roster) throws Exception {
        List<Protocol> protocols = peers.isPresent() ? replicated(name, peers.get(), handshakes) : alone();
        protocols.forEach(p -> {
            if (p instanceof GMS gms) {
                gms.printLocalAddress(false)
                        .setMaxJoinAttempts(1)
                        .setLeaveTimeout(LEAVE_MS)
                        .setMergeTimeout(MERGE_MS)
                        .setViewAckCollectionTimeout(VIEW_ACK_MS);
            }
        });
        SafeElection election = new SafeElection(raft);
        election.voteTimeout(VOTE_MS);
        List<Protocol> all = new ArrayList<>(protocols);
        if (peers.isPresent()) {
            all.add(new GenerationFence(raft.getId(), roster));
        }
        all.add(election);
        all.add(raft);
        channel = new JChannel(all);
        channel.name(name);
        // A unique name separates journals in the same process.
        cluster = peers.isPresent() ? CLUSTER : CLUSTER + "-" + UUID.randomUUID();
    }

    private static List<Protocol> alone() {
        SHARED_LOOPBACK transport = new SHARED_LOOPBACK();
        transport.setBindAddress(InetAddress.getLoopbackAddress());
        transport.disableDiagnostics();
        return List.of(
                transport,
                new SHARED_LOOPBACK_PING(),
                new NAKACK2(),
                new UNICAST3(),
                new STABLE(),
                new GMS().setJoinTimeout(ALONE_JOIN_MS),
                new FRAG4());
    }

    private static List<Protocol> replicated(String name, JournalPeers peers, HandshakeTimeouts handshakes)
            throws Exception {
        InetSocketAddress own = peers.addresses().get(name);
        if (own == null || own.getAddress() == null) {
            throw new IOException("the address " + own + " of this coordinator cannot be resolved");
        }
        DefaultSocketFactory sockets = new DefaultSocketFactory(peers.tls());
        sockets.setServerSocketConfigurator(s -> {
            ((SSLServerSocket) s).setNeedClientAuth(true);
            ((SSLServerSocket) s).setEnabledCipherSuites(CIPHERS);
        });
        sockets.setSocketConfigurator(handshakes::watch);
        TCP transport = new TCP();
        transport.setBindAddress(own.getAddress());
        transport.setBindPort(own.getPort());
        transport.setPortRange(0);
        transport.disableDiagnostics();
        transport.setSocketFactory(sockets);
        transport.setSockConnTimeout(CONNECT_MS);
        transport.setPeerAddrReadTimeout(HANDSHAKE_MS);
        transport.enableSuspectEvents(true);
        // Otherwise the kernel holds a reply until the previous one is acknowledged, which can add 10 ms to a commit.
        transport.tcpNodelay(true);
        // One thread per member, so that a hung handshake does not delay messages to the others.
        PerDestinationBundler bundler = new PerDestinationBundler();
        bundler.useSingleSenderThread(false);
        transport.setBundler(bundler);
        TCPPING discovery = new TCPPING();
        discovery.setInitialHosts(resolved(peers));
        discovery.setPortRange(0);
        JournalPeers.Detection d = peers.detection();
        FRAG4 fragments = new FRAG4();
        fragments.setFragSize(FRAGMENT_BYTES);
        return List.of(
                transport,
                discovery,
                new MERGE3().setMinInterval(MERGE_MIN_MS).setMaxInterval(MERGE_MAX_MS),
                new FD_ALL3()
                        .setTimeout(d.silence().toMillis())
                        .setInterval(d.every().toMillis()),
                new VERIFY_SUSPECT2().setTimeout(d.doubt().toMillis()),
                new NAKACK2(),
                new UNICAST3(),
                new STABLE(),
                new NO_DUPES(),
                new GMS().setJoinTimeout(JOIN_MS),
                fragments);
    }

    /** Changes the addresses at which this member searches for the others. */
    void discover(JournalPeers peers) {
        TCPPING discovery = channel.getProtocolStack().findProtocol(TCPPING.class);
        discovery.setInitialHosts(resolved(peers));
    }

    private static List<InetSocketAddress> resolved(JournalPeers peers) {
        return peers.addresses().values().stream()
                .filter(address -> !address.isUnresolved())
                .toList();
    }

    /** Replays the records known to be committed on this thread, then joins the cluster. The role is determined later. */
    void connect() throws Exception {
        channel.connect(cluster);
    }

    @Override
    public void close() {
        channel.close();
        handshakes.close();
    }
}
