package dev.rota.coordinator.runtime.agents;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.internal.ReplacedFacts;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.operator.v1.ReplacedData;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Converts what agents report about replaced data. */
public final class ReplacedDataReports {
    private ReplacedDataReports() {}

    /** What the nodes of a cluster keep now. */
    public static List<ReplacedData> of(String cluster, Map<String, BackupList> lists) {
        return completeFirst(lists.entrySet().stream()
                .flatMap(entry -> kept(entry.getValue()).map(data -> of(cluster, entry.getKey(), data)))
                .toList());
    }

    /** What a step has reported. */
    public static ReplacedData of(String cluster, String node, String rollout, ReplacedFacts.Location location) {
        return ReplacedData.newBuilder()
                .setCluster(cluster)
                .setNode(node)
                .setRollout(rollout)
                .setCopy(location.copy())
                .setPath(location.path())
                .setSizeBytes(location.sizeBytes())
                .setKeepUntil(TimeCodec.timestamp(location.keepUntil()))
                .setUntilDiscarded(location.untilDiscarded())
                .setComplete(location.complete())
                .setBeyond(location.beyond())
                .setMergeable(location.mergeable())
                .build();
    }

    public static List<ReplacedData> completeFirst(Collection<ReplacedData> all) {
        return all.stream()
                .sorted(Comparator.comparing(data -> !data.getComplete()))
                .toList();
    }

    private static Stream<Backup> kept(BackupList list) {
        return Stream.concat(
                list.getReplacedList().stream(),
                list.getBackupsList().stream()
                        .filter(b -> b.hasKeepUntil() && b.getProblem().isEmpty()));
    }

    private static ReplacedData of(String cluster, String node, Backup b) {
        return ReplacedData.newBuilder()
                .setCluster(cluster)
                .setNode(node)
                .setRollout(b.getRollout())
                .setCopy(b.getHop())
                .setPath(b.getPath())
                .setSizeBytes(b.getSizeBytes())
                .setKeepUntil(b.getKeepUntil())
                .setUntilDiscarded(b.hasExpires() && !b.getExpires())
                .setComplete(b.getComplete())
                .setBeyond(b.getBeyond())
                .setMergeable(b.getMergeable())
                .build();
    }
}
