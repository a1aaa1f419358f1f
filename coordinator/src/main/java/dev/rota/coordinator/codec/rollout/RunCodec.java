package dev.rota.coordinator.codec.rollout;

import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.ScriptCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.script.CommandRun;
import dev.rota.coordinator.script.CommandRuns;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.RunStatus;
import dev.rota.coordinator.script.ScriptStepResult;
import dev.rota.wire.journal.v1.AbortedRecord;
import dev.rota.wire.journal.v1.CommandRunRecord;
import dev.rota.wire.journal.v1.ConditionHeldRecord;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.RunAbortingRecord;
import dev.rota.wire.journal.v1.RunChangedRecord;
import dev.rota.wire.journal.v1.RunClosedRecord;
import dev.rota.wire.journal.v1.RunFailedRecord;
import dev.rota.wire.journal.v1.RunOpenedRecord;
import dev.rota.wire.journal.v1.RunRecord;
import dev.rota.wire.journal.v1.RunResumedRecord;
import dev.rota.wire.journal.v1.RunStartedRecord;
import dev.rota.wire.journal.v1.RunWaitingRecord;
import dev.rota.wire.journal.v1.RunWorkingRecord;
import dev.rota.wire.journal.v1.StepEndRecord;
import dev.rota.wire.journal.v1.SucceededRecord;
import dev.rota.wire.journal.v1.TaskEndedRecord;
import java.time.Instant;
import java.util.Optional;

/** Encodes and decodes script runs and their events. */
public final class RunCodec {
    private RunCodec() {}

    public static Entry decode(String request, EntryRecord r) {
        if (r.hasRunStarted()) {
            RunStartedRecord s = r.getRunStarted();
            return new Entry.RunStarted(
                    request, ScriptCodec.decode(s.getScript()), s.getBy(), TimeCodec.instant(s.getAtUs()));
        }
        RunChangedRecord c = r.getRunChanged();
        return new Entry.RunChanged(request, c.getRun(), c.getExpectedRevision(), decode(c));
    }

    public static RunChangedRecord encode(Entry.RunChanged e) {
        RunChangedRecord.Builder b = RunChangedRecord.newBuilder()
                .setRun(e.runId())
                .setExpectedRevision(e.expectedRevision())
                .setAtUs(TimeCodec.micros(e.event().at()));
        if (e.event() instanceof RunEvent.ConditionHeld) {
            b.setConditionHeld(ConditionHeldRecord.getDefaultInstance());
        } else if (e.event() instanceof RunEvent.RolloutBegun x) {
            b.setRolloutBegun(x.rollout());
        } else if (e.event() instanceof RunEvent.TaskEnded x) {
            b.setTaskEnded(TaskEndedRecord.newBuilder()
                    .setOutcome(x.outcome().label())
                    .setCode(x.code())
                    .setSaid(x.said()));
        } else if (e.event() instanceof RunEvent.Opened) {
            b.setOpened(RunOpenedRecord.getDefaultInstance());
        } else if (e.event() instanceof RunEvent.Resumed x) {
            b.setResumed(RunResumedRecord.newBuilder()
                    .setScript(ScriptCodec.encode(x.script()))
                    .setBy(x.by()));
        } else if (e.event() instanceof RunEvent.Confirmed x) {
            b.setConfirmed(x.by());
        } else if (e.event() instanceof RunEvent.CommandChanged x) {
            b.setCommandChanged(encode(x.command()));
        } else if (e.event() instanceof RunEvent.Halted x) {
            b.setHalted(TaskEndedRecord.newBuilder().setCode(x.code()).setSaid(x.said()));
        } else if (e.event() instanceof RunEvent.Closed) {
            b.setClosed(RunClosedRecord.getDefaultInstance());
        } else if (e.event() instanceof RunEvent.UndoRetried x) {
            b.setRetried(x.by());
        } else {
            b.setAborted(((RunEvent.Aborted) e.event()).by());
        }
        return b.build();
    }

    private static RunEvent decode(RunChangedRecord r) {
        Instant at = TimeCodec.instant(r.getAtUs());
        return switch (r.getEventCase()) {
            case CONDITION_HELD -> new RunEvent.ConditionHeld(at);
            case ROLLOUT_BEGUN -> new RunEvent.RolloutBegun(r.getRolloutBegun(), at);
            case TASK_ENDED -> {
                TaskEndedRecord e = r.getTaskEnded();
                yield new RunEvent.TaskEnded(outcome(e.getOutcome()), e.getCode(), e.getSaid(), at);
            }
            case OPENED -> new RunEvent.Opened(at);
            case RESUMED ->
                new RunEvent.Resumed(
                        ScriptCodec.decode(r.getResumed().getScript()),
                        r.getResumed().getBy(),
                        at);
            case CONFIRMED -> new RunEvent.Confirmed(r.getConfirmed(), at);
            case ABORTED -> new RunEvent.Aborted(r.getAborted(), at);
            case COMMAND_CHANGED -> new RunEvent.CommandChanged(decode(r.getCommandChanged()), at);
            case HALTED ->
                new RunEvent.Halted(r.getHalted().getCode(), r.getHalted().getSaid(), at);
            case CLOSED -> new RunEvent.Closed(at);
            case RETRIED -> new RunEvent.UndoRetried(r.getRetried(), at);
            case EVENT_NOT_SET -> throw new IllegalArgumentException("event of a run of an unknown kind");
        };
    }

    public static RunRecord encode(Run r) {
        RunRecord.Builder b = encode(r.status())
                .setCommandsStarted(r.commands().started())
                .setId(r.id())
                .setScript(ScriptCodec.encode(r.script()))
                .setBy(r.by())
                .setStartedAtUs(TimeCodec.micros(r.startedAt()))
                .setRevision(r.revision());
        r.ends().forEach(e -> b.addEnds(encode(e)));
        r.finallyEnds().forEach(e -> b.addFinallyEnds(encode(e)));
        r.commands().all().forEach(c -> b.addCommands(encode(c)));
        r.ending().ifPresent(status -> b.setEnding(encode(status)));
        return b.build();
    }

    private static RunRecord.Builder encode(RunStatus status) {
        RunRecord.Builder b = RunRecord.newBuilder();
        if (status instanceof RunStatus.Waiting s) {
            b.setWaiting(RunWaitingRecord.newBuilder().setAttempt(s.attempt()).setSinceUs(TimeCodec.micros(s.since())));
        } else if (status instanceof RunStatus.Working s) {
            b.setWorking(encode(s));
        } else if (status instanceof RunStatus.Stopped s) {
            b.setStopped(encode(s.end()));
        } else if (status instanceof RunStatus.Aborting s) {
            b.setAborting(RunAbortingRecord.newBuilder()
                    .setAtWork(encode(s.work()))
                    .setBy(s.by())
                    .setAtUs(TimeCodec.micros(s.at())));
        } else if (status instanceof RunStatus.Succeeded s) {
            b.setSucceeded(SucceededRecord.newBuilder().setAtUs(TimeCodec.micros(s.at())));
        } else if (status instanceof RunStatus.Undoing s) {
            b.setUndoingSinceUs(TimeCodec.micros(s.since()));
        } else if (status instanceof RunStatus.Failed s) {
            b.setFailed(RunFailedRecord.newBuilder()
                    .setAtUs(TimeCodec.micros(s.at()))
                    .setAcknowledgedBy(s.acknowledgedBy()));
        } else {
            RunStatus.Aborted s = (RunStatus.Aborted) status;
            b.setAborted(AbortedRecord.newBuilder().setBy(s.by()).setAtUs(TimeCodec.micros(s.at())));
        }
        return b;
    }

    private static RunStatus status(RunRecord r) {
        return switch (r.getStatusCase()) {
            case WAITING ->
                new RunStatus.Waiting(
                        r.getWaiting().getAttempt(),
                        TimeCodec.instant(r.getWaiting().getSinceUs()));
            case WORKING -> decode(r.getWorking());
            case STOPPED -> new RunStatus.Stopped(decode(r.getStopped()));
            case ABORTING ->
                new RunStatus.Aborting(
                        decode(r.getAborting().getAtWork()),
                        r.getAborting().getBy(),
                        TimeCodec.instant(r.getAborting().getAtUs()));
            case SUCCEEDED ->
                new RunStatus.Succeeded(TimeCodec.instant(r.getSucceeded().getAtUs()));
            case ABORTED ->
                new RunStatus.Aborted(
                        r.getAborted().getBy(), TimeCodec.instant(r.getAborted().getAtUs()));
            case UNDOING_SINCE_US -> new RunStatus.Undoing(TimeCodec.instant(r.getUndoingSinceUs()));
            case FAILED ->
                new RunStatus.Failed(
                        TimeCodec.instant(r.getFailed().getAtUs()),
                        r.getFailed().getAcknowledgedBy());
            case STATUS_NOT_SET -> throw new IllegalArgumentException("a run has a status of an unknown kind");
        };
    }

    public static Run decode(RunRecord r) {
        return new Run(
                r.getId(),
                ScriptCodec.decode(r.getScript()),
                r.getBy(),
                TimeCodec.instant(r.getStartedAtUs()),
                r.getRevision(),
                r.getEndsList().stream().map(RunCodec::decode).toList(),
                status(r),
                new CommandRuns(
                        r.getCommandsList().stream().map(RunCodec::decode).toList(), r.getCommandsStarted()),
                r.hasEnding() ? Optional.of(status(r.getEnding())) : Optional.empty(),
                r.getFinallyEndsList().stream().map(RunCodec::decode).toList());
    }

    private static CommandRunRecord encode(CommandRun c) {
        return CommandRunRecord.newBuilder()
                .setStep(c.step())
                .setTask(ScriptCodec.encode(c.task()))
                .setNode(c.node())
                .setState(c.state().name())
                .setNumber(c.number())
                .setSinceUs(TimeCodec.micros(c.since()))
                .setDeadlineUs(TimeCodec.micros(c.deadline()))
                .setDetail(c.detail())
                .build();
    }

    private static CommandRun decode(CommandRunRecord r) {
        return new CommandRun(
                r.getStep(),
                ScriptCodec.decode(r.getTask()),
                r.getNode(),
                CommandRun.State.valueOf(r.getState()),
                r.getNumber(),
                TimeCodec.instant(r.getSinceUs()),
                TimeCodec.instant(r.getDeadlineUs()),
                r.getDetail());
    }

    private static RunWorkingRecord encode(RunStatus.Working w) {
        return RunWorkingRecord.newBuilder()
                .setAttempt(w.attempt())
                .setAsking(w.asking())
                .setRollout(w.rollout())
                .setSinceUs(TimeCodec.micros(w.since()))
                .build();
    }

    private static RunStatus.Working decode(RunWorkingRecord r) {
        return new RunStatus.Working(r.getAttempt(), r.getAsking(), r.getRollout(), TimeCodec.instant(r.getSinceUs()));
    }

    private static StepEndRecord encode(ScriptStepResult e) {
        return StepEndRecord.newBuilder()
                .setAttempt(e.attempt())
                .setOutcome(e.outcome().label())
                .setCode(e.code())
                .setSaid(e.said())
                .setRollout(e.rollout())
                .setFromUs(TimeCodec.micros(e.from()))
                .setToUs(TimeCodec.micros(e.to()))
                .build();
    }

    private static ScriptStepResult decode(StepEndRecord r) {
        return new ScriptStepResult(
                r.getAttempt(),
                outcome(r.getOutcome()),
                r.getCode(),
                r.getSaid(),
                r.getRollout(),
                TimeCodec.instant(r.getFromUs()),
                TimeCodec.instant(r.getToUs()));
    }

    private static ScriptStepResult.Outcome outcome(String label) {
        return ScriptStepResult.Outcome.of(label).orElseThrow(() -> PlanCodec.unknown("end of a step", label));
    }
}
