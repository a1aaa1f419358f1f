package dev.rota.coordinator.rollout.engine;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.MemberListCache;
import dev.rota.coordinator.domain.inventory.MemberMismatch;
import dev.rota.coordinator.domain.inventory.NodeGroup;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.plan.FailureDomains;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.coordinator.domain.plan.Safeguards;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.rollout.cluster.ExternalCheckGate;
import dev.rota.coordinator.rollout.cluster.FinalizeRules;
import dev.rota.coordinator.rollout.cluster.FinishedNodes;
import dev.rota.coordinator.rollout.cluster.NeighbourRules;
import dev.rota.coordinator.rollout.cluster.QuorumRules;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState.Gating;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.turn.ClientAccess;
import dev.rota.coordinator.rollout.turn.OldRelease;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Evaluates observations and lists the problems that keep a gate from passing. */
final class HealthGate {
    private final RolloutState state;
    private final Plan plan;
    private final PlannedHop hop;
    private final String node;
    private final Map<String, NodeObservation> view;
    private final Gating gate;
    private final Event.GateObserved observed;
    private final boolean known;
    private final boolean back;
    /** The nodes that should currently run as cluster members, with their member names. */
    private final SortedMap<String, String> members;

    private final NodeGroup group;
    private final SortedSet<String> elsewhere;
    private final List<GateProblem> problems = new ArrayList<>();

    private HealthGate(RolloutState state, Gating gate, Event.GateObserved observed) {
        this.state = state;
        this.plan = state.plan();
        this.hop = state.hop();
        this.node = observed.node();
        this.view = observed.view();
        this.gate = gate;
        this.observed = observed;
        this.known = gate.purpose() == GatePurpose.TAKE_OUT || gate.purpose() == GatePurpose.VERIFY;
        this.group = plan.groupOf(node);
        this.back = PendingEffects.rollsBack(state, node, gate.step());
        this.members = new TreeMap<>();
        for (Plan.Member m : plan.members()) {
            if (state.facts().member(m.node())) {
                members.put(m.node(), m.member());
            }
        }
        this.elsewhere = ParallelTurnRules.elsewhere(state, node);
    }

    /** All problems that keep the gate from passing; empty if it passes. Problems from external blockers come last. */
    static List<GateProblem> problems(
            RolloutState state, Gating gate, Event.GateObserved e, Consumer<HealthGate> checks) {
        HealthGate h = new HealthGate(state, gate, e);
        checks.accept(h);
        h.problems.addAll(NeighbourRules.problems(state, gate, e, h.cures()));
        return List.copyOf(h.problems);
    }

    void stop() {
        // Before a drain, this gate only finds out whether the node may be serving.
        if (gate.phase() == Phase.STOP) {
            quorum();
        }
        writesSurviveRestore();
    }

    void finalization() {
        problems.addAll(FinalizeRules.problems(state, view));
        if (problems.isEmpty() && plan.monitoringPolicy().runsSmokeTests()) {
            problems.addAll(new SmokeEvaluation(state, view).problems());
        }
    }

    void verify() {
        if (exited(observed)) {
            add(HoldCode.NODE_UNHEALTHY, "the product on " + node + " has exited", node);
            return;
        }
        installedAndServing();
        if (!cures() && reachable()) {
            probe();
        }
    }

    static boolean exited(Event.GateObserved e) {
        NodeObservation own = e.view().get(e.node());
        return own != null && own.exited();
    }

    private void probe() {
        problems.addAll(ExternalCheckGate.probe(state, observed.checkResults(), gate.passingSince(), observed.at()));
    }

    private void quorum() {
        QuorumRules.problem(state, node, view).ifPresent(problems::add);
    }

    /** A node whose backup is restored gets the later writes from its peers. One that leaves is guarded by the leave gate. */
    private void writesSurviveRestore() {
        List<String> peers = group.nodes().stream().filter(n -> !n.equals(node)).toList();
        if (back
                && NodeRollbackSteps.restoresFromPeers(state, node)
                && peers.stream()
                        .flatMap(n -> Optional.ofNullable(view.get(n)).stream())
                        .noneMatch(o -> o.healthy() || o.version().isPresent())) {
            add(
                    HoldCode.NO_PEER,
                    "no other node is seen running, so the restore could lose the writes since the backup of " + node
                            + (peers.isEmpty()
                                    ? "; abort, and plan a rollback"
                                    : "; start one of " + NameLists.text(peers) + " and retry, or abort"));
        }
    }

    private boolean stopped() {
        return NodeStatus.of(node, view) == NodeStatus.STOPPED;
    }

    /** A node that was planned as stopped may have been started while it waited for its turn. */
    private void stillStopped() {
        if (!back && hop.firstBatch() == 0 && PlanBasis.takenForStopped(plan, node) && view.containsKey(node)) {
            NodeStatus.signOfLife(node, view)
                    .ifPresent(why -> add(
                            HoldCode.NOT_OK_TO_STOP,
                            node + " was stopped at planning, so its turn has no drain, but now " + why
                                    + "; drain and stop it manually, or abort and plan again",
                            node));
        }
    }

    /** Checks {@code ok_to_stop}. A stopped node cannot answer, and a broken one must not veto its own rollback. */
    private void productAgrees() {
        NodeObservation own = view.get(node);
        if (plan.operation().keepsNodesInService() || own == null || stopped() || (cures() && !own.healthy())) {
            return;
        }
        // Without ok_to_stop, an agent objects only while the package database is locked.
        String objection =
                own.stopObjection().orElse(group.checks().okToStop() ? "its agent did not evaluate the check" : "");
        if (objection.isEmpty()) {
            return;
        }
        List<String> causes = members.keySet().stream()
                .filter(n -> group.has(n) && own.stopCauses().contains(members.get(n)))
                .toList();
        (causes.isEmpty() ? List.of(group.checks().okToStop() ? "" : node) : causes)
                .forEach(cause -> add(HoldCode.NOT_OK_TO_STOP, node + " is not ok to stop: " + objection, cause));
    }

    /** The limits protect nothing once a node belongs to another group than planned, as when a replica moves to another shard. */
    private void groupsUnchanged() {
        for (NodeGroup planned : plan.safeguards().groups()) {
            planned.nodes().stream()
                    .flatMap(n -> Optional.ofNullable(view.get(n)).stream())
                    .filter(o -> o.healthy()
                            && !o.group().equals(planned.id())
                            && !plan.operation().onlyCompensates())
                    .forEach(o -> add(
                            HoldCode.MEMBERS_DISAGREE,
                            o.node() + " was planned in " + planned.id().label() + ", and now reports "
                                    + (o.group().mayBe(planned.id())
                                            ? "no shard"
                                            : o.group().label() + "; move it back, or abort and plan again")));
        }
    }

    void takeOut() {
        Optional.ofNullable(view.get(node))
                // A return to the last good files keeps any later edit, and changes the files that nodes share.
                .filter(own -> !state.changed(node) && !plan.returnsToLastGood())
                .flatMap(own -> plan.reconfiguration().flatMap(r -> r.editedAgain(own)))
                .ifPresent(why -> add(HoldCode.CONFIGURATION_CHANGED, why, node));
        quorum();
        if (!plan.operation().keepsNodesInService() && !stopped()) {
            slots();
        }
        ownAnswers();
        othersServe(elsewhere);
        membersAgree(!healthy(node), elsewhere, membersOf(elsewhere));
        replicasAlike(false);
        versionsKnown();
        problems.addAll(FinishedNodes.wrongVersions(state, view));
        groupsUnchanged();
        productAgrees();
        if (gate.phase() != Phase.DRAIN) {
            stillStopped();
        }
        if (!cures()) {
            probe();
            problems.addAll(ExternalCheckGate.blockers(state, observed.checkResults()));
        }
    }

    /**
     * A rollback ignores the node's own reports, because it may be broken and its data came from its peers. It also ignores other nodes
     * that are out of service. Otherwise all remaining members, including drained ones, must agree on members and replicas.
     */
    void leave() {
        boolean gone = back || goneAlready();
        SortedSet<String> unasked = back ? elsewhere : new TreeSet<>();
        quorum();
        if (!gone) {
            ownAnswers();
        }
        if (members.keySet().stream().allMatch(n -> n.equals(node) || (state.passedOver(n) && !healthy(n)))
                && members.size() > 1) {
            add(HoldCode.NO_PEER, "no other member serves, so " + node + " holds the only copy of the data");
        }
        // Before a restore, the others are drained, which may fail their health checks, and their data is about to be
        // replaced.
        boolean restores = hop.rollbackOf().filter(RollbackSource::restores).isPresent();
        othersServe(restores ? state.facts().outOfService() : unasked);
        membersAgree(gone || !healthy(node), unasked, membersOf(unasked));
        if (!restores) {
            replicasAlike(gone);
        }
    }

    /** Whether an earlier attempt made the node leave although its result never arrived, so that no other member lists it. */
    private boolean goneAlready() {
        String own = plan.member(node).member();
        return state.attempts(node, Phase.LEAVE) > 0
                && members.keySet().stream()
                        .filter(n -> !n.equals(node) && !elsewhere.contains(n))
                        .flatMap(n -> Optional.ofNullable(view.get(n)).stream())
                        .noneMatch(o -> o.members().orElse(List.of()).contains(own));
    }

    /** The joining node may already be listed, because an earlier attempt may have partly succeeded. */
    void join() {
        if (PeerSelector.candidates(state, node).isEmpty()) {
            add(HoldCode.NO_PEER, "no serving node is available for " + node + " to join");
        }
        othersServe(elsewhere);
        membersAgree(true, elsewhere, elsewhere);
    }

    private void installedAndServing() {
        NodeObservation own = view.get(node);
        if (own == null) {
            silent(node);
            return;
        }
        Version expected = back ? state.versionBefore(node) : hop.to();
        // A watched node has shown its version, so a missing one only means that it has stopped answering.
        boolean wentDown = own.version().isEmpty()
                && !own.healthy()
                && state.healthCheck(node, gate.step()) == Plan.HealthCheck.WATCH;
        if (!wentDown && !own.version().equals(Optional.of(expected))) {
            String found = own.version().map(v -> "found " + v).orElse("but the node reports none");
            add(HoldCode.VERSION_WRONG, "expected version " + expected + ", " + found);
        }
        boolean stays = back || hop.from().equals(hop.to());
        String artifact = stays ? state.artifactBefore(node) : hop.artifact().sha256();
        boolean installedManually = own.artifactSha256().isEmpty()
                && state.artifactBefore(node).isEmpty()
                && state.versionBefore(node).equals(expected);
        if (!own.artifactSha256().equals(artifact)
                && !installedManually
                && !((stays || hop.usesLocalRelease()) && artifact.isEmpty())) {
            String has = own.artifactSha256().isEmpty() ? "an unknown artifact" : shortDigest(own.artifactSha256());
            add(HoldCode.ARTIFACT_WRONG, "expected artifact " + shortDigest(artifact) + ", found " + has);
        }
        if (!own.healthy()) {
            add(HoldCode.NODE_UNHEALTHY, notServing(node, own), node);
        }
        members.keySet().stream()
                .filter(n -> !n.equals(node) && !elsewhere.contains(n) && !view.containsKey(n) && !excused(n))
                .forEach(this::silent);
        SortedSet<String> optional = new TreeSet<>(elsewhere);
        if (plan.operation().onlyCompensates() || OldRelease.returning(state)) {
            // A leave or stop that is still to be undone may have failed, or been undone manually.
            optional.addAll(state.facts().left());
            optional.addAll(state.facts().down());
            optional.remove(node);
        }
        membersAgree(false, elsewhere, optional);
        if (!problems.isEmpty() && own.healthy() && QuorumRules.apply(state, node)) {
            // Names the members that have died meanwhile, so that an operator can skip them.
            members.keySet().stream()
                    .filter(n -> !elsewhere.contains(n) && !excused(n))
                    .flatMap(n -> Optional.ofNullable(view.get(n)).stream())
                    .filter(o -> !o.healthy())
                    .forEach(o -> add(HoldCode.NODE_UNHEALTHY, notServing(o.node(), o), o.node()));
        }
    }

    /** Whether this is a rollback, restore or repair. These may fix a failing service, so external checks must not block them. */
    private boolean cures() {
        return back || plan.operation().recovers();
    }

    /** Whether clients can be expected to reach the service. While all nodes of a group are drained, they cannot until the first one is undrained. */
    private boolean reachable() {
        return plan.groups().stream()
                .allMatch(g -> g.nodes().stream()
                        .anyMatch(n -> n.equals(node)
                                ? !state.hasAhead(node, Phase.UNDRAIN) || neverDrained()
                                : state.facts().serving(n)));
    }

    /** A single server's {@code undrain} may only complete its start, as under Compose. One that was down may have been drained earlier. */
    private boolean neverDrained() {
        return plan.members().size() == 1
                && !Compensations.open(state, node, Phase.DRAIN)
                && !ClientAccess.isClosed(state, node)
                && !state.monitoring().known(node, HoldCode.NODE_UNHEALTHY);
    }

    /** A node that did not serve before the start takes a slot like one that was taken out. */
    private void slots() {
        TreeSet<String> absent = new TreeSet<>(state.facts().outOfService());
        List<String> down = members.keySet().stream()
                .filter(n -> !n.equals(node) && excused(n))
                .toList();
        List<String> blocking =
                down.stream().filter(n -> group.has(n) && !state.passedOver(n)).toList();
        absent.addAll(blocking);
        absent.remove(node);
        SortedSet<String> own = group.among(absent);
        int out = own.size();
        if (out > 0 && out + 1 > group.maxUnavailable()) {
            add(
                    HoldCode.NO_SLOT,
                    NameLists.text(own) + (out == 1 ? " is" : " are") + " already out of service, and "
                            + (group.id().equals(GroupId.NONE)
                                    ? "--max-unavailable"
                                    : "the limit" + group.id().where()) + " is " + group.maxUnavailable(),
                    blocking.isEmpty() ? "" : blocking.get(0));
        }
        if (absent.isEmpty() && down.isEmpty()) {
            return;
        }
        SortedSet<String> then = new TreeSet<>(absent);
        then.add(node);
        SortedSet<String> missing = new TreeSet<>(then);
        missing.addAll(down);
        if (plan.members().size() - missing.size() < plan.minServing()) {
            add(
                    HoldCode.NO_SLOT,
                    "fewer than " + plan.minServing() + " nodes (--min-serving) would serve without "
                            + NameLists.text(missing));
        } else if (group.nodes().size() - group.among(missing).size() < group.minServing()) {
            add(
                    HoldCode.NO_SLOT,
                    "fewer than " + group.minServing() + " nodes would serve"
                            + group.id().where() + " without " + NameLists.text(group.among(missing)));
        }
        SortedSet<String> domains = FailureDomains.among(plan, then);
        if (domains.size() > 1) {
            add(
                    HoldCode.NO_SLOT,
                    "nodes of " + String.join(" and ", domains) + " would be out of service at once: "
                            + NameLists.text(then));
        }
    }

    /**
     * Whether the node does not serve and the rollout expects that: it is excluded or skipped, or was down at the start and has not had its
     * turn.
     */
    private boolean excused(String n) {
        NodeObservation o = view.get(n);
        // A repair, or a rollback that restores a member of a quorum, must not wait for other nodes that are down.
        boolean restoresMember = back
                && QuorumRules.apply(state, node)
                && state.node(node) instanceof Gating g
                && g.purpose() == GatePurpose.VERIFY;
        boolean returnsAfterAbort = known && OldRelease.returning(state);
        if (state.passedOver(n) || plan.operation().onlyCompensates() || restoresMember || returnsAfterAbort) {
            return !healthy(n);
        }
        return known
                && o != null
                && !o.healthy()
                && !state.facts().upgraded().contains(n)
                && state.monitoring().known(n, HoldCode.NODE_UNHEALTHY);
    }

    /** The node's data is unknown while its agent does not answer, and it may have the only copy. */
    private void ownAnswers() {
        if (!view.containsKey(node)) {
            silent(node);
        }
    }

    private void othersServe(Set<String> except) {
        for (String other : members.keySet()) {
            if (other.equals(node) || except.contains(other) || excused(other)) {
                continue;
            }
            NodeObservation o = view.get(other);
            if (o == null) {
                silent(other);
            } else if (!o.healthy()) {
                add(HoldCode.NODE_UNHEALTHY, notServing(other, o), other);
            }
        }
    }

    /**
     * Every member of the node's group must list exactly the expected members. It may list those of other groups too.
     *
     * @param ownOptional whether to ignore the node's own list and its presence in the other lists
     * @param unasked nodes whose own list is ignored
     * @param optional nodes that may be listed or not
     */
    private void membersAgree(boolean ownOptional, Set<String> unasked, Set<String> optional) {
        if (!group.checks().membersCompared()) {
            return;
        }
        SortedSet<String> peers = group.among(members.keySet());
        SortedSet<String> expected = names(peers);
        SortedSet<String> either = names(group.among(optional));
        either.addAll(group.strangers(
                plan.members().stream().collect(Collectors.toMap(Plan.Member::node, Plan.Member::member))));
        members.forEach((n, member) -> {
            if (!n.equals(node) && group.has(n) && excused(n)) {
                either.add(member);
            }
        });
        if (ownOptional) {
            either.add(plan.member(node).member());
        }
        MemberListCache<Optional<MemberMismatch>> compared = new MemberListCache<>();
        for (String n : peers) {
            NodeObservation o = view.get(n);
            if ((n.equals(node) && ownOptional) || unasked.contains(n) || (!n.equals(node) && excused(n))) {
                continue;
            }
            if (o == null) {
                if (n.equals(node)) {
                    silent(n);
                }
                continue;
            }
            if (o.members().isEmpty()) {
                add(HoldCode.MEMBERS_DISAGREE, n + " reports no member list");
                continue;
            }
            compared.computeIfAbsent(o.members().get(), list -> mismatch(new TreeSet<>(list), expected, either))
                    .ifPresent(m -> add(HoldCode.MEMBERS_DISAGREE, m.sentence(n)));
        }
    }

    private Optional<MemberMismatch> mismatch(
            SortedSet<String> listed, SortedSet<String> expected, Set<String> either) {
        return listed.equals(expected) || agrees(without(listed, either), without(expected, either))
                ? Optional.empty()
                : Optional.of(MemberMismatch.of(expected, listed, either));
    }

    /** Members that the plan does not have are tolerated where they count against the quorum, or may be its absent nodes. */
    private boolean agrees(SortedSet<String> listed, SortedSet<String> expected) {
        SortedSet<String> extra = without(listed, expected);
        Safeguards safeguards = plan.safeguards();
        return listed.containsAll(expected)
                && (group.checks().quorum()
                        || extra.size() <= safeguards.absent().size())
                && plan.members().stream().noneMatch(m -> extra.contains(m.member()));
    }

    private SortedSet<String> names(Collection<String> nodes) {
        SortedSet<String> names = new TreeSet<>();
        nodes.forEach(n -> names.add(plan.member(n).member()));
        return names;
    }

    private static SortedSet<String> without(Set<String> names, Set<String> some) {
        SortedSet<String> others = new TreeSet<>(names);
        others.removeAll(some);
        return others;
    }

    /** The given nodes that have not left the cluster. */
    private SortedSet<String> membersOf(Set<String> nodes) {
        SortedSet<String> members = new TreeSet<>(nodes);
        members.removeAll(state.facts().left());
        return members;
    }

    /**
     * Every member of the group must report the same replicas. A node that answers but does not serve counts too, because it may have data that no other
     * has. Known differences come first, since a hold names its first problem.
     *
     * @param gone whether the node has already left, so that its replicas are not compared
     */
    private void replicasAlike(boolean gone) {
        if (!plan.replicasCompared() || !group.checks().replicasCompared()) {
            return;
        }
        Optional<Map.Entry<String, SortedMap<String, String>>> reference = Optional.empty();
        List<String> unknown = new ArrayList<>();
        for (String n : group.among(members.keySet())) {
            NodeObservation o = view.get(n);
            boolean own = n.equals(node);
            boolean mute = o != null && !o.healthy() && o.replicas().isEmpty();
            boolean between = elsewhere.contains(n) && (back || !healthy(n));
            if (o == null || between || (own && (gone || mute)) || (!own && mute && state.passedOver(n))) {
                continue;
            }
            if (o.replicas().isEmpty()) {
                unknown.add(n);
            } else if (reference.isEmpty()) {
                reference = Optional.of(Map.entry(n, o.replicas().get()));
            } else {
                compare(
                        reference.get().getKey(),
                        reference.get().getValue(),
                        n,
                        o.replicas().get());
            }
        }
        unknown.forEach(n -> add(HoldCode.REPLICAS_DIFFER, n + " does not report its replicas"));
    }

    private void compare(String a, SortedMap<String, String> left, String b, SortedMap<String, String> right) {
        TreeSet<String> names = new TreeSet<>(left.keySet());
        names.addAll(right.keySet());
        for (String name : names) {
            String l = left.getOrDefault(name, "nothing");
            String r = right.getOrDefault(name, "nothing");
            if (!l.equals(r)) {
                add(
                        HoldCode.REPLICAS_DIFFER,
                        "replicas of " + name + " differ: " + a + " has " + l + ", " + b + " has " + r);
                return;
            }
        }
    }

    /** A node can rejoin in the middle of an upgrade, while the others run two releases. */
    private boolean keptByRejoin(String other, Version running) {
        return plan.rejoins()
                && members.containsKey(other)
                && state.versionBefore(other).equals(running);
    }

    private void versionsKnown() {
        SortedMap<String, Version> strange = new TreeMap<>();
        view.values().stream()
                .filter(o -> !state.passedOver(o.node()))
                .forEach(o -> o.version()
                        .filter(v -> !v.equals(hop.from()) && !v.equals(hop.to()) && !keptByRejoin(o.node(), v))
                        .ifPresent(v -> strange.put(o.node(), v)));
        strange.forEach((n, v) -> add(
                HoldCode.VERSION_WRONG,
                n + " runs the wrong version: expected " + hop.from()
                        + (hop.from().equals(hop.to()) ? "" : " or " + hop.to()) + ", found " + v));
    }

    private static String notServing(String n, NodeObservation o) {
        return n + " is not serving" + (o.unhealthyReason().isEmpty() ? "" : " (" + o.unhealthyReason() + ")");
    }

    private boolean healthy(String n) {
        NodeObservation o = view.get(n);
        return o != null && o.healthy();
    }

    private void add(HoldCode code, String sentence) {
        problems.add(new GateProblem(code, sentence));
    }

    private void add(HoldCode code, String sentence, String faulty) {
        problems.add(new GateProblem(code, sentence, faulty));
    }

    private void silent(String n) {
        add(HoldCode.AGENT_SILENT, "no answer from " + n + ": its agent is not responding, or its product hangs", n);
    }

    private static String shortDigest(String sha256) {
        return sha256.substring(0, Math.min(12, sha256.length()));
    }
}
