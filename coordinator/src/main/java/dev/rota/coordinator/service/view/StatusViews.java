package dev.rota.coordinator.service.view;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.inventory.HotFix;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.monitoring.SmokeAlarm;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.ledger.SelfUpgradeExclusion;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.doctor.Finding;
import dev.rota.coordinator.runtime.drift.ModuleMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.service.recovery.ProblemViews;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.Status;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/** Builds the responses that describe clusters and nodes. */
public record StatusViews(
        StateReader state,
        ClusterConfig config,
        ClusterRecipes revisions,
        AgentRegistry agents,
        CoordinatorMembers members,
        Journal journal,
        ModuleMonitor moduleWatch,
        CoordinatorViews coordinators,
        LiveRolloutViews rollouts,
        RunViews runs,
        AvailableReleaseViews releases,
        Alarms alarms,
        Clock clock,
        ClockSkewMonitor clocks,
        String version) {

    /** {@code confirmed} is whether a majority has confirmed that the state is current. */
    public Status status(boolean confirmed) {
        Status.Builder b = Status.newBuilder()
                .setCoordinator(members.own())
                .setVersion(version)
                .setLeader(members.leads())
                .setLeaderName(members.leaderName())
                .setTerm(journal.term())
                .setCommittedIndex(journal.committedIndex())
                .setMayBeOld(!confirmed);
        config.inventory().clusters().forEach(c -> b.addClusters(cluster(c)));
        SelfUpgradeExclusion.active(state.get()).ifPresent(r -> b.addClusters(selfUpgrade(r)));
        b.addAllCoordinators(coordinators.all());
        calendar(b);
        b.addAllReleases(releases.all());
        state.get().runs().unfinished().forEach(r -> b.addRuns(runs.brief(r)));
        return b.build();
    }

    /** Adds the global pause, freezes and clock problem. Only the leader receives the agents' times, and only its own clock matters. */
    private void calendar(Status.Builder b) {
        Calendar calendar = state.get().calendar();
        calendar.globalPause().ifPresent(s -> b.setStandstill(CalendarViews.standstill(s)));
        b.addAllFreezes(CalendarViews.freezes(calendar, f -> f.covers(clock.now())));
        if (members.leads()) {
            b.setClockProblem(clocks.problem().orElse(""));
        }
    }

    /** An unfinished self-upgrade is listed like a cluster that consists of all agents. */
    private Cluster selfUpgrade(RolloutState r) {
        List<LiveNode> connected = r.nodes().keySet().stream()
                .map(agents::node)
                .filter(LiveNode::connected)
                .toList();
        Cluster.Builder b = Cluster.newBuilder()
                .setName(r.plan().cluster())
                .setRecipe(r.plan().product())
                .setNodes(r.nodes().size())
                .setConnected(connected.size())
                .setServing(connected.size())
                .addAllVersions(connected.stream()
                        .map(LiveNode::agentVersion)
                        .distinct()
                        .sorted()
                        .toList())
                .setActiveRollout(r.id())
                .setActiveRolloutState(r.status().label());
        alarms.of(r).forEach(alarm -> addAlarm(b.addProblems(ProblemViews.of(alarm)), alarm));
        ScheduleViews.barred(r).ifPresent(b::setBarred);
        return b.build();
    }

    private Cluster cluster(Inventory.Cluster c) {
        List<LiveNode> live = c.nodeNames().stream().map(agents::node).toList();
        TreeSet<Version> versions = new TreeSet<>();
        live.forEach(n -> n.observation().flatMap(NodeObservation::version).ifPresent(versions::add));
        SortedMap<String, NodeObservation> seen = agents.observations(c);
        Cluster.Builder b = Cluster.newBuilder()
                .setName(c.name())
                .setRecipe(c.recipe())
                .setNodes(c.nodes().size())
                .setConnected((int) live.stream().filter(LiveNode::connected).count())
                .setServing((int)
                        c.nodeNames().stream().filter(n -> serving(c, n, seen)).count())
                .addAllVersions(versions.stream().map(Version::text).toList())
                .setLeftOver(state.get().clusterFacts().leftOver(c.name()).size())
                .setStale(moduleWatch.of(c).stale().size())
                .setDrifting((int) c.nodeNames().stream()
                        .filter(n ->
                                recorded(n).filter(r -> !r.drift().isEmpty()).isPresent())
                        .count());
        state.get().active(c.name()).ifPresent(r -> {
            b.setActiveRollout(r.id())
                    .setActiveRolloutState(r.status().label())
                    .setGoingBack(RolloutHistory.sentence(r, revisions.hazards(r.plan(), state.get())));
            ScheduleViews.barred(r).ifPresent(b::setBarred);
        });
        if (b.getActiveRollout().isEmpty()) {
            Finalization.pending(state.get(), c.name()).ifPresent(r -> b.setFinalizePending(r.id()));
        }
        alarms.of(c).forEach(alarm -> addAlarm(b, alarm));
        b.addAllHotFixes(HotFix.sentences(seen.values()));
        alarms.mixed(c)
                .ifPresent(m -> b.setMixedSince(TimeCodec.timestamp(m.since()))
                        .setMixedLimitMs((int) m.limit().toMillis()));
        return b.build();
    }

    private static void addAlarm(Cluster.Builder cluster, Finding alarm) {
        cluster.addAlarms(alarm.code() + ": " + alarm.sentence()).addAlarmCodes(alarm.code());
    }

    public NodeList nodes(List<Inventory.Cluster> clusters) {
        NodeList.Builder b = NodeList.newBuilder();
        clusters.forEach(c -> {
            ModuleMonitor.Findings modules = moduleWatch.of(c);
            SortedMap<String, NodeObservation> seen = agents.observations(c);
            c.nodes().forEach(n -> b.addNodes(node(c, n, modules, seen)));
        });
        return b.build();
    }

    private Optional<RecordedNode> recorded(String node) {
        return Optional.ofNullable(state.get().clusterFacts().recorded().get(node));
    }

    private Node node(
            Inventory.Cluster c,
            Inventory.Node n,
            ModuleMonitor.Findings modules,
            SortedMap<String, NodeObservation> seen) {
        LiveNode live = agents.node(n.name());
        Node.Builder b = Node.newBuilder()
                .setCluster(c.name())
                .setName(n.name())
                .setZone(n.zone())
                .setRole(live.observation()
                        .map(o -> o.group().role())
                        .filter(role -> !role.isEmpty())
                        .orElse(n.role()))
                .setShard(live.observation().map(o -> o.group().shard()).orElse(""))
                .setHost(n.host())
                .setConnected(live.connected())
                .setAgentVersion(live.agentVersion())
                .setServing(serving(c, n.name(), seen))
                .setApart(NodeStatus.of(n.name(), seen) == NodeStatus.SERVING
                        && alone(c, n.name(), seen).isPresent())
                .setStatus(NodeStatus.of(n.name(), seen).label());
        unproven(n.name(), seen).ifPresent(b::addProblems);
        Optional.ofNullable(modules.stale().get(n.name())).ifPresent(s -> {
            b.addAllStaleModules(s.modules());
            if (!s.why().isEmpty()) {
                b.addProblems(s.sentence(n.name()));
            }
        });
        live.lastSeen().ifPresent(t -> b.setLastSeen(TimeCodec.timestamp(t)));
        live.observation()
                .ifPresent(o -> b.setMember(o.member())
                        .setVersion(o.version().map(Version::text).orElse(""))
                        .setArtifactSha256(o.artifactSha256())
                        .setUnhealthyReason(o.unhealthyReason())
                        .addAllMembers(o.members().orElse(List.of()))
                        .setDiskFreeBytes(o.diskFreeBytes())
                        .addAllProblems(o.problems()));
        if (!revisions.sharesRevision(c, n.name())) {
            b.addProblems("its recipe " + live.recipe() + " differs from the coordinator's");
        }
        state.get().clusterFacts().leftOver(c.name()).stream()
                .filter(left -> left.node().equals(n.name()))
                .forEach(left -> b.addProblems(left.sentence() + ": rota doctor " + c.name()));
        state.get()
                .registry()
                .smokeAlarms(c.name())
                .of(n.name())
                .map(SmokeAlarm::title)
                .distinct()
                .forEach(title ->
                        b.addProblems("it keeps failing the smoke test '" + title + "': rota doctor " + c.name()));
        recorded(n.name()).ifPresent(r -> {
            b.addAllDrift(r.drift());
            r.driftSince().ifPresent(t -> b.setDriftSince(TimeCodec.timestamp(t)));
        });
        alone(c, n.name(), seen).ifPresent(why -> b.addProblems(why + "; see 'rota recover " + c.name() + "'"));
        state.get().active(c.name()).ifPresent(r -> {
            b.setPhase(phase(r, n.name()));
            if (LiveRolloutViews.faulty(r).contains(n.name())) {
                b.addProblems("it holds up rollout " + r.id() + ": rota why " + n.name());
            }
        });
        return b.build();
    }

    /** Why a product that does not answer is not reported as stopped. */
    private static Optional<String> unproven(String node, SortedMap<String, NodeObservation> seen) {
        return Optional.ofNullable(seen.get(node))
                .filter(o -> !o.answers())
                .flatMap(o -> NodeStatus.mayServe(node, seen))
                .map(why -> "the product may still be serving: " + why);
    }

    /** During a rollout, nodes leave and join by design. */
    private Optional<String> alone(Inventory.Cluster c, String node, SortedMap<String, NodeObservation> seen) {
        return Optional.of("the node is outside the cluster: it lists no other node, and none lists it")
                .filter(any -> state.get().active(c.name()).isEmpty() && MembershipCheck.isAlone(c, node, seen));
    }

    private boolean serving(Inventory.Cluster c, String node, SortedMap<String, NodeObservation> seen) {
        LiveNode live = agents.node(node);
        return live.connected()
                && live.observation().filter(NodeObservation::healthy).isPresent()
                && state.get()
                        .active(c.name())
                        .filter(r -> r.facts().outOfService().contains(node))
                        .isEmpty()
                && !MembershipCheck.isAlone(c, node, seen);
    }

    private static String phase(RolloutState r, String node) {
        NodeState at = r.nodes().get(node);
        if (at instanceof NodeState.Working w) {
            return w.phase().label();
        } else if (at instanceof NodeState.Gating g) {
            return g.purpose().label() + " gate";
        } else if (at instanceof NodeState.Retrying retrying) {
            return retrying.phase().label() + " again soon";
        } else if (at instanceof NodeState.Stuck stuck) {
            return "held in " + stuck.phase().label();
        } else if (at instanceof NodeState.Waiting) {
            return RolloutViews.resting(r, node);
        }
        return at == null ? "" : "waiting";
    }

    /** Explains a node's state. During a rollout, the rollout's explanation is used. Otherwise the assessment adds the problems. */
    Explanation explainNode(Inventory.Cluster c, String node) {
        Optional<RolloutState> active = state.get().active(c.name());
        if (active.isPresent()) {
            return rollouts.why(active.get(), node);
        }
        LiveNode live = agents.node(node);
        SortedMap<String, NodeObservation> seen = agents.observations(c);
        Explanation.Builder b =
                Explanation.newBuilder().setSubject(node).setNode(node).setWaitingFor("nothing");
        if (!live.connected()) {
            return b.setState("disconnected").build();
        }
        live.observation().ifPresent(o -> {
            if (!o.unhealthyReason().isEmpty()) {
                b.addEvidence(o.unhealthyReason());
            }
            b.addAllEvidence(o.problems());
        });
        unproven(node, seen).ifPresent(b::addEvidence);
        alone(c, node, seen).ifPresent(b::addEvidence);
        return b.setState(serving(c, node, seen) ? "serving" : "not serving").build();
    }
}
