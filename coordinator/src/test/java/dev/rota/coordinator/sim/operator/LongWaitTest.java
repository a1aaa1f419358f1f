package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every gate and wait ends, and shows its cause while it lasts. */
class LongWaitTest {
    private static final String UPGRADE = "rota upgrade shop --to 2.0";
    private static final String ABORT = "rota rollouts abort shop-1";
    private static final String ENDLESS_WAIT = "fail start TIMES_OUT_AFTER_EFFECT";

    private static void simulate(Consumer<Scripted> script, Trait... more) {
        Set<Trait> traits = EnumSet.of(Trait.LONG_WAITS, Trait.THREE_COORDINATORS, Trait.DOWNGRADE);
        traits.addAll(List.of(more));
        Scripted.run(traits, s -> {
            script.accept(s);
            s.run("heal", "sleep 600");
        });
    }

    private static RolloutState rollout(Scripted s) {
        return s.world().committed().rollout("shop-1").orElseThrow();
    }

    private static String state(Scripted s) {
        return rollout(s).status().label();
    }

    private static Explanation why(Scripted s) {
        ExplainRequest request = ExplainRequest.newBuilder().setSubject("shop").build();
        return Futures.unchecked(() -> new Client(s.world())
                .call("Explain", (to, id) -> to.api().status().explain(Client.ADMIN, request)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep 1", "leader killed", "outage 20"})
    void aFlappingProductFailsItsGate(String fault) {
        simulate(s -> {
            s.run("flap n1", UPGRADE + " --on-failure rollback-node", "until start", "sleep 50");
            assertThat(why(s).getLongWaits(0).getLogList()).containsExactly("log of n1");
            s.run(fault, "sleep 60");
            assertThat(rollout(s).rollbacks()).isEmpty();
            s.run("sleep 100");
            assertThat(state(s)).isEqualTo("rolled-back");
        });
    }

    @Test
    void aSlowStartWithOneRelapsePasses() {
        simulate(s -> {
            s.run(UPGRADE, "until start", "sleep 4", "mute n1", "sleep 112", "heal", "sleep 200");
            assertThat(state(s)).isEqualTo("succeeded");
        });
    }

    @Test
    void anExitFailsTheGateAtOnce() {
        simulate(s -> {
            s.run(UPGRADE + " --on-failure hold", "until start", "sleep 5", "crash n1", "sleep 8");
            assertThat(why(s).getCode()).isEqualTo("NODE_UNHEALTHY");
            assertThat(why(s).getEvidenceList()).contains("log: log of n1");
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {-3600, -15, 15, 3600})
    void aClockStepDoesNotChangeTheStableTime(int seconds) {
        simulate(s -> {
            s.run(UPGRADE, "until start", "sleep 6");
            s.world().stepClock(Duration.ofSeconds(seconds));
            s.run("sleep 12");
            assertThat(rollout(s).facts().verified()).isEmpty();
            s.run("sleep 8");
            assertThat(rollout(s).facts().verified()).containsExactly("n1");
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {-3600, 3600})
    void aClockStepDoesNotChangeADeadline(int seconds) {
        simulate(s -> {
            s.run(ENDLESS_WAIT, UPGRADE, "until start", "sleep 60", "stop-agent n1");
            s.world().stepClock(Duration.ofSeconds(seconds));
            s.run("sleep 5", "leader killed", "sleep 555");
            assertThat(state(s)).isEqualTo("running");
            s.run("sleep 20");
            assertThat(state(s)).isEqualTo("held");
        });
    }

    @Test
    void aLeaderWhoseClockIsBehindDoesNotWaitForIt() {
        simulate(s -> {
            s.run(UPGRADE, "until start", "sleep 6", "outage 5");
            s.world().stepClock(Duration.ofHours(-1));
            s.run("sleep 45");
            assertThat(rollout(s).facts().verified()).contains("n1");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "false,sleep 1",
        "false,stop-agent n1",
        "false,leader killed",
        "true,sleep 1",
        "true,stop-agent n1",
        "true,outage 10"
    })
    void anAbortEndsAWaitAndFreesTheAgent(boolean forced, String fault) {
        simulate(s -> {
            s.run(ENDLESS_WAIT, UPGRADE + " --on-failure rollback-node", "until start");
            s.run(ABORT + (forced ? " --force --reason stuck" : ""), fault, "sleep 40", "heal", "sleep 15");
            assertThat(state(s)).isEqualTo("aborted");
            assertThat(s.world().agent("n1").busy()).isFalse();
        });
    }

    @Test
    void anAbortLetsAParallelTurnFinish() {
        simulate(s -> {
            s.run(ENDLESS_WAIT, UPGRADE + " --max-unavailable 2", "until start", ABORT, "sleep 60");
            assertThat(state(s)).isEqualTo("aborted");
            assertThat(rollout(s).facts().outOfService()).hasSize(1);
        });
    }

    @Test
    void anAbortEndsTheWaitOfARollback() {
        simulate(s -> {
            s.run(UPGRADE + " --on-failure rollback-node", "until start", "sleep 5", ENDLESS_WAIT, "crash n1");
            s.run("until start", ABORT, "sleep 40");
            assertThat(state(s)).isEqualTo("aborted");
        });
    }

    @ParameterizedTest
    @CsvSource({"20,0", "40,1"})
    void anAbortEndsOnlyAGateThatKeepsFailing(int seconds, int leftOut) {
        simulate(s -> {
            s.run(UPGRADE, "until start", "sleep 4", "sicken n1", ABORT, "sleep " + seconds, "heal", "sleep 30");
            assertThat(state(s)).isEqualTo("aborted");
            assertThat(rollout(s).facts().outOfService()).hasSize(leftOut);
        });
    }

    @Test
    void aLongStepShowsTheLogAndALostQuorum() {
        simulate(
                s -> {
                    s.run(ENDLESS_WAIT, UPGRADE, "until start", "sleep 5", "sicken n1", "sleep 20");
                    assertThat(why(s).getLongWaitsList()).isEmpty();
                    s.run("sleep 10");
                    assertThat(why(s).getLongWaits(0).getLogList()).containsExactly("log of n1");
                    assertThat(why(s).getServiceDown()).isEmpty();
                    s.run("sicken n2", "sleep 25");
                    assertThat(why(s).getServiceDown()).contains("quorum", "n2");
                    s.run("sicken n3", "leader killed", "sleep 40");
                    assertThat(why(s).getServiceDown()).contains("no node");
                    assertThat(s.world().committed().requestOrder()).containsOnlyOnce("service-down/shop-1");
                    s.run("heal", "sleep 15");
                    assertThat(why(s).getServiceDown()).isEmpty();
                },
                Trait.QUORUM);
    }

    @Test
    void aFullStopIsNoOutage() {
        simulate(s -> {
            s.run("fail start TIMES_OUT_BEFORE_EFFECT", UPGRADE + " --mode full-stop", "until start", "sleep 60");
            assertThat(why(s).getServiceDown()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "leave", "join", "undrain"})
    void aClockStepInAGuardedStepBreaksNoRule(String phase) {
        simulate(
                s -> {
                    s.run(UPGRADE, "until " + phase);
                    s.world().stepClock(Duration.ofHours(1));
                    s.run("sleep 200");
                    assertThat(state(s)).isEqualTo("succeeded");
                },
                Trait.JOIN);
    }
}
