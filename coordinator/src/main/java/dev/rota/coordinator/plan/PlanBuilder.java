package dev.rota.coordinator.plan;

import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.monitoring.MetricPolicy;
import dev.rota.coordinator.domain.plan.Evidence;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.Safeguards;
import dev.rota.coordinator.domain.plan.Turns;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Assembles every new plan. A part that a planner does not set comes from the recipe and the options, or is empty. */
public final class PlanBuilder {
    private final String cluster;
    private final Recipe recipe;
    private final List<Plan.Member> members;
    private final Instant now;
    private final String by;
    private RolloutOptions options;
    private GateSettings gate;
    private Turns turns = Turns.PLAIN;
    private boolean replicasCompared;
    private List<String> absent = List.of();
    private Optional<MetricPolicy> metrics = Optional.empty();
    private Optional<Topology> topology = Optional.empty();
    private List<Neighbour> neighbours = List.of();
    private Map<String, NodeObservation> view = Map.of();
    private Evidence evidence = Evidence.none();
    private final SortedMap<String, String> basis = new TreeMap<>();

    public PlanBuilder(
            Inventory.Cluster cluster,
            Recipe recipe,
            Function<Inventory.Node, Plan.Member> member,
            RolloutOptions options,
            Instant now,
            String by) {
        this.cluster = cluster.name();
        this.recipe = recipe;
        this.members = cluster.nodes().stream().map(member).toList();
        this.now = now;
        this.by = by;
        this.options = options;
        this.gate = options.gate().applyTo(recipe.monitoring().gate());
        this.replicasCompared = recipe.clustering().replicas().isPresent()
                || recipe.clustering().roles().stream()
                        .anyMatch(r -> r.replicas().isPresent());
    }

    /** Creates a builder for a request, and adds the cluster's monitoring to its options. */
    public static PlanBuilder of(PlanInputs in, PlanRequest request, Function<Inventory.Node, Plan.Member> member) {
        RolloutOptions options = request.options().with(MonitoringPlanner.of(in, request));
        PlanBuilder builder = new PlanBuilder(in.cluster(), in.recipe(), member, options, in.now(), in.by());
        builder.absent = in.absent();
        builder.view = in.observations();
        builder.topology(in.topology());
        builder.basis.putAll(PlanBasis.unanswering(in.unanswering()));
        builder.metrics = in.monitoring().metrics();
        return builder;
    }

    public PlanBuilder options(RolloutOptions value) {
        options = value;
        return this;
    }

    public PlanBuilder topology(Topology value) {
        topology = Optional.of(value).filter(any -> recipe.grouped());
        return this;
    }

    public PlanBuilder neighbours(List<Neighbour> value) {
        neighbours = value;
        return this;
    }

    public PlanBuilder gate(GateSettings value) {
        gate = value;
        return this;
    }

    public PlanBuilder turns(Turns value) {
        turns = value;
        return this;
    }

    public PlanBuilder replicasCompared(boolean value) {
        replicasCompared = value;
        return this;
    }

    public PlanBuilder evidence(Evidence value) {
        evidence = value;
        return this;
    }

    public PlanBuilder basis(SortedMap<String, String> value) {
        basis.putAll(value);
        return this;
    }

    /** Builds the plan with an empty id. */
    public Plan build(Operation operation, List<PlannedHop> hops, List<Plan.Batch> batches) {
        Plan plan = new Plan(
                "",
                operation,
                cluster,
                recipe.name(),
                recipe.digest(),
                hops,
                members,
                batches,
                gate,
                turns,
                recipe.clustering().members().isPresent(),
                replicasCompared,
                Safeguards.of(
                        recipe, absent, topology.map(t -> t.groups(options)).orElse(List.of()), neighbours),
                evidence,
                options.with(options.monitoring().withMetrics(metrics.filter(m -> operation.gatedByMetrics()))),
                basis,
                now,
                by);
        return new PlannedMounts(plan, view).recorded(recipe);
    }
}
