package dev.rota.coordinator.plan;

import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.NodeStatus;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reload;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes named digests of a plan's inputs other than nodes and recipe. A digest that has changed at apply time makes
 * the plan stale.
 */
public final class PlanBasis {
    private static final String UNANSWERING = NodeStatus.UNKNOWN.label();

    private PlanBasis() {}

    /** The basis of a plan between these two versions. */
    public static SortedMap<String, String> of(
            Inventory.Cluster cluster, Collection<Release> releases, String notesDigest, Version from, Version to) {
        SortedMap<String, String> basis = new TreeMap<>();
        basis.put("the catalogue's releases from " + from + " to " + to, releases(releases, from, to));
        basis.put("the release notes of " + cluster.recipe(), notesDigest);
        basis.put("what the configuration says about cluster " + cluster.name(), assumptions(cluster));
        return basis;
    }

    /** Entries stating that the products on these nodes are stopped. If one starts, the plan is stale. */
    public static SortedMap<String, String> stopped(Collection<String> nodes) {
        SortedMap<String, String> basis = new TreeMap<>();
        nodes.forEach(n -> basis.put(stopped(n), NodeStatus.STOPPED.label()));
        return basis;
    }

    /** Entries stating that the products on these nodes do not answer. Their turns omit nothing, so they may turn out to be stopped. */
    static SortedMap<String, String> unanswering(Collection<String> nodes) {
        SortedMap<String, String> basis = new TreeMap<>();
        nodes.forEach(n -> basis.put(stopped(n), UNANSWERING));
        return basis;
    }

    /** The present values of a plan's entries about nodes that do not answer. */
    public static SortedMap<String, String> statuses(Plan plan, Map<String, NodeObservation> view) {
        SortedMap<String, String> now = new TreeMap<>();
        view.forEach((n, o) -> {
            if (!o.answers()) {
                now.put(
                        stopped(n),
                        takenForStopped(plan, n) ? NodeStatus.of(n, view).label() : UNANSWERING);
            }
        });
        return now;
    }

    /** Whether the node's first turn omits the phases that need a running product. */
    public static boolean takenForStopped(Plan plan, String node) {
        return NodeStatus.STOPPED.label().equals(plan.basis().get(stopped(node)));
    }

    /** The name of the entry about a node whose product does not answer. */
    public static String stopped(String node) {
        return "whether the product on " + node + " runs";
    }

    /** One entry per node, with the digest of its agent's report on the modules to reload. */
    public static SortedMap<String, String> modules(Reload reload, Map<String, ObservedModules> seen) {
        SortedMap<String, String> basis = new TreeMap<>();
        reload.changes()
                .forEach((node, changes) -> basis.put(
                        "the modules of " + node,
                        digest(changes.stream()
                                .flatMap(c ->
                                        Optional.ofNullable(seen.get(node)).flatMap(s -> s.module(c.name())).stream())
                                .flatMap(m -> Stream.of(
                                        m.name(),
                                        m.loaded(),
                                        m.installed(),
                                        m.offered(),
                                        m.change().label())))));
        return basis;
    }

    /** The digest of the notes' paths and contents. */
    public static String notes(Collection<NoteRef> notes) {
        return digest(notes.stream()
                .sorted(Comparator.comparing(NoteRef::path))
                .flatMap(n -> Stream.of(n.path(), n.sha256())));
    }

    private static String releases(Collection<Release> all, Version from, Version to) {
        Version low = from.compareTo(to) < 0 ? from : to;
        Version high = from.compareTo(to) < 0 ? to : from;
        return digest(all.stream()
                .filter(Release::hasFile)
                .filter(r -> r.version().compareTo(low) >= 0 && r.version().compareTo(high) <= 0)
                .sorted(Comparator.comparing(Release::version))
                .flatMap(r -> Stream.of(
                        r.version().text(),
                        r.artifact().sha256(),
                        r.soft().map(Object::toString).orElse(""),
                        r.reason(),
                        r.follows().map(Version::text).orElse(""),
                        Boolean.toString(r.withdrawn().isPresent()))));
    }

    private static String assumptions(Inventory.Cluster cluster) {
        return digest(
                new TreeMap<>(cluster.assume()).entrySet().stream().flatMap(e -> Stream.of(e.getKey(), e.getValue())));
    }

    /** Hashes each part separately, so that the boundaries between parts are unambiguous. */
    private static String digest(Stream<String> parts) {
        return Digest.sha256(parts.map(Digest::sha256).collect(Collectors.joining()));
    }
}
