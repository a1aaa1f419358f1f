package dev.rota.agent.action.archive;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.api.TemplateExpander;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.file.DiskSpace;
import dev.rota.contract.action.ActionSpec;
import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.template.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What the recipe's phases {@code backup} and {@code rollback.restore} say about where this node's data comes from and goes to. */
public record RestoreLayout(StepContext context) {
    private static final List<String> COMPOSE_RESTORE =
            Compose.command(List.of("restore")).command();

    private static final String OMIT = "omit=";

    /** Whether a rollback moves Compose mounts aside. */
    public boolean movesMounts() {
        return context.isComposeService()
                && restorePhase().stream()
                        .flatMap(phase -> phase.actions().stream())
                        .anyMatch(action -> mountsFrom(action.work()).isPresent());
    }

    /** Whether the step rolls a turn back within its rollout. It then has the other values of the forward hop. */
    public boolean undoesTurn() {
        return context.values().asMap().getOrDefault(Values.HOP_ID, "").endsWith(".back");
    }

    /** Whether the step's hop will back this node up, and restores nothing. */
    boolean precedesBackup() {
        Map<String, String> values = context.values().asMap();
        return !values.getOrDefault(Values.HOP_BACKUP, "").isEmpty()
                && values.getOrDefault(Values.HOP_RESTORE, "").isEmpty()
                && !undoesTurn();
    }

    /** The paths that a restore will replace, as far as they are known. It unpacks only what differs from them. */
    List<Path> replacedBy(Work.Restore restore, Path to) throws IOException {
        if (!isScratch(to)) {
            return origins().stream()
                    .map(origin -> to.resolve(origin.getFileName()))
                    .toList();
        }
        // Where the scratch directory has a link, the entry replaces that link's target instead.
        return paths(restore.against()).stream()
                .filter(path -> !Files.isSymbolicLink(to.resolve(path.getFileName())))
                .toList();
    }

    /** Whether a rollback backs the data up first, because the recipe's restore does not keep all that it replaces. */
    public boolean needsSecondBackup() {
        return restorePhase()
                .filter(phase -> !TemplateExpander.uses(phase, Values.REPLACED_DIR)
                        && !phase.actions().stream().allMatch(action -> action.work() instanceof Work.Restore))
                .isPresent();
    }

    /** Whether the Compose mounts are restored from this directory. */
    boolean holdsMounts(Path directory) {
        return movesMounts()
                && actions(restorePhase())
                        .flatMap(action -> mountsFrom(action.work()).stream())
                        .anyMatch(from -> path(from).equals(Optional.of(directory)));
    }

    private static Optional<String> mountsFrom(Work work) {
        int words = COMPOSE_RESTORE.size();
        return work instanceof Work.Run run
                        && run.command().size() > words
                        && run.command().subList(0, words).equals(COMPOSE_RESTORE)
                ? Optional.of(run.command().get(words))
                : Optional.empty();
    }

    /** Whether the recipe only unpacks into this directory, which then has no data to keep. */
    boolean isScratch(Path directory) {
        return directory.startsWith(context.places().backups())
                || holdsMounts(directory)
                || actions(restorePhase())
                        .flatMap(action -> action.work() instanceof Work.Remove remove
                                        && remove.keep() == 0
                                        && action.unless().isEmpty()
                                ? remove.paths().stream()
                                : Stream.empty())
                        .flatMap(removed -> path(removed).stream())
                        .anyMatch(directory::startsWith);
    }

    Optional<PhaseSpec> restorePhase() {
        return Optional.ofNullable(context.recipe().rollback().get(Phase.RESTORE));
    }

    Stream<ActionSpec> actions(Optional<PhaseSpec> phase) {
        return phase.stream().flatMap(spec -> spec.actions().stream()).filter(context.values()::applies);
    }

    public List<ActionSpec> backupActions() {
        return actions(context.recipe().phase(Phase.BACKUP, false)).toList();
    }

    /** The paths of all archives. */
    List<Path> origins() throws IOException {
        List<Path> all = new ArrayList<>();
        for (ActionSpec action : backupActions()) {
            if (action.work() instanceof Work.Archive archive) {
                all.addAll(origins(archive));
            }
        }
        return all.stream().distinct().toList();
    }

    /** The paths of an archive. Those that the backup itself creates need not exist. */
    List<Path> origins(Work.Archive archive) throws IOException {
        return paths(archive.paths());
    }

    private List<Path> paths(List<String> templates) throws IOException {
        List<Path> all = new ArrayList<>();
        for (String template : templates) {
            try {
                ArchiveAction.entries(
                                path(template).map(Path::toString).stream().toList())
                        .forEach(entry -> all.add(Path.of(entry)));
            } catch (NoSuchFileException notYet) {
                // The directory has no entries.
            }
        }
        return all.stream().filter(path -> path.getNameCount() > 0).distinct().toList();
    }

    /** Empty if the path is invalid or needs a value that only its own phase has. */
    Optional<Path> path(String template) {
        try {
            return Optional.of(Path.of(context.values().text(template)).normalize())
                    .filter(Path::isAbsolute);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Inspects the Compose mounts, and returns the entries of a backup that are not restored.
     *
     * @param staging gets a link for each mount, to a directory on that mount's file system; empty when a rollout is checked
     */
    List<Path> omittedMounts(Optional<Path> staging, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        return compose("targets", staging.map(Path::toString).orElse(undoesTurn() ? "continue" : "begin"), deadline)
                .lines()
                .filter(line -> line.startsWith(OMIT))
                .map(line -> Path.of(line.substring(OMIT.length())))
                .toList();
    }

    /** Fails if the mounts that a backup lists, in a file of this directory, are no longer those of the service. */
    void requireSameMounts(Path directory, Deadline deadline) throws ActionFailure, IOException, InterruptedException {
        var unused = compose("restorable", directory.toString(), deadline);
    }

    private String compose(String verb, String argument, Deadline deadline)
            throws ActionFailure, IOException, InterruptedException {
        List<String> words = new ArrayList<>(
                Compose.command(List.of(verb)).expand(context.values()).command());
        words.add(argument);
        return run(
                new CommandLine(words, context.environment(), Optional.empty(), Optional.empty(), context.user()),
                deadline);
    }

    /** The output of a script that must succeed. */
    static String run(CommandLine script, Deadline deadline) throws ActionFailure, IOException, InterruptedException {
        CommandRunner.Result result = CommandRunner.run(script, deadline.remaining());
        if (result.timedOut()) {
            throw new ActionFailure(StepCode.TIMED_OUT, "the restore's script timed out", result.output());
        }
        if (result.exit() != 0) {
            throw new ActionFailure(
                    DiskSpace.isFull(new IOException(result.output())) ? StepCode.DISK_FULL : StepCode.IO_ERROR,
                    FailureLine.of(result.output()).orElse("the restore's script exited with code " + result.exit()),
                    result.output());
        }
        return result.output();
    }
}
