package dev.rota.coordinator.journal;

import dev.rota.coordinator.journal.raft.Rpc;
import dev.rota.coordinator.journal.storage.Roster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.raft.util.Utils;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a restored or recovered cluster from exchanging anything but introductions with its former members. They would
 * adopt its term from any other message, and agents would then accept them again. Former members may run a release
 * without this protocol, so the new generation filters in both directions. A cluster that was never restored or
 * recovered filters nothing.
 */
final class GenerationFence extends Protocol {
    private static final Logger LOG = LoggerFactory.getLogger(GenerationFence.class);
    private static final short ID = 1522;

    static {
        ClassConfigurator.addProtocol(ID, GenerationFence.class);
    }

    private record Peer(Address address, Roster roster) {}

    private final short raftId;
    private final Supplier<Roster> own;
    private final Map<String, Peer> introduced = new ConcurrentHashMap<>();
    private volatile List<Address> members = List.of();

    GenerationFence(short raftId, Supplier<Roster> own) {
        this.raftId = raftId;
        this.own = own;
    }

    @Override
    public @Nullable Object up(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            members = event.<View>getArg().getMembers();
        }
        return up_prot.up(event);
    }

    @Override
    public @Nullable Object up(Message message) {
        return receive(message) ? up_prot.up(message) : null;
    }

    @Override
    public void up(MessageBatch batch) {
        batch.removeIf(message -> !receive(message), true);
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    @Override
    public @Nullable Object down(Message message) {
        if (cluster().generation() == 0 || isIntroduction(message)) {
            return down_prot.down(message);
        }
        if (message.getDest() != null) {
            return admits(message.getDest()) ? down_prot.down(message) : null;
        }
        boolean loopback = !message.isFlagSet(Message.TransientFlag.DONT_LOOPBACK);
        for (Address member : members) {
            if (member.equals(local_addr) ? loopback : admits(member)) {
                down_prot.down(message.copy(true, true).setDest(member));
            }
        }
        return null;
    }

    private boolean receive(Message message) {
        if (!isIntroduction(message)) {
            return cluster().generation() == 0 || admits(message.getSrc());
        }
        String name = Utils.extractRaftId(message.getSrc());
        try {
            if (Rpc.parse(payload(message), name) instanceof Rpc.Introduction who) {
                introduced.put(name, new Peer(message.getSrc(), who.roster()));
            }
            return true;
        } catch (IOException e) {
            LOG.error("a message is ignored: {}", e.getMessage());
            return false;
        }
    }

    /** Admits members of this generation, and those with an empty journal. */
    private boolean admits(Address address) {
        if (address.equals(local_addr)) {
            return true;
        }
        Peer peer = introduced.get(Utils.extractRaftId(address));
        return peer != null
                && peer.address().equals(address)
                && (!peer.roster().known()
                        || peer.roster().cluster().equals(cluster().cluster()));
    }

    /** This member's roster or, while its journal is empty, that of the latest generation it has met. */
    private Roster cluster() {
        Roster roster = own.get();
        return roster.known()
                ? roster
                : introduced.values().stream()
                        .map(Peer::roster)
                        .reduce(roster, (a, b) -> b.generation() > a.generation() ? b : a);
    }

    private boolean isIntroduction(Message message) {
        return message.getHeader(raftId) instanceof PeerHeader && Rpc.isIntroduction(payload(message));
    }

    private static ByteBuffer payload(Message message) {
        return ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength());
    }
}
