package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.SmokeReport;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.monitoring.CensusBaseline;
import dev.rota.coordinator.domain.monitoring.MemberDifferences;
import dev.rota.coordinator.domain.monitoring.MemberDifferences.Peer;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.HealthCheck;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import dev.rota.internal.census.CensusItem.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Safety rule 37: compares what nodes have with their {@linkplain CensusBaselines baselines}, and the master with its successors. */
public final class CensusComparison {
    /** The prefix of the facts that record differences. */
    static final String FACT = "census.";

    /** The prefix of the facts that count a node's compared items: {@code compared.NODE/KIND}. */
    static final String COMPARED = "compared.";

    /** The prefix of the facts that name the counts which have fallen on a node, however little. */
    static final String FELL = "fell.";

    private final RolloutState state;
    private final Map<String, NodeObservation> view;
    private final Set<String> accepted;
    private final SortedMap<String, GateProblem> differences = new TreeMap<>();
    /** The losses that were accepted on another node. */
    private final SortedMap<String, String> repeated = new TreeMap<>();

    private final SortedMap<String, Integer> compared = new TreeMap<>();
    private final SortedMap<String, List<String>> declines = new TreeMap<>();

    private CensusComparison(RolloutState state, Map<String, NodeObservation> view) {
        this.state = state;
        this.view = view;
        this.accepted = CensusResult.accepted(state).keySet();
    }

    /** Compares the nodes whose {@code turn} has just ended. Those of earlier turns are compared while untouched nodes remain. */
    static CensusComparison afterTurn(RolloutState s, Map<String, NodeObservation> view, List<String> turn) {
        CensusComparison c = new CensusComparison(s, view);
        Optional<CensusBaseline> finalized = CensusBaselines.ofFinalize(s);
        if (!s.plan().monitoringPolicy().takesCensus() || finalized.isPresent()) {
            finalized.ifPresent(totals -> turn.stream()
                    .flatMap(node -> Optional.ofNullable(view.get(node)).stream())
                    .forEach(own -> totals.queries()
                            .forEach((query, before) -> c.compare(own, query, before.stream(), List.of(), true))));
            return c;
        }
        List<String> firsts = turn.stream().filter(n -> comparedFirst(s, n)).toList();
        MemberDifferences untouched = members(view, n -> s.facts().serving(n) && !s.changed(n) && !turn.contains(n));
        MemberDifferences earlier =
                members(view, n -> s.facts().serving(n) && (!turn.contains(n) || firsts.contains(n)));
        for (NodeObservation own : view.values()) {
            boolean inTurn = turn.contains(own.node());
            if (!inTurn && !(s.changed(own.node()) && s.facts().serving(own.node()))) {
                continue;
            }
            if (inTurn) {
                c.requireComparable(own);
            }
            c.baseline(own.node()).forEach((query, before) -> {
                List<Peer> controls = untouched.peers(own, query);
                if (inTurn) {
                    c.compare(
                            own,
                            query,
                            before.stream().filter(item -> !item.shared() || !firsts.contains(own.node())),
                            controls.isEmpty() ? earlier.peers(own, query) : controls,
                            true);
                } else if (!controls.isEmpty()) {
                    c.compare(
                            own, query, before.stream().filter(i -> i.shared() && !i.is(Mark.UNEVEN)), controls, false);
                }
            });
        }
        return c;
    }

    /**
     * The plan has promised a comparison of each of its queries. One that fails is reported with the smoke tests, and a node that was down
     * or failed a query at the start has no baseline for it. A recovery compares only what its origin knew.
     */
    private void requireComparable(NodeObservation own) {
        String node = own.node();
        if (state.plan().operation().recovers()
                || !own.answers()
                || state.monitoring().known(node, HoldCode.NODE_UNHEALTHY)) {
            return;
        }
        for (String query : state.plan().monitoringPolicy().census()) {
            String failure = SmokeReport.failureOfCensus(query);
            boolean reported = own.smoke()
                            .filter(report -> report.failures().containsKey(failure))
                            .isPresent()
                    || state.monitoring().known().stream()
                            .anyMatch(k -> k.node().equals(node) && k.test().equals(failure))
                    || SmokeEvaluation.tolerated(state)
                            .test(new BaselineProblem(node, BaselineProblem.SMOKE_FAILED, "", failure));
            boolean before = baseline(node).containsKey(query);
            if (!reported && before != own.census().containsKey(query)) {
                add(
                        FACT + node + "/" + query,
                        node,
                        "the census '" + query + "' of " + node + " was not compared: it has no result from "
                                + (before ? "after" : "before") + " its turn");
            }
        }
    }

    /** Whether the node's health gate compares its census: others will copy from it, or it is a single server that is tested while drained. */
    public static boolean returnsFirst(RolloutState s, String node) {
        boolean testedAlone = s.plan().members().size() == 1
                && s.lane(node).stream().anyMatch(step -> step.check() == HealthCheck.TESTED)
                && CensusBaselines.of(s, node).isPresent();
        return testedAlone || startsFirst(s, node);
    }

    /** Whether the node has started before the others of its group in a full stop, so that they will copy from it. */
    private static boolean startsFirst(RolloutState s, String node) {
        Predicate<Plan.Batch> startsOther = batch -> batch.lanes().stream()
                .anyMatch(lane -> !lane.node().equals(node)
                        && starts(lane)
                        && s.plan().groupOf(node).has(lane.node()));
        return CensusBaselines.of(s, node).isPresent()
                && s.hop().mode() == Mode.FULL_STOP
                && s.rollbacks().isEmpty()
                && !s.plan().operation().recovers()
                && s.currentBatch()
                        .flatMap(batch -> batch.lane(node))
                        .filter(CensusComparison::starts)
                        .isPresent()
                && s.plan().batches().subList(s.hop().firstBatch(), s.batch() + 1).stream()
                        .noneMatch(startsOther)
                && s.laterBatches().anyMatch(startsOther);
    }

    private static boolean starts(Plan.Lane lane) {
        return lane.steps().stream().anyMatch(step -> step.phase() == Phase.START);
    }

    /** Compares a node that {@linkplain #returnsFirst returns first}. It is drained and alone, so only the shared items count. */
    public static CensusComparison ofFirst(RolloutState s, Map<String, NodeObservation> view, String node) {
        CensusComparison c = new CensusComparison(s, view);
        Optional.ofNullable(view.get(node))
                .ifPresent(own -> c.baseline(node).forEach((query, before) -> {
                    if (own.census().containsKey(query)) {
                        c.compare(own, query, before.stream().filter(CensusItem::shared), List.of(), true);
                    } else if (before.stream().anyMatch(CensusItem::shared)) {
                        c.add(FACT + node + "/" + query, node, node + " has no result for the census '" + query + "'");
                    }
                }));
        return c;
    }

    private static boolean comparedFirst(RolloutState s, String node) {
        return s.historyOf(node).stream()
                .anyMatch(r -> r.batch() >= s.hop().firstBatch()
                        && r.gate().equals(Optional.of(GatePurpose.VERIFY))
                        && r.facts().keySet().stream().anyMatch(fact -> fact.startsWith(COMPARED)));
    }

    /** Also requires, if the node is the master and is about to stop, that every possible successor has its items. */
    void beforeHandover(String node) {
        NodeObservation own = view.get(node);
        if (own == null
                || state.plan().operation().keepsNodesInService()
                || !own.master().equals(Optional.of(state.plan().member(node).member()))) {
            return;
        }
        MemberDifferences members = members(view, state.facts()::serving);
        baseline(node)
                .forEach((query, census) -> census.stream()
                        .filter(item -> item.is(Mark.UNEVEN))
                        .forEach(item -> {
                            List<Peer> successors = members.peers(own, query);
                            if (successors.stream().anyMatch(peer -> peer.lacks(item))) {
                                add(
                                        node,
                                        query,
                                        item,
                                        "the master's role would move, and "
                                                + MemberDifferences.contrast(node, item, successors)
                                                        .formatted("'" + item.name() + "'"));
                            }
                        }));
    }

    static MemberDifferences members(Map<String, NodeObservation> view, Predicate<String> which) {
        return new MemberDifferences(
                view.values().stream().filter(o -> which.test(o.node())).toList());
    }

    private Map<String, Census> baseline(String node) {
        return CensusBaselines.of(state, node).map(CensusBaseline::queries).orElseGet(TreeMap::new);
    }

    /** An item that a control has lost too was removed by ordinary use. One that the controls never had can have none. */
    private void compare(
            NodeObservation own, String query, Stream<CensusItem> items, List<Peer> controls, boolean counted) {
        Census now = own.census().get(query);
        if (now == null) {
            return;
        }
        String node = own.node();
        // A node that already has the release sees the cluster change when the last of the others gets it.
        boolean otherRelease = !state.hop().from().equals(state.hop().to())
                || !state.versionBefore(node).equals(state.hop().to())
                || state.plan().operation() instanceof Operation.Finalize;
        items.forEach(item -> {
            List<Peer> usable = item.shared() && !item.is(Mark.UNEVEN) ? controls : List.of();
            boolean fleeting = item.is(Mark.VOLATILE)
                    || Optional.ofNullable(now.items().get(item.name()))
                            .filter(i -> i.is(Mark.VOLATILE))
                            .isPresent();
            if (fleeting && usable.isEmpty()) {
                return;
            } else if (counted) {
                compared.merge(COMPARED + node + "/" + item.kind(), 1, Integer::sum);
            }
            if (counted && !fleeting) {
                now.decline(item)
                        .ifPresent(decline -> declines.computeIfAbsent(node, any -> new ArrayList<>())
                                .add(decline));
            }
            now.loss(item, otherRelease)
                    .filter(loss -> usable.stream().allMatch(control -> keeps(control, item, now)))
                    .filter(loss -> !item.is(Mark.MASTER) || !movedToPeer(own, query, item, otherRelease))
                    .ifPresent(loss -> add(
                            node,
                            query,
                            item,
                            "'" + item.name() + "' " + loss + " on " + node
                                    + (usable.isEmpty()
                                            ? ""
                                            : ", but not on " + usable.get(0).node())));
        });
    }

    /** Whether a control has the item, and the node's census is a loss compared with the control's too. */
    private static boolean keeps(Peer control, CensusItem item, Census now) {
        return Optional.ofNullable(control.census().items().get(item.name()))
                .flatMap(theirs -> now.loss(theirs, false))
                .isPresent();
    }

    private boolean movedToPeer(NodeObservation own, String query, CensusItem item, boolean otherRelease) {
        return view.values().stream()
                .filter(o -> o.group().equals(own.group()))
                .flatMap(o -> Optional.ofNullable(o.census().get(query)).stream())
                .anyMatch(census -> census.loss(item, otherRelease).isEmpty());
    }

    /** The name of the fact about an item. */
    static String key(String node, String query, CensusItem item) {
        return FACT + node + "/" + query + "/" + item.name();
    }

    /** What a release removes is accepted once for all nodes. A count, or an item of the host, is accepted for one node. */
    private void add(String node, String query, CensusItem item, String sentence) {
        String key = key(node, query, item);
        boolean acceptedElsewhere = item.count().isEmpty()
                && !query.equals(Census.HOST)
                && state.nodes().keySet().stream().anyMatch(other -> accepted.contains(key(other, query, item)));
        if (acceptedElsewhere && !accepted.contains(key)) {
            repeated.put(key, sentence);
        } else {
            add(key, node, sentence);
        }
    }

    private void add(String key, String node, String sentence) {
        if (!accepted.contains(key)) {
            differences.put(key, new GateProblem(HoldCode.CENSUS_DIFFERS, sentence, node));
        }
    }

    /** The differences that no operator has accepted. */
    public List<GateProblem> problems() {
        return new ArrayList<>(differences.values());
    }

    /** The differences and the numbers of compared items, as facts of a gate's record. */
    public SortedMap<String, String> facts() {
        SortedMap<String, String> facts = new TreeMap<>(repeated);
        differences.forEach((key, problem) -> facts.put(key, problem.sentence()));
        compared.forEach((key, count) -> facts.put(key, count.toString()));
        declines.forEach((node, counts) -> facts.put(FELL + node, NameLists.text(counts) + " on " + node));
        return facts;
    }
}
