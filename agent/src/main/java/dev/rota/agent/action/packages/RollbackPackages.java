package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.agent.action.api.StepContext;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.version.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Secures the installed version of every package that an installation will change. */
public final class RollbackPackages {
    private final String product;
    private final PackageManager manager;
    private final PackageStore store;
    private final StepContext context;

    public RollbackPackages(String product, PackageManager manager, PackageStore store, StepContext context) {
        this.product = product;
        this.manager = manager;
        this.store = store;
        this.context = context;
    }

    /** Fails unless the product's installed package has a source and fits on the disk. Downloads nothing. */
    public void requireSecurable() throws ActionFailure, IOException, InterruptedException {
        PackageManager.Installed installed = manager.installed(product);
        requireComplete(Map.of(product, installed));
        if (store.find(product, installed.version()).isEmpty()) {
            context.space(store.originals()).require(2 * installed.bytes());
            if (matching(manager.inspectDirectory(store.originals()), product, installed)
                    .isEmpty()) {
                try {
                    manager.requireSecurable(product + "=" + installed.version());
                } catch (ActionFailure e) {
                    throw withAdvice(e);
                }
            }
        }
    }

    static void requireComplete(Map<String, PackageManager.Installed> installed) throws ActionFailure {
        for (Map.Entry<String, PackageManager.Installed> found : installed.entrySet()) {
            if (!found.getValue().complete()) {
                throw new ActionFailure(
                        StepCode.NOT_PROVEN,
                        "package " + found.getKey()
                                + " is only partly installed; repair it with the package manager first");
            }
        }
    }

    /**
     * Saves the set of the current release.
     *
     * @param changing the packages that will change, in installation order
     * @param own whether a package is part of the product
     */
    PackageSet secure(Version current, List<String> changing, Predicate<String> own)
            throws ActionFailure, IOException, InterruptedException {
        PackageSet known = store.set(current).orElse(new PackageSet(current, "", List.of()));
        // Files that move between packages survive only if the rollback reverses the order.
        List<String> reversed = new ArrayList<>(changing);
        Collections.reverse(reversed);
        Set<String> names = new LinkedHashSet<>(reversed);
        names.add(product);
        names.addAll(known.names());
        Map<String, PackageManager.Installed> installed = manager.installed(names);
        Map<String, String> files = files(installed);
        List<String> automatic = manager.automatic(installed.keySet());
        List<PackageSet.Entry> entries = new ArrayList<>();
        for (String name : names) {
            PackageManager.Installed found = installed.get(name);
            boolean owned = name.equals(product) || own.test(name) || known.owns(name);
            entries.add(
                    found == null
                            ? PackageSet.Entry.absent(name, owned)
                            : new PackageSet.Entry(
                                    name,
                                    found.version(),
                                    Objects.requireNonNull(files.get(name)),
                                    owned,
                                    automatic.contains(name)));
        }
        // After a failed installation the database holds a mixture of two releases.
        PackageSet secured = store.interrupted()
                ? known.supplemented(entries)
                : new PackageSet(current, known.isInstalled(installed) ? known.artifact() : "", entries);
        store.save(secured);
        // A rollback over several releases must undo this change too.
        for (PackageSet earlier : store.sets()) {
            if (earlier.release().compareTo(current) < 0) {
                store.save(earlier.supplemented(entries.stream()
                        .filter(e -> changing.contains(e.name()))
                        .toList()));
            }
        }
        return secured;
    }

    private Map<String, String> files(Map<String, PackageManager.Installed> installed)
            throws ActionFailure, IOException, InterruptedException {
        Map<String, String> files = new HashMap<>();
        List<PackageManager.PackageFile> sources = new ArrayList<>(manager.inspectDirectory(store.originals()));
        List<String> missing = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<String, PackageManager.Installed> found : installed.entrySet()) {
            String name = found.getKey();
            store.find(name, found.getValue().version()).ifPresent(file -> files.put(name, file));
            if (!files.containsKey(name)
                    && matching(sources, name, found.getValue()).isEmpty()) {
                missing.add(name + "=" + found.getValue().version());
                bytes += found.getValue().bytes();
            }
        }
        context.space(store.originals()).require(2 * bytes);
        try {
            sources.addAll(manager.secure(missing, store.scratch()));
            for (Map.Entry<String, PackageManager.Installed> found : installed.entrySet()) {
                String name = found.getKey();
                if (!files.containsKey(name)) {
                    files.put(
                            name,
                            store.add(matching(sources, name, found.getValue())
                                    .orElseThrow(() -> new ActionFailure(
                                            StepCode.NO_ARTIFACT,
                                            name + "=" + found.getValue().version() + " is in no repository"))));
                }
            }
        } catch (ActionFailure e) {
            throw withAdvice(e);
        }
        return files;
    }

    private static Optional<Path> matching(
            List<PackageManager.PackageFile> files, String name, PackageManager.Installed installed) {
        return files.stream()
                .filter(file -> file.name().equals(name) && file.version().equals(installed.version()))
                .map(PackageManager.PackageFile::path)
                .findFirst();
    }

    private ActionFailure withAdvice(ActionFailure e) {
        return new ActionFailure(
                e.code(),
                e.message() + "; to allow a rollback, put the installed version's package file in " + store.originals(),
                e.output());
    }
}
