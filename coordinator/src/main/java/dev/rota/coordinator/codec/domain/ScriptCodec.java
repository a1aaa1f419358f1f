package dev.rota.coordinator.codec.domain;

import dev.rota.coordinator.domain.plan.NodeSelection;
import dev.rota.coordinator.script.CheckTarget;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import dev.rota.coordinator.script.Task;
import dev.rota.wire.journal.v1.CommandTaskRecord;
import dev.rota.wire.journal.v1.QuestionRecord;
import dev.rota.wire.journal.v1.ScriptRecord;
import dev.rota.wire.journal.v1.ScriptStepRecord;
import dev.rota.wire.journal.v1.StandingScriptRecord;
import dev.rota.wire.journal.v1.StandingScriptsRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes scripts, and computes their digest. */
public final class ScriptCodec {
    private ScriptCodec() {}

    /** The script under its digest: SHA-256 of its deterministic journal form without one. */
    public static Script address(Script script) {
        return script.withDigest(PlanCodec.digest(encode(script.withDigest("").once(""))));
    }

    public static ScriptRecord encode(Script s) {
        ScriptRecord.Builder b = ScriptRecord.newBuilder()
                .setName(s.name())
                .setDigest(s.digest())
                .setOnce(s.once())
                .setWindow(s.window())
                .setRepeats(s.repeats());
        s.finallySteps().forEach(step -> b.addFinallySteps(encode(step)));
        s.steps().forEach(step -> b.addSteps(encode(step)));
        return b.build();
    }

    public static Script decode(ScriptRecord r) {
        return new Script(
                r.getName(),
                r.getDigest(),
                r.getOnce(),
                r.getWindow(),
                r.getStepsList().stream().map(ScriptCodec::decode).toList(),
                r.getFinallyStepsList().stream().map(ScriptCodec::decode).toList(),
                r.getRepeats());
    }

    public static StandingScriptRecord encode(StandingScript s) {
        return StandingScriptRecord.newBuilder()
                .setScript(encode(s.script()))
                .setBy(s.by())
                .setSubmittedAtUs(TimeCodec.micros(s.submittedAt()))
                .setDueFromUs(TimeCodec.micros(s.dueFrom()))
                .setPausedBy(s.pausedBy())
                .setMissed(s.missed())
                .setLosslessDefault(s.losslessDefault())
                .build();
    }

    public static StandingScript decode(StandingScriptRecord r) {
        return new StandingScript(
                decode(r.getScript()),
                r.getBy(),
                TimeCodec.instant(r.getSubmittedAtUs()),
                TimeCodec.instant(r.getDueFromUs()),
                r.getPausedBy(),
                r.getMissed(),
                r.getLosslessDefault());
    }

    public static StandingScriptsRecord encode(SortedMap<String, StandingScript> all) {
        return StandingScriptsRecord.newBuilder()
                .addAllScripts(all.values().stream().map(ScriptCodec::encode).toList())
                .build();
    }

    public static SortedMap<String, StandingScript> decode(StandingScriptsRecord r) {
        SortedMap<String, StandingScript> all = new TreeMap<>();
        r.getScriptsList().stream().map(ScriptCodec::decode).forEach(script -> all.put(script.name(), script));
        return all;
    }

    public static CommandTaskRecord encode(Task.Command c) {
        return CommandTaskRecord.newBuilder()
                .setCommand(c.command())
                .setUndo(c.undo())
                .setCluster(c.cluster())
                .addAllOnlyNodes(c.selection().only())
                .addAllExcludedNodes(c.selection().excluded())
                .build();
    }

    public static Task.Command decode(CommandTaskRecord r) {
        return new Task.Command(
                r.getCommand(),
                r.getUndo(),
                r.getCluster(),
                new NodeSelection(r.getOnlyNodesList(), r.getExcludedNodesList()));
    }

    private static ScriptStepRecord encode(Script.Step s) {
        ScriptStepRecord.Builder b =
                ScriptStepRecord.newBuilder().setTitle(s.title()).setGoesOn(s.continues());
        s.onlyIf().ifPresent(q -> b.setOnlyIf(encode(q)));
        if (s.task() instanceof Task.Operation o) {
            b.setOperation(OperationCodec.encode(o.request())).setToLatest(o.toLatest());
        } else if (s.task() instanceof Task.Command c) {
            b.setCommand(encode(c));
        } else if (s.task() instanceof Task.Manual m) {
            b.setManual(m.text());
        } else if (s.task() instanceof Task.Check c) {
            b.setCheck(encode(c.question()));
        } else if (s.task() instanceof Task.Announcement a) {
            b.setAnnouncement(a.text());
        } else {
            b.setPauseMs(((Task.Pause) s.task()).time().toMillis());
        }
        return b.build();
    }

    private static Script.Step decode(ScriptStepRecord r) {
        Task task = switch (r.getTaskCase()) {
            case OPERATION -> new Task.Operation(OperationCodec.decode(r.getOperation()), r.getToLatest());
            case COMMAND -> decode(r.getCommand());
            case MANUAL -> new Task.Manual(r.getManual());
            case CHECK -> new Task.Check(decode(r.getCheck()));
            case ANNOUNCEMENT -> new Task.Announcement(r.getAnnouncement());
            case PAUSE_MS -> new Task.Pause(Duration.ofMillis(r.getPauseMs()));
            case TASK_NOT_SET -> throw new IllegalArgumentException("a script has a step of an unknown kind");
        };
        return new Script.Step(
                r.getTitle(),
                task,
                r.getGoesOn(),
                r.hasOnlyIf() ? Optional.of(decode(r.getOnlyIf())) : Optional.empty());
    }

    private static QuestionRecord encode(CheckTarget q) {
        QuestionRecord.Builder b =
                QuestionRecord.newBuilder().setWithinMs(q.within().toMillis());
        if (q instanceof CheckTarget.Http h) {
            b.setUrl(h.url()).addAllStatus(h.status()).setContains(h.contains());
        } else {
            b.setCommand(((CheckTarget.Command) q).name());
        }
        return b.build();
    }

    private static CheckTarget decode(QuestionRecord r) {
        Duration within = Duration.ofMillis(r.getWithinMs());
        return r.getUrl().isEmpty()
                ? new CheckTarget.Command(r.getCommand(), within)
                : new CheckTarget.Http(r.getUrl(), r.getStatusList(), r.getContains(), within);
    }
}
