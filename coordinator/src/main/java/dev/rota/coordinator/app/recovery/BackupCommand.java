package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.app.common.ConfigOption;
import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ProgramVersion;
import dev.rota.coordinator.journal.storage.JournalCopy;
import dev.rota.coordinator.journal.storage.Roster;
import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator backup}: writes and verifies a backup, whether or not the coordinator is running. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description = "Write the state, artifacts, keys and configuration to one file. The coordinator may be running.")
public final class BackupCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption option;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "FILE",
            description = "A new file, or a directory in which to create rota-NAME-TIME.tar.")
    private Path out;

    @Option(names = "--no-artifacts", description = "Leave out the files of releases and modules. Notes are kept.")
    private boolean noArtifacts;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    BackupCommand() {}

    @Override
    public Integer call() throws IOException, JournalException {
        ConfigOutline config = ConfigOutline.load(option.file());
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Path target = Files.isDirectory(out)
                ? out.resolve("rota-" + config.name() + "-" + Directories.timestamp(now) + ".tar")
                : out;
        Path directory = target.toAbsolutePath().resolveSibling("");
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(target.toString(), null, "already exists and is never overwritten");
        }
        if (!Files.isDirectory(directory)) {
            throw new IllegalArgumentException(directory + " is not a directory; create it first");
        }
        // Temporary files have mode 0600.
        Path partial = Files.createTempFile(directory, ".rota-backup", ".partial");
        try {
            write(config, now, partial);
            Backup backup = Backup.verify(partial);
            Directories.publish(partial, target);
            return BackupReport.print(backup, target, spec.commandLine()).code();
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private void write(ConfigOutline config, Instant now, Path file) throws IOException, JournalException {
        Path path = DataLayout.journal(config.data());
        try (JournalCopy journal = JournalCopy.of(path, config.name())) {
            if (journal.superseded()) {
                throw new IOException(
                        path + " is superseded by a restore or recovery; back up one of the current coordinators");
            }
            Roster roster = journal.roster(journal.committed());
            // The commit index is not synced, and the only voter commits whatever it has written.
            boolean alone = roster.voters().keySet().equals(Set.of(config.name()));
            long index = alone ? journal.last() : journal.committed();
            if (index == 0) {
                throw new IOException(path + " is empty; this coordinator has not joined a cluster yet");
            }
            PosixFileAttributes owner = Files.readAttributes(path, PosixFileAttributes.class);
            BackupManifest manifest = new BackupManifest(
                    BackupManifest.FORMAT,
                    ProgramVersion.text(),
                    now.toString(),
                    config.name(),
                    roster.cluster(),
                    journal.term(),
                    index,
                    owner.owner().getName(),
                    owner.group().getName(),
                    !noArtifacts);
            BackupWriter.write(file, config, manifest, JournalReplay.upTo(journal, index));
        }
    }
}
