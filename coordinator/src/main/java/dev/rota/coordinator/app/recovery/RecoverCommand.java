package dev.rota.coordinator.app.recovery;

import dev.rota.coordinator.app.common.ConfigOption;
import dev.rota.coordinator.app.common.DataLayout;
import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.app.common.Ownership;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.journal.storage.DiskFiles;
import dev.rota.coordinator.journal.storage.Generation;
import dev.rota.coordinator.journal.storage.JournalCopy;
import dev.rota.coordinator.journal.storage.JournalDirectory;
import dev.rota.coordinator.journal.storage.Roster;
import dev.rota.coordinator.port.JournalException;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rota-coordinator recover}: makes a stopped survivor the only voter. */
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        description = "Make this stopped coordinator the only voter, after a majority is lost for good.")
public final class RecoverCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption option;

    @Option(names = "--dry-run", description = "Only show the voters and the last record, to compare survivors.")
    private boolean dryRun;

    @Mixin
    private KeptOperators operators;

    @Mixin
    private PeerCheck peers;

    @Spec
    private CommandSpec spec;

    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    RecoverCommand() {}

    @Override
    public Integer call() throws IOException, JournalException {
        ConfigOutline config = ConfigOutline.load(option.file());
        Path path = DataLayout.journal(config.data());
        JournalCopy.requireJournal(path);
        try (JournalDirectory locked = JournalDirectory.open(path)) {
            try (JournalCopy journal = JournalCopy.of(locked.path(), config.name())) {
                recover(config, path, journal);
            } finally {
                restoreOwner(path);
            }
        }
        return ExitCode.OK.code();
    }

    private void recover(ConfigOutline config, Path path, JournalCopy journal) throws IOException, JournalException {
        if (journal.last() == 0) {
            throw new IOException(path + " is empty; recover another coordinator, or restore a backup");
        }
        // A record that is not known to be committed here may have been acknowledged by the lost leader.
        JournalState latest = JournalReplay.upTo(journal, journal.last());
        Roster roster = journal.roster(journal.last());
        PrintWriter out = spec.commandLine().getOut();
        out.println("Coordinator " + config.name() + " has records up to term " + journal.lastTerm() + ", index "
                + journal.last() + ". Voters: "
                + String.join(", ", roster.voters().keySet()) + ".");
        if (journal.superseded()) {
            out.println(
                    "Its journal is superseded by an earlier restore or recovery, and lacks all changes since then.");
        } else if (roster.voters().keySet().equals(Set.of(config.name()))
                && roster.equals(journal.roster(journal.committed()))) {
            out.println("It is already the only voter; nothing was changed. Start it.");
            return;
        }
        if (dryRun) {
            out.println("Nothing was changed. Recover the survivor with the highest term, then the highest index.");
            return;
        }
        peers.requireStopped(config);
        Instant now = Instant.now();
        JournalState state = RecoveryHold.apply(
                latest, "recover", config.name(), "recovered from a lost majority", operators.names(), now);
        Generation generation = Generation.after(roster.cluster(), journal.term(), journal.last(), now);
        Path copy = config.data().resolve("journal.before-" + generation.number());
        keep(path, copy);
        out.println("Copied the journal to " + copy + ".");
        generation.start(new DiskFiles(path), config.name(), state.snapshot(), path.toString());
        out.println(config.name() + " is now the only voter, at term " + generation.number()
                + ". The former coordinators cannot rejoin with their journals.");
        NextSteps.print(out, config, state.state(), "Changes that had not reached " + config.name());
    }

    private static void keep(Path journal, Path copy) throws IOException {
        Path staged = Directories.staging(copy.resolveSibling(".journal.partial"));
        for (Path file : Directories.list(journal)) {
            // Closing the lock file would release the lock.
            if (!file.endsWith("lock") && Files.isRegularFile(file)) {
                DurableFiles.sync(Files.copy(file, staged.resolve(journal.relativize(file))));
            }
        }
        Ownership.inherit(staged);
        Directories.publish(staged, copy);
    }

    /** Also runs when nothing was changed, because an interrupted recovery may have left files of root. */
    private static void restoreOwner(Path journal) throws IOException {
        for (Path file : Directories.list(journal)) {
            Ownership.inherit(file);
        }
    }
}
