package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.ActionTask;
import dev.rota.agent.action.api.ArtifactRef;
import dev.rota.agent.action.release.FetchedArtifact;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Determines which packages a release needs on this node, and stores their files. An instance is used for one release. */
final class PackageResolver {
    private final String product;
    private final Version release;
    private final PackageManager manager;
    private final PackageStore store;
    private final ActionTask task;
    /** The versions that the release requires, by package. */
    private final Map<String, String> requested = new LinkedHashMap<>();
    /** The stored files, by package. */
    private final Map<String, String> files = new HashMap<>();

    private boolean refreshed;
    private Optional<String> refreshFailure = Optional.empty();

    PackageResolver(String product, Version release, PackageManager manager, PackageStore store, ActionTask task) {
        this.product = product;
        this.release = release;
        this.manager = manager;
        this.store = store;
        this.task = task;
    }

    /** The packages of a release, and what installing them changes now. */
    record Resolution(PackageSet set, PackageManager.Transaction transaction) {}

    /** Reads the packages that the fetched artifact requires, and checks that it is this release. */
    void request(ArtifactRef artifact) throws ActionFailure, IOException, InterruptedException {
        FetchedArtifact.Packages packages = new FetchedArtifact(artifact, task.context()).packages(store.scratch());
        requestFiles(packages.files());
        for (Map.Entry<String, String> wanted : packages.versions().entrySet()) {
            requested.put(wanted.getKey(), exactVersion(wanted.getKey(), wanted.getValue()));
        }
        String version = requested.get(product);
        if (version == null) {
            throw new ActionFailure(
                    StepCode.BAD_ARCHIVE,
                    "release " + release + " has no package " + product + ", only "
                            + String.join(", ", requested.keySet()));
        }
        if (!PackageManager.release(version).equals(Optional.of(release))) {
            throw new ActionFailure(
                    StepCode.BAD_ARCHIVE,
                    "the release was added as " + release + ", but its package " + product + " has version " + version);
        }
    }

    /** A release of Rota can have both .deb and .rpm files. */
    private void requestFiles(List<Path> all) throws ActionFailure, IOException, InterruptedException {
        List<Path> paths = new ArrayList<>();
        for (Path path : all) {
            if (FetchedArtifact.format(path) == manager.format()) {
                paths.add(path);
            }
        }
        if (paths.isEmpty() && !all.isEmpty()) {
            throw new ActionFailure(
                    StepCode.BAD_ARCHIVE,
                    all.get(0).getFileName() + " is "
                            + FetchedArtifact.format(all.get(0)).description() + ", but " + product
                            + " is installed as " + manager.format().description());
        }
        List<PackageManager.PackageFile> offered = manager.inspect(paths);
        for (PackageManager.PackageFile file : offered) {
            if (!file.name().contains(":")) {
                String stored = store.add(file.path());
                if (!files.getOrDefault(file.name(), stored).equals(stored)) {
                    throw new ActionFailure(
                            StepCode.BAD_ARCHIVE, "the release has more than one file of package " + file.name());
                }
                files.put(file.name(), stored);
                requested.put(file.name(), file.version());
            }
        }
        for (PackageManager.PackageFile file : offered) {
            if (!requested.containsKey(file.name().replaceFirst(":.*", ""))) {
                throw new ActionFailure(
                        StepCode.NO_ARTIFACT,
                        "the release has " + file.name() + ", but not that package for this node's architecture "
                                + FetchedArtifact.architecture());
            }
        }
    }

    /** A version without a package revision stands for the revision that was staged before, or else the newest one. */
    private String exactVersion(String name, String wanted) throws ActionFailure, IOException, InterruptedException {
        Optional<Version> plain =
                Version.tryParse(wanted).filter(version -> version.text().equals(wanted));
        Predicate<String> fits = version -> version.equals(wanted)
                || wanted.equals("0:" + version)
                || version.endsWith(":" + wanted)
                || (plain.isPresent() && plain.equals(PackageManager.release(version)));
        for (PackageSet.Entry entry :
                store.set(release).map(PackageSet::present).orElse(List.of())) {
            if (entry.name().equals(name) && fits.test(entry.version())) {
                return entry.version();
            }
        }
        refresh();
        List<String> available = manager.available(name);
        return available.stream()
                .filter(fits)
                .findFirst()
                .orElseThrow(() -> withRefreshFailure(new ActionFailure(
                        StepCode.NO_ARTIFACT,
                        "this node's repositories do not offer " + name + "=" + wanted + "; they offer "
                                + (available.isEmpty() ? "no version of it" : String.join(", ", available)))));
    }

    /** Whether a set already has every requested version. */
    boolean isCoveredBy(PackageSet set) {
        return set.present().stream()
                        .filter(e -> e.version().equals(requested.get(e.name())))
                        .count()
                == requested.size();
    }

    /** The set with the requested files in place of its own. */
    PackageSet relabel(PackageSet set, String artifact) {
        return new PackageSet(
                release,
                artifact,
                set.entries().stream()
                        .map(e -> new PackageSet.Entry(
                                e.name(), e.version(), files.getOrDefault(e.name(), e.file()), e.own(), e.automatic()))
                        .toList());
    }

    /** Resolves the request on top of a base, which holds the secured packages in a rollback and is otherwise empty. */
    Resolution resolve(PackageSet base) throws ActionFailure, IOException, InterruptedException {
        Map<String, String> versions = new LinkedHashMap<>();
        base.present().forEach(e -> versions.put(e.name(), e.version()));
        versions.putAll(requested);
        PackageManager.Transaction transaction = simulate(versions);
        versions.putAll(transaction.installs());
        download(versions, transaction);

        Set<String> order = new LinkedHashSet<>(base.names());
        order.addAll(transaction.names());
        order.addAll(versions.keySet());
        Map<String, PackageManager.Installed> installed = manager.installed(order);
        Set<String> automatic = new HashSet<>(manager.automatic(installed.keySet()));
        order.stream()
                .filter(name -> !installed.containsKey(name)
                        && !requested.containsKey(name)
                        && !base.names().contains(name))
                .forEach(automatic::add);
        base.present().stream().filter(PackageSet.Entry::automatic).forEach(e -> automatic.add(e.name()));
        List<String> replaced = transaction.removals().isEmpty() ? List.of() : replaced();
        List<PackageSet.Entry> entries = new ArrayList<>();
        for (String name : order) {
            boolean own = requested.containsKey(name) || base.owns(name);
            String version = versions.get(name);
            if (version != null) {
                entries.add(new PackageSet.Entry(name, version, file(name), own, automatic.contains(name)));
            } else if (replaced.contains(name) || base.absent().contains(name)) {
                entries.add(PackageSet.Entry.absent(name, own));
            }
        }
        PackageSet set = new PackageSet(release, base.artifact(), entries);
        set.requirePermitted(transaction, installed);
        return new Resolution(set, transaction);
    }

    /** Contacts the repositories only if the local files are insufficient. */
    private PackageManager.Transaction simulate(Map<String, String> versions)
            throws ActionFailure, IOException, InterruptedException {
        List<String> specs = specs(versions);
        if (files.keySet().containsAll(versions.keySet())) {
            try {
                PackageManager.Transaction offline = manager.resolveOffline(specs);
                if (offline.removals().isEmpty() || requested.isEmpty()) {
                    return offline;
                }
            } catch (ActionFailure unmet) {
                task.output().accept("looking for dependencies in the repositories\n");
            }
        }
        refresh();
        try {
            return manager.resolve(specs);
        } catch (ActionFailure e) {
            throw withRefreshFailure(e);
        }
    }

    private void download(Map<String, String> versions, PackageManager.Transaction transaction)
            throws ActionFailure, IOException, InterruptedException {
        List<String> specs = specs(transaction.installs());
        List<PackageManager.PackageFile> found = new ArrayList<>();
        if (!files.keySet().containsAll(transaction.installs().keySet())) {
            found.addAll(manager.download(specs, store.scratch()));
        }
        Map<String, String> unchanged = new TreeMap<>(versions);
        unchanged
                .keySet()
                .removeIf(name ->
                        files.containsKey(name) || transaction.installs().containsKey(name));
        found.addAll(manager.secure(specs(unchanged), store.scratch()));
        for (PackageManager.PackageFile file : found) {
            if (file.version().equals(versions.get(file.name()))) {
                files.putIfAbsent(file.name(), store.add(file.path()));
            }
        }
    }

    /** Names each package by its stored file where there is one. */
    private List<String> specs(Map<String, String> versions) throws IOException {
        List<String> specs = new ArrayList<>();
        for (Map.Entry<String, String> wanted : versions.entrySet()) {
            String name = wanted.getKey();
            if (!files.containsKey(name)) {
                store.find(name, wanted.getValue()).ifPresent(file -> files.put(name, file));
            }
            String file = files.get(name);
            specs.add(
                    file == null
                            ? name + "=" + wanted.getValue()
                            : store.path(file).toString());
        }
        return specs;
    }

    private List<String> replaced() throws ActionFailure, IOException, InterruptedException {
        return manager.inspect(files.values().stream().map(store::path).toList()).stream()
                .flatMap(file -> file.replaces().stream())
                .toList();
    }

    private String file(String name) throws ActionFailure {
        return Optional.ofNullable(files.get(name))
                .orElseThrow(() ->
                        new ActionFailure(StepCode.NO_ARTIFACT, "the package manager downloaded no file of " + name));
    }

    /** Tolerates a failing repository as long as the others have the requested versions. */
    private void refresh() throws IOException, InterruptedException {
        if (!refreshed) {
            refreshed = true;
            try {
                manager.refresh();
            } catch (ActionFailure e) {
                refreshFailure = Optional.of(e.message());
                task.output().accept("warning: " + e.message() + "; using the existing lists\n");
            }
        }
    }

    /** A package that seems to be missing may be in the repository that failed. */
    private ActionFailure withRefreshFailure(ActionFailure e) {
        return refreshFailure
                .map(cause ->
                        new ActionFailure(e.code(), cause + "; with the existing lists: " + e.message(), e.output()))
                .orElse(e);
    }
}
