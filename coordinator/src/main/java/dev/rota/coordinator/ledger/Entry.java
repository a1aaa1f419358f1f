package dev.rota.coordinator.ledger;

import dev.rota.contract.Version;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.RecordedNode;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.script.RunEvent;
import dev.rota.coordinator.script.Script;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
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

        R visit(Announced e);

        R visit(RolloutChanged e);

        R visit(RegistryChanged e);
    }

    /** Calls the visitor's method for this kind. */
    <R> R accept(Visitor<R> visitor);

    /** Id of the operator's request that led to it; empty when no operator asked. */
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
     * What nodes should run. Saying it again does no harm, so it needs no request's id.
     *
     * @param inventory the clusters as they are in force
     * @param nodes by name; what is recorded of others stays
     * @param restored an operator has restored their data; the journal stores only the effect
     */
    record NodesRecorded(Inventory inventory, SortedMap<String, RecordedNode> nodes, boolean restored)
            implements Entry {
        /** Without a restore. */
        public NodesRecorded(Inventory inventory, SortedMap<String, RecordedNode> nodes) {
            this(inventory, nodes, false);
        }

        /** Copies the map. */
        public NodesRecorded {
            nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * A person has undone what rollouts left over, and says so.
     *
     * @param ids of compensations of the cluster
     * @param reason what was done, in the person's words
     */
    record ManuallyUndone(String requestId, String cluster, List<String> ids, String by, String reason)
            implements Entry {
        /** Copies the list. */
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

    /** A release was taken out of the catalogue. */
    record ReleaseRemoved(String requestId, String product, Version version, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Notes of a product were added or replaced, by path; their bytes are stored already. */
    record NotesImported(String requestId, String product, List<NoteRef> notes) implements Entry {
        /** Copies the list. */
        public NotesImported {
            notes = List.copyOf(notes);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Notes of a product were taken out of the catalogue. */
    record NotesRemoved(String requestId, String product, List<String> paths) implements Entry {
        /** Copies the list. */
        public NotesRemoved {
            paths = List.copyOf(paths);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A plan was made. */
    record PlanMade(String requestId, Plan plan) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * A plan is carried out.
     *
     * @param known what is broken already
     * @param admission what the calendar lets it do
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
        /** Copies the list. */
        public RolloutStarted {
            known = List.copyOf(known);
        }

        /** Where nothing is broken, and the calendar says nothing. */
        public RolloutStarted(String requestId, String rolloutId, String planId, String by, Instant at) {
            this(requestId, rolloutId, planId, by, at, List.of());
        }

        /** Where the calendar says nothing. */
        public RolloutStarted(
                String requestId, String rolloutId, String planId, String by, Instant at, List<BaselineProblem> known) {
            this(requestId, rolloutId, planId, by, at, known, CalendarAdmission.FREE);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A window was added, or another one takes its place. */
    record WindowAdded(String requestId, Window window) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A window is no more. */
    record WindowRemoved(String requestId, String name, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A freeze was added, or another one takes its place. */
    record FreezeAdded(String requestId, Freeze freeze) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A freeze is no more. */
    record FreezeRemoved(String requestId, String name, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Several changes of the calendar: all of them, or none.
     *
     * @param changes windows and freezes that are added and removed, without ids of their own
     */
    record CalendarChanged(String requestId, List<Entry> changes) implements Entry {
        /** Copies the list. */
        public CalendarChanged {
            changes = List.copyOf(changes);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Everything stops at its next safe point. */
    record AllHeld(String requestId, GlobalPause standstill) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** Everything may go on. */
    record AllReleased(String requestId, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** A script begins to be carried out. */
    record RunStarted(String requestId, Script script, String by, Instant at) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Something happened to a run of a script.
     *
     * @param expectedRevision of the run when the entry was proposed; another one means rejection
     */
    record RunChanged(String requestId, String runId, long expectedRevision, RunEvent event) implements Entry {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /**
     * Somebody has something to say to people and programs outside. It changes nothing else.
     *
     * @param cluster it is about; empty: all
     * @param silent the coordinator says it, about an agent that does not answer
     */
    record Announced(String requestId, String cluster, String text, Instant at, Optional<SilentAgent> silent)
            implements Entry {
        /** The start of the request id of the daily warning about certificates. */
        public static final String CERTIFICATE_EXPIRY = "certificate-expiry/";

        /** The start of the request id of news about a rehearsal, which continues with {@code ID/EVENT}. */
        public static final String REHEARSAL = "rehearsal/";

        /** The start of the request id of news about releases or a release policy, which continues with {@code CODE/UNIQUE}. */
        public static final String RELEASE = "release/";

        /** What a person or a script has to say. */
        public Announced(String requestId, String cluster, String text, Instant at) {
            this(requestId, cluster, text, at, Optional.empty());
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.visit(this);
        }
    }

    /** The agent of a node that carries out a step of a rollout. */
    record SilentAgent(String rolloutId, String node) {}

    /**
     * Something happened to a rollout.
     *
     * @param expectedRevision of the rollout when the entry was proposed; another one means rejection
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
