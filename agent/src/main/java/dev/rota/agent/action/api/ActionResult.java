package dev.rota.agent.action.api;

import java.time.Instant;
import java.util.Map;

/**
 * The timing, facts and output of a successful action.
 *
 * @param endedAt when the action ended, which may be before the agent noticed
 * @param spentMs milliseconds inside the product's own commands and endpoints
 * @param output of the command or endpoint; may be empty
 */
public record ActionResult(Instant endedAt, long spentMs, Map<String, String> facts, String output) {
    /** A result for work that did not involve the product. */
    public static ActionResult at(Instant now) {
        return new ActionResult(now, 0, Map.of(), "");
    }

    /** A result with facts, for work that did not involve the product. */
    public static ActionResult at(Instant now, Map<String, String> facts) {
        return new ActionResult(now, 0, facts, "");
    }
}
