package dev.rota.coordinator.domain.plan;

import dev.rota.coordinator.notes.Citation;
import java.util.Optional;

/**
 * One evaluated rule in the choice between soft and full-stop mode.
 *
 * @param sentence what was found, for an operator
 * @param decided this rule made the decision; the others did not apply
 * @param cited the lines of the notes that it is based on
 */
public record Reason(Code code, String sentence, boolean decided, Optional<Citation> cited) {
    /** Creates a reason without a citation. */
    public Reason(Code code, String sentence, boolean decided) {
        this(code, sentence, decided, Optional.empty());
    }

    /** The rules in evaluation order. */
    public enum Code {
        OPERATOR_CHOICE,
        NOT_CLUSTERED,
        PATH_SKIPS,
        NOTES_BAN,
        NOTES_UNCLEAR,
        SCHEMA_HAZARD,
        PROCEDURE_DEFAULT,
        /** The mode that the reverted hop allows. Rollback plans use it along with OPERATOR_CHOICE and NOT_CLUSTERED. */
        TAKES_BACK,
        /** Nothing is installed: the leftovers of earlier rollouts are undone. */
        LEFT_OVER,
        /** Nothing is installed: the nodes are restarted with the release they have. */
        RESTART,
        /** The recipe decides whether a backup needs a stop. */
        BACKUP,
        /** The product reloads modules while it runs. */
        RELOAD,
        /** In a reload: the modules in which the nodes differ. */
        MODULES_DIFFER,
        /** In a patch: what an agent could not determine about its host's packages. */
        PACKAGES_UNSURE,
        /** Nothing is installed: an earlier upgrade is finalized. */
        FINALIZE,
        /** Rota upgrades itself while the products keep running. */
        SELF_UPGRADE
    }
}
