package dev.rota.agent.host;

import com.google.common.collect.Iterables;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.FailureLine;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.ProjectSetup;
import dev.rota.agent.action.packages.PackageManager;
import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.Settings;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.agent.copy.HostCommands;
import dev.rota.agent.copy.NodeSetup;
import dev.rota.agent.copy.SetupList.Item;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.agent.exec.RunAs;
import dev.rota.agent.file.FileTrees;
import dev.rota.agent.host.RestoreRecord.Mark;
import dev.rota.agent.job.ContextFactory;
import dev.rota.agent.wiring.Wiring;
import dev.rota.contract.action.Work;
import dev.rota.contract.version.Version;
import dev.rota.file.DurableFiles;
import dev.rota.internal.restic.Snapshot;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Makes this host ready for a node's data: its users, packages, release, files and services. Every part can be repeated. */
record HostPreparation(SetupCopies repository, SetupCopy copy, PrintWriter out) {
    private static final Duration LIMIT = Duration.ofHours(2);
    private static final Path REPLACED = RestoreRecord.DIRECTORY.resolve(".replaced");

    RestoreRecord record() {
        return new RestoreRecord(copy.node());
    }

    /** The packages that this host lacks, or has in another release. */
    List<String> missingPackages() throws ActionFailure, IOException, InterruptedException {
        List<String> specs = copy.list().get(Item.PACKAGE);
        Map<String, PackageManager.Installed> installed =
                packages().installed(specs.stream().map(HostPreparation::name).toList());
        return specs.stream()
                .filter(spec -> spec.contains("=") || specs.stream().noneMatch(other -> other.startsWith(spec + "=")))
                .filter(spec -> Optional.ofNullable(installed.get(name(spec)))
                        .filter(found -> found.complete()
                                && (!spec.contains("=")
                                        || release(spec).equals(PackageManager.release(found.version()))))
                        .isEmpty())
                .toList();
    }

    private static String name(String spec) {
        return spec.replaceFirst("=.*", "");
    }

    private static Optional<Version> release(String spec) {
        return PackageManager.release(spec.substring(spec.indexOf('=') + 1));
    }

    /** Notes what the host has before anything is written to it. */
    void begin() throws IOException {
        if (record().has(Mark.BEGUN)) {
            return;
        }
        for (Path directory :
                Iterables.concat(copy.list().paths(Item.DATA), copy.list().paths(Item.VOLUME))) {
            if (hasFiles(directory)) {
                record().set(Mark.SURVIVED, directory + " is not empty");
            }
        }
        boolean hasRelease = false;
        for (Path directory : copy.list().paths(Item.RELEASE)) {
            hasRelease |= hasFiles(directory);
        }
        if (!hasRelease && !copy.list().paths(Item.RELEASE).isEmpty()) {
            record().set(Mark.NEEDS_RELEASE, "");
        }
        record().set(Mark.BEGUN, copy.snapshot().id());
    }

    /** The files of the setup do not count, nor do the directories of a new mount point, or the paths that are no part of a release. */
    private boolean hasFiles(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.find(
                directory, Integer.MAX_VALUE, (file, found) -> found.isRegularFile(), FileVisitOption.FOLLOW_LINKS)) {
            return files.anyMatch(file -> Files.notExists(NodeSetup.below(copy.tree(), file))
                    && copy.list().excluded().stream()
                            .filter(path -> !directory.startsWith(path))
                            .noneMatch(file::startsWith));
        }
    }

    /** Returns the agent's settings. */
    Settings prepare(Path scratch) throws ActionFailure, IOException, InterruptedException {
        if (!record().has(Mark.FILES)) {
            HostUsers.create(copy.list());
            installPackages();
            HostUsers.addToGroups(copy.list());
            HostUsers.adapt(copy.list(), copy.tree());
            HostUsers.ownHomes(copy.list(), copy.tree());
            restoreRelease(scratch.resolve("release"));
            restoreFiles(true);
            removeDisabledLinks();
            reloadUnits();
            record().set(Mark.FILES, "");
        }
        Settings settings = SettingsLoader.load(copy.agent(), new HostChecks(Clock.systemUTC()));
        if (!record().has(Mark.PREPARED)) {
            runRecipe(settings, scratch.resolve("backup"));
            enableUnits(record().has(Mark.SURVIVED));
            record().set(Mark.PREPARED, "");
        }
        return settings;
    }

    private void installPackages() throws ActionFailure, IOException, InterruptedException {
        List<String> specs = new ArrayList<>();
        for (String spec : missingPackages()) {
            if (spec.contains("=")) {
                // The distribution may have replaced that revision of the release.
                Optional<String> version = release(spec).map(packages().releases(name(spec))::get);
                specs.add(name(spec) + "="
                        + version.orElseThrow(() -> new IOException("this host's package sources do not have " + spec
                                + "; add its source, or install that package, then repeat this command")));
            } else {
                specs.add(spec);
            }
        }
        if (!specs.isEmpty()) {
            out.println(copy.node() + ": installing " + String.join(" ", specs));
            packages().provide(specs);
        }
    }

    private void restoreRelease(Path scratch) throws IOException, InterruptedException {
        Optional<Snapshot> release = repository.release(copy).filter(any -> record().has(Mark.NEEDS_RELEASE));
        if (release.isPresent()) {
            out.println(copy.node() + ": restoring release " + copy.backup().getVersion());
            repository.fetchWhole(release.get(), scratch);
            HostUsers.adapt(copy.list(), scratch);
            var unused = NodeSetup.restore(scratch, Path.of("/"), (file, existing) -> false);
        }
    }

    /**
     * Restores the setup's files, and pulls the images that they name. A package's untouched file gives way, and an edited one stays.
     *
     * @param replacesUnknown whether a file gives way of which no package has a digest, such as a generated key
     */
    NodeSetup.Outcome restoreFiles(boolean replacesUnknown) throws IOException, InterruptedException {
        NodeSetup.Outcome outcome = NodeSetup.restore(copy.tree(), Path.of("/"), (file, existing) -> {
            Optional<Boolean> untouched = isUntouched(existing);
            boolean replaces = !SetupCopy.isRotas(existing) && untouched.orElse(replacesUnknown);
            if (replaces && untouched.isEmpty()) {
                Path saved = NodeSetup.below(REPLACED, existing);
                DurableFiles.directories(saved.resolveSibling(""));
                Files.copy(existing, saved, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
                out.println("  replaced " + existing + "; it is kept as " + saved);
            }
            return replaces;
        });
        out.println(copy.node() + ": restored " + outcome.present().size() + " files from " + copy.described());
        outcome.kept().forEach(file -> out.println("  kept " + file + ", which differs from the copy"));
        ProjectSetup.pullImages(outcome.present())
                .forEach(image -> out.println(
                        "  the image " + image + " came from no registry; load or build it before the restore"));
        return outcome;
    }

    private static Optional<Boolean> isUntouched(Path file) throws IOException {
        try {
            return packages().isUntouched(file);
        } catch (ActionFailure e) {
            throw new IOException(e.message(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** A web server's package enables its default site with a link, which the lost host may not have had. */
    private void removeDisabledLinks() throws IOException {
        for (Path directory : copy.list().paths(Item.FILE)) {
            if (Files.isDirectory(NodeSetup.below(copy.tree(), directory))) {
                FileTrees.visit(directory, (file, found) -> {
                    if (found.isSymbolicLink()
                            && Files.notExists(NodeSetup.below(copy.tree(), file), LinkOption.NOFOLLOW_LINKS)) {
                        out.println("  removed the link " + file + " to " + Files.readSymbolicLink(file)
                                + ", which the copy lacks");
                        Files.delete(file);
                    }
                    return true;
                });
            }
        }
    }

    private void reloadUnits() throws IOException, InterruptedException {
        if (!copy.list().get(Item.UNIT).isEmpty()) {
            var unused = HostCommands.output("systemctl", "daemon-reload");
        }
    }

    /** Until the node has its data, a reboot must not start the units that the recipe has left stopped. */
    private void enableUnits(boolean hasData) throws IOException, InterruptedException {
        for (String unit : copy.list().get(Item.ENABLED)) {
            boolean runs = HostCommands.output("systemctl", "show", "--value", "-p", "ActiveState", "--", unit)
                    .strip()
                    .equals("active");
            var unused = HostCommands.output("systemctl", hasData || runs ? "enable" : "disable", "--", unit);
        }
    }

    private void runRecipe(Settings settings, Path scratch) throws IOException, InterruptedException {
        ContextFactory contexts = Wiring.offline(settings);
        contexts.writeFiles();
        StepContext context = contexts.observation();
        if (context.isComposeService()) {
            ProjectSetup.startOthers(context, false, deadline());
        }
        Optional<Work.Run> command = settings.recipe().installation().setup().prepare();
        if (command.isEmpty()) {
            return;
        }
        CommandLine line = context.commandLine((Work.Run) context.values().work(command.get()));
        Map<String, String> environment = new TreeMap<>(line.environment());
        environment.put("ROTA_UNITS", String.join(" ", copy.list().get(Item.UNIT)));
        environment.put("ROTA_SURVIVED", record().read(Mark.SURVIVED));
        if (settings.recipe().installation().setup().startRestores() && !repository.hasPeers(copy)) {
            environment.put("ROTA_COPY", repository.fetchBackup(copy, scratch).toString());
        }
        CommandRunner.Result result = CommandRunner.run(
                new CommandLine(line.argv(), environment, line.directory(), line.stdin(), RunAs.self()), LIMIT);
        if (result.exit() != 0 || result.timedOut()) {
            throw new IOException(
                    copy.node() + ": " + FailureLine.of(result.output()).orElse("the recipe cannot prepare this host")
                            + "; then repeat this command");
        }
        for (String survived : result.output()
                .lines()
                .filter(text -> text.startsWith("survived="))
                .toList()) {
            record().set(Mark.SURVIVED, survived.substring(survived.indexOf('=') + 1));
        }
    }

    /** Starts what may run only once the node has its data. */
    void finish(Settings settings) throws IOException, InterruptedException {
        StepContext context = Wiring.offline(settings).observation();
        if (context.isComposeService()) {
            ProjectSetup.startOthers(context, true, deadline());
        }
        enableUnits(true);
        record().set(Mark.DONE, "");
    }

    private static PackageManager packages() {
        return PackageManager.ofHost(deadline());
    }

    private static Deadline deadline() {
        return Deadline.in(LIMIT, Clock.systemUTC());
    }
}
