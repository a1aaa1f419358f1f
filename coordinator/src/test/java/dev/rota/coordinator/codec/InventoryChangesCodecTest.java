package dev.rota.coordinator.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Registry;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class InventoryChangesCodecTest {
    private static final Instant NOON = Instant.parse("2027-03-01T12:00:00Z");
    private static final InventoryChanges CHANGES = InventoryChanges.NONE
            .with(new Inventory.Node("n4", "b"), "chat", "sample", "n2")
            .withRemoved("n2", NOON)
            .with("n1", new InventoryChanges.Replacement(NOON, List.of("old", "older")));

    @Test
    void aSnapshotKeepsEveryChange() {
        CoordinatorState state = CoordinatorState.empty().with(Registry.EMPTY.withInventory(CHANGES));

        byte[] snapshot = SnapshotCodec.encode(state, FeatureLevel.PREVIOUS, 1);

        assertThat(SnapshotCodec.decode(snapshot).registry().inventory()).isEqualTo(CHANGES);
    }

    @Test
    void aDifferenceDropsEntries() {
        assertThat(InventoryChangesCodec.apply(CHANGES, InventoryChangesCodec.diff(CHANGES, InventoryChanges.NONE)))
                .isEqualTo(InventoryChanges.NONE);
    }
}
