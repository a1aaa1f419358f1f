package dev.rota.coordinator.port;

import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.Heartbeat;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.ModuleList;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RehearsalProgress;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.ReplacedDataResult;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import dev.rota.wire.agent.v1.TestAccountResult;
import java.util.Map;
import java.util.Optional;

/**
 * Receives agent messages. Messages are already validated against the wire limits, and {@code node} comes from the
 * agent's certificate.
 *
 * <p>Calls for one node are sequential: {@code admit}, {@code connected}, messages, {@code disconnected}. A replaced
 * connection is disconnected before its successor connects. Calls for different nodes may be concurrent.
 * Implementations must not block.
 */
public interface AgentEvents {
    /** The reason to refuse the agent, in one sentence, or empty to accept it. */
    Optional<String> admit(String node, Hello hello);

    /** Whether a node's agent may download artifacts. */
    default boolean inInventory(String node) {
        return true;
    }

    /** The agent was welcomed; messages can be sent to it. */
    void connected(String node, Hello hello);

    /** The agent's connection has ended. */
    void disconnected(String node);

    /** The agent has sent a heartbeat. */
    void heartbeat(String node, Heartbeat heartbeat);

    /** The agent has observed its node. */
    void observation(String node, Observation observation);

    /** A running step has reported progress. */
    void progress(String node, StepProgress progress);

    /** A step has ended; the agent repeats this until it is acknowledged. */
    void result(String node, StepResult result);

    /** The agent has listed its backups. */
    void backups(String node, BackupList list);

    /** The agent has answered a request about a test account. */
    void testAccount(String node, TestAccountResult result);

    /** The agent has answered a request to merge or discard replaced data. */
    void replacedData(String node, ReplacedDataResult result);

    /** The agent has listed the modules of its product. */
    void modules(String node, ModuleList list);

    /** A rehearsal has reached another stage or action. Its texts have not been checked against the limits. */
    default void rehearsalProgress(String node, RehearsalProgress progress) {}

    /** A rehearsal has ended. Its texts have not been checked against the limits. */
    default void rehearsalResult(String node, RehearsalResult result) {}

    /** The time of each node's latest revocation, in milliseconds since the epoch, for the agents to remember. */
    Map<String, Long> revocations();

    /** The term that goes into welcomes and heartbeat answers. */
    long term();
}
