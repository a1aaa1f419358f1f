package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.codec.EntryCodec;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.Entry;

/** Hashes an inventory so that coordinators can compare their configurations. */
public final class InventoryDigest {
    private InventoryDigest() {}

    /** The SHA-256 of the clusters as a record of format 1, which the previous release hashes too. */
    public static String of(Inventory inventory) {
        return Digest.sha256(EntryCodec.record(new Entry.InventoryDeclared(inventory)).toBuilder()
                .setFormat(1)
                .build()
                .toByteArray());
    }
}
