package dev.rota.agent.action.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StallTest {
    /** The second at which a wait of 15 minutes is ended. */
    private static OptionalInt end(IntPredicate errs, IntFunction<Activity> activity) {
        Stall stall = new Stall(Duration.ofMinutes(2));
        return IntStream.range(0, 900)
                .filter(second ->
                        stall.isReached(errs.test(second), Instant.ofEpochSecond(second), () -> activity.apply(second)))
                .findFirst();
    }

    private static OptionalInt endWithLog(String line) {
        return end(second -> true, second -> new Activity(List.of(line.formatted(second)), 0, 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Listening on port 8080",
                "172.18.0.1 - - \"GET /health HTTP/1.1\" 500 %d",
                "Error: relation orders does not exist (attempt %d)",
                "2027-01-08 11:04:40.%03d retrying",
                "[6f1c2a9e-0000-4000-8000-000000000%03d] Completed 500 in 12ms"
            })
    void theseLinesAreNoProgress(String line) {
        assertThat(endWithLog(line).orElseThrow()).isBetween(120, 130);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2027-01-08 11:04:40 Applying 0%03d_orders", "migrated %d/900 tables", "step %d"})
    void aMigrationThatLogsIsNotCutOff(String line) {
        assertThat(endWithLog(line)).isEmpty();
    }

    @Test
    void aSilentMigrationIsNotCutOffWhileItWorks() {
        assertThat(end(second -> true, second -> new Activity(List.of(), second <= 600 ? 40 : 0, 0)))
                .hasValue(720);
        assertThat(end(second -> true, second -> new Activity(List.of(), 1, second * 100_000L)))
                .isEmpty();
    }

    @Test
    void aHealthCheckIsNoWork() {
        assertThat(end(second -> true, second -> new Activity(List.of(), second % 30 == 0 ? 40 : 0, 0)))
                .hasValue(120);
    }

    @Test
    void onlyErrorsCount() {
        assertThat(end(second -> second >= 300, second -> new Activity(List.of(), 0, 0)))
                .hasValue(420);
    }
}
