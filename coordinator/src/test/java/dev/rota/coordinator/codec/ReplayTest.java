package dev.rota.coordinator.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Recordings;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Committed history gives the same state, whichever version replays it. */
class ReplayTest {
    /** An upgrade in which stopping a node times out and is retried. */
    private static Drive retriedUpgrade() {
        Drive d = Drive.of(Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3"))
                .untilWorking("n1", Phase.STOP);
        while (!(d.rollout().status() instanceof RolloutStatus.Held)) {
            d.wait(Duration.ofSeconds(20)).tick();
        }
        return d.control(Event.Control.RETRY).until(r -> r.status().ended());
    }

    @Test
    void alteredConstantsChangeDecisionsButNotHistory() throws ReflectiveOperationException {
        Drive d = retriedUpgrade();
        List<byte[]> inputs = d.entries().stream().map(RecordedHistory::encode).toList();

        assertThat(SnapshotCodec.decode(AlteredEngine.decideAgain(inputs)).inOrder())
                .singleElement()
                .matches(r -> !r.status().ended());
        assertThat(SnapshotCodec.decode(AlteredEngine.replay(RecordedHistory.of(d.entries()))))
                .isEqualTo(d.state());
    }

    @TestFactory
    List<DynamicTest> releasedHistoriesGiveTheReleasedState() throws IOException {
        String other = System.getProperty("replay.recordings");
        List<DynamicTest> tests = new ArrayList<>();
        for (Path archive : other == null ? Recordings.named("simulated.zip") : List.of(Path.of(other))) {
            tests.addAll(histories(archive));
        }
        return tests;
    }

    private static List<DynamicTest> histories(Path archive) throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                List<byte[]> parts = lengthPrefixed(zip.readAllBytes());
                tests.add(DynamicTest.dynamicTest(
                        archive + " " + entry.getName(),
                        () -> replaysTo(parts.get(0), parts.subList(1, parts.size()))));
            }
        }
        assertThat(tests).isNotEmpty();
        return tests;
    }

    private static void replaysTo(byte[] snapshot, List<byte[]> records)
            throws IOException, ReflectiveOperationException {
        CoordinatorState released = SnapshotCodec.decode(snapshot);
        JournalState replayed = throughSnapshot(records);

        assertThat(replayed.state()).isEqualTo(released);
        assertThat(JournalState.restore(replayed.snapshot()).state()).isEqualTo(released);
        if (replayed.featureLevel() == FeatureLevel.PREVIOUS) {
            // The previous release reads the snapshots that this one writes beside it.
            assertThat(RecordedHistory.content(replayed.snapshot())).isEqualTo(RecordedHistory.content(snapshot));
        }
        assertThat(JournalState.restore(replayed.apply(JournalState.activation(FeatureLevel.SUPPORTED))
                                .next()
                                .snapshot())
                        .state())
                .isEqualTo(released);
        assertThat(SnapshotCodec.decode(AlteredEngine.replay(records))).isEqualTo(released);
    }

    /** The files were written once. Later versions must read them, and may decide the same entries differently. */
    @Test
    void storedRecordsOfFormat7GiveTheStoredSnapshot() throws IOException {
        Map<String, byte[]> samples = new LinkedHashMap<>();
        if (!Files.exists(Path.of("src/test/resources/golden/journal/format-7.txt"))) {
            List<Entry> entries = new ArrayList<>(retriedUpgrade().entries());
            entries.addAll(EntryCodecTest.samples().values());
            List<byte[]> records = RecordedHistory.of(entries);
            samples.put("snapshot", RecordedHistory.replay(records).snapshot());
            records.forEach(r -> samples.put("record-" + samples.size(), r));
        }
        List<byte[]> stored =
                List.copyOf(GoldenBytes.with("journal/format-7.txt", samples).values());

        CoordinatorState state =
                throughSnapshot(stored.subList(1, stored.size())).state();

        assertThat(state).isEqualTo(SnapshotCodec.decode(stored.get(0)));
        assertThat(state.rollout(Drive.ID).orElseThrow().status()).isInstanceOf(RolloutStatus.Succeeded.class);
    }

    /** Replays with a snapshot and restore half way. */
    private static JournalState throughSnapshot(List<byte[]> records) {
        int half = records.size() / 2;
        JournalState state = JournalState.restore(
                RecordedHistory.replay(records.subList(0, half)).snapshot());
        for (byte[] record : records.subList(half, records.size())) {
            state = state.apply(record).next();
        }
        return state;
    }

    private static List<byte[]> lengthPrefixed(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        List<byte[]> parts = new ArrayList<>();
        while (in.available() > 0) {
            parts.add(in.readNBytes(in.readInt()));
        }
        return parts;
    }
}
