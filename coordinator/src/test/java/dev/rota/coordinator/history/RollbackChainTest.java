package dev.rota.coordinator.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.rollback.RestorePlanner;
import dev.rota.coordinator.plan.rollback.RollbackPlanner;
import dev.rota.coordinator.plan.rollback.SavedBackup;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Ways back that are given up, of an upgrade r1 from 1.0 to 2.10. */
class RollbackChainTest {
    private static final String BACKUPS = """
              backup:
                stopped: true
                do: [{archive: {paths: [/srv/desk], to: '${backup.dir}/backup.tar.gz'}}]
            rollback:
              restore:
                do: [{restore: {from: '${backup.dir}/backup.tar.gz', to: /srv}}]
            """;

    private Drive drive = Drive.of(desk("1.0", "2.10").mode(Mode.FULL_STOP));

    private static Situation desk(String from, String to) {
        return Situation.of("desk", from, to, "n1", "n2")
                .recipeText(t -> t + BACKUPS)
                .catalogue(from);
    }

    private static Situation stoppedWith(String version) {
        return desk("2.10", "1.0")
                .stopped("n1")
                .stopped("n2")
                .installed("n1", version)
                .installed("n2", version);
    }

    private void giveUpIn(Phase phase) {
        drive.untilWorking("n2", phase).answer("n2", Outcome.FAILED).control(Control.ABORT);
    }

    private void finish() {
        drive.until(r -> r.status() instanceof RolloutStatus.Succeeded);
    }

    private PlanResult back(String rollout, Situation now) {
        return RollbackPlanner.plan(
                now.inputs(),
                now.request(),
                RolloutHistory.of(drive.state(), drive.state().rollout(rollout).orElseThrow()),
                new DataLossPolicy(true, false));
    }

    private Plan rollBack(String id, String rollout, Situation now) {
        PlanResult result = back(rollout, now);
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        Plan plan = PlanCodec.address(Plans.at(((PlanResult.Planned) result).plan(), drive.now()));
        drive.next(id, plan);
        return plan;
    }

    private void assertRefused(String rollout, Situation now, String code) {
        assertThat(back(rollout, now))
                .isInstanceOfSatisfying(
                        PlanResult.Refused.class, r -> assertThat(r.code()).isEqualTo(code));
    }

    @ParameterizedTest
    @EnumSource(names = {"INSTALL", "RESTORE", "START"})
    void afterAFailedMigrationOnlyTheUpgradesBackupGoesIntoService(Phase phase) {
        giveUpIn(Phase.MIGRATE);
        rollBack("r2", "r1", stoppedWith("2.10"));
        giveUpIn(phase);
        assertRefused("r2", stoppedWith("1.0"), "DATA_HALF_CHANGED");

        Plan again = rollBack("r3", "r1", stoppedWith("1.0"));
        assertThat(again.hops().get(0).rollbackOf().orElseThrow().restored()).containsOnlyKeys("n1", "n2");
        finish();
        assertRefused("r1", desk("1.0", "2.10"), "ROLLOUT_TOO_OLD");
        assertRefused("r3", desk("1.0", "2.10"), "DATA_HALF_CHANGED");
        assertThat(RolloutHistory.saved(drive.state(), again.cluster(), "n1"))
                .extracting(SavedBackup::hop)
                .containsExactly("r1.1");
    }

    private void restore(String id) {
        Situation now = desk("2.10", "1.0");
        var saved = new SavedBackup(
                "r0", "r0.1", Version.parse("2.10"), new RollbackSource.Backup("5".repeat(64), Situation.T0, 1), "n1");
        PlanResult result = RestorePlanner.plan(
                now.inputs(),
                now.request(),
                new RestorePlanner.Restoring("n1", "", List.of(saved), Map.of()),
                new DataLossPolicy(true, false));
        assertThat(result).isInstanceOf(PlanResult.Planned.class);
        drive.next(id, PlanCodec.address(Plans.at(((PlanResult.Planned) result).plan(), drive.now())));
    }

    @Test
    void aRestoreBlocksTheRollbackOnlyUntilOneHasSucceeded() {
        finish();
        restore("r2");
        drive.untilWorking("n1", Phase.RESTORE).answer("n1", Outcome.FAILED).control(Control.ABORT);
        assertRefused("r1", desk("2.10", "1.0"), "ROLLOUT_TOO_OLD");

        restore("r3");
        finish();
        assertThat(rollBack("r4", "r1", desk("2.10", "1.0")).to().text()).isEqualTo("1.0");
    }

    @Test
    void aRollbackIsNotCalledPossibleOnceItIsDoneOrSuperseded() {
        finish();
        assertThat(rollbackOf("r1")).startsWith("possible if the backups are intact");
        drive.next("r2", desk("2.10", "2.11").mode(Mode.FULL_STOP).plan());
        finish();
        assertThat(rollbackOf("r1")).startsWith("not possible now: rollout r2 of cluster chat ran after r1");
        rollBack("r3", "r2", desk("2.11", "2.10"));
        finish();
        assertThat(rollbackOf("r2")).isEqualTo("done by rollout r3");
    }

    @Test
    void aRollbackThatSkippedANodeIsNotCalledDone() {
        drive = Drive.of(
                Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3").catalogue("23.01"));
        finish();
        rollBack(
                "r2",
                "r1",
                Situation.of("shop", "23.04", "23.01", "n1", "n2", "n3").catalogue("23.04"));
        drive.untilWorking("n3", Phase.BACKUP).answer("n3", Outcome.FAILED).control(Control.SKIP);
        finish();

        assertThat(rollbackOf("r1"))
                .startsWith("possible without a restore; it is unproven that 23.01 can use the changed data");
    }

    @Test
    void rollingBackARollbackWarnsThatItInstallsTheRejectedRelease() {
        finish();
        assertThat(rollBack("r2", "r1", desk("2.10", "1.0")).evidence().warnings())
                .noneMatch(w -> w.contains("was rolled back from"));
        finish();

        assertThat(rollBack("r3", "r2", desk("1.0", "2.10").rolledBackFrom("2.10"))
                        .evidence()
                        .warnings())
                .anySatisfy(w -> assertThat(w).contains("installs 2.10", "was rolled back from", "freeze"));
    }

    private String rollbackOf(String id) {
        return RolloutHistory.outlook(drive.state(), drive.state().rollout(id).orElseThrow(), MissedHazards.NONE)
                .sentence();
    }

    @Test
    void afterAGoodUpgradeBothWaysStayOpen() {
        finish();
        rollBack("r2", "r1", desk("2.10", "1.0"));
        giveUpIn(Phase.RESTORE);
        rollBack("r3", "r2", stoppedWith("1.0"));
        giveUpIn(Phase.INSTALL);
        assertThat(back("r2", stoppedWith("1.0"))).isInstanceOf(PlanResult.Planned.class);
        rollBack("r4", "r1", stoppedWith("1.0"));
        finish();
    }

    @Test
    void whatAnOperatorHasMendedAndStartedIsWorthItsBackup() {
        giveUpIn(Phase.MIGRATE);
        rollBack("r2", "r1", desk("2.10", "1.0"));
        finish();
        assertThat(back("r2", desk("1.0", "2.10"))).isInstanceOf(PlanResult.Planned.class);
    }

    @Test
    void anInstallationThatBrokeOffIsRolledBackAlthoughTheFilesNameTheOldRelease() {
        giveUpIn(Phase.INSTALL);
        rollBack("r2", "r1", stoppedWith("1.0"));
        finish();
    }

    private void giveUpInTheSecondHop(UnaryOperator<String> recipe) {
        drive = Drive.of(desk("1.0", "3.100")
                .recipeText(t -> recipe.apply(t.replace("rule: direct", "rule: every-release")))
                .catalogue("2.10")
                .mode(Mode.FULL_STOP));
        drive.until(r -> r.hop().firstBatch() > 0);
        giveUpIn(Phase.INSTALL);
    }

    @Test
    void noReleaseServesBetweenALaterHopAndARestore() {
        giveUpInTheSecondHop(t -> t);
        assertThat(rollBack("r2", "r1", stoppedWith("2.10")).hops())
                .extracting(hop -> hop.from() + " > " + hop.to())
                .containsExactly("3.100 > 1.0");
        finish();
    }

    @Test
    void aHopThatWasWhollyRolledBackIsLeftOut() {
        UnaryOperator<String> keepsData = t -> t.replaceFirst("  migrate:\n.*\n.*\n", "") + "downgrade: true\n";
        giveUpInTheSecondHop(keepsData);
        assertThat(rollBack("r2", "r1", stoppedWith("2.10").recipeText(keepsData))
                        .hops())
                .hasSize(2);
        drive.until(r -> r.hop().firstBatch() > 0);
        giveUpIn(Phase.INSTALL);
        assertThat(rollBack("r3", "r1", stoppedWith("1.0").recipeText(keepsData))
                        .hops())
                .extracting(hop -> hop.from() + " > " + hop.to())
                .containsExactly("2.10 > 1.0");
        finish();
    }
}
