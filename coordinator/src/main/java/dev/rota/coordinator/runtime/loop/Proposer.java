package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.JournalFullException;
import dev.rota.coordinator.port.NotLeaderException;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes to the journal without blocking the event loop.
 *
 * <ol>
 *   <li>A transaction runs on the loop and reads the state that all pending entries will produce, its own included. Nothing can come
 *       between its checks and its writes.
 *   <li>Its reply, a result or a refusal, is parked until everything it read or wrote is committed exactly as predicted.
 *   <li>If that fails, a transaction that wrote is refused with the journal's error. One that only read runs again.
 * </ol>
 *
 * <p>A transaction must therefore leave side effects to {@link #onCommit}. {@link #submit}, {@link #prepare} and {@link #visibleState} are thread-safe;
 * everything else belongs to the loop.
 */
public final class Proposer {
    /** The timeout for a reply. After it, the outcome is unknown and the caller must retry. */
    public static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(15);

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<Interceptor> interceptors = new CopyOnWriteArrayList<>();
    /** The states that pending entries will produce, oldest first. */
    private final List<CoordinatorState> pending = new ArrayList<>();
    /** Lets entries of one rollout that commit together be settled once. */
    private final Set<String> unsettled = ConcurrentHashMap.newKeySet();

    private CompletableFuture<Void> newest = CompletableFuture.completedFuture(null);
    private volatile @Nullable Transaction current;
    private volatile AdmissionGuard guard = (before, after) -> Optional.empty();

    private volatile Runnable preparation = () -> {};
    private final Replica replica;
    private final Supplier<CompletionStage<Void>> barrier;
    private final ScheduledExecutorService loop;
    private final Function<NotLeaderException, Refusal> redirect;

    public Proposer(
            Replica replica,
            Supplier<CompletionStage<Void>> barrier,
            ScheduledExecutorService loop,
            Function<NotLeaderException, Refusal> redirect) {
        this.replica = replica;
        this.barrier = barrier;
        this.loop = loop;
        this.redirect = redirect;
    }

    /** Follows the proposals of this member, on the loop. */
    public interface Listener {
        /** An entry for the rollout is pending. */
        void rolloutProposed(String id);

        /** An entry for the rollout was committed or has failed. */
        void rolloutSettled(String id);

        /** A transaction has written, and no other entry has followed yet. */
        void transactionProposed();

        /** All entries of a transaction are committed. */
        void transactionCommitted(CoordinatorState before, CoordinatorState after);
    }

    /** Sees each entry of a transaction before it is decided, on the loop. */
    public interface Interceptor {
        /** Returns the entry to decide. It may first propose entries of its own, which pass the interceptors too. */
        Entry before(Entry entry) throws Refusal;
    }

    private static final class Transaction {
        private final Thread thread = Thread.currentThread();
        private final List<Runnable> effects = new ArrayList<>();
        private final CoordinatorState before;
        private CoordinatorState state;
        private CompletableFuture<Void> committed;
        private boolean wrote;
        private boolean rejected;
        private boolean duty;

        Transaction(CoordinatorState before, CompletableFuture<Void> committed) {
            this.before = before;
            this.state = before;
            this.committed = committed;
        }

        void add(CoordinatorState after, CompletableFuture<Void> commit) {
            // An entry that produces the predicted state also confirms the pending entries that it was based on.
            committed = wrote ? committed.thenCompose(done -> commit) : commit;
            state = after;
            wrote = true;
        }
    }

    public void subscribe(Listener listener) {
        listeners.add(listener);
    }

    public void intercept(Interceptor interceptor) {
        interceptors.add(interceptor);
    }

    /** Sets a task that may propose entries ahead of each transaction and each event of a rollout. */
    public void beforeDecisions(Runnable task) {
        preparation = task;
    }

    void prepareDecision() {
        if (current == null) {
            preparation.run();
        }
    }

    /** Sets the guard that every transition of a rollout must pass. */
    public void guard(AdmissionGuard admission) {
        guard = admission;
    }

    /** Whether the running transaction was started on the loop with {@link #runNow}, which no request does. */
    public boolean runsDuty() {
        return transaction().duty;
    }

    /** The state of the calling thread's transaction; without one, the committed state. */
    public CoordinatorState visibleState() {
        Transaction t = current;
        return t != null && t.thread.equals(Thread.currentThread()) ? t.state : replica.state();
    }

    /** The state after all pending entries; empty on a follower, and from a failed entry until those behind it have ended. */
    public Optional<CoordinatorState> tip() {
        Transaction t = current;
        if (t != null) {
            return Optional.of(t.state);
        }
        return replica.leader() ? replica.tip() : Optional.empty();
    }

    /** The committed state and each state that a pending entry may turn it into. */
    public List<CoordinatorState> possibleStates() {
        return Stream.concat(Stream.of(replica.state()), pending.stream()).toList();
    }

    /** Queues a transaction. The reply completes on the loop, so attach slow work with an executor. */
    public <T> CompletableFuture<T> submit(Futures.Refusable<T> body) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        EventLoops.execute(loop, () -> start(body, reply));
        return reply;
    }

    /** Queues a transaction that skips its body if the request has an {@code earlier} result. */
    public <T> CompletableFuture<T> submit(Supplier<Optional<T>> earlier, Futures.Refusable<T> body) {
        return submit(() -> {
            Optional<T> result = earlier.get();
            return result.isPresent() ? result.get() : body.get();
        });
    }

    /**
     * Begins a request that needs slow work, unless it has an {@code earlier} result. The transaction {@code check} returns that work,
     * which starts once the checked state is committed. The work's final transaction must check again: the state moves on meanwhile.
     */
    public <T> CompletableFuture<T> prepare(
            Supplier<Optional<T>> earlier, Futures.Refusable<Supplier<CompletableFuture<T>>> check) {
        return this.<Supplier<CompletableFuture<T>>>submit(
                        () -> earlier.get().map(result -> () -> CompletableFuture.completedFuture(result)), check)
                .thenCompose(Supplier::get);
    }

    /** Runs a transaction ahead of the queued ones. Transactions do not nest. */
    public <T> CompletableFuture<T> runNow(Futures.Refusable<T> body) {
        if (current != null) {
            throw new IllegalStateException("a transaction is already running");
        }
        CompletableFuture<T> reply = new CompletableFuture<>();
        start(
                () -> {
                    transaction().duty = true;
                    return body.get();
                },
                reply);
        return reply;
    }

    /**
     * Adds an entry to the running transaction. A later refusal does not withdraw it.
     *
     * @return the id of what it creates or changes
     */
    public String propose(Entry proposed) throws Refusal {
        Transaction t = transaction();
        Entry entry = proposed;
        for (Interceptor interceptor : interceptors) {
            entry = interceptor.before(entry);
        }
        Replica.SpeculativeResult speculative = speculate(t.state, entry)
                .orElseThrow(() -> new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.NOT_NOW,
                        "a requirement of the rollout's plan is not met; see 'rota why' for the rollout"));
        if (speculative.outcome() instanceof Outcome.Rejected r) {
            t.rejected = true;
            throw new Refusal(Refusal.Kind.REFUSED, r.code(), r.reason());
        }
        var unused = offer(speculative);
        return ((Outcome.Accepted) speculative.outcome()).subject();
    }

    /**
     * Decides an entry on the {@link #tip}. Every entry passes here. If the guard blocks the result, the reason is appended first and the
     * entry is decided again, so that the rollout records the event and waits.
     *
     * @return empty if the entry must be dropped: it will be proposed again, or the engine would not wait
     */
    Optional<Replica.SpeculativeResult> speculate(CoordinatorState tip, Entry entry) {
        Replica.SpeculativeResult result = replica.speculate(tip, entry);
        Optional<AdmissionGuard.Block> block = block(tip, result);
        if (block.isEmpty()) {
            return Optional.of(result);
        }
        CalendarAdmission closed = block.get().admission();
        if (entry instanceof Entry.RolloutStarted s) {
            return unlessBlocked(
                    tip,
                    new Entry.RolloutStarted(
                            s.requestId(), s.rolloutId(), s.planId(), s.by(), s.at(), s.known(), closed));
        }
        Entry.RolloutChanged c = (Entry.RolloutChanged) entry;
        boolean recurs = c.event() instanceof Event.Admitted || c.event() instanceof Event.GateObserved;
        if (recurs && block.get().brief()) {
            return Optional.empty();
        }
        CoordinatorState waiting = admitted(tip, c, closed);
        long revision = waiting.rollout(c.rolloutId()).orElseThrow().revision();
        return recurs
                ? Optional.empty()
                : unlessBlocked(waiting, new Entry.RolloutChanged(c.requestId(), c.rolloutId(), revision, c.event()));
    }

    /** Appends an admission for the rollout, unless it has it already, and returns the new tip. */
    private CoordinatorState admitted(CoordinatorState tip, Entry.RolloutChanged c, CalendarAdmission admission) {
        if (tip.rollout(c.rolloutId()).orElseThrow().admission().equals(admission)) {
            return tip;
        }
        Event event = new Event.Admitted(admission, c.event().at());
        Replica.SpeculativeResult result =
                replica.speculate(tip, new Entry.RolloutChanged("", c.rolloutId(), c.expectedRevision(), event));
        if (!(result.outcome() instanceof Outcome.Accepted accepted)) {
            return tip;
        }
        var unused = offer(result);
        return accepted.state();
    }

    /** What a closed calendar still permits is the engine's decision. */
    private Optional<Replica.SpeculativeResult> unlessBlocked(CoordinatorState tip, Entry entry) {
        return Optional.of(replica.speculate(tip, entry))
                .filter(result -> block(tip, result)
                        .filter(b -> b.admission().awaitsRequirement())
                        .isEmpty());
    }

    /** The guard reads the tip also outside a transaction, because a withdrawal counts while it is still pending. */
    private Optional<AdmissionGuard.Block> block(CoordinatorState tip, Replica.SpeculativeResult result) {
        if (!(result.outcome() instanceof Outcome.Accepted accepted)
                || !(result.entry() instanceof Entry.RolloutStarted
                        || result.entry() instanceof Entry.RolloutChanged)) {
            return Optional.empty();
        }
        Transaction running = current;
        current = new Transaction(tip, newest);
        try {
            return accepted.state()
                    .rollout(accepted.subject())
                    .flatMap(after -> guard.check(
                            tip.rollout(after.id())
                                    .orElseGet(() -> RolloutState.start(
                                            after.id(), after.plan(), after.startedBy(), after.startedAt())),
                            after));
        } finally {
            current = running;
        }
    }

    /** Defers an effect until what the running transaction read and wrote is committed, even if its reply has timed out by then. */
    public void onCommit(Runnable effect) {
        transaction().effects.add(effect);
    }

    private Transaction transaction() {
        return Objects.requireNonNull(current, "no transaction is running");
    }

    /** Appends an entry accepted on the {@link #tip}. Completes on the loop; fails unless it is committed with the predicted outcome. */
    CompletableFuture<Void> offer(Replica.SpeculativeResult speculative) {
        Entry entry = speculative.entry();
        Outcome.Accepted predicted = (Outcome.Accepted) speculative.outcome();
        Optional<String> rollout = Optional.of(predicted.subject())
                .filter(id -> entry instanceof Entry.RolloutStarted || entry instanceof Entry.RolloutChanged);
        CompletableFuture<Void> commit = new CompletableFuture<>();
        var unused = replica.offer(speculative).whenComplete((outcome, failure) -> {
            rollout.ifPresent(unsettled::add);
            EventLoops.execute(loop, () -> {
                pending.remove(predicted.state());
                EventLoops.guarded(
                                loop,
                                () -> rollout.filter(unsettled::remove)
                                        .ifPresent(id -> listeners.forEach(l -> l.rolloutSettled(id))))
                        .run();
                if (failure == null) {
                    commit.complete(null);
                } else {
                    commit.completeExceptionally(failure);
                }
            });
        });
        pending.add(predicted.state());
        newest = commit;
        Transaction t = current;
        if (t != null) {
            t.add(predicted.state(), commit);
        }
        rollout.ifPresent(id -> listeners.forEach(l -> l.rolloutProposed(id)));
        return commit;
    }

    /** Continues on the loop after {@link #offer} or {@link #runNow}. Exceptions of the continuations are logged. */
    public void after(CompletableFuture<?> commit, Runnable committed, Consumer<Throwable> failed) {
        var unused = commit.whenComplete(
                (done, failure) -> EventLoops.guarded(loop, failure == null ? committed : () -> failed.accept(failure))
                        .run());
    }

    private <T> void start(Futures.Refusable<T> body, CompletableFuture<T> reply) {
        attempt(body, reply);
        if (!reply.isDone()) {
            ScheduledFuture<?> timer =
                    loop.schedule(() -> timeOut(reply), COMMIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            var unused = reply.whenComplete((result, failure) -> timer.cancel(false));
        }
    }

    private void timeOut(CompletableFuture<?> reply) {
        String sentence = "no commit within " + COMMIT_TIMEOUT.toSeconds() + " s; the change may still be committed";
        Runnable unknownOutcome = () -> refuse(reply, JournalException.unknownOutcome(sentence, null));
        replica.delay().ifPresentOrElse(reply::completeExceptionally, unknownOutcome);
    }

    private <T> void attempt(Futures.Refusable<T> body, CompletableFuture<T> reply) {
        if (reply.isDone()) {
            return;
        }
        if (!replica.leader()) {
            refuse(reply, new NotLeaderException(""));
            return;
        }
        if (replica.obstacle().isPresent()) {
            reply.completeExceptionally(replica.obstacle().get());
            return;
        }
        Runnable retry = () -> EventLoops.execute(loop, () -> attempt(body, reply));
        prepareDecision();
        Optional<CoordinatorState> tip = replica.tip();
        if (tip.isEmpty()) {
            var unused = replica.quiet().whenComplete((done, failure) -> retry.run());
            return;
        }
        Transaction t = new Transaction(tip.get(), newest.isDone() ? CompletableFuture.completedFuture(null) : newest);
        Runnable send = decide(t, body, reply);
        after(
                t.committed,
                () -> committed(t, send),
                t.wrote ? failure -> refuse(reply, failure) : failure -> retry.run());
        if (t.wrote) {
            listeners.forEach(
                    l -> EventLoops.guarded(loop, l::transactionProposed).run());
        }
    }

    /** Runs the body and returns the action that sends its reply. */
    private <T> Runnable decide(Transaction t, Futures.Refusable<T> body, CompletableFuture<T> reply) {
        current = t;
        try {
            T result = body.get();
            return () -> reply.complete(result);
        } catch (Refusal e) {
            return t.rejected ? () -> rejectAsLeader(reply, e) : () -> reply.completeExceptionally(e);
        } catch (RuntimeException | AssertionError e) {
            EventLoops.execute(loop, () -> reply.completeExceptionally(e));
            throw e;
        } finally {
            current = null;
        }
    }

    private void committed(Transaction t, Runnable send) {
        try {
            if (t.wrote) {
                listeners.forEach(l -> l.transactionCommitted(t.before, t.state));
            }
            t.effects.forEach(Runnable::run);
        } finally {
            send.run();
        }
    }

    /** A rejected entry is not appended, so only a barrier shows that a deposed leader did not judge it on an outdated state. */
    private void rejectAsLeader(CompletableFuture<?> reply, Refusal rejection) {
        var unused = barrier.get()
                .whenComplete((done, failure) -> EventLoops.execute(loop, () -> {
                    if (failure == null) {
                        reply.completeExceptionally(rejection);
                    } else {
                        refuse(reply, failure);
                    }
                }));
    }

    private void refuse(CompletableFuture<?> reply, Throwable failure) {
        Throwable cause = Futures.cause(failure);
        reply.completeExceptionally(
                cause instanceof NotLeaderException e
                        ? redirect.apply(e)
                        : new Refusal(
                                cause instanceof JournalFullException ? Refusal.Kind.REFUSED : Refusal.Kind.UNAVAILABLE,
                                RefusalCode.JOURNAL,
                                cause instanceof JournalException
                                        ? Futures.reason(cause)
                                        : "the journal failed: " + cause));
    }
}
