package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.DataLayout;
import dev.rota.file.DurableFiles;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the counts of the census that preceded a backup with that backup, so that a drill can compare them. */
public final class BackupCensus {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCensus.class);
    private static final String FILE = "census.txt";

    /** A rollout takes the census before its first step. An older one may count what users have deleted since. */
    private static final Duration MAX_AGE = Duration.ofHours(12);

    private BackupCensus() {}

    /** Call it after each census. */
    public static void remember(DataLayout places, Map<String, Census> found) {
        List<CensusItem> counts = found.entrySet().stream()
                .filter(census -> !census.getKey().equals(Census.HOST))
                .flatMap(census -> census.getValue().stream())
                .filter(item -> item.count().isPresent() && !item.is(CensusItem.Mark.VOLATILE))
                .toList();
        try {
            if (!counts.isEmpty()) {
                DurableFiles.write(
                        places.data().resolve(FILE), Census.of(counts, false).text());
            }
        } catch (IOException e) {
            LOG.debug("cannot keep the census: {}", e.toString());
        }
    }

    /** Adds the latest census to the directory of a new backup. */
    public static void attach(DataLayout places, Path backup, Instant now) throws IOException {
        Path latest = places.data().resolve(FILE);
        boolean recent = Files.exists(latest)
                && Files.getLastModifiedTime(latest).toInstant().plus(MAX_AGE).isAfter(now);
        if (recent && Files.isDirectory(backup)) {
            DurableFiles.write(backup.resolve(FILE), Files.readAllBytes(latest));
        }
    }

    /** The census among a backup's files; without items if it has none. */
    public static Census of(Path backup) throws IOException {
        return Census.parse(DurableFiles.readText(backup.resolve(FILE)).orElse(""));
    }
}
