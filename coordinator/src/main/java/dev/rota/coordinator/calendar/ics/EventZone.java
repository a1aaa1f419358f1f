package dev.rota.coordinator.calendar.ics;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneRules;

/**
 * The time zone of an event.
 *
 * @param id the IANA name; empty if no IANA zone has these rules
 */
record EventZone(String id, ZoneRules rules) {
    static final EventZone UTC = named("Etc/UTC");

    static EventZone named(String id) {
        return new EventZone(id, ZoneId.of(id).getRules());
    }

    /** A skipped time moves forward by the gap, and a repeated time means its first occurrence (RFC 5545, 3.3.5). */
    Instant instant(LocalDateTime local) {
        return local.toInstant(rules.getOffset(local));
    }

    LocalDateTime local(Instant instant) {
        return LocalDateTime.ofInstant(instant, rules.getOffset(instant));
    }
}
