package dev.rota.agent.action.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Records in a job directory that the step's rollout or run was aborted. The files are empty, so they also fit on a full disk. */
public record AbortMark(Path job) {
    /** Names {@link #file} to commands. One that only waits may look for it, and exit with {@link #EXIT_CODE}. */
    public static final String VARIABLE = "ROTA_ABORTED";

    public static final int EXIT_CODE = 75;

    /** An ordinary wait passes within this time, so that its node finishes the turn. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private static final Duration GRACE_AFTER_END = Duration.ofSeconds(10);

    public Path file() {
        return job.resolve("aborted");
    }

    private Path ended() {
        return job.resolve("abandoned");
    }

    public void set(boolean rolloutEnded) throws IOException {
        if (Files.isDirectory(job)) {
            Files.writeString(file(), "");
            if (rolloutEnded) {
                Files.writeString(ended(), "");
            }
        }
    }

    public boolean isSet() {
        return Files.exists(file());
    }

    /** Whether a wait that has lasted so long must end. */
    public boolean ends(Duration waited) {
        return isSet() && waited.compareTo(Files.exists(ended()) ? GRACE_AFTER_END : GRACE) >= 0;
    }
}
