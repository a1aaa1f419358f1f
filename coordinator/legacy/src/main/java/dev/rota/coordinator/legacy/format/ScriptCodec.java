package dev.rota.coordinator.legacy.format;

import dev.rota.coordinator.legacy.codec.HopCodec;
import dev.rota.coordinator.legacy.codec.PlanCodec;
import dev.rota.coordinator.legacy.codec.PolicyCodec;
import dev.rota.coordinator.legacy.codec.ReloadCodec;
import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.coordinator.legacy.script.PatchPlanner;
import dev.rota.coordinator.legacy.script.PlanRequest;
import dev.rota.coordinator.legacy.script.Question;
import dev.rota.coordinator.legacy.script.Script;
import dev.rota.coordinator.legacy.script.Task;
import dev.rota.coordinator.legacy.script.TurnRequest;
import dev.rota.wire.journal.v1.OperationRecord;
import dev.rota.wire.journal.v1.PatchChoiceRecord;
import dev.rota.wire.journal.v1.PlanRequestRecord;
import dev.rota.wire.journal.v1.QuestionRecord;
import dev.rota.wire.journal.v1.ScriptRecord;
import dev.rota.wire.journal.v1.ScriptStepRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;

/** Frozen copy of {@code codec.ScriptCodec} as of journal format 6. */
public final class ScriptCodec {
    private ScriptCodec() {}

    static ScriptRecord encode(Script s) {
        ScriptRecord.Builder b = ScriptRecord.newBuilder()
                .setName(s.name())
                .setDigest(s.digest())
                .setOnce(s.once())
                .setWindow(s.window());
        s.steps().forEach(step -> b.addSteps(encode(step)));
        return b.build();
    }

    static Script decode(ScriptRecord r) {
        return new Script(
                r.getName(),
                r.getDigest(),
                r.getOnce(),
                r.getWindow(),
                r.getStepsList().stream().map(ScriptCodec::decode).toList());
    }

    private static ScriptStepRecord encode(Script.Step s) {
        ScriptStepRecord.Builder b =
                ScriptStepRecord.newBuilder().setTitle(s.title()).setGoesOn(s.goesOn());
        s.onlyIf().ifPresent(q -> b.setOnlyIf(encode(q)));
        if (s.task() instanceof Task.Operation o) {
            b.setOperation(OperationRecord.newBuilder()
                    .setKind(o.kind().label())
                    .setRequest(encode(o.request()))
                    .addAllModules(o.modules())
                    .setRelease(o.release().map(Version::text).orElse("")));
            if (o.kind() == Task.Kind.PATCH) {
                b.getOperationBuilder()
                        .setPatch(PatchChoiceRecord.newBuilder()
                                .setReboot(o.patch().reboot().label())
                                .setSecurityOnly(o.patch().securityOnly()));
            }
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
            case OPERATION -> {
                OperationRecord o = r.getOperation();
                yield new Task.Operation(
                        Task.Kind.of(o.getKind()).orElseThrow(() -> PlanCodec.unknown("operation", o.getKind())),
                        decode(o.getRequest()),
                        o.getModulesList(),
                        o.getRelease().isEmpty() ? Optional.empty() : Optional.of(Version.parse(o.getRelease())),
                        o.hasPatch()
                                ? new PatchPlanner.Choice(
                                        ReloadCodec.reboot(o.getPatch().getReboot()),
                                        o.getPatch().getSecurityOnly())
                                : PatchPlanner.Choice.PLAIN);
            }
            case MANUAL -> new Task.Manual(r.getManual());
            case CHECK -> new Task.Check(decode(r.getCheck()));
            case ANNOUNCEMENT -> new Task.Announcement(r.getAnnouncement());
            case PAUSE_MS -> new Task.Pause(Duration.ofMillis(r.getPauseMs()));
            default -> throw new IllegalArgumentException("a script has a step of an unknown kind");
        };
        return new Script.Step(
                r.getTitle(),
                task,
                r.getGoesOn(),
                r.hasOnlyIf() ? Optional.of(decode(r.getOnlyIf())) : Optional.empty());
    }

    private static QuestionRecord encode(Question q) {
        QuestionRecord.Builder b =
                QuestionRecord.newBuilder().setWithinMs(q.within().toMillis());
        if (q instanceof Question.Http h) {
            b.setUrl(h.url()).addAllStatus(h.status()).setContains(h.contains());
        } else {
            b.setCommand(((Question.Command) q).name());
        }
        return b.build();
    }

    private static Question decode(QuestionRecord r) {
        Duration within = Duration.ofMillis(r.getWithinMs());
        return r.getUrl().isEmpty()
                ? new Question.Command(r.getCommand(), within)
                : new Question.Http(r.getUrl(), r.getStatusList(), r.getContains(), within);
    }

    private static PlanRequestRecord encode(PlanRequest q) {
        PlanRequestRecord.Builder b = PlanRequestRecord.newBuilder()
                .setCluster(q.cluster())
                .setTo(q.to().text())
                .setMode(q.mode().map(Mode::label).orElse(""))
                .setMaxUnavailable(q.maxUnavailable())
                .setMinServing(q.minServing())
                .setAllowDowngrade(q.allowDowngrade())
                .putAllAssume(q.assume())
                .setPolicy(PolicyCodec.encode(q.policy()))
                .setAgain(q.again())
                .setMaxUnavailablePercent(q.turns().maxUnavailablePercent())
                .setMinServingPercent(q.turns().minServingPercent())
                .setCanaryCount(q.turns().canaryCount())
                .addAllCanaries(q.turns().canaries())
                .setPauseAfterCanary(q.turns().pauseAfterCanary());
        q.gateWait().ifPresent(d -> b.setGateWaitMs(d.toMillis()));
        q.gateStable().ifPresent(d -> b.setGateStableMs(d.toMillis()));
        q.gateRetry().ifPresent(d -> b.setGateRetryMs(d.toMillis()));
        q.gateEvery().ifPresent(d -> b.setGateEveryMs(d.toMillis()));
        return b.build();
    }

    private static PlanRequest decode(PlanRequestRecord r) {
        return new PlanRequest(
                r.getCluster(),
                Version.parse(r.getTo()),
                r.getMode().isEmpty() ? Optional.empty() : Optional.of(HopCodec.mode(r.getMode())),
                gate(r.hasGateWaitMs(), r.getGateWaitMs()),
                gate(r.hasGateStableMs(), r.getGateStableMs()),
                gate(r.hasGateRetryMs(), r.getGateRetryMs()),
                gate(r.hasGateEveryMs(), r.getGateEveryMs()),
                r.getMaxUnavailable(),
                r.getMinServing(),
                r.getAllowDowngrade(),
                new TreeMap<>(r.getAssumeMap()),
                "",
                false,
                PolicyCodec.decode(r.getPolicy()),
                r.getAgain(),
                new TurnRequest(
                        r.getMaxUnavailablePercent(),
                        r.getMinServingPercent(),
                        r.getCanaryCount(),
                        r.getCanariesList(),
                        r.getPauseAfterCanary()));
    }

    private static Optional<Duration> gate(boolean given, long ms) {
        return given ? Optional.of(Duration.ofMillis(ms)) : Optional.empty();
    }
}
