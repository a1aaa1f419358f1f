package dev.rota.agent.job.store;

import com.google.protobuf.Timestamp;
import dev.rota.agent.action.api.DataLayout;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RolloutNumbers;
import dev.rota.file.DurableFiles;
import dev.rota.wire.agent.v1.AcceptedStep;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The highest-numbered rollout this agent has taken part in, and its steps. A restored coordinator learns from it which ids are taken and
 * whether its journal is outdated. The number has a file of its own because job directories are pruned. Not thread-safe.
 */
public final class RolloutHistory {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutHistory.class);
    private static final int MAX_STEPS = 256;
    /** What follows the rollout id in the name of a backup directory. */
    private static final Pattern HOP_SUFFIX = Pattern.compile("\\.\\d+(\\.back)?$");

    private final Path file;
    private final Deque<AcceptedStep> steps = new ArrayDeque<>();
    /** When a rollout's jobs were last added or removed, before this process started. */
    private final Instant jobsChanged;

    private long highest;
    private long stored;

    /** Also reads the job and backup directories: earlier releases left nothing else. */
    public RolloutHistory(DataLayout places, JobStore store) throws IOException {
        file = places.data().resolve("highest-rollout");
        String text = DurableFiles.readText(file).orElse("0").strip();
        if (!text.matches("\\d{1,18}")) {
            throw new IOException(file + " does not contain a number: '" + text
                    + "'; remove it to derive the number from the job and backup directories");
        }
        stored = Long.parseLong(text);
        jobsChanged = Files.getLastModifiedTime(places.jobs()).toInstant();
        Map<JobId, JobDirectory> jobs = store.all();
        jobs.keySet().removeIf(id -> id.phase() == Phase.RUN);
        highest = jobs.keySet().stream()
                .mapToLong(id -> RolloutNumbers.of(id.rollout()))
                .reduce(Math.max(stored, highestBackup(places.backups())), Math::max);
        jobs.entrySet().stream()
                .filter(job -> RolloutNumbers.of(job.getKey().rollout()) == highest)
                .flatMap(job -> read(job.getValue()).stream())
                .sorted(Comparator.comparingLong(step -> step.getAt().getSeconds()))
                .forEach(this::append);
    }

    private static long highestBackup(Path backups) throws IOException {
        if (!Files.isDirectory(backups)) {
            return 0;
        }
        try (Stream<Path> hops = Files.list(backups)) {
            return hops.map(hop -> HOP_SUFFIX.matcher(String.valueOf(hop.getFileName())))
                    .filter(Matcher::find)
                    .mapToLong(name -> RolloutNumbers.of(name.replaceFirst("")))
                    .max()
                    .orElse(0);
        }
    }

    private static Optional<AcceptedStep> read(JobDirectory job) {
        try {
            return job.exists() ? Optional.of(step(job.order(), job.lastWritten())) : Optional.empty();
        } catch (IOException e) {
            LOG.warn("cannot read {}; it is missing from the reported history: {}", job.path(), e.getMessage());
            return Optional.empty();
        }
    }

    /** Adds a step whose job directory has been created. A script's command belongs to no rollout. */
    public void add(RunStep order, Instant now) {
        if (order.getId().getPhase().equals(Phase.RUN.label())) {
            return;
        }
        long number = RolloutNumbers.of(order.getId().getRolloutId());
        if (number > highest) {
            highest = number;
            steps.clear();
        }
        if (number == highest) {
            append(step(order, now));
        }
    }

    /** Makes the number durable; must succeed before job directories are pruned. Writes once per rollout. */
    public void save() throws IOException {
        if (highest > stored) {
            DurableFiles.write(file, highest + "\n");
            stored = highest;
        }
    }

    public StepHistory toWire(Instant now) {
        StepHistory.Builder history =
                StepHistory.newBuilder().setHighestRollout(highest).addAllSteps(steps);
        if (steps.isEmpty()) {
            long ms = Duration.between(jobsChanged, now).toMillis();
            history.setEmptyForMs((int) Math.max(0, Math.min(ms, Integer.MAX_VALUE)));
        }
        return history.build();
    }

    private void append(AcceptedStep step) {
        steps.addLast(step);
        if (steps.size() > MAX_STEPS) {
            steps.removeFirst();
        }
    }

    private static AcceptedStep step(RunStep order, Instant at) {
        return AcceptedStep.newBuilder()
                .setId(order.getId())
                .setToken(order.getToken())
                .setAt(Timestamp.newBuilder().setSeconds(at.getEpochSecond()).setNanos(at.getNano()))
                .build();
    }
}
