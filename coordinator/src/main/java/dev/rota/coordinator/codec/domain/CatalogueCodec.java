package dev.rota.coordinator.codec.domain;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.wire.journal.v1.NoteRecord;
import dev.rota.wire.journal.v1.NotesImportedRecord;
import dev.rota.wire.journal.v1.ReleaseRecord;
import dev.rota.wire.journal.v1.ReleaseRemovedRecord;
import dev.rota.wire.journal.v1.ReleaseWithdrawnRecord;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;

/** Encodes and decodes release and note entries. */
public final class CatalogueCodec {
    private CatalogueCodec() {}

    public static Entry decode(String request, ReleaseWithdrawnRecord r) {
        return new Entry.ReleaseWithdrawn(
                request,
                r.getProduct(),
                Version.parse(r.getVersion()),
                r.getReason(),
                r.getBy(),
                TimeCodec.instant(r.getAtUs()));
    }

    public static Entry decode(String request, ReleaseRemovedRecord r) {
        return new Entry.ReleaseRemoved(
                request, r.getProduct(), Version.parse(r.getVersion()), r.getBy(), TimeCodec.instant(r.getAtUs()));
    }

    public static Entry decode(String request, NotesImportedRecord r) {
        return new Entry.NotesImported(
                request,
                r.getProduct(),
                r.getNotesList().stream().map(CatalogueCodec::decode).toList());
    }

    public static NoteRecord encode(NoteRef n) {
        return NoteRecord.newBuilder()
                .setPath(n.path())
                .setSha256(n.sha256())
                .setSizeBytes(n.sizeBytes())
                .build();
    }

    public static NoteRef decode(NoteRecord n) {
        return new NoteRef(n.getPath(), n.getSha256(), n.getSizeBytes());
    }

    public static ReleaseRecord encode(Release r) {
        ReleaseRecord.Builder b = ReleaseRecord.newBuilder()
                .setProduct(r.product())
                .setVersion(r.version().text())
                .setArtifact(PlanCodec.encode(r.artifact()))
                .setReason(r.reason())
                .setFollows(r.follows().map(Version::text).orElse(""))
                .setAddedAtUs(TimeCodec.micros(r.addedAt()))
                .setAddedBy(r.addedBy())
                .setReleased(r.released().map(LocalDate::toString).orElse(""));
        r.soft().ifPresent(b::setSoft);
        return b.build();
    }

    public static Release decode(ReleaseRecord r) {
        Release release = new Release(
                r.getProduct(),
                Version.parse(r.getVersion()),
                PlanCodec.decode(r.getArtifact()),
                r.hasSoft() ? Optional.of(r.getSoft()) : Optional.empty(),
                r.getReason(),
                Version.tryParse(r.getFollows()),
                TimeCodec.instant(r.getAddedAtUs()),
                r.getAddedBy());
        return release.released(day(r.getReleased()));
    }

    private static Optional<LocalDate> day(String text) {
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(LocalDate.parse(text));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("'" + text + "' is not a date", e);
        }
    }
}
