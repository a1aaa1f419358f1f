package dev.rota.coordinator.runtime.agents;

import dev.rota.contract.protocol.DrillOutcome;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.Drill;
import dev.rota.wire.operator.v1.BackupDrill;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Combines the drills that the nodes of a cluster report. */
public final class ClusterDrills {
    private ClusterDrills() {}

    /** The latest drill, and after it the last one that passed if that is another. */
    public static List<BackupDrill> of(String cluster, Map<String, BackupList> lists) {
        List<BackupDrill> all = lists.entrySet().stream()
                .flatMap(list ->
                        list.getValue().getDrillsList().stream().map(drill -> view(cluster, list.getKey(), drill)))
                .sorted(Comparator.comparing((BackupDrill drill) -> TimeCodec.instant(drill.getAt()))
                        .reversed())
                .toList();
        Stream<BackupDrill> passed =
                all.stream().filter(drill -> drill.getOutcome().equals(DrillOutcome.PASSED.label()));
        return Stream.concat(all.stream().limit(1), passed.limit(1)).distinct().toList();
    }

    private static BackupDrill view(String cluster, String node, Drill drill) {
        return BackupDrill.newBuilder()
                .setCluster(cluster)
                .setNode(node)
                .setAt(drill.getAt())
                .setOutcome(drill.getOutcome())
                .setBackup(drill.getBackup())
                .setBackupAt(drill.getBackupAt())
                .setRestoreMs(drill.getRestoreMs())
                .setSentence(drill.getSentence())
                .build();
    }
}
