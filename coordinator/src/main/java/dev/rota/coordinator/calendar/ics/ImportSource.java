package dev.rota.coordinator.calendar.ics;

import dev.rota.coordinator.domain.calendar.Scope;
import java.time.Instant;

/**
 * The events and options of a calendar import.
 *
 * @param events of the file
 * @param calendar identifies the file and prefixes the imported names; may be empty
 * @param scope the scope of all imported items
 * @param prune whether to remove previously imported items whose event is gone
 */
public record ImportSource(CalendarFile events, String calendar, Scope scope, boolean prune, String by, Instant at) {}
