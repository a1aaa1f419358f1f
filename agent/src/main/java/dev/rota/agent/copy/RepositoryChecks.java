package dev.rota.agent.copy;

import com.google.protobuf.Timestamp;
import dev.rota.agent.action.api.Deadline;
import dev.rota.contract.text.Text;
import dev.rota.file.DurableFiles;
import dev.rota.internal.DaemonThreads;
import dev.rota.internal.restic.Restic;
import dev.rota.wire.agent.v1.RepositoryCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs {@code restic check} in the background, and keeps its last result in a file. Thread-safe. */
final class RepositoryChecks {
    private static final Logger LOG = LoggerFactory.getLogger(RepositoryChecks.class);

    /** One is read each day, so all data is read in a month. */
    private static final int PARTS = 30;

    private static final Duration NEXT_PART = Duration.ofHours(23);
    private static final int MAX_DAMAGE = 500;

    private final Path file;
    private final Clock clock;
    private Optional<Thread> worker = Optional.empty();

    RepositoryChecks(Path file, Clock clock) {
        this.file = file;
        this.clock = clock;
    }

    Optional<RepositoryCheck> last(String repository) throws IOException {
        return Optional.of(RepositoryCheck.parseFrom(DurableFiles.read(file).orElse(new byte[0])))
                .filter(check -> check.getRepository().equals(repository));
    }

    /** Starts a check, unless one is running or the last is younger than this. */
    synchronized void start(Restic restic, String repository, Duration age) throws IOException {
        RepositoryCheck last = last(repository)
                .orElse(RepositoryCheck.newBuilder().setRepository(repository).build());
        if (worker.filter(Thread::isAlive).isEmpty() && isOlder(last.getAt(), age)) {
            worker = Optional.of(DaemonThreads.thread("restic-check", () -> check(restic, last)));
            worker.get().start();
        }
    }

    /** Waits for a running check, but not beyond the deadline. */
    void await(Deadline deadline) throws InterruptedException {
        Optional<Thread> running;
        synchronized (this) {
            running = worker;
        }
        if (running.isPresent()) {
            TimeUnit.MILLISECONDS.timedJoin(running.get(), deadline.remaining().toMillis());
        }
    }

    private void check(Restic restic, RepositoryCheck last) {
        boolean damaged = !last.getDamage().isEmpty();
        // A failure ends only when the same part can be read.
        boolean advances = !damaged && isOlder(last.getPartAt(), NEXT_PART);
        RepositoryCheck.Builder next = last.toBuilder();
        if (advances) {
            next.setPart(last.getPart() % PARTS + 1).setPartAt(now());
        }
        try {
            Optional<String> damage =
                    restic.check(Optional.of(next.getPart() + "/" + PARTS).filter(any -> advances || damaged));
            next.setAt(now()).setDamage(Text.prefix(damage.orElse(""), MAX_DAMAGE));
            if (damage.isPresent() && !damaged) {
                next.setDamagedSince(next.getAt());
            }
            DurableFiles.write(file, next.build().toByteArray());
        } catch (IOException e) {
            LOG.warn("cannot check the repository: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isOlder(Timestamp time, Duration age) {
        return !Instant.ofEpochSecond(time.getSeconds()).plus(age).isAfter(clock.instant());
    }

    private Timestamp now() {
        Instant now = clock.instant();
        return Timestamp.newBuilder()
                .setSeconds(now.getEpochSecond())
                .setNanos(now.getNano())
                .build();
    }
}
