package dev.rota.coordinator.plan.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Situation;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class UpgradeInventoryTest {
    @Test
    void anUncoveredPlacePreventsOnlyTheRollbackOfAnUpgradeWithAPhaseRestore() {
        Plan plan = Situation.of("nextcloud", "30.0.1", "30.0.2", "n1")
                .plan()
                .withBasis(new TreeMap<>(Map.of("the places of the data", "uncovered|/srv/uploads|")));

        assertThat(plan.nodesWith(Phase.RESTORE)).isNotEmpty();
        assertThat(DataInventory.atRisk(plan, Optional.empty(), Set.of())).isEmpty();
        assertThat(DataInventory.preventingRollback(plan, Set.of())).hasSize(1);
    }
}
