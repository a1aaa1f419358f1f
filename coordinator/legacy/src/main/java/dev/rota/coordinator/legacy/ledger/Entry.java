package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Freeze;
import dev.rota.coordinator.legacy.domain.Inventory;
import dev.rota.coordinator.legacy.domain.NoteRef;
import dev.rota.coordinator.legacy.domain.RecordedNode;
import dev.rota.coordinator.legacy.domain.Standstill;
import dev.rota.coordinator.legacy.domain.Window;
import dev.rota.coordinator.legacy.plan.Known;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Release;
import dev.rota.coordinator.legacy.script.RunEvent;
import dev.rota.coordinator.legacy.script.Script;
import dev.rota.coordinator.legacy.state.Event;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Frozen copy of {@code rollout.Entry} as of journal format 6. */
public sealed interface Entry {
    default String requestId() {
        return "";
    }

    record InventoryDeclared(Inventory inventory) implements Entry {}

    record NodesRecorded(Inventory inventory, SortedMap<String, RecordedNode> nodes) implements Entry {
        public NodesRecorded {
            nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        }
    }

    record UndoneByHand(String requestId, String cluster, List<String> ids, String by, String reason) implements Entry {
        public UndoneByHand {
            ids = List.copyOf(ids);
        }
    }

    record CoordinatorDeclared(String requestId, String name, String address) implements Entry {}

    record ReleaseAdded(String requestId, Release release) implements Entry {}

    record ReleaseWithdrawn(String requestId, String product, Version version, String reason, String by, Instant at)
            implements Entry {}

    record ReleaseRemoved(String requestId, String product, Version version, String by, Instant at) implements Entry {}

    record NotesImported(String requestId, String product, List<NoteRef> notes) implements Entry {
        public NotesImported {
            notes = List.copyOf(notes);
        }
    }

    record NotesRemoved(String requestId, String product, List<String> paths) implements Entry {
        public NotesRemoved {
            paths = List.copyOf(paths);
        }
    }

    record PlanMade(String requestId, Plan plan) implements Entry {}

    record RolloutStarted(
            String requestId,
            String rolloutId,
            String planId,
            String by,
            Instant at,
            List<Known> known,
            Admission admission)
            implements Entry {
        public RolloutStarted {
            known = List.copyOf(known);
        }
    }

    record WindowAdded(String requestId, Window window) implements Entry {}

    record WindowRemoved(String requestId, String name, String by, Instant at) implements Entry {}

    record FreezeAdded(String requestId, Freeze freeze) implements Entry {}

    record FreezeRemoved(String requestId, String name, String by, Instant at) implements Entry {}

    record CalendarChanged(String requestId, List<Entry> changes) implements Entry {
        public CalendarChanged {
            changes = List.copyOf(changes);
        }
    }

    record AllHeld(String requestId, Standstill standstill) implements Entry {}

    record AllReleased(String requestId, String by, Instant at) implements Entry {}

    record RunStarted(String requestId, Script script, String by, Instant at) implements Entry {}

    record RunChanged(String requestId, String runId, long expectedRevision, RunEvent event) implements Entry {}

    record Announced(String requestId, String cluster, String text, Instant at, Optional<SilentAgent> silent)
            implements Entry {}

    record SilentAgent(String rolloutId, String node) {}

    record RolloutChanged(String requestId, String rolloutId, long expectedRevision, Event event) implements Entry {}
}
