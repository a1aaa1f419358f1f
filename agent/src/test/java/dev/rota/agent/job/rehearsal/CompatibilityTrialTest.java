package dev.rota.agent.job.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.Recipe.Rehearsal.Stage;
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
            none,              true,  yes,        yes
            previous missing,  true,  unanswered, unanswered
            previous 1 fails,  true,  unanswered, unanswered
            previous 2 fails,  true,  unanswered, unanswered
            previous 3 fails,  true,  no,         no
            previous 3 fails,  false, unanswered, no
            stop 3 fails,      true,  unanswered, unanswered
            rows missing,      true,  yes,        unanswered
            rows 1 fails,      true,  yes,        unanswered
            rows 3 differs,    true,  yes,        no
            rows 4 differs,    true,  yes,        no
            mixed missing,     true,  unanswered, yes
            mixed 1 declines,  true,  unanswered, yes
            mixed 1 fails,     true,  no,         yes
            """)
    void saysYesOnlyOfWhatItChecked(String fault, boolean shared, String together, String rollback)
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
                            default -> Map.of();
                        };
                    }
                },
                shared);
        RehearsedHop.Builder report = RehearsedHop.newBuilder();

        trial.control();
        trial.answer(report);

        assertThat(report.getTogether().getVerdict()).isEqualTo(together);
        assertThat(report.getRollback().getVerdict()).isEqualTo(rollback);
    }

    @Test
    void onlyRowsThatARestartKeepsCountAsRewritten() throws IOException, InterruptedException {
        list("users:a users:b rooms:a starts:1 log:a");
        list("rooms:a users:b users:a starts:2 log:a log:b");

        assertThat(list("users:A users:B starts:3 log:a log:c")).isEqualTo("1 in rooms, 2 in users");
    }

    @Test
    void listingsWithoutAStableRowProveNothing() throws IOException, InterruptedException {
        list("starts:1");

        assertThatThrownBy(() -> list("starts:2")).hasMessageContaining("no row is the same");
    }

    private String list(String listing) throws IOException, InterruptedException {
        return rows.add(
                Files.writeString(
                        directory.resolve("listing"), listing.replace(':', '\t').replace(' ', '\n')),
                Duration.ofMinutes(1));
    }
}
