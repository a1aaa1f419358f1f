package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.sim.Breach;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Safety rule 43: an acknowledged write leaves the service only if the new release took it and a person agreed to lose it. */
final class WriteOracle {
    static final String UNACCEPTED = "acknowledged writes are lost without --accept-loss";
    static final String OF_OLD_RELEASE = "a rollback loses a write of the old release";
    static final String AFTER_CLOSING = "a rollback takes a write that it then discards";

    /** Faults that the simulation must detect. Each makes the nodes behave as if Rota lacked a safeguard. */
    enum Plant {
        NONE,
        /** A repeated backup has the data of the first one. */
        NO_FINAL_BACKUP,
        /** In a rollback, a node serves until its own stop. */
        CLOSES_NODE_BY_NODE,
        /** A Compose release that counts as closed takes writes. */
        OPEN_BEFORE_CHECKS
    }

    Plant plant = Plant.NONE;

    private final Shop shop;

    /** The backups of each full-stop hop of an upgrade. */
    private final Map<String, List<Made>> backups = new HashMap<>();

    /** By hop: the number of the first write that its new release can have taken. */
    private final Map<String, Integer> firstOfNewRelease = new HashMap<>();

    /** By rollout: the writes below this number must survive its restores. */
    private final Map<String, Integer> keptBelow = new HashMap<>();

    /** By rollout: the number of the first write after it had stopped or detached a node. */
    private final Map<String, Integer> firstAfterClosing = new HashMap<>();

    private record Made(Server server, Server.Backup backup) {
        boolean intact() {
            return server.backups.contains(backup) && !server.damaged.contains(backup.sha256());
        }
    }

    WriteOracle(Shop shop) {
        this.shop = shop;
    }

    void backedUpInFullStop(Server server, Server.Backup backup) {
        List<Made> made = backups.computeIfAbsent(backup.hop(), hop -> new ArrayList<>());
        made.removeIf(earlier -> earlier.server() == server);
        made.add(new Made(server, backup));
    }

    void newReleaseStarts(String hop) {
        firstOfNewRelease.putIfAbsent(hop, shop.nextWrite());
    }

    /** If a backup of the hop is gone, an earlier one may be all that is left. */
    void rollsBackTo(String rollout, Server.Backup backup) {
        List<Made> made = backups.getOrDefault(backup.hop(), List.of());
        if (!made.isEmpty() && made.stream().allMatch(Made::intact)) {
            keptBelow.put(rollout, firstOfNewRelease.getOrDefault(backup.hop(), 0));
        }
    }

    /** The drain of a recipe without an undrain closes nothing. */
    void takesNodeDown(String rollout) {
        if (!shop.has(Trait.NO_UNDRAIN)) {
            firstAfterClosing.putIfAbsent(rollout, shop.nextWrite());
        }
    }

    /** After a change of the data without Rota, the backups promise nothing. */
    void forget() {
        backups.clear();
        keptBelow.clear();
        firstAfterClosing.clear();
    }

    /** Judges the writes that a step has taken out of service. */
    void check(String rollout, boolean accepted, boolean restores, String step) {
        BitSet lost = shop.takeLostWrites();
        String detail = lost.cardinality() + " by " + step;
        if (lost.isEmpty()) {
            return;
        } else if (!accepted) {
            throw new Breach(UNACCEPTED, detail);
        } else if (lost.nextSetBit(0) < keptBelow.getOrDefault(rollout, 0)) {
            throw new Breach(OF_OLD_RELEASE, detail);
        } else if (restores && lost.length() > firstAfterClosing.getOrDefault(rollout, Integer.MAX_VALUE)) {
            throw new Breach(AFTER_CLOSING, detail);
        }
    }
}
