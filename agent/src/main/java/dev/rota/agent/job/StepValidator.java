package dev.rota.agent.job;

import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.file.DiskFullException;
import dev.rota.agent.file.DiskSpace;
import dev.rota.agent.job.store.JobId;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Validates a step request before any of its actions start. */
final class StepValidator {
    private static final int MAX_VALUES = 64;
    private static final int MAX_VALUE = 4_096;
    private static final int MAX_NAMES = 65_536;

    private final ContextFactory contexts;

    StepValidator(ContextFactory contexts) {
        this.contexts = contexts;
    }

    /** The reason to refuse the request, if any. */
    Optional<Verdict> refusal(JobId id, RunStep order) throws IOException {
        Recipe recipe = contexts.recipe();
        if (!order.getRecipe().equals(recipe.name()) || !order.getRecipeDigest().equals(recipe.digest())) {
            return refused(
                    StepCode.RECIPE_MISMATCH,
                    "expected recipe " + order.getRecipe() + " with digest " + order.getRecipeDigest()
                            + " (the coordinator's), found " + recipe.name() + " with " + recipe.digest() + " from "
                            + recipe.source()
                            + (Recipes.isBuiltIn(recipe)
                                    ? "; it runs the revision of an earlier release only if its configuration sets"
                                            + " every parameter that revision requires, and none added since"
                                    : ""));
        }
        Optional<PhaseSpec> found = ContextFactory.phase(recipe, id, order);
        if (found.isEmpty()) {
            return refused(
                    StepCode.NO_PHASE,
                    "recipe " + recipe.name() + " has no "
                            + (order.getUndo() ? "undo of phase " : "phase ")
                            + id.phase().label() + (order.getModules() ? " for modules" : ""));
        }
        PhaseSpec phase = found.get();
        if (order.getValuesCount() > MAX_VALUES
                || order.getValuesMap().entrySet().stream()
                        .anyMatch(e -> e.getValue().length() > longest(e.getKey()))) {
            return refused(
                    StepCode.BAD_REQUEST, "more than " + MAX_VALUES + " values, or one longer than " + MAX_VALUE);
        }
        if (!ModuleSteps.isBounded(order)) {
            return refused(StepCode.BAD_REQUEST, "the step names no modules, or too many");
        }
        try {
            contexts.backup(order);
        } catch (IllegalArgumentException e) {
            return refused(StepCode.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
        try {
            StepContext context = contexts.step(order);
            expandAll(phase, context.values(), recipe.execution().environment());
        } catch (IllegalArgumentException e) {
            return refused(StepCode.MISSING_VALUE, String.valueOf(e.getMessage()));
        }
        return diskRefusal(phase);
    }

    private static int longest(String value) {
        return value.equals(Values.MODULE_NAMES) || value.equals(Values.PATCH_PACKAGES) ? MAX_NAMES : MAX_VALUE;
    }

    private static void expandAll(PhaseSpec phase, TemplateExpander values, Map<String, String> environment) {
        environment.values().forEach(values::text);
        for (ActionSpec action : phase.actions()) {
            if (!values.applies(action)) {
                continue;
            }
            values.text(action.title());
            values.work(action.work());
            values.conditions(action.unless());
            values.conditions(action.until());
            values.conditions(action.alive());
        }
    }

    /** Refuses only phases that write, because a full disk must not prevent stopping or starting the product. */
    private Optional<Verdict> diskRefusal(PhaseSpec phase) throws IOException {
        // A conditional restore may not run at all, and enforces the floor itself if it does.
        boolean writes = phase.actions().stream()
                .filter(action -> !(action.work() instanceof Work.Restore)
                        || action.unless().isEmpty())
                .map(ActionSpec::work)
                .anyMatch(StepValidator::writes);
        try {
            if (writes) {
                new DiskSpace(contexts.places().data(), contexts.diskFloorBytes()).require(0);
            }
            return Optional.empty();
        } catch (DiskFullException e) {
            return refused(StepCode.DISK_FULL, String.valueOf(e.getMessage()));
        }
    }

    private static boolean writes(Work work) {
        return work instanceof Work.Fetch
                || work instanceof Work.Unpack
                || (work instanceof Work.Packages p && p.operation() == Work.Packages.Operation.STAGE)
                || work instanceof Work.Copy
                || (work instanceof Work.Archive a && !a.to().equals("${" + Values.BACKUP_PRECOPY + "}"))
                || work instanceof Work.Restore;
    }

    private static Optional<Verdict> refused(StepCode code, String message) {
        return Optional.of(Verdict.refused(code, message));
    }
}
