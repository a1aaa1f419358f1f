package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An abort during a backup, and a pause at a manual step. */
class EarlyControlTest {
    @ParameterizedTest
    @ValueSource(strings = {"downgrade", "join restore", "compose full-stop stopped-backup restore"})
    void anAbortDuringTheBackupInstallsNothing(String traits) {
        after(traits, "up; until backup; rota rollouts abort shop; settle", s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 aborted");
            assertThat(s.world().shop().allServe()).isTrue();
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1);
            assertThat(s.session().advice().getProblemsList()).isEmpty();
            s.run("rota upgrade shop --to 2.0");
        });
    }

    @Test
    void aPauseAtAManualStepTakesEffectAfterTheConfirmation() {
        after("manual", "up; settle; rota rollouts pause shop; rota rollouts confirm shop; settle", s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 paused");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1);
            s.run("rota rollouts resume shop", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void aPauseAtAManualStepCanBeWithdrawn() {
        after(
                "manual",
                "up; settle; rota rollouts pause shop; rota rollouts resume shop; rota rollouts confirm shop; settle",
                s -> assertThat(s.rollouts()).containsExactly("shop-1 succeeded"));
    }
}
