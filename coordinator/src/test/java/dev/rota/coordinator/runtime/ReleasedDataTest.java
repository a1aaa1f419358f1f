package dev.rota.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.SnapshotCodec;
import dev.rota.coordinator.journal.RaftJournal;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Journals written by release d9bb2f7 replay to the state that release gave them. A failure means that a change to the engine rewrites
 * stored history. The README beside the recordings says how they were made.
 */
class ReleasedDataTest {
    private static final int TORN_STEP = 9;
    private static final Path RECORDINGS = Path.of("src/test/resources/released/d9bb2f7");

    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource({
        "succeeded, upgrade succeeded",
        "full-stop, upgrade succeeded",
        "retried, upgrade succeeded",
        "held, upgrade held",
        "rolled-back, rollback succeeded",
        "rolled-back-by-policy, upgrade rolled-back",
        "windowed, upgrade succeeded",
        "scripted, restart succeeded",
        "patched, patch succeeded"
    })
    void opensWithTheStateItWasClosedWith(String recording, String rollout) throws IOException, JournalException {
        unpack(recording);

        CoordinatorState replayed = replay();

        assertThat(replayed.inOrder())
                .map(r -> r.plan().operation().label() + " " + r.status().label())
                .contains(rollout);
        assertThat(replayed).isEqualTo(SnapshotCodec.decode(Files.readAllBytes(data.resolve("state"))));
    }

    /** The first opening appends to the log, among that the record which raises the level. A crash leaves any part of that. */
    @ParameterizedTest
    @ValueSource(strings = {"held", "scripted"})
    void opensAfterACrashDuringItsFirstOpening(String recording) throws IOException, JournalException {
        unpack(recording);
        Path log = data.resolve("journal/records");
        Path term = data.resolve("journal/term");
        byte[] committed = Files.readAllBytes(term);
        byte[] before = Files.readAllBytes(log);
        CoordinatorState expected = replay();
        byte[] after = Files.readAllBytes(log);
        assertThat(after).hasSameSizeAs(before).isNotEqualTo(before);

        byte[] torn = before.clone();
        for (int i = Arrays.mismatch(before, after); !Arrays.equals(torn, after); i += TORN_STEP) {
            System.arraycopy(after, i, torn, i, TORN_STEP);
            Files.write(log, torn);
            Files.write(term, committed);
            assertThat(replay()).as("written up to byte %d", i).isEqualTo(expected);
        }
    }

    /** Opens the journal as a leader does. */
    private CoordinatorState replay() throws JournalException {
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        try (RaftJournal journal = new RaftJournal(data.resolve("journal"), "c1", Optional.empty())) {
            Replica replica = new Replica(
                    journal,
                    leader -> {},
                    failures::add,
                    CoordinatorStateMachine::apply,
                    (index, entry, before, after) -> {});
            journal.start(replica);
            journal.barrier().toCompletableFuture().join();
            replica.raiseFeatureLevel(new CoordinatorMembers(
                    journal, replica::state, replica::featureLevel, new CoordinatorAddresses("c1", new TreeMap<>())));
            assertThat(replica.quiet()).succeedsWithin(Duration.ofSeconds(30));
            assertThat(replica.featureLevel()).isEqualTo(FeatureLevel.SUPPORTED);
            assertThat(failures).isEmpty();
            return replica.state();
        }
    }

    private void unpack(String recording) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(RECORDINGS.resolve(recording + ".zip")))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.isDirectory()) {
                    Files.createDirectories(data.resolve(entry.getName()));
                } else {
                    Files.copy(zip, data.resolve(entry.getName()));
                }
            }
        }
    }
}
