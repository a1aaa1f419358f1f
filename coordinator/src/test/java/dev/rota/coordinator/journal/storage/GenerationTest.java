package dev.rota.coordinator.journal.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GenerationTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void aSecondRestoreOfTheSameBackupSupersedesTheFirst() {
        Generation first = Generation.after("abc", 7, 90, NOW);
        Generation second = Generation.after("abc", 7, 90, NOW.plusSeconds(5));

        assertThat(second.number()).isEqualTo(first.number() + 5000);
    }

    @Test
    void aClockThatIsBehindDoesNotLowerTheTerm() {
        long known = NOW.toEpochMilli();

        Generation next = Generation.after("abc@" + known, known + 3, known + 40, Instant.EPOCH);

        assertThat(next.origin()).isEqualTo("abc");
        assertThat(next.number()).isGreaterThan(known + 40);
    }

    @Test
    void aPowerLossAtAnyPointLeavesTheOldRecordsOrTheNewGeneration() throws IOException, JournalException {
        Generation generation = Generation.after("abc", 2, 3, NOW);
        List<String> found = new ArrayList<>();
        boolean finished = false;
        for (int operations = 0; !finished; operations++) {
            SimDisk disk = journalWithThreeRecords(operations);
            disk.cutAfter(operations);
            try {
                generation.start(disk, "c1", "state".getBytes(UTF_8), "journal");
                finished = true;
            } catch (IOException e) {
                assertThat(e).isNotInstanceOf(DamagedJournalException.class);
            }
            disk.powerLoss();
            found.add(contents(disk, generation));
        }

        assertThat(found).containsOnly("old", "new").startsWith("old").endsWith("new");
        assertThat(found.lastIndexOf("old")).isLessThan(found.indexOf("new"));
    }

    private static SimDisk journalWithThreeRecords(int seed) throws IOException, JournalException {
        SimDisk disk = new SimDisk(new Random(seed));
        MemberIdentity.open(disk, "c1", "one", "journal");
        try (RecordLog log = RecordLog.open(disk, 40)) {
            log.vote(2, null);
            for (int i = 0; i < 3; i++) {
                log.append(List.of(new LogRecord(2, Frame.entry(new byte[] {1}).toBytes())));
            }
            log.commit(2);
        }
        return disk;
    }

    private static String contents(SimDisk disk, Generation generation) throws IOException {
        try (RecordLog log = RecordLog.open(disk, 40)) {
            if (log.snapshot().isEmpty()) {
                assertThat(log.read(1, 10, 1000)).hasSize(3);
                return "old";
            }
            Snapshot snapshot = log.snapshot().orElseThrow();
            assertThat(snapshot.roster().voters()).containsOnlyKeys("c1");
            assertThat(snapshot.state()).asString(UTF_8).isEqualTo("state");
            assertThat(List.of(log.currentTerm(), log.last(), snapshot.roster().generation()))
                    .containsOnly(generation.number());
            return "new";
        }
    }
}
