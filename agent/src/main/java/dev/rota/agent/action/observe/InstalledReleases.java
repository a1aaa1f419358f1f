package dev.rota.agent.action.observe;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.packages.PackageAction;
import dev.rota.agent.action.packages.PackageManager;
import dev.rota.agent.action.packages.PackageSet;
import dev.rota.agent.action.packages.PackageStore;
import dev.rota.agent.action.packages.RollbackPackages;
import dev.rota.agent.action.release.ReleaseLinks;
import dev.rota.agent.action.release.UnpackAction;
import dev.rota.agent.file.DiskFullException;
import dev.rota.contract.action.Work;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reports which artifact is installed on this node, and which releases the node can roll back to. */
public final class InstalledReleases {
    private static final Duration LIMIT = Duration.ofSeconds(7);

    private final StepContext context;
    private final ComposeReleases images;

    public InstalledReleases(StepContext context) {
        this.context = context;
        this.images = new ComposeReleases(context);
    }

    /** The digest of the installed artifact; empty if Rota did not install it, or the package database no longer matches it. */
    public String artifact() throws IOException, InterruptedException {
        if (context.isComposeService()) {
            return images.artifact();
        }
        Optional<String> name = packageName();
        if (name.isEmpty()) {
            return UnpackAction.marker(Path.of(context.values()
                            .text(context.recipe().installation().installed())))
                    .orElse("");
        }
        try {
            List<PackageSet> sets = new PackageStore(context, name.get()).sets();
            if (sets.isEmpty()) {
                return "";
            }
            Map<String, PackageManager.Installed> installed = PackageManager.owning(
                            name.get(), Deadline.in(LIMIT, context.clock()))
                    .installed(sets.stream()
                            .flatMap(set -> set.names().stream())
                            .distinct()
                            .toList());
            return sets.stream()
                    .filter(set -> set.isInstalled(installed))
                    .map(PackageSet::artifact)
                    .findFirst()
                    .orElse("");
        } catch (ActionFailure e) {
            throw new IOException(e.message(), e);
        }
    }

    /**
     * Why the installed package cannot be secured for a rollback; empty if it can, or if no package action applies. The answer is
     * recorded: {@code stage} continues without the old packages only after an obstacle has been reported.
     */
    public String rollbackObstacle() throws IOException, InterruptedException {
        Optional<String> name = packageName();
        if (name.isEmpty()) {
            return "";
        }
        try {
            PackageAction.requireRoot();
            PackageStore store = new PackageStore(context, name.get());
            String obstacle = obstacle(name.get(), store);
            store.recordObstacle(obstacle);
            return obstacle;
        } catch (ActionFailure e) {
            return e.message();
        }
    }

    private String obstacle(String name, PackageStore store) throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(LIMIT, context.clock());
        try {
            PackageManager manager = PackageManager.owning(name, deadline);
            new RollbackPackages(name, manager, store, context).requireSecurable();
            String installed = manager.installed(name).version();
            Optional<Version> running = running(deadline);
            return running.isPresent()
                            && !running.equals(PackageManager.release(installed))
                            && store.set(running.get()).isEmpty()
                    ? running.get() + " is running, but package " + name + " has already been replaced by " + installed
                    : "";
        } catch (ActionFailure | DiskFullException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private Optional<Version> running(Deadline deadline) throws InterruptedException {
        try {
            return Version.tryParse(new ProductQueries(context).version(deadline));
        } catch (ActionFailure stopped) {
            return Optional.empty();
        }
    }

    /** The releases that can be installed without an artifact, lowest first: intact package sets, images, or directories to link to. */
    public List<String> rollbackVersions() throws IOException, InterruptedException {
        return available().stream().sorted().map(Version::text).toList();
    }

    private Set<Version> available() throws IOException, InterruptedException {
        if (context.isComposeService()) {
            return images.available();
        }
        Optional<String> name = packageName();
        return name.isPresent()
                ? packageSets(name.get())
                : ReleaseLinks.of(context).available();
    }

    private Set<Version> packageSets(String name) throws IOException {
        try {
            PackageStore store = new PackageStore(context, name);
            Set<Version> releases = new TreeSet<>();
            for (PackageSet set : store.sets()) {
                if (store.damaged(set).isEmpty()) {
                    releases.add(set.release());
                }
            }
            return releases;
        } catch (ActionFailure e) {
            throw new IOException(e.message(), e);
        }
    }

    /** Records a linked release that Rota did not unpack, so that a rollback can return to it. */
    public void adopt() throws IOException, InterruptedException {
        ReleaseLinks links = ReleaseLinks.of(context);
        if (!links.isEmpty()) {
            links.adopt(running(Deadline.in(LIMIT, context.clock())));
        }
    }

    /** The release on disk, according to the package database or the recipe's links; empty if that is not certain. */
    public Optional<Version> installedVersion() throws IOException, InterruptedException {
        if (context.isComposeService()) {
            return images.installed();
        }
        Optional<String> name = packageName();
        if (name.isEmpty()) {
            return ReleaseLinks.of(context).installed();
        }
        try {
            PackageManager.Installed found = PackageManager.owning(name.get(), Deadline.in(LIMIT, context.clock()))
                    .installed(name.get());
            return found.complete() ? PackageManager.release(found.version()) : Optional.empty();
        } catch (ActionFailure unknown) {
            return Optional.empty();
        }
    }

    Optional<String> packageName() {
        return applicable(Work.Packages.class)
                .map(work -> context.values().text(work.name()))
                .findFirst();
    }

    private <W extends Work> Stream<W> applicable(Class<W> kind) {
        return context.recipe().phases().values().stream()
                .flatMap(phase -> phase.actions().stream())
                .filter(action -> kind.isInstance(action.work())
                        && action.appliesTo(context.values().asMap()))
                .map(action -> kind.cast(action.work()));
    }
}
