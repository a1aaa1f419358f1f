package dev.rota.coordinator.runtime.advice.model;

import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.explain.ControlCommand;
import java.util.Optional;

/** The kinds of remedy, in the order that is preferred between equals. The lower-case name is the value of {@code rota recover --choose}, so a constant must not be renamed. */
public enum RemedyType implements Labelled {
    REPLAN("Plan again"),
    FOLLOW("Let it continue"),
    RESUME("Resume"),
    CONFIRM("Confirm the manual steps"),
    RETRY("Retry"),
    RETRY_NO_BACKUP("Retry without the backup"),
    ACCEPT_MIGRATION("Accept the migration"),
    ADOPT_RECIPE("Adopt the changed recipe"),
    ROLLBACK("Roll back the held turn"),
    ROLLBACK_ALL("Roll back all nodes"),
    WAIVE_EVIDENCE("Allow the rollback"),
    SKIP("Skip what failed"),
    FORCE_ABORT("Abort at once"),
    DATA("Record the state of the data"),
    ACCEPT("Accept the change"),
    LAST_GOOD("Use the last good configuration"),
    REPAIR("Undo the leftovers"),
    RESTART("Restart the nodes that are down"),
    RESTORE_NODE("Restore the node's backup"),
    FINALIZE("Finalize the upgrade"),
    REJOIN("Join the other nodes"),
    PREVIOUS_CONFIGURATION("Undo the reconfiguration"),
    COMPLETE("Complete the reload"),
    TAKE_BACK("Undo the reload"),
    FINISH("Finish the upgrade"),
    HALT("Stop, then roll back"),
    DOWNGRADE("Downgrade, keeping the data"),
    RESTORE("Downgrade and restore the backups"),
    MANUAL("Repair manually"),
    ABORT("Abort");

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
