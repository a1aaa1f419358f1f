package dev.rota.coordinator.runtime.advice.source;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.explain.ControlCommand;
import dev.rota.coordinator.history.LastChange;
import dev.rota.coordinator.plan.maintenance.ReloadRollbackPlanner;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.advice.check.PlanCheck;
import dev.rota.coordinator.runtime.advice.model.Direction;
import dev.rota.coordinator.runtime.advice.model.Obstacle;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import dev.rota.coordinator.runtime.advice.model.Undo;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.request.Steps;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Finds the way to undo a cluster's last change, if that is a reload or a reconfiguration. */
public record UndoRemedies(Situation s, PlanCheck plans) {

    /** The next step of the undo. {@code checked} are the remedies of the active rollout. The future does not fail. */
    public CompletableFuture<Optional<Undo>> find(List<Remedy> checked) {
        return s.lastChange()
                .map(change -> find(change, checked).thenApply(Optional::of))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    private CompletableFuture<Undo> find(LastChange change, List<Remedy> checked) {
        Optional<RolloutState> working = s.working()
                .or(() -> s.active().filter(r -> r.id().equals(change.rollout().id())));
        if (working.isPresent()) {
            return CompletableFuture.completedFuture(during(working.get(), change, checked));
        }
        if (change.open().isEmpty()) {
            return CompletableFuture.completedFuture(Undo.done(change.rollout()));
        }
        return planned(change.open().get())
                .thenApply(remedy -> Undo.by(change.rollout(), remedy))
                .exceptionally(failure -> Undo.refused(change.rollout(), obstacle(Futures.cause(failure))));
    }

    /** The checked plan that undoes a change which has ended. */
    CompletableFuture<Remedy> planned(RolloutState change) {
        CreatePlanRequest request = CreatePlanRequest.newBuilder()
                .setCluster(s.name())
                .setRollbackOf(change.id())
                .build();
        if (change.plan().reload().isPresent()) {
            Remedy draft =
                    Remedy.draft(RemedyType.TAKE_BACK, Direction.REPAIR, "load the modules from before " + change.id());
            return plans.checkWithAgents(s.besideWaiting(), draft, request);
        }
        Remedy draft = Remedy.draft(
                RemedyType.PREVIOUS_CONFIGURATION,
                Direction.REPAIR,
                "activate the configuration from before " + change.id());
        try {
            return CompletableFuture.completedFuture(checkedAsFullStopIfNeeded(draft, request));
        } catch (Refusal no) {
            return CompletableFuture.failedFuture(no);
        }
    }

    /** A single server cannot restart without an outage. The remedy says so. */
    private Remedy checkedAsFullStopIfNeeded(Remedy draft, CreatePlanRequest request) throws Refusal {
        try {
            return plans.check(s.besideWaiting(), draft, request);
        } catch (Refusal no) {
            if (!RefusalCode.OUTAGE.matches(no.code())) {
                throw no;
            }
            return plans.check(
                    s.besideWaiting(),
                    draft,
                    request.toBuilder().setMode(Mode.FULL_STOP.label()).build());
        }
    }

    private Undo during(RolloutState active, LastChange change, List<Remedy> checked) {
        RolloutState subject = change.rollout();
        boolean isTheChange = active.id().equals(subject.id());
        if (!isTheChange
                && change.open().isEmpty()
                && !active.plan().operation().recovers()) {
            return Undo.done(subject);
        }
        boolean undoesIt = isTheChange
                ? !active.rollbacks().isEmpty()
                : active.plan().operation().recovers() && LastChange.staysWithinRelease(active.plan());
        Optional<Remedy> way = Optional.empty();
        if (undoesIt) {
            way = first(checked, RemedyType.FOLLOW, RemedyType.RESUME, RemedyType.RETRY, RemedyType.LAST_GOOD);
        } else if (isTheChange) {
            way = first(checked, RemedyType.ROLLBACK_ALL, RemedyType.ROLLBACK, RemedyType.LAST_GOOD);
            Optional<String> oneWay =
                    active.plan().reload().flatMap(any -> ReloadRollbackPlanner.obstacle(active.plan()));
            if (way.isEmpty() && oneWay.isPresent()) {
                return Undo.refused(subject, new Obstacle(RefusalCode.NO_WAY_BACK, oneWay.get()));
            }
            way = way.or(() -> Optional.of(halt(active)));
        }
        return way.map(remedy -> Undo.by(subject, remedy))
                .orElseGet(() -> Undo.refused(
                        subject,
                        new Obstacle(
                                RefusalCode.CLUSTER_BUSY,
                                "rollout " + active.id() + " is "
                                        + active.status().label() + "; see 'rota why " + active.id() + "'")));
    }

    /** The undo can be planned only when it is known which nodes the rollout has reached. */
    private static Remedy halt(RolloutState active) {
        boolean aborting = active.status() instanceof RolloutStatus.Stopping stopping && stopping.abort();
        return Remedy.draft(
                        RemedyType.HALT,
                        Direction.REPAIR,
                        "end " + active.id()
                                + " at its next safe point, and then undo it on the nodes that it has reached",
                        aborting ? Steps.follow(active.id()) : Steps.control(ControlCommand.ABORT, active.id()))
                .withTitle("Stop, then undo")
                .withPartial(true);
    }

    private static Optional<Remedy> first(List<Remedy> checked, RemedyType... preferred) {
        return Stream.of(preferred)
                .flatMap(type -> checked.stream().filter(remedy -> remedy.type() == type))
                .findFirst();
    }

    private static Obstacle obstacle(Throwable failure) {
        return new Obstacle(
                failure instanceof Refusal no ? no.code() : RefusalCode.NOT_NOW.name(),
                String.valueOf(failure.getMessage()));
    }
}
