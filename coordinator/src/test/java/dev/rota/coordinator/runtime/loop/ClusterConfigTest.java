package dev.rota.coordinator.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.fixture.Unmonitored;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ClusterConfigTest {
    /** Plans and scripts store their defaults in the journal, and operators cannot ask for this one. */
    @Test
    void theLosslessRollbackWaitsUntilEveryCoordinatorKnowsIt() {
        Inventory inventory = new Inventory(
                List.of(new Inventory.Cluster("wiki", "compose.wiki", List.of(new Inventory.Node("n1", "")))));
        AtomicInteger level = new AtomicInteger(FeatureLevel.KEPT_WRITES - 1);
        ClusterConfig config = new ClusterConfig(
                new ClusterConfig.Settings(inventory, Recipes.load(null), Unmonitored.monitoring()),
                () -> InventoryChanges.NONE,
                level::get);

        assertThat(config.defaults("wiki").onFailure()).isEmpty();
        level.incrementAndGet();
        assertThat(config.defaults("wiki").onFailure()).contains(FailurePolicy.Then.ROLLBACK_LOSSLESS);
    }
}
