package dev.rota.coordinator.sim.operator;

import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.sim.Breach;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The product as it really is: its nodes, their data and the acknowledged writes. It knows nothing of Rota's records, and throws a
 * {@link Breach} when something is done to it that a real product would not survive.
 */
final class Shop {

    private final Set<Trait> traits;
    private final SortedMap<String, Server> servers = new TreeMap<>();
    private final Store shared = new Store(1);
    private final BitSet acknowledged = new BitSet();
    private final Map<GroupId, String> masters = new HashMap<>();
    private int writes;
    private int groups;
    private final List<Long> writtenMs = new ArrayList<>();
    LongSupplier clockMs = () -> 0;
    Consumer<Server> onStart = s -> {};

    /** When the oldest of the lost writes was made. */
    long oldestLossMs = Long.MAX_VALUE;

    Shop(Set<Trait> traits, List<String> nodes) {
        this.traits = traits;
        nodes.forEach(n -> servers.put(n, new Server(n, 1, has(Trait.SHARED) ? shared : new Store(1))));
        List<String> roles = List.of("meta", "meta", "meta", "web", "web", "edge");
        for (int i = 0; i < nodes.size(); i++) {
            servers().get(i).place =
                    new GroupId(has(Trait.ROLES) ? roles.get(i) : "", has(Trait.SHARDS) ? "p" + i % 3 : "");
        }
        elect();
    }

    /** The nodes of the same role and shard. */
    List<Server> alike(Server of) {
        return servers.values().stream().filter(s -> s.place.equals(of.place)).toList();
    }

    /** The position of its role in an upgrade. */
    static int rank(Server s) {
        return List.of("meta", "web", "edge").indexOf(s.place.role());
    }

    /** The nodes that the quorum is about. */
    List<Server> voters() {
        return servers.values().stream().filter(s -> rank(s) <= 0).toList();
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    List<Server> servers() {
        return List.copyOf(servers.values());
    }

    Optional<Server> server(String name) {
        return Optional.ofNullable(servers.get(name));
    }

    List<Server> running() {
        return servers.values().stream().filter(Server::runs).toList();
    }

    /** The running nodes of this node's cluster. */
    List<Server> members(Server of) {
        return running().stream().filter(s -> s.group == of.group).toList();
    }

    /** The name of the master of a node's group, or an empty string. */
    String master(Server of) {
        return has(Trait.MASTER) && rank(of) <= 0 ? masters.getOrDefault(of.place, "") : "";
    }

    Set<String> masters() {
        return servers.values().stream()
                .map(this::master)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
    }

    boolean hasQuorum() {
        return !has(Trait.QUORUM) || voters().stream().filter(Server::runs).count() > voters().size() / 2;
    }

    boolean serves(Server s) {
        return s.runs() && !s.store.empty && (!s.drained || has(Trait.NO_UNDRAIN));
    }

    /** Whether the node fails its users because of a newer release. */
    boolean outdated(Server s) {
        return has(Trait.BREAKS_OLD_NODES)
                && s.runs()
                && (s.store.version > s.running || members(s).stream().anyMatch(m -> m.running > s.running));
    }

    boolean rejectsData(Server s) {
        return has(Trait.REJECTS_NEWER_DATA) && !s.store.empty && s.store.version > s.installed;
    }

    boolean allServe() {
        return servers.values().stream().allMatch(s -> serves(s) && members(s).size() == servers.size());
    }

    /** Whether a release runs on the data of a newer one. For shared data, that is what makes a soft upgrade possible. */
    boolean readsNewerData() {
        return has(Trait.DOWNGRADE) || (has(Trait.SHARED) && !has(Trait.FULL_STOP));
    }

    /** Whether all nodes serve one release, and some data has a newer format, as after a rollback that kept it. */
    boolean runsOnNewerData() {
        return allServe()
                && running().stream().map(s -> s.running).distinct().count() == 1
                && running().stream().anyMatch(s -> s.store.version > s.running);
    }

    /** Whether any copy of the data is left, in a node or in a backup that the recipe can restore. */
    boolean dataExists() {
        return servers.values().stream()
                .filter(s -> !s.destroyed)
                .anyMatch(s -> s.store.usable()
                        || (has(Trait.RESTORE)
                                && s.backups.stream()
                                        .anyMatch(b ->
                                                b.data().filter(Store::usable).isPresent())));
    }

    /** A client writes through a serving node, if there is one. */
    void write() {
        servers.values().stream()
                .filter(s -> serves(s) && hasQuorum())
                .findFirst()
                .ifPresent(this::writeThrough);
    }

    private void writeThrough(Server through) {
        members(through).forEach(s -> s.store.writes.set(writes));
        acknowledged.set(writes++);
        writtenMs.add(clockMs.getAsLong());
    }

    /** The nodes continue as a cluster of their own, and both sides take a write. */
    void partition(List<Server> side) {
        int group = ++groups;
        side.forEach(s -> s.group = group);
        servers.values().stream()
                .filter(this::serves)
                .collect(Collectors.toMap(s -> s.group, s -> s, (first, later) -> first, TreeMap::new))
                .values()
                .forEach(this::writeThrough);
    }

    /** Once the last node of a side has crashed, nothing shows that there was a partition, or that this node has writes of its own. */
    void giveUpWritesBehindPartition(Server s) {
        List<Server> others =
                servers.values().stream().filter(other -> other != s).toList();
        boolean aloneBesideOthers = members(s).equals(List.of(s))
                && others.stream().anyMatch(other -> serves(other) && other.store != s.store);
        if (aloneBesideOthers) {
            BitSet own = (BitSet) s.store.writes.clone();
            others.forEach(other -> own.andNot(other.store.writes));
            acknowledged.andNot(own);
        }
    }

    /** The node loses its data, and with it its membership. If it runs, it does so alone. */
    void empty(Server s) {
        detach(s);
        s.store.erase();
        takeLostWrites();
    }

    int nextWrite() {
        return writes;
    }

    /** Finds the acknowledged writes that no node has any more, and gives them up. */
    BitSet takeLostWrites() {
        BitSet lost = (BitSet) acknowledged.clone();
        servers.values().forEach(s -> lost.andNot(s.store.writes));
        acknowledged.andNot(lost);
        lost.stream().limit(1).forEach(write -> oldestLossMs = Math.min(oldestLossMs, writtenMs.get(write)));
        return lost;
    }

    /** The rule that starting the installed release would break. */
    Optional<String> startObstacle(Server s) {
        Store data = s.store;
        // In a soft upgrade the old release uses shared data throughout its migration.
        boolean tolerated = has(Trait.SHARED) && !has(Trait.FULL_STOP) && s.installed < data.unfinished;
        if (data.unfinished != 0 && !tolerated) {
            return Optional.of("a release starts on half-changed data");
        } else if (s.installed < data.floor) {
            return Optional.of("a release starts on data that a newer one has finalized");
        } else if (!data.empty && data.version > s.installed && !readsNewerData()) {
            return Optional.of("a release starts on data that it cannot read");
        } else if (!data.empty && data.version < s.installed && has(Trait.MIGRATE)) {
            return Optional.of("a release starts on data that was not migrated");
        } else if (has(Trait.FULL_STOP) && members(s).stream().anyMatch(other -> other.running != s.installed)) {
            return Optional.of("releases run together that need a full stop");
        }
        return Optional.empty();
    }

    void start(Server s) {
        if (s.runs() || rejectsData(s)) {
            return;
        }
        startObstacle(s).ifPresent(rule -> {
            throw new Breach(rule, s.name + " starts");
        });
        s.files.loaded = s.files.disk;
        if (!s.files.loaded.starts()) {
            return;
        }
        s.running = s.installed;
        onStart.accept(s);
        s.store.version = s.store.empty ? s.installed : Math.max(s.store.version, s.installed);
        s.drained &= !has(Trait.NO_UNDRAIN);
        replicate(s);
        elect();
    }

    /** A node that has just started and the other members exchange the writes that they lack. */
    void replicate(Server s) {
        List<Server> members = members(s);
        members.forEach(m -> s.store.writes.or(m.store.writes));
        members.forEach(m -> m.store.writes.or(s.store.writes));
    }

    void stop(Server s) {
        s.running = 0;
        s.sick = false;
        s.mute = false;
        elect();
    }

    /** Draining a master hands its role over. */
    void drain(Server s) {
        s.drained = true;
        if (masters.containsValue(s.name)) {
            alike(s).stream()
                    .filter(other -> other.runs() && !other.drained)
                    .findFirst()
                    .ifPresent(other -> masters.put(s.place, other.name));
        }
    }

    private void elect() {
        for (Server of : servers.values()) {
            if (server(masters.getOrDefault(of.place, "")).filter(Server::runs).isEmpty()) {
                masters.put(
                        of.place,
                        alike(of).stream()
                                .filter(Server::runs)
                                .min(Comparator.comparing(s -> s.drained))
                                .map(s -> s.name)
                                .orElse(""));
            }
        }
    }

    /** The node is on its own from now on. */
    void detach(Server s) {
        s.group = ++groups;
    }

    void join(Server s, Server peer) {
        if (s.group != peer.group) {
            s.group = peer.group;
            s.store.replaceWith(peer.store);
            s.store.version = s.running;
            s.store.migratedIn = "";
        }
    }

    /** A running node with data, which the named node can join. */
    Optional<Server> donor(String node) {
        return running().stream()
                .filter(s -> !s.store.empty && !s.name.equals(node) && s.store.version >= s.running)
                .max(Comparator.<Server>comparingInt(s -> members(s).size()).thenComparingInt(s -> s.running));
    }

    /** Sets up a new machine with the release and data of a running node. It replaces any machine of that name. */
    Server provision(String name, Server like) {
        Server s = new Server(name, like.running, has(Trait.SHARED) ? shared : like.store.copy());
        s.group = like.group;
        s.place = server(name).orElse(like).place;
        if (!has(Trait.SHARED) && s.store.version > s.installed) {
            // Rota cannot know that the data of a new machine is newer than its release.
            s.store.migratedIn = "";
        }
        servers.put(name, s);
        takeLostWrites();
        return s;
    }

    void destroy(Server s) {
        stop(s);
        s.destroyed = true;
        s.backups.clear();
        if (!has(Trait.SHARED)) {
            s.store.erase();
        }
        takeLostWrites();
    }

    void remove(Server s) {
        servers.remove(s.name);
        destroy(s);
    }

    @Override
    public String toString() {
        return servers.values().stream().map(Server::toString).collect(Collectors.joining("; "));
    }
}
