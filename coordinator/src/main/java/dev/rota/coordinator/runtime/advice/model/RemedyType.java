package dev.rota.coordinator.runtime.advice.model;

import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.explain.ControlCommand;
import java.util.Optional;

/** The kinds of remedy. The lower-case name is the value of {@code rota recover --choose}, so a constant must not be renamed. */
public enum RemedyType implements Labelled {
    RESUME("Resume"),
    CONFIRM("Confirm the manual steps"),
    RETRY("Retry"),
    RETRY_NO_BACKUP("Retry without the backup"),
    SKIP("Skip what failed"),
    ROLLBACK("Roll back the held turn"),
    ROLLBACK_ALL("Roll back all nodes"),
    ABORT("Abort"),
    FORCE_ABORT("Abort at once"),
    ACCEPT_MIGRATION("Accept the migration"),
    ADOPT_RECIPE("Adopt the changed recipe"),
    WAIVE_EVIDENCE("Allow the rollback"),
    FOLLOW("Let it continue"),
    HALT("Stop, then roll back"),
    FINISH("Finish the upgrade"),
    FINALIZE("Finalize the upgrade"),
    REPLAN("Plan again"),
    REPAIR("Undo the leftovers"),
    RESTART("Restart the nodes that are down"),
    RESTORE_NODE("Restore the node's backup"),
    REJOIN("Join the other nodes"),
    LAST_GOOD("Use the last good configuration"),
    DOWNGRADE("Downgrade, keeping the data"),
    RESTORE("Downgrade and restore the backups"),
    COMPLETE("Complete the reload"),
    TAKE_BACK("Undo the reload"),
    PREVIOUS_CONFIGURATION("Undo the reconfiguration"),
    ACCEPT("Accept the change"),
    DATA("Record the state of the data"),
    MANUAL("Repair manually");

    private final String title;

    RemedyType(String title) {
        this.title = title;
    }

    /** The remedy that sends this answer to a rollout. A pause is no remedy. */
    public static RemedyType of(ControlCommand command) {
        return valueOf(command.name());
    }

    /** The answer to a rollout that has this name, if there is one. */
    public Optional<ControlCommand> control() {
        return ControlCommand.of(label());
    }

    /** A few words for a button. */
    public String title() {
        return title;
    }
}
