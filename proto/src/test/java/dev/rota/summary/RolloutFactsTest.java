package dev.rota.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.Rollout;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutFactsTest {
    @Test
    void aBackupFailsWhereAnUpgradeIsRolledBack() {
        Rollout upgrade = failedOnN2("upgrade");
        assertThat(RolloutFacts.state(upgrade)).isEqualTo("rolled-back");
        assertThat(nodeStates(upgrade)).containsExactly("not reached", "rolled back", "not reached");
        assertThat(facts(upgrade))
                .containsExactly("rollback: n2 rolled back to 1.1, by policy at noon", "cause: disk full");

        Rollout backup = failedOnN2("backup");
        assertThat(RolloutFacts.state(backup)).isEqualTo("failed");
        assertThat(nodeStates(backup)).containsExactly("incomplete", "failed", "not reached");
        assertThat(facts(backup)).containsExactly("failed: on n2 at noon", "cause: disk full");
    }

    @Test
    void aReloadReturnsToModulesAndNotToARelease() {
        assertThat(facts(failedOnN2("reload")))
                .contains("rollback: n2 rolled back to the previous modules, by policy at noon");
    }

    private static Rollout failedOnN2(String operation) {
        Rollout.Builder rollout = Rollout.newBuilder().setOperation(operation).setState("rolled-back");
        rollout.getEndedAtBuilder().setSeconds(1);
        rollout.getRollbackBuilder().addNodes("n2").setTo("1.1").setBy("policy").setWhy("disk full");
        rollout.addNodesBuilder().setState("waiting").addStepsBuilder().setPhase("backup");
        rollout.addNodesBuilder().setState("rolled back");
        rollout.addNodesBuilder().setState("waiting");
        return rollout.build();
    }

    private static List<String> nodeStates(Rollout rollout) {
        return rollout.getNodesList().stream()
                .map(node -> RolloutFacts.state(rollout, node))
                .toList();
    }

    private static List<String> facts(Rollout rollout) {
        return RolloutFacts.course(rollout, at -> "noon").facts().stream()
                .map(fact -> fact.name() + ": " + fact.value())
                .toList();
    }
}
