package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.exec.FileSystemSync;
import dev.rota.agent.file.FileModes;
import dev.rota.agent.file.FileTrees;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.contract.version.Version;
import dev.rota.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Prepares a release so that installing it, and rolling it back, need no network. Changes no installed package. */
final class PackageStaging {
    /** Marks a tree that a later stage may replace. */
    private static final String MARKER = ".rota-staged";

    private final String product;
    private final Version release;
    private final PackageManager manager;
    private final PackageStore store;
    private final ActionTask task;

    PackageStaging(String product, Version release, PackageManager manager, PackageStore store, ActionTask task) {
        this.product = product;
        this.release = release;
        this.manager = manager;
        this.store = store;
        this.task = task;
    }

    /** Stages the step's fetched artifact, or without one the packages that were secured earlier. */
    void stage() throws ActionFailure, IOException, InterruptedException {
        Optional<ArtifactRef> artifact = task.context().artifact();
        String version = manager.installed(product).version();
        Version current = PackageManager.release(version)
                .orElseThrow(() -> new ActionFailure(
                        StepCode.UNEXPECTED_OUTPUT,
                        "cannot read a release number from version " + version + " of package " + product));
        if (artifact.isEmpty() && current.equals(release) && !store.interrupted()) {
            keepInstalled();
            return;
        }
        PackageResolver resolver = new PackageResolver(product, release, manager, store, task);
        if (artifact.isPresent()) {
            resolver.request(artifact.get());
        }
        PackageSet known = artifact.isEmpty()
                ? store.require(release)
                : store.set(release).orElse(new PackageSet(release, "", List.of()));
        String digest = artifact.map(ArtifactRef::sha256).orElse(known.artifact());
        if (resolver.isCoveredBy(known)
                && (store.interrupted() || known.isInstalled(manager.installed(known.names())))) {
            // The installation is done or has begun: the resolution that it started from still applies.
            store.save(resolver.relabel(known, digest));
            store.require(release);
            return;
        }
        PackageLocks.await(PackageLocks.FILES, task.deadline(), task.output());
        boolean secured = artifact.isEmpty() || release.compareTo(current) < 0;
        PackageResolver.Resolution resolution =
                resolver.resolve(new PackageSet(release, digest, secured ? known.entries() : List.of()));
        RollbackPackages.requireComplete(manager.installed(resolution.set().names()));
        // Rota never rolls itself back, and its installed package is rarely in a repository. A rehearsal installs
        // nothing.
        boolean mayRollBack = !task.context().recipe().name().equals(Recipes.ROTA)
                && !task.context().values().asMap().containsKey(Values.REHEARSAL_DIR);
        if (!current.equals(release) && mayRollBack) {
            secure(current, resolution);
        }
        store.save(resolution.set());
        resolution
                .transaction()
                .installs()
                .forEach((name, to) -> task.output().accept("will install " + name + " " + to + "\n"));
        resolution.transaction().removals().forEach(name -> task.output().accept("will remove " + name + "\n"));
    }

    /** Stages the installed packages, as for a restart. No package changes, so an unavailable one is not an error. */
    void keepInstalled() throws IOException, InterruptedException {
        try {
            new RollbackPackages(product, manager, store, task.context()).secure(release, List.of(), product::equals);
        } catch (ActionFailure e) {
            task.output().accept(e.message() + "\n");
        }
    }

    private void secure(Version current, PackageResolver.Resolution resolution)
            throws ActionFailure, IOException, InterruptedException {
        List<String> changing = Stream.concat(
                        resolution.set().absent().stream(), resolution.transaction().names().stream())
                .distinct()
                .toList();
        try {
            new RollbackPackages(product, manager, store, task.context())
                    .secure(current, changing, resolution.set()::owns);
        } catch (ActionFailure e) {
            if (!store.obstacleReported()) {
                throw e;
            }
            store.remove(current);
            task.output().accept("rollback to " + current + " is impossible: " + e.message() + "\n");
        }
    }

    /** Extracts the staged packages into a root tree that appears all at once. */
    void extract(Path to) throws ActionFailure, IOException, InterruptedException {
        if (FileTrees.exists(to)
                && !Files.exists(to.resolve(MARKER))
                && !(Files.isDirectory(to) && FileTrees.entriesIfAny(to).isEmpty())) {
            throw new ActionFailure(StepCode.BAD_PATH, to + " exists and was not staged by Rota; move it away first");
        }
        DurableFiles.directories(to.resolveSibling(".").normalize(), FileModes.permissions(0755));
        FileTrees.sweep(to);
        Path fresh = FileTrees.beside(to);
        try {
            DurableFiles.directory(fresh);
            manager.extract(
                    store.set(release).map(PackageSet::present).orElse(List.of()).stream()
                            .map(e -> store.path(e.file()))
                            .toList(),
                    fresh);
            task.context().space(fresh).require(0);
            Files.writeString(fresh.resolve(MARKER), release + "\n");
            FileSystemSync.sync(fresh);
            FileTrees.replace(fresh, to);
        } finally {
            FileTrees.delete(fresh);
        }
    }
}
