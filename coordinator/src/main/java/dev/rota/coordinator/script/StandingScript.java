package dev.rota.coordinator.script;

import java.time.Instant;

/**
 * A script that runs once in each opening of its window.
 *
 * @param by the operator who submitted it; its runs are theirs
 * @param dueFrom the openings that begin at or after this time have been neither used nor missed
 * @param pausedBy empty unless it is paused
 * @param missed describes the last opening that it has missed since its last run; empty if there is none
 */
public record StandingScript(
        Script script, String by, Instant submittedAt, Instant dueFrom, String pausedBy, String missed) {

    /** The maximum number of standing scripts. */
    public static final int MAX = 20;

    public String name() {
        return script.name();
    }

    public boolean paused() {
        return !pausedBy.isEmpty();
    }

    /** A copy that has dealt with the openings before that time. */
    public StandingScript servedUntil(Instant time, String whatWasMissed) {
        return new StandingScript(script, by, submittedAt, time, pausedBy, whatWasMissed);
    }

    public StandingScript pausedBy(String operator) {
        return new StandingScript(script, by, submittedAt, dueFrom, operator, missed);
    }
}
