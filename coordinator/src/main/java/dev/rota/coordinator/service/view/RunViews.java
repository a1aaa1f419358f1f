package dev.rota.coordinator.service.view;

import static dev.rota.coordinator.service.view.ExplanationViews.answer;

import dev.rota.contract.yaml.Units;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.explain.Awaited;
import dev.rota.coordinator.explain.LiveCauses;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.script.WorkQueue;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunResults;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.ScriptStepResult;
import dev.rota.summary.RunSummary;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Barred;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RunControl;
import dev.rota.wire.operator.v1.RunProgress;
import dev.rota.wire.operator.v1.TransferProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds the responses that describe script runs. */
public record RunViews(
        StateReader state, ClusterConfig config, AgentRegistry agents, LiveRolloutViews rollouts, Clock clock) {
    /** The rollout states that a run shows as its own. */
    private static final Set<String> STATES_OF_ROLLOUTS = Set.of("paused", "pausing");

    /** The codes with which a run stops before its step. */
    private static final Set<String> NOT_STARTED =
            Set.of(DiagnosticCode.UNDO_FAILED.name(), DiagnosticCode.SCRIPT_BLOCKED.name());

    public dev.rota.wire.operator.v1.Run run(Run r) {
        Optional<Rollout> rollout = rollout(r);
        Optional<Hold> hold = hold(r, rollout);
        Optional<Barred> barred = barred(r, rollout);
        RunResults results = new RunResults(r);
        dev.rota.wire.operator.v1.Run.Builder b = dev.rota.wire.operator.v1.Run.newBuilder()
                .setId(r.id())
                .setName(r.script().name())
                .setDigest(r.script().digest())
                .setInWindow(r.script().window())
                .setOnce(r.script().once())
                .setState(state(r, rollout, hold.isPresent(), barred.isPresent()))
                .setBy(r.by())
                .setStartedAt(TimeCodec.timestamp(r.startedAt()))
                .setStepsTotal(r.script().steps().size())
                .setStepsDone(results.finished())
                .addAllFailures(r.failures())
                .setRevision(r.revision());
        r.status().endedAt().ifPresent(t -> b.setEndedAt(TimeCodec.timestamp(t)));
        if (results.passedOver() > 0) {
            b.setStepsPassedOver(results.passedOver());
        }
        for (int i = 0; i < r.script().steps().size(); i++) {
            b.addSteps(step(r, i, hold.isPresent()).toBuilder().setUndo(undo(r, i + 1)));
        }
        for (int i = 0; i < r.script().finallySteps().size(); i++) {
            b.addSteps(finallyStep(r, i));
        }
        hold.ifPresent(b::setHold);
        barred.ifPresent(b::setBarred);
        rollout.ifPresent(b::setRollout);
        return b.build();
    }

    /** The run's view without its steps and its rollout. */
    public dev.rota.wire.operator.v1.Run brief(Run r) {
        return run(r).toBuilder().clearSteps().clearRollout().build();
    }

    /** What a run waits for. */
    Explanation explanation(Run r) {
        dev.rota.wire.operator.v1.Run view = run(r);
        Explanation.Builder b = Explanation.newBuilder()
                .setSubject(r.id())
                .setState(view.getState())
                .addAllEvidence(r.failures());
        Optional<CommandRun> awaited =
                r.commands().executing().filter(c -> r.aborting() || r.cleansUp() || c.outOfReach());
        if (awaited.isPresent()) {
            return awaitedCommand(b, r, awaited.get());
        }
        if (r.hasFailedUndo()) {
            if (!(r.status() instanceof RunStatus.Stopped)) {
                b.addAnswers(
                        control(RunControl.RUN_CONTROL_RETRY, "run the failed undo commands again", r.id()).toBuilder()
                                .setName("retry undo"));
            }
            b.addAnswers(
                    control(RunControl.RUN_CONTROL_CONFIRM, "confirm that you have undone them manually", r.id())
                            .toBuilder()
                            .setName("confirm undo"));
        }
        if (view.hasHold()) {
            Hold hold = view.getHold();
            Awaited.Kind kind = r.status() instanceof RunStatus.Stopped ? Awaited.Kind.OPERATOR : Awaited.Kind.EVENT;
            return b.mergeFrom(RolloutViews.waitingFor(new Awaited(kind, hold.getSentence())))
                    .setSince(hold.getSince())
                    .setCode(hold.getCode())
                    .setNode(hold.getNode())
                    .setPhase(hold.getPhase())
                    .addAllEvidence(hold.getEvidenceList())
                    .addAllAnswers(hold.getAnswersList())
                    .build();
        } else if (view.hasBarred() && r.failedRedo().isPresent()) {
            return b.mergeFrom(RolloutViews.waitingFor(
                            Awaited.operator(r.obstacle(r.failedRedo().get()))))
                    .setCode(DiagnosticCode.UNDO_FAILED.name())
                    .build();
        } else if (view.hasBarred()) {
            Barred barred = view.getBarred();
            String next = barred.hasNext() ? "; it resumes at " + TimeCodec.instant(barred.getNext()) : "";
            String what = barred.getCode().equals(CalendarAdmission.BUSY) ? "its cluster: " : "the calendar: ";
            return b.setWaitingFor(what + barred.getSentence() + next)
                    .setSince(barred.getSince())
                    .setCode(barred.getCode())
                    .addAllAnswers(abort(r))
                    .build();
        } else if (r.ended() && r.awaitsAnswer()) {
            if (!r.hasFailedUndo()) {
                b.addAnswers(control(
                        RunControl.RUN_CONTROL_CONFIRM,
                        "confirm that you have dealt with the failure, so that the script runs again",
                        r.id()));
            }
            return b.mergeFrom(RolloutViews.waitingFor(Awaited.operator("the clean-up of the run has failed")))
                    .setCode((r.hasFailedUndo() ? DiagnosticCode.UNDO_FAILED : DiagnosticCode.RUN_FAILED).name())
                    .addAnswers(logs(r))
                    .build();
        } else if (r.cleansUp()) {
            String held = state.get()
                    .calendar()
                    .globalPause()
                    .filter(any -> r.step().isPresent())
                    .map(all -> ", which waits for 'rota hold --release'")
                    .orElse("");
            return b.setWaitingFor(
                            r.step().isPresent()
                                    ? "step " + r.number() + " ("
                                            + r.step().get().name() + ") under finally" + held
                                    : "its undo commands")
                    .addAnswers(logs(r))
                    .build();
        } else if (r.ended()) {
            return b.mergeFrom(RolloutViews.waitingFor(Awaited.nothing("the run has ended")))
                    .build();
        }
        r.work().ifPresent(w -> {
            String end = r.aborting() && !w.rollout().isEmpty() ? ", whose rollout ends at its next safe point" : "";
            b.setWaitingFor(at(r) + end).setSince(TimeCodec.timestamp(w.since()));
            if (!w.rollout().isEmpty()) {
                b.addAnswers(answer("why", "show what its rollout is waiting for", "rota why " + w.rollout()));
            }
        });
        return b.addAllAnswers(abort(r)).build();
    }

    private static Explanation awaitedCommand(Explanation.Builder b, Run r, CommandRun command) {
        if (r.strandedCommand().isPresent()) {
            b.addAnswers(control(
                    RunControl.RUN_CONTROL_CONFIRM,
                    "if you have made sure that the command no longer runs: stop waiting for it",
                    r.id()));
        }
        String ending = r.abortedCommand().isPresent() && !command.outOfReach() ? "; it has been told to stop" : "";
        return b.setWaitingFor(command.awaited() + ending)
                .setSince(TimeCodec.timestamp(command.since()))
                .addAnswers(logs(r))
                .addAllAnswers(abort(r))
                .build();
    }

    private Optional<Rollout> rollout(Run r) {
        return r.work().flatMap(w -> state.get().rollout(w.rollout())).map(rollouts::rollout);
    }

    private static String state(Run r, Optional<Rollout> rollout, boolean held, boolean barred) {
        if (r.ended()) {
            if (r.status() instanceof RunStatus.Failed) {
                return "failed";
            }
            return r.status() instanceof RunStatus.Succeeded ? "succeeded" : "aborted";
        } else if (r.status() instanceof RunStatus.Stopped) {
            return "stopped";
        } else if (r.cleansUp()) {
            return r.ending().orElseThrow() instanceof RunStatus.Aborted ? "aborting" : "running";
        } else if (held) {
            return "held";
        } else if (barred || r.status() instanceof RunStatus.Waiting) {
            return "waiting";
        }
        return r.status() instanceof RunStatus.Aborting
                ? "aborting"
                : rollout.map(Rollout::getState)
                        .filter(STATES_OF_ROLLOUTS::contains)
                        .orElse("running");
    }

    private static RunProgress step(Run r, int index, boolean held) {
        RunProgress.Builder b = unstarted(r, index);
        if (index < r.ends().size()) {
            return end(b, r.ends().get(index));
        } else if (r.ending().orElse(r.status()) instanceof RunStatus.Stopped stopped
                && index == r.ends().size()) {
            return end(b, stopped.end());
        } else if (r.work().isEmpty() || r.cleansUp() || index > r.ends().size()) {
            return b.setState("waiting").build();
        }
        return working(b, r, held);
    }

    private static RunProgress finallyStep(Run r, int index) {
        RunProgress.Builder b = unstarted(r, r.script().steps().size() + index).setInFinally(true);
        if (index < r.finallyEnds().size()) {
            return end(b, r.finallyEnds().get(index));
        }
        boolean current =
                r.cleansUp() && r.work().isPresent() && index == r.finallyEnds().size();
        return current ? working(b, r, false) : b.setState("waiting").build();
    }

    private static RunProgress.Builder unstarted(Run r, int index) {
        Script.Step s = r.script().allSteps().get(index);
        return RunProgress.newBuilder()
                .setNumber(index + 1)
                .setTitle(s.name())
                .setTask(s.task().label())
                .setCluster(s.cluster().orElse(""));
    }

    /** The least advanced state of a step's undo on any of its hosts. */
    private static String undo(Run r, int step) {
        List<CommandRun> hosts = r.commands().all().stream()
                .filter(c -> c.step() == step && c.task().hasUndo())
                .toList();
        if (hosts.isEmpty()) {
            return "";
        } else if (hosts.stream().anyMatch(c -> c.state() == CommandRun.State.UNDO_FAILED)) {
            return "failed";
        } else if (hosts.stream().anyMatch(c -> c.state() == CommandRun.State.UNDOING)) {
            return "running";
        }
        return hosts.stream().allMatch(c -> c.state() == CommandRun.State.UNDONE) ? "done" : "pending";
    }

    private static RunProgress working(RunProgress.Builder b, Run r, boolean held) {
        RunStatus.Working w = r.work().orElseThrow();
        String command = r.commands()
                .executing()
                .filter(c ->
                        c.step() == r.number() && (c.outOfReach() || !c.node().isEmpty()))
                .map(c -> c.outOfReach() ? "waiting for " + c.awaited() : "on " + c.node())
                .orElse("");
        return b.setState(held ? "held" : "running")
                .setAttempt(w.attempt())
                .setRollout(w.rollout())
                .setStartedAt(TimeCodec.timestamp(w.since()))
                .setSaid(w.asking() ? "checking its condition" : command)
                .build();
    }

    public LiveCauses causes(RolloutState rollout) {
        return rollouts.causes(rollout);
    }

    /** The transfers in progress in a run's rollout, by node. */
    public Map<String, TransferProgress> transfers(RolloutState rollout) {
        return TransferViews.of(rollout, agents);
    }

    private static RunProgress end(RunProgress.Builder b, ScriptStepResult end) {
        return b.setState(end.outcome().label())
                .setAttempt(end.attempt())
                .setRollout(end.rollout())
                .setStartedAt(TimeCodec.timestamp(end.from()))
                .setEndedAt(TimeCodec.timestamp(end.to()))
                .setSaid(end.said())
                .build();
    }

    /** Why a run needs an operator. */
    private static Optional<Hold> hold(Run r, Optional<Rollout> rollout) {
        if (r.status() instanceof RunStatus.Stopped s) {
            ScriptStepResult end = s.end();
            Hold.Builder b = Hold.newBuilder()
                    .setCode(end.code())
                    .setSentence(
                            at(r) + (NOT_STARTED.contains(end.code()) ? " cannot start: " : " failed: ") + end.said())
                    .setSince(TimeCodec.timestamp(end.to()));
            if (!end.rollout().isEmpty()) {
                b.addAnswers(answer("why", "show the outcome of its rollout", "rota why " + end.rollout()));
            }
            return Optional.of(
                    b.addAllAnswers(waysOn(r)).addAllAnswers(abort(r)).build());
        }
        if (r.manualTask().isPresent()) {
            return Optional.of(Hold.newBuilder()
                    .setCode(DiagnosticCode.MANUAL_STEP.name())
                    .setSentence(
                            at(r) + " is a manual step: " + r.manualTask().get().text())
                    .setSince(TimeCodec.timestamp(r.work().orElseThrow().since()))
                    .addAnswers(control(
                            RunControl.RUN_CONTROL_CONFIRM,
                            "confirm that the step is done or not needed, and continue",
                            r.script().name()))
                    .addAllAnswers(abort(r))
                    .build());
        }
        Optional<Hold> ofRollout = rollout.filter(Rollout::hasHold).map(Rollout::getHold);
        return r.status() instanceof RunStatus.Aborting abort
                ? ofRollout.map(hold -> hold.toBuilder()
                        .setSentence(hold.getSentence() + "; " + abort.by()
                                + " has aborted the run, which ends once this hold is resolved")
                        .build())
                : ofRollout;
    }

    private static List<Answer> waysOn(Run r) {
        List<Answer> answers = new ArrayList<>();
        if (r.commands().started() > 0) {
            answers.add(logs(r));
        }
        String name = r.script().name();
        if (r.hasFailedUndo()) {
            answers.add(control(
                    RunControl.RUN_CONTROL_RETRY,
                    "run the failed undo again; after that, the same command resumes the run",
                    name));
        } else if (r.unknownCommand().isPresent()) {
            answers.add(control(
                    RunControl.RUN_CONTROL_CONFIRM,
                    "if the command has done its work: continue without running it again",
                    name));
            answers.add(control(RunControl.RUN_CONTROL_RETRY, "if it has not: run it again, and continue", name));
        } else if (r.script().repeats()) {
            answers.add(control(
                    RunControl.RUN_CONTROL_RETRY,
                    "fix the cause, then resume at this step; no other run starts until then",
                    name));
        } else {
            answers.add(control(RunControl.RUN_CONTROL_RETRY, "fix the cause, then resume at this step", name));
            answers.add(answer(
                    "go on",
                    "or run the script again to resume at this step; this step and later ones may be edited",
                    "rota run FILE"));
        }
        return answers;
    }

    /** The answer that sends this control to the run with that id or name. */
    private static Answer control(RunControl control, String effect, String run) {
        String verb = RunSummary.verb(control);
        return answer(verb, effect, "rota run " + verb + " " + run).toBuilder()
                .setRunControl(control)
                .build();
    }

    private static Answer logs(Run r) {
        return answer("logs", "show the output of its commands", "rota logs " + r.id());
    }

    private Optional<Barred> barred(Run r, Optional<Rollout> rollout) {
        Calendar calendar = state.get().calendar();
        if (r.status() instanceof RunStatus.Waiting w) {
            return barred(new WorkQueue(config).admission(state.get(), r, clock.now()), w.since());
        } else if (r.begins()
                && !r.cleansUp()
                && r.manualTask().isEmpty()
                && calendar.globalPause().isPresent()) {
            GlobalPause all = calendar.globalPause().get();
            return barred(
                    CalendarAdmission.closed(CalendarAdmission.ALL_HELD, all.sentence(), Optional.empty()), all.at());
        }
        return rollout.filter(Rollout::hasBarred).map(Rollout::getBarred);
    }

    private static Optional<Barred> barred(CalendarAdmission a, Instant since) {
        Barred.Builder b =
                Barred.newBuilder().setCode(a.code()).setSentence(a.sentence()).setSince(TimeCodec.timestamp(since));
        a.next().ifPresent(t -> b.setNext(TimeCodec.timestamp(t)));
        return a.code().isEmpty() ? Optional.empty() : Optional.of(b.build());
    }

    /** Formats the run's position, such as {@code step 3 of 6 (reload chat)}. */
    private static String at(Run r) {
        return "step " + r.number() + " of " + r.script().steps().size()
                + r.step().map(s -> " (" + s.name() + ")").orElse("");
    }

    /** Empty if the run is ending already. */
    private static List<Answer> abort(Run r) {
        return r.aborting() || r.cleansUp() || r.ended()
                ? List.of()
                : List.of(control(
                        RunControl.RUN_CONTROL_ABORT,
                        "abort the run; completed steps are not undone",
                        r.script().name()));
    }

    /** What a step would do, as it would be planned now. */
    public static String outlook(Plan p) {
        long ms = PlanViews.plan(p, true).getEstimateMs();
        return (p.operation().keepsReleaseAndData() ? p.from().text() : p.from() + " to " + p.to()) + ", "
                + p.mode().label() + ", "
                + p.members().size() + (p.members().size() == 1 ? " node" : " nodes")
                + (ms == 0 ? "" : ", about " + Units.format(roughly(Duration.ofMillis(ms))));
    }

    private static Duration roughly(Duration time) {
        return time.toMinutes() < 2
                ? Duration.ofSeconds(time.toSeconds() + 1)
                : Duration.ofMinutes(time.toMinutes() + 1);
    }
}
