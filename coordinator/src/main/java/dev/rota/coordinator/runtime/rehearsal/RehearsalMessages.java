package dev.rota.coordinator.runtime.rehearsal;

import dev.rota.contract.template.Values;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Answer;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.HopResult;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Outcome;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.SchemaChange;
import dev.rota.coordinator.plan.rehearsal.RehearsalScope;
import dev.rota.wire.agent.v1.RehearsalAnswer;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalProgress;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RehearsedHop;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds the request for an agent, and cuts its answers to the size that the journal keeps. */
final class RehearsalMessages {
    /** The limit for all hops together. */
    private static final int MAX_CHANGES = 200;

    private static final int MAX_LEFT_OUT = 20;
    private static final int NAME = 255;
    private static final int LINE = 500;
    private static final int SENTENCE = 2000;
    private static final int OUTPUT = 8192;
    private static final long MAX_MILLIS = Duration.ofDays(365).toMillis();

    private RehearsalMessages() {}

    /** Without its plan, which may have been evicted, a rehearsal can only be asked for its result. */
    static Rehearse request(Rehearsal r, Optional<Plan> plan, long term, boolean resend) {
        Rehearse.Builder b = Rehearse.newBuilder()
                .setId(r.id())
                .setTerm(term)
                .setRecipe(r.product())
                .setRecipeDigest(r.recipeDigest())
                .setResend(resend || plan.isEmpty());
        plan.ifPresent(p -> p.hops()
                .forEach(hop -> b.addHopsBuilder()
                        .putAllValues(values(r, p, hop))
                        .setArtifact(StepCodec.artifact(hop.artifact()))
                        .addAllSql(RehearsalScope.of(p, hop).statements())));
        return b.build();
    }

    private static Map<String, String> values(Rehearsal r, Plan plan, PlannedHop hop) {
        return Map.of(
                Values.NODE_NAME, r.node(),
                Values.NODE_MEMBER, plan.member(r.node()).member(),
                Values.CLUSTER_NAME, r.cluster(),
                Values.RELEASE_VERSION, hop.to().text(),
                Values.RELEASE_PREVIOUS, hop.from().text(),
                Values.HOP_MIGRATIONS, String.join(" ", hop.migrations()),
                Values.HOP_BACKUP, "yes",
                Values.BACKUP_SHARED, "yes",
                Values.ROLLOUT_ID, r.id(),
                Values.HOP_ID, r.id() + "." + (plan.hops().indexOf(hop) + 1));
    }

    static String progress(Rehearsal r, RehearsalProgress p) {
        boolean named = r.hops().size() > 1
                && Integer.compareUnsigned(p.getHop(), r.hops().size()) < 0
                && !Set.of("backup", "restore", "cleanup").contains(p.getStage());
        return Text.prefix(p.getStage(), NAME)
                + (named ? " " + r.hops().get(p.getHop()).to() : "")
                + (p.getAction().isEmpty() ? "" : ": " + Text.prefix(p.getAction(), LINE));
    }

    static RehearsalReport report(Rehearsal rehearsal, RehearsalResult r, Instant at) {
        int hops = rehearsal.hops().size();
        if (r.getOutcome() == RehearsalOutcome.REHEARSAL_OUTCOME_PASSED && r.getHopsCount() != hops) {
            return RehearsalReport.interrupted(
                    DiagnosticCode.INTERNAL.name(),
                    "the agent reported a pass for " + r.getHopsCount() + " of " + hops + " hops",
                    at);
        }
        return new RehearsalReport(
                switch (r.getOutcome()) {
                    case REHEARSAL_OUTCOME_PASSED -> Outcome.PASSED;
                    case REHEARSAL_OUTCOME_FAILED -> Outcome.FAILED;
                    case REHEARSAL_OUTCOME_REFUSED -> Outcome.REFUSED;
                    case REHEARSAL_OUTCOME_INTERRUPTED, REHEARSAL_OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
                        Outcome.INTERRUPTED;
                },
                Text.prefix(r.getCode(), NAME),
                Text.prefix(r.getMessage(), SENTENCE),
                Text.prefix(r.getFailedStage(), NAME),
                Text.prefix(r.getOutputTail(), OUTPUT),
                r.getRestored(),
                duration(r.getBackupMs()),
                duration(r.getRestoreMs()),
                r.getHopsList().stream()
                        .limit(hops)
                        .map(hop -> result(hop, MAX_CHANGES / hops))
                        .toList(),
                r.getLeftOutList().stream()
                        .limit(MAX_LEFT_OUT)
                        .map(line -> Text.prefix(line, LINE))
                        .toList(),
                at);
    }

    private static HopResult result(RehearsedHop hop, int maxChanges) {
        List<SchemaChange> changes = hop.getSchemaChangesList().stream()
                .sorted(Comparator.comparing(c -> !c.getBreaksOldNodes()))
                .limit(maxChanges)
                .map(c -> new SchemaChange(
                        Text.prefix(c.getStore(), NAME),
                        Text.prefix(c.getObject(), NAME),
                        Text.prefix(c.getChange(), LINE),
                        c.getBreaksOldNodes()))
                .toList();
        return new HopResult(
                hop.getMigrated(),
                hop.getStarted(),
                hop.getVerified(),
                duration(hop.getMigrateMs()),
                duration(hop.getStartMs()),
                hop.getSchemaCompared(),
                changes,
                hop.getSchemaChangesOmitted() + hop.getSchemaChangesCount() - changes.size(),
                answer(hop.getTogether()),
                answer(hop.getRollback()),
                answer(hop.getIntact()));
    }

    private static Answer answer(RehearsalAnswer a) {
        return Answer.of(a.getVerdict(), Text.prefix(a.getCause(), LINE));
    }

    private static Duration duration(long unsignedMillis) {
        return Duration.ofMillis(Long.compareUnsigned(unsignedMillis, MAX_MILLIS) > 0 ? MAX_MILLIS : unsignedMillis);
    }
}
