package dev.rota.coordinator.runtime.advice.source;

import dev.rota.coordinator.history.ReloadHistory;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.advice.check.PlanCheck;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Completes or undoes a reload that some node lacks. Its plans need the agents' lists of modules, so they are checked asynchronously. */
public record ReloadRemedies(Situation s, PlanCheck plans) {

    /** The future does not fail. */
    public CompletableFuture<List<Remedy>> find() {
        return incompleteReload().map(this::remedies).orElseGet(() -> CompletableFuture.completedFuture(List.of()));
    }

    private CompletableFuture<List<Remedy>> remedies(RolloutState reload) {
        ReloadHistory history = ReloadHistory.of(s.idle(), s.name());
        Remedy draft = Remedy.draft(
                RemedyType.COMPLETE, Direction.CONTINUE, "load the modules of " + reload.id() + " on every node");
        CreatePlanRequest request = CreatePlanRequest.newBuilder()
                .setCluster(s.name())
                .setReload(ModuleChoice.newBuilder().setRollout(reload.id()).addAllNames(history.unreplaced(reload)))
                .build();
        CompletableFuture<Optional<Remedy>> complete =
                ifAccepted(plans.checkWithAgents(s.besideWaiting(), draft, request));
        // A node that has joined or lost a fix is no reason to take it from the others.
        CompletableFuture<Optional<Remedy>> undo = history.open().contains(reload.id())
                ? ifAccepted(new UndoRemedies(s, plans).planned(reload))
                : CompletableFuture.completedFuture(Optional.empty());
        return complete.thenCombine(
                undo,
                (first, second) ->
                        Stream.concat(first.stream(), second.stream()).toList());
    }

    private Optional<RolloutState> incompleteReload() {
        if (s.working().isPresent()) {
            return Optional.empty();
        }
        return s.findings().stream()
                .filter(finding -> finding.id().isEmpty())
                .flatMap(finding -> s.idle().rollout(finding.rollout()).stream())
                .filter(r -> r.plan().reload().isPresent())
                .findFirst();
    }

    private static CompletableFuture<Optional<Remedy>> ifAccepted(CompletableFuture<Remedy> checked) {
        return checked.thenApply(Optional::of).exceptionally(refused -> Optional.empty());
    }
}
