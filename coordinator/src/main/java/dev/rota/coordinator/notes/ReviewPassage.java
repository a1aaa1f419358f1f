package dev.rota.coordinator.notes;

/**
 * A passage of the notes that concerns the upgrade and that no rule explains, or a note that was not read.
 *
 * @param firstLine counted from 1; 0 if the whole file is meant
 * @param quote at most {@value Quotes#MAX_LENGTH} characters; for a skipped note, why it was not read
 * @param topic why it is listed: upgrading, compatibility, data-format, stopping or skipped-note
 * @param suspicion higher for a passage that is more likely to forbid a soft upgrade
 */
public record ReviewPassage(String file, int firstLine, int lastLine, String quote, String topic, int suspicion) {}
