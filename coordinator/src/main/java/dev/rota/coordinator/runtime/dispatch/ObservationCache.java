package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.rollout.state.Effect;
import dev.rota.coordinator.rollout.state.GatePurpose;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lets the next node's take-out gate reuse the observations from the previous node's health or smoke gate, once, unless a step
 * could have invalidated them. Confined to the event loop.
 */
final class ObservationCache {
    /** The maximum age of reusable observations, measured from their request. */
    static final Duration LONGEST = Duration.ofSeconds(1);

    /** Phases that change nothing that a take-out gate observes. */
    private static final Set<Phase> HARMLESS = EnumSet.of(
            Phase.STAGE,
            Phase.CHECK,
            Phase.ANNOUNCE,
            Phase.BACKUP,
            Phase.UNDRAIN,
            Phase.CLEANUP,
            Phase.PREPARE_COPY,
            Phase.COPY,
            Phase.DRILL);

    private final Map<String, View> last = new HashMap<>();

    /** {@code tested} is set while its smoke tests await their gate. */
    private record View(Instant asked, boolean replicas, boolean tested, SortedMap<String, NodeObservation> nodes) {}

    /** Caches the observations of a health or smoke gate, which were requested at {@code asked}. */
    void seen(Effect.ObserveGate look, Instant asked, SortedMap<String, NodeObservation> nodes) {
        last.values().removeIf(v -> v.asked.plus(LONGEST).isBefore(asked));
        if (look.purpose() == GatePurpose.VERIFY || look.purpose() == GatePurpose.SMOKE) {
            last.put(look.rolloutId(), new View(asked, look.replicas(), false, nodes));
        }
    }

    /** Caches the observations of a health gate that also ran the smoke tests. */
    void seenWithTests(Effect.ObserveGate look, Instant asked, SortedMap<String, NodeObservation> nodes) {
        last.put(look.rolloutId(), new View(asked, look.replicas(), true, nodes));
    }

    /** Takes those for the first poll of the smoke gate. They stay usable for the take-out gate. */
    Optional<SortedMap<String, NodeObservation>> forSmokeGate(Effect.ObserveGate look, Instant now) {
        View view = last.get(look.rolloutId());
        if (look.purpose() != GatePurpose.SMOKE || view == null || !view.tested || !isRecent(view, now)) {
            return Optional.empty();
        }
        last.put(look.rolloutId(), new View(view.asked, view.replicas, false, view.nodes));
        return Optional.of(reused(view.nodes));
    }

    private static boolean isRecent(View view, Instant now) {
        return !now.isBefore(view.asked) && !now.isAfter(view.asked.plus(LONGEST));
    }

    /** Invalidates the rollout's observations when a step is dispatched, unless its phase is harmless. */
    void done(String rolloutId, Phase phase) {
        if (!HARMLESS.contains(phase)) {
            last.remove(rolloutId);
        }
    }

    /** Takes the cached observations for a gate's first poll, if any are usable. A gate that fails on them observes the nodes itself. */
    Optional<SortedMap<String, NodeObservation>> forGate(Effect.ObserveGate look, Instant now) {
        if (look.purpose() != GatePurpose.TAKE_OUT) {
            return Optional.empty();
        }
        View view = last.remove(look.rolloutId());
        if (view == null || look.smoke() || (look.replicas() && !view.replicas) || !isRecent(view, now)) {
            return Optional.empty();
        }
        return Optional.of(reused(view.nodes));
    }

    /** The observations for a further gate. The product's time was counted for the first one. */
    static SortedMap<String, NodeObservation> reused(SortedMap<String, NodeObservation> view) {
        SortedMap<String, NodeObservation> nodes = new TreeMap<>(view);
        nodes.replaceAll((node, o) -> o.withProductMs(0));
        return nodes;
    }

    void forgetAll() {
        last.clear();
    }
}
