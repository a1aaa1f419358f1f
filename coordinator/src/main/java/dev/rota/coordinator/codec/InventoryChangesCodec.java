package dev.rota.coordinator.codec;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.inventory.InventoryChanges;
import dev.rota.coordinator.domain.inventory.InventoryChanges.Placement;
import dev.rota.coordinator.domain.inventory.InventoryChanges.Replacement;
import dev.rota.wire.journal.inventory.v1.InventoryChangeRecord;
import dev.rota.wire.journal.inventory.v1.PlacementRecord;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and applies the difference between two sets of run-time changes to the inventory. */
final class InventoryChangesCodec {
    private InventoryChangesCodec() {}

    static InventoryChangeRecord diff(InventoryChanges before, InventoryChanges after) {
        InventoryChangeRecord.Builder b = InventoryChangeRecord.newBuilder();
        Deltas.diff(before.added(), after.added(), b::addNoLongerAdded)
                .forEach((node, p) -> b.addAddedBuilder()
                        .setNode(node)
                        .setCluster(p.cluster())
                        .setRecipe(p.recipe())
                        .setZone(p.zone())
                        .setSlot(p.slot())
                        .setSequence(p.sequence())
                        .setRole(p.role())
                        .setHost(p.host()));
        Deltas.diff(before.removed(), after.removed(), b::addNoLongerRemoved)
                .forEach((node, at) -> b.addRemovedBuilder().setNode(node).setAtUs(TimeCodec.micros(at)));
        Deltas.diff(before.replaced(), after.replaced(), b::addNoLongerReplaced)
                .forEach((node, r) -> b.addReplacedBuilder()
                        .setNode(node)
                        .setAtUs(TimeCodec.micros(r.at()))
                        .addAllRetiredInstances(r.retired()));
        return b.build();
    }

    static InventoryChanges apply(InventoryChanges before, InventoryChangeRecord change) {
        Map<String, Placement> added = new TreeMap<>();
        for (PlacementRecord p : change.getAddedList()) {
            added.put(
                    p.getNode(),
                    new Placement(
                            p.getCluster(),
                            p.getRecipe(),
                            p.getZone(),
                            p.getSlot(),
                            p.getSequence(),
                            p.getRole(),
                            p.getHost()));
        }
        Map<String, Instant> removed = new TreeMap<>();
        change.getRemovedList().forEach(r -> removed.put(r.getNode(), TimeCodec.instant(r.getAtUs())));
        Map<String, Replacement> replaced = new TreeMap<>();
        change.getReplacedList()
                .forEach(r -> replaced.put(
                        r.getNode(), new Replacement(TimeCodec.instant(r.getAtUs()), r.getRetiredInstancesList())));
        return new InventoryChanges(
                Deltas.apply(before.added(), added, change.getNoLongerAddedList()),
                Deltas.apply(before.removed(), removed, change.getNoLongerRemovedList()),
                Deltas.apply(before.replaced(), replaced, change.getNoLongerReplacedList()));
    }
}
