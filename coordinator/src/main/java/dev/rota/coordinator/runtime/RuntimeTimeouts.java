package dev.rota.coordinator.runtime;

import dev.rota.coordinator.runtime.agents.ObservationRounds;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.quorum.ReadBarrier;
import java.time.Duration;

/** The runtime's timeouts, for the layers that enforce or display them. */
public final class RuntimeTimeouts {
    private static final int SILENT_HEARTBEATS = 4;

    private RuntimeTimeouts() {}

    /** The timeout for a node's response to an observation request. */
    public static Duration observation() {
        return ObservationRounds.ANSWER_TIMEOUT;
    }

    /** The timeout for committing an entry. */
    public static Duration commit() {
        return Proposer.COMMIT_TIMEOUT;
    }

    /** The timeout for a majority to confirm a linearizable read. */
    public static Duration read() {
        return ReadBarrier.LIMIT;
    }

    /** The interval between deadline checks. */
    public static Duration tick() {
        return Duration.ofMillis(EventLoops.TICK_MS);
    }

    /** How long a connected agent may be silent before its stream is closed. */
    public static Duration agentSilence(Duration heartbeat) {
        return heartbeat.multipliedBy(SILENT_HEARTBEATS);
    }
}
