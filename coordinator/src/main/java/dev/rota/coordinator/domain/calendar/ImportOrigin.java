package dev.rota.coordinator.domain.calendar;

/**
 * The iCalendar event from which a window or freeze was imported.
 *
 * @param calendar identifies the file and prefixes the imported names; may be empty
 * @param uid the event's UID
 * @param instance the occurrence of a recurring event, in its local time; empty for the event itself
 */
public record ImportOrigin(String calendar, String uid, String instance) {
    /** The origin of an entry that was added manually. */
    public static final ImportOrigin NONE = new ImportOrigin("", "", "");

    /** Whether the entry was imported. */
    public boolean known() {
        return !uid.isEmpty();
    }
}
