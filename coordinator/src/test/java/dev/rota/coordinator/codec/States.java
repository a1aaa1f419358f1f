package dev.rota.coordinator.codec;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Patch;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.ClusterFacts;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.rollout.state.Availability;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.GateTrace;
import dev.rota.coordinator.rollout.state.MonitoringState;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeRollback;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.ProbeLog;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.Skip;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.script.Runs;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A state with everything in it: every status, every node state, every optional part set and not set. */
final class States {
    private static final Instant AT = Instant.parse("2026-01-05T22:00:00.123456Z");

    private States() {}

    static List<RolloutStatus> statuses() {
        return List.of(
                new RolloutStatus.Running(),
                new RolloutStatus.Stopping(true, "ann", AT),
                new RolloutStatus.Paused("ann", AT),
                new RolloutStatus.Held(
                        "EXIT",
                        "n1",
                        Phase.STOP,
                        "it ended with 1",
                        List.of("line 1", "line 2"),
                        AT,
                        Optional.empty(),
                        List.of()),
                new RolloutStatus.Unconfirmed(List.of("m1", "m2"), AT, Optional.empty()),
                new RolloutStatus.WaitingForCalendar("OUTSIDE_WINDOW", "window sunday is closed", Optional.of(AT), AT),
                new RolloutStatus.Succeeded(AT),
                new RolloutStatus.Aborted("ann", AT),
                new RolloutStatus.RolledBack("policy", AT, true));
    }

    static List<NodeState> nodeStates() {
        Instant later = AT.plusSeconds(60);
        return List.of(
                new NodeState.Waiting(),
                new NodeState.Ready(3),
                new NodeState.Working(2, Phase.JOIN, 4, "n2", Optional.of("n2"), AT, later),
                new NodeState.Working(2, Phase.STOP, 1, "n1", Optional.empty(), AT, later),
                new NodeState.Gating(
                        5,
                        Phase.VERIFY,
                        GatePurpose.VERIFY,
                        2,
                        AT,
                        Optional.of(later),
                        AT,
                        List.of(),
                        GateTrace.none()),
                new NodeState.Gating(
                        5, Phase.DRAIN, GatePurpose.TAKE_OUT, 1, AT, Optional.empty(), AT, List.of("no"), trace(later)),
                new NodeState.Stuck(1, Phase.LEAVE, 2, Optional.of(GatePurpose.LEAVE)),
                new NodeState.Stuck(1, Phase.JOIN, 2, Optional.empty()),
                new NodeState.Retrying(1, Phase.START, 3, later, "start of n9 failed"));
    }

    /** The plan of every rollout here; its bytes do not change with the recipe's text or the planner's words. */
    static Plan plan() {
        Plan p = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9")
                .zone("n2", "east")
                .plan();
        Plan cut = Plans.withBatches(Plans.bare(p), Plans.bare(p).batches().subList(0, 2));
        return Plans.on(cut, "d".repeat(64), new TreeMap<>()).withId("c".repeat(64));
    }

    /** A plan that has modules of an archive loaded again. */
    static Plan reloading() {
        Plan plan = Reloads.changed("n1", "n2").plan();
        Reload reload = new Reload(
                plan.reload().orElseThrow().changes(),
                Optional.of(new Release.ArtifactRef("c".repeat(64), 99, "modules.tar.gz")),
                Optional.empty());
        return Plans.on(Plans.withOperation(plan, reload), "d".repeat(64), plan.basis())
                .withId("c".repeat(64));
    }

    /** A plan that updates packages. */
    static Plan patching() {
        Plan plan = plan();
        SortedMap<String, List<Reload.Change>> packages = new TreeMap<>();
        packages.put("n1", List.of(new Reload.Change("tls", "3.0", "3.1"), new Reload.Change("new", "", "1:2")));
        return Plans.withOperation(plan, new Patch(packages, Patch.Reboot.ALWAYS, true, "f".repeat(64)))
                .withId("a".repeat(64));
    }

    static CoordinatorState full() {
        Plan kept = Plans.withOptions(
                        plan(),
                        RolloutOptions.DEFAULT.with(
                                new FailurePolicy(2, Duration.ofSeconds(7), FailurePolicy.Then.ROLLBACK_ALL)))
                .withId("c".repeat(64));
        Plan forgotten = plan().withId("b".repeat(64));
        Plan reload = reloading().withId("e".repeat(64));
        Plan patch = patching();
        SortedMap<String, RolloutState> rollouts = new TreeMap<>();
        List<String> order = new ArrayList<>();
        for (RolloutStatus status : statuses()) {
            String id = "r" + (9 - order.size());
            order.add(id);
            rollouts.put(id, rollout(id, order.size() % 2 == 0 ? kept : forgotten, status));
        }
        return new CoordinatorState(
                Situation.of("shop", "23.01", "23.04", "n1", "n2")
                        .zone("n2", "east")
                        .inventory(),
                releases(),
                new TreeMap<>(Map.of(kept.id(), kept, reload.id(), reload, patch.id(), patch)),
                rollouts,
                List.of(kept.id(), reload.id(), patch.id()),
                order,
                new TreeMap<>(Map.of("q1", "r9", "q0", "shop/23.04")),
                List.of("q1", "q0"),
                new TreeMap<>(Map.of(
                        "shop",
                        List.of(
                                new NoteRef("23.04/upgrade.md", "e".repeat(64), 1234),
                                new NoteRef("index.rst", "f".repeat(64), 1)))),
                new TreeMap<>(Map.of("rota-1", "rota-1.example.org:7443", "rota-2", "[fd00::2]:7443")),
                ClusterFacts.none(),
                CalendarSamples.calendar(),
                Runs.none(),
                Registry.EMPTY);
    }

    private static SortedMap<String, Release> releases() {
        Release plain = new Release(
                "shop",
                Version.parse("23.04"),
                new Release.ArtifactRef("a".repeat(64), 1234, "shop.tar"),
                Optional.empty(),
                "",
                Optional.empty(),
                AT,
                "ann");
        Release full = new Release(
                "shop",
                Version.parse("24.12-rc1"),
                new Release.ArtifactRef("b".repeat(64), 5678, "shop-24.tar"),
                Optional.of(false),
                "tables change",
                Optional.of(Version.parse("23.04")),
                AT,
                "ben",
                Optional.of(LocalDate.parse("2024-12-18")),
                Optional.of(new Release.Withdrawal("loses carts", "ann", AT.plusSeconds(1))));
        return new TreeMap<>(Map.of(plain.key(), plain, full.key(), full));
    }

    private static RolloutState rollout(String id, Plan plan, RolloutStatus status) {
        SortedMap<String, NodeState> nodes = new TreeMap<>();
        for (NodeState s : nodeStates()) {
            nodes.put("n" + (nodes.size() + 1), s);
        }
        NodeFacts facts =
                new NodeFacts(set("n1"), set("n2", "n1"), set("n3"), set("n4"), set("n5"), set("n6"), set("m1", "w2"));
        boolean mixed = !status.ended();
        return new RolloutState(
                id,
                plan,
                "ann",
                AT,
                17,
                status,
                mixed ? 1 : -1,
                nodes,
                facts,
                new TreeMap<>(Map.of("n1/stop", 2, "n2/join", 1)),
                history(),
                mixed ? Optional.of(AT.plusSeconds(5)) : Optional.empty(),
                Duration.ofSeconds(3, 123_456_000),
                List.of(new ManualStep("w2", 1, "release 24.12 was withdrawn", List.of("a", "b"), Optional.empty())),
                new TreeMap<>(Map.of(
                        "n1",
                        new NodeRollback(
                                "ben",
                                AT,
                                "start of n1 failed",
                                mixed,
                                List.of(new Plan.PlannedStep(
                                        Phase.STOP,
                                        PhaseSpec.On.SELF,
                                        Duration.ofSeconds(9),
                                        true,
                                        Optional.of(Duration.ofSeconds(1)),
                                        true))))),
                List.of(new Skip("n2", Phase.CHECK, true, "ann", AT), new Skip("n1", Phase.CLEANUP, false, "ben", AT)),
                List.of(),
                overseen(status),
                status instanceof RolloutStatus.WaitingForCalendar ? CalendarSamples.closed() : CalendarSamples.open(),
                mixed ? "" : "the window has closed",
                List.of(),
                Optional.empty(),
                new TreeMap<>());
    }

    private static MonitoringState overseen(RolloutStatus status) {
        if (status.ended()) {
            return MonitoringState.nothing(AT);
        }
        Availability part = new Availability(
                12,
                3,
                Duration.ofMillis(900),
                Duration.ofMillis(700),
                Duration.ofMillis(100),
                2,
                Duration.ofSeconds(9),
                1);
        return new MonitoringState(
                new ProbeLog(
                        AT.plusSeconds(4),
                        true,
                        "no connection",
                        true,
                        part,
                        new TreeMap<>(Map.of(0, part, 11, part)),
                        new ProbeLog.Spent(Duration.ofMillis(200), 1),
                        List.of()),
                List.of(new BaselineProblem("n3", BaselineProblem.NODE_UNHEALTHY, "n3 does not serve: no answer")));
    }

    private static GateTrace trace(Instant later) {
        return new GateTrace(
                3,
                List.of(new GateTrace.Change(AT, List.of()), new GateTrace.Change(later, List.of("no", "nor that"))),
                Optional.of(later));
    }

    private static List<StepRecord> history() {
        List<StepRecord> all = new ArrayList<>();
        for (Outcome outcome : Outcome.values()) {
            all.add(new StepRecord(
                    1,
                    "n1",
                    Phase.BACKUP,
                    Optional.empty(),
                    all.size() + 1,
                    "n2",
                    outcome,
                    AT,
                    AT.plusMillis(30),
                    20,
                    10,
                    "it ended with 1",
                    new TreeMap<>(Map.of("backup.sha256", "b".repeat(64), "a", "1")),
                    outcome == Outcome.FAILED,
                    false));
        }
        for (GatePurpose gate : EnumSet.range(GatePurpose.TAKE_OUT, GatePurpose.VERIFY)) {
            all.add(new StepRecord(
                    0,
                    "n1",
                    Phase.VERIFY,
                    Optional.of(gate),
                    1,
                    "n1",
                    Outcome.DONE,
                    AT,
                    AT.plusMillis(30),
                    20,
                    0,
                    "",
                    new TreeMap<>(),
                    false,
                    false));
        }
        return all;
    }

    private static SortedSet<String> set(String... names) {
        return new TreeSet<>(List.of(names));
    }
}
