package dev.rota.coordinator.grpc.agent;

import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The heartbeat, observation and reconnect intervals sent to agents.
 *
 * @param heartbeat how often an agent shows that it is there; silent for four of these, its connection is ended
 * @param observe the interval of periodic observations
 * @param reconnectSpread the period over which agents spread their reconnects after an outage
 * @param version the coordinator's version
 */
public record AgentLinkSettings(
        Duration heartbeat, Duration observe, Supplier<Duration> reconnectSpread, String version) {
    /** What one agent's way back may take: a handshake on both ends, welcome and first observation, on two slow processors. */
    private static final Duration WAY_BACK = Duration.ofNanos(1_500_000);

    /** With a spread that never changes. */
    public AgentLinkSettings(Duration heartbeat, Duration observe, Duration reconnectSpread, String version) {
        this(heartbeat, observe, () -> reconnectSpread, version);
    }

    /** For an installation whose current number of nodes {@code nodes} gives. */
    public static AgentLinkSettings of(Duration heartbeat, Duration observe, IntSupplier nodes, String version) {
        return new AgentLinkSettings(heartbeat, observe, () -> WAY_BACK.multipliedBy(nodes.getAsInt()), version);
    }
}
