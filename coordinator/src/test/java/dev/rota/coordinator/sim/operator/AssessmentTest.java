package dev.rota.coordinator.sim.operator;

import static dev.rota.coordinator.runtime.loop.Futures.unchecked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.web.view.Attention;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyProgress;
import dev.rota.wire.operator.v1.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One account of a cluster in all views, and remedies that the coordinator takes to their end. */
class AssessmentTest {
    private static final String HALF_UPGRADED = "up --nodes n1; settle";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        up --nodes n1; settle                                                                      | MIXED_VERSIONS
        up; until undrain; fail start FAILS_BEFORE_EFFECT; settle                                  | STEP_FAILED
        up; until undrain; fail start FAILS_BEFORE_EFFECT; settle; rota rollouts abort shop; settle | STOPPED
        """)
    void troubleIsOneCardAndEveryViewHasIt(String lines, String code) {
        RollbackCommandTest.after("downgrade restore", lines, s -> {
            assertThat(new ViewOracle(s.world(), s.session().client()).check()).contains(code);
            assertThat(Attention.of(status(s), List.of(), List.of())).hasSize(1);
        });
    }

    @Test
    void anAbortedRolloutNoLongerBlamesANodeThatWasRepaired() {
        String aborted = "up; until undrain; fail start FAILS_BEFORE_EFFECT; settle; rota rollouts abort shop; settle";
        RollbackCommandTest.after("downgrade restore", aborted, s -> {
            assertThat(s.output("rota why shop-1")).contains("out of service");
            s.run("rota recover shop --choose finish", "settle");
            assertThat(s.output("rota why shop-1")).doesNotContain("out of service", "two versions");
        });
    }

    @Test
    void aSoundClusterNeedsNoOperator() {
        RollbackCommandTest.after(
                "downgrade restore",
                "up; settle",
                s -> assertThat(new ViewOracle(s.world(), s.session().client()).check())
                        .isEmpty());
    }

    @Test
    void aRollbackOfSeveralRolloutsEndsWithoutItsClient() {
        RollbackCommandTest.after("downgrade restore", HALF_UPGRADED + "; up; settle", s -> {
            RemedyCommands remedies = s.session().commands().remedies();
            Remedy rollback = remedies.advice("shop").getRollbacks(0);
            assertThat(rollback.getPartial()).isTrue();

            RemedyProgress begun = unchecked(() -> remedies.take(rollback));
            s.run("settle");
            s.world().sleep(60_000);
            s.run("settle");

            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 1 && !server.drained);
            assertThat(unchecked(() -> remedies.follow(rollback, begun)).getState())
                    .isEqualTo(RemedyProgress.State.STATE_SUCCEEDED);
        });
    }

    @Test
    void aHeldPartStopsTheRemedy() {
        RollbackCommandTest.after(
                "downgrade restore", HALF_UPGRADED + "; up; settle; fail install FAILS_BEFORE_EFFECT", s -> {
                    RemedyCommands remedies = s.session().commands().remedies();
                    Remedy rollback = remedies.advice("shop").getRollbacks(0);

                    RemedyProgress ended = unchecked(() -> remedies.follow(rollback, remedies.take(rollback)));

                    assertThat(ended.getState()).isEqualTo(RemedyProgress.State.STATE_STOPPED);
                    assertThat(s.rollouts()).last().isEqualTo("shop-3 held");
                });
    }

    @Test
    void aRemedyWhoseTermsHaveChangedDoesNothing() {
        RollbackCommandTest.after("downgrade restore", HALF_UPGRADED, s -> {
            RemedyCommands remedies = s.session().commands().remedies();
            Remedy shown = remedies.advice("shop").getRollbacks(0);
            s.run("rota upgrade shop --to 2.0", "settle");
            List<String> rollouts = s.rollouts();

            assertThatThrownBy(() -> remedies.take(shown)).hasMessageContaining("has changed since this was shown");
            assertThat(s.rollouts()).isEqualTo(rollouts);
        });
    }

    private static Status status(Scripted s) {
        return unchecked(() -> s.session()
                .client()
                .call(
                        "GetStatus",
                        (to, id) -> to.api().status().getStatus(Client.ADMIN, GetStatusRequest.getDefaultInstance())));
    }
}
