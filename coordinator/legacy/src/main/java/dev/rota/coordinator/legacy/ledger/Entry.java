package dev.rota.coordinator.legacy.ledger;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Freeze;
import dev.rota.coordinator.legacy.domain.RecordedNode;
import dev.rota.coordinator.legacy.plan.Plan;
import dev.rota.coordinator.legacy.plan.Release;
import dev.rota.coordinator.legacy.script.RunEvent;
import dev.rota.coordinator.legacy.script.Script;
import dev.rota.coordinator.legacy.state.Event;
import dev.rota.wire.journal.v1.InventoryRecord;
import dev.rota.wire.journal.v1.KnownRecord;
import dev.rota.wire.journal.v1.NoteRecord;
import dev.rota.wire.journal.v1.StandstillRecord;
import dev.rota.wire.journal.v1.WindowRecord;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

public sealed interface Entry {
    default String requestId() {
        return "";
    }

    record InventoryDeclared(InventoryRecord inventory) implements Entry {}

    record NodesRecorded(InventoryRecord inventory, SortedMap<String, RecordedNode> nodes) implements Entry {}

    record UndoneByHand(String requestId, String cluster, List<String> ids) implements Entry {}

    record CoordinatorDeclared(String requestId, String name, String address) implements Entry {}

    record ReleaseAdded(String requestId, Release release) implements Entry {}

    record ReleaseWithdrawn(String requestId, String product, Version version, String reason, String by, Instant at)
            implements Entry {}

    record ReleaseRemoved(String requestId, String product, Version version) implements Entry {}

    record NotesImported(String requestId, String product, List<NoteRecord> notes) implements Entry {}

    record NotesRemoved(String requestId, String product, List<String> paths) implements Entry {}

    record PlanMade(String requestId, Plan plan) implements Entry {}

    record RolloutStarted(
            String requestId,
            String rolloutId,
            String planId,
            String by,
            Instant at,
            List<KnownRecord> known,
            Admission admission)
            implements Entry {}

    record WindowAdded(String requestId, WindowRecord window) implements Entry {}

    record WindowRemoved(String requestId, String name) implements Entry {}

    record FreezeAdded(String requestId, Freeze freeze) implements Entry {}

    record FreezeRemoved(String requestId, String name) implements Entry {}

    record CalendarChanged(String requestId, List<Entry> changes) implements Entry {}

    record AllHeld(String requestId, StandstillRecord standstill) implements Entry {}

    record AllReleased(String requestId) implements Entry {}

    record RunStarted(String requestId, Script script, String by, Instant at) implements Entry {}

    record RunChanged(String requestId, String runId, long expectedRevision, RunEvent event) implements Entry {}

    record Announced(String requestId, String cluster) implements Entry {}

    record RolloutChanged(String requestId, String rolloutId, long expectedRevision, Event event) implements Entry {}
}
