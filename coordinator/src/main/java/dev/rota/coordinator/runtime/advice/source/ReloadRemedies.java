package dev.rota.coordinator.runtime.advice.source;

import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.advice.check.PlanCheck;
import dev.rota.coordinator.runtime.advice.model.DataEffect;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Completes or undoes a reload. Its plans need the agents' lists of modules, so these remedies are checked asynchronously. */
public record ReloadRemedies(Situation s, PlanCheck plans) {
    /** The way to undo the cluster's last change, if that is a reload or a reconfiguration that has ended. The future does not fail. */
    public CompletableFuture<Optional<Remedy>> undoLastChange() {
        Optional<RolloutState> change =
                s.lastChangeWithinRelease().filter(r -> s.active().isEmpty());
        if (change.filter(r -> r.plan().reload().isPresent()).isPresent()) {
            return undo(change.get().id());
        }
        return CompletableFuture.completedFuture(
                change.filter(r -> !r.facts().upgraded().isEmpty()).map(this::previousConfiguration));
    }

    /** Activated files have become the last good ones, and only the agent has the copy before them. */
    private Remedy previousConfiguration(RolloutState r) {
        String task = "run 'rota-agent configuration --restore --previous' on "
                + NameLists.text(r.facts().upgraded()) + ", and then 'rota reconfigure " + s.name() + "'";
        return Remedy.draft(RemedyType.PREVIOUS_CONFIGURATION, Direction.REPAIR, "")
                .blockedBy(DiagnosticCode.MANUAL_STEP.name(), "to undo the reconfiguration " + r.id() + ", " + task)
                .withData(DataEffect.UNSTATED)
                .withPartial(true);
    }

    /** The ways to complete or undo a reload that has not reached every node. The future does not fail. */
    public CompletableFuture<List<Remedy>> ofIncompleteReload() {
        return incompleteReload()
                .map(id -> complete(id)
                        .thenCombine(
                                undo(id),
                                (first, second) -> Stream.concat(first.stream(), second.stream())
                                        .toList()))
                .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    private Optional<String> incompleteReload() {
        if (s.active().isPresent()) {
            return Optional.empty();
        }
        return s.findings().stream()
                .filter(finding -> finding.id().isEmpty())
                .flatMap(finding -> s.idle().rollout(finding.rollout()).stream())
                .filter(r -> r.plan().reload().isPresent())
                .map(RolloutState::id)
                .findFirst();
    }

    private CompletableFuture<Optional<Remedy>> complete(String reload) {
        return check(
                Remedy.draft(
                        RemedyType.COMPLETE, Direction.CONTINUE, "load the modules of " + reload + " on every node"),
                request()
                        .setReload(ModuleChoice.newBuilder().setRollout(reload))
                        .build());
    }

    private CompletableFuture<Optional<Remedy>> undo(String reload) {
        return check(
                Remedy.draft(RemedyType.TAKE_BACK, Direction.REPAIR, "load the modules from before " + reload),
                request().setRollbackOf(reload).build());
    }

    private CreatePlanRequest.Builder request() {
        return CreatePlanRequest.newBuilder().setCluster(s.name());
    }

    private CompletableFuture<Optional<Remedy>> check(Remedy draft, CreatePlanRequest request) {
        return plans.planner()
                .dryRun(request)
                .thenApply(plan -> Optional.of(Futures.unchecked(() -> plans.check(s, draft, request, plan))))
                .exceptionally(refused -> Optional.empty());
    }
}
