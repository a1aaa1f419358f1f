package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rota offers and demands only rollbacks that would change something. */
class RollbackAdviceTest {
    /** The trace of the lines, without the recovery that follows every sequence. */
    private static String run(String traits, String lines) {
        Session.Result result = Session.replay(Sequence.parse("seed 1 product " + traits + "\n" + lines + "\nsleep 1"));
        String trace = String.join("\n", result.trace());
        assertThat(result.detail()).as(trace).isEmpty();
        return trace.substring(0, trace.indexOf("# sleep 1"));
    }

    @Test
    void aFullStopIsAdvisedForANodeThatAnAbortLeftStoppedOutsideTheCluster() {
        assertThat(run("join downgrade", """
                fail start FAILS_BEFORE_EFFECT
                rota upgrade shop --to 2.0
                settle
                rota rollouts abort shop
                settle
                rota plan shop --rollback-of shop-1
                rota plan shop --rollback-of shop-1 --mode full-stop --apply
                settle"""))
                .containsSubsequence("in a full stop: 'rota rollback shop'", "shop-2 ends as succeeded");
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose full-stop stopped-backup restore", "migrate revert downgrade"})
    void anUpgradeThatRolledItselfBackDoesNotBlockTheRollbackOfAnEarlierOne(String traits) {
        assertThat(run(traits, """
                rota upgrade shop --to 2.0
                settle
                fail start FAILS_BEFORE_EFFECT
                rota upgrade shop --to 3.0 --on-failure rollback-node
                settle
                rota plan shop --rollback-of shop-1 --accept-loss --apply
                settle""")).contains("shop-2 ends as rolled-back", "shop-3 ends as succeeded");
    }

    /** The rollback shop-2 of shop-1, in which the operator skips the first node. */
    private static String rollbackWithASkip(String rollout) {
        return rollout + """

                settle
                fail backup FAILS_BEFORE_EFFECT
                rota plan shop --rollback-of shop-1 --apply
                settle
                rota rollouts skip shop
                settle
                """;
    }

    @ParameterizedTest
    @ValueSource(strings = {"rota upgrade shop --to 2.0", "rota upgrade shop --to 2.0 --exclude n3"})
    void aRollbackThatSkippedANodeCanBeFinished(String upgrade) {
        String trace = run("downgrade restore three-coordinators", rollbackWithASkip(upgrade) + """
                leader killed
                sleep 30
                rota plan shop --rollback-of shop-1 --apply
                settle""");

        assertThat(trace)
                .containsPattern("shop-2 ends as succeeded: .*runs 2")
                .containsPattern("shop-3 ends as succeeded: n1 runs 1.*n2 runs 1.*n3 runs 1")
                .doesNotContain("shop-3/n1.stop");
    }

    @Test
    void anUpgradeThatIsPartlyRolledBackBlocksTheRollbackOfAnEarlierOne() {
        assertThat(run("downgrade", """
                rota upgrade shop --to 2.0
                settle
                rota upgrade shop --to 3.0
                settle
                fail backup FAILS_BEFORE_EFFECT
                rota plan shop --rollback-of shop-2 --apply
                settle
                rota rollouts skip shop
                settle
                rota plan shop --rollback-of shop-1
                rota plan shop --rollback-of shop-2 --apply
                settle
                rota plan shop --rollback-of shop-1 --apply
                settle"""))
                .containsSubsequence(
                        "'rota rollback shop' [ROLLOUT_TOO_OLD]",
                        "shop-4 ends as succeeded",
                        "shop-5 ends as succeeded");
    }

    @Test
    void aFinishedRollbackIsNeitherUndoneNorRepeatedFromTheBackups() {
        assertThat(run("downgrade restore", """
                rota upgrade shop --to 2.0
                settle
                rota plan shop --rollback-of shop-1 --apply
                settle
                rota plan shop --rollback-of shop-1"""))
                .contains("rollout shop-1 has already been rolled back by shop-2")
                .doesNotContain("rota rollback");
    }

    @Test
    void aPatchThatBreaksAServingNodeOffersNoRollback() {
        assertThat(run("", "break-on-start n1\nrota patch shop --apply\nsettle\nrota why shop"))
                .contains("n1 fails the smoke test", "rota rollouts abort")
                .doesNotContain("rota rollouts rollback");
    }
}
