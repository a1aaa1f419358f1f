package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node that a full-stop rollback tries first, together with other features. */
class RollbackTrialTest {
    private static final String ROLLBACK = "rota plan shop --rollback-of shop-1 --mode full-stop --apply\n";
    private static final String ADVICE = "rota rollback shop --accept-loss";
    private static final String RECOVERY = "rota plan shop --rollback-of shop-1 --from-backups --accept-loss";

    /** Upgrades, runs the lines and returns the trace. */
    private static String afterAnUpgrade(String options, String lines) {
        Session.Result result = Session.replay(Sequence.parse("seed 1 product downgrade restore three-coordinators\n"
                + "rota plan shop --to 2.0 " + options + " --apply\nsettle\n" + lines));
        String trace = String.join("\n", result.trace());
        assertThat(result.detail()).as(trace).isEmpty();
        return trace;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rota rollouts pause shop\nsettle\nrota rollouts resume shop", "leader killed", "outage 50"})
    void theRollbackContinuesAfterAnInterruptedTrial(String interruption) {
        assertThat(afterAnUpgrade("", ROLLBACK + "until install\n" + interruption + "\nsettle"))
                .contains("try the rollback on n3", "shop-2 ends as succeeded");
    }

    @Test
    void aNodeThatWasExcludedFromTheUpgradeIsNotTheTrialNode() {
        assertThat(afterAnUpgrade("--exclude n3", ROLLBACK + "settle"))
                .contains("try the rollback on n2", "shop-2 ends as succeeded");
    }

    @Test
    void aSmokeFailureOfTheTrialSurvivesAFailover() {
        String trace = afterAnUpgrade(
                "", "break-on-start n3\n" + ROLLBACK + "until undrain\nleader killed\nsettle\nrota why shop\nsleep 1");

        assertThat(trace.substring(trace.indexOf(ROLLBACK), trace.indexOf("# sleep 1")))
                .contains("n3 fails the smoke test", ADVICE)
                .doesNotContain("shop-2/n1.drain", "shop-2/n2.drain");
    }

    @Test
    void aReleaseThatDoesNotStartLeadsToTheBackupsAndNotToARepair() {
        String trace = afterAnUpgrade("", "fail start FAILS_BEFORE_EFFECT\n" + ROLLBACK + """
                settle
                rota why shop
                rota rollouts abort shop
                settle
                rota doctor
                sleep 1
                """);
        int abort = trace.indexOf("$ rota rollouts abort");

        assertThat(trace.substring(0, abort)).contains(ADVICE);
        assertThat(trace.substring(abort, trace.indexOf("# sleep 1")))
                .contains("has failed on n3, perhaps because 1.0", "rota recover shop --choose finish")
                .doesNotContain("--fix");
    }

    @Test
    void aRehearsalAfterTheUpgradeMakesASavedRollbackStale() {
        String trace = afterAnUpgrade("--nodes n1", """
                rota plan shop --to 2.0
                rehearsals rewrite
                rota rehearse PLAN
                rota plan shop --rollback-of shop-1
                sleep 30
                rota apply PLAN
                """);

        assertThat(trace).contains("needs the backup", "[STALE_PLAN]").doesNotContain("shop-2/");
    }

    @Test
    void theDoctorReportsANodeThatIsDownWhileAGateKeepsTheTurnWaiting() {
        String trace = afterAnUpgrade(
                "", "rota restart shop --apply\nuntil undrain\nsicken n3\nsleep 12\nrota doctor\nsleep 1");

        assertThat(trace.substring(trace.indexOf("$ rota doctor"), trace.lastIndexOf("# sleep 1\n")))
                .contains("n3 is not serving")
                .doesNotContain("is held");
    }

    @Test
    void theDoctorRepeatsARestoreThatWasAborted() {
        String trace = afterAnUpgrade(
                "",
                "fail install FAILS_AFTER_EFFECT\n" + RECOVERY
                        + " --apply\nsettle\nrota rollouts abort shop\nsettle\nrota doctor\nsleep 1");

        assertThat(trace.substring(trace.indexOf("$ rota doctor"), trace.indexOf("# sleep 1")))
                .contains("shop-2 did not finish restoring the backups", "rota recover shop --choose restart");
    }
}
