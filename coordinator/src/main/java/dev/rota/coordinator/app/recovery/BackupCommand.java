package dev.rota.coordinator.app.recovery;

import dev.rota.contract.text.Digest;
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
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator backup}: writes and verifies a backup, whether or not the coordinator is running. */
@Command(
        name = "backup",
        mixinStandardHelpOptions = true,
        description =
                "Write the state, artifacts, keys and configuration to one file, or to a restic repository. The coordinator may be running.")
public final class BackupCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption option;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "A new file, or a directory in which to create rota-NAME-TIME.tar.")
    private @Nullable Path out;

    @Mixin
    private RepositoryOptions repository;

    @Option(
            names = "--keep",
            paramLabel = "N|all",
            description = "With --repository: how many of this coordinator's snapshots to keep. Default: 7.")
    private String keep = "7";

    @Option(names = "--no-artifacts", description = "Leave out the files of releases and modules. Notes are kept.")
    private boolean noArtifacts;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    BackupCommand() {}

    @Override
    public Integer call() throws IOException, JournalException, InterruptedException {
        if (out == null && !repository.given()) {
            throw new ParameterException(
                    spec.commandLine(), "Missing required option: '--out=FILE' or '--repository=REPOSITORY'");
        }
        if (!keep.matches("all|[1-9]\\d{0,3}")) {
            throw new ParameterException(
                    spec.commandLine(), "--keep '" + keep + "': expected a positive number, or all");
        }
        ConfigOutline config = ConfigOutline.load(option.file());
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String name = "rota-" + config.name() + "-" + Directories.timestamp(now) + ".tar";
        Path target = out == null ? config.data().resolve(name) : Files.isDirectory(out) ? out.resolve(name) : out;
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
            if (out != null) {
                Directories.publish(partial, target);
            }
            int code = BackupReport.print(backup, out == null ? Path.of(name) : target, spec.commandLine())
                    .code();
            if (repository.given()) {
                repository.copy(
                        backup.at(out == null ? partial : target),
                        config,
                        Digest.sha256(Roster.origin(backup.manifest().cluster()))
                                .substring(0, 16),
                        keep.equals("all") ? 0 : Integer.parseInt(keep),
                        spec.commandLine().getOut());
            }
            return code;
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
