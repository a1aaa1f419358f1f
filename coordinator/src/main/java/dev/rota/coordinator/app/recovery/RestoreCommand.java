package dev.rota.coordinator.app.recovery;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.rota.contract.yaml.YamlDocument;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.journal.storage.Generation;
import dev.rota.coordinator.port.JournalException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator restore}: sets a coordinator up from a backup, as the only voter. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        description = "Set up this coordinator from a backup, as the only voter. Nothing is overwritten.")
public final class RestoreCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The coordinator's configuration file. If it does not exist, it is taken from the backup.")
    private Path configFile;

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "A file written by 'rota-coordinator backup'. With --repository: a snapshot or a coordinator's name; default: the newest backup.")
    private @Nullable String from;

    @Mixin
    private RepositoryOptions repository;

    @Mixin
    private KeptOperators operators;

    @Mixin
    private PeerCheck peers;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    RestoreCommand() {}

    @Override
    public Integer call() throws IOException, JournalException, InterruptedException {
        if (!repository.given()) {
            if (from == null) {
                throw new ParameterException(
                        spec.commandLine(), "Missing required option: '--from=FILE' or '--repository=REPOSITORY'");
            }
            return restore(Path.of(from));
        }
        // The backup may be larger than a /tmp that is in memory.
        Path directory = Files.createTempDirectory(Path.of("/var/tmp"), "rota-restore");
        try {
            return restore(repository.fetch(
                    Optional.ofNullable(from),
                    directory.resolve("snapshot"),
                    spec.commandLine().getOut()));
        } finally {
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private int restore(Path file) throws IOException, JournalException {
        Backup backup = Backup.verify(file);
        BackupManifest manifest = backup.manifest();
        ConfigOutline config = Files.notExists(configFile)
                ? ConfigOutline.of(configFile, YamlDocument.parse(backup.config(), file + ":" + BackupLayout.CONFIG))
                : ConfigOutline.load(configFile);
        config = config.with(backup.learnedMembers());
        Restoration restoration = Restoration.prepare(backup, config);
        peers.requireStopped(config);
        Instant now = Instant.now();
        JournalState state = RecoveryHold.apply(
                backup.state(),
                "restore",
                config.name(),
                "restored from a backup of " + manifest.createdAt(),
                operators.names(),
                now);
        Generation generation = Generation.after(manifest.cluster(), manifest.term(), manifest.index(), now);
        restoration.run(generation, state.snapshot());

        PrintWriter out = spec.commandLine().getOut();
        out.println("Restored coordinator " + config.name() + " to " + config.data()
                + ". It is the only voter, at term " + generation.number() + ".");
        restoration.kept().forEach(kept -> out.println("Kept " + kept + ", which differs from the backup."));
        NextSteps.print(out, config, state.state(), "Changes since " + manifest.createdAt());
        return ExitCode.OK.code();
    }
}
