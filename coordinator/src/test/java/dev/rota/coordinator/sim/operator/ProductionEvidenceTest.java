package dev.rota.coordinator.sim.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.HopFailure;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What counts as evidence against a hop, what it prevents, and how it is set aside. */
class ProductionEvidenceTest {
    private static final String UPGRADE = "rota plan shop --to 2.0 --again retry";

    private static Set<Trait> product(Trait... more) {
        Set<Trait> traits = EnumSet.of(Trait.DOWNGRADE, Trait.RESTORE, Trait.TWO_NODES);
        traits.addAll(List.of(more));
        return traits;
    }

    private static List<HopFailure.Kind> evidence(Scripted s) {
        return s.world().committed().registry().hopFailures().stream()
                .map(HopFailure::kind)
                .toList();
    }

    @Test
    void theOnlyWorkingNodeStaysUntilTheBackupsAreRestored() {
        Scripted.run(product(Trait.BREAKS_OLD_NODES, Trait.SHARED, Trait.THREE_COORDINATORS), s -> {
            String restore = "rota plan shop --rollback-of shop-1 --from-backups --accept-loss";
            s.run(UPGRADE + " --on-failure rollback-node --apply", "settle", "outage 20", "sleep 30");
            assertThat(s.output("rota why shop").lines())
                    .contains("rota rollback shop --accept-loss", HopFailure.waiver("shop-1"))
                    .doesNotContain("rota rollouts rollback shop-1");
            assertThat(s.output("rota rollouts rollback shop")).contains("[NO_WAY_BACK]");

            s.run("rota rollouts abort shop", "settle", restore + " --apply", "settle");

            assertThat(s.rollouts()).containsExactly("shop-1 aborted", "shop-2 succeeded");
            assertThat(s.output(UPGRADE + " --mode soft")).contains("[SOFT_FORBIDDEN]", "dismiss-evidence shop-1");
        });
    }

    @Test
    void aWaiverAllowsTheRollbackAndADismissalAlsoASoftUpgrade() {
        Scripted.run(product(), s -> {
            s.run(UPGRADE + " --max-unavailable 1 --on-failure rollback-all");
            String saved = s.plan().getId();
            s.run("break-on-start n2", UPGRADE + " --apply", "settle");
            s.run(HopFailure.waiver("shop-1"), "rota rollouts rollback shop", "settle", "heal");
            assertThat(s.rollouts()).containsExactly("shop-1 rolled-back");
            assertThat(s.output("rota apply " + saved)).contains("[STALE_PLAN]", "shop-1");
            assertThat(s.output(UPGRADE + " --mode soft")).contains("[SOFT_FORBIDDEN]");

            s.run("rota rollouts dismiss-evidence shop-1 --reason disk", UPGRADE + " --mode soft");

            assertThat(s.output("rota rollouts dismiss-evidence shop-1 --reason disk"))
                    .contains("[NO_PROBLEM]");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"break-on-start", "sicken"})
    void aRetryThatPassesRemovesTheEvidence(String fault) {
        Scripted.run(EnumSet.of(Trait.DOWNGRADE), s -> {
            s.run(UPGRADE + " --apply", "until install", fault + " n2", fault + " n3", "settle");
            assertThat(evidence(s)).containsExactly(HopFailure.Kind.MIXED);
            s.run("heal", "rota rollouts retry shop", "settle");
            assertThat(evidence(s)).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop-agent n2", "power-off n2", "mute n2", "slow n2", "break-on-start n1"})
    void silenceOrAFailureOfTheNewNodeIsNoEvidence(String fault) {
        Scripted.run(product(), s -> {
            s.run(UPGRADE + " --apply", "until install", fault, "settle");
            assertThat(s.rollouts()).containsExactly("shop-1 held");
            assertThat(evidence(s)).isEmpty();
        });
    }

    @Test
    void anOldReleaseThatStartsOnARetryCanUseTheData() {
        Scripted.run(product(), s -> {
            s.run(
                    UPGRADE + " --apply",
                    "settle",
                    "fail start FAILS_BEFORE_EFFECT",
                    "rota plan shop --rollback-of shop-1 --apply",
                    "settle");
            assertThat(evidence(s)).containsExactly(HopFailure.Kind.DATA);
            s.run("rota rollouts retry shop", "settle");
            assertThat(evidence(s)).isEmpty();
        });
    }

    @Test
    void aCorrectedRecipeDecidesAlsoAfterItWasAdopted() {
        Scripted.run(product(Trait.REJECTS_NEWER_DATA), s -> {
            s.run("break-on-start n1", UPGRADE + " --apply", "settle", "config corrected-recipe", "sleep 10");
            assertThat(s.output("rota rollouts rollback shop")).contains("[NO_WAY_BACK]");
            s.run("rota rollouts adopt-recipe shop", "settle");
            assertThat(s.output("rota rollouts rollback shop")).contains("[NO_WAY_BACK]");
            s.run("rota rollouts abort shop", "settle", "heal", "rota plan shop --rollback-of shop-1 --accept-loss");
            assertThat(s.batches("restore")).containsExactly("n1");
        });
    }

    private static void learnHazardInFirstTurn(Scripted s) {
        s.run("rota upgrade shop --to 3.0", "until install", "rota rollouts pause shop", "settle");
        s.run("config hazard", "sleep 10", "rota rollouts adopt-recipe shop", "rota rollouts resume shop", "settle");
    }

    @Test
    void aLaterHopDoesNotBeginSoftlyOnceItsHazardIsKnown() {
        Scripted.run(product(Trait.HOPS), s -> {
            learnHazardInFirstTurn(s);
            s.run("sleep 60");
            assertThat(s.world().shop().servers()).allMatch(server -> server.running == 2 && !server.drained);
            assertThat(s.world().active().orElseThrow().status())
                    .isInstanceOfSatisfying(
                            RolloutStatus.WaitingForCalendar.class,
                            waiting -> assertThat(waiting.sentence()).contains("3.0 changes the record of carts"));

            s.run("rota rollouts abort shop", "settle", "rota upgrade shop --to 3.0", "settle");

            assertThat(s.rollouts()).containsExactly("shop-1 aborted", "shop-2 succeeded");
            assertThat(s.world().committed().inOrder().get(1).plan().mode()).isEqualTo(Mode.FULL_STOP);
        });
    }

    @Test
    void aHopThatHasPassedItsHazardIsFinished() {
        Scripted.run(product(), s -> {
            learnHazardInFirstTurn(s);
            assertThat(s.rollouts()).containsExactly("shop-1 succeeded");
        });
    }

    @Test
    void aRolloutThatRestoredItsBackupNeedsNoRollback() {
        Scripted.run(EnumSet.of(Trait.COMPOSE, Trait.FULL_STOP, Trait.STOPPED_BACKUP, Trait.RESTORE), s -> {
            s.run("fail start FAILS_AFTER_EFFECT", UPGRADE + " --on-failure rollback-node --apply", "settle");
            CoordinatorState all = s.world().committed();
            assertThat(RolloutHistory.outlook(all, all.inOrder().get(0), MissedHazards.NONE)
                            .sentence())
                    .startsWith("not needed");
        });
    }
}
