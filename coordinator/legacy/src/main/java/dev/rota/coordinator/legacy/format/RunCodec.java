package dev.rota.coordinator.legacy.format;

import dev.rota.coordinator.legacy.codec.PlanCodec;
import dev.rota.coordinator.legacy.domain.Times;
import dev.rota.coordinator.legacy.ledger.Entry;
import dev.rota.coordinator.legacy.script.Run;
import dev.rota.coordinator.legacy.script.RunEvent;
import dev.rota.coordinator.legacy.script.RunStatus;
import dev.rota.coordinator.legacy.script.Script;
import dev.rota.coordinator.legacy.script.StepEnd;
import dev.rota.wire.journal.v1.AbortedRecord;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.RunAbortingRecord;
import dev.rota.wire.journal.v1.RunChangedRecord;
import dev.rota.wire.journal.v1.RunRecord;
import dev.rota.wire.journal.v1.RunStartedRecord;
import dev.rota.wire.journal.v1.RunWaitingRecord;
import dev.rota.wire.journal.v1.RunWorkingRecord;
import dev.rota.wire.journal.v1.StepEndRecord;
import dev.rota.wire.journal.v1.SucceededRecord;
import dev.rota.wire.journal.v1.TaskEndedRecord;
import java.time.Instant;

final class RunCodec {
    private RunCodec() {}

    static Entry decode(String request, EntryRecord r) {
        if (r.hasRunStarted()) {
            RunStartedRecord s = r.getRunStarted();
            return new Entry.RunStarted(request, new Script(s.getScript()), s.getBy(), Times.instant(s.getAtUs()));
        }
        RunChangedRecord c = r.getRunChanged();
        return new Entry.RunChanged(request, c.getRun(), c.getExpectedRevision(), decode(c));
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
                        new Script(r.getResumed().getScript()), r.getResumed().getBy(), at);
            case CONFIRMED -> new RunEvent.Confirmed(r.getConfirmed(), at);
            case ABORTED -> new RunEvent.Aborted(r.getAborted(), at);
            default -> throw new IllegalArgumentException("event of a run of an unknown kind");
        };
    }

    static RunRecord encode(Run r) {
        RunRecord.Builder b = RunRecord.newBuilder()
                .setId(r.id())
                .setScript(r.script().stored())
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
                new Script(r.getScript()),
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
