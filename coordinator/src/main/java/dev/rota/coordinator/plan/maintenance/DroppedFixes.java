package dev.rota.coordinator.plan.maintenance;

import static java.util.stream.Collectors.joining;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.inventory.HotFix;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The hot fixes that a plan drops. They come from the nodes' own reports, and the plan's basis records them.
 *
 * @param fixes sorted by module and node
 */
public record DroppedFixes(List<Fix> fixes) {
    private static final String KEY = "the hot fixes that it drops";
    private static final int SHOWN = 5;

    /** A module of one node, with the digest of the fixed code. */
    public record Fix(String module, String node, String digest) {}

    public DroppedFixes {
        fixes = fixes.stream()
                .distinct()
                .sorted(Comparator.comparing(Fix::module).thenComparing(Fix::node))
                .toList();
    }

    /** What a plan of any operation was known to drop when it was made. A later fix makes the plan stale. */
    public static DroppedFixes of(Plan plan) {
        return new DroppedFixes(plan.basis()
                .getOrDefault(KEY, "")
                .lines()
                .map(line -> line.split(" ", 3))
                .map(fields -> new Fix(fields[2], fields[0], fields[1]))
                .toList());
    }

    /** The plan with a record of the fixes that it drops, and a warning, if there are any. */
    public static Plan recorded(Plan plan, Map<String, NodeObservation> survey) {
        DroppedFixes dropped = surveyed(plan, survey);
        if (dropped.isEmpty()) {
            return plan;
        }
        SortedMap<String, String> basis = new TreeMap<>(plan.basis());
        basis.put(
                KEY,
                dropped.fixes.stream()
                        .map(fix -> String.join(" ", fix.node(), fix.digest(), fix.module()))
                        .collect(joining("\n")));
        String warning = plan.members().stream().anyMatch(member -> changesRelease(plan, member))
                ? "installing " + plan.to() + " drops these hot fixes, so check that it contains them: "
                : "the restart drops these hot fixes, because their files do not have the running code: ";
        return plan.withBasis(basis).withWarnings(List.of(warning + dropped.text()));
    }

    /** The fixes that the plan would drop now, and that it does not name. */
    public static DroppedFixes since(Plan plan, Map<String, NodeObservation> survey) {
        Set<Fix> known = Set.copyOf(of(plan).fixes);
        return surveyed(plan, survey).only(fix -> !known.contains(fix));
    }

    public static boolean isEntry(String key) {
        return key.equals(KEY);
    }

    public boolean isEmpty() {
        return fixes.isEmpty();
    }

    public DroppedFixes only(Predicate<Fix> which) {
        return new DroppedFixes(fixes.stream().filter(which).toList());
    }

    /** The first few modules with their nodes, as in {@code mod_ping on n1, n2; mod_muc on n1}. */
    public String text() {
        SortedMap<String, List<String>> nodes = new TreeMap<>();
        fixes.forEach(fix ->
                nodes.computeIfAbsent(fix.module(), any -> new ArrayList<>()).add(fix.node()));
        return nodes.entrySet().stream()
                        .limit(SHOWN)
                        .map(e -> e.getKey() + " on " + NameLists.text(e.getValue()))
                        .collect(joining("; "))
                + (nodes.size() > SHOWN ? "; and " + (nodes.size() - SHOWN) + " more" : "");
    }

    private static DroppedFixes surveyed(Plan plan, Map<String, NodeObservation> survey) {
        Set<String> stopped = plan.nodesWith(Phase.STOP);
        Set<String> started = plan.nodesWith(Phase.START);
        Set<String> installed = plan.nodesWith(Phase.INSTALL);
        List<Fix> dropped = new ArrayList<>();
        for (Plan.Member member : plan.members()) {
            String node = member.node();
            NodeObservation seen = survey.get(node);
            if (seen == null) {
                continue;
            }
            boolean restarts = stopped.contains(node) || started.contains(node);
            boolean replacesFiles = (restarts || installed.contains(node)) && changesRelease(plan, member);
            for (HotFix fix : seen.hotFixes()) {
                // An agent repeats its last answer while the product is down, when code that was only loaded is gone.
                if (fix.onlyLoaded() ? restarts && seen.answers() : replacesFiles) {
                    dropped.add(new Fix(fix.name(), node, fix.digest()));
                }
            }
        }
        return new DroppedFixes(dropped);
    }

    private static boolean changesRelease(Plan plan, Plan.Member member) {
        return plan.operation().operatesProduct()
                && !plan.operation().keepsReleaseAndData()
                && !member.version().equals(plan.to());
    }
}
