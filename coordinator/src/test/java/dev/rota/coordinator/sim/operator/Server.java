package dev.rota.coordinator.sim.operator;

import dev.rota.contract.template.Values;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.wire.agent.v1.Room;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.SmokeResults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The truth about one node of the {@link Shop}. */
final class Server {

    /** {@code data} is absent if the data is shared and another node dumped it. */
    record Backup(String rollout, String hop, String sha256, int release, Optional<Store> data) {}

    final String name;
    final Store store;
    final NodeFiles files = new NodeFiles();
    /** Oldest first. */
    final List<Backup> backups = new ArrayList<>();
    /** The data that restores have replaced, by hop. */
    final Map<String, dev.rota.wire.agent.v1.Backup> replaced = new TreeMap<>();

    /** The places of data that its survey reports while it runs: their states by name. */
    final Map<String, String> places = new TreeMap<>();

    /** What its agent measures for a plan; empty like an agent of release 1.3.0. */
    Optional<Room> room = Optional.empty();

    /** Its role or shard. */
    GroupId place = GroupId.NONE;

    int installed;
    /** The release that runs, or 0. */
    int running;
    /** Nodes with the same number are members of one cluster. */
    int group;

    boolean drained;

    /** A release that was started manually without its migration, and may be restarted until Rota is told so; or 0. */
    int unmigrated;
    /** It serves, but one of its health checks fails. */
    boolean sick;

    /** With any release but the first, it is healthy for only 5 seconds in every 10. */
    boolean flaps;
    /** It serves, but does not answer its agent. */
    boolean mute;
    /** Its host and disk are gone for good. */
    boolean destroyed;
    /** A fault has stopped it since the last rollout began. */
    boolean disturbed;

    /** The next start of any node makes this one fail its users, although it stays healthy. */
    boolean fragile;
    /** The rollout in which that happened; empty while it works. */
    String brokenIn = "";

    /** Another process holds its package lock. */
    boolean locked;

    /** The node that lags behind it, which makes its {@code ok_to_stop} fail; empty if none does. */
    String lagging = "";

    /** Its backups are on the disk, but cannot be read. */
    final Set<String> damaged = new HashSet<>();
    /** The damaged backups that its agent has tried to read. */
    final Set<String> foundDamaged = new HashSet<>();

    /** When its host was last rebooted, in elapsed time; negative if never. */
    long bootedMs = -1;

    /** Its smoke test runs out of time. */
    boolean slow;

    /** How often its smoke tests have run. */
    int smokeRuns;

    /** Further results of its smoke tests. */
    SmokeResults alsoReports = SmokeResults.getDefaultInstance();

    /** Its smoke test fails, whatever the rollouts do. */
    boolean failing;

    /** Its data was deleted while it served, so it fails its smoke test until it has data again. */
    boolean wiped;

    /** The rollout during whose wait that ended; empty if none. */
    String mendedIn = "";

    boolean moduleLoaded;

    /** The digest of the file that Rota has installed for each release. */
    final Map<Integer, String> artifacts = new HashMap<>();

    Server(String name, int release, Store store) {
        this.name = name;
        this.installed = release;
        this.running = release;
        this.store = store;
    }

    Server copy() {
        Server copy = new Server(name, installed, store.copy());
        copy.returnTo(this);
        return copy;
    }

    /** Takes over another disk, except for the store. */
    void returnTo(Server other) {
        installed = other.installed;
        group = other.group;
        moduleLoaded = other.moduleLoaded;
        backups.clear();
        backups.addAll(other.backups);
    }

    boolean runs() {
        return running > 0;
    }

    @Override
    public String toString() {
        return name + (destroyed ? " destroyed" : runs() ? " runs " + running : " stopped at " + installed) + ", "
                + store + (files.changed() ? ", edit " + files.disk.number() : "")
                + (drained ? ", drained" : "") + (group == 0 ? "" : ", group " + group);
    }

    void keepReplaced(RunStep order) {
        String hop = order.getValuesOrThrow(Values.HOP_ID);
        replaced.put(
                hop,
                dev.rota.wire.agent.v1.Backup.newBuilder()
                        .setRollout(order.getId().getRolloutId())
                        .setHop(hop)
                        .setPath("/replaced/" + hop)
                        .setExpires(order.getReplacedExpires())
                        .setComplete(order.getReplacedComplete())
                        .build());
    }
}
