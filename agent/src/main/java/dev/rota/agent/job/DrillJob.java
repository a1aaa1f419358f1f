package dev.rota.agent.job;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Progress;
import dev.rota.agent.action.archive.ArchiveTrees;
import dev.rota.agent.copy.Copy;
import dev.rota.agent.copy.CopyStore;
import dev.rota.agent.copy.DrillRecords;
import dev.rota.agent.job.store.AbortableWork;
import dev.rota.agent.job.store.JobDirectory;
import dev.rota.agent.secret.KnownSecrets;
import dev.rota.agent.step.JobState;
import dev.rota.agent.step.StepMeasurements;
import dev.rota.agent.step.Verdict;
import dev.rota.contract.protocol.DrillOutcome;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.contract.text.Text;
import dev.rota.contract.version.Version;
import dev.rota.internal.NoticeFacts;
import dev.rota.internal.restic.Snapshot;
import dev.rota.wire.agent.v1.Backup;
import dev.rota.wire.agent.v1.Drill;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the phase {@code drill}. It changes nothing of the product, so it begins again after a restart of the agent. */
public record DrillJob(
        JobDirectory directory,
        RunStep order,
        ContextFactory contexts,
        BackupStore backups,
        Sandbox sandbox,
        JobReporter reporter) {
    private static final String TITLE = "prove the backup";
    private static final int MAX_SENTENCE = 500;

    /** Runs the product on a restored backup, isolated from production. */
    public interface Sandbox {
        /** For an agent that has none. */
        Sandbox NONE = (contexts, order, backup, actions) ->
                new Result(DrillOutcome.READ, "this agent has no sandbox", Duration.ZERO);

        /** A backup to restore. */
        interface Source {
            Instant madeAt();

            /** Fills an empty directory, as {@link ArchiveTrees#unpack} does. */
            void unpack(Path tree) throws ActionFailure, IOException, InterruptedException;
        }

        /**
         * What a drill has found.
         *
         * @param outcome {@code READ} if the product cannot be started here; the backup is then still to be read
         * @param sentence what was checked, what has failed, or why the product cannot be started
         * @param restore the time until the product ran; zero if it did not
         */
        record Result(DrillOutcome outcome, String sentence, Duration restore) {}

        /**
         * Restores and tests a backup of the installed release.
         *
         * @param actions receives the title of each action
         * @throws ActionFailure if the drill has ended for a reason that says nothing about the backup
         */
        Result run(ContextFactory contexts, RunStep order, Source backup, Consumer<String> actions)
                throws ActionFailure, InterruptedException;
    }

    JobState.Finished run() throws IOException, InterruptedException {
        StepMeasurements ledger = StepMeasurements.begin(contexts.clock().instant());
        reporter.begin(0, 1, TITLE);
        Verdict verdict;
        Map<String, String> facts = Map.of();
        try {
            Drill drill = AbortableWork.run(directory, order, contexts.clock(), StepCode.DRILL_FAILED, this::drill);
            new DrillRecords(contexts.places()).add(drill);
            String sentence = "backup " + drill.getBackup() + " of "
                    + Instant.ofEpochSecond(drill.getBackupAt().getSeconds());
            if (drill.getOutcome().equals(DrillOutcome.FAILED.label())) {
                verdict = Verdict.failed(StepCode.DRILL_FAILED, sentence + ": " + drill.getSentence(), TITLE, "");
            } else {
                verdict = Verdict.done(drill.getSentence());
                facts = Map.of(NoticeFacts.PREFIX + "drill", sentence + ": " + drill.getSentence());
            }
        } catch (ActionFailure e) {
            verdict = Verdict.failed(e.code(), e.message(), TITLE, "");
        }
        reporter.flush();
        long spent =
                Duration.between(ledger.startedAt(), contexts.clock().instant()).toMillis();
        return new JobState.Finished(verdict, ledger.withWork(spent, facts));
    }

    private Drill drill() throws ActionFailure, IOException, InterruptedException {
        Stored stored = newest();
        String installed = order.getValuesOrDefault(Values.RELEASE_VERSION, "");
        Sandbox.Result result = Version.tryParse(installed).equals(Version.tryParse(stored.backup.getVersion()))
                ? sandbox.run(contexts, order, stored, action -> reporter.begin(0, 1, action))
                : new Sandbox.Result(
                        DrillOutcome.READ,
                        "the backup is of " + stored.backup.getVersion() + ", and " + installed + " is installed",
                        Duration.ZERO);
        if (result.outcome() == DrillOutcome.READ) {
            result = read(stored, result.sentence());
        }
        String sentence = stored.name()
                + (result.outcome() == DrillOutcome.FAILED ? " cannot be restored: " : " ")
                + result.sentence();
        return Drill.newBuilder()
                .setAt(StepResults.timestamp(contexts.clock().instant()))
                .setOutcome(result.outcome().label())
                .setBackup(stored.backup.getHop())
                .setBackupAt(stored.backup.getAt())
                .setRestoreMs(result.restore().toMillis())
                .setSentence(Text.shorten(KnownSecrets.redactor().text(sentence), MAX_SENTENCE))
                .build();
    }

    private Sandbox.Result read(Stored stored, String whyNotStarted) throws ActionFailure, InterruptedException {
        try {
            stored.read();
            return new Sandbox.Result(
                    DrillOutcome.READ,
                    "was read, and every file matches its checksum. The product was not started on it: "
                            + whyNotStarted,
                    Duration.ZERO);
        } catch (ActionFailure e) {
            if (e.code() == StepCode.DISK_FULL) {
                throw e;
            }
            return new Sandbox.Result(DrillOutcome.FAILED, e.message(), Duration.ZERO);
        } catch (IOException e) {
            return new Sandbox.Result(DrillOutcome.FAILED, String.valueOf(e.getMessage()), Duration.ZERO);
        }
    }

    private Stored newest() throws ActionFailure, IOException, InterruptedException {
        Optional<Copy> copy = order.hasCopy() ? store().newest(order.getCopy().getRepository()) : Optional.empty();
        // The data that a restore has replaced is kept like a backup, but may be broken.
        Optional<Backup> backup = copy.map(Copy::backup)
                .or(() -> backups.list(0).getBackupsList().stream()
                        .filter(local -> !local.hasKeepUntil())
                        .findFirst());
        return new Stored(
                this,
                backup.orElseThrow(() -> new ActionFailure(
                        StepCode.DRILL_FAILED, contexts.node() + " has no backup; make one with 'rota backup' first")),
                copy);
    }

    private CopyStore store() throws IOException {
        return backups.copies().orElseThrow(() -> new IOException("this agent cannot fetch copies"));
    }

    /** A backup in the repository, or else on the node. */
    private record Stored(DrillJob job, Backup backup, Optional<Copy> copy) implements Sandbox.Source {
        String name() {
            return copy.map(found ->
                            "its copy " + Snapshot.shortId(found.snapshot().id()))
                    .orElse("the archive on the node");
        }

        @Override
        public Instant madeAt() {
            return Instant.ofEpochSecond(backup.getAt().getSeconds());
        }

        @Override
        public void unpack(Path tree) throws ActionFailure, IOException, InterruptedException {
            if (copy.isPresent()) {
                job.store().download(job.order.getCopy().getRepository(), copy.get(), tree, progress());
            } else {
                read();
                new ArchiveTrees(job.contexts.places().data(), job.contexts.diskFloorBytes(), progress())
                        .unpack(directory(), tree);
            }
        }

        void read() throws ActionFailure, IOException, InterruptedException {
            if (copy.isPresent()) {
                job.store().read(job.order.getCopy().getRepository(), copy.get(), progress());
            } else {
                var unused = job.backups.verified(directory(), backup.getSha256(), progress());
            }
        }

        private Path directory() {
            return job.contexts.places().backup(backup.getHop(), backup.getNode());
        }

        private Progress progress() {
            return new Progress(job.contexts.clock(), job.reporter::transfer);
        }
    }
}
