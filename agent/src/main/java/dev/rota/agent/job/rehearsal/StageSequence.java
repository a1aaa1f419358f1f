package dev.rota.agent.job.rehearsal;

import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.schema.Schema;
import dev.rota.agent.schema.SchemaComparison;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.RehearsalSpec;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.contract.template.Template;
import dev.rota.contract.template.Values;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalProgress;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RehearsedHop;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.SchemaChange;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Sends the stages of a rehearsal to the workers in order, and records what they find. */
final class StageSequence {
    private static final String LEFT_OUT = "rehearsal.left_out.";
    private static final int MAX_CHANGES = 200;

    private final Rehearse order;
    private final RehearsalSpec section;
    private final RehearsalResult.Builder result;
    private final RehearsalListener listener;
    private final Map<String, String> facts = new TreeMap<>();
    private RehearsalProgress position = RehearsalProgress.getDefaultInstance();

    StageSequence(Rehearse order, RehearsalSpec section, RehearsalResult.Builder result, RehearsalListener listener) {
        this.order = order;
        this.section = section;
        this.result = result;
        this.listener = listener;
    }

    /** The stage in progress; empty before the first. */
    String stage() {
        return position.getStage();
    }

    Map<String, String> facts() {
        return facts;
    }

    void announce(String stage, int hop, String action) {
        RehearsalProgress next = RehearsalProgress.newBuilder()
                .setId(order.getId())
                .setStage(stage)
                .setHop(hop)
                .setAction(action)
                .build();
        if (!next.equals(position)) {
            position = next;
            listener.progress(next);
        }
    }

    /** Checks the conditions of the section, and notes what it leaves out. */
    void checkNeeds(WorkerConnection outside, RunStep first) throws RehearsalFailure, InterruptedException {
        StepResult needs = outside.run(named(first, StageWorker.NEEDS), progress -> {});
        if (needs.getOutcome() != StepOutcome.STEP_OUTCOME_DONE) {
            throw new RehearsalFailure(
                    RehearsalOutcome.REHEARSAL_OUTCOME_REFUSED,
                    needs.getCode().equals(StepCode.NOT_PROVEN.name()) ? RehearsalFailure.UNSUPPORTED : needs.getCode(),
                    "this node cannot rehearse: " + needs.getMessage(),
                    needs.getOutputTail());
        }
        section.leftOut().forEach(text -> result.addLeftOut(Template.expand(text, first.getValuesMap())));
        if (!section.stages().containsKey(Stage.SCHEMA)) {
            result.addLeftOut("the comparison of the schema, which the recipe cannot list");
        }
        if (order.getHopsList().stream().anyMatch(hop -> hop.getSqlCount() > 0)
                && section.stages().values().stream().noneMatch(s -> TemplateExpander.uses(s, Values.SQL_DIR))) {
            result.addLeftOut("the plan's SQL statements, which the recipe does not rehearse");
        }
    }

    /** Runs the stages before the sandbox. */
    void copy(WorkerConnection outside, List<RunStep> hops) throws RehearsalFailure, InterruptedException {
        for (RunStep hop : hops) {
            run(outside, Stage.STAGE, hop, ms -> {});
        }
        run(outside, Stage.BACKUP, hops.get(0), result::setBackupMs);
    }

    /** Runs the stages in the sandbox. */
    void upgrade(WorkerConnection inside, List<RunStep> hops, boolean sharedData)
            throws RehearsalFailure, InterruptedException {
        run(inside, Stage.RESTORE, hops.get(0), result::setRestoreMs);
        result.setRestored(true);
        Optional<Schema> schema = schema(inside, hops.get(0));
        for (int i = 0; i < hops.size(); i++) {
            if (i > 0) {
                run(inside, Stage.STOP, hops.get(i - 1), ms -> {});
            }
            RehearsedHop.Builder report = result.addHopsBuilder();
            boolean last = i == hops.size() - 1;
            CompatibilityTrial trial = new CompatibilityTrial(stagesOf(inside, hops.get(i)), sharedData);
            if (last) {
                trial.control();
            }
            try {
                hop(inside, hops.get(i), report);
            } catch (RehearsalFailure failure) {
                compareAfterFailure(inside, hops.get(i), schema, report, failure);
                throw failure;
            }
            schema = compare(inside, hops.get(i), schema, report);
            if (last) {
                trial.answer(report);
                Optional<String> loss = trial.loss();
                if (loss.isPresent()) {
                    announce(Stage.CENSUS.label(), i, "");
                    throw RehearsalFailure.failed(StepCode.UNEXPECTED_OUTPUT.name(), loss.get());
                }
            } else {
                var open =
                        CompatibilityTrial.unanswered("only the last hop of a rehearsal is tried with the old release");
                report.setTogether(open).setRollback(open).setIntact(open);
            }
        }
    }

    private CompatibilityTrial.Stages stagesOf(WorkerConnection inside, RunStep hop) {
        return new CompatibilityTrial.Stages() {
            @Override
            public boolean has(Stage stage) {
                PhaseSpec spec = section.stages().get(stage);
                return spec != null && spec.actions().stream().anyMatch(a -> a.appliesTo(hop.getValuesMap()));
            }

            @Override
            public Map<String, String> run(Stage stage) throws RehearsalFailure, InterruptedException {
                return StageSequence.this.run(inside, stage, hop, ms -> {});
            }
        };
    }

    private void hop(WorkerConnection inside, RunStep hop, RehearsedHop.Builder report)
            throws RehearsalFailure, InterruptedException {
        run(inside, Stage.MIGRATE, hop, report::setMigrateMs);
        report.setMigrated(section.stages().containsKey(Stage.MIGRATE));
        run(inside, Stage.START, hop, report::setStartMs);
        report.setMigrated(true).setStarted(true);
        run(inside, Stage.VERIFY, hop, ms -> {});
        report.setVerified(section.stages().containsKey(Stage.VERIFY));
    }

    /** How far a failed hop got is useful evidence, but the first failure is the one to report. */
    private void compareAfterFailure(
            WorkerConnection inside,
            RunStep hop,
            Optional<Schema> before,
            RehearsedHop.Builder report,
            RehearsalFailure failure)
            throws InterruptedException {
        RehearsalProgress failedAt = position;
        try {
            var unused = compare(inside, hop, before, report);
        } catch (RehearsalFailure e) {
            failure.addSuppressed(e);
        } finally {
            position = failedAt;
        }
    }

    private Optional<Schema> compare(
            WorkerConnection inside, RunStep hop, Optional<Schema> before, RehearsedHop.Builder report)
            throws RehearsalFailure, InterruptedException {
        Optional<Schema> after = schema(inside, hop);
        if (before.isPresent() && after.isPresent()) {
            List<SchemaChange> changes = SchemaComparison.changes(before.get(), after.get());
            report.setSchemaCompared(true)
                    .addAllSchemaChanges(changes.stream().limit(MAX_CHANGES).toList())
                    .setSchemaChangesOmitted(Math.max(0, changes.size() - MAX_CHANGES));
        }
        return after;
    }

    private Optional<Schema> schema(WorkerConnection inside, RunStep hop)
            throws RehearsalFailure, InterruptedException {
        if (!section.stages().containsKey(Stage.SCHEMA)) {
            return Optional.empty();
        }
        run(inside, Stage.SCHEMA, hop, ms -> {});
        String listing = Objects.requireNonNullElse(facts.remove(StageWorker.LISTING), "");
        try {
            return Optional.of(Schema.parse(KnownSecrets.redactor().name(listing)));
        } catch (IllegalArgumentException e) {
            throw RehearsalFailure.failed(StepCode.UNEXPECTED_OUTPUT.name(), String.valueOf(e.getMessage()))
                    .causedBy(e);
        }
    }

    /** Runs a stage if the recipe has it, and passes its duration on if it succeeds. Returns its facts. */
    Map<String, String> run(WorkerConnection worker, Stage stage, RunStep hop, LongConsumer milliseconds)
            throws RehearsalFailure, InterruptedException {
        if (!section.stages().containsKey(stage)) {
            return Map.of();
        }
        int index = hop.getId().getAttempt();
        announce(stage.label(), index, "");
        long begun = System.nanoTime();
        StepResult step = worker.run(named(hop, stage.label()), progress -> {
            announce(stage.label(), index, progress.getAction());
            listener.output(progress.getOutput());
        });
        facts.putAll(step.getFactsMap());
        new TreeMap<>(step.getFactsMap()).forEach((name, value) -> {
            if (name.startsWith(LEFT_OUT)) {
                result.addLeftOut(value);
            }
        });
        if (step.getOutcome() != StepOutcome.STEP_OUTCOME_DONE) {
            String action = step.getFailedAction().isEmpty() ? "" : step.getFailedAction() + ": ";
            throw new RehearsalFailure(
                    RehearsalOutcome.REHEARSAL_OUTCOME_FAILED,
                    step.getCode(),
                    action + step.getMessage(),
                    step.getOutputTail());
        }
        milliseconds.accept(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
        return step.getFactsMap();
    }

    static RunStep named(RunStep hop, String stage) {
        return hop.toBuilder().setId(hop.getId().toBuilder().setPhase(stage)).build();
    }
}
