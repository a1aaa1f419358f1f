package dev.rota.coordinator.journal;

import dev.rota.coordinator.journal.raft.Ballots;
import dev.rota.coordinator.journal.raft.Ballots.Ballot;
import dev.rota.coordinator.journal.raft.Rpc;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.MergeView;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.LogEntry;
import org.jgroups.protocols.raft.RaftHeader;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.jgroups.raft.util.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Corrects the jgroups-raft election. Voting and reading the log end are atomic, votes from earlier rounds are ignored,
 * and {@code Ballots} picks the leader from the voters' own rosters. Also starts an election whenever no leader has
 * been known for a while; the library does so only on certain view changes.
 */
final class SafeElection extends ELECTION {
    private static final Logger LOG = LoggerFactory.getLogger(SafeElection.class);
    private static final short ID = 1520;
    private static final int LOG_END_BYTES = 2 * Long.BYTES;
    /** Consecutive leaderless checks, one voting round apart, before an election is requested. */
    private static final int LOOKS = 2;

    /** How long a member that joins a majority waits for its leader, whose first message may need a retransmission. */
    private static final long JOINING_NANOS = TimeUnit.SECONDS.toNanos(5);

    static {
        ClassConfigurator.addProtocol(ID, SafeElection.class);
    }

    private final SafeRaft safe;
    private final Map<Address, Ballot> ballots = new HashMap<>();
    private @Nullable Future<?> looking;
    private volatile boolean stopped;
    private volatile long quietUntil = System.nanoTime();
    private int leaderless;

    SafeElection(SafeRaft safe) {
        this.safe = safe;
    }

    @Override
    public void start() throws Exception {
        stopped = false;
        super.start();
        looking = getTransport()
                .getTimer()
                .scheduleWithFixedDelay(this::look, vote_timeout, vote_timeout, TimeUnit.MILLISECONDS);
    }

    @Override
    public void stop() {
        if (looking != null) {
            looking.cancel(false);
        }
        stopped = true;
        super.stop();
    }

    /** Ends voting after a stop. If the last view's majority has stopped too, the library would loop forever, one term per round. */
    @Override
    protected void runVotingProcess() {
        if (stopped) {
            Thread.currentThread().interrupt();
        }
        super.runVotingProcess();
    }

    /** A member that joins a majority does not depose its leader, as the library would. If it has none, its members ask for an election. */
    @Override
    protected void handleView(View next) {
        if (!isMajorityAvailable()
                && next instanceof MergeView merged
                && merged.getSubgroups().stream().anyMatch(group -> group.size() >= safe.majority())) {
            quietUntil = System.nanoTime() + JOINING_NANOS;
            view = next;
        } else {
            super.handleView(next);
        }
    }

    /** Checks for a leader. Never runs concurrently with itself. */
    private void look() {
        View now = view;
        Address leader = safe.leader();
        boolean known = leader != null && now != null && now.containsMember(leader);
        if (stopped || known || !isMajorityAvailable() || isVotingThreadRunning()) {
            leaderless = 0;
        } else if (++leaderless >= LOOKS && System.nanoTime() - quietUntil >= 0) {
            leaderless = 0;
            safe.leaderless();
        }
    }

    @Override
    protected void handleMessage(Message message, RaftHeader header) {
        if (header instanceof VoteRequest) {
            synchronized (safe.lock()) {
                vote(message.src(), header.currTerm());
            }
        } else if (header instanceof VoteResponse response) {
            synchronized (safe.lock()) {
                if (response.currTerm() == safe.currentTerm() && collect(message)) {
                    super.handleMessage(message, header);
                }
            }
        } else {
            // Without our lock: this call takes the library's lock first, as the vote-counting thread does.
            super.handleMessage(message, header);
        }
    }

    /** Votes once per term, for the first requester. The member that runs the election decides which votes count. */
    private void vote(Address holder, long term) {
        if (!safe.mayVote() || safe.currentTerm(term) < 0) {
            return;
        }
        Address before = safe.votedFor();
        if (before != null && !before.equals(holder)) {
            return;
        }
        safe.votedFor(holder);
        long last = safe.log().lastAppended();
        LogEntry end = safe.log().get(last);
        sendVoteResponse(holder, term, end == null ? 0 : end.term(), last);
    }

    @Override
    protected void sendVoteResponse(Address holder, long term, long lastTerm, long lastIndex) {
        byte[] who = safe.introduction().toBytes();
        byte[] ballot = new byte[LOG_END_BYTES + who.length];
        ByteBuffer.wrap(ballot).putLong(lastTerm).putLong(lastIndex).put(who);
        down_prot.down(new BytesMessage(holder, ballot)
                .putHeader(id, new VoteResponse(term, lastTerm, lastIndex))
                .setFlag(Message.Flag.OOB));
    }

    private boolean collect(Message message) {
        String name = Utils.extractRaftId(message.src());
        try {
            ByteBuffer in = ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength());
            long lastTerm = in.getLong();
            long lastIndex = in.getLong();
            if (Rpc.parse(in, name) instanceof Rpc.Introduction who) {
                ballots.put(message.src(), new Ballot(name, who, lastTerm, lastIndex));
                return true;
            }
        } catch (IOException | BufferUnderflowException e) {
            LOG.error("a vote is ignored: {}", e.getMessage());
        }
        return false;
    }

    @Override
    protected void sendVoteRequest(long term) {
        synchronized (safe.lock()) {
            ballots.clear();
        }
        super.sendVoteRequest(term);
    }

    @Override
    protected @Nullable Address determineLeader() {
        synchronized (safe.lock()) {
            List<Ballot> inOrder = new ArrayList<>();
            Map<String, Address> addresses = new HashMap<>();
            for (Address member : view.getMembersRaw()) {
                Ballot ballot = ballots.get(member);
                if (ballot != null) {
                    inOrder.add(ballot);
                    addresses.put(ballot.name(), member);
                }
            }
            return Ballots.winner(inOrder, safe.resigned()).map(addresses::get).orElse(null);
        }
    }

    /** If no leader was elected, sends nothing and delays the next round. */
    @Override
    protected void sendLeaderElectedMessage(@Nullable Address leader, long term) {
        if (leader != null) {
            super.sendLeaderElectedMessage(leader, term);
            return;
        }
        try {
            TimeUnit.MILLISECONDS.sleep(vote_timeout);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
