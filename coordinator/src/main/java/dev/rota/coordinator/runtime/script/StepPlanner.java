package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.defaults.DefaultsPlanner;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.planning.PlanCreation;
import dev.rota.coordinator.script.Task;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Plans the operation of a script's step, for a run or for a check. */
public record StepPlanner(ClusterConfig config, PlanCreation plans, ClusterObserver observer, LatestReleases latest) {

    CompletableFuture<Plan> plan(Task.Operation what, boolean dryRun, LatestReleases.Lookup lookup, String by) {
        CompletableFuture<Task.Operation> resolved = what.toLatest()
                ? latest.find(what.cluster(), lookup).thenApply(what::to)
                : CompletableFuture.completedFuture(what);
        // The plan needs no request id: only applying it must not happen twice.
        return resolved.thenCompose(operation -> new DefaultsPlanner(plans, config.defaults(what.cluster()))
                        .plan("", dryRun ? operation.request().dry() : operation.request(), by))
                .exceptionallyCompose(failure -> checked(what, failure));
    }

    /** {@code ALREADY_THERE} says what is installed. The step is done only if the selected nodes also serve. */
    private CompletableFuture<Plan> checked(Task.Operation what, Throwable failure) {
        if (!(Futures.cause(failure) instanceof Refusal no) || !RefusalCode.ALREADY_THERE.matches(no.code())) {
            return CompletableFuture.failedFuture(failure);
        }
        List<String> nodes = config.inventory().cluster(what.cluster()).stream()
                .flatMap(cluster -> cluster.nodeNames().stream())
                .filter(what.request().options().selection()::includes)
                .toList();
        return observer.observe(nodes)
                .thenCompose(view -> CompletableFuture.failedFuture(nodes.stream()
                        .filter(node -> Optional.ofNullable(view.get(node))
                                .filter(NodeObservation::healthy)
                                .isEmpty())
                        .findFirst()
                        .map(node -> Refusal.of(new PlanResult.Refused(
                                HoldCode.NODE_UNHEALTHY.name(),
                                "node " + node + " has the version, but is not seen serving; see 'rota doctor "
                                        + what.cluster() + "'")))
                        .orElse(no)));
    }
}
