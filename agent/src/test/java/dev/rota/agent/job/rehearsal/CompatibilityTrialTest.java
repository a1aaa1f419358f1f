package dev.rota.agent.job.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.wire.agent.v1.RehearsedHop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompatibilityTrialTest {
    private final RowComparison rows = new RowComparison();

    @TempDir
    private Path directory;

    /** A fault names a stage and its run. The first two are the control runs. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            none,              true,  yes,        yes,        yes
            previous missing,  true,  unanswered, unanswered, yes
            previous 1 fails,  true,  unanswered, unanswered, unanswered
            previous 2 fails,  true,  unanswered, unanswered, unanswered
            previous 3 fails,  true,  no,         no,         yes
            previous 3 fails,  false, unanswered, no,         yes
            stop 3 fails,      true,  unanswered, unanswered, yes
            rows missing,      true,  yes,        unanswered, yes
            rows 1 fails,      true,  yes,        unanswered, yes
            rows 3 differs,    true,  yes,        no,         yes
            rows 4 differs,    true,  yes,        no,         yes
            mixed missing,     true,  unanswered, yes,        yes
            mixed 1 declines,  true,  unanswered, yes,        yes
            mixed 1 fails,     true,  no,         yes,        yes
            census missing,    true,  yes,        yes,        unanswered
            census 3 fails,    true,  yes,        yes,        unanswered
            census 3 differs,  true,  yes,        yes,        no
            errors 1 fails,    true,  yes,        yes,        unanswered
            errors 2 differs,  true,  yes,        yes,        yes
            errors 3 differs,  true,  yes,        yes,        no
            errors 4 differs,  true,  yes,        unanswered, no
            errors 5 differs,  true,  unanswered, yes,        no
            """)
    void saysYesOnlyOfWhatItChecked(String fault, boolean shared, String together, String rollback, String intact)
            throws InterruptedException {
        Map<Stage, Integer> runs = new EnumMap<>(Stage.class);
        CompatibilityTrial trial = new CompatibilityTrial(
                new CompatibilityTrial.Stages() {
                    @Override
                    public boolean has(Stage stage) {
                        return !fault.equals(stage.label() + " missing");
                    }

                    @Override
                    public Map<String, String> run(Stage stage) throws RehearsalFailure {
                        return switch (fault.replace(
                                stage.label() + " " + runs.merge(stage, 1, Integer::sum) + " ", "")) {
                            case "fails" -> throw RehearsalFailure.failed("EXIT_STATUS", fault);
                            case "differs" -> Map.of(StageWorker.LISTING, "1 in users");
                            case "declines" -> Map.of("rehearsal.unanswered", "no licence");
                            default -> stage == Stage.ROWS ? Map.of() : Map.of(StageWorker.LISTING, "as usual");
                        };
                    }
                },
                shared);
        RehearsedHop.Builder report = RehearsedHop.newBuilder();

        trial.control();
        trial.answer(report);

        assertThat(report.getTogether().getVerdict()).isEqualTo(together);
        assertThat(report.getRollback().getVerdict()).isEqualTo(rollback);
        assertThat(report.getIntact().getVerdict()).isEqualTo(intact);
    }

    @Test
    void onlyWhatBothControlRunsHaveCanGoMissing() {
        ControlComparison comparison = new ControlComparison();
        comparison.addControl("mod_a\nmod_b\nonce\nusers=20\nrooms=30\nfew=3\nlast=1\nempty=0\n");
        comparison.addControl("mod_a\nmod_b\nusers=80\nrooms=30\nfew=3\nlast=1\nempty=0\n");

        assertThat(comparison.missing("mod_a\nadded\nusers=10\nrooms=4\nfew=1\nlast=0\n"))
                .containsExactly("last (fell from 1 to 0)", "mod_b", "rooms (fell from 30 to 4)");
    }

    @Test
    void errorsThatDifferOnlyInNumbersAreTheSame() {
        ControlComparison comparison = new ControlComparison();

        assertThat(comparison.newErrors("job 7f3a failed at line 12\n")).hasSize(1);
        assertThat(comparison.newErrors("job 90b failed at line 14\n\nno such column\n"))
                .containsExactly("no such column");
    }

    @Test
    void namesThePopulatedTablesThatTheNewReleaseDidNotWriteTo() throws IOException, InterruptedException {
        list("users:a rooms:a keys:a");
        list("users:a users:b rooms:a keys:a log:a");

        assertThat(list("users:a users:b users:c rooms:a keys:a log:a added:a"))
                .containsEntry(StageWorker.LISTING, "")
                .containsEntry(
                        RowComparison.UNWRITTEN,
                        "tables with rows that the new release never wrote to: keys, log, rooms");
        assertThat(list("users:a rooms:a keys:a")).containsOnlyKeys(StageWorker.LISTING);
    }

    @Test
    void onlyRowsThatARestartKeepsCountAsRewritten() throws IOException, InterruptedException {
        list("users:a users:b rooms:a starts:1 log:a");
        list("rooms:a users:b users:a starts:2 log:a log:b");

        assertThat(list("users:A users:B starts:3 log:a log:c"))
                .containsEntry(StageWorker.LISTING, "1 in rooms, 2 in users");
    }

    @Test
    void listingsWithoutAStableRowProveNothing() throws IOException, InterruptedException {
        list("starts:1");

        assertThatThrownBy(() -> list("starts:2")).hasMessageContaining("no row is the same");
    }

    private Map<String, String> list(String listing) throws IOException, InterruptedException {
        return rows.add(
                Files.writeString(
                        directory.resolve("listing"), listing.replace(':', '\t').replace(' ', '\n')),
                Duration.ofMinutes(1));
    }
}
