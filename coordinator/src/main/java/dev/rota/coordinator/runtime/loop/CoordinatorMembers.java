package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.ArtifactPeers;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.Leadership;
import dev.rota.coordinator.port.NotLeaderException;
import dev.rota.internal.Predecessor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The local view of the coordinators and their leader. Thread-safe. */
public final class CoordinatorMembers implements Leadership {
    private final Journal journal;
    private final Supplier<CoordinatorState> state;
    private final IntSupplier featureLevel;
    private final Map<String, Integer> supportedLevels = new ConcurrentHashMap<>();
    private final Map<String, ArtifactPeers.Description> descriptions = new ConcurrentHashMap<>();
    private final Map<String, String> inventories = new ConcurrentHashMap<>();
    private final Map<String, String> reloadProblems = new ConcurrentHashMap<>();

    private final Map<String, String> consoles = new ConcurrentHashMap<>();
    private volatile CoordinatorAddresses addresses;
    private volatile List<String> announced = List.of();
    private volatile Map<String, String> ownSettings = Map.of();
    private volatile Supplier<CompletableFuture<Void>> poll = () -> CompletableFuture.completedFuture(null);

    public CoordinatorMembers(
            Journal journal,
            Supplier<CoordinatorState> state,
            IntSupplier featureLevel,
            CoordinatorAddresses addresses) {
        this.featureLevel = featureLevel;
        this.journal = journal;
        this.state = state;
        this.addresses = addresses;
    }

    @Override
    public boolean leads() {
        return journal.leader();
    }

    @Override
    public String leaderName() {
        return journal.leaderName();
    }

    @Override
    public String leaderAddress() {
        String name = journal.leaderName();
        return name.isEmpty() ? "" : address(name);
    }

    @Override
    public String own() {
        return addresses.own();
    }

    @Override
    public List<String> addresses() {
        return announced;
    }

    /** Replaces the locally known addresses, and updates {@link #addresses}. */
    public void refresh(SortedMap<String, String> known) {
        addresses = new CoordinatorAddresses(own(), known);
        List<String> current = all().stream()
                .map(member -> address(member.name()))
                .filter(address -> !address.isEmpty())
                .toList();
        announced = current.size() > 1 ? current : List.of();
    }

    /** Whether the journal has an address for this name. */
    public boolean isDeclared(String name) {
        return state.get().coordinators().containsKey(name);
    }

    /** The coordinator of this name, if it is a voter or a connected learner. */
    public Optional<Journal.Member> find(String name) {
        return all().stream().filter(member -> member.name().equals(name)).findFirst();
    }

    /** The members that vote. */
    public List<Journal.Member> voters() {
        return all().stream()
                .filter(member -> member.role() != Journal.Role.LEARNER)
                .toList();
    }

    /** Sets how the other coordinators are asked to describe themselves. */
    public void pollWith(Supplier<CompletableFuture<Void>> other) {
        poll = other;
    }

    /** Asks the other coordinators to describe themselves, and completes when their answers are recorded. */
    public CompletableFuture<Void> poll() {
        return poll.get();
    }

    /** Records what another coordinator says of itself. */
    public void described(String name, ArtifactPeers.Description description) {
        descriptions.put(name, description);
    }

    /** What another coordinator has said of itself since it was last unreachable. */
    public Optional<ArtifactPeers.Description> description(String name) {
        return Optional.ofNullable(descriptions.get(name));
    }

    /** Records the digests of this coordinator's shared settings, by key. */
    public void settings(Map<String, String> digests) {
        ownSettings = Map.copyOf(digests);
    }

    public Map<String, String> settings() {
        return ownSettings;
    }

    /** The keys whose settings on another coordinator differ from this one's. */
    public List<String> differingSettings(String name) {
        Map<String, String> own = ownSettings;
        Map<String, String> theirs = description(name)
                .filter(d -> !d.peer().isEmpty())
                .map(ArtifactPeers.Description::sharedSettings)
                .orElse(own);
        return Stream.concat(own.keySet().stream(), theirs.keySet().stream())
                .distinct()
                .filter(key -> !Objects.equals(own.get(key), theirs.get(key)))
                .sorted()
                .toList();
    }

    /** Whether the configuration knows no other coordinator. */
    public boolean alone() {
        return addresses.configured().size() <= 1;
    }

    /** A coordinator's address for agents and operators: the declared one, else the locally configured one; empty if unknown. */
    public String address(String name) {
        String declared = state.get().coordinators().get(name);
        return declared == null ? addresses.configured().getOrDefault(name, "") : declared;
    }

    /** All coordinators; see {@link Journal#members()}. */
    public List<Journal.Member> all() {
        return journal.members();
    }

    /** Whether a coordinator's configuration has the clusters that are in force; empty when that is not known. */
    public Optional<Boolean> clustersAgree(String name) {
        String digest = inventories.get(name);
        if (digest == null) {
            return Optional.empty();
        }
        if (digest.equals(InventoryDigest.of(state.get().inventory()))) {
            return Optional.of(true);
        }
        // Run-time changes and clusters without nodes make every file differ from the journal; the leader's is in
        // force.
        return Optional.ofNullable(inventories.get(journal.leaderName())).map(digest::equals);
    }

    /** The digest of the clusters in this coordinator's configuration. */
    public String ownInventory() {
        return inventories.getOrDefault(own(), "");
    }

    /** Records why a coordinator's last reload is not fully in force; empty if it is. */
    public void reloadProblem(String name, String problem) {
        if (problem.isEmpty()) {
            reloadProblems.remove(name);
        } else {
            reloadProblems.put(name, problem);
        }
    }

    /** The problems of the last reloads, by coordinator. */
    public SortedMap<String, String> reloadProblems() {
        SortedMap<String, String> problems = new TreeMap<>(reloadProblems);
        problems.keySet()
                .removeIf(name -> !name.equals(own())
                        && all().stream().noneMatch(m -> m.name().equals(name) && m.connected()));
        return problems;
    }

    /** Records the inventory digest that a coordinator reports for its configuration. */
    public void inventory(String name, String digest) {
        inventories.put(name, digest);
    }

    /** Records the origin of a coordinator's web console; empty if it serves none. */
    public void console(String name, String url) {
        consoles.put(name, url);
    }

    /** The web consoles of the coordinators, as they last reported them, by name. */
    public SortedMap<String, String> consoles() {
        SortedMap<String, String> known = new TreeMap<>(consoles);
        known.values().removeIf(String::isEmpty);
        known.keySet()
                .removeIf(name -> !name.equals(own())
                        && all().stream().noneMatch(m -> m.name().equals(name)));
        return known;
    }

    /** The committed feature level. */
    public int featureLevel() {
        return featureLevel.getAsInt();
    }

    /** The highest feature level that a coordinator supports; empty until it has reported one. */
    public Optional<Integer> supportedLevel(String name) {
        return name.equals(own())
                ? Optional.of(FeatureLevel.SUPPORTED)
                : Optional.ofNullable(supportedLevels.get(name));
    }

    /** Records the level that a coordinator reports. */
    public void supports(String name, int level) {
        supportedLevels.put(name, Math.max(level, FeatureLevel.INITIAL));
    }

    /** Forgets the level of an unreachable coordinator, which may return as another version. */
    public void unreachable(String name) {
        supportedLevels.remove(name);
        descriptions.remove(name);
    }

    /** The highest level that every member, learners included, supports; 0 while one is not connected. */
    int commonLevel() {
        return all().stream()
                .mapToInt(m -> m.connected() ? supportedLevel(m.name()).orElse(0) : 0)
                .min()
                .orElse(0);
    }

    /** The refusal that names a connected coordinator whose level is not known. */
    Optional<Refusal> silentMember() {
        String sentence = "the journal cannot be upgraded until coordinator %s reports its version; check its log and"
                + " its address in 'rota coordinators list', or stop it if the others are a majority";
        return connected()
                .filter(name -> supportedLevel(name).isEmpty())
                .findFirst()
                .map(name -> new Refusal(Refusal.Kind.REFUSED, RefusalCode.FEATURE_LEVEL, sentence.formatted(name)));
    }

    /** The {@link #incompatibility} of a connected coordinator. */
    Optional<Refusal> incompatibleMember() {
        return connected().flatMap(name -> incompatibility(name).stream()).findFirst();
    }

    private Stream<String> connected() {
        return all().stream().filter(Journal.Member::connected).map(Journal.Member::name);
    }

    /** Why a coordinator may not be a voter, according to the level that it has reported. */
    public Optional<Refusal> incompatibility(String name) {
        return supportedLevel(name).flatMap(level -> incompatibility("coordinator " + name, level));
    }

    /** Why a {@code coordinator} that supports this level cannot read the journal. */
    public Optional<Refusal> incompatibility(String coordinator, int level) {
        if (level >= Math.max(featureLevel(), FeatureLevel.PREVIOUS)) {
            return Optional.empty();
        }
        String sentence = level < FeatureLevel.PREVIOUS
                ? Predecessor.refusal(coordinator)
                : coordinator + " supports feature level " + level + ", and the journal is at level " + featureLevel()
                        + "; upgrade it first";
        return Optional.of(new Refusal(Refusal.Kind.REFUSED, RefusalCode.FEATURE_LEVEL, sentence));
    }

    /** The entry that declares this coordinator's address; empty if no declaration is needed. */
    public Optional<Entry> undeclared() {
        String own = addresses.own();
        return Optional.ofNullable(addresses.configured().get(own))
                .filter(address -> !address.equals(state.get().coordinators().get(own)))
                .map(address -> new Entry.CoordinatorDeclared("", own, address));
    }

    /** The refusal of a request that only the leader serves. It includes the leader's address. */
    public Refusal notLeader() {
        return notLeader(journal.leaderName());
    }

    public Refusal notLeader(NotLeaderException e) {
        return notLeader(e.leader().isEmpty() ? journal.leaderName() : e.leader());
    }

    private Refusal notLeader(String leader) {
        // A leader that was just deposed may still name itself, which would redirect the client in a loop.
        if (leader.isEmpty() || leader.equals(addresses.own())) {
            return Refusal.notLeader("there is no leader at the moment; try again", "");
        }
        String address = address(leader);
        return Refusal.notLeader(
                leader + " is the leader; ask there" + (address.isEmpty() ? "" : ": " + address), address);
    }
}
