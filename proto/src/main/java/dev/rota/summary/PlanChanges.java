package dev.rota.summary;

import static dev.rota.summary.Section.name;
import static dev.rota.summary.Section.number;
import static dev.rota.summary.Section.prose;

import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlannedModule;
import dev.rota.wire.operator.v1.RotaHost;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The files, packages, hosts or modules that a plan changes. With {@code complete}, no table is abbreviated. */
public final class PlanChanges {
    private static final int SUMMARY_ROWS = 12;

    private PlanChanges() {}

    /** One row for all nodes that have the same change, with versions as they are shown. */
    private record Change(String name, String before, String after) {
        static final Comparator<Change> REMOVALS_FIRST = Comparator.comparing(
                        (Change c) -> !c.after().equals("removed"))
                .thenComparing(Change::name)
                .thenComparing(Change::before)
                .thenComparing(Change::after);
    }

    public static List<Section> of(Plan plan, boolean complete) {
        Function<PlannedModule, Change> ofPackage = p -> new Change(p.getName(), p.getBefore(), p.getAfter());
        Function<PlannedModule, Change> ofModule =
                m -> new Change(m.getName(), moduleDigest(m.getBefore()), moduleDigest(m.getAfter()));
        String updates = plan.getSecurityOnly() ? "security only" : "all";
        return List.of(
                new Section("Configuration").withItems(ConfigurationSummary.changes(plan)),
                new Section("")
                        .fact("updates", plan.getReboot().isEmpty() ? "" : updates)
                        .fact("reboot", plan.getReboot().replace('-', ' ')),
                changes("package", plan.getPackagesList(), ofPackage, complete),
                hosts(plan, complete),
                changes("module", plan.getModulesList(), ofModule, complete));
    }

    static String moduleDigest(String digest) {
        return digest.isEmpty() ? "not loaded" : Abbreviations.id(digest);
    }

    private static Section changes(
            String noun, List<PlannedModule> planned, Function<PlannedModule, Change> row, boolean complete) {
        Map<Change, List<String>> nodes = new TreeMap<>(Change.REMOVALS_FIRST);
        planned.forEach(
                p -> nodes.computeIfAbsent(row.apply(p), c -> new ArrayList<>()).add(p.getNode()));
        Section table = new Section("", name(noun), name("from"), name("to"), prose("nodes"));
        int shown = Abbreviations.shown(nodes.size(), SUMMARY_ROWS, complete);
        nodes.entrySet().stream().limit(shown).forEach(e -> {
            Change change = e.getKey();
            table.row(change.name(), change.before(), change.after(), Abbreviations.names(e.getValue(), complete));
        });
        return table.withNotes(Abbreviations.omitted(nodes.size() - shown, noun + "s"));
    }

    private static Section hosts(Plan plan, boolean complete) {
        String title = "Hosts (if the leader changes, the new one goes last of the coordinators)";
        Section table = new Section(title, number("turn"), name("node"), name("restarts"), name("from"), name("to"));
        int shown = Abbreviations.shown(plan.getHostsCount(), SUMMARY_ROWS, complete);
        for (RotaHost host : plan.getHostsList().subList(0, shown)) {
            String coordinator = host.getCoordinator().isEmpty() ? "" : "coordinator " + host.getCoordinator() + ", ";
            table.row("" + host.getBatch(), host.getNode(), coordinator + "agent", host.getVersion(), plan.getTo());
        }
        return table.withNotes(Abbreviations.omitted(plan.getHostsCount() - shown, "hosts"));
    }
}
