package dev.rota.coordinator.plan.self;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.Turns;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.PlanResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Lays out a self-upgrade: all hosts stage the package, then come the followers, the leader, one agent, and the other agents in groups. */
public final class SelfUpgradePlanner {
    private final SelfUpgradeRequest request;
    private final Recipe recipe;
    private final RotaHosts hosts;
    private final List<Plan.Batch> batches = new ArrayList<>();
    private final List<Turns.Place> order = new ArrayList<>();

    private SelfUpgradePlanner(SelfUpgradeRequest request, Recipe recipe, RotaHosts hosts) {
        this.request = request;
        this.recipe = recipe;
        this.hosts = hosts;
    }

    /** The plan for hosts without a {@link RotaHosts#refusal}. */
    public static PlanResult plan(
            SelfUpgradeRequest request, Recipe recipe, RotaHosts hosts, Release release, Instant now, String by) {
        if (!recipe.phases().keySet().equals(Set.of(Phase.STAGE, Phase.INSTALL))) {
            return new PlanResult.Refused(
                    RefusalCode.RECIPE_UNFIT,
                    "recipe " + recipe.name() + " must have exactly the phases stage and install");
        }
        return new PlanResult.Planned(new SelfUpgradePlanner(request, recipe, hosts).plan(release, now, by));
    }

    private Plan plan(Release release, Instant now, String by) {
        List<String> outdated = hosts.outdated();
        Version from = outdated.stream()
                .flatMap(node -> hosts.version(node).stream())
                .min(Comparator.naturalOrder())
                .orElseThrow();
        batches.add(batch("prepare", outdated, List.of(step(Phase.STAGE))));
        addCoordinators(outdated);
        addAgents(outdated.stream().filter(n -> hosts.coordinator(n).isEmpty()).toList());
        Function<Inventory.Node, Plan.Member> member = node -> new Plan.Member(
                node.name(),
                hosts.coordinator(node.name()).map(NodeObservation::member).orElse(""),
                "",
                // Without a turn of its own, it would count as left on the old version.
                hosts.sharesTurn(node.name())
                        ? request.to()
                        : hosts.version(node.name()).orElse(from),
                "");
        return new PlanBuilder(
                        new Inventory.Cluster(Operation.SelfUpgrade.CLUSTER, recipe.name(), hosts.nodes()),
                        recipe,
                        member,
                        RolloutOptions.DEFAULT.with(request.selection()),
                        now,
                        by)
                .turns(new Turns(order, List.of()))
                .evidence(Evidence.of(List.of(), warnings(outdated)))
                .build(new Operation.SelfUpgrade(), List.of(hop(from, release)), batches);
    }

    private void addCoordinators(List<String> outdated) {
        outdated.stream()
                .filter(node -> hosts.coordinator(node).isPresent() && !leads(node))
                .forEach(node -> addTurn(List.of(node), Turns.Why.CONFIGURATION, "it runs a follower"));
        outdated.stream()
                .filter(this::leads)
                .forEach(node -> addTurn(List.of(node), Turns.Why.MASTER, "it runs the leader"));
    }

    private boolean leads(String node) {
        return hosts.coordinator(node)
                .filter(c -> c.master().equals(Optional.of(c.member())))
                .isPresent();
    }

    /** The agents of one host share its package, so they are never in one group. */
    private void addAgents(List<String> nodes) {
        List<Inventory.Node> left = new ArrayList<>(hosts.nodes());
        left.removeIf(node -> !nodes.contains(node.name()));
        for (int size = 1; !left.isEmpty(); size = request.parallel()) {
            Set<String> taken = new TreeSet<>();
            List<String> group = new ArrayList<>();
            for (Inventory.Node node : left) {
                if (group.size() < size && taken.add(node.hostName())) {
                    group.add(node.name());
                }
            }
            addTurn(group, Turns.Why.CONFIGURATION, "agents follow the coordinators");
            left.removeIf(node -> group.contains(node.name()));
        }
    }

    private void addTurn(List<String> nodes, Turns.Why why, String sentence) {
        nodes.forEach(node -> order.add(new Turns.Place(batches.size(), node, why, sentence)));
        Plan.PlannedStep verify = new Plan.PlannedStep(
                Phase.VERIFY,
                PhaseSpec.On.SELF,
                Duration.ZERO,
                false,
                Optional.of(recipe.monitoring()
                        .gate()
                        .initial()
                        .plus(recipe.monitoring().gate().stable())),
                false);
        batches.add(batch("upgrade " + NameLists.text(nodes), nodes, List.of(step(Phase.INSTALL), verify)));
    }

    private static Plan.Batch batch(String title, List<String> nodes, List<Plan.PlannedStep> steps) {
        return new Plan.Batch(
                title, nodes.stream().map(node -> new Plan.Lane(node, steps)).toList(), true);
    }

    private Plan.PlannedStep step(Phase phase) {
        PhaseSpec spec = Objects.requireNonNull(recipe.phases().get(phase));
        return new Plan.PlannedStep(phase, PhaseSpec.On.SELF, spec.within(), true, spec.estimate(), false);
    }

    private List<String> warnings(List<String> outdated) {
        if (hosts.voters() > 2
                || outdated.stream().allMatch(n -> hosts.coordinator(n).isEmpty())) {
            return List.of();
        }
        return List.of("with " + (hosts.voters() == 1 ? "one coordinator" : "two coordinators")
                + ", Rota is unavailable while a coordinator restarts; if the new version does not start, it stays"
                + " unavailable until that host is repaired manually");
    }

    private static PlannedHop hop(Version from, Release release) {
        return new PlannedHop(
                from,
                release.version(),
                0,
                Mode.SOFT,
                UpgradeRules.FullStop.STOP_ALL,
                List.of(new Reason(Reason.Code.SELF_UPGRADE, "followers, then the leader, then the agents", true)),
                List.of(),
                false,
                release.artifact(),
                List.of(new RollbackNote(false, Operation.SelfUpgrade.ONE_WAY, Optional.empty())),
                new RollbackPath(
                        List.of(), Optional.empty(), false, false, Operation.SelfUpgrade.ONE_WAY, false, false),
                Optional.empty());
    }
}
