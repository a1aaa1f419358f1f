package dev.rota.coordinator.explain;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.ledger.MixedVersions;
import dev.rota.coordinator.rollout.engine.BudgetRules;
import dev.rota.coordinator.rollout.engine.CanaryPause;
import dev.rota.coordinator.rollout.engine.Compensations;
import dev.rota.coordinator.rollout.engine.EarlyAbort;
import dev.rota.coordinator.rollout.engine.GateStrategy;
import dev.rota.coordinator.rollout.engine.NodeRollbackSteps;
import dev.rota.coordinator.rollout.engine.ParallelTurnRules;
import dev.rota.coordinator.rollout.engine.PendingEffects;
import dev.rota.coordinator.rollout.engine.ReloadRules;
import dev.rota.coordinator.rollout.engine.WindowCloseRules;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.NodeFacts;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.state.UnknownSteps;
import dev.rota.coordinator.rollout.turn.OutsideChanges;
import dev.rota.coordinator.rollout.turn.TurnGates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.immutables.value.Value;

/**
 * Explains a rollout's wait: its cause, start time and evidence, and the commands that resolve it.
 *
 * @param code a stable code; empty if nothing is wrong
 * @param evidence oldest first
 */
@Value.Builder
public record WaitExplanation(
        String code,
        String state,
        Awaited awaited,
        Optional<Instant> since,
        Optional<String> node,
        Optional<Phase> phase,
        List<String> evidence,
        List<Answer> answers)
        implements WithWaitExplanation {
    public static final String PREPARED = "the restore is prepared, and clients can write until the rollout is resumed";

    /** The code of a rollout that waits for an agent that does not answer. */
    public static final String AGENT_SILENT = HoldCode.AGENT_SILENT.name();

    /** An operator's possible answer and its command. The subject is for the console's links. */
    public record Answer(String name, String action, String command, Optional<String> subject, String loss) {
        public Answer(String name, String action, String command, Optional<String> subject) {
            this(name, action, command, subject, "");
        }

        /** What it does, and then the writes that it loses. */
        public String effect() {
            return action + loss;
        }

        Answer losing(String writes) {
            return new Answer(name, action, command, subject, writes);
        }

        public Answer(String name, String effect, String command) {
            this(name, effect, command, Optional.empty());
        }
    }

    public String waitingFor() {
        return awaited.sentence();
    }

    /** Puts these lines before its evidence. */
    public WaitExplanation withEvidenceFirst(List<String> first) {
        return withEvidence(Stream.concat(first.stream().filter(line -> !evidence.contains(line)), evidence.stream())
                .toList());
    }

    /** Explains a rollout without considering the calendar. */
    public static WaitExplanation explain(RolloutState s, Predicate<String> connected, Instant now) {
        return explain(s, Calendar.empty(), connected, now);
    }

    /** Explains a rollout; {@code connected} tells whether a node's agent is connected now. */
    public static WaitExplanation explain(RolloutState s, Calendar calendar, Predicate<String> connected, Instant now) {
        WaitExplanation plain = s.status() instanceof RolloutStatus.WaitingForCalendar b
                ? CalendarWaitExplanation.of(s, b, calendar, now)
                : explain(s, connected);
        WaitExplanation why = MixedVersions.of(s)
                .filter(mixed -> mixed.tooLong(now) || !(s.status() instanceof RolloutStatus.Held))
                .map(mixed -> mixed(plain, mixed, now))
                .orElse(plain);
        return Stall.of(s, now)
                .map(stall -> stalled(why, stall, stall.cause(s, connected)))
                .orElse(why);
    }

    /** Explains a rollout whose recipe may have changed. */
    public static WaitExplanation explain(
            RolloutState s, Calendar calendar, Predicate<String> connected, Instant now, RecipeStatus recipe) {
        return recipe.applyTo(s, explain(s, calendar, connected, now));
    }

    private static WaitExplanation mixed(WaitExplanation why, MixedVersions mixed, Instant now) {
        boolean alarm = why.code().isEmpty() && mixed.tooLong(now);
        List<String> evidence = new ArrayList<>(List.of(mixed.sentence(now)));
        evidence.addAll(why.evidence());
        return why.withCode(alarm ? DiagnosticCode.MIXED_TOO_LONG.name() : why.code())
                .withAwaited(new Awaited(
                        why.awaited().kind(),
                        why.awaited().text() + (alarm ? "; the cluster has run two versions for too long" : "")))
                .withEvidence(evidence);
    }

    private static WaitExplanation stalled(WaitExplanation why, Stall stall, String cause) {
        return why.withEvidenceFirst(
                        List.of("likely cause: " + cause, "the rollout was waiting for " + why.waitingFor()))
                .withCode(DiagnosticCode.STALLED.name())
                .withAwaited(Awaited.event(stall.subject() + ", which is overdue"))
                .withSince(stall.since())
                .withNode(stall.node())
                .withPhase(stall.phase());
    }

    private static WaitExplanation explain(RolloutState s, Predicate<String> connected) {
        if (s.status() instanceof RolloutStatus.Held h) {
            List<String> evidence = new ArrayList<>(h.evidence());
            evidence.addAll(outOfService(s));
            if (BudgetRules.anyContinues(s)) {
                evidence.add("nodes that are out of service continue their turns until they serve again");
            }
            evidence.addAll(HoldAnswers.rollbackObstacles(s));
            if (s.nodes().containsKey(h.node()) && !h.is(HoldCode.AGENT_SILENT)) {
                FailedRollback.advice(s, h.node()).ifPresent(evidence::add);
            }
            h.asked().ifPresent(st -> evidence.add(HoldAnswers.asked(st)));
            return of(s, h.code(), Awaited.event(h.sentence()), evidence)
                    .at(h.node(), h.phase())
                    .withSince(h.since());
        } else if (s.status() instanceof RolloutStatus.Unconfirmed u) {
            List<String> evidence = new ArrayList<>(toDo(s));
            u.asked().ifPresent(st -> evidence.add(HoldAnswers.asked(st)));
            return of(s, DiagnosticCode.MANUAL_STEP.name(), Awaited.event(manual(s, u)), evidence)
                    .withSince(u.since());
        } else if (s.status() instanceof RolloutStatus.Paused p) {
            return paused(s, p).withSince(p.at());
        } else if (s.status() instanceof RolloutStatus.Aborted
                && !s.facts().outOfService().isEmpty()) {
            String cause = "the rollout was aborted with nodes out of service" + inProgress(s);
            return simple(
                    s,
                    Awaited.operator(cause + "; see 'rota recover " + s.plan().cluster() + "'"));
        } else if (s.status() instanceof RolloutStatus.RolledBack r) {
            return simple(s, Awaited.nothing(rolledBack(s, r) + RolloutDescriptions.untested(s)));
        } else if (s.status().ended()) {
            return simple(s, Awaited.nothing("the rollout has ended"));
        }
        return s.nodes().keySet().stream()
                .flatMap(node -> busy(s, node, connected).stream())
                .findFirst()
                .orElseGet(() -> simple(s, Awaited.event("the next step to start")));
    }

    private static WaitExplanation paused(RolloutState s, RolloutStatus.Paused p) {
        if (isPrepared(s)) {
            return of(s, DiagnosticCode.RESTORE_PREPARED.name(), Awaited.operator(PREPARED), List.of());
        }
        String code = DiagnosticCode.PAUSED_AFTER_CANARY.name();
        return CanaryPause.of(s)
                .map(pause -> of(s, code, Awaited.event(pause.sentence()), pause.evidence(s)))
                .orElseGet(() -> simple(s, Awaited.event("paused by " + p.by())));
    }

    /** Aborting a held rollout does not wait for the steps running on other nodes. */
    private static String inProgress(RolloutState s) {
        String steps = s.nodes().entrySet().stream()
                .flatMap(e -> (e.getValue() instanceof NodeState.Working w
                                ? Stream.of(w.phase())
                                : UnknownSteps.open(s, e.getKey()).stream()
                                        .limit(1)
                                        .map(StepRecord::phase))
                        .map(phase -> phase.label() + " of " + e.getKey()))
                .collect(Collectors.joining(", "));
        return steps.isEmpty()
                ? ""
                : " while " + steps + " was in progress; let that finish before you start anything there";
    }

    private static String rolledBack(RolloutState s, RolloutStatus.RolledBack r) {
        if (RolloutDescriptions.isBackup(s)) {
            return "the rollout has ended; " + RolloutDescriptions.failedBackup(s);
        }
        String nodes = NameLists.text(s.rollbacks().keySet());
        String upgraded = s.facts().upgraded().stream()
                .map(n -> NodeRollbackSteps.obstacle(s, n)
                        .filter(why -> r.all())
                        .map(why -> n + " (" + why + ")")
                        .orElse(n))
                .collect(Collectors.joining(", "));
        if (s.plan().reconfiguration().isPresent()) {
            return "the rollout has ended; the turn of " + nodes + " was rolled back (by " + r.by() + ")";
        }
        boolean reload = s.plan().reload().isPresent();
        return "the rollout has ended; " + nodes + " rolled back to "
                + (reload ? "the previous modules" : s.hop().from()) + " (by " + r.by() + ")"
                + (upgraded.isEmpty()
                        ? ""
                        : "; still on " + (reload ? "the new modules" : s.hop().to()) + ": " + upgraded);
    }

    /** Whether a rollout that restores has paused by its plan, before it closes the service. */
    public static boolean isPrepared(RolloutState s) {
        return s.status() instanceof RolloutStatus.Paused p
                && p.planned()
                && s.plan().operation().recovers();
    }

    /** The answers available to an operator now. */
    public static List<Answer> answers(RolloutState s) {
        String id = s.id();
        String check = CanaryPause.of(s).isPresent() ? "check the canaries, then " : "";
        Answer resume = ControlCommand.RESUME.answer(
                s,
                isPrepared(s) ? "close the service, and restore the backups" : check + "continue with the next batch");
        Answer pause = ControlCommand.PAUSE.answer(s, "pause at the next safe point");
        if (s.status() instanceof RolloutStatus.Unconfirmed u) {
            String which = u.open().size() == 1 ? u.open().get(0) : "--all";
            return List.of(
                    new Answer(
                            "confirm",
                            "do the manual work, or decide that it is not needed, then confirm",
                            "rota rollouts confirm " + id + " " + which),
                    abort(s, leftAsIs(s)));
        } else if (s.status() instanceof RolloutStatus.Held) {
            List<Answer> answers = new ArrayList<>(HoldAnswers.of(s));
            if (OutsideChanges.outdatedPlan(s)) {
                answers.add(
                        0,
                        abort(
                                s,
                                "end the rollout; then see 'rota recover "
                                        + s.plan().cluster() + "'"));
                return List.copyOf(answers);
            }
            answers.add(
                    abort(s, BudgetRules.anyContinues(s) ? "end the rollout once all nodes serve again" : leftAsIs(s)));
            return List.copyOf(answers);
        } else if (s.status() instanceof RolloutStatus.Paused) {
            return List.of(resume, abort(s, CanaryPause.abortEffect(s)));
        } else if (s.status() instanceof RolloutStatus.WaitingForCalendar) {
            return List.of(
                    new Answer("pause", "stay paused until an operator resumes the rollout", pause.command()),
                    abort(s, CanaryPause.abortEffect(s)));
        } else if (s.status() instanceof RolloutStatus.Running) {
            return List.of(pause, abort(s, "end the rollout at the next safe point"));
        } else if (s.status() instanceof RolloutStatus.Stopping st) {
            return st.abort()
                    ? List.of(HoldAnswers.forceAbort(s))
                    : List.of(resume, abort(s, "end the rollout at the next safe point"));
        }
        return List.of();
    }

    /** Describes the effect of an abort, including what an operator must repair manually. */
    private static String leftAsIs(RolloutState s) {
        NodeFacts f = s.facts();
        List<String> left = new ArrayList<>();
        f.outOfService()
                .forEach(n -> left.add(n + " is out of service"
                        + (f.left().contains(n) ? ", outside the cluster" : "")
                        + (f.down().contains(n) ? ", stopped" : "")));
        ReloadRules.unproven(s)
                .forEach(n ->
                        left.add(n + (s.plan().reload().isPresent() ? " has changed modules" : " has changed files")
                                + " that are not verified"));
        String first = Compensations.noneOpen(s) ? "" : "undo the side effects that are safe to undo, then ";
        return left.isEmpty()
                ? first + "end the rollout here; every node stays as it is"
                : first + "end the rollout here; " + String.join("; ", left) + "; see 'rota recover "
                        + s.plan().cluster() + "'";
    }

    private static Answer abort(RolloutState s, String effect) {
        return ControlCommand.ABORT.answer(
                s,
                EarlyAbort.returnsService(s)
                        ? "return the nodes to service with " + s.hop().from()
                                + " and end the rollout; nothing is installed"
                        : effect);
    }

    /** Names the manual steps that await confirmation. */
    public static String manual(RolloutStatus.Unconfirmed u) {
        return "manual " + (u.open().size() == 1 ? "step " : "steps ") + String.join(", ", u.open())
                + " must be confirmed";
    }

    /** Also includes the title of the first step. */
    public static String manual(RolloutState s, RolloutStatus.Unconfirmed u) {
        int more = u.open().size() - 1;
        return manual(u)
                + s.unconfirmed().stream()
                        .findFirst()
                        .map(step -> ": " + step.title() + (more > 0 ? " (and " + more + " more)" : ""))
                        .orElse("");
    }

    /** The manual steps a rollout waits for, line by line. */
    public static List<String> toDo(RolloutState s) {
        List<String> lines = new ArrayList<>();
        for (ManualStep step : s.unconfirmed()) {
            lines.add(step.id() + ": " + step.title()
                    + step.cited().map(c -> " (" + c.place() + ")").orElse(""));
            step.lines().forEach(l -> lines.add("  " + l));
        }
        return lines;
    }

    private static WaitExplanation simple(RolloutState s, Awaited awaited) {
        return of(s, "", awaited, outOfService(s));
    }

    /** With the rollout's usual answers. */
    public static WaitExplanation of(RolloutState s, String code, Awaited awaited, List<String> evidence) {
        return new WaitExplanation(
                code,
                s.status().label(),
                awaited,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                evidence,
                answers(s));
    }

    private WaitExplanation at(String where, Phase when) {
        return withNode(Optional.of(where)).withPhase(Optional.of(when));
    }

    WaitExplanation withSince(Instant time) {
        return withSince(Optional.of(time));
    }

    /** The node whose lane this one waits for before its next step may begin. */
    public static Optional<String> waitsFor(RolloutState s, String node) {
        return s.node(node) instanceof NodeState.Ready r ? ParallelTurnRules.blocker(s, node, r) : Optional.empty();
    }

    private static List<String> outOfService(RolloutState s) {
        List<String> lines = new ArrayList<>();
        if (!s.facts().outOfService().isEmpty()) {
            lines.add("out of service: " + NameLists.text(s.facts().outOfService()));
        }
        lines.addAll(ParallelTurnRules.explained(s));
        lines.addAll(WindowCloseRules.explained(s));
        return lines;
    }

    private static String onItsWay(RolloutState s, String node) {
        return s.rollbacks().containsKey(node) ? " during rollback" : "";
    }

    private static List<String> inProgress(RolloutState s, String node) {
        List<String> lines = new ArrayList<>();
        Optional.ofNullable(s.rollbacks().get(node))
                .ifPresent(t -> lines.add(node + " is rolling back to " + HoldAnswers.before(s, node) + " (by " + t.by()
                        + "): " + t.why()));
        lines.addAll(outOfService(s));
        return lines;
    }

    private static String attempt(RolloutState s, String node, NodeState.Working w) {
        return "the " + PendingEffects.title(s, node, w) + " step of " + node + onItsWay(s, node) + " (attempt "
                + w.attempt() + ")";
    }

    private static String silent(RolloutState s, String node, NodeState.Working w) {
        return "the agent of " + w.executor() + ", which is not responding (is rota-agent running there?); "
                + attempt(s, node, w) + " fails if there is no result by " + w.deadline();
    }

    /** The notification text for an agent that stops responding during a step. */
    public static String silence(RolloutState s, String node, NodeState.Working w) {
        return RolloutDescriptions.does(s.plan()) + " is waiting for " + silent(s, node, w);
    }

    private static Optional<WaitExplanation> busy(RolloutState s, String node, Predicate<String> connected) {
        if (s.node(node) instanceof NodeState.Working w) {
            return Optional.of(working(s, node, w, connected.test(w.executor()))
                    .at(node, w.phase())
                    .withSince(w.since()));
        } else if (s.node(node) instanceof NodeState.Gating g) {
            return Optional.of(gating(s, node, g).at(node, g.phase()));
        } else if (s.node(node) instanceof NodeState.Retrying r) {
            String what = TurnGates.retries(r) ? "metrics gate" : r.phase().label() + " step";
            Awaited retry = Awaited.event("the retry of the " + what + " of " + node + " at " + r.until());
            return Optional.of(of(s, DiagnosticCode.RETRYING.name(), retry, List.of(r.why()))
                    .at(node, r.phase()));
        }
        return Optional.empty();
    }

    private static WaitExplanation working(RolloutState s, String node, NodeState.Working w, boolean connected) {
        if (connected) {
            String step = "the agent of " + w.executor() + " to finish " + attempt(s, node, w);
            return of(s, "", Awaited.event(step + ", until " + w.deadline()), inProgress(s, node));
        }
        return of(s, AGENT_SILENT, Awaited.event(silent(s, node, w)), inProgress(s, node))
                .withAnswers(Stream.concat(answers(s).stream(), Stream.of(HoldAnswers.forceAbort(s)))
                        .distinct()
                        .toList());
    }

    private static WaitExplanation gating(RolloutState s, String node, NodeState.Gating g) {
        String gate = "the " + g.purpose().label() + " gate of ";
        Optional<GateStrategy.Progress> progress = GateStrategy.of(g.purpose()).progress(s, g);
        if (progress.isPresent() && g.evidence().isEmpty()) {
            String text = gate + NameLists.text(TurnGates.judged(s)) + ": "
                    + progress.get().text();
            return of(s, "", Awaited.event(text), progress.get().conditions()).withSince(g.since());
        }
        List<String> evidence = new ArrayList<>(g.evidence());
        if (g.trace().flips() > 1) {
            evidence.add(
                    "the gate switched between passing and failing " + g.trace().flips() + " times since " + g.since());
        }
        evidence.addAll(inProgress(s, node));
        String subject = gate + node + onItsWay(s, node);
        if (g.passingSince().isPresent()) {
            return of(s, "", Awaited.event(subject + " to keep passing"), evidence)
                    .withSince(g.passingSince());
        }
        Optional<BlockedNode> blocked = BlockedNode.of(s, node, g);
        String problem = g.evidence().isEmpty() ? "" : ": " + g.evidence().get(0);
        String limit = blocked.map(b -> "; the rollout is held if still blocked at " + b.until())
                .orElse("");
        String code = blocked.isPresent() ? BlockedNode.CODE : DiagnosticCode.GATE_NOT_PASSED.name();
        return of(s, code, Awaited.event(subject + " to pass" + problem + limit), evidence)
                .withSince(g.since());
    }
}
