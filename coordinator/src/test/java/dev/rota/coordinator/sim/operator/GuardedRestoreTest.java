package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.data.RecordedBackup;
import dev.rota.coordinator.domain.plan.RestorePolicy;
import dev.rota.coordinator.explain.HoldAnswers;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Safety rules 29 and 30: a restore keeps what it replaces, and is checked before the first stop. */
class GuardedRestoreTest {
    private static final String UPGRADE = "rota plan shop --to 2.0 --apply";
    private static final String ROLLBACK = "rota plan shop --rollback-of shop-1 --accept-loss";
    private static final Set<Trait> MOVES = EnumSet.of(Trait.RESTORE);
    private static final Set<Trait> OVERWRITES = EnumSet.of(Trait.RESTORE, Trait.OVERWRITES);

    @ParameterizedTest
    @ValueSource(strings = {ROLLBACK, ROLLBACK + " --dry-run", ROLLBACK + " --from-backups"})
    void noPlanNamesADeletedBackup(String command) {
        Scripted.run(MOVES, s -> {
            s.run(UPGRADE, "settle", "lose-backups n2");
            assertThat(s.output(command)).contains("[NO_BACKUP]", "shop-1.1", "n2");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackBacksUpDuringItsOutageOnlyIfItsRestoreOverwrites(boolean overwrites) {
        Set<Trait> traits = EnumSet.of(Trait.STOPPED_BACKUP, Trait.FULL_STOP);
        traits.addAll(overwrites ? OVERWRITES : MOVES);
        Scripted.run(traits, s -> {
            s.run(UPGRADE, "settle", ROLLBACK + " --apply", "settle");
            assertThat(s.batches("restore")).isNotEmpty();
            assertThat(s.batches("backup")).hasSize(overwrites ? 1 : 0);
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded", "shop-2 succeeded");
        });
    }

    @Test
    void aBackupThatWasFoundDamagedIsNotPlannedAgain() {
        Scripted.run(MOVES, s -> {
            s.run(
                    UPGRADE,
                    "settle",
                    "damage-backups n2",
                    ROLLBACK + " --apply",
                    "settle",
                    "rota rollouts abort shop",
                    "settle");
            assertThat(s.output(ROLLBACK)).contains("[NO_BACKUP]", "n2");
            s.run("heal", ROLLBACK);
        });
    }

    @Test
    void aBackupThatIsDeletedAfterPlanningMakesThePlanStale() {
        Scripted.run(MOVES, s -> {
            s.run(UPGRADE, "settle", ROLLBACK, "lose-backups n2");
            assertThat(s.output("rota apply PLAN")).contains("[STALE_PLAN]", "shop-1.1");
        });
    }

    @Test
    void aBackupThatIsDeletedDuringAPauseStopsNoNode() {
        Scripted.run(MOVES, s -> {
            s.run(UPGRADE, "settle", ROLLBACK + " --apply", "until check", "rota rollouts pause shop", "settle");
            s.run("lose-backups n2");
            s.output("rota rollouts resume shop");
            s.run("settle");
            assertThat(rollout(s, "shop-2").untouched()).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --from-backups"})
    void aNodeThatHasItsOldDataNeedsNoBackup(String option) {
        Scripted.run(MOVES, s -> {
            s.run(UPGRADE, "settle", "lose-backups n1");
            Server reverted = s.world().shop().server("n1").orElseThrow();
            reverted.installed = 1;
            reverted.running = 1;

            s.run("sleep 60");
            String accept = "rota nodes accept n1 --restored --reason";
            assertThat(s.output(ROLLBACK + option)).contains("[NO_BACKUP]", accept);

            s.run(accept + " snapshot", ROLLBACK + option + " --apply", "settle");

            assertThat(phases(s, "shop-2", "n1")).doesNotContain(Phase.RESTORE);
            assertThat(s.rollouts()).contains("shop-2 succeeded");
        });
    }

    @Test
    void aJoiningClusterUsesAnotherNodesBackupOfAFullStop() {
        Scripted.run(EnumSet.of(Trait.RESTORE, Trait.JOIN, Trait.FULL_STOP), s -> {
            s.run(UPGRADE, "settle", ROLLBACK);
            String holder = s.batches("restore").get(0);
            s.run("lose-backups " + holder, ROLLBACK + " --apply", "settle");
            assertThat(s.batches("restore")).hasSize(1).doesNotContain(holder);
            assertThat(s.rollouts()).contains("shop-2 succeeded");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n3"})
    void everyBackupIsReadBeforeTheFirstStopAlthoughANodeIsDown(String damaged) {
        for (Set<Trait> traits : List.of(MOVES, EnumSet.of(Trait.RESTORE))) {
            Scripted.run(traits, s -> {
                s.run(UPGRADE, "settle", "crash n3", "damage-backups " + damaged);
                s.run(ROLLBACK + " --from-backups --apply", "settle");
                assertThat(hold(s, "shop-2").node()).isEqualTo(damaged);
                assertThat(rollout(s, "shop-2").untouched()).isTrue();
            });
        }
    }

    @Test
    void aNodeIsNotStoppedForABackupThatItCannotRead() {
        Scripted.run(MOVES, s -> {
            s.run("fail start FAILS_AFTER_EFFECT", UPGRADE, "settle", "damage-backups n1");
            s.run("rota rollouts rollback shop", "settle");
            assertThat(hold(s, "shop-1").phase()).isEqualTo(Phase.CHECK);
            assertThat(s.world().shop().server("n1").orElseThrow().running).isEqualTo(2);
        });
    }

    @Test
    void anAutomaticRollbackBacksUpWhatTheRecipeWouldOverwrite() {
        Scripted.run(EnumSet.of(Trait.RESTORE, Trait.OVERWRITES, Trait.THREE_COORDINATORS), s -> {
            s.run("fail start FAILS_AFTER_EFFECT", UPGRADE + " --on-failure rollback-node");
            assertThat(s.plan().getReplacedData()).contains("14 days");
            s.run("until check", "leader killed", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
            assertThat(phases(s, "shop-1", "n1"))
                    .containsSubsequence(Phase.START, Phase.CHECK, Phase.BACKUP, Phase.STOP, Phase.RESTORE);
            assertThat(DataRecords.of(s.world().committed(), "shop").backups())
                    .extracting(RecordedBackup::release)
                    .hasToString("[1.0]");
        });
    }

    @Test
    void onlyTheOperatorGivesUpDataThatCannotBeBackedUp() {
        Scripted.run(OVERWRITES, s -> {
            s.run("fail start FAILS_BEFORE_EFFECT", UPGRADE + " --on-failure rollback-node", "settle");
            s.run("rota rollouts retry shop", "settle");
            assertThat(hold(s, "shop-1").phase()).isEqualTo(Phase.BACKUP);
            assertThat(HoldAnswers.of(rollout(s, "shop-1")))
                    .anyMatch(a -> a.name().equals("retry-no-backup"));

            s.run("rota rollouts retry shop --no-backup", "settle");

            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
        });
    }

    @Test
    void aPlannedRollbackHoldsForTheDataOfAStoppedNodeBeforeItStopsOthers() {
        Scripted.run(OVERWRITES, s -> {
            s.run(UPGRADE, "settle", "crash n3", ROLLBACK + " --from-backups --apply", "settle");
            assertThat(hold(s, "shop-2").node()).isEqualTo("n3");
            assertThat(rollout(s, "shop-2").untouched()).isTrue();

            s.run("rota rollouts retry shop --no-backup", "settle");

            assertThat(s.rollouts()).contains("shop-2 succeeded");
            assertThat(phases(s, "shop-2", "n1")).contains(Phase.BACKUP);
        });
    }

    @Test
    void aBackupThatDoesNotFitCanBeGivenUp() {
        Scripted.run(OVERWRITES, s -> {
            s.run("fail start FAILS_AFTER_EFFECT", UPGRADE, "settle");
            s.run("fail check FAILS_BEFORE_EFFECT", "rota rollouts rollback shop", "settle");
            assertThat(hold(s, "shop-1").phase()).isEqualTo(Phase.CHECK);
            s.run("rota rollouts retry shop --no-backup", "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
            assertThat(phases(s, "shop-1", "n1")).containsOnlyOnce(Phase.BACKUP, Phase.RESTORE);
        });
    }

    @Test
    void aRollbackWithoutABackupKeepsNothing() {
        Scripted.run(OVERWRITES, s -> {
            s.run("fail start FAILS_AFTER_EFFECT", UPGRADE, "settle");
            assertThat(HoldAnswers.of(rollout(s, "shop-1")))
                    .filteredOn(a -> a.name().equals("rollback"))
                    .singleElement()
                    .satisfies(a -> assertThat(a.effect()).contains("n1 loses", "14 days"));

            s.run("rota rollouts rollback shop --no-backup", "settle");

            assertThat(phases(s, "shop-1", "n1")).containsOnlyOnce(Phase.BACKUP, Phase.RESTORE);
            assertThat(rollout(s, "shop-1").restores("n1")).isEqualTo(RestorePolicy.DISCARD);
        });
    }

    @Test
    void theBackupOfAnUpgradeCannotBeGivenUp() {
        Scripted.run(OVERWRITES, s -> {
            s.run("fail backup FAILS_BEFORE_EFFECT", UPGRADE, "settle");
            assertThat(s.output("rota rollouts retry shop --no-backup")).contains("[NOT_NOW]");
        });
    }

    private static RolloutState rollout(Scripted s, String id) {
        return s.world().committed().rollout(id).orElseThrow();
    }

    private static RolloutStatus.Held hold(Scripted s, String id) {
        return (RolloutStatus.Held) rollout(s, id).status();
    }

    private static List<Phase> phases(Scripted s, String id, String node) {
        return rollout(s, id).historyOf(node).stream()
                .filter(step -> step.gate().isEmpty())
                .map(StepRecord::phase)
                .toList();
    }
}
