package dev.rota.coordinator.domain.plan;

import dev.rota.coordinator.domain.Citation;
import java.util.Optional;

/**
 * One evaluated rule in the choice between soft and full-stop mode.
 *
 * @param sentence what was found, for an operator
 * @param decided this rule made the decision; the others did not apply
 * @param cited the lines of the notes it rests on
 */
public record Reason(Code code, String sentence, boolean decided, Optional<Citation> cited) {
    /** A rule that rests on no note. */
    public Reason(Code code, String sentence, boolean decided) {
        this(code, sentence, decided, Optional.empty());
    }

    /** The rules in the order they are looked at. */
    public enum Code {
        OPERATOR_CHOICE,
        NOT_CLUSTERED,
        PATH_SKIPS,
        NOTES_BAN,
        NOTES_UNCLEAR,
        SCHEMA_HAZARD,
        PROCEDURE_DEFAULT,
        /** Of plans that go back, beside OPERATOR_CHOICE and NOT_CLUSTERED: what the hop they take back allows. */
        TAKES_BACK,
        /** Nothing is installed: what earlier rollouts left over is undone. */
        LEFT_OVER,
        /** Nothing is installed: the nodes are restarted with the release they have. */
        RESTART,
        /** The product loads modules again while it runs. */
        RELOAD,
        /** Of a reload: in what the nodes differ. */
        MODULES_DIFFER,
        /** Of a patch: what an agent could not find out about the packages of its host. */
        PACKAGES_UNSURE,
        /** Nothing is installed: an earlier upgrade is finalized. */
        FINALIZE,
        /** Rota upgrades itself while the products keep running. */
        SELF_UPGRADE
    }
}
