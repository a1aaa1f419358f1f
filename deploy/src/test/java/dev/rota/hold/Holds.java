package dev.rota.hold;

import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.rollout.ExplanationView;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.inventory.GroupId;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.FailurePolicy.Then;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Observations;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.fixture.Unlikely;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.DataLossPolicy;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.rollback.RollbackPlanner;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.GateProblem;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.coordinator.service.view.RolloutViews;
import dev.rota.wire.operator.v1.Rollout;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** An ejabberd cluster of three nodes whose upgrade comes to each kind of hold, and what {@code rota why} prints there. */
final class Holds {
    private static final String OTHER = "c0ffee".repeat(10) + "beef";
    private static final int WIDTH = 100;
    /** More than any gate may fail. */
    private static final Duration LONG = Duration.ofMinutes(30);

    private Holds() {}

    /** By name, in the order of a turn. */
    static Map<String, String> screens() {
        Map<String, String> all = new LinkedHashMap<>();
        all.put(
                "manual-step",
                why(Drive.of(chat().note("23.04/sql.md", """
                # Upgrade to ejabberd 23.04

                On MySQL:

                ```sql
                ALTER TABLE archive ADD COLUMN reply text;
                ```
                """).assume("storage", "mysql"))
                        .until(r -> r.status() instanceof RolloutStatus.Unconfirmed)));
        all.put(
                "step-refused",
                why(soft().untilWorking("n1", Phase.CHECK)
                        .answer(
                                "n1",
                                report(
                                        Outcome.REFUSED,
                                        "RECIPE_MISMATCH",
                                        "the agent's recipe ejabberd differs from the plan's",
                                        "",
                                        ""))));
        all.put("backup-missing", unfit("BACKUP_MISSING", "there is no backup of hop 7c1d90 on n1"));
        all.put(
                "backup-changed",
                unfit("BACKUP_CHANGED", "the backup of hop 7c1d90 has changed: expected digest 5a8364, found c0ffee"));
        all.put(
                "backup-unreadable",
                unfit("BACKUP_UNREADABLE", "the backup of hop 7c1d90 cannot be read: it ends after 4096 bytes"));
        all.put(
                "backup-unverified",
                why(soft().untilWorking("n2", Phase.BACKUP).answer("n2", report(Outcome.DONE, "", "", "", ""))));
        all.put("node-unhealthy", gate(soft(), "n2", Phase.DRAIN, "n3", Observations::unhealthy));
        all.put(
                "members-disagree",
                gate(
                        soft(),
                        "n2",
                        Phase.LEAVE,
                        "n3",
                        o -> Observations.members(o, List.of("ejabberd@n1", "ejabberd@n3"))));
        all.put("node-restarted", rechecked(HoldCode.NODE_RESTARTED, "n1 was stopped and is running again"));
        all.put(
                "data-changed",
                rechecked(HoldCode.DATA_CHANGED, "the data of n1 reports version 23.10, but should have 23.01"));
        all.put(
                "quorum",
                gate(
                        Drive.of(chat().recipeText(text -> text + "\nquorum: majority\n")),
                        "n1",
                        Phase.DRAIN,
                        "n3",
                        Observations::unhealthy));
        all.put(
                "not-ok-to-stop",
                gate(
                        Drive.of(chat().recipeText(text -> text + "\nok_to_stop: [{tcp: \"127.0.0.1:5222\"}]\n")),
                        "n1",
                        Phase.DRAIN,
                        "n1",
                        o -> objecting(o, "queue orders would lose its quorum")));
        all.put("replicas-differ", gate(soft(), "n2", Phase.LEAVE, "n3", o -> Observations.replicas(o, "carts", "6")));
        all.put(
                "step-timed-out",
                why(soft().untilWorking("n2", Phase.LEAVE)
                        .answer(
                                "n2",
                                report(
                                        Outcome.TIMED_OUT,
                                        "TIMED_OUT",
                                        "the command did not finish within 2 min",
                                        "ejabberdctl leave_cluster ejabberd@n2",
                                        "Node ejabberd@n2 is asked to leave\n"))));
        all.put(
                "job-lost",
                why(soft().untilWorking("n2", Phase.INSTALL)
                        .answer(
                                "n2",
                                UnknownSteps.report("JOB_LOST", "the agent of n2 has lost its record of the step"))));
        all.put("step-failed", why(soft().untilWorking("n2", Phase.START).answer("n2", brokenStart())));
        all.put(
                "agent-silent",
                why(soft().untilWorking("n2", Phase.JOIN)
                        .wait(Duration.ofHours(1))
                        .tick()));
        all.put("artifact-wrong", gate(soft(), "n2", Phase.VERIFY, "n2", o -> Observations.runs(o, "23.04", OTHER)));
        all.put("version-wrong", gate(soft(), "n2", Phase.VERIFY, "n2", o -> Observations.runs(o, "23.01", OTHER)));
        all.put(
                "gate-not-passed",
                why(soft().untilGating("n2", Phase.VERIFY)
                        .wait(Duration.ofSeconds(2))
                        .look("n2", v -> edited(v, "n2", Observations::unhealthy))));
        all.put(
                "retrying",
                why(policy(new FailurePolicy(3, Duration.ofSeconds(10), Then.HOLD))
                        .untilWorking("n2", Phase.START)
                        .answer("n2", brokenStart())));
        all.put(
                "no-way-back-by-itself",
                why(Drive.of(chat().mode(Mode.FULL_STOP))
                        .untilWorking("n3", Phase.START)
                        .answer("n3", brokenStart())));
        all.put(
                "going-back",
                why(policy(new FailurePolicy(0, Duration.ofSeconds(10), Then.ROLLBACK_ALL))
                        .untilWorking("n2", Phase.START)
                        .answer("n2", brokenStart())
                        .untilWorking("n2", Phase.START)
                        .answer("n2", brokenStart())));
        Drive paused = soft().untilWorking("n2", Phase.LEAVE)
                .control(Control.PAUSE)
                .until(r -> r.status() instanceof RolloutStatus.Paused);
        all.put("paused", why(paused));
        all.put("mixed-too-long", screen(paused.rollout(), paused.now().plus(Duration.ofHours(25))));
        all.put(
                "paused-after-canary",
                why(Drive.of(chat().canaries(new Canaries(1, List.of(), true)))
                        .until(r -> r.status() instanceof RolloutStatus.Paused)));
        all.put("restore-prepared", why(preparedRestore()));
        all.put("side-by-side", why(beside(Phase.LEAVE).only("n2", n -> n instanceof NodeState.Ready)));
        all.put(
                "side-by-side-held",
                why(beside(Phase.STOP)
                        .only("n2", n -> n instanceof NodeState.Working w && w.phase() == Phase.DRAIN)
                        .answer("n1", brokenStop())
                        .answer("n2", Outcome.DONE)));
        Drive installing = soft().untilWorking("n2", Phase.INSTALL);
        all.put("stalled", screen(installing.rollout(), installing.now().plus(Duration.ofHours(2))));
        Drive joining = soft().untilWorking("n2", Phase.JOIN);
        all.put(
                "no-peer",
                screen(
                        Unlikely.held(
                                joining.rollout(),
                                "n2",
                                "NO_PEER",
                                "no serving peer is available for the join step of n2",
                                joining.now()),
                        joining.now()));
        all.put(
                "safety-rule",
                screen(
                        Unlikely.held(
                                joining.rollout(),
                                "n2",
                                "SAFETY_RULE",
                                "rule 4: n2 would join without a verified backup",
                                joining.now()),
                        joining.now()));
        Drive draining = soft().untilWorking("n2", Phase.DRAIN);
        all.put(
                "no-slot",
                screen(
                        Unlikely.held(
                                draining.rollout(),
                                "n2",
                                "NO_SLOT",
                                "n2 cannot be taken out: n1 is already out of service, and --max-unavailable is 1",
                                draining.now()),
                        draining.now()));
        all.putAll(OutsideHolds.screens());
        all.putAll(CalendarHolds.screens());
        return all;
    }

    static Situation chat() {
        return Situation.of("ejabberd", "23.01", "23.04", "n1", "n2", "n3")
                .ranFrom("e".repeat(64))
                .assume("storage", "mnesia")
                .assume("pep", "no")
                .note("23.04/upgrade.md", "# Upgrade to ejabberd 23.04\n\nThere are new options.\n");
    }

    private static Drive preparedRestore() {
        Drive upgraded =
                Drive.of(chat().mode(Mode.FULL_STOP)).until(r -> r.status().ended());
        Situation now =
                Situation.of("ejabberd", "23.04", "23.01", "n1", "n2", "n3").assume("storage", "mnesia");
        PlanResult rollback = RollbackPlanner.plan(
                now.inputs(),
                now.request(),
                RolloutHistory.of(upgraded.state(), upgraded.rollout()),
                new DataLossPolicy(true, false, true));
        Plan plan = PlanCodec.address(Plans.at(((PlanResult.Planned) rollback).plan(), upgraded.now()));
        return upgraded.next("r2", plan).until(r -> r.status() instanceof RolloutStatus.Paused);
    }

    private static Drive soft() {
        return Drive.of(chat());
    }

    /** n1 and n2 side by side; n1 has come to this phase of its turn, n2 makes its backup. */
    private static Drive beside(Phase phase) {
        return Drive.of(chat().bounds(2, 1))
                .until(r -> r.node("n1") instanceof NodeState.Gating)
                .only("n1", n -> n instanceof NodeState.Working w && w.phase() == phase);
    }

    private static Drive policy(FailurePolicy policy) {
        return Drive.of(chat(), Plans.withOptions(chat().plan(), RolloutOptions.DEFAULT.with(policy)));
    }

    private static NodeObservation objecting(NodeObservation o, String objection) {
        return new NodeObservation(
                o.node(),
                o.at(),
                o.member(),
                o.version(),
                o.artifactSha256(),
                o.healthy(),
                o.unhealthyReason(),
                o.members(),
                o.replicas(),
                o.diskFreeBytes(),
                o.problems(),
                o.productMs(),
                o.master(),
                o.survey(),
                o.voters(),
                Optional.of(objection),
                o.notStopped(),
                Optional.empty(),
                GroupId.NONE,
                List.of(),
                false,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                o.census(),
                o.configuration(),
                List.of());
    }

    private static String unfit(String code, String message) {
        return why(soft().untilWorking("n1", Phase.CHECK).answer("n1", report(Outcome.FAILED, code, message, "", "")));
    }

    private static StepReport brokenStart() {
        return report(
                Outcome.FAILED,
                "NOT_PROVEN",
                "the process exited (Unknown option: no_such_option)",
                "ejabberdctl started",
                """
                [critical] Failed to start ejabberd application: Unknown option: no_such_option
                [error] the node is stopping
                """);
    }

    private static StepReport brokenStop() {
        return report(Outcome.FAILED, "NOT_PROVEN", "ejabberd is still running after 1 min", "ejabberdctl stop", "");
    }

    private static StepReport report(Outcome outcome, String code, String message, String action, String output) {
        return new StepReport(outcome, code, message, action, output, 100, 50, 20, new TreeMap<>());
    }

    /** The node's gate before, or after, the phase is looked at with one observation edited until it is held. */
    private static String gate(
            Drive drive, String node, Phase phase, String other, UnaryOperator<NodeObservation> edit) {
        drive.untilGating(node, phase).wait(Duration.ofSeconds(10));
        drive.look(node, v -> edited(v, other, edit));
        drive.wait(LONG).look(node, v -> edited(v, other, edit));
        return why(drive);
    }

    private static <M extends Map<String, NodeObservation>> M edited(
            M view, String node, UnaryOperator<NodeObservation> edit) {
        view.computeIfPresent(node, (n, o) -> edit.apply(o));
        return view;
    }

    static String why(Drive drive) {
        return screen(drive.rollout(), drive.now());
    }

    static String why(Drive drive, Calendar calendar) {
        return screen(drive.rollout(), calendar, drive.now());
    }

    private static String rechecked(HoldCode code, String sentence) {
        Drive drive = soft().untilWorking("n1", Phase.INSTALL);
        drive.send(new Event.Rechecked(
                "n1", List.of(new GateProblem(code, sentence, "n1")), List.of(), Map.of(), drive.now()));
        return why(drive);
    }

    private static String screen(RolloutState s, Instant now) {
        return screen(s, Calendar.empty(), now);
    }

    private static String screen(RolloutState s, Calendar calendar, Instant now) {
        Predicate<String> connected = node -> true;
        return ExplanationView.text(
                RolloutViews.explanation("chat-1", s, WaitExplanation.explain(s, calendar, connected, now)),
                Rollout.getDefaultInstance(),
                new Page(WIDTH, false, now.plusSeconds(90), ZoneOffset.UTC),
                false);
    }
}
