package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.sim.operator.RollbackCommandTest.after;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.explain.RolloutDescriptions;
import dev.rota.summary.PlanSummary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** By default, a Compose application is rolled back only if that loses nothing. The stable time is 20 seconds here. */
class LosslessRollbackTest {
    private static final String COMPOSE = "compose full-stop stopped-backup restore long-waits ";
    private static final String CRASH_IN_GATE = "; until-health-gate; sleep 8; crash n1; settle";

    private static Server server(Scripted s) {
        return s.world().shop().server("n1").orElseThrow();
    }

    private static String notification(Scripted s) {
        return RolloutDescriptions.finished(s.world().committed().inOrder().get(0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                | fail start FAILS_AFTER_EFFECT; up; settle
            ''                | up --watch-drained; until-health-gate; sleep 8; crash n1; settle
            starts-open       | fail install FAILS_AFTER_EFFECT; up; settle
            external-database | fail install FAILS_AFTER_EFFECT; up; settle
            """)
    void aReleaseThatNoClientHasReachedIsRolledBack(String trait, String lines) {
        after((COMPOSE + trait).strip(), lines, s -> {
            assertThat(PlanSummary.failure(s.plan())).endsWith("if that loses nothing; otherwise hold");
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
            assertThat(server(s).running).isEqualTo(1);
            assertThat(s.world().shop().allServe()).isTrue();
            assertThat(notification(s)).doesNotContain("lost");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                | up; until-health-gate; sleep 8; crash n1; settle            | clients may have written to 2.0
            ''                | fail verify FAILS_AFTER_EFFECT; up; settle                  | clients may have written to 2.0
            ''                | fail undrain FAILS_AFTER_EFFECT; up --watch-drained; settle | clients may have written to 2.0
            starts-open       | fail start FAILS_AFTER_EFFECT; up; settle                   | clients may have written to 2.0
            external-database | fail start FAILS_AFTER_EFFECT; up; settle                   | the database at db.example.org
            """)
    void anyOtherFailureIsHeldUntilTheLossIsAccepted(String trait, String lines, String why) {
        after((COMPOSE + trait).strip(), lines, s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 held");
            assertThat(s.output("rota rollouts rollback shop")).contains(why).endsWith("[NO_WAY_BACK]");
            s.run("rota data accept shop the database at db.example.org");
            assertThat(s.output("rota rollback shop")).endsWith("[DATA_LOST]");
            s.run("rota rollback shop --accept-loss");
            assertThat(server(s).running).isEqualTo(1);
            assertThat(s.world().shop().allServe()).isTrue();
        });
    }

    @Test
    void theOldReleaseKeepsWhatItTookAfterAnOperatorStartedItAgain() {
        after(
                COMPOSE.strip(),
                "fail start FAILS_BEFORE_EFFECT; up --on-failure hold; settle; sleep 60; install n1 1.0; sleep 60",
                s -> {
                    assertThat(server(s).running).isEqualTo(1);

                    assertThat(s.output("rota rollback shop --accept-loss"))
                            .contains("rota recover shop")
                            .endsWith("[DATA_UNKNOWN]");

                    s.run("rota recover shop --choose data-shop-1.0 --reason checked", "rota rollback shop", "settle");

                    assertThat(server(s).replaced).isEmpty();
                    assertThat(s.world().shop().allServe()).isTrue();
                });
    }

    @Test
    void aChosenPolicyRollsBackAndStatesTheLoss() {
        after(COMPOSE.strip(), "up --on-failure rollback-node" + CRASH_IN_GATE, s -> {
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
            assertThat(notification(s)).contains("n1 lost what was written to it since");
        });
    }

    @ParameterizedTest
    @CsvSource({"fail verify FAILS_BEFORE_EFFECT; up", "fail undrain FAILS_BEFORE_EFFECT; up --watch-drained"})
    void theDoctorOpensWhatAnAbortHasLeftClosed(String lines) {
        after(COMPOSE.strip(), lines + "; settle; rota rollouts abort shop; settle", s -> {
            assertThat(server(s).drained).isTrue();
            s.run("rota doctor shop --fix", "settle");
            assertThat(s.world().shop().allServe()).isTrue();
            assertThat(server(s).running).isEqualTo(2);
        });
    }
}
