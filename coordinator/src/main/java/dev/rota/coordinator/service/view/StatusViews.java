package dev.rota.coordinator.service.view;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.inventory.HotFix;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.monitoring.SmokeAlarm;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.explain.SmokeAlarmText;
import dev.rota.coordinator.explain.Stall;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.ledger.ClusterFacts;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.ledger.MixedVersions;
import dev.rota.coordinator.ledger.SelfUpgradeExclusion;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClockSkewMonitor;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.dispatch.SilentAgentMonitor;
import dev.rota.coordinator.runtime.doctor.Doctor;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the responses that describe clusters and nodes. */
public final class StatusViews {

    private final StateReader state;
    private final ClusterConfig config;
    private final ClusterRecipes revisions;
    private final AgentRegistry agents;
    private final CoordinatorMembers members;
    private final Journal journal;
    private final SilentAgentMonitor silentAgents;
    private final ModuleMonitor moduleWatch;
    private final CoordinatorViews coordinators;
    private final LiveRolloutViews rollouts;
    private final RunViews runs;
    private final Forecasts forecasts;
    private final Clock clock;
    private final ClockSkewMonitor clocks;
    private final String name;
    private final String version;

    public StatusViews(
            StateReader state,
            ClusterConfig config,
            ClusterRecipes revisions,
            AgentRegistry agents,
            CoordinatorMembers members,
            Journal journal,
            SilentAgentMonitor silentAgents,
            ModuleMonitor moduleWatch,
            CoordinatorViews coordinators,
            LiveRolloutViews rollouts,
            RunViews runs,
            Forecasts forecasts,
            Clock clock,
            ClockSkewMonitor clocks,
            String name,
            String version) {
        this.state = state;
        this.config = config;
        this.revisions = revisions;
        this.agents = agents;
        this.members = members;
        this.journal = journal;
        this.silentAgents = silentAgents;
        this.moduleWatch = moduleWatch;
        this.coordinators = coordinators;
        this.rollouts = rollouts;
        this.runs = runs;
        this.forecasts = forecasts;
        this.clock = clock;
        this.clocks = clocks;
        this.name = name;
        this.version = version;
    }

    /** {@code confirmed} is whether a majority has confirmed that the state is current. */
    public Status status(boolean confirmed) {
        Status.Builder b = Status.newBuilder()
                .setCoordinator(name)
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
        b.addAllReleases(releases().all());
        state.get().runs().unfinished().forEach(r -> b.addRuns(runs.brief(r)));
        return b.build();
    }

    public AvailableReleaseViews releases() {
        return new AvailableReleaseViews(state, config, agents, clock);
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
        alarms(r).forEach(alarm -> alarm.addTo(b));
        alarms(r).forEach(alarm -> b.addProblems(ProblemViews.of(alarm.finding(b.getName(), r.id()))));
        ScheduleViews.barred(r).ifPresent(b::setBarred);
        return b.build();
    }

    private Cluster cluster(Inventory.Cluster c) {
        List<LiveNode> live = c.nodeNames().stream().map(agents::node).toList();
        TreeSet<Version> versions = new TreeSet<>();
        live.forEach(n -> n.observation().flatMap(NodeObservation::version).ifPresent(versions::add));
        ModuleWarnings modules = new ModuleWarnings(state, moduleWatch, c);
        SortedMap<String, NodeObservation> seen = agents.observations(c);
        Cluster.Builder b = Cluster.newBuilder()
                .setName(c.name())
                .setRecipe(c.recipe())
                .setNodes(c.nodes().size())
                .setConnected((int) live.stream().filter(LiveNode::connected).count())
                .setServing((int)
                        c.nodeNames().stream().filter(n -> serving(c, n, seen)).count())
                .addAllVersions(versions.stream().map(Version::text).toList())
                .setLeftOver(facts().leftOver(c.name()).size())
                .setStale(modules.stale())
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
        alarms(c).forEach(alarm -> new Alarm(alarm.code(), alarm.sentence()).addTo(b));
        b.addAllHotFixes(HotFix.sentences(seen.values()));
        mixed(c).ifPresent(m -> b.setMixedSince(TimeCodec.timestamp(m.since()))
                .setMixedLimitMs((int) m.limit().toMillis()));
        return b.build();
    }

    /** The alarms of a cluster and of its active rollout. They are part of its assessment. */
    public List<Doctor.Finding> alarms(Inventory.Cluster c) {
        List<Doctor.Finding> all = new ArrayList<>();
        state.get()
                .active(c.name())
                .ifPresent(r -> alarms(r).forEach(alarm -> all.add(alarm.finding(c.name(), r.id()))));
        List<Alarm> others = new ArrayList<>();
        SmokeAlarmText.of(state.get(), c.name())
                .forEach(text -> others.add(new Alarm(HoldCode.SMOKE_FAILED.name(), text.sentence())));
        others.addAll(new ModuleWarnings(state, moduleWatch, c).alarms());
        releases()
                .withdrawn(c)
                .forEach(sentence -> others.add(new Alarm(RefusalCode.RELEASE_WITHDRAWN.name(), sentence)));
        mixed(c).filter(m -> m.tooLong(clock.now()))
                .ifPresent(m -> others.add(new Alarm(DiagnosticCode.MIXED_TOO_LONG.name(), m.sentence(clock.now()))));
        others.forEach(alarm -> all.add(alarm.finding(c.name(), "")));
        return all;
    }

    /** The recorded mix of versions, unless an operator has since moved all nodes to one version. */
    private Optional<MixedVersions> mixed(Inventory.Cluster c) {
        long versions = agents.observations(c).values().stream()
                .flatMap(o -> o.version().stream())
                .distinct()
                .count();
        boolean now = versions > 1 || state.get().active(c.name()).isPresent();
        return MixedVersions.of(state.get(), c.name()).filter(m -> now);
    }

    private List<Alarm> alarms(RolloutState r) {
        Stream<Alarm> stall = Stall.of(r, clock.now())
                .map(s -> new Alarm(
                        DiagnosticCode.STALLED.name(),
                        s.subject() + " should have ended by " + s.since() + "; likely cause: "
                                + s.cause(r, n -> agents.node(n).connected())))
                .stream();
        Stream<Alarm> calendar = Stream.of(forecasts.of(r).alarm())
                .filter(alarm -> !alarm.isEmpty())
                .map(alarm -> new Alarm(RefusalCode.NEVER_FITS.name(), alarm));
        Stream<Alarm> silent =
                silentAgents.of(r.id()).stream().map(why -> new Alarm(WaitExplanation.AGENT_SILENT, why));
        Stream<Alarm> down = Stream.of(rollouts.causes(r).serviceDown())
                .filter(cause -> !cause.isEmpty())
                .map(cause -> new Alarm(DiagnosticCode.SERVICE_DOWN.name(), "the service is down: " + cause));
        return Stream.of(
                        down,
                        rollouts.recipeAlarm(r).stream(),
                        silent,
                        stall,
                        calendar,
                        MonitoringViews.alarms(r).stream())
                .flatMap(alarms -> alarms)
                .toList();
    }

    public NodeList nodes(List<Inventory.Cluster> clusters) {
        NodeList.Builder b = NodeList.newBuilder();
        clusters.forEach(c -> {
            ModuleWarnings modules = new ModuleWarnings(state, moduleWatch, c);
            SortedMap<String, NodeObservation> seen = agents.observations(c);
            c.nodes().forEach(n -> b.addNodes(node(c, n, modules, seen)));
        });
        return b.build();
    }

    private ClusterFacts facts() {
        return state.get().clusterFacts();
    }

    private Optional<RecordedNode> recorded(String node) {
        return Optional.ofNullable(facts().recorded().get(node));
    }

    private Node node(
            Inventory.Cluster c, Inventory.Node n, ModuleWarnings modules, SortedMap<String, NodeObservation> seen) {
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
                .setApart(apart(c, n.name(), seen))
                .setStatus(NodeStatus.of(n.name(), seen).label());
        unproven(n.name(), seen).ifPresent(b::addProblems);
        modules.stale(n.name()).ifPresent(s -> {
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
        facts().leftOver(c.name()).stream()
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
        if (state.get().active(c.name()).isEmpty()) {
            alone(c, n.name(), seen).ifPresent(b::addProblems);
        }
        state.get().active(c.name()).ifPresent(r -> {
            b.setPhase(phase(r, n.name()));
            LiveRolloutViews.warning(r, n.name()).ifPresent(b::addProblems);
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

    /** Reports a node outside its cluster, which an operator must repair. During a rollout, nodes leave and join by design. */
    private static Optional<String> alone(Inventory.Cluster c, String node, SortedMap<String, NodeObservation> seen) {
        return MembershipCheck.isAlone(c, node, seen)
                ? Optional.of(
                        "the node is outside the cluster: it lists no other node, and none lists it; see 'rota recover "
                                + c.name() + "'")
                : Optional.empty();
    }

    /** During a rollout, a node runs outside the cluster by design, and is drained. */
    private boolean apart(Inventory.Cluster c, String node, SortedMap<String, NodeObservation> seen) {
        return state.get().active(c.name()).isEmpty()
                && NodeStatus.of(node, seen) == NodeStatus.SERVING
                && MembershipCheck.isAlone(c, node, seen);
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
        return Optional.ofNullable(r.nodes().get(node))
                .map(s -> s.match(new NodeState.Cases<String>() {
                    @Override
                    public String waiting(NodeState.Waiting w) {
                        return RolloutViews.resting(r, node);
                    }

                    @Override
                    public String ready(NodeState.Ready x) {
                        return "waiting";
                    }

                    @Override
                    public String working(NodeState.Working w) {
                        return w.phase().label();
                    }

                    @Override
                    public String gating(NodeState.Gating g) {
                        return g.purpose().label() + " gate";
                    }

                    @Override
                    public String retrying(NodeState.Retrying x) {
                        return x.phase().label() + " again soon";
                    }

                    @Override
                    public String stuck(NodeState.Stuck st) {
                        return "held in " + st.phase().label();
                    }
                }))
                .orElse("");
    }

    /** Explains a node's state. During a rollout, the rollout's explanation is used. */
    Explanation explainNode(Inventory.Cluster c, String node) {
        Optional<RolloutState> active = state.get().active(c.name());
        if (active.isPresent()) {
            return rollouts.why(active.get(), node);
        }
        LiveNode live = agents.node(node);
        Explanation.Builder b = Explanation.newBuilder().setSubject(node).setNode(node);
        if (!live.connected()) {
            live.lastSeen().ifPresent(t -> b.setSince(TimeCodec.timestamp(t)));
            return b.setState("disconnected")
                    .setCode(HoldCode.AGENT_SILENT.name())
                    .setWaitingFor("the agent of " + node + " to connect; "
                            + state.get()
                                    .registry()
                                    .access()
                                    .lockout(node)
                                    .orElse("run 'rota-agent check' on the node"))
                    .build();
        }
        SortedMap<String, NodeObservation> seen = agents.observations(c);
        boolean serving = serving(c, node, seen);
        live.observation().ifPresent(o -> {
            if (!o.unhealthyReason().isEmpty()) {
                b.addEvidence(o.unhealthyReason());
            }
            b.addAllEvidence(o.problems());
        });
        unproven(node, seen).ifPresent(b::addEvidence);
        Optional<String> alone = alone(c, node, seen);
        if (alone.isPresent()) {
            return b.setState("not serving")
                    .setCode(RefusalCode.MEMBERS_DISAGREE.name())
                    .mergeFrom(RolloutViews.waitingFor(Awaited.operator("" + node
                            + " is outside the cluster; rejoin it manually and return it to the load balancer")))
                    .addEvidence(alone.get())
                    .build();
        }
        return b.setState(serving ? "serving" : "not serving")
                .setCode(serving ? "" : HoldCode.NODE_UNHEALTHY.name())
                .setWaitingFor(serving ? "nothing" : "the product on " + node + " to become healthy")
                .build();
    }
}
