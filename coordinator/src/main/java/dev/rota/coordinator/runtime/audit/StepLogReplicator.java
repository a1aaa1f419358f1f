package dev.rota.coordinator.runtime.audit;

import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.audit.StepLogFiles;
import dev.rota.coordinator.port.audit.StepLogPeers;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.script.Run;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the step logs of the rollouts in the history from every other coordinator, including the copies they hold, and
 * deletes those of the rollouts that have left it. One thread calls
 * {@link #replicate} at intervals of {@link #TICK}.
 */
public final class StepLogReplicator {
    public static final Duration TICK = Duration.ofMillis(200);

    /** Peers are asked with every tick for this many ticks after a rollout has changed, and once in as many otherwise. */
    private static final int SLOW_TICKS = 10;

    /** A minute with a leader: a coordinator that has just started may not know its newest rollouts yet. */
    private static final int PRUNE_TICKS = 300;

    private static final Logger LOG = LoggerFactory.getLogger(StepLogReplicator.class);

    private final StateReader state;
    private final CoordinatorMembers members;
    private final StepLogFiles files;
    private final StepLogPeers peers;

    /** The requests in flight, so that an unreachable coordinator delays no other. */
    private final Map<String, CompletableFuture<List<StepLogFiles.Piece>>> asked = new HashMap<>();

    private long revisions;
    private long tick;
    private long lastActivity;
    private int ticksWithLeader;

    public StepLogReplicator(StateReader state, CoordinatorMembers members, StepLogFiles files, StepLogPeers peers) {
        this.state = state;
        this.members = members;
        this.files = files;
        this.peers = peers;
    }

    /** Stores the replies that have arrived and asks again; waits for no peer. */
    public void replicate() {
        tick++;
        Map<String, RolloutState> rollouts = state.get().rollouts();
        List<Run> runs = state.get().runs().all();
        long sum = rollouts.values().stream().mapToLong(RolloutState::revision).sum()
                + runs.stream().mapToLong(Run::revision).sum();
        if (sum != revisions) {
            revisions = sum;
            lastActivity = tick;
        }
        try {
            storeReplies();
            if ((!rollouts.isEmpty() || !runs.isEmpty())
                    && (tick - lastActivity < SLOW_TICKS || tick % SLOW_TICKS == 0)) {
                ask(subjects());
            }
            ticksWithLeader = members.leaderName().isEmpty() ? 0 : ticksWithLeader + 1;
            if (ticksWithLeader == PRUNE_TICKS) {
                ticksWithLeader = 0;
                files.retain(subjects());
            }
        } catch (IOException e) {
            LOG.warn("cannot copy or delete step logs: {}", e.toString());
        }
    }

    /** The ids of the rollouts and runs in the history. */
    private Set<String> subjects() {
        Set<String> ids = new TreeSet<>(state.get().rollouts().keySet());
        state.get().runs().all().forEach(run -> ids.add(run.id()));
        return ids;
    }

    private void ask(Set<String> rollouts) throws IOException {
        List<String> idle = members.all().stream()
                .filter(Journal.Member::connected)
                .map(Journal.Member::name)
                .filter(name -> !name.equals(members.own()) && !asked.containsKey(name))
                .toList();
        Map<String, Long> sizes = idle.isEmpty() ? Map.of() : files.sizes(rollouts);
        for (String peer : idle) {
            asked.put(peer, peers.fetch(peer, rollouts, sizes).exceptionally(failure -> {
                LOG.debug("cannot fetch step logs from coordinator {}: {}", peer, Futures.reason(failure));
                return List.of();
            }));
        }
    }

    private void storeReplies() throws IOException {
        List<StepLogFiles.Piece> pieces = new ArrayList<>();
        asked.values().removeIf(reply -> {
            boolean done = reply.isDone();
            if (done) {
                pieces.addAll(reply.join());
            }
            return done;
        });
        for (StepLogFiles.Piece piece : pieces) {
            if (files.extend(piece)) {
                lastActivity = tick;
            }
        }
    }
}
