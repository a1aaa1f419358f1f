package dev.rota.coordinator.domain.plan;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.domain.catalogue.Release;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reloads modules while the product runs. The release does not change.
 *
 * @param changes the changes by node, sorted by name; a node without changes is not touched
 * @param artifact the archive that holds the modules; empty to use the installed files
 * @param rollbackOf the earlier reload that it reverts
 */
public record Reload(
        SortedMap<String, List<Change>> changes, Optional<Release.ArtifactRef> artifact, Optional<String> rollbackOf)
        implements Operation {
    /** The file name of an artifact that an operator has uploaded for the reload. Any other is that of a release. */
    public static final String UPLOAD = "modules.tar.gz";

    public Reload {
        SortedMap<String, List<Change>> all = new TreeMap<>();
        changes.forEach((node, list) -> all.put(node, List.copyOf(list)));
        changes = Collections.unmodifiableSortedMap(all);
    }

    /**
     * A module to reload. The digests are product-specific.
     *
     * @param before the digest that ran when the plan was made; empty if the module was not loaded
     * @param after the digest to load
     */
    public record Change(String name, String before, String after) {}

    public List<Change> of(String node) {
        return changes.getOrDefault(node, List.of());
    }

    /** The names of all modules, each once, sorted. */
    public List<String> names() {
        return changes.values().stream()
                .flatMap(List::stream)
                .map(Change::name)
                .distinct()
                .sorted()
                .toList();
    }

    /** The names of a node's modules, separated by spaces. */
    public String namesOf(String node) {
        return of(node).stream().map(Change::name).collect(Collectors.joining(" "));
    }

    @Override
    public OperationKind kind() {
        return OperationKind.RELOAD;
    }
}
