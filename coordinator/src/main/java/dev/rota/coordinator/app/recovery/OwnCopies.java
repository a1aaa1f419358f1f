package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.file.DurableFiles;
import dev.rota.internal.restic.Restic;
import dev.rota.internal.restic.ResticSecrets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies this coordinator's backup to the repository that {@code coordinator-restic.env} beside its configuration names. */
public final class OwnCopies implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(OwnCopies.class);
    private static final String SECRETS = "coordinator-restic.env";
    private static final String RECORD = "last-copy";
    private static final Duration PASS = Duration.ofSeconds(20);
    private static final Duration EVERY = Duration.ofDays(1);
    private static final Duration AFTER_FAILURE = Duration.ofHours(1);
    private static final Duration OLD = Duration.ofDays(2);

    private final Path config;
    private final Path data;
    private final Supplier<CoordinatorState> state;
    private volatile String failure = "";

    /** What the last attempt has seen. A new one is due as soon as that changes. */
    private List<Object> attempted = List.of();

    private Instant next = Instant.EPOCH;

    public OwnCopies(Path config, Path data, Supplier<CoordinatorState> state) {
        this.config = config.toAbsolutePath();
        this.data = data;
        this.state = state;
    }

    /** Notes that a backup was copied, also by an operator or by cron. */
    static void record(Path data) throws IOException {
        DurableFiles.replace(data.resolve(RECORD), "", "rw-r--r--");
    }

    private Optional<Instant> last() throws IOException {
        Path record = data.resolve(RECORD);
        return Files.exists(record)
                ? Optional.of(Files.getLastModifiedTime(record).toInstant())
                : Optional.empty();
    }

    /** Why the copy is missing or old. {@code expected} says that the nodes have copies, which need it. */
    public Optional<String> problem(boolean expected) {
        Path secrets = config.resolveSibling(SECRETS);
        try {
            Optional<Instant> last = last();
            if (last.filter(at -> at.plus(OLD).isAfter(Instant.now())).isPresent()) {
                return Optional.empty();
            }
            String state = last.map(at ->
                            "the newest copy of the coordinator's backup is of " + at.truncatedTo(ChronoUnit.SECONDS))
                    .orElse("the coordinator's backup has no copy");
            if (!failure.isEmpty()) {
                return Optional.of(state + ": " + failure);
            }
            return Optional.of(state + "; name its repository in " + secrets
                            + ", which the coordinator's user must be able to read")
                    .filter(any -> Files.notExists(secrets) && (expected || last.isPresent()));
        } catch (IOException e) {
            return Optional.of("the time of the coordinator's last copy cannot be read: " + e.getMessage());
        }
    }

    /** Runs until it is interrupted. */
    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(PASS.toMillis());
                copyIfDue();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    private void copyIfDue() throws InterruptedException {
        Path secrets = config.resolveSibling(SECRETS);
        CoordinatorState now = state.get();
        // A restore would have to abort a rollout that was running, so the end of one is awaited for a while.
        boolean busy = now.rollouts().values().stream()
                .anyMatch(r -> !r.status().ended() && r.status().waitsSince().isEmpty());
        if (Files.notExists(secrets) || (busy && next.plus(AFTER_FAILURE).isAfter(Instant.now()))) {
            return;
        }
        try {
            List<Object> seen =
                    List.of(Files.getAttribute(secrets, "unix:ctime"), now.inventory(), lastReleaseChange(now));
            if (!seen.equals(attempted) || next.isBefore(Instant.now())) {
                attempted = seen;
                next = Instant.now().plus(AFTER_FAILURE);
                copy(secrets);
                next = Instant.now().plus(EVERY);
                failure = "";
            }
        } catch (IOException e) {
            failure = e instanceof AccessDeniedException
                    ? "the coordinator cannot read " + secrets + "; give that file to its user"
                    : String.valueOf(e.getMessage());
            LOG.warn("cannot copy the coordinator's backup: {}", failure);
        }
    }

    private static String lastReleaseChange(CoordinatorState state) {
        return state.inOrder().stream()
                .filter(r -> r.status().ended() && !r.plan().operation().keepsReleaseAndData())
                .reduce((earlier, later) -> later)
                .map(RolloutState::id)
                .orElse("");
    }

    /** In a process of its own, because verifying a backup loads a second state. */
    private void copy(Path secrets) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("rota.programs", ""), "rota-coordinator")
                                .toString(),
                        "backup",
                        "--config=" + config,
                        "--repository=" + Restic.repositoryOf(ResticSecrets.read(secrets)),
                        "--secrets=" + secrets)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException(errors.replaceFirst("^error: ", ""));
        }
        LOG.info("copied the coordinator's backup");
    }
}
