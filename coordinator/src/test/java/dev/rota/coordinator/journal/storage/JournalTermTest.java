package dev.rota.coordinator.journal.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTermTest {
    private final Path journal;

    JournalTermTest(@TempDir Path journal) throws IOException {
        this.journal = journal;
        try (RaftMetadata metadata = open()) {
            metadata.write(3, new byte[] {1});
            metadata.mark(42);
        }
    }

    private RaftMetadata open() throws IOException {
        return RaftMetadata.open(new DiskFiles(journal).open("term"));
    }

    @Test
    void raisesTheTermAndKeepsTheCommitMark() throws Exception {
        assertThat(JournalTerm.raise(journal, 9)).isEqualTo(3);
        try (RaftMetadata metadata = open()) {
            assertThat(metadata.term()).isEqualTo(9);
            assertThat(metadata.vote()).isNull();
            assertThat(metadata.mark()).isEqualTo(42);
        }
    }

    @Test
    void neverLowersTheTermOrForgetsItsVote() throws Exception {
        JournalTerm.raise(journal, 3);
        JournalTerm.raise(journal, 2);
        try (RaftMetadata metadata = open()) {
            assertThat(metadata.term()).isEqualTo(3);
            assertThat(metadata.vote()).containsExactly(1);
        }
    }

    @Test
    void refusesAJournalInUse() throws Exception {
        try (JournalDirectory running = JournalDirectory.open(journal)) {
            assertThatThrownBy(() -> JournalTerm.raise(running.path(), 9)).hasMessageContaining("in use");
        }
    }

    @Test
    void refusesBadInput() {
        assertThatThrownBy(() -> JournalTerm.raise(journal, 0)).hasMessageContaining("between 1 and");
        assertThatThrownBy(() -> JournalTerm.raise(journal, Long.MAX_VALUE)).hasMessageContaining("between 1 and");
        assertThatThrownBy(() -> JournalTerm.raise(journal.resolve("other"), 9)).hasMessageContaining("no journal");
        assertThat(journal.resolve("other")).doesNotExist();
    }
}
