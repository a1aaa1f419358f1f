package dev.rota.coordinator.plan.rollback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Vault;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanResult;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rollback of an upgrade that left n4 on the old release, which reads the data only while versions are mixed. */
class MixedVersionsRollbackTest {
    private static final List<String> UPGRADED = List.of("n1", "n2", "n3");

    private final Drive drive =
            Drive.of(cluster().ask(Vault.excluding("n4"))).until(r -> r.status().ended());

    private static Situation cluster() {
        return Vault.of(4)
                .recipeText(t -> t.replace("downgrade: true", "downgrade: while-mixed"))
                .catalogue("1.0");
    }

    private static Situation upgraded() {
        Situation s = cluster();
        UPGRADED.forEach(node -> s.runs(node, "1.1"));
        return s;
    }

    private static Situation voting(Situation s, String... voters) {
        s.inputs().observations().values().stream()
                .filter(o -> UPGRADED.contains(o.node()))
                .toList()
                .forEach(o -> s.see(o.node(), Vault.answering(o, "n1", "", voters)));
        return s;
    }

    private PlanResult rollback(Situation now) {
        return RollbackPlanner.plan(
                now.inputs(),
                now.request(),
                RolloutHistory.of(drive.state(), drive.rollout()),
                new DataLossPolicy(false, false));
    }

    private void assertRefused(Situation now) {
        assertThat(rollback(now)).isInstanceOfSatisfying(PlanResult.Refused.class, r -> {
            assertThat(r.code()).isEqualTo("NO_WAY_BACK");
            assertThat(r.sentence()).contains("only while a member keeps that release");
        });
    }

    @Test
    void isPlannedWhileTheOldNodeRuns() {
        assertThat(rollback(upgraded())).isInstanceOf(PlanResult.Planned.class);
    }

    @Test
    void isPlannedWhileTheStoppedOldNodeHasAVote() {
        assertThat(rollback(voting(upgraded().stopped("n4"), "n1", "n2", "n3", "n4")))
                .isInstanceOf(PlanResult.Planned.class);
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void isRefusedOnceTheProductHasRemovedTheOldNode(Mode mode) {
        assertRefused(voting(upgraded().mode(mode).stopped("n4"), "n1", "n2", "n3"));
    }

    @Test
    void isRefusedIfNothingShowsThatTheOldNodeIsAMember() {
        assertRefused(upgraded().stopped("n4"));
    }

    @Test
    void isRefusedAfterAManualUpgradeThatIsNotRecordedYet() {
        assertRefused(voting(upgraded().runs("n4", "1.1"), "n1", "n2", "n3", "n4"));
    }

    @Test
    void theHistoryStatesTheCondition() {
        assertThat(RolloutHistory.outlook(drive.state(), drive.rollout(), MissedHazards.NONE)
                        .sentence())
                .startsWith("possible without a restore, while a member keeps 1.0; it is unproven");
    }
}
