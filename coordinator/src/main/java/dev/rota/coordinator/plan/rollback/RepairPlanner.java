package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.PhaseSpec.On;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.UpgradeRules.FullStop;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.Release.ArtifactRef;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Plan.Batch;
import dev.rota.coordinator.domain.plan.Plan.Lane;
import dev.rota.coordinator.domain.plan.Plan.PlannedStep;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.RollbackPath;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.plan.PlanBuilder;
import dev.rota.coordinator.plan.Topology;
import dev.rota.coordinator.plan.path.KnownReleases;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans the pending compensations that are safe to run, node by node. A node returns to service only through the health
 * gate.
 */
public final class RepairPlanner {
    private final Inputs in;
    private final List<Kept> kept = new ArrayList<>();
    private final List<Batch> batches = new ArrayList<>();
    private final List<Lane> returning = new ArrayList<>();
    private Optional<Found> found = Optional.empty();

    private RepairPlanner(Inputs in) {
        this.in = in;
    }

    /**
     * The inputs of a repair.
     *
     * @param leftOver the pending compensations
     * @param untouched the release of each stopped node whose release and data are known to match
     * @param installed the release that rollouts have left on each node, where that is certain
     * @param observations by node; a node without one is not connected
     * @param failedRollbacks by node, why Rota must not start it: the old release has failed on its data, or a restore or a rejoin broke off
     */
    public record Inputs(
            Inventory.Cluster cluster,
            Recipe recipe,
            Collection<Release> releases,
            List<Compensation> leftOver,
            Map<String, Version> untouched,
            Map<String, Version> installed,
            Map<String, NodeObservation> observations,
            Instant now,
            String by,
            ClusterData data,
            Map<String, String> failedRollbacks) {}

    /** A compensation that stays pending, with the reason. */
    public record Kept(Compensation compensation, String why) {}

    /**
     * The plan and the compensations that it omits.
     *
     * @param plan without an id; empty when nothing may be undone
     */
    public record Result(Optional<Plan> plan, List<Kept> kept) {
        public Result {
            kept = List.copyOf(kept);
        }
    }

    /** The release that a node is proven to run when it returns to service. */
    private record Found(Version version, String artifactSha256) {}

    public static Result plan(Inputs in) {
        return new RepairPlanner(in).plan();
    }

    private Result plan() {
        lastStoppedFirst().forEach(this::bringBack);
        if (topology().waves(returning.stream().map(Lane::node).toList()).stream()
                        .anyMatch(Topology.Wave::together)
                || in.recipe().availability().quorum()) {
            startAllThenVerify();
        } else {
            returning.forEach(lane -> batches.add(new Batch("bring back " + lane.node(), List.of(lane), true)));
        }
        undo();
        if (batches.isEmpty()) {
            return new Result(Optional.empty(), kept);
        }
        Optional<Found> proven = found.or(this::anyVersion);
        if (proven.isEmpty()) {
            in.leftOver().stream()
                    .filter(c -> kept.stream().noneMatch(k -> k.compensation().equals(c)))
                    .forEach(c -> keep(c, "no node of " + in.cluster().name() + " reports its version"));
            return new Result(Optional.empty(), kept);
        }
        return new Result(Optional.of(plan(proven.get())), kept);
    }

    private Topology topology() {
        return new Topology(in.cluster(), in.recipe(), in.observations(), List.of());
    }

    /** A member may not finish starting until a majority runs. */
    private void startAllThenVerify() {
        List<Lane> starts = lanes(true);
        long running = RepairEligibility.running(in) + starts.size();
        if (!in.recipe().grouped() && running < RepairEligibility.majority(in)) {
            String why = "only " + running + " of " + in.cluster().nodes().size()
                    + " nodes would run, and the quorum needs " + RepairEligibility.majority(in)
                    + ": repair the others too";
            in.leftOver().stream()
                    .filter(c -> Compensation.TAKES_OUT.contains(c.phase()))
                    .filter(c -> returning.stream().anyMatch(lane -> lane.node().equals(c.node())))
                    .forEach(c -> keep(c, why));
            return;
        }
        if (!starts.isEmpty()) {
            batches.add(new Batch("start all", starts, true));
        }
        if (!returning.isEmpty()) {
            batches.add(new Batch("verify", lanes(false), starts.isEmpty()));
        }
    }

    private List<Lane> lanes(boolean start) {
        return returning.stream()
                .map(lane -> new Lane(
                        lane.node(),
                        lane.steps().stream()
                                .filter(s -> (s.phase() == Phase.START) == start)
                                .toList()))
                .filter(lane -> !lane.steps().isEmpty())
                .toList();
    }

    /** If no node serves, the one that stopped last has the newest data, and the others can join only that one. */
    private List<String> lastStoppedFirst() {
        Comparator<Compensation> order =
                Comparator.comparing(c -> c.phase() == Phase.STOP ? c.since() : Instant.MIN, Comparator.reverseOrder());
        return in.leftOver().stream()
                .sorted(order)
                .map(Compensation::node)
                .distinct()
                .toList();
    }

    private Optional<Found> anyVersion() {
        return in.cluster().nodeNames().stream()
                .flatMap(n -> Optional.ofNullable(in.observations().get(n)).flatMap(o -> has(n, o)).stream())
                .findFirst();
    }

    private Optional<Found> has(String node, NodeObservation o) {
        return o.version()
                .or(() -> RepairEligibility.installed(in, node, o))
                .map(v -> new Found(KnownReleases.spelling(v, in.releases(), in.recipe()), o.artifactSha256()));
    }

    /** Plans a node's return to service, if it is eligible. */
    private void bringBack(String node) {
        List<Compensation> out = in.leftOver().stream()
                .filter(c -> c.node().equals(node) && Compensation.TAKES_OUT.contains(c.phase()))
                .toList();
        if (out.isEmpty()) {
            return;
        }
        Optional<String> obstacle = RepairEligibility.obstacle(in, node, out);
        if (obstacle.isPresent()) {
            out.forEach(c -> keep(c, obstacle.get()));
            return;
        }
        NodeObservation o = Objects.requireNonNull(in.observations().get(node));
        Found runs = has(node, o).orElseThrow();
        if (found.isPresent() && !found.get().version().equals(runs.version())) {
            String why = node + " has " + runs.version() + ", but the nodes in this repair have "
                    + found.get().version() + ": try again when they serve";
            out.forEach(c -> keep(c, why));
            return;
        }
        found = Optional.of(runs);
        boolean drained = out.stream().anyMatch(c -> c.phase() == Phase.DRAIN);
        List<PlannedStep> steps = new ArrayList<>();
        if (o.version().isEmpty()) {
            steps.add(step(Phase.START));
        }
        steps.add(step(Phase.VERIFY));
        // Without a drain, the phase only completes a start, as under Compose.
        if ((drained || !in.recipe().phases().containsKey(Phase.DRAIN))
                && in.recipe().phases().containsKey(Phase.UNDRAIN)) {
            steps.add(step(Phase.UNDRAIN));
        }
        returning.add(new Lane(node, steps));
    }

    /** Plans the compensations that do not depend on the state of the node's product. */
    private void undo() {
        List<Lane> lanes = new ArrayList<>();
        for (String node : in.cluster().nodeNames()) {
            List<PlannedStep> steps = Stream.of(Phase.ANNOUNCE, Phase.CHECK, Phase.STAGE)
                    .flatMap(p -> in.leftOver().stream()
                            .filter(c -> c.node().equals(node) && c.phase() == p)
                            .limit(1))
                    .flatMap(c -> undo(c).stream())
                    .toList();
            if (!steps.isEmpty()) {
                lanes.add(new Lane(node, steps));
            }
        }
        if (!lanes.isEmpty()) {
            batches.add(new Batch("undo", lanes, true));
        }
        in.leftOver().stream()
                .filter(c -> !Compensation.TAKES_OUT.contains(c.phase()))
                .filter(c -> !in.cluster().nodeNames().contains(c.node()))
                .forEach(c -> keep(c, RepairEligibility.gone(in, c.node())));
        in.leftOver().stream()
                .filter(c -> c.phase() == Phase.BEFORE_TURN
                        && in.cluster().nodeNames().contains(c.node()))
                .forEach(c -> keep(
                        c,
                        "run the after-turn command on " + c.node() + " manually, and record that with 'rota doctor "
                                + in.cluster().name() + " " + c.id()
                                + " --by-hand TEXT'; the node's next turn with that command also ends this"));
    }

    private Optional<PlannedStep> undo(Compensation c) {
        PhaseSpec spec = in.recipe().phases().get(c.phase());
        if (spec == null || spec.undo().isEmpty()) {
            keep(
                    c,
                    "the recipe no longer defines how to undo " + c.phase().label()
                            + "; undo it manually and record that with 'rota doctor "
                            + in.cluster().name() + " " + c.id() + " --by-hand TEXT'");
            return Optional.empty();
        }
        if (!in.observations().containsKey(c.node())) {
            keep(c, "the agent of " + c.node() + " does not answer");
            return Optional.empty();
        }
        return Optional.of(PlannedStep.undo(c.phase(), spec.on(), spec.within(), spec.estimate()));
    }

    private PlannedStep step(Phase phase) {
        PhaseSpec spec = in.recipe().phases().get(phase);
        return spec == null
                ? new PlannedStep(phase, On.SELF, Duration.ZERO, false, Optional.empty(), false)
                : new PlannedStep(phase, spec.on(), spec.within(), true, spec.estimate(), false);
    }

    private void keep(Compensation c, String why) {
        kept.add(new Kept(c, why));
    }

    private Plan plan(Found proven) {
        PlannedHop hop = new PlannedHop(
                proven.version(),
                proven.version(),
                0,
                Mode.SOFT,
                FullStop.STOP_ALL,
                List.of(new Reason(
                        Reason.Code.LEFT_OVER,
                        "a repair undoes the leftovers of earlier rollouts and installs nothing",
                        true)),
                List.of(),
                false,
                artifact(proven),
                List.of(),
                RollbackPath.NONE,
                Optional.empty());
        return new PlanBuilder(
                        in.cluster(), in.recipe(), n -> member(n, proven), RolloutOptions.DEFAULT, in.now(), in.by())
                .topology(topology())
                .build(new Operation.Repair(), List.of(hop), batches);
    }

    private ArtifactRef artifact(Found proven) {
        return Release.from(proven.artifactSha256(), in.releases())
                .map(Release::artifact)
                .orElseGet(() -> new ArtifactRef(proven.artifactSha256(), 0, ""));
    }

    private Plan.Member member(Inventory.Node n, Found proven) {
        Optional<NodeObservation> o = Optional.ofNullable(in.observations().get(n.name()));
        return new Plan.Member(
                n.name(),
                o.map(NodeObservation::member).orElse(n.name()),
                n.zone(),
                o.flatMap(NodeObservation::version).orElse(proven.version()),
                o.map(NodeObservation::artifactSha256).orElse(""));
    }
}
