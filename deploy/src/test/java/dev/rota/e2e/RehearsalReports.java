package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rota.demo.Installation;
import dev.rota.demo.Processes.Outcome;
import java.io.IOException;
import java.util.stream.Stream;

/** Runs {@code rota rehearse} and returns its report on one line. Skips the test on a host that cannot isolate a copy. */
final class RehearsalReports {
    private RehearsalReports() {}

    static String passed(Installation rota, String plan, String... options) throws IOException, InterruptedException {
        return report(rota, plan, StandinScene.DONE, options);
    }

    /** It passes, with a finding that contradicts the plan. */
    static String stale(Installation rota, String plan) throws IOException, InterruptedException {
        return report(rota, plan, StandinScene.REFUSED);
    }

    static String failed(Installation rota, String plan) throws IOException, InterruptedException {
        return report(rota, plan, StandinScene.ENDED_BADLY);
    }

    private static String report(Installation rota, String plan, int expected, String... options)
            throws IOException, InterruptedException {
        Outcome outcome = rota.rota(
                Stream.concat(Stream.of("rehearse", plan), Stream.of(options)).toArray(String[]::new));
        assumeFalse(outcome.output().contains("NO_ISOLATION"), outcome.output());
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(expected);
        return outcome.output().replaceAll("\\s+", " ");
    }
}
