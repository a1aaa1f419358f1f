package dev.rota.coordinator.sim;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Patches;
import dev.rota.coordinator.fixture.Plans;
import dev.rota.coordinator.fixture.Reloads;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.maintenance.RestartPlanner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A cluster and the plan for it. */
record Scenario(String name, Plan plan, Inventory inventory, Recipes recipes, List<LogEntry> history) {
    private static final String MANUAL =
            "# Upgrade to shop 23.04\n\nFor MySQL:\n\n```sql\nALTER TABLE users ADD COLUMN nick text;\n```\n";

    private static final String BACKUP =
            "  backup:\n    within: 20s\n    do: [{archive: {paths: [\"${root}/data\"], to: \"${backup.dir}/d.tar.gz\"}}]\n";
    private static final String RESTORE =
            "rollback:\n  restore:\n    within: 20s\n    do: [{restore: {from: \"${backup.dir}/d.tar.gz\", to: \"${root}/data\"}}]\n";

    // Loading recipes and planning take longer than a run, and their results are immutable.
    private static final Map<String, Recipes> RECIPES_BY_DIGEST = new ConcurrentHashMap<>();
    private static final Map<Integer, List<Scenario>> BY_NODES = new ConcurrentHashMap<>();

    /** Every kind of layout, for this many nodes. */
    static List<Scenario> all(int nodes) {
        return BY_NODES.computeIfAbsent(nodes, n -> List.copyOf(layouts(n)));
    }

    private static List<Scenario> layouts(int nodes) {
        String[] names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
        List<Scenario> all = new ArrayList<>();
        all.add(of("soft", Situation.of("shop", "23.01", "23.04", names)));
        all.add(of("soft-stay", Situation.of("desk", "1.0", "1.1", names)));
        all.add(of("shrink", Situation.of("shop", "23.01", "24.12", names)));
        all.add(of("stop-all", Situation.of("desk", "1.0", "1.1", names).mode(Mode.FULL_STOP)));
        all.add(of(
                "stop-all-drain",
                Situation.of("shop", "23.01", "24.12", names)
                        .recipeText(t -> t.replace("full_stop: {strategy: shrink}", ""))));
        all.add(of(
                "soft-soft",
                Situation.of("desk", "1.0", "2.0", names)
                        .recipeText(t -> t.replace("{rule: direct}", "{rule: direct, stepping_stones: [{via: '1.1'}]}"))
                        .catalogue("1.1")));
        all.add(of(
                "soft-shrink",
                Situation.of("shop", "23.01", "24.12", names)
                        .recipeText(t -> t.replace("path:\n", "path:\n  stepping_stones: [{via: '23.04'}]\n")
                                .replace("\"24.12\"]", "\"23.10\", \"24.12\"]"))
                        .catalogue("23.04")));
        all.add(of(
                "soft-manual",
                Situation.of("shop", "23.01", "23.04", names)
                        .note("23.04.md", MANUAL)
                        .assume("storage", "mysql")));
        Situation zoned = Situation.of("desk", "1.0", "1.1", names).bounds(2, 1);
        for (String n : names) {
            zoned.zone(n, "z" + Integer.parseInt(n.substring(1)) % 2);
        }
        all.add(of("soft-zones", zoned));
        all.add(of("soft-zones-retry", zoned).with(2, FailurePolicy.Then.HOLD));
        Scenario soft = of("soft-back", Situation.of("shop", "23.01", "23.04", names));
        all.add(soft.with(1, FailurePolicy.Then.ROLLBACK_NODE));
        all.add(stayBack("soft-stay-back", t -> t, names).with(0, FailurePolicy.Then.ROLLBACK_ALL));
        all.add(of("soft-retry", Situation.of("shop", "23.01", "23.04", names)).with(2, FailurePolicy.Then.HOLD));
        all.add(of("soft-undo", Situation.of("desk", "1.0", "1.1", names).recipeText(Situation::undone)));
        all.add(of(
                "stop-all-undo",
                Situation.of("desk", "1.0", "1.1", names)
                        .recipeText(Situation::undone)
                        .mode(Mode.FULL_STOP)));
        all.add(stayBack("soft-undo-back", Situation::undone, names).with(0, FailurePolicy.Then.ROLLBACK_ALL));
        if (nodes > 2) {
            all.addAll(inParallel(names));
            all.add(of(
                    "soft-rest", Situation.of("shop", "23.01", "23.04", names).runs("n2", "23.04")));
        }
        return all;
    }

    /** The first node alone, since it migrates for all, then two at once. */
    static Scenario beside(String... names) {
        return of("soft-beside", Situation.of("shop", "23.01", "23.04", names).bounds(2, 1));
    }

    /** Two nodes that may both be skipped, because neither migrates for the other: with a manual step, and with a pause after the canary. */
    static List<Scenario> skippable() {
        Supplier<Situation> shop =
                () -> Situation.of("shop", "23.01", "23.04", "n1", "n2").migratesEverywhere();
        return List.of(
                of("soft-manual-each", shop.get().note("23.04.md", MANUAL).assume("storage", "mysql")),
                of("soft-canary-each", shop.get().canaries(new Canaries(1, List.of(), true))));
    }

    /** More than one node out at once. */
    private static List<Scenario> inParallel(String... names) {
        List<Scenario> all = new ArrayList<>();
        all.add(beside(names));
        all.add(of(
                "soft-beside-free",
                Situation.of("shop", "23.01", "23.04", names)
                        .recipeText(t -> t.replace("    once: true\n", ""))
                        .bounds(names.length - 1, 1)));
        all.add(of(
                "soft-beside-peers",
                Situation.of("shop", "23.01", "23.04", names)
                        .recipeText(t -> t.replace("  drain:\n", "  drain:\n    on: peer\n"))
                        .bounds(2, 1)));
        all.add(of("soft-stay-beside", Situation.of("desk", "1.0", "1.1", names).bounds(names.length - 1, 1)));
        all.add(of(
                "soft-canary",
                Situation.of("shop", "23.01", "23.04", names).bounds(2, 1).canaries(new Canaries(1, List.of(), true))));
        if (names.length > 3) {
            Situation domains = Situation.of("shop", "23.01", "23.04", names).bounds(3, 1);
            for (String n : names) {
                domains.zone(n, n.equals("n1") ? "a" : "b");
            }
            all.add(of("soft-domains", domains));
        }
        return all;
    }

    /** Plans that install nothing, for this many nodes. */
    static List<Scenario> staying(int nodes) {
        String[] names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
        Reloads reloads = Reloads.changed(names);
        Situation shop = Situation.of("shop", "23.04", "23.04", names);
        Plan restart =
                PlanCodec.address(((PlanResult.Planned) RestartPlanner.plan(shop.inputs(), shop.request())).plan());
        Plan patch = Patches.of(shop).plan(OperationRequest.Patch.PLAIN);
        return List.of(
                of("reload", reloads.plan(), reloads.situation()),
                of("restart", restart, shop),
                of("patch", patch, shop));
    }

    /** A cluster and a plan that was made for it otherwise. */
    static Scenario of(String name, Plan planned, Situation situation) {
        Plan plan = withoutCatalogueDigests(planned);
        Inventory inventory = situation.inventory();
        Recipes recipes = RECIPES_BY_DIGEST.computeIfAbsent(plan.recipeDigest(), digest -> situation.recipes());
        return new Scenario(name + "-" + plan.members().size(), plan, inventory, recipes, history(plan, inventory));
    }

    /** The simulation has neither a fixture's notes and module files, nor its releases other than the plan's targets. */
    private static Plan withoutCatalogueDigests(Plan plan) {
        if (PlanBasis.notes(List.of()).equals(plan.basis().get("the release notes of " + plan.product()))) {
            return plan;
        }
        SortedMap<String, String> basis = new TreeMap<>(plan.basis());
        basis.keySet()
                .removeIf(key -> key.startsWith("the catalogue's")
                        || key.startsWith("the release notes")
                        || key.startsWith("the modules of"));
        return Plans.on(plan, plan.recipeDigest(), basis);
    }

    private static Scenario of(String name, Situation situation) {
        return of(name, situation.plan(), situation);
    }

    /** Those of three nodes in which every node may go back from anywhere. */
    static List<Scenario> backwards() {
        String[] names = {"n1", "n2", "n3"};
        return List.of(
                of("soft", Situation.of("shop", "23.01", "23.04", names)),
                stayBack("soft-stay-back", t -> t, names),
                stayBack("soft-undo-back", Situation::undone, names),
                beside(names));
    }

    /** Those of three nodes whose checks and announcements are undone. */
    static List<Scenario> undoing() {
        return all(3).stream().filter(s -> s.name().contains("-undo-")).toList();
    }

    /** Nodes that stay members have their backup put back. */
    private static Scenario stayBack(String name, UnaryOperator<String> recipe, String... names) {
        return of(
                name,
                Situation.of("desk", "1.0", "1.1", names)
                        .recipeText(t -> recipe.apply(t.replace("  stop:\n", BACKUP + "  stop:\n") + RESTORE)));
    }

    /** The same plan with a policy. */
    Scenario with(int retries, FailurePolicy.Then then) {
        return with(new FailurePolicy(retries, Duration.ofSeconds(3), then));
    }

    /** The same plan with this policy. */
    Scenario with(FailurePolicy failure) {
        return with(Plans.withOptions(plan, plan.options().with(failure)));
    }

    /** The same cluster with another plan. */
    Scenario with(Plan other) {
        return new Scenario(name, other, inventory, recipes, history(other, inventory));
    }

    /** What the journal says when a run begins: the rollout has just been started. */
    private static List<LogEntry> history(Plan plan, Inventory inventory) {
        return LogEntry.history(entries(plan, inventory));
    }

    static List<Entry> entries(Plan plan, Inventory inventory) {
        List<Entry> entries = new ArrayList<>(List.of(new Entry.InventoryDeclared(inventory)));
        plan.hops().stream()
                .filter(hop -> !plan.operation().keepsReleaseAndData() && !hop.usesLocalRelease())
                .map(hop -> new Release(
                        plan.product(),
                        hop.to(),
                        hop.artifact(),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        Situation.T0,
                        "ann"))
                .forEach(release -> entries.add(new Entry.ReleaseAdded("", release)));
        entries.add(new Entry.PlanMade("q1", plan));
        entries.add(new Entry.RolloutStarted(
                "q2", World.ROLLOUT, plan.id(), "ann", Situation.T0, List.of(), CalendarAdmission.FREE));
        return entries;
    }
}
