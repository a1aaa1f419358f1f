package dev.rota.coordinator.legacy.format;

import dev.rota.coordinator.legacy.contract.Version;
import dev.rota.coordinator.legacy.domain.Times;
import dev.rota.coordinator.legacy.ledger.Entry;
import dev.rota.coordinator.legacy.plan.Release;
import dev.rota.wire.journal.v1.NotesImportedRecord;
import dev.rota.wire.journal.v1.ReleaseRecord;
import dev.rota.wire.journal.v1.ReleaseRemovedRecord;
import dev.rota.wire.journal.v1.ReleaseWithdrawnRecord;
import java.util.Optional;

final class CatalogueCodec {
    private CatalogueCodec() {}

    static Entry decode(String request, ReleaseWithdrawnRecord r) {
        return new Entry.ReleaseWithdrawn(
                request,
                r.getProduct(),
                Version.parse(r.getVersion()),
                r.getReason(),
                r.getBy(),
                Times.instant(r.getAtUs()));
    }

    static Entry decode(String request, ReleaseRemovedRecord r) {
        return new Entry.ReleaseRemoved(request, r.getProduct(), Version.parse(r.getVersion()));
    }

    static Entry decode(String request, NotesImportedRecord r) {
        return new Entry.NotesImported(request, r.getProduct(), r.getNotesList());
    }

    static Release decode(ReleaseRecord r) {
        return new Release(r, Version.parse(r.getVersion()), Optional.empty());
    }
}
