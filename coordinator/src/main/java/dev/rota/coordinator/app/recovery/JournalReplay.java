package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.journal.storage.JournalCopy;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Computes the coordinator's state from a journal, without starting a coordinator. */
final class JournalReplay {
    private JournalReplay() {}

    /** The state after the record with this index. */
    static JournalState upTo(JournalCopy journal, long index) throws IOException {
        try {
            AtomicReference<JournalState> state = new AtomicReference<>(
                    journal.snapshot().map(JournalState::restore).orElseGet(JournalState::empty));
            journal.replay(
                    index, entry -> state.updateAndGet(s -> s.apply(entry).next()));
            return Objects.requireNonNull(state.get());
        } catch (IllegalArgumentException e) {
            throw new IOException("the journal cannot be replayed: " + e.getMessage(), e);
        }
    }
}
