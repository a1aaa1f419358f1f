package dev.rota.agent.job;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.copy.CopyStore;
import dev.rota.agent.job.store.AbortableWork;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.step.JobState;
import dev.rota.agent.step.StepMeasurements;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.internal.CopyFacts;
import dev.rota.internal.NoticeFacts;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.CopyOrder;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * Runs the phases {@code prepare-copy} and {@code copy}. Both change nothing of the product, so they begin again after a restart of
 * the agent, and an abort ends them at once.
 */
record CopyJob(
        JobDirectory directory, RunStep order, ContextFactory contexts, BackupStore backups, JobReporter reporter) {
    private static final String NOTICE = NoticeFacts.PREFIX + "copy";

    JobState.Finished run(Phase phase) throws IOException, InterruptedException {
        StepMeasurements ledger = StepMeasurements.begin(contexts.clock().instant());
        String title = phase == Phase.COPY ? "copy the backup" : "prepare the copy";
        reporter.begin(0, 1, title);
        Map<String, String> facts = new ConcurrentSkipListMap<>();
        Verdict verdict;
        try {
            if (order.hasCopy()) {
                supervise(phase, facts);
            }
            verdict = Verdict.done(reporter.output());
        } catch (ActionFailure e) {
            String subject = contexts.node()
                    + (phase == Phase.COPY
                            ? ": the backup was not copied off the host: "
                            : ": the copy of the backup could not be prepared: ");
            if (phase == Phase.COPY) {
                store().recordFailure(e.message());
            }
            boolean fails = order.getCopy().getRequired() || e.code() == StepCode.ABORTED;
            verdict = fails ? Verdict.failed(e.code(), e.message(), title, "") : Verdict.done(e.message());
            facts.put(NoticeFacts.PREFIX + phase.label() + "-failed", subject + e.message());
        }
        reporter.flush();
        // The time is that of restic and of the network, and so not Rota's own.
        return new JobState.Finished(
                verdict,
                ledger.withWork(
                        Duration.between(ledger.startedAt(), contexts.clock().instant())
                                .toMillis(),
                        facts));
    }

    private void supervise(Phase phase, Map<String, String> facts) throws ActionFailure, InterruptedException {
        AbortableWork.run(directory, order, contexts.clock(), StepCode.COPY_FAILED, () -> {
            if (phase == Phase.COPY) {
                copy(facts);
            } else {
                prepare(Deadline.in(Duration.ofMillis(Integer.toUnsignedLong(order.getTimeoutMs())), contexts.clock()));
            }
            return null;
        });
    }

    private void prepare(Deadline deadline) throws IOException, InterruptedException {
        if (order.getCopy().getRequired()) {
            store().test(order.getCopy().getRepository());
        }
        for (Path omitted :
                store().captureSetup(contexts.step(order), order.getId().getRolloutId(), deadline)) {
            say("the copy will not have " + omitted + ", which is read-only and large\n");
        }
    }

    private void copy(Map<String, String> facts) throws ActionFailure, IOException, InterruptedException {
        CopyOrder copy = order.getCopy();
        String rollout = order.getId().getRolloutId();
        // An earlier backup that was damaged or removed must not keep this rollout's from being copied.
        List<Backup> wanted = backups.list(0).getBackupsList().stream()
                .filter(backup -> copy.containsHops(backup.getHop())
                        && (backup.getRollout().equals(rollout)
                                || backup.getProblem().isEmpty()))
                .toList();
        for (String hop : copy.getHopsMap().keySet()) {
            if (hop.startsWith(rollout + ".")
                    && wanted.stream().noneMatch(backup -> backup.getHop().equals(hop))) {
                throw new IOException("backup " + hop + " is no longer on the node");
            }
        }
        Progress progress = new Progress(contexts.clock(), reporter::transfer);
        store().copy(copy, wanted, progress, this::say);
        store().copyRelease(
                        copy.getRepository(), rollout, order.getValuesOrDefault(Values.RELEASE_VERSION, ""), progress);
        store().recordFailure("");
        wanted.forEach(backup -> facts.put(CopyFacts.copied(backup.getHop()), backup.getSha256()));
        try {
            store().forgetOld(
                            copy,
                            Stream.concat(order.getKeepBackupsList().stream(), Stream.of(rollout))
                                    .toList());
        } catch (IOException e) {
            facts.put(
                    NOTICE,
                    contexts.node() + ": the backup was copied, but old copies were not removed: " + e.getMessage());
        }
    }

    private void say(String line) {
        reporter.output(line);
        reporter.keep(line);
    }

    private CopyStore store() throws IOException {
        return backups.copies().orElseThrow(() -> new IOException("this agent cannot copy backups"));
    }
}
