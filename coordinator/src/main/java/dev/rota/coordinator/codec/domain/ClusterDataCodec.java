package dev.rota.coordinator.codec.domain;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.Contradiction;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.data.RecordedBackup;
import dev.rota.coordinator.domain.plan.RollbackSource;
import dev.rota.wire.journal.data.v1.ClusterDataRecord;
import dev.rota.wire.journal.data.v1.DataStateRecord;
import dev.rota.wire.journal.data.v1.FinalizeRecord;
import dev.rota.wire.journal.data.v1.RecordedBackupRecord;
import dev.rota.wire.journal.data.v1.UnfinishedRecord;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes and decodes the records of the clusters' data. */
public final class ClusterDataCodec {
    private ClusterDataCodec() {}

    /** One record for each cluster. */
    public static List<ClusterDataRecord> encode(SortedMap<String, ClusterData> all) {
        return all.entrySet().stream()
                .map(e -> encode(e.getKey(), e.getValue()))
                .toList();
    }

    private static ClusterDataRecord encode(String cluster, ClusterData data) {
        ClusterDataRecord.Builder b = ClusterDataRecord.newBuilder()
                .setCluster(cluster)
                .setAtUs(TimeCodec.micros(data.at()))
                .addAllNeeded(data.needed())
                .putAllHistories(data.histories());
        data.target()
                .ifPresent(t ->
                        b.setTarget(t.version().text()).setTargetSoft(t.soft()).setTargetRollout(t.rollout()));
        data.sightings().forEach((node, release) -> b.putSightings(node, release.text()));
        data.installed().forEach((node, release) -> b.putInstalled(node, release.text()));
        data.nodes().forEach((node, state) -> b.putNodes(node, encode(state)));
        data.shared().ifPresent(state -> b.setShared(encode(state)));
        data.backups()
                .forEach(backup -> b.addBackups(RecordedBackupRecord.newBuilder()
                        .setHop(backup.hop())
                        .setNode(backup.node())
                        .setRelease(backup.release().text())
                        .setSha256(backup.file().sha256())
                        .setAtUs(TimeCodec.micros(backup.file().at()))
                        .setSizeBytes(backup.file().sizeBytes())
                        .setHolder(backup.holder())
                        .setOwn(encode(backup.own()))
                        .setShared(encode(backup.shared()))));
        data.finalization()
                .ifPresent(f -> b.setFinalize(FinalizeRecord.newBuilder()
                        .setRollout(f.rollout())
                        .setVersion(f.version().text())
                        .setDone(f.done())));
        return b.build();
    }

    private static DataStateRecord encode(DataState state) {
        DataStateRecord.Builder b =
                DataStateRecord.newBuilder().setVersion(state.version().text()).setFloor(text(state.floor()));
        state.unfinished()
                .ifPresent(u -> b.setUnfinished(UnfinishedRecord.newBuilder()
                        .setChange(u.change().name())
                        .setSource(u.source().text())
                        .setTarget(u.target().text())
                        .setRollout(u.rollout())
                        .setSoft(u.soft())));
        state.contradiction()
                .ifPresent(c -> b.setContradiction(c.kind().name())
                        .setEvidence(c.evidence())
                        .addAllReleases(c.releases().stream().map(Version::text).toList()));
        return b.build();
    }

    /** The records by cluster. */
    public static SortedMap<String, ClusterData> decode(List<ClusterDataRecord> records) {
        SortedMap<String, ClusterData> all = new TreeMap<>();
        records.forEach(r -> all.put(r.getCluster(), decode(r)));
        return all;
    }

    private static ClusterData decode(ClusterDataRecord r) {
        SortedMap<String, Version> installed = new TreeMap<>();
        SortedMap<String, DataState> nodes = new TreeMap<>();
        SortedMap<String, Version> sightings = new TreeMap<>();
        r.getSightingsMap().forEach((node, release) -> sightings.put(node, Version.parse(release)));
        r.getInstalledMap().forEach((node, release) -> installed.put(node, Version.parse(release)));
        r.getNodesMap().forEach((node, state) -> nodes.put(node, decode(state)));
        return new ClusterData(
                TimeCodec.instant(r.getAtUs()),
                installed,
                nodes,
                Optional.of(r.getShared()).filter(state -> r.hasShared()).map(ClusterDataCodec::decode),
                r.getBackupsList().stream()
                        .map(b -> new RecordedBackup(
                                b.getHop(),
                                b.getNode(),
                                Version.parse(b.getRelease()),
                                new RollbackSource.Backup(
                                        b.getSha256(), TimeCodec.instant(b.getAtUs()), b.getSizeBytes()),
                                b.getHolder(),
                                decode(b.getOwn()),
                                decode(b.getShared())))
                        .toList(),
                r.getNeededList(),
                version(r.getTarget()).map(v -> new ClusterData.Target(v, r.getTargetSoft(), r.getTargetRollout())),
                Optional.of(r.getFinalize())
                        .filter(f -> r.hasFinalize())
                        .map(f -> new ClusterData.Finalize(f.getRollout(), Version.parse(f.getVersion()), f.getDone())),
                new TreeMap<>(r.getHistoriesMap()),
                sightings);
    }

    private static DataState decode(DataStateRecord r) {
        return new DataState(
                Version.parse(r.getVersion()),
                version(r.getFloor()),
                Optional.of(r.getUnfinished())
                        .filter(u -> r.hasUnfinished())
                        .map(u -> new DataState.Unfinished(
                                DataState.Change.valueOf(u.getChange()),
                                Version.parse(u.getSource()),
                                Version.parse(u.getTarget()),
                                u.getRollout(),
                                u.getSoft())),
                Optional.of(r.getContradiction())
                        .filter(kind -> !kind.isEmpty())
                        .map(kind -> new Contradiction(
                                Contradiction.Kind.valueOf(kind),
                                r.getEvidence(),
                                r.getReleasesList().stream().map(Version::parse).toList())));
    }

    private static String text(Optional<Version> version) {
        return version.map(Version::text).orElse("");
    }

    private static Optional<Version> version(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Version.parse(text));
    }
}
