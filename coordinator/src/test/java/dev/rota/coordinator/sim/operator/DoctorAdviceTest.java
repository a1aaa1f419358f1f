package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The doctor's commands work on clusters that were changed manually. */
class DoctorAdviceTest {
    @ParameterizedTest
    @CsvSource({"FINALIZE, --to 3.0 --nodes n1", "HOPS, --to 2.0 --nodes n1", "FULL_STOP, --to 3.0 --mode full-stop"})
    void threeVersionsReturnToOne(Trait trait, String options) {
        Scripted.run(EnumSet.of(trait), s -> {
            for (int release = 2; release <= 3; release++) {
                Server server = s.world().shop().server("n" + release).orElseThrow();
                server.installed = release;
                server.running = release;
                server.store.version = release;
            }
            s.world().changedOutside();
            s.run("sleep 25", "rota nodes accept shop");
            String command = "rota upgrade shop " + options;
            assertThat(s.output("rota doctor")).contains("'" + command + "'");
            assertThat(s.output("rota upgrade shop --to 2.0")).contains("'" + command + "'", "[MIXED_VERSIONS]");

            s.run(command + " --apply", "settle");
            if (trait != Trait.FULL_STOP) {
                s.run("rota upgrade shop --to 3.0 --apply", "settle");
            }

            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 3);
            assertThat(s.output("rota doctor")).doesNotContain("rota upgrade");
        });
    }

    @Test
    void aStoppedSingleNodeIsRestartedWithoutAcceptingAnOutage() {
        Scripted.run(EnumSet.of(Trait.COMPOSE, Trait.FULL_STOP), s -> {
            assertThat(s.output("rota restart shop --nodes n1")).contains("[OUTAGE]");
            s.run("crash n1", "sleep 10", "rota restart shop --nodes n1 --apply", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void aNeighboursPauseBlocksOnlyTheRestartOfRunningNodes() {
        Scripted.run(EnumSet.of(Trait.SHARED_HOSTS), s -> {
            s.run("rota plan shop --to 2.0 --canary 1 --pause-after-canary --apply", "settle");
            assertThat(s.output("rota restart depot --nodes s1 --apply")).contains("[CLUSTER_BUSY]");
            s.run("crash-neighbour s1", "sleep 10", "rota restart depot --nodes s1 --apply", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 paused", "depot-2 succeeded");
        });
    }
}
