package dev.rota.coordinator.plan;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.plan.Patch.Reboot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The operation that an operator requests, with its own arguments. Repairs are planned by the doctor instead. */
public sealed interface OperationRequest {
    /** The requested kind. The rollback of a reload is planned as a reload. */
    OperationKind kind();

    /** The catalogue release that it names. */
    default Optional<Version> release() {
        return Optional.empty();
    }

    /** Calls the visitor's method for this request. */
    <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X;

    /** Exhaustive dispatch, returning {@code R} or throwing {@code X}. */
    interface Visitor<R, X extends Exception> {
        R upgrade(Upgrade request) throws X;

        R rollback(Rollback request) throws X;

        R restore(Restore request) throws X;

        R rejoin(Rejoin request) throws X;

        R restart(Restart request) throws X;

        R backup(Backup request) throws X;

        R reconfigure(Reconfigure request) throws X;

        R reload(Reload request) throws X;

        R patch(Patch request) throws X;
    }

    /**
     * Upgrade to a release.
     *
     * @param assume facts about the cluster, which override its configuration
     * @param overrideNotes why unclear notes do not count as a ban; empty if they do
     * @param again why a version that was rolled back may be tried again; empty if it may not
     */
    record Upgrade(
            Version to, boolean allowDowngrade, SortedMap<String, String> assume, String overrideNotes, String again)
            implements OperationRequest {
        public Upgrade {
            assume = Collections.unmodifiableSortedMap(new TreeMap<>(assume));
        }

        @Override
        public Optional<Version> release() {
            return Optional.of(to);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.UPGRADE;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.upgrade(this);
        }
    }

    /** Roll back an ended rollout, given by id, id prefix or cluster. */
    record Rollback(String rollout, DataLossPolicy loss, boolean fromBackups) implements OperationRequest {

        @Override
        public OperationKind kind() {
            return OperationKind.ROLLBACK;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.rollback(this);
        }
    }

    /** Restore a node's backup; an empty {@code backup} means the newest of the installed release. */
    record Restore(String node, String backup, DataLossPolicy loss) implements OperationRequest {
        @Override
        public OperationKind kind() {
            return OperationKind.RESTORE;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.restore(this);
        }
    }

    /** Gives these nodes the release and the data of the others. */
    record Rejoin(List<String> nodes, DataLossPolicy loss) implements OperationRequest {
        @Override
        public OperationKind kind() {
            return OperationKind.RESTORE;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.rejoin(this);
        }
    }

    /** Back up the nodes. */
    record Backup() implements OperationRequest {
        @Override
        public OperationKind kind() {
            return OperationKind.BACKUP;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.backup(this);
        }
    }

    /** Restart the nodes. */
    record Restart() implements OperationRequest {
        @Override
        public OperationKind kind() {
            return OperationKind.RESTART;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.restart(this);
        }
    }

    /**
     * Reload modules from at most one source; without a source, from the installed files.
     *
     * @param names empty for all that have changed
     * @param archive digest of an uploaded archive, or empty
     * @param rollout an earlier reload whose modules and files are reused, or empty
     */
    record Reload(List<String> names, String archive, Optional<Version> release, String rollout, boolean attended)
            implements OperationRequest {
        /** A reload that no operator follows. */
        public Reload(List<String> names, String archive, Optional<Version> release, String rollout) {
            this(names, archive, release, rollout, false);
        }

        public Reload {
            names = List.copyOf(names);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.RELOAD;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.reload(this);
        }
    }

    /** Activate edited configuration files, or with {@code lastGood} undo the edits. {@code restart} rules out a reload. */
    record Reconfigure(boolean restart, boolean lastGood) implements OperationRequest {
        @Override
        public OperationKind kind() {
            return OperationKind.RECONFIGURE;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.reconfigure(this);
        }
    }

    /** Update operating system packages. */
    record Patch(Reboot reboot, boolean securityOnly) implements OperationRequest {
        /** All updates, with a reboot where one is needed. */
        public static final Patch PLAIN = new Patch(Reboot.WHEN_NEEDED, false);

        @Override
        public OperationKind kind() {
            return OperationKind.PATCH;
        }

        @Override
        public <R, X extends Exception> R accept(Visitor<R, X> visitor) throws X {
            return visitor.patch(this);
        }
    }
}
