package dev.rota.coordinator.legacy.format;

import dev.rota.coordinator.legacy.codec.PlanCodec;
import dev.rota.coordinator.legacy.codec.Times;
import dev.rota.coordinator.legacy.ledger.Entry;
import dev.rota.coordinator.legacy.script.Run;
import dev.rota.coordinator.legacy.script.RunEvent;
import dev.rota.coordinator.legacy.script.RunStatus;
import dev.rota.coordinator.legacy.script.StepEnd;
import dev.rota.wire.journal.v1.AbortedRecord;
import dev.rota.wire.journal.v1.ConditionHeldRecord;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.RunAbortingRecord;
import dev.rota.wire.journal.v1.RunChangedRecord;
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

/** Frozen copy of {@code codec.RunCodec} as of journal format 6. */
final class RunCodec {
    private RunCodec() {}

    static boolean encode(Entry entry, EntryRecord.Builder b) {
        if (entry instanceof Entry.RunStarted e) {
            b.setRequestId(e.requestId())
                    .setRunStarted(RunStartedRecord.newBuilder()
                            .setScript(ScriptCodec.encode(e.script()))
                            .setBy(e.by())
                            .setAtUs(Times.micros(e.at())));
            return true;
        } else if (entry instanceof Entry.RunChanged e) {
            b.setRequestId(e.requestId()).setRunChanged(encode(e));
            return true;
        }
        return false;
    }

    static Entry decode(String request, EntryRecord r) {
        if (r.hasRunStarted()) {
            RunStartedRecord s = r.getRunStarted();
            return new Entry.RunStarted(
                    request, ScriptCodec.decode(s.getScript()), s.getBy(), Times.instant(s.getAtUs()));
        }
        RunChangedRecord c = r.getRunChanged();
        return new Entry.RunChanged(request, c.getRun(), c.getExpectedRevision(), decode(c));
    }

    private static RunChangedRecord encode(Entry.RunChanged e) {
        RunChangedRecord.Builder b = RunChangedRecord.newBuilder()
                .setRun(e.runId())
                .setExpectedRevision(e.expectedRevision())
                .setAtUs(Times.micros(e.event().at()));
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
        } else {
            b.setAborted(((RunEvent.Aborted) e.event()).by());
        }
        return b.build();
    }

    private static RunEvent decode(RunChangedRecord r) {
        Instant at = Times.instant(r.getAtUs());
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
            default -> throw new IllegalArgumentException("event of a run of an unknown kind");
        };
    }

    static RunRecord encode(Run r) {
        RunRecord.Builder b = RunRecord.newBuilder()
                .setId(r.id())
                .setScript(ScriptCodec.encode(r.script()))
                .setBy(r.by())
                .setStartedAtUs(Times.micros(r.startedAt()))
                .setRevision(r.revision());
        r.ends().forEach(e -> b.addEnds(encode(e)));
        if (r.status() instanceof RunStatus.Waiting s) {
            b.setWaiting(RunWaitingRecord.newBuilder().setAttempt(s.attempt()).setSinceUs(Times.micros(s.since())));
        } else if (r.status() instanceof RunStatus.Working s) {
            b.setWorking(encode(s));
        } else if (r.status() instanceof RunStatus.Stopped s) {
            b.setStopped(encode(s.end()));
        } else if (r.status() instanceof RunStatus.Aborting s) {
            b.setAborting(RunAbortingRecord.newBuilder()
                    .setAtWork(encode(s.work()))
                    .setBy(s.by())
                    .setAtUs(Times.micros(s.at())));
        } else if (r.status() instanceof RunStatus.Succeeded s) {
            b.setSucceeded(SucceededRecord.newBuilder().setAtUs(Times.micros(s.at())));
        } else {
            RunStatus.Aborted s = (RunStatus.Aborted) r.status();
            b.setAborted(AbortedRecord.newBuilder().setBy(s.by()).setAtUs(Times.micros(s.at())));
        }
        return b.build();
    }

    static Run decode(RunRecord r) {
        RunStatus status = switch (r.getStatusCase()) {
            case WAITING ->
                new RunStatus.Waiting(
                        r.getWaiting().getAttempt(),
                        Times.instant(r.getWaiting().getSinceUs()));
            case WORKING -> decode(r.getWorking());
            case STOPPED -> new RunStatus.Stopped(decode(r.getStopped()));
            case ABORTING ->
                new RunStatus.Aborting(
                        decode(r.getAborting().getAtWork()),
                        r.getAborting().getBy(),
                        Times.instant(r.getAborting().getAtUs()));
            case SUCCEEDED ->
                new RunStatus.Succeeded(Times.instant(r.getSucceeded().getAtUs()));
            case ABORTED ->
                new RunStatus.Aborted(
                        r.getAborted().getBy(), Times.instant(r.getAborted().getAtUs()));
            default -> throw new IllegalArgumentException("a run has a status of an unknown kind");
        };
        return new Run(
                r.getId(),
                ScriptCodec.decode(r.getScript()),
                r.getBy(),
                Times.instant(r.getStartedAtUs()),
                r.getRevision(),
                r.getEndsList().stream().map(RunCodec::decode).toList(),
                status);
    }

    private static RunWorkingRecord encode(RunStatus.Working w) {
        return RunWorkingRecord.newBuilder()
                .setAttempt(w.attempt())
                .setAsking(w.asking())
                .setRollout(w.rollout())
                .setSinceUs(Times.micros(w.since()))
                .build();
    }

    private static RunStatus.Working decode(RunWorkingRecord r) {
        return new RunStatus.Working(r.getAttempt(), r.getAsking(), r.getRollout(), Times.instant(r.getSinceUs()));
    }

    private static StepEndRecord encode(StepEnd e) {
        return StepEndRecord.newBuilder()
                .setAttempt(e.attempt())
                .setOutcome(e.outcome().label())
                .setCode(e.code())
                .setSaid(e.said())
                .setRollout(e.rollout())
                .setFromUs(Times.micros(e.from()))
                .setToUs(Times.micros(e.to()))
                .build();
    }

    private static StepEnd decode(StepEndRecord r) {
        return new StepEnd(
                r.getAttempt(),
                outcome(r.getOutcome()),
                r.getCode(),
                r.getSaid(),
                r.getRollout(),
                Times.instant(r.getFromUs()),
                Times.instant(r.getToUs()));
    }

    private static StepEnd.Outcome outcome(String label) {
        return StepEnd.Outcome.of(label).orElseThrow(() -> PlanCodec.unknown("end of a step", label));
    }
}
