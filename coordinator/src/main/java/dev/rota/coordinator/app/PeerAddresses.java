package dev.rota.coordinator.app;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.coordinator.app.recovery.ConfigurationCopy;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.config.CoordinatorConfig.Listen;
import dev.rota.coordinator.config.CoordinatorConfig.Member;
import dev.rota.coordinator.config.MemberDirectory;
import dev.rota.coordinator.journal.RaftJournal;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Names;
import dev.rota.coordinator.service.access.CoordinatorAdmission;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.wire.enrollment.v1.CoordinatorSetup;
import dev.rota.wire.enrollment.v1.JoiningCoordinator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the journal's peers current while coordinators join and leave, so that no configuration file has to list them. */
final class PeerAddresses implements CoordinatorAdmission.Host {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAddresses.class);
    private static final int PORTS_TRIED = 10;

    /** A coordinator that does not answer must not keep a newcomer waiting. */
    private static final long POLL_SECONDS = 5;

    private final CoordinatorConfig config;
    private final MemberDirectory directory;
    private final RaftJournal journal;
    private final CoordinatorMembers members;

    PeerAddresses(
            CoordinatorConfig config, MemberDirectory directory, RaftJournal journal, CoordinatorMembers members) {
        this.config = config;
        this.directory = directory;
        this.journal = journal;
        this.members = members;
    }

    /** The first free port above the one for agents, at an address of this host. */
    static Listen freePeer(String host, int above) throws IOException {
        IOException failure = new IOException("there is no port above it");
        for (int port = above + 1; port <= Math.min(above + PORTS_TRIED, 65_535); port++) {
            try {
                requireFree(new Listen(host, port));
                return new Listen(host, port);
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    static void requireFree(Listen address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address.address());
        } catch (IOException e) {
            throw new IOException("cannot listen on " + address + ": " + e.getMessage(), e);
        }
    }

    /** This coordinator's address for the journal; empty while it is alone. */
    String ownPeer() {
        return directory.all().stream()
                .filter(member -> member.name().equals(config.name()))
                .map(member -> member.peer().toString())
                .findFirst()
                .orElse("");
    }

    /** Records the addresses that the connected coordinators report, and forgets those of removed ones. */
    synchronized void update() {
        try {
            boolean changed = false;
            for (Journal.Member member : members.all()) {
                Optional<Member> described = described(member.name());
                changed |= described.isPresent() && directory.learn(described.get());
            }
            // Only a voter with a leader is known to have the current list of voters.
            if (!members.leaderName().isEmpty()
                    && members.voters().stream().anyMatch(voter -> voter.name().equals(config.name()))) {
                changed |= directory.retain(name -> members.find(name).isPresent() || members.isDeclared(name));
            }
            if (changed) {
                journal.connect(PeerSettings.peers(config, directory.all()).orElseThrow());
            }
        } catch (IOException | JournalException e) {
            LOG.warn("the coordinators' addresses were not updated: {}", e.getMessage());
        }
        members.refresh(PeerSettings.addresses(directory.all()));
    }

    private Optional<Member> described(String name) {
        return members.description(name)
                .flatMap(description -> Listen.parse(description.peer()))
                .flatMap(peer -> Listen.parse(members.address(name)).map(address -> new Member(name, address, peer)));
    }

    @Override
    public synchronized CoordinatorSetup prepare(String name, JoiningCoordinator joining) throws Refusal {
        Member newcomer = new Member(name, parse(joining.getAddress()), parse(joining.getPeer()));
        if (!joining.getHostsList().contains(newcomer.address().host())) {
            throw Requests.usage("the address " + newcomer.address() + " is not among the hosts");
        }
        // The newcomer must know every earlier member, also one that has just joined. Then any two of them find each
        // other after a restart, even if the earlier one has not yet recorded the newcomer.
        members.poll().completeOnTimeout(null, POLL_SECONDS, TimeUnit.SECONDS).join();
        update();
        try {
            CoordinatorSetup.Builder setup = sharedConfiguration();
            boolean alone = directory.all().isEmpty();
            List<Member> all =
                    new ArrayList<>(alone ? List.of(own(parse(joining.getReached()), newcomer)) : directory.all());
            all.removeIf(member -> member.name().equals(name));
            all.replaceAll(member -> described(member.name()).orElse(member));
            requireRoom(newcomer, all);
            if (alone) {
                journal.connect(PeerSettings.peers(config, all).orElseThrow());
                directory.learn(all.get(0));
                members.refresh(PeerSettings.addresses(all));
                LOG.info("listening for other coordinators on {}", all.get(0).peer());
            }
            all.add(newcomer);
            all.forEach(member -> setup.addMembersBuilder()
                    .setName(member.name())
                    .setAddress(member.address().toString())
                    .setPeer(member.peer().toString()));
            return setup.build();
        } catch (IOException | JournalException e) {
            Refusal refusal = refused(String.valueOf(e.getMessage()));
            refusal.initCause(e);
            throw refusal;
        }
    }

    private CoordinatorSetup.Builder sharedConfiguration() throws IOException {
        boolean inForce;
        try {
            inForce = CoordinatorConfig.load(config.file()).shared().equals(members.settings());
        } catch (ConfigException e) {
            inForce = false;
        }
        if (!inForce) {
            throw new IOException(
                    config.file() + " or a recipe has changes that are not in force; check and reload it first");
        }
        return ConfigurationCopy.read(config.file());
    }

    /** A single coordinator knows only its listen address, so it takes the one at which the newcomer has reached it. */
    private Member own(Listen reached, Member newcomer) throws IOException {
        String advice =
                "; join with --coordinator and an address of that host itself, or list the coordinators in its configuration";
        InetSocketAddress remote = new InetSocketAddress(newcomer.peer().host(), 0);
        try {
            if (reached.address().getAddress().isLoopbackAddress()
                    && (remote.isUnresolved() || !remote.getAddress().isLoopbackAddress())) {
                throw new IOException(reached.host() + " is a loopback address there");
            }
            Listen peer = freePeer(reached.host(), reached.port());
            while (peer.equals(newcomer.address()) || peer.equals(newcomer.peer())) {
                peer = freePeer(peer.host(), peer.port());
            }
            return new Member(config.name(), reached, peer);
        } catch (IOException e) {
            throw new IOException(e.getMessage() + advice, e);
        }
    }

    private void requireRoom(Member newcomer, List<Member> others) throws Refusal {
        if (members.all().stream()
                        .filter(member -> !member.name().equals(newcomer.name()))
                        .count()
                >= MemberDirectory.MAX_MEMBERS) {
            throw refused("there are already " + MemberDirectory.MAX_MEMBERS + " coordinators; remove one first");
        }
        for (Member other : others) {
            boolean overlaps = Stream.of(other.address(), other.peer())
                    .anyMatch(List.of(newcomer.address(), newcomer.peer())::contains);
            if (overlaps && members.find(other.name()).isPresent()) {
                throw refused("coordinator " + other.name() + " has the address " + other.address()
                        + "; remove it first, or replace it with a token for its name");
            }
        }
    }

    private static Listen parse(String address) throws Refusal {
        return Listen.parse(address)
                .filter(parsed -> parsed.port() > 0 && Names.isHost(parsed.host()))
                .orElseThrow(() -> Requests.usage("expected HOST:PORT as a coordinator's address"));
    }

    private Refusal refused(String why) {
        return new Refusal(Refusal.Kind.REFUSED, RefusalCode.JOURNAL, "coordinator " + config.name() + ": " + why);
    }
}
