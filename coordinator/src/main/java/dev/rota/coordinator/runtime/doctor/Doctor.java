package dev.rota.coordinator.runtime.doctor;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.ReloadAnswers;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.history.ReloadHistory;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.DataRecords;
import dev.rota.coordinator.ledger.Finalization;
import dev.rota.coordinator.ledger.SelfUpgradeExclusion;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.Topology;
import dev.rota.coordinator.plan.data.DataAdvice;
import dev.rota.coordinator.plan.rollback.RepairPlanner;
import dev.rota.coordinator.plan.upgrade.VersionSpread;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.agents.ClusterRecipes;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.coordinator.runtime.dispatch.RestoreCheck;
import dev.rota.coordinator.runtime.dispatch.SilentAgentMonitor;
import dev.rota.coordinator.runtime.drift.ModuleMonitor;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Diagnoses problems that need an operator, from the committed state and the latest agent reports. */
public record Doctor(
        StateReader state,
        ClusterConfig config,
        AgentRegistry agents,
        SilentAgentMonitor silentAgents,
        ModuleMonitor moduleWatch,
        Repairs repairs,
        ClusterRecipes revisions,
        ConfigurationDoctor configuration,
        Clock clock) {

    /** The findings for a cluster. */
    public List<Finding> cluster(Inventory.Cluster cluster) {
        List<Finding> all = new ArrayList<>();
        advice(cluster).stream()
                .flatMap(advice -> advice.questions().open().stream())
                .forEach(q -> all.add(new Finding(cluster.name(), RefusalCode.DATA_UNKNOWN, q.problem(), q.answers())
                        .withNode(q.subject().equals(cluster.name()) ? "" : q.subject())));
        all.addAll(leftOver(cluster.name(), state.get().clusterFacts().leftOver(cluster.name())));
        for (String n : cluster.nodeNames()) {
            Optional.ofNullable(state.get().clusterFacts().recorded().get(n))
                    .filter(r -> !r.drift().isEmpty())
                    .ifPresent(r -> all.add(new Finding(
                                    cluster.name(),
                                    RefusalCode.DRIFT,
                                    n + " " + String.join("; ", r.drift()),
                                    "correct the node, or accept the change: rota nodes accept " + n + " --reason TEXT")
                            .withNode(n)
                            .withSince(r.driftSince())));
        }
        Optional<RolloutState> active = state.get().active(cluster.name());
        active.flatMap(this::waits).ifPresent(all::add);
        if (active.map(ClusterQueue::waitsToBegin).orElse(true)) {
            all.addAll(modules(cluster));
        }
        if (active.isEmpty()) {
            advice(cluster).ifPresent(advice -> all.addAll(data(cluster, advice)));
            unfinishedFinalize(cluster.name()).ifPresent(all::add);
            repairs.recipe(cluster)
                    .flatMap(recipe -> tooManyVersions(cluster, recipe))
                    .ifPresent(all::add);
        }
        // A rollout that waits must not hide a node that should serve and is down.
        if (active.filter(r -> r.status().waitsSince().isEmpty() && !blockedBeforeTurn(r))
                .isEmpty()) {
            cluster.nodeNames().stream()
                    .filter(n -> active.filter(r -> !r.facts().serving(n)).isEmpty())
                    .filter(n ->
                            all.stream().noneMatch(f -> f.node().equals(n) && !RefusalCode.DRIFT.matches(f.code())))
                    .flatMap(n -> down(cluster.name(), n).or(() -> unobserved(cluster.name(), n)).stream())
                    .forEach(all::add);
        }
        if (active.filter(r -> r.status().waitsSince().isEmpty()).isEmpty()) {
            repairs.recipe(cluster).ifPresent(recipe -> {
                all.addAll(QuorumDoctor.findings(cluster, recipe, agents.observations(cluster)));
                if (all.isEmpty()) {
                    new Topology(cluster, recipe, agents.observations(cluster), List.of())
                            .refusal()
                            .ifPresent(r -> all.add(new Finding(
                                    cluster.name(),
                                    r.code(),
                                    r.sentence(),
                                    "correct it; no plan can be made until then")));
                }
                revisions
                        .difference(cluster, recipe)
                        .ifPresent(r -> all.add(new Finding(cluster.name(), r.code(), r.cause(), r.advice())));
            });
        }
        return List.copyOf(all);
    }

    /** Only manual upgrades leave more than two. */
    private Optional<Finding> tooManyVersions(Inventory.Cluster cluster, Recipe recipe) {
        SortedMap<String, Version> running = new TreeMap<>();
        agents.observations(cluster).forEach((node, o) -> o.version().ifPresent(version -> running.put(node, version)));
        Set<Version> versions = new TreeSet<>(running.values());
        if (versions.size() <= 2) {
            return Optional.empty();
        }
        String sentence = "the nodes run " + versions + ", and a cluster may run at most two versions";
        var spread =
                new VersionSpread(cluster.name(), recipe, running, state.get().releasesOf(cluster.recipe()));
        return Optional.of(new Finding(cluster.name(), RefusalCode.MIXED_VERSIONS, sentence, spread.advice()));
    }

    private Optional<DataAdvice> advice(Inventory.Cluster cluster) {
        return repairs.recipe(cluster)
                .map(recipe -> new DataAdvice(
                        cluster.name(), cluster.nodeNames(), recipe, DataRecords.of(state.get(), cluster.name())));
    }

    /** Nodes whose release does not fit their data, unless a leftover already says so. */
    private List<Finding> data(Inventory.Cluster cluster, DataAdvice advice) {
        Map<String, NodeObservation> view = agents.observations(cluster);
        Set<String> leftOut = state.get().clusterFacts().leftOver(cluster.name()).stream()
                .filter(c -> Compensation.TAKES_OUT.contains(c.phase()))
                .map(Compensation::node)
                .collect(Collectors.toSet());
        Optional<PlanResult.Refused> shared =
                advice.halfMigrated().filter(unfit -> advice.current(view).isEmpty());
        if (shared.isPresent()) {
            return List.of(new Finding(
                    cluster.name(),
                    shared.get().code(),
                    "the shared data is half migrated",
                    shared.get().sentence()));
        }
        return cluster.nodeNames().stream()
                .filter(node -> !leftOut.contains(node))
                .flatMap(node -> advice
                        .current(node, view)
                        .filter(unfit -> !RefusalCode.DATA_UNKNOWN.matches(unfit.code()))
                        .map(unfit -> new Finding(
                                        cluster.name(),
                                        unfit.code(),
                                        "the release on " + node + " does not fit its data",
                                        unfit.sentence())
                                .withNode(node))
                        .stream())
                .toList();
    }

    /** A finalize phase that began and did not succeed. One that was only deferred is no problem. */
    private Optional<Finding> unfinishedFinalize(String cluster) {
        return Finalization.pending(state.get(), cluster)
                .flatMap(upgrade -> state.get().inOrder().stream()
                        .dropWhile(r -> !r.id().equals(upgrade.id()))
                        .filter(r -> r.plan().cluster().equals(cluster)
                                && r.nodes().keySet().stream().anyMatch(n -> r.begun(n, Phase.FINALIZE)))
                        .reduce((earlier, later) -> later)
                        .map(r -> new Finding(
                                        cluster,
                                        RefusalCode.FINALIZE_PENDING,
                                        "rollout " + r.id() + " began to finalize "
                                                + upgrade.hop().to() + " and did not finish",
                                        "remove the cause, then run: rota rollouts finalize " + upgrade.id())
                                .withSince(r.status().endedAt())
                                .withRollout(r.id())));
    }

    /** The problems of the nodes that a running repair does not return to service. */
    public List<Finding> beyond(RolloutState repair) {
        Plan plan = repair.plan();
        Set<String> repaired = plan.batches().stream()
                .filter(b -> b.has(Phase.VERIFY))
                .flatMap(b -> b.lanes().stream())
                .map(Plan.Lane::node)
                .collect(Collectors.toSet());
        List<Finding> all = new ArrayList<>();
        repair.compensations().stream()
                .filter(c -> Compensation.TAKES_OUT.contains(c.phase()) && !repaired.contains(c.node()))
                .forEach(c -> all.add(
                        finding(plan.cluster(), c, Optional.of("wait until rollout " + repair.id() + " has ended"))));
        boolean restoresQuorum =
                plan.safeguards().quorum() && plan.batches().stream().anyMatch(b -> b.has(Phase.START));
        for (Plan.Member member : plan.members()) {
            String node = member.node();
            LiveNode live = agents.node(node);
            boolean recovers = restoresQuorum
                    && live.connected()
                    && live.observation().flatMap(NodeObservation::version).isPresent();
            if (!repaired.contains(node)
                    && !recovers
                    && all.stream().noneMatch(f -> f.node().equals(node))) {
                down(plan.cluster(), node).ifPresent(all::add);
            }
        }
        return all;
    }

    /** Reports a rollout that cannot continue without an operator. {@link CalendarDoctor} reports waits for the calendar. */
    private Optional<Finding> waits(RolloutState r) {
        WaitExplanation why = RestoreCheck.explain(r, Calendar.empty(), agents::node, clock.now());
        List<String> silent = silentAgents.of(r.id());
        boolean needsOperator =
                r.status().waitsSince().isPresent() && !(r.status() instanceof RolloutStatus.WaitingForCalendar);
        if (!needsOperator && silent.isEmpty() && !why.code().equals(DiagnosticCode.STALLED.name())) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                        r.plan().cluster(),
                        why.code().isEmpty() ? r.status().label().toUpperCase(Locale.ROOT) : why.code(),
                        "rollout " + r.id() + " is " + r.status().label() + (needsOperator ? ": " : " and waits for ")
                                + why.waitingFor()
                                + OutsideChanges.whileWaiting(
                                                r, n -> agents.node(n).observation())
                                        .stream()
                                        .map(change -> "; " + change)
                                        .collect(Collectors.joining()),
                        "rota why " + r.id() + " shows the details and the possible answers")
                .withNode(why.node().orElse(""))
                .withSince(why.since())
                .withRollout(r.id()));
    }

    /**
     * Reports modules whose versions differ between nodes, and modules whose files a reload changed without proof that the new code runs.
     */
    public List<Finding> modules(Inventory.Cluster cluster) {
        List<Finding> all = new ArrayList<>();
        ModuleMonitor.Findings found = moduleWatch.of(cluster);
        for (ReloadHistory.Apart apart : found.apart()) {
            String advice = ReloadAnswers.ofDifference(state.get(), cluster.name(), apart.reload());
            all.add(new Finding(cluster.name(), DiagnosticCode.MODULES_DIFFER, apart.sentence(), advice)
                    .withRollout(apart.reload()));
        }
        boolean mayBeLoading = state.get()
                .active(cluster.name())
                .filter(r -> !ClusterQueue.waitsToBegin(r))
                .isPresent();
        found.stale().forEach((node, s) -> {
            String advice = ReloadAnswers.of(state.get(), s.reload())
                    .orElse("reload the installed modules on every node: 'rota reload " + cluster.name() + " --modules "
                            + String.join(",", s.modules()) + "'");
            if (!mayBeLoading || !s.why().isEmpty()) {
                all.add(new Finding(cluster.name(), DiagnosticCode.STALE_MODULES, s.sentence(node), advice)
                        .withNode(node)
                        .withRollout(s.reload()));
            }
        });
        return all;
    }

    /** Asks the agents for the modules that the findings compare. */
    public CompletableFuture<Void> listModules(Inventory.Cluster cluster) {
        return moduleWatch.refresh(cluster);
    }

    /** Warns of the hot fixes that all nodes have lost. An operator may have removed them on purpose. */
    public List<String> lostFixes(Inventory.Cluster cluster) {
        return moduleWatch.of(cluster).lost().stream()
                .map(id -> "no node has the modules of reload " + id + " any more; if they are still needed, "
                        + ReloadAnswers.ofDifference(state.get(), cluster.name(), id))
                .toList();
    }

    /** Whether a running rollout has every node in service, and a gate keeps the next turn from beginning. A blocker can do that for an hour. */
    static boolean blockedBeforeTurn(RolloutState r) {
        return r.status() instanceof RolloutStatus.Running
                && r.facts().outOfService().isEmpty()
                && r.nodes().values().stream()
                        .anyMatch(n -> n instanceof NodeState.Gating g
                                && g.purpose() == GatePurpose.TAKE_OUT
                                && g.passingSince().isEmpty()
                                && !g.evidence().isEmpty());
    }

    /** Reports an unhealthy or disconnected node that has no other finding. */
    private Optional<Finding> down(String cluster, String node) {
        LiveNode live = agents.node(node);
        if (!live.connected()) {
            String advice = state.get()
                    .registry()
                    .access()
                    .lockout(node)
                    .orElse("start rota-agent on " + node + ", or run 'rota-agent check' there");
            return Optional.of(
                    new Finding(cluster, HoldCode.AGENT_SILENT, "the agent of " + node + " is not connected", advice)
                            .withNode(node)
                            .withSince(live.lastSeen()));
        }
        return live.observation().filter(o -> !o.healthy()).map(o -> {
            String why = o.unhealthyReason()
                    .lines()
                    .findFirst()
                    .map(line -> ": " + line)
                    .orElse("");
            boolean mayStart =
                    !o.answers() && !DataRecords.of(state.get(), cluster).contradicted(List.of(node));
            String advice = "repair it manually" + (mayStart ? ". If it is only stopped, start it" : "");
            return new Finding(cluster, HoldCode.NODE_UNHEALTHY, node + " is not serving" + why, advice).withNode(node);
        });
    }

    /** Drift and membership problems cannot be detected on a node whose queries fail. */
    private Optional<Finding> unobserved(String cluster, String node) {
        List<String> problems = agents.node(node)
                .observation()
                .map(NodeObservation::problems)
                .orElse(List.of("its agent has not reported yet"));
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                                cluster,
                                RefusalCode.QUERY_FAILED,
                                node + " could not be checked: " + String.join("; ", problems),
                                "see 'rota why " + node + "' and the agent's log")
                        .withNode(node));
    }

    /** A self-upgrade that waits for an operator. It belongs to no cluster of the inventory. */
    public Optional<Finding> selfUpgrade() {
        return SelfUpgradeExclusion.active(state.get()).flatMap(this::waits);
    }

    /** The leftovers in clusters that no longer exist. */
    public List<Finding> gone() {
        return state.get().clusterFacts().leftOver().entrySet().stream()
                .filter(e -> config.inventory().cluster(e.getKey()).isEmpty())
                .flatMap(e -> leftOver(e.getKey(), e.getValue()).stream())
                .toList();
    }

    /** The findings for a cluster's pending compensations. */
    public List<Finding> leftOver(String name, List<Compensation> open) {
        Optional<Inventory.Cluster> found = config.inventory().cluster(name);
        if (open.isEmpty() || found.isEmpty()) {
            return open.stream()
                    .map(c -> finding(
                            name, c, Optional.of("cluster " + name + " no longer exists" + manualAdvice(name, c))))
                    .toList();
        }
        Inventory.Cluster cluster = found.get();
        Optional<String> noRecipe = config.missingRecipe(cluster);
        if (noRecipe.isPresent()) {
            return open.stream().map(c -> finding(name, c, noRecipe)).toList();
        }
        Optional<RolloutState> active = state.get().active(name);
        RepairPlanner.Result plan = repairs.plan(cluster, open, agents.observations(cluster), "");
        return open.stream()
                .map(c -> {
                    Optional<String> why = active.map(r -> "wait until rollout " + r.id() + " has ended")
                            .or(() -> plan.kept().stream()
                                    .filter(k -> k.compensation().equals(c))
                                    .map(RepairPlanner.Kept::why)
                                    .findFirst());
                    return finding(name, c, why);
                })
                .toList();
    }

    private static String manualAdvice(String cluster, Compensation c) {
        return ": if it was undone manually, record that with 'rota doctor " + cluster + " " + c.id()
                + " --by-hand TEXT'";
    }

    /** The finding for one compensation. {@code why} is the reason that prevents its repair, if any. */
    public static Finding finding(String cluster, Compensation c, Optional<String> why) {
        String code = switch (c.phase()) {
            case DRAIN -> DiagnosticCode.DRAINED.name();
            case LEAVE -> DiagnosticCode.OUTSIDE.name();
            case STOP -> DiagnosticCode.STOPPED.name();
            default -> DiagnosticCode.NOT_TAKEN_BACK.name();
        };
        return new Finding(cluster, code, c.sentence(), why.orElse("rota doctor " + cluster + " --fix"))
                .withId(c.id())
                .withNode(c.node())
                .withSince(c.since())
                .withRollout(c.rollout())
                .withRepairable(why.isEmpty());
    }
}
