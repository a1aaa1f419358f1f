package dev.rota.agent.action.compose.model;

import java.nio.file.Path;
import java.time.Instant;

/**
 * A regular file that a container has added or changed outside its mounts.
 *
 * @param modified when its content was written; a copy may have its original's time
 * @param changed when it was last created, written, renamed or given another owner
 * @param sqlite whether it begins like an SQLite database
 */
public record LayerFile(Path path, boolean added, long size, Instant modified, Instant changed, boolean sqlite) {}
