package dev.rota.agent.action.packages;

import dev.rota.agent.action.api.ActionFailure;
import dev.rota.contract.protocol.StepCode;
import dev.rota.contract.version.Version;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The state of the packages that make up one release on this node.
 *
 * @param artifact digest of the artifact they came from; empty if Rota found them installed
 * @param entries in installation order
 */
public record PackageSet(Version release, String artifact, List<Entry> entries) {
    /**
     * One package.
     *
     * @param version empty if the package is absent in this release
     * @param file its name in the {@link PackageStore}; empty if absent
     * @param own whether the release names it, as opposed to depending on it
     * @param automatic whether to mark it as a dependency when it is newly installed
     */
    record Entry(String name, String version, String file, boolean own, boolean automatic) {
        static Entry absent(String name, boolean own) {
            return new Entry(name, "", "", own, false);
        }

        boolean present() {
            return !version.isEmpty();
        }

        boolean matches(Map<String, PackageManager.Installed> installed) {
            PackageManager.Installed found = installed.get(name);
            return found == null
                    ? !present()
                    : found.complete() && found.version().equals(version);
        }
    }

    public List<String> names() {
        return entries.stream().map(Entry::name).toList();
    }

    List<Entry> present() {
        return entries.stream().filter(Entry::present).toList();
    }

    List<String> absent() {
        return entries.stream().filter(e -> !e.present()).map(Entry::name).toList();
    }

    boolean owns(String name) {
        return entries.stream().anyMatch(e -> e.own() && e.name().equals(name));
    }

    /** Whether the release's own packages are installed. Its dependencies may have been patched since. */
    public boolean isInstalled(Map<String, PackageManager.Installed> installed) {
        return present().stream().filter(Entry::own).allMatch(e -> e.matches(installed));
    }

    /** Appends the entries for packages that this set does not mention. */
    PackageSet supplemented(List<Entry> more) {
        List<String> known = names();
        return new PackageSet(
                release,
                artifact,
                Stream.concat(entries.stream(), more.stream().filter(e -> !known.contains(e.name())))
                        .toList());
    }

    /** Fails if a transaction removes a package that this set does not, or changes a held package other than its own. */
    void requirePermitted(PackageManager.Transaction transaction, Map<String, PackageManager.Installed> installed)
            throws ActionFailure {
        List<String> unrelated = transaction.removals().stream()
                .filter(name -> !absent().contains(name))
                .toList();
        if (!unrelated.isEmpty()) {
            throw new ActionFailure(
                    StepCode.NOT_PROVEN,
                    "installing " + release + " would remove " + String.join(", ", unrelated)
                            + "; remove them first, or add compatible versions to the release");
        }
        for (String name : transaction.names()) {
            PackageManager.Installed found = installed.get(name);
            if (found != null && found.held() && !owns(name)) {
                throw new ActionFailure(
                        StepCode.NOT_PROVEN,
                        "installing " + release + " would change " + name + ", which is held at " + found.version()
                                + "; lift the hold, or add the package to the release");
            }
        }
    }
}
