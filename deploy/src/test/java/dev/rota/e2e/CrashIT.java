package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs {@code deploy/crash.sh}. */
@Isolated("a cluster under load saturates two cores")
class CrashIT {
    private static final String INTACT = "violated=0 lostWrites=0 coordinatorsAsked=3";

    @Test
    @Tag("soak")
    void coordinatorsAndAnAgentAreKilled(@TempDir Path directory) throws IOException, InterruptedException {
        Scripts.check(
                directory, "crash.sh --only leave/leader --only install/all --only join/agent", 0, INTACT + " cells=3");
    }

    @Test
    @Tag("engine")
    void theRepresentativeCells(@TempDir Path directory) throws IOException, InterruptedException {
        Scripts.check(directory, "crash.sh --quick", 0, INTACT);
    }

    @Test
    @Tag("engine")
    void allJournalsAreKilledTenTimes(@TempDir Path directory) throws IOException, InterruptedException {
        assertThat(Scripts.run(directory, 0, "exec deploy/crash.sh --journals 10"))
                .contains("all killed 10 times", "none lost");
    }
}
