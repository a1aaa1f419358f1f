package dev.rota.coordinator.domain.inventory;

import dev.rota.coordinator.domain.NameLists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A module that differs from the installed release.
 *
 * @param onlyLoaded its file does not have the running code, so a restart drops it
 */
public record HotFix(String name, String digest, boolean onlyLoaded) {
    private static final int SHOWN = 5;

    /** Names the fixes that match, each with its nodes, as in {@code mod_ping on n1, n2}. Empty if there is none. */
    public static String describe(Collection<NodeObservation> nodes, Predicate<HotFix> which) {
        SortedMap<String, SortedMap<String, String>> digests = new TreeMap<>();
        nodes.forEach(o -> o.hotFixes().stream()
                .filter(which)
                .forEach(fix -> digests.computeIfAbsent(fix.name(), name -> new TreeMap<>())
                        .put(o.node(), fix.digest())));
        String shown = digests.entrySet().stream()
                .limit(SHOWN)
                .map(e -> e.getKey() + " on " + NameLists.text(e.getValue().keySet())
                        + (ModuleDigests.of(e.getValue()).differ() ? " (in different versions)" : ""))
                .collect(Collectors.joining("; "));
        return shown + (digests.size() > SHOWN ? "; and " + (digests.size() - SHOWN) + " more" : "");
    }

    /** What the status and the doctor say about a cluster's fixes. */
    public static List<String> sentences(Collection<NodeObservation> nodes) {
        List<String> sentences = new ArrayList<>();
        String files = describe(nodes, fix -> !fix.onlyLoaded());
        String loaded = describe(nodes, HotFix::onlyLoaded);
        if (!files.isEmpty()) {
            sentences.add("differs from the installed release, until the next upgrade: " + files);
        }
        if (!loaded.isEmpty()) {
            sentences.add("runs code that is not in its file, until the next restart: " + loaded);
        }
        return sentences;
    }
}
