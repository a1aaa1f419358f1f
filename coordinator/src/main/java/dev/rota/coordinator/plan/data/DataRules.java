package dev.rota.coordinator.plan.data;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.plan.PlanBasis;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.PlanResult.Planned;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.Planner;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Refuses a plan that would start a release on data that it cannot use, repeat or skip a migration, or skip a finalize phase. */
public final class DataRules {
    private final Plan plan;
    private final DataFit fit;
    private final DataAdvice advice;
    private final DataEffects effects;

    private DataRules(Plan plan, Recipe recipe, ClusterData data) {
        this.plan = plan;
        this.fit = new DataFit(recipe);
        this.advice = new DataAdvice(
                plan.cluster(),
                Stream.concat(plan.members().stream().map(Plan.Member::node), plan.safeguards().absent().stream())
                        .toList(),
                recipe,
                data);
        this.effects = new DataEffects(data, plan, "planned");
    }

    /** Why the plan must not run on the recorded data. */
    public static Optional<Refused> refusal(Plan plan, Recipe recipe, ClusterData data) {
        return plan.operation().keepsNodesInService()
                ? Optional.empty()
                : pendingFinalize(plan, recipe, data).or(() -> new DataRules(plan, recipe, data).firstBadStep());
    }

    /** Applies the rules to a planner. Advice to start a node is replaced where its data is not fit for that. */
    public static Planner guarding(Planner planner) {
        return (in, request) -> {
            PlanResult result = planner.plan(in, request);
            if (result instanceof Planned planned) {
                return refusal(planned.plan(), in.recipe(), in.data())
                        .<PlanResult>map(refused -> refused)
                        .orElse(result);
            }
            String code = ((Refused) result).code();
            boolean advisesStart = Stream.of(RefusalCode.ALREADY_THERE, RefusalCode.VERSION_UNKNOWN, RefusalCode.OUTAGE)
                    .anyMatch(c -> c.matches(code));
            return advisesStart
                    ? new DataAdvice(in.cluster().name(), in.cluster().nodeNames(), in.recipe(), in.data())
                            .current(in.observations())
                            .filter(r ->
                                    !(RefusalCode.OUTAGE.matches(code) && RefusalCode.DATA_UNKNOWN.matches(r.code())))
                            .<PlanResult>map(refused -> refused)
                            .orElse(result)
                    : result;
        };
    }

    private static Optional<Refused> pendingFinalize(Plan plan, Recipe recipe, ClusterData data) {
        return data.pendingFinalize()
                .filter(f -> plan.operation() instanceof Operation.Upgrade
                        && recipe.phases().containsKey(Phase.FINALIZE)
                        && plan.from().equals(f.version())
                        && plan.to().compareTo(f.version()) > 0)
                .map(f -> new Refused(
                        RefusalCode.FINALIZE_PENDING,
                        "the upgrade to " + f.version() + " has not been finalized",
                        (plan.members().stream().anyMatch(m -> m.version().compareTo(f.version()) > 0)
                                ? "Rota cannot do that, because a node already has a later release, so finalize and upgrade the others with the product's own procedure"
                                : "run 'rota rollouts finalize " + f.rollout() + "', then plan again")));
    }

    /** An upgrade must not count a node as done, and succeed, while its migration is in doubt. */
    private Optional<Refused> uncheckedNode() {
        return plan.members().stream()
                .filter(m -> plan.operation() instanceof Operation.Upgrade
                        && m.version().equals(plan.to())
                        && plan.options().selection().includes(m.node()))
                .flatMap(m -> unknown(plan.hops().get(0), m.node()).stream())
                .findFirst();
    }

    private Optional<Refused> firstBadStep() {
        for (int batch = 0; batch < plan.batches().size(); batch++) {
            for (Plan.Lane lane : plan.batches().get(batch).lanes()) {
                for (Plan.PlannedStep step : lane.steps()) {
                    Optional<Refused> refused = check(plan.hopOf(batch), lane.node(), step.phase());
                    if (refused.isPresent()) {
                        return refused;
                    }
                    if (!step.undo()) {
                        effects.step(batch, lane.node(), step.phase(), false, true);
                    }
                }
            }
        }
        return uncheckedNode();
    }

    private Optional<Refused> check(PlannedHop hop, String node, Phase phase) {
        boolean upgrades =
                plan.operation() instanceof Operation.Upgrade && hop.to().compareTo(hop.from()) > 0;
        if (phase == Phase.MIGRATE && upgrades) {
            return unknown(hop, node).or(() -> migration(hop, node));
        }
        if (phase == Phase.MIGRATE || phase == Phase.FINALIZE) {
            return (phase == Phase.FINALIZE ? advice.nodes() : List.of(node))
                    .stream().flatMap(user -> unknown(hop, user).stream()).findFirst();
        }
        if (phase == Phase.JOIN && !plan.operation().keepsReleaseAndData()) {
            return unfitPeers(hop, node);
        }
        if (phase != Phase.START) {
            return Optional.empty();
        }
        boolean stopped = plan.basis().containsKey(PlanBasis.stopped(node));
        if (plan.operation().restartsInPlace() && !stopped && unknown(hop, node).isPresent()) {
            // The same release already runs on this data, whatever it is.
            return Optional.empty();
        }

        return fit.misfit(effects.shared(), effects.own(node), node, hop.to())
                .map(misfit ->
                        advice.refusal(misfit, node, hop.to(), plan.operation().restartsInPlace()))
                .or(() -> plan.operation().restartsInPlace() ? advice.leftBehind(node, hop.to()) : Optional.empty())
                .or(() -> plan.operation().restartsInPlace() && stopped
                        ? advice.cannotMix(node, hop.to(), DataEffects.running(plan).values().stream())
                        : Optional.empty());
    }

    private Optional<Refused> unknown(PlannedHop hop, String node) {
        Predicate<DataState> contradicted = s -> s.contradiction().isPresent();
        return fit.misfit(
                        effects.shared().filter(contradicted), effects.own(node).filter(contradicted), node, hop.to())
                .map(misfit -> advice.refusal(misfit, node, hop.to(), false));
    }

    /** A node that joins copies the data of its peers, so that of at least one must be known and not too new for its release. */
    private Optional<Refused> unfitPeers(PlannedHop hop, String node) {
        List<Optional<Refused>> peers = advice.nodes().stream()
                .filter(peer -> !peer.equals(node) && effects.own(peer).isPresent())
                .map(peer -> fit.misfit(Optional.empty(), effects.own(peer), peer, hop.to())
                        .filter(m -> m.problem() == DataFit.Problem.UNKNOWN || m.problem() == DataFit.Problem.TOO_NEW)
                        .map(misfit -> advice.refusal(misfit, peer, hop.to(), false)))
                .toList();
        return peers.isEmpty() || peers.contains(Optional.empty()) ? Optional.empty() : peers.get(0);
    }

    /** A migration must start from the data of the hop's source release, or resume a failed migration to the hop's target. */
    private Optional<Refused> migration(PlannedHop hop, String node) {
        Optional<DataState> store = fit.migratesOnce() ? effects.shared() : effects.own(node);
        if (store.filter(s -> s.migratedTo(hop.to())).isPresent()) {
            return Optional.of(new Refused(
                    RefusalCode.STALE_PLAN, "the migration to " + hop.to() + " has already run", "make a new plan"));
        }
        UnaryOperator<Optional<DataState>> resumed = state -> state.map(s -> s.awaits(DataState.Change.RESTORE)
                        || (!fit.sharesData() && s.awaitsOtherMigration(hop.to()))
                ? s
                : new DataState(s.version(), s.floor().filter(f -> f.compareTo(hop.to()) > 0), Optional.empty()));
        return fit.misfit(resumed.apply(effects.shared()), resumed.apply(effects.own(node)), node, hop.from())
                .or(() -> fit.halfMigrated(effects.shared().filter(s -> s.awaitsOtherMigration(hop.to()))))
                .map(misfit -> advice.refusal(misfit, node, hop.from(), true));
    }
}
