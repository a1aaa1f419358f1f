package dev.rota.coordinator.domain.calendar;

/**
 * The iCalendar event from which a window or freeze was imported.
 *
 * @param calendar identifies the file and prefixes the imported names; may be empty
 * @param uid the event's
 * @param instance which of the times an event recurs, in its local time; empty: the event itself
 */
public record ImportOrigin(String calendar, String uid, String instance) {
    /** It was added by hand. */
    public static final ImportOrigin NONE = new ImportOrigin("", "", "");

    /** Whether there is one. */
    public boolean known() {
        return !uid.isEmpty();
    }
}
