package dev.rota.coordinator.journal.storage;

/**
 * One record of the log.
 *
 * @param term of the leader that proposed it
 * @param payload the bytes of a {@link Frame}; must not be modified
 */
@SuppressWarnings("ArrayRecordComponent") // identity is all that is ever compared
public record LogRecord(long term, byte[] payload) {}
