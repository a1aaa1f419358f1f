package dev.rota.coordinator.rollout.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.rollback.RolloutSummary;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility;
import dev.rota.coordinator.plan.upgrade.RollbackFeasibility.Scope;
import dev.rota.coordinator.rollout.engine.NodeRollbackSteps;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import org.junit.jupiter.api.Test;

/** A recipe whose {@code downgrade} differs between updates and upgrades. */
class RollbackByHopTest {
    private static Situation hop(String from, String to) {
        return Situation.of("vault", from, to, "n1", "n2", "n3")
                .recipeText(t -> t.replace("downgrade: true", "downgrade: {update: true, upgrade: until-last-drain}"));
    }

    private static RolloutSummary aborted(Drive d) {
        d.control(Control.ABORT).until(r -> r.status().ended());
        return RolloutHistory.of(d.state(), d.rollout());
    }

    @Test
    void anUpdateCanAlwaysBeRolledBack() {
        Situation update = hop("1.0.1", "1.0.2");

        assertThat(RollbackFeasibility.afterEachBatch(update.plan())).containsOnly(Reversibility.REVERSIBLE);
        assertThat(RollbackFeasibility.afterEachBatch(
                        update.mode(Mode.FULL_STOP).plan()))
                .containsOnly(Reversibility.REVERSIBLE);
    }

    @Test
    void aDowngradeStaysWithinItsSeries() {
        assertThat(hop("1.0.2", "1.0.1").allowDowngrade().plan().hops()).hasSize(1);
        assertThat(hop("1.1", "1.0").allowDowngrade().refused().code()).isEqualTo("DOWNGRADE");
    }

    @Test
    void anUpgradeIsRolledBackWhileAnOldNodeServes() {
        Situation upgrade = hop("1.0", "1.1");
        Drive d = Drive.of(upgrade).untilWorking("n2", Phase.START).answer("n2", Outcome.FAILED);

        d.control(Control.ROLLBACK_ALL).until(r -> r.status().ended());

        assertThat(d.rollout().status()).isInstanceOf(RolloutStatus.RolledBack.class);
        assertThat(d.rollout().rollbacks()).containsOnlyKeys("n1", "n2");
        assertThat(RollbackFeasibility.afterEachBatch(upgrade.plan()))
                .containsExactly(Reversibility.REVERSIBLE, Reversibility.REVERSIBLE, Reversibility.IRREVERSIBLE);
        assertThat(upgrade.plan().hops().get(0).undo().toString()).contains("until the last node is drained");
    }

    @Test
    void theLastDrainEndsTheRollbackOfAnUpgradeAlthoughNothingIsInstalledYet() {
        Drive d = Drive.of(hop("1.0", "1.1")).untilWorking("n3", Phase.DRAIN).answer("n3", Outcome.FAILED);

        assertThat(NodeRollbackSteps.obstacle(d.rollout(), "n3").orElseThrow())
                .contains("the last one has been drained");
        assertThat(aborted(d).verdict().possible()).isFalse();
    }

    @Test
    void aFullStopCannotRollAnUpgradeBack() {
        RolloutSummary past = aborted(
                Drive.of(hop("1.0", "1.1")).untilWorking("n2", Phase.START).answer("n2", Outcome.FAILED));

        assertThat(past.verdict().possible()).isTrue();
        assertThat(past.verdict(past.hops().get(0), Scope.ALL_NODES).why()).contains("a full stop leaves none");
    }
}
