package dev.rota.coordinator.codec;

import dev.rota.coordinator.codec.domain.CalendarCodec;
import dev.rota.coordinator.codec.domain.CatalogueCodec;
import dev.rota.coordinator.codec.domain.InventoryCodec;
import dev.rota.coordinator.codec.domain.MonitoringPolicyCodec;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.RecordedNodeCodec;
import dev.rota.coordinator.codec.domain.ScriptCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.codec.rollout.RunCodec;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.wire.journal.v1.AllReleasedRecord;
import dev.rota.wire.journal.v1.AnnouncedRecord;
import dev.rota.wire.journal.v1.CalendarChangedRecord;
import dev.rota.wire.journal.v1.CoordinatorRecord;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.NotesImportedRecord;
import dev.rota.wire.journal.v1.NotesRemovedRecord;
import dev.rota.wire.journal.v1.ReleaseRemovedRecord;
import dev.rota.wire.journal.v1.ReleaseWithdrawnRecord;
import dev.rota.wire.journal.v1.RemovedRecord;
import dev.rota.wire.journal.v1.RolloutStartedRecord;
import dev.rota.wire.journal.v1.RunStartedRecord;
import dev.rota.wire.journal.v1.StandingChangedRecord;
import dev.rota.wire.journal.v1.UndoneByHandRecord;

/** Encodes the body of each kind of entry. */
final class EntryEncoder implements Entry.Visitor<EntryRecord.Builder> {
    @Override
    public EntryRecord.Builder visit(Entry.InventoryDeclared e) {
        return EntryRecord.newBuilder().setInventoryDeclared(InventoryCodec.encode(e.inventory()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.NodesRecorded e) {
        return EntryRecord.newBuilder()
                .setInventoryDeclared(InventoryCodec.encode(e.inventory()))
                .setNodesRecorded(RecordedNodeCodec.encode(e.nodes()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.ManuallyUndone e) {
        return EntryRecord.newBuilder()
                .setUndoneByHand(UndoneByHandRecord.newBuilder()
                        .setCluster(e.cluster())
                        .addAllIds(e.ids())
                        .setBy(e.by())
                        .setReason(e.reason()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.CoordinatorDeclared e) {
        return EntryRecord.newBuilder()
                .setCoordinatorDeclared(
                        CoordinatorRecord.newBuilder().setName(e.name()).setAddress(e.address()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.ReleaseAdded e) {
        return EntryRecord.newBuilder().setReleaseAdded(CatalogueCodec.encode(e.release()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.ReleaseWithdrawn e) {
        return EntryRecord.newBuilder()
                .setReleaseWithdrawn(ReleaseWithdrawnRecord.newBuilder()
                        .setProduct(e.product())
                        .setVersion(e.version().text())
                        .setReason(e.reason())
                        .setBy(e.by())
                        .setAtUs(TimeCodec.micros(e.at())));
    }

    @Override
    public EntryRecord.Builder visit(Entry.ReleaseRemoved e) {
        return EntryRecord.newBuilder()
                .setReleaseRemoved(ReleaseRemovedRecord.newBuilder()
                        .setProduct(e.product())
                        .setVersion(e.version().text())
                        .setBy(e.by())
                        .setAtUs(TimeCodec.micros(e.at())));
    }

    @Override
    public EntryRecord.Builder visit(Entry.NotesImported e) {
        NotesImportedRecord.Builder notes = NotesImportedRecord.newBuilder().setProduct(e.product());
        e.notes().forEach(n -> notes.addNotes(CatalogueCodec.encode(n)));
        return EntryRecord.newBuilder().setNotesImported(notes);
    }

    @Override
    public EntryRecord.Builder visit(Entry.NotesRemoved e) {
        return EntryRecord.newBuilder()
                .setNotesRemoved(
                        NotesRemovedRecord.newBuilder().setProduct(e.product()).addAllPaths(e.paths()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.PlanMade e) {
        return EntryRecord.newBuilder().setPlanMade(PlanCodec.encode(e.plan()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.RolloutStarted e) {
        return EntryRecord.newBuilder()
                .setRolloutStarted(RolloutStartedRecord.newBuilder()
                        .setRolloutId(e.rolloutId())
                        .setPlanId(e.planId())
                        .setBy(e.by())
                        .setAtUs(TimeCodec.micros(e.at()))
                        .addAllKnown(MonitoringPolicyCodec.encodeKnown(e.known()))
                        .mergeFrom(CalendarCodec.started(e.admission())));
    }

    @Override
    public EntryRecord.Builder visit(Entry.WindowAdded e) {
        return EntryRecord.newBuilder().setWindowAdded(CalendarCodec.encode(e.window()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.WindowRemoved e) {
        return EntryRecord.newBuilder()
                .setWindowRemoved(RemovedRecord.newBuilder()
                        .setName(e.name())
                        .setBy(e.by())
                        .setAtUs(TimeCodec.micros(e.at())));
    }

    @Override
    public EntryRecord.Builder visit(Entry.FreezeAdded e) {
        return EntryRecord.newBuilder().setFreezeAdded(CalendarCodec.encode(e.freeze()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.FreezeRemoved e) {
        return EntryRecord.newBuilder()
                .setFreezeRemoved(RemovedRecord.newBuilder()
                        .setName(e.name())
                        .setBy(e.by())
                        .setAtUs(TimeCodec.micros(e.at())));
    }

    @Override
    public EntryRecord.Builder visit(Entry.CalendarChanged e) {
        CalendarChangedRecord.Builder changes = CalendarChangedRecord.newBuilder();
        for (Entry change : e.changes()) {
            changes.addChanges(EntryCodec.record(change));
        }
        return EntryRecord.newBuilder().setCalendarChanged(changes);
    }

    @Override
    public EntryRecord.Builder visit(Entry.AllHeld e) {
        return EntryRecord.newBuilder().setAllHeld(CalendarCodec.encode(e.standstill()));
    }

    @Override
    public EntryRecord.Builder visit(Entry.AllReleased e) {
        return EntryRecord.newBuilder()
                .setAllReleased(AllReleasedRecord.newBuilder().setBy(e.by()).setAtUs(TimeCodec.micros(e.at())));
    }

    @Override
    public EntryRecord.Builder visit(Entry.RunStarted e) {
        return EntryRecord.newBuilder()
                .setRunStarted(RunStartedRecord.newBuilder()
                        .setScript(ScriptCodec.encode(e.script()))
                        .setBy(e.by())
                        .setAtUs(TimeCodec.micros(e.at())));
    }

    @Override
    public EntryRecord.Builder visit(Entry.RunChanged e) {
        return EntryRecord.newBuilder().setRunChanged(RunCodec.encode(e));
    }

    @Override
    public EntryRecord.Builder visit(Entry.StandingChanged e) {
        StandingChangedRecord.Builder b = StandingChangedRecord.newBuilder().setName(e.name());
        e.script().map(ScriptCodec::encode).ifPresent(b::setScript);
        return EntryRecord.newBuilder().setStandingChanged(b);
    }

    @Override
    public EntryRecord.Builder visit(Entry.Announced e) {
        return EntryRecord.newBuilder()
                .setAnnounced(AnnouncedRecord.newBuilder()
                        .setCluster(e.cluster())
                        .setText(e.text())
                        .setAtUs(TimeCodec.micros(e.at()))
                        .setSilentInRollout(
                                e.silent().map(Entry.SilentAgent::rolloutId).orElse(""))
                        .setSilentNode(e.silent().map(Entry.SilentAgent::node).orElse("")));
    }

    @Override
    public EntryRecord.Builder visit(Entry.RolloutChanged e) {
        return EntryRecord.newBuilder().setRolloutChanged(EntryCodec.encode(e));
    }

    @Override
    public EntryRecord.Builder visit(Entry.RegistryChanged e) {
        throw new IllegalArgumentException("a change of the registry is stored only as an outcome");
    }
}
