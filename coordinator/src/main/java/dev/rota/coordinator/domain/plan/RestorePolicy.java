package dev.rota.coordinator.domain.plan;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.template.Values;
import dev.rota.internal.ReplacedFacts;

/** How a plan keeps the data that its restores replace (safety rule 29). The names are stored in the journal. */
public enum RestorePolicy {
    /** The plan restores nothing, or an agent or coordinator predates the steps that guard a restore. */
    UNGUARDED,
    /** The recipe's restore keeps what it replaces. */
    MOVE_ASIDE,
    /** The recipe's backup runs first, while the product runs. */
    BACK_UP_RUNNING,
    /** The recipe's backup runs first, and does not need the product. */
    BACK_UP_STOPPED,
    /** The operator has given the data up. */
    DISCARD;

    /** Whether a phase names the directory for replaced data. The text of a record contains all its templates. */
    public static boolean keepsReplacedData(PhaseSpec phase) {
        return phase.toString().contains("${" + Values.REPLACED_DIR + "}");
    }

    /** What the recipe allows. */
    public static RestorePolicy of(Recipe recipe) {
        PhaseSpec restore = recipe.rollback().get(Phase.RESTORE);
        if (restore == null) {
            return UNGUARDED;
        }
        if (keepsReplacedData(restore)
                || restore.actions().stream().allMatch(action -> action.work() instanceof Work.Restore)) {
            return MOVE_ASIDE;
        }
        return recipe.worksWhileStopped(Phase.BACKUP) ? BACK_UP_STOPPED : BACK_UP_RUNNING;
    }

    /** Whether a step may read a backup without running the recipe's check. */
    public boolean guarded() {
        return this != UNGUARDED;
    }

    public boolean keeps() {
        return this == MOVE_ASIDE || backsUp();
    }

    /** Whether only a backup keeps the replaced data. */
    public boolean backsUp() {
        return this == BACK_UP_RUNNING || this == BACK_UP_STOPPED;
    }

    /** What happens to the data, for an operator. */
    public String effect() {
        String kept = " and kept for at least " + ReplacedFacts.RETENTION.toDays() + " days";
        return switch (this) {
            case UNGUARDED ->
                "the data that it replaces may not be kept, because an agent or coordinator was older than 1.2.0 at planning";
            case MOVE_ASIDE -> "the data that it replaces is moved aside" + kept;
            case BACK_UP_RUNNING, BACK_UP_STOPPED -> "the data that it replaces is backed up first" + kept;
            case DISCARD -> "the data that it replaces is deleted (--no-backup)";
        };
    }
}
