package dev.rota.coordinator.runtime.catalogue;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.ArtifactPeers;
import dev.rota.coordinator.port.ArtifactStore;
import dev.rota.coordinator.port.ArtifactStore.StoredArtifact;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal.Member;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches missing referenced artifacts from other coordinators and deletes unreferenced ones after a delay. One thread
 * calls {@link #reconcile} periodically; the other methods are thread-safe.
 */
public final class ArtifactReconciler {
    /** How long unreferenced artifacts are kept, because they may be about to enter the catalogue. */
    static final Duration GRACE = Duration.ofHours(1);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration LAST_PAUSE = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(ArtifactReconciler.class);

    private final Map<String, Instant> unwantedSince = new ConcurrentHashMap<>();
    private Set<String> complete = Set.of();
    private @Nullable CoordinatorState seen;
    private Duration pause = FIRST_PAUSE;
    private Instant nextTry = Instant.MIN;

    private final StateReader state;
    private final CoordinatorMembers members;
    private final Clock clock;
    private final ArtifactStore store;
    private final ArtifactPeers peers;
    private final Consumer<String> forget;

    public ArtifactReconciler(
            StateReader state,
            CoordinatorMembers members,
            Clock clock,
            ArtifactStore store,
            ArtifactPeers peers,
            Consumer<String> forget) {
        this.state = state;
        this.members = members;
        this.clock = clock;
        this.store = store;
        this.peers = peers;
        this.forget = forget;
    }

    /** Whether the committed state refers to these bytes. */
    public boolean wanted(String sha256) {
        return ReferencedArtifacts.by(state.get()).containsKey(sha256);
    }

    /** Starts the grace period of artifacts that were fetched at another coordinator's request and are not referenced yet. */
    public void held(Collection<StoredArtifact> artifacts) {
        Instant now = clock.now();
        artifacts.forEach(a -> unwantedSince.put(a.sha256(), now));
    }

    /** Fetches newly referenced artifacts and releases those that are no longer referenced. */
    public void reconcile() {
        CoordinatorState current = state.get();
        Instant now = clock.now();
        expire(now);
        if (current.equals(seen) || now.isBefore(nextTry)) {
            return;
        }
        SortedMap<String, StoredArtifact> wanted = ReferencedArtifacts.by(current);
        for (String gone : complete) {
            if (!wanted.containsKey(gone)) {
                unwantedSince.putIfAbsent(gone, now);
            }
        }
        Set<String> kept = new TreeSet<>(complete);
        kept.retainAll(wanted.keySet());
        SortedMap<String, StoredArtifact> unsure = new TreeMap<>(wanted);
        unsure.keySet().removeAll(kept);
        List<StoredArtifact> missing = obtain(unsure.values());
        kept.addAll(unsure.keySet());
        missing.forEach(a -> kept.remove(a.sha256()));
        complete = kept;
        if (missing.isEmpty()) {
            seen = current;
            pause = FIRST_PAUSE;
        } else {
            nextTry = now.plus(pause);
            pause = pause.multipliedBy(2).compareTo(LAST_PAUSE) < 0 ? pause.multipliedBy(2) : LAST_PAUSE;
        }
    }

    private void expire(Instant now) {
        unwantedSince.entrySet().removeIf(e -> {
            boolean over = !e.getValue().plus(GRACE).isAfter(now);
            if (over) {
                forget.accept(e.getKey());
            }
            return over;
        });
    }

    /** Fetches the artifacts that the store lacks, and returns those that could not be fetched. Blocks. */
    public List<StoredArtifact> obtain(Collection<StoredArtifact> artifacts) {
        List<StoredArtifact> missing = new ArrayList<>();
        for (StoredArtifact artifact : artifacts) {
            if (store.find(artifact.sha256()).isEmpty() && !fetched(artifact)) {
                missing.add(artifact);
            }
        }
        return missing;
    }

    private boolean fetched(StoredArtifact artifact) {
        List<String> problems = new ArrayList<>();
        for (String source : sources()) {
            try {
                peers.fetch(source, artifact);
                LOG.info("artifact {} was fetched from {}", artifact.sha256(), source);
                return true;
            } catch (IOException e) {
                problems.add(source + ": " + e.getMessage());
            }
        }
        LOG.warn("artifact {} is missing and cannot be fetched: {}", artifact.sha256(), String.join("; ", problems));
        return false;
    }

    /** The coordinators to fetch from. The leader is first, because it receives the uploads. */
    private List<String> sources() {

        String leader = members.leaderName();
        return members.all().stream()
                .filter(m -> m.connected() && !m.name().equals(members.own()))
                .map(Member::name)
                .sorted((a, b) -> Boolean.compare(b.equals(leader), a.equals(leader)))
                .toList();
    }
}
