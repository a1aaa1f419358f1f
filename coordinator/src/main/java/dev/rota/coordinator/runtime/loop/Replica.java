package dev.rota.coordinator.runtime.loop;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.port.Measurements;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's copy of the replicated state. It applies committed records in order and, on the leader, proposes new ones. Proposals are
 * pipelined: each is decided on the speculative state after the pending ones, and fails if one of those does.
 */
public final class Replica implements Journal.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(Replica.class);

    private final Journal journal;
    private final Consumer<Throwable> fatal;
    private final Consumer<Boolean> leadershipChanged;
    private final BiFunction<CoordinatorState, Entry, Outcome> ledger;
    private final CommitListener changes;
    /** Oldest first; guarded by itself. */
    private final Deque<Proposal> pending = new ArrayDeque<>();
    /** A pending proposal failed, so later speculative states are invalid; guarded by {@code pending}. */
    private boolean speculationInvalid;

    /** The append that raises the feature level; guarded by {@code pending}. */
    private CompletableFuture<?> activation = CompletableFuture.completedFuture(null);

    /** Completes once the journal has a feature level at which this release decides. */
    private final CompletableFuture<Void> writable = new CompletableFuture<>();

    private volatile Optional<Refusal> obstacle = Optional.empty();
    private volatile Optional<Refusal> silentMember = Optional.empty();
    private volatile JournalState committed = JournalState.empty();
    private volatile long leadsTerm;
    private volatile Measurements measurements = Measurements.NONE;
    private final List<Runnable> observers = new CopyOnWriteArrayList<>();

    /** {@code ledger} applies an entry to a state. {@code changes} receives the committed entries. */
    public Replica(
            Journal journal,
            Consumer<Boolean> leadershipChanged,
            Consumer<Throwable> fatal,
            BiFunction<CoordinatorState, Entry, Outcome> ledger,
            CommitListener changes) {
        this.journal = journal;
        this.leadershipChanged = leadershipChanged;
        this.fatal = fatal;
        this.ledger = ledger;
        this.changes = changes;
    }

    /** A record that is being committed. */
    private static final class Proposal {
        private final byte[] bytes;
        private final SpeculativeResult speculative;
        private final long proposedNanos = System.nanoTime();
        private boolean applied;
        private CompletableFuture<?> ended = CompletableFuture.completedFuture(null);

        Proposal(SpeculativeResult speculative) {
            this.bytes = speculative.decision.bytes().toByteArray();
            this.speculative = speculative;
        }
    }

    /** A decision that is not committed yet, and the state it was made on. */
    record SpeculativeResult(Entry entry, JournalState before, JournalState.Decision decision) {
        Outcome outcome() {
            return decision.outcome();
        }
    }

    public CoordinatorState state() {
        return committed.state();
    }

    public int featureLevel() {
        return committed.featureLevel();
    }

    public boolean leader() {
        return journal.leader();
    }

    public long term() {
        return journal.term();
    }

    /** The term in which this member leads, as last reported by the journal; 0 on a follower. */
    public long leadsTerm() {
        return leadsTerm;
    }

    // Only one thread at a time may propose.

    /** The state once all pending records are committed. Empty while that is unknown: ask again after {@link #quiet()}. */
    public Optional<CoordinatorState> tip() {
        synchronized (pending) {
            return writable.isDone() && mayAppend() ? Optional.of(newest().state()) : Optional.empty();
        }
    }

    private JournalState newest() {
        synchronized (pending) {
            Proposal last = pending.peekLast();
            return last == null ? committed : last.speculative.decision.next();
        }
    }

    /** Decides an entry on a {@link #tip()}. It is rejected as stale if the tip has been replaced since. */
    SpeculativeResult speculate(CoordinatorState tip, Entry entry) {
        JournalState before = newest();
        return new SpeculativeResult(
                entry,
                before,
                before.state().equals(tip)
                        ? before.decide(entry, ledger)
                        : before.rejected(
                                RefusalCode.STALE,
                                "the state changed while the request was being processed; try again"));
    }

    /** Completes, on the journal's thread, once the journal has a feature level at which this release decides. */
    public CompletableFuture<Void> writable() {
        return writable;
    }

    /** Why the journal is not {@link #writable}, if waiting does not help. */
    Optional<Refusal> obstacle() {
        return writable.isDone() ? Optional.empty() : obstacle;
    }

    /** Why this leader's journal is not {@link #writable} yet, if it waits for a coordinator's answer. */
    Optional<Refusal> delay() {
        return leader() && !writable.isDone() ? silentMember : Optional.empty();
    }

    /**
     * Raises the feature level to what every coordinator supports. An older journal first gets the level of the previous release, for which
     * only the connected coordinators count. Nothing is decided until that append has ended.
     */
    public void raiseFeatureLevel(CoordinatorMembers members) {
        if (featureLevel() == FeatureLevel.SUPPORTED) {
            return;
        }
        obstacle = members.incompatibleMember();
        silentMember = members.silentMember();
        boolean newInstallation = state().equals(CoordinatorState.empty());
        boolean compatible = obstacle.isEmpty() && (newInstallation || silentMember.isEmpty());
        int level = Math.max(members.commonLevel(), compatible ? FeatureLevel.PREVIOUS : 0);
        if (level >= FeatureLevel.PREVIOUS && level > featureLevel() && mayAppend()) {
            CompletableFuture<?> appended = journal.append(JournalState.activation(level))
                    .toCompletableFuture()
                    .whenComplete((index, failure) -> {
                        if (failure == null) {
                            LOG.info(
                                    "feature level {} is committed: older coordinators can no longer open the journal",
                                    featureLevel());
                        } else {
                            LOG.warn("the feature level was not raised: {}", failure.getMessage());
                        }
                    });
            synchronized (pending) {
                activation = appended;
            }
        }
    }

    private boolean mayAppend() {
        synchronized (pending) {
            return activation.isDone() && !speculationInvalid;
        }
    }

    /**
     * Appends a decision, unless it is a rejection.
     *
     * @return completes with its outcome once it is committed and applied; fails with a {@link JournalException} if it was not, or if
     *     that is unknown
     */
    CompletableFuture<Outcome> offer(SpeculativeResult speculative) {
        if (speculative.outcome() instanceof Outcome.Rejected) {
            return CompletableFuture.completedFuture(speculative.outcome());
        }
        Proposal p = new Proposal(speculative);
        synchronized (pending) {
            pending.add(p);
        }
        CompletableFuture<Outcome> result =
                journal.append(p.bytes).toCompletableFuture().handle((index, failure) -> ended(p, failure));
        p.ended = result;
        return result;
    }

    private Outcome ended(Proposal p, @Nullable Throwable failure) {
        boolean applied;
        synchronized (pending) {
            applied = p.applied;
            pending.remove(p);
            speculationInvalid = !pending.isEmpty() && (speculationInvalid || failure != null || !applied);
        }
        if (failure == null && applied) {
            measurements.committed(Duration.ofNanos(System.nanoTime() - p.proposedNanos));
        } else {
            measurements.commitFailed();
        }
        if (failure != null) {
            throw failure instanceof CompletionException c ? c : new CompletionException(failure);
        }
        if (!applied) {
            throw new CompletionException(JournalException.unknownOutcome(
                    "the state changed while the request was being committed; try again", null));
        }
        return p.speculative.outcome();
    }

    /** Completes, normally or not, when the journal is writable and all appends that are pending now have ended. */
    public CompletableFuture<?> quiet() {
        synchronized (pending) {
            Proposal last = pending.peekLast();
            if (!writable.isDone()) {
                return writable;
            }
            if (!activation.isDone()) {
                return activation;
            }
            return last == null ? CompletableFuture.completedFuture(null) : last.ended;
        }
    }

    @Override
    public void committed(long index, byte[] bytes) {
        JournalState before = committed;
        Optional<SpeculativeResult> own = claim(before, bytes);
        JournalState.Applied applied = own.map(
                        f -> new JournalState.Applied(f.decision.next(), Optional.of(f.entry), Optional.empty()))
                .orElseGet(() -> apply(before, index, bytes));
        advance(applied.next());
        applied.skipped().ifPresent(why -> LOG.warn("journal record {} has no effect: {}", index, why));
        applied.cause().ifPresent(entry -> changes.applied(index, entry, before.state(), state()));
        observers.forEach(Runnable::run);
    }

    private void advance(JournalState next) {
        committed = next;
        if (next.featureLevel() >= FeatureLevel.PREVIOUS) {
            writable.complete(null);
        }
    }

    /** Reports the commits of this member's proposals from now on. Thread-safe. */
    public void measure(Measurements to) {
        measurements = to;
    }

    /** Calls {@code observer} after each committed record and restored snapshot, on the journal's thread. */
    public void observe(Runnable observer) {
        observers.add(observer);
    }

    private static JournalState.Applied apply(JournalState before, long index, byte[] bytes) {
        try {
            return before.apply(bytes);
        } catch (RuntimeException e) {
            // The journal reports only the innermost cause, which would lack the index.
            IllegalArgumentException failure =
                    new IllegalArgumentException("record " + index + " cannot be applied: " + e.getMessage());
            failure.addSuppressed(e);
            throw failure;
        }
    }

    /** This member's own decision for a record, if it was made on the state that the record meets. */
    private Optional<SpeculativeResult> claim(JournalState before, byte[] bytes) {
        synchronized (pending) {
            for (Proposal p : pending) {
                if (p.speculative.before.equals(before) && Arrays.equals(p.bytes, bytes)) {
                    p.applied = true;
                    return Optional.of(p.speculative);
                }
            }
            return Optional.empty();
        }
    }

    @Override
    public byte[] snapshot() {
        return committed.snapshot();
    }

    @Override
    public void restore(byte[] snapshot) {
        advance(JournalState.restore(snapshot));
        observers.forEach(Runnable::run);
    }

    @Override
    public void leadership(boolean leader, long term) {
        LOG.info(
                leader ? "this coordinator is the leader in term {}" : "this coordinator is not the leader in term {}",
                term);
        leadsTerm = leader ? term : 0;
        leadershipChanged.accept(leader);
    }

    @Override
    public void halted(Throwable cause) {
        fatal.accept(cause);
    }
}
