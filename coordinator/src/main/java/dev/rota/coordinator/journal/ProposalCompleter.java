package dev.rota.coordinator.journal;

import dev.rota.coordinator.journal.raft.Replication;
import dev.rota.coordinator.journal.raft.Rpc;
import dev.rota.coordinator.journal.storage.LogRecord;
import dev.rota.coordinator.journal.storage.Snapshot;
import java.io.IOException;
import java.util.Collection;
import java.util.function.BiConsumer;

/** Wraps the log's owner to complete pending proposals once their records are applied. */
final class ProposalCompleter implements Replication.Member {
    private final Replication.Member owner;
    private final Proposals proposals;
    private final BiConsumer<String, Rpc> network;

    ProposalCompleter(Replication.Member owner, Proposals proposals, BiConsumer<String, Rpc> network) {
        this.owner = owner;
        this.proposals = proposals;
        this.network = network;
    }

    @Override
    public Collection<String> voters() {
        return owner.voters();
    }

    @Override
    public boolean confirms(String voter) {
        return owner.confirms(voter);
    }

    @Override
    public void send(String to, Rpc message) {
        network.accept(to, message);
    }

    @Override
    public void appended(long index, LogRecord record) throws IOException {
        owner.appended(index, record);
    }

    @Override
    public void cut(long index) {
        owner.cut(index);
    }

    @Override
    public void apply(long index, LogRecord record) throws IOException {
        try {
            owner.apply(index, record);
        } catch (IOException | RuntimeException e) {
            proposals.undecided(index, e);
            throw e;
        }
        proposals.committed(index);
    }

    @Override
    public void restore(Snapshot snapshot) throws IOException {
        owner.restore(snapshot);
    }
}
