package dev.rota.coordinator.codec;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.catalogue.ObservedReleases;
import dev.rota.coordinator.domain.catalogue.ReleaseRecords;
import dev.rota.coordinator.domain.catalogue.ReleaseVeto;
import dev.rota.wire.journal.registry.v1.ObservedReleasesRecord;
import dev.rota.wire.journal.registry.v1.RegistryChangeRecord;
import dev.rota.wire.journal.registry.v1.ReleaseVetoRecord;
import dev.rota.wire.journal.registry.v1.ReleaseVetoesRecord;
import dev.rota.wire.journal.registry.v1.SourceFileRecord;
import dev.rota.wire.journal.registry.v1.TrialRunRecord;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and applies the difference between two {@link ReleaseRecords}. */
final class ReleaseRecordsCodec {
    private ReleaseRecordsCodec() {}

    static void diff(ReleaseRecords before, ReleaseRecords after, RegistryChangeRecord.Builder b) {
        if (!before.vetoes().equals(after.vetoes())) {
            b.setVetoes(ReleaseVetoesRecord.newBuilder()
                    .addAllAll(after.vetoes().stream()
                            .map(ReleaseRecordsCodec::encode)
                            .toList()));
        }
        Deltas.diff(before.clusters(), after.clusters(), b::addRemovedObservedReleases)
                .forEach((cluster, seen) -> b.putObservedReleases(cluster, encode(seen)));
    }

    static ReleaseRecords apply(ReleaseRecords before, RegistryChangeRecord change) {
        Map<String, ObservedReleases> put = new TreeMap<>();
        change.getObservedReleasesMap().forEach((cluster, seen) -> put.put(cluster, decode(seen)));
        return new ReleaseRecords(
                change.hasVetoes()
                        ? change.getVetoes().getAllList().stream()
                                .map(ReleaseRecordsCodec::decode)
                                .toList()
                        : before.vetoes(),
                Deltas.apply(before.clusters(), put, change.getRemovedObservedReleasesList()));
    }

    private static ReleaseVetoRecord encode(ReleaseVeto v) {
        return ReleaseVetoRecord.newBuilder()
                .setProduct(v.product())
                .setCluster(v.cluster())
                .setVersion(v.version().text())
                .setCause(v.cause().name())
                .setReason(v.reason())
                .setBy(v.by())
                .setAtUs(TimeCodec.micros(v.at()))
                .build();
    }

    private static ObservedReleasesRecord encode(ObservedReleases seen) {
        ObservedReleasesRecord.Builder b = ObservedReleasesRecord.newBuilder().setProduct(seen.product());
        new TreeMap<>(seen.nodes()).forEach((node, v) -> b.putNodes(node, v.text()));
        new TreeMap<>(seen.trials())
                .forEach((v, run) -> b.putTrials(
                        v.text(),
                        TrialRunRecord.newBuilder()
                                .setTimeMs(run.time().toMillis())
                                .setSha256(run.sha256())
                                .build()));
        new TreeMap<>(seen.files())
                .forEach((v, f) -> b.putFiles(
                        v.text(),
                        SourceFileRecord.newBuilder()
                                .setAddedAtUs(TimeCodec.micros(f.addedAt()))
                                .setReplaced(f.replaced())
                                .setChangedAtUs(TimeCodec.micros(f.changedAt()))
                                .build()));
        return b.build();
    }

    private static ReleaseVeto decode(ReleaseVetoRecord r) {
        return new ReleaseVeto(
                r.getProduct(),
                r.getCluster(),
                Version.parse(r.getVersion()),
                ReleaseVeto.Cause.valueOf(r.getCause()),
                r.getReason(),
                r.getBy(),
                TimeCodec.instant(r.getAtUs()));
    }

    private static ObservedReleases decode(ObservedReleasesRecord r) {
        Map<String, Version> nodes = new TreeMap<>();
        Map<Version, ObservedReleases.TrialRun> trials = new TreeMap<>();
        Map<Version, ObservedReleases.SourceFile> files = new TreeMap<>();
        r.getNodesMap().forEach((node, v) -> nodes.put(node, Version.parse(v)));
        r.getTrialsMap()
                .forEach((v, run) -> trials.put(
                        Version.parse(v),
                        new ObservedReleases.TrialRun(Duration.ofMillis(run.getTimeMs()), run.getSha256())));
        r.getFilesMap()
                .forEach((v, f) -> files.put(
                        Version.parse(v),
                        new ObservedReleases.SourceFile(
                                TimeCodec.instant(f.getAddedAtUs()),
                                f.getReplaced(),
                                TimeCodec.instant(f.getChangedAtUs()))));
        return new ObservedReleases(r.getProduct(), nodes, trials, files);
    }
}
