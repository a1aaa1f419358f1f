package dev.rota.agent.link;

import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs disconnects that need an operator: a rejected agent, or a second agent with the same certificate. Warns on the
 * first occurrence and then every five minutes. Confined to the link thread.
 */
final class RejectionLog {
    private static final Logger LOG = LoggerFactory.getLogger(RejectionLog.class);
    private static final Duration AGAIN = Duration.ofMinutes(5);

    /** The retry delay after every coordinator has rejected the agent. */
    static final Duration PAUSE = Duration.ofSeconds(30);

    private final String node;
    private final int coordinators;
    private final LongSupplier nanos;
    private int inRow;
    private String said = "";
    private long saidNanos;

    RejectionLog(String node, int coordinators, LongSupplier nanos) {
        this.node = node;
        this.coordinators = coordinators;
        this.nanos = nanos;
    }

    /** Logs a disconnect that needs an operator. Returns false for any other, which the caller must log. */
    boolean ended(String coordinator, Status.Code code, String why, Optional<String> leader) {
        if (code == Status.Code.ABORTED) {
            say(coordinator + " ended the connection: " + why + "; two agents use the certificate of node " + node
                    + ": stop one of them, or issue it its own certificate");
            return true;
        }
        if (leader.isPresent() || (code != Status.Code.FAILED_PRECONDITION && code != Status.Code.PERMISSION_DENIED)) {
            return false;
        }
        inRow++;
        say(coordinator + " refuses this agent: " + why);
        return true;
    }

    /** The delay before the next attempt, if every coordinator has rejected the agent. */
    Optional<Duration> pause() {
        return inRow >= coordinators ? Optional.of(PAUSE) : Optional.empty();
    }

    /** Records that a coordinator has accepted this agent. */
    void welcomed() {
        inRow = 0;
    }

    private void say(String warning) {
        long now = nanos.getAsLong();
        if (!warning.equals(said) || now - saidNanos >= AGAIN.toNanos()) {
            LOG.warn(warning);
            said = warning;
            saidNanos = now;
        }
    }
}
