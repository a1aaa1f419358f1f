package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.domain.monitoring.MemberDifferences;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import dev.rota.internal.census.CensusItem.Mark;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides when a node's census becomes its baseline: as late as possible, so that little ordinary use comes between it and the turn. */
public final class CensusBaselines {
    /** How long a take-out gate waits to confirm a difference between members. */
    private static final Duration CONFIRMATION = Duration.ofSeconds(15);

    /** The key of the baseline that precedes a {@code finalize}. No node has this name. */
    private static final String FINALIZE = "(finalize)";

    /** Followed by a node's name, the key of the census that precedes the first backup of its group in a soft upgrade. */
    private static final String BACKUP = "(backup) ";

    /** In a soft turn, the first of these phases has a take-out gate. */
    private static final Set<Phase> TAKES_OUT = EnumSet.of(Phase.DRAIN, Phase.LEAVE, Phase.STOP);

    /** The phases in which a node can lose something. */
    private static final Set<Phase> CHANGES = EnumSet.of(
            Phase.DRAIN,
            Phase.LEAVE,
            Phase.STOP,
            Phase.INSTALL,
            Phase.MIGRATE,
            Phase.RESTORE,
            Phase.RELOAD,
            Phase.START,
            Phase.JOIN);

    private CensusBaselines() {}

    /** The node's baseline in the current hop. */
    static Optional<CensusBaseline> of(RolloutState s, String node) {
        return Optional.ofNullable(s.census().get(node))
                .filter(baseline -> baseline.batch() >= s.hop().firstBatch() || recovers(s));
    }

    private static Map<String, Census> queries(RolloutState s, String node) {
        return of(s, node).map(CensusBaseline::queries).orElseGet(TreeMap::new);
    }

    private static boolean recovers(RolloutState s) {
        return s.plan().operation().recovers();
    }

    private static boolean active(RolloutState s) {
        return s.plan().monitoringPolicy().takesCensus() && s.rollbacks().isEmpty();
    }

    /** Whether a take-out gate needs a census. It does not if the previous gate has left a baseline on which all members agree. */
    static boolean dueAtTakeOut(RolloutState s, String node) {
        boolean hasCurrentBaseline =
                of(s, node).filter(baseline -> baseline.batch() == s.batch()).isPresent();
        return active(s) && (!hasCurrentBaseline || uneven(s, node));
    }

    /** Whether a member has lacked an item of the node's baseline. */
    public static boolean uneven(RolloutState s, String node) {
        return MemberDifferences.any(queries(s, node), Mark.UNEVEN_ONCE, Mark.UNEVEN_TWICE, Mark.UNEVEN);
    }

    /** Whether a take-out gate must observe once more, to tell a difference between members from ordinary use. */
    public static boolean unconfirmed(RolloutState s, String node, Gating gate, Instant now) {
        if (gate.passingSince().isEmpty()) {
            return MemberDifferences.any(queries(s, node), Mark.UNEVEN_ONCE, Mark.UNEVEN_TWICE);
        }
        // A busy cluster always has some new difference, so only one that was seen twice keeps the gate waiting, and
        // not for long.
        boolean withinLimit = now.isBefore(gate.passingSince().get().plus(CONFIRMATION));
        return withinLimit && MemberDifferences.any(queries(s, node), Mark.UNEVEN_TWICE);
    }

    /** Takes the baseline of a node at its take-out gate. */
    public static RolloutState atTakeOut(RolloutState s, String node, Map<String, NodeObservation> view) {
        return active(s) ? s.counted(taken(s, Stream.of(node), s.batch(), view)) : s;
    }

    /** Takes the baselines of the next soft turn at a smoke gate that has passed, which spares its take-out gate a census. */
    public static RolloutState afterTurn(RolloutState s, Map<String, NodeObservation> view) {
        Stream<String> next = s.laterBatches()
                .limit(1)
                .filter(batch -> batch.has(Phase.VERIFY) && s.hop().mode() == Mode.SOFT)
                .flatMap(batch -> batch.lanes().stream())
                .filter(lane -> hasTakeOutGate(s, lane))
                .map(Plan.Lane::node)
                .filter(node -> !s.changed(node));
        return active(s) && !recovers(s) ? s.counted(taken(s, next, s.batch() + 1, view)) : s;
    }

    /** Only that gate renews a baseline after a pause, so a turn without one must not be given its baseline early. */
    private static boolean hasTakeOutGate(RolloutState s, Plan.Lane lane) {
        return s.plan().reloads(lane.node())
                || lane.steps().stream().anyMatch(step -> TAKES_OUT.contains(step.phase()));
    }

    /** Takes the baseline at the finalize gate. That step changes all members at once and so has no control; only totals are compared. */
    public static RolloutState atFinalize(RolloutState s, NodeObservation own) {
        Map<String, Census> totals = new TreeMap<>(own.census());
        totals.replaceAll((query, census) ->
                census.with(census.stream().filter(i -> i.shared() && i.count().isPresent())));
        return active(s) ? s.counted(Map.of(FINALIZE, CensusBaseline.of(s.batch(), totals))) : s;
    }

    /** The baseline of the current batch's {@code finalize}, once that has run. */
    static Optional<CensusBaseline> ofFinalize(RolloutState s) {
        return Optional.ofNullable(s.census().get(FINALIZE))
                .filter(baseline -> baseline.batch() == s.batch()
                        && s.batchNodes()
                                .flatMap(node -> s.historyOf(node).stream())
                                .anyMatch(r ->
                                        r.batch() == s.batch() && r.gate().isEmpty() && r.outcome() == Outcome.DONE));
    }

    /**
     * Whether a step must wait for a census, because no take-out gate has taken one. Full stops and recoveries have no such gate, and
     * neither has a turn that stops nothing, such as the patch of a host without a product.
     */
    public static boolean dueBefore(RolloutState s, String node, Phase phase) {
        if (!active(s) || s.currentBatch().filter(Plan.Batch::undoes).isPresent()) {
            return false;
        } else if (recovers(s)) {
            return s.census().isEmpty();
        } else if (isBackupInService(s, node, phase)) {
            return beforeBackup(s, node).isEmpty();
        }
        Optional<CensusBaseline> baseline = of(s, node);
        if (baseline.isEmpty()) {
            // A census after a change would hide what that change has lost.
            return CHANGES.contains(phase) && !hasEndedChange(s, node);
        }
        boolean drainsForFullStop = s.hop().mode() == Mode.FULL_STOP && phase == Phase.DRAIN;
        return drainsForFullStop && baseline.get().batch() != s.batch();
    }

    /** Whether users can add items between this backup and the first turn. Only the rollback of a first hop is compared. */
    private static boolean isBackupInService(RolloutState s, String node, Phase phase) {
        return phase == Phase.BACKUP
                && s.plan().operation() instanceof Operation.Upgrade
                && s.hop().mode() == Mode.SOFT
                && s.hop().firstBatch() == 0
                && s.plan().groupOf(node).nodes().stream().noneMatch(s::changed);
    }

    private static Optional<CensusBaseline> beforeBackup(RolloutState s, String node) {
        return s.plan().groupOf(node).nodes().stream()
                .flatMap(member -> Stream.ofNullable(s.census().get(BACKUP + member)))
                .findFirst();
    }

    private static boolean hasEndedChange(RolloutState s, String node) {
        return s.historyOf(node).stream()
                .filter(r -> r.batch() >= s.hop().firstBatch() && r.gate().isEmpty())
                .anyMatch(r -> r.outcome() == Outcome.DONE && CHANGES.contains(r.phase()));
    }

    /**
     * The baselines for a step of {@code stepNode} that is {@linkplain #dueBefore due}.
     *
     * @param origin the rollout that this one rolls back
     */
    public static Map<String, CensusBaseline> before(
            RolloutState s,
            String stepNode,
            Phase phase,
            Map<String, NodeObservation> view,
            Optional<RolloutState> origin) {
        if (isBackupInService(s, stepNode, phase)) {
            NodeObservation own = view.get(stepNode);
            return Map.of(BACKUP + stepNode, CensusBaseline.of(s.batch(), own == null ? Map.of() : own.census()));
        }
        // The other nodes of a soft rollout have turns of their own, which may have begun or may be hours away.
        boolean ownTurn = s.hop().mode() == Mode.SOFT && !recovers(s);
        Stream<String> nodes = ownTurn
                ? Stream.of(stepNode)
                : Stream.concat(s.batchNodes(), s.nodes().keySet().stream().filter(n -> of(s, n).isEmpty()));
        SortedMap<String, CensusBaseline> taken = taken(s, nodes, s.batch(), view);
        if (recovers(s)) {
            taken.replaceAll((node, now) -> CensusBaseline.of(s.batch(), recovered(s, node, now.queries(), origin)));
        }
        return taken;
    }

    /** A query that has no result keeps its last one. */
    private static SortedMap<String, CensusBaseline> taken(
            RolloutState s, Stream<String> nodes, int batch, Map<String, NodeObservation> view) {
        MemberDifferences members = CensusComparison.members(view, s.facts()::serving);
        SortedMap<String, CensusBaseline> taken = new TreeMap<>();
        nodes.distinct().forEach(node -> {
            Map<String, Census> queries = new TreeMap<>(queries(s, node));
            Optional.ofNullable(view.get(node)).ifPresent(own -> queries.putAll(members.marked(own, queries)));
            taken.put(node, CensusBaseline.of(batch, queries));
        });
        return taken;
    }

    /** The items that a node must have after a recovery. */
    private static Map<String, Census> recovered(
            RolloutState s, String node, SortedMap<String, Census> now, Optional<RolloutState> origin) {
        // A restore or a repair undoes no rollout, so nothing says what the product should have. The host must not
        // change.
        if (origin.isEmpty()) {
            return now.subMap(Census.HOST, Census.HOST + "\0");
        }
        RolloutState undone = origin.get();
        // A baseline from a later hop describes another release than the one to which the node returns.
        if (undone.hop().firstBatch() != 0 || !undone.census().containsKey(node)) {
            return Map.of();
        }
        if (now.isEmpty()) {
            // The node is down. Only a backup from a full stop is certain to have all that the node had.
            boolean restores = s.plan().batches().stream().anyMatch(batch -> batch.has(Phase.RESTORE));
            return restores && undone.hop().mode() == Mode.FULL_STOP ? backedUp(undone, node) : Map.of();
        }
        return survivors(undone, node, now);
    }

    /** The items that the node had before the rollout and still has. Users may have deleted the others since. */
    private static Map<String, Census> survivors(RolloutState undone, String node, Map<String, Census> now) {
        Map<String, Census> kept = new TreeMap<>();
        backedUp(undone, node).forEach((query, had) -> {
            Census current = now.get(query);
            if (current != null) {
                kept.put(query, had.with(had.stream().filter(item -> has(current, item))));
            }
        });
        return kept;
    }

    /** The node's baseline without the shared items that are newer than the first backup, which may be restored. */
    private static Map<String, Census> backedUp(RolloutState undone, String node) {
        Map<String, Census> beforeOwnTurn = queries(undone, node);
        Map<String, Census> beforeFirstTurn = undone.plan().groupOf(node).nodes().stream()
                .flatMap(member -> of(undone, member).stream())
                .min(Comparator.comparingInt(CensusBaseline::batch))
                .<Map<String, Census>>map(CensusBaseline::queries)
                .orElse(beforeOwnTurn);
        Map<String, Census> beforeBackup = beforeBackup(undone, node)
                .<Map<String, Census>>map(CensusBaseline::queries)
                .orElse(beforeFirstTurn);
        Map<String, Census> kept = new TreeMap<>();
        beforeOwnTurn.forEach((query, had) -> {
            Census atFirstTurn = beforeFirstTurn.getOrDefault(query, had);
            Census atBackup = beforeBackup.getOrDefault(query, atFirstTurn);
            Predicate<CensusItem> inBackup = item -> has(atBackup, item) && has(atFirstTurn, item);
            kept.put(query, had.with(had.stream().filter(item -> !item.shared() || inBackup.test(item))));
        });
        return kept;
    }

    private static boolean has(Census census, CensusItem item) {
        return census.loss(item, false).isEmpty();
    }
}
