package dev.rota.agent.exec.sandbox;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where rehearsals keep their copy, and what they may use.
 *
 * @param directory holds the scratch directories; empty: the agent's data directory
 * @param diskBytes the largest scratch directory; empty: half of the free space
 * @param reserveBytes the minimum free space on that file system
 * @param memoryBytes the limit for all processes together; empty: half of the available memory
 * @param nice the niceness that is added to the agent's
 * @param hidden files and directories that the sandbox must not show
 */
public record RehearsalSettings(
        Optional<Path> directory,
        Optional<Long> diskBytes,
        long reserveBytes,
        Optional<Long> memoryBytes,
        Duration time,
        int nice,
        List<Path> hidden) {
    public static final RehearsalSettings DEFAULT = new RehearsalSettings(
            Optional.empty(), Optional.empty(), 1L << 30, Optional.empty(), Duration.ofHours(2), 10, List.of());
}
