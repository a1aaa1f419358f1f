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

    /** For a node's answer to a look at it. */
    public static Duration observation() {
        return ObservationRounds.ANSWER_TIMEOUT;
    }

    /** For an entry to be committed. */
    public static Duration commit() {
        return Proposer.COMMIT_TIMEOUT;
    }

    /** For a majority to confirm that what is read is fresh. */
    public static Duration read() {
        return ReadBarrier.LIMIT;
    }

    /** Between two looks at the deadlines. */
    public static Duration tick() {
        return Duration.ofMillis(EventLoops.TICK_MS);
    }

    /** How long a connected agent may be silent before its stream is closed. */
    public static Duration agentSilence(Duration heartbeat) {
        return heartbeat.multipliedBy(SILENT_HEARTBEATS);
    }
}
