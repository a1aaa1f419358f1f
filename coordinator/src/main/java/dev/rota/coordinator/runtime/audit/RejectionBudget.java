package dev.rota.coordinator.runtime.audit;

import dev.rota.coordinator.domain.audit.AuditEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;

/** Limits how many rejected requests are recorded in detail each minute. The rest are only counted. Not thread-safe. */
final class RejectionBudget {
    static final int PER_CALLER = 60;
    private static final int IN_TOTAL = 600;

    private final Map<AuditEvent.Origin, Integer> spent = new HashMap<>();
    private int total;
    private Instant minute = Instant.MIN;

    boolean exhausted(AuditEvent event) {
        Instant now = event.at().truncatedTo(ChronoUnit.MINUTES);
        // A slow request from the minute before must not renew the budget; a clock that was set back must.
        if (!now.equals(minute) && !now.plus(Duration.ofMinutes(1)).equals(minute)) {
            minute = now;
            total = 0;
            spent.clear();
        }
        return total >= IN_TOTAL || spent.getOrDefault(event.origin(), 0) >= PER_CALLER;
    }

    /** Returns whether there was room for the event. */
    boolean spend(AuditEvent event) {
        if (exhausted(event)) {
            return false;
        }
        total++;
        spent.merge(event.origin(), 1, Integer::sum);
        return true;
    }

    /** The event that counts a rejection for which there is no room. */
    AuditEvent overflow(AuditEvent e) {
        AuditEvent.Origin origin = spent.containsKey(e.origin())
                ? e.origin()
                : new AuditEvent.Origin("", "various", "", e.origin().coordinator());
        AuditEvent counted = new AuditEvent(
                "",
                e.attempt(),
                0,
                e.at(),
                e.lastAt(),
                1,
                origin,
                new AuditEvent.Request("various", "", ""),
                AuditEvent.Target.NONE,
                new AuditEvent.Result(e.outcome(), "", "too many requests to record each"));
        return counted.withKey(AuditKeys.ofRepeats(counted));
    }
}
