package dev.rota.coordinator.service.remedy;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.text.Digest;
import dev.rota.contract.text.Text;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.summary.RemedyResults;
import dev.rota.wire.operator.v1.GetRecoveryRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.RemedyProgress;
import dev.rota.wire.operator.v1.RemedyProgress.State;
import dev.rota.wire.operator.v1.RemedyResult;
import dev.rota.wire.operator.v1.RemedyStep;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.TakeRemedyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes one remedy, and then the further ways to its goal that need no new consent. It ends when a rollout waits for an operator. Thread-safe. */
final class RemedyExecution {
    private static final Logger LOG = LoggerFactory.getLogger(RemedyExecution.class);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration POLL_CALENDAR = Duration.ofSeconds(30);

    /** A pause cannot end a wait for a node that never starts. The adviser then has another way. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(15);

    /** A rollback needs a few remedies at most, each of which finishes a part of it. */
    private static final int MAX_REMEDIES = 8;

    private final RemedyContext context;
    private final Identity.Operator caller;
    private final TakeRemedyRequest request;
    private final RemedySteps steps;
    private final List<Remedy> taken = new CopyOnWriteArrayList<>();
    private final AtomicInteger sent = new AtomicInteger();
    private volatile boolean replaced;

    // Guarded by this.
    private final RemedyProgress.Builder progress;
    private CompletableFuture<Void> change = new CompletableFuture<>();
    private Optional<Throwable> failure = Optional.empty();

    RemedyExecution(RemedyContext context, Identity.Operator caller, TakeRemedyRequest request) {
        this.context = context;
        this.caller = caller;
        this.request = request;
        this.steps = new RemedySteps(context, caller, request, context.clock().now());
        this.progress =
                RemedyProgress.newBuilder().setId(request.getRequestId()).setState(State.STATE_RUNNING);
    }

    /** {@code accepted} runs before the first step that changes something. */
    void start(Runnable accepted) {
        continueAfter(context.api().recovery().current(caller, request.getCluster()), advice -> {
            Remedy remedy = Futures.unchecked(() -> permitted(advice));
            RemedyGoal goal = RemedyGoal.of(advice, remedy);
            if (goal.kind() != RemedyGoal.Kind.SOUND || !onlyWaits(remedy)) {
                accepted.run();
            }
            synchronized (this) {
                progress.setTitle(remedy.getTitle());
            }
            take(goal, remedy);
        });
    }

    /** Sends no further step, if it works on that cluster. */
    void giveWay(String cluster) {
        if (request.getCluster().equals(cluster)) {
            replaced = true;
        }
    }

    /** The remedy as it is now. A question can stay open for hours: its precondition may be met meanwhile, or its cost may change. */
    private Remedy permitted(Recovery advice) throws Refusal {
        Remedy shown = request.getRemedy();
        Remedy now = Stream.of(advice.getRemediesList(), advice.getRollbacksList(), List.of(advice.getUndo()))
                .flatMap(List::stream)
                .filter(r -> r.getStepsCount() > 0 && r.getName().equals(shown.getName()))
                // Nobody has read the terms of an unattended choice, and those of a running rollout keep changing.
                .filter(r -> RemedyGoal.sameTerms(r, shown) || !request.getAttended())
                .filter(r -> !r.hasPrecondition()
                        || shown.getPrecondition().getBlocks()
                        || r.getPrecondition().equals(shown.getPrecondition()))
                .min(Comparator.comparing(r -> !RemedyGoal.sameTerms(r, shown)))
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.NOT_NOW,
                        request.getCluster() + " has changed since this was shown, so nothing was done"));
        if (now.getPrecondition().getBlocks()) {
            throw Refusal.of(new PlanResult.Refused(
                    now.getPrecondition().getCode(),
                    "first " + now.getPrecondition().getSentence()));
        } else if (!now.getLoses().isEmpty() && !request.getAcceptLoss()) {
            throw new Refusal(Refusal.Kind.REFUSED, RefusalCode.DATA_LOST, "this loses " + now.getLoses());
        } else if (now.getNeedsReason() && request.getReason().isBlank()) {
            throw Requests.usage("this choice needs a reason");
        }
        return now;
    }

    private void take(RemedyGoal goal, Remedy remedy) {
        if (!onlyWaits(remedy)) {
            taken.add(remedy);
        }
        send(goal, remedy.getStepsList());
    }

    private static boolean onlyWaits(Remedy remedy) {
        return remedy.getStepsList().stream().allMatch(RemedyStep::hasFollow);
    }

    private void send(RemedyGoal goal, List<RemedyStep> left) {
        if (left.isEmpty()) {
            GetRecoveryRequest q = GetRecoveryRequest.newBuilder()
                    .setCluster(request.getCluster())
                    .build();
            continueAfter(context.api().recovery().get(caller, q), advice -> judge(goal, advice));
        } else if (replaced) {
            end(State.STATE_STOPPED, "another remedy was chosen meanwhile");
        } else {
            String id = Text.prefix(Digest.sha256(request.getRequestId()), 32) + "." + sent.incrementAndGet();
            continueAfter(steps.send(left.get(0), id), result -> {
                update(b -> b.addResults(result));
                await(
                        goal,
                        result,
                        left.subList(1, left.size()),
                        context.clock().now().plus(ASK_AGAIN));
            });
        }
    }

    /** Waits for the rollout of a step, and then sends the others. */
    private void await(RemedyGoal goal, RemedyResult result, List<RemedyStep> left, Instant askAgain) {
        Rollout rollout = RemedyResults.rollout(result);
        Optional<RolloutStatus> status =
                context.state().get().rollout(rollout.getId()).map(RolloutState::status);
        if (result.hasStored()) {
            end(State.STATE_UNFINISHED, "plan " + result.getStored().getId() + " is stored, and cannot start yet");
            return;
        } else if (status.isEmpty()) {
            send(goal, left);
            return;
        }
        boolean awaitsCalendar = status.get() instanceof RolloutStatus.WaitingForCalendar;
        boolean moves = awaitsCalendar
                || (!status.get().ended() && status.get().waitsSince().isEmpty());
        boolean patient = !result.hasStopping()
                || !left.isEmpty()
                || context.clock().now().isBefore(askAgain);
        if (moves && patient && !replaced) {
            continueAfter(context.pause(awaitsCalendar ? POLL_CALENDAR : POLL), passed -> {
                var unused = Futures.unchecked(this::requireLeader);
                await(goal, result, left, askAgain);
            });
            return;
        }
        boolean didItsWork = result.hasStopping()
                ? left.isEmpty() || status.get().ended()
                : status.get().ended() && !(status.get() instanceof RolloutStatus.Aborted);
        if (result.hasStopping() && !moves && !status.get().label().equals(rollout.getState())) {
            GetRolloutRequest q =
                    GetRolloutRequest.newBuilder().setRollout(rollout.getId()).build();
            continueAfter(context.api().rollouts().getAtOnce(caller, q), stopped -> {
                RemedyResult report =
                        RemedyResult.newBuilder().setStopping(stopped).build();
                update(b -> b.addResults(report));
                await(goal, report, left, askAgain);
            });
        } else if (didItsWork) {
            send(goal, left);
        } else {
            end(
                    State.STATE_STOPPED,
                    "rollout " + rollout.getId() + " is " + status.get().label());
        }
    }

    private boolean requireLeader() throws Refusal {
        context.gate().requireLeader();
        return true;
    }

    private void judge(RemedyGoal goal, Recovery advice) {
        Optional<Remedy> next = goal.next(advice).filter(this::needsNoConsent);
        if (goal.isReached(advice)) {
            end(State.STATE_SUCCEEDED, "");
        } else if (next.isPresent()) {
            take(goal, next.get());
        } else {
            end(State.STATE_UNFINISHED, advice.getProblemsCount() == 0 ? advice.getImpact() : advice.getProblems(0));
        }
    }

    private boolean needsNoConsent(Remedy next) {
        boolean needsOperator = next.getStepsCount() == 0
                || next.hasPrecondition()
                || next.getNeedsReason()
                || !next.getDoubt().isEmpty();
        boolean lossIsAccepted = next.getLoses().isEmpty() || (request.getAcceptLoss() && !request.getAttended());
        boolean outageIsAccepted = !RemedyGoal.stopsService(next)
                || !request.getAttended()
                || RemedyGoal.stopsService(request.getRemedy());
        boolean leadsInCircle =
                taken.size() == MAX_REMEDIES || taken.stream().anyMatch(earlier -> RemedyGoal.sameTerms(earlier, next));
        return !needsOperator && lossIsAccepted && outageIsAccepted && !leadsInCircle;
    }

    /** Each step begins a new chain of futures, so that a long wait does not build a long one. */
    private <T> void continueAfter(CompletableFuture<T> future, Consumer<T> next) {
        var unused = future.thenAccept(next).exceptionally(thrown -> {
            Throwable cause = Futures.cause(thrown);
            if (!(cause instanceof Refusal)) {
                LOG.error("the remedy {} of {} has failed", request.getRemedy().getName(), request.getCluster(), cause);
            }
            synchronized (this) {
                failure = Optional.of(cause);
            }
            end(
                    State.STATE_STOPPED,
                    cause instanceof Refusal
                            ? String.valueOf(cause.getMessage())
                            : "internal error in the coordinator; see its log");
            return null;
        });
    }

    private void end(State state, String sentence) {
        update(b -> b.setState(state).setSentence(sentence));
    }

    private void update(Consumer<RemedyProgress.Builder> edit) {
        CompletableFuture<Void> happened;
        synchronized (this) {
            edit.accept(progress);
            happened = change;
            change = new CompletableFuture<>();
        }
        happened.complete(null);
    }

    /** Completes when there are more results than that, or none will follow. */
    synchronized CompletableFuture<Void> changeAfter(int known) {
        boolean waits = progress.getState() == State.STATE_RUNNING && progress.getResultsCount() <= known;
        return waits ? change : CompletableFuture.completedFuture(null);
    }

    /** Fails with the refusal of a step, once the caller has all results before it. */
    synchronized CompletableFuture<RemedyProgress> progress(int known) {
        if (failure.isEmpty() || known < 0) {
            return CompletableFuture.completedFuture(progress.build());
        }
        return progress.getResultsCount() > known
                ? CompletableFuture.completedFuture(progress.build().toBuilder()
                        .setState(State.STATE_RUNNING)
                        .build())
                : CompletableFuture.failedFuture(failure.get());
    }
}
