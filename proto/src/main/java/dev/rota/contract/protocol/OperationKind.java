package dev.rota.contract.protocol;

import dev.rota.contract.text.Labelled;
import java.util.Optional;

/** The operations that Rota performs on a cluster. */
public enum OperationKind implements Labelled {
    UPGRADE,
    ROLLBACK,
    RESTORE,
    RESTART,
    RELOAD,
    PATCH,
    REPAIR,
    FINALIZE,
    SELF_UPGRADE,
    RECONFIGURE,
    BACKUP;

    public static Optional<OperationKind> of(String label) {
        return Labelled.find(values(), label);
    }

    /** Whether windows and freezes can apply to it. */
    public boolean schedulable() {
        return switch (this) {
            case UPGRADE, ROLLBACK, RESTORE, RESTART, RELOAD, PATCH, RECONFIGURE, BACKUP -> true;
            case REPAIR, FINALIZE, SELF_UPGRADE -> false;
        };
    }

    /** Whether it can be a step of a script. */
    public boolean scriptable() {
        return switch (this) {
            case UPGRADE, RESTART, RELOAD, PATCH, RECONFIGURE, BACKUP -> true;
            case ROLLBACK, RESTORE, REPAIR, FINALIZE, SELF_UPGRADE -> false;
        };
    }

    /** Whether every node keeps its release and data, however the rollout ends. */
    public boolean keepsReleaseAndData() {
        return switch (this) {
            case RESTART, RELOAD, PATCH, RECONFIGURE, REPAIR, FINALIZE, BACKUP -> true;
            case UPGRADE, ROLLBACK, RESTORE, SELF_UPGRADE -> false;
        };
    }
}
