package dev.rota.coordinator.ledger;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.StandingScript;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A command for the state machine. The leader decides it and journals the resulting state change. */
public sealed interface Entry {
    /** Handles every kind of entry, so that a missing case does not compile. */
    interface Visitor<R> {
        R visit(InventoryDeclared e);

        R visit(NodesRecorded e);

        R visit(ManuallyUndone e);

        R visit(CoordinatorDeclared e);

        R visit(ReleaseAdded e);

        R visit(ReleaseWithdrawn e);

        R visit(ReleaseRemoved e);

        R visit(NotesImported e);

        R visit(NotesRemoved e);

        R visit(PlanMade e);

        R visit(RolloutStarted e);

        R visit(WindowAdded e);

        R visit(WindowRemoved e);

        R visit(FreezeAdded e);

        R visit(FreezeRemoved e);

        R visit(CalendarChanged e);

        R visit(AllHeld e);

        R visit(AllReleased e);

        R visit(RunStarted e);

        R visit(RunChanged e);

        R visit(StandingChanged e);

        R visit(Announced e);

        R visit(RolloutChanged e);

        R visit(RegistryChanged e);
    }

    /** Calls the visitor's method for this kind. */
    <R> R accept(Visitor<R> visitor);

    /** The id of the operator's request that caused the entry; empty if there is none. */
    default String requestId() {
        return "";
    }

    /** The clusters as the configuration declares them now. */
    record InventoryDeclared(Inventory inventory) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Records the expected state of nodes. Idempotent, so it needs no request id.
     *
     * @param inventory the effective inventory
     * @param nodes by name; the records of other nodes are kept
     * @param restored an operator has restored their data; the journal stores only the effect
     * @param data corrected records, by cluster
     */
    record NodesRecorded(
            Inventory inventory, SortedMap<String, RecordedNode> nodes, boolean restored, Map<String, ClusterData> data)
            implements Entry {
        public NodesRecorded(Inventory inventory, SortedMap<String, RecordedNode> nodes) {
            this(inventory, nodes, false, Map.of());
        }

        public NodesRecorded {
            nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * An operator confirms having manually undone pending compensations.
     *
     * @param ids of compensations of the cluster
     * @param reason the operator's description of what was done
     */
    record ManuallyUndone(String requestId, String cluster, List<String> ids, String by, String reason)
            implements Entry {
        public ManuallyUndone {
            ids = List.copyOf(ids);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Where agents and operators reach a coordinator.
     *
     * @param address {@code host:port}; empty when the coordinator was removed
     */
    record CoordinatorDeclared(String requestId, String name, String address) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A release was added to the catalogue; its artifact is stored already. */
    record ReleaseAdded(String requestId, Release release) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A release may no longer be planned for. */
    record ReleaseWithdrawn(String requestId, String product, Version version, String reason, String by, Instant at)
            implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A release was removed from the catalogue. */
    record ReleaseRemoved(String requestId, String product, Version version, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Notes of a product were added or replaced, by path; their bytes are stored already. */
    record NotesImported(String requestId, String product, List<NoteRef> notes) implements Entry {
        public NotesImported {
            notes = List.copyOf(notes);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Notes of a product were removed from the catalogue. */
    record NotesRemoved(String requestId, String product, List<String> paths) implements Entry {
        public NotesRemoved {
            paths = List.copyOf(paths);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    record PlanMade(String requestId, Plan plan) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Starts a rollout of a plan.
     *
     * @param known the problems that existed before the rollout
     * @param admission its initial calendar admission
     */
    record RolloutStarted(
            String requestId,
            String rolloutId,
            String planId,
            String by,
            Instant at,
            List<BaselineProblem> known,
            CalendarAdmission admission)
            implements Entry {
        public RolloutStarted {
            known = List.copyOf(known);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A window was added or replaced. */
    record WindowAdded(String requestId, Window window) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    record WindowRemoved(String requestId, String name, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A freeze was added or replaced. */
    record FreezeAdded(String requestId, Freeze freeze) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    record FreezeRemoved(String requestId, String name, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Several calendar changes, applied atomically.
     *
     * @param changes additions and removals of windows and freezes, without their own request ids
     */
    record CalendarChanged(String requestId, List<Entry> changes) implements Entry {
        public CalendarChanged {
            changes = List.copyOf(changes);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Starts the global pause: all work stops at its next safe point. */
    record AllHeld(String requestId, GlobalPause standstill) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Ends the global pause. */
    record AllReleased(String requestId, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Starts a script run. */
    record RunStarted(String requestId, Script script, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * An event of a script run.
     *
     * @param expectedRevision the run's revision when the entry was proposed; a mismatch rejects the entry
     */
    record RunChanged(String requestId, String runId, long expectedRevision, RunEvent event) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Triggers a notification and changes nothing else.
     *
     * @param cluster the cluster concerned; empty for all
     * @param silent present if the coordinator reports an unresponsive agent
     */
    record Announced(String requestId, String cluster, String text, Instant at, Optional<SilentAgent> silent)
            implements Entry {
        /** The start of the request id of the daily warning about certificates. */
        public static final String CERTIFICATE_EXPIRY = "certificate-expiry/";

        /** The request id prefix of rehearsal notifications, followed by {@code ID/EVENT}. */
        public static final String REHEARSAL = "rehearsal/";

        /** The request id prefix of notifications about releases or a release policy, followed by {@code CODE/UNIQUE}. */
        public static final String RELEASE = "release/";

        /** The request id prefix of the notification that a service is down, followed by the rollout's id. */
        public static final String SERVICE_DOWN = "service-down/";

        /** The request id prefix of the notification that smoke tests keep failing, followed by {@code CLUSTER/NUMBER/ROLLOUT}. */
        public static final String SMOKE_FAILED = "smoke-failed/";

        /** The request id prefix of notifications about a script that is not running, followed by {@code EVENT/CODE/NAME/UNIQUE}. */
        public static final String SCRIPT = "script/";

        /** The request id prefix of notifications about the copies of backups, followed by {@code CODE/UNIQUE}. */
        public static final String COPIES = "copies/";

        /** An announcement by an operator or a script. */
        public Announced(String requestId, String cluster, String text, Instant at) {
            this(requestId, cluster, text, at, Optional.empty());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Adds or replaces a standing script, or removes it if {@code script} is empty. */
    record StandingChanged(String requestId, String name, Optional<StandingScript> script) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** The unresponsive agent of a node that is running a rollout step. */
    record SilentAgent(String rolloutId, String node) {}

    /**
     * An event of a rollout.
     *
     * @param expectedRevision the rollout's revision when the entry was proposed; a mismatch rejects the entry
     */
    record RolloutChanged(String requestId, String rolloutId, long expectedRevision, Event event) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * The registry was changed by a transaction, which has checked the request. Only the difference is journaled.
     *
     * @param subject what a repeated request is answered with
     * @param registry derived from the state that the transaction sees
     */
    record RegistryChanged(String requestId, String subject, Registry registry) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }
}
