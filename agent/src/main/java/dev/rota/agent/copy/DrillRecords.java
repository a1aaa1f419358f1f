package dev.rota.agent.copy;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.contract.protocol.DrillOutcome;
import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.BackupList;
import dev.rota.wire.agent.v1.Drill;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's latest drill, and the last one that passed. */
public record DrillRecords(DataLayout places) {
    private static final Logger LOG = LoggerFactory.getLogger(DrillRecords.class);

    public List<Drill> all() {
        try {
            return BackupList.parseFrom(DurableFiles.read(file()).orElse(new byte[0]))
                    .getDrillsList();
        } catch (IOException e) {
            LOG.warn("{} cannot be read: {}", file(), e.toString());
            return List.of();
        }
    }

    public void add(Drill drill) throws IOException {
        BackupList.Builder kept = BackupList.newBuilder();
        if (!passed(drill)) {
            all().stream().filter(DrillRecords::passed).forEach(kept::addDrills);
        }
        DurableFiles.write(file(), kept.addDrills(drill).build().toByteArray());
    }

    private static boolean passed(Drill drill) {
        return drill.getOutcome().equals(DrillOutcome.PASSED.label());
    }

    private Path file() {
        return places.data().resolve("drills");
    }
}
