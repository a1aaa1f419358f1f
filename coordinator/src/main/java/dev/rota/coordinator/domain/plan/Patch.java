package dev.rota.coordinator.domain.plan;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.text.Labelled;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Updates operating system packages while the product is stopped. The product's release does not change.
 *
 * @param packages packages by node, with versions in place of digests; a node without any is at most rebooted
 * @param recipeDigest the digest of the operating system's recipe
 */
public record Patch(
        SortedMap<String, List<Reload.Change>> packages, Reboot reboot, boolean securityOnly, String recipeDigest)
        implements Operation {
    /** Phases that use the operating system's recipe instead of the product's. */
    public static final Set<Phase> PHASES = Collections.unmodifiableSet(EnumSet.of(Phase.STAGE, Phase.INSTALL));

    public Patch {
        SortedMap<String, List<Reload.Change>> all = new TreeMap<>();
        packages.forEach((node, list) -> all.put(node, List.copyOf(list)));
        packages = Collections.unmodifiableSortedMap(all);
    }

    /** Whether a host reboots after its packages are installed. */
    public enum Reboot implements Labelled {
        WHEN_NEEDED,
        ALWAYS,
        NEVER;

        public static Optional<Reboot> of(String label) {
            return Labelled.find(values(), label);
        }
    }

    /** The packages to install on a node, as space-separated {@code NAME=VERSION} pairs. */
    public String wanted(String node) {
        return packages.getOrDefault(node, List.of()).stream()
                .map(c -> c.name() + "=" + c.after())
                .collect(Collectors.joining(" "));
    }

    @Override
    public OperationKind kind() {
        return OperationKind.PATCH;
    }
}
