package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.ClusterObserver;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.release.LatestReleases;
import dev.rota.coordinator.runtime.release.PassedOver;
import dev.rota.coordinator.runtime.release.UnattendedUpgrades;
import dev.rota.coordinator.runtime.release.UnattendedUpgrades.Choice;
import dev.rota.coordinator.runtime.release.UnattendedUpgrades.Keep;
import dev.rota.coordinator.script.Task;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Plans the operation of a script's step, for a run or for a check. */
public record StepPlanner(UnattendedUpgrades upgrades, ClusterObserver observer) {

    /** The step's plan, or why the step is passed over. With {@code to: latest} it can be both. */
    CompletableFuture<Choice> plan(Task.Operation what, boolean dryRun, LatestReleases.Lookup lookup, String by) {
        CompletableFuture<Choice> choice = what.toLatest() ? latest(what, dryRun, lookup, by) : exact(what, dryRun, by);
        return choice.exceptionallyCompose(failure -> checked(what, failure));
    }

    private CompletableFuture<Choice> latest(
            Task.Operation what, boolean dryRun, LatestReleases.Lookup lookup, String by) {
        Optional<RolloutState> waiting =
                ClusterQueue.obstacle(upgrades.state().get(), what.request()).filter(ClusterQueue::onlyWaits);
        if (waiting.isPresent()) {
            String cause = ClusterQueue.describe(waiting.get()) + "; see 'rota why "
                    + waiting.get().id() + "'";
            return CompletableFuture.completedFuture(new Choice(
                    Optional.empty(),
                    Optional.of(new PassedOver("the upgrade", RefusalCode.CLUSTER_BUSY.name(), cause, true))));
        }
        Keep ahead = lookup == LatestReleases.Lookup.RECORDED ? Keep.NONE : Keep.AWAITED;
        return upgrades.latest()
                .find(what.cluster(), lookup)
                .thenCompose(releases -> upgrades.choose(
                        releases, to -> what.to(to).request(), lookup, dryRun ? ahead : Keep.CHOSEN, by));
    }

    /** A restart that would drop a hot fix is passed over. Any other such step fails, because its work is left undone. */
    private CompletableFuture<Choice> exact(Task.Operation what, boolean dryRun, String by) {
        // The plan needs no request id: only applying it must not happen twice.
        return upgrades.plan(dryRun ? what.request().dry() : what.request(), by).thenCompose(plan -> {
            Optional<PassedOver> why = PassedOver.droppedFixes("the " + what.label(), plan);
            return why.isPresent() && what.kind() != OperationKind.RESTART
                    ? CompletableFuture.failedFuture(Refusal.of(
                            new PlanResult.Refused(why.get().code(), why.get().sentence())))
                    : CompletableFuture.completedFuture(
                            new Choice(Optional.of(plan).filter(any -> why.isEmpty()), why));
        });
    }

    /** {@code ALREADY_THERE} says what is installed. The step is done only if the selected nodes also serve. */
    private CompletableFuture<Choice> checked(Task.Operation what, Throwable failure) {
        if (!(Futures.cause(failure) instanceof Refusal no) || !RefusalCode.ALREADY_THERE.matches(no.code())) {
            return CompletableFuture.failedFuture(failure);
        }
        List<String> nodes = upgrades.config().inventory().cluster(what.cluster()).stream()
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
