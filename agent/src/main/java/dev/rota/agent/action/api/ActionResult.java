package dev.rota.agent.action.api;

import java.time.Instant;
import java.util.Map;

/**
 * The timing, facts and output of a successful action.
 *
 * @param endedAt when it ended, which may be earlier than when that was noticed
 * @param spentMs milliseconds inside the product's own commands and endpoints
 * @param facts what was found
 * @param output of the command or endpoint; may be empty
 */
public record ActionResult(Instant endedAt, long spentMs, Map<String, String> facts, String output) {
    /** Work of the agent itself, which the product has no part in. */
    public static ActionResult at(Instant now) {
        return new ActionResult(now, 0, Map.of(), "");
    }

    /** Work of the agent itself that found something. */
    public static ActionResult at(Instant now, Map<String, String> facts) {
        return new ActionResult(now, 0, facts, "");
    }
}
