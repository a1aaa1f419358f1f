package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.wire.operator.v1.Batch;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A full stop returns its first node to service before the stable time, which is 20 seconds here. */
class EarlyReturnTest {
    private static final String SHRINK = "full-stop long-waits restore join shrink";
    private static final String STOP_ALL = "full-stop long-waits restore migrate shared";
    private static final String WATCHING = "up; until undrain; sleep 8";

    private static List<String> serving(Scripted s) {
        return s.world().shop().servers().stream()
                .filter(server -> server.running > 0 && !server.drained)
                .map(server -> server.name)
                .toList();
    }

    private static List<String> watches(Scripted s) {
        return s.plan().getBatchesList().stream()
                .map(Batch::getTitle)
                .filter(title -> title.startsWith("watch"))
                .toList();
    }

    private static String hold(Scripted s) {
        return ((RolloutStatus.Held) s.world().active().orElseThrow().status()).code();
    }

    @ParameterizedTest
    @ValueSource(strings = {SHRINK, STOP_ALL})
    void theFirstNodeServesAloneDuringItsWatch(String traits) {
        after(traits, WATCHING, s -> {
            assertThat(serving(s)).containsExactly("n3");
            assertThat(s.world().shop().servers())
                    .filteredOn(server -> server.running > 0)
                    .hasSize(1);
            assertThat(watches(s)).hasSize(2);
            s.run("settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {SHRINK, STOP_ALL})
    void theOptionKeepsItDrained(String traits) {
        after(traits, "up --watch-drained; until-health-gate; sleep 15", s -> {
            assertThat(serving(s)).isEmpty();
            assertThat(watches(s)).isEmpty();
            s.run("settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {SHRINK, STOP_ALL})
    void aRollbackAfterAFailedWatchAnnouncesTheLossAndKeepsTheReplacedData(String traits) {
        after(traits, WATCHING + "; crash n3; settle", s -> {
            assertThat(hold(s)).isEqualTo("NODE_UNHEALTHY");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 0);
            assertThat(s.output("rota rollback shop")).endsWith("[DATA_LOST]");
            s.run("rota rollback shop --accept-loss");
            assertThat(s.plan().getReplacedData()).contains("14 days");
            assertThat(watches(s)).hasSize(2);
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1 && !server.drained);
        });
    }

    @Test
    void aRollbackDoesNotMissWhatWasAddedAfterTheBackup() {
        after(SHRINK + " census", "up; until stop", s -> {
            s.world().census().set("all", "account latecomer");
            s.run("until undrain", "sleep 8", "crash n3", "settle");
            s.world().census().set("all");
            s.run("rota rollback shop --accept-loss");
            assertThat(s.rollouts()).endsWith("shop-2 succeeded");
        });
    }

    @Test
    void continuingTheLastWatchAnnouncesNoOutage() {
        after(STOP_ALL, WATCHING + "; until undrain; sleep 8; fail-smoke n1; settle", s -> {
            assertThat(serving(s)).hasSize(3);
            assertThat(s.session().advice().getRemediesList())
                    .filteredOn(remedy -> remedy.getName().equals("retry"))
                    .singleElement()
                    .extracting(remedy -> remedy.getDowntime())
                    .isEqualTo("none");
        });
    }

    @Test
    void aFailingSmokeTestKeepsTheFirstNodeDrainedUntilItIsSkipped() {
        after(SHRINK, "up; until start; fail-smoke n3; settle", s -> {
            assertThat(hold(s)).isEqualTo("SMOKE_FAILED");
            assertThat(serving(s)).isEmpty();
            s.run("rota rollouts skip shop", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void testsThatNeedAServingNodeRunBeforeTheOthersStart() {
        after(STOP_ALL, "up; until start; fail-smoke n3; settle", s -> {
            assertThat(hold(s)).isEqualTo("SMOKE_FAILED");
            assertThat(serving(s)).containsExactly("n3");
            s.run("mend-smoke n3", "rota rollouts retry shop", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @ParameterizedTest
    @CsvSource({"rota rollouts abort shop", "rota rollouts pause shop", "leader killed", "outage 30"})
    void anInterruptedWatchLeavesNoNodeStopped(String line) {
        after(
                SHRINK + " three-coordinators",
                WATCHING + "; " + line + "; settle",
                s -> assertThat(serving(s)).containsExactly("n1", "n2", "n3"));
    }
}
