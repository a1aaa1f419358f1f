package dev.rota.coordinator.notes;

/**
 * A passage of the notes that concerns the upgrade and that no rule explains, or a note that was not read.
 *
 * @param file empty if notes are missing
 * @param firstLine counted from 1; 0 if the whole file is meant
 * @param quote the most suspicious sentence, at most {@value Quotes#MAX_LENGTH} characters of it; for a skipped or
 *     missing note, why it was not read
 * @param topic why it is listed: upgrading, compatibility, data-format, stopping, unreadable, skipped-note or missing-notes
 * @param suspicion higher for a passage that is more likely to forbid a soft upgrade
 */
public record ReviewPassage(String file, int firstLine, int lastLine, String quote, String topic, int suspicion) {
    /** The topic of a note that was not read, or only in part. */
    public static final String SKIPPED_NOTE = "skipped-note";

    /** The topic of the entry which says that no note is about the hop. */
    public static final String MISSING_NOTES = "missing-notes";

    /** Whether it stands for text that was not read, so that the quote is a reason and no excerpt. */
    public boolean unread() {
        return topic.equals(SKIPPED_NOTE) || topic.equals(MISSING_NOTES);
    }

    /** The file and lines, as far as there are any. */
    public String place() {
        return firstLine == 0 ? file : file + ":" + firstLine + (lastLine > firstLine ? "-" + lastLine : "");
    }

    public Citation citation() {
        return new Citation(topic, file, firstLine, lastLine, quote);
    }
}
