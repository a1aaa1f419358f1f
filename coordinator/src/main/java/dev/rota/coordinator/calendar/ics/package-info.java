/** Imports windows and freezes from iCalendar files (RFC 5545), without I/O. */
@NullMarked
package dev.rota.coordinator.calendar.ics;

import org.jspecify.annotations.NullMarked;
