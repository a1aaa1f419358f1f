package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.Action;
import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionResult;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.JobCommandRunner;
import dev.rota.agent.action.release.FetchAction;
import dev.rota.agent.exec.RunAs;
import dev.rota.contract.action.Work;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.template.Values;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The {@code package} action. After an agent restart, an installation is resumed; staging and cleaning are repeated. */
public final class PackageAction implements Action<Work.Packages> {
    private final FetchAction fetch;

    public PackageAction(FetchAction fetch) {
        this.fetch = fetch;
    }

    @Override
    public ActionResult perform(Work.Packages work, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        PackageStore store = new PackageStore(task.context(), work.name());
        requireRoot();
        PackageManager manager = PackageManager.owning(work.name(), task.deadline());
        Version release = version(task, Values.RELEASE_VERSION)
                .orElseThrow(() -> new ActionFailure(
                        StepCode.MISSING_VALUE, "the package action needs a version in ${release.version}"));
        return switch (work.operation()) {
            case STAGE -> stage(work, release, manager, store, task);
            case INSTALL -> install(work, release, manager, store, task);
            case CLEAN -> clean(work, release, store, task);
        };
    }

    @Override
    public List<String> preview(Work.Packages work) {
        return work.to().map(to -> List.of(work.describe(), "extract to " + to)).orElse(List.of(work.describe()));
    }

    public static void requireRoot() throws ActionFailure {
        if (!RunAs.agentIsRoot()) {
            throw new ActionFailure(StepCode.NOT_STARTED, "the agent must run as root to install packages");
        }
    }

    private ActionResult stage(
            Work.Packages work, Version release, PackageManager manager, PackageStore store, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        PackageStaging staging = new PackageStaging(work.name(), release, manager, store, task);
        try {
            if (isRestart(release, task) && isInstalled(work, release, manager, store)) {
                staging.keepInstalled();
            } else {
                if (task.context().artifact().isPresent()) {
                    var unused = fetch.perform(new Work.Fetch(), task);
                }
                staging.stage();
            }
            if (work.to().isPresent()) {
                staging.extract(Path.of(work.to().get()));
            }
        } finally {
            store.discardUnused();
        }
        return ActionResult.at(task.context().clock().instant());
    }

    private static ActionResult install(
            Work.Packages work, Version release, PackageManager manager, PackageStore store, ActionTask task)
            throws ActionFailure, IOException, InterruptedException {
        Optional<PackageSet> set = store.set(release);
        if (!PackageInstallation.hasStarted(task)
                && isInstalled(work, release, manager, store)
                && (set.isEmpty()
                        || isRestart(release, task)
                        || set.get().isInstalled(manager.installed(set.get().names())))) {
            return ActionResult.at(task.context().clock().instant());
        }
        return new PackageInstallation(store.require(release), manager, store).run(task);
    }

    private static ActionResult clean(Work.Packages work, Version release, PackageStore store, ActionTask task)
            throws IOException {
        Set<Version> kept = new HashSet<>(List.of(release));
        version(task, Values.RELEASE_PREVIOUS).ifPresent(kept::add);
        for (PackageSet set : store.sets()) {
            if (kept.size() < work.keep()) {
                kept.add(set.release());
            } else if (!kept.contains(set.release())) {
                store.remove(set.release());
            }
        }
        store.discardUnused();
        return ActionResult.at(task.context().clock().instant());
    }

    private static boolean isInstalled(Work.Packages work, Version release, PackageManager manager, PackageStore store)
            throws ActionFailure, IOException, InterruptedException {
        PackageManager.Installed installed = manager.installed(work.name());
        return !store.interrupted()
                && installed.complete()
                && PackageManager.release(installed.version()).equals(Optional.of(release));
    }

    private static boolean isRestart(Version release, ActionTask task) {
        return version(task, Values.RELEASE_PREVIOUS).equals(Optional.of(release));
    }

    private static Optional<Version> version(ActionTask task, String value) {
        return Version.tryParse(task.context().values().asMap().getOrDefault(value, ""));
    }

    @Override
    public boolean leavesTraces() {
        return true;
    }

    @Override
    public boolean canResume(Work.Packages work, ActionTask task, boolean sameBoot) throws IOException {
        return JobCommandRunner.canResume(task, sameBoot);
    }
}
