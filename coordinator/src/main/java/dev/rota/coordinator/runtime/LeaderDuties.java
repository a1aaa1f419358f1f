package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.Inventory;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.CoordinatorState;
import dev.rota.coordinator.rollout.Entry;
import dev.rota.coordinator.rollout.Event;
import dev.rota.coordinator.rollout.RolloutState;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives the leader: takes over after an election, checks deadlines on each tick, and dispatches what commits call for. Loop only. */
final class LeaderDuties implements Proposer.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderDuties.class);

    private final Replica replica;
    private final Proposer proposer;
    private final RolloutChanges changes;
    private final Dispatcher dispatcher;
    private final Admissions admissions;
    private final SilentAgents silentAgents;
    private final DriftWatch drift;
    private final Members members;
    private final Watchers watchers;
    private final Inventory inventory;
    private final Clock clock;
    private final Runnable periodicWork;

    LeaderDuties(
            Replica replica,
            Proposer proposer,
            RolloutChanges changes,
            Dispatcher dispatcher,
            Admissions admissions,
            SilentAgents silentAgents,
            DriftWatch drift,
            Members members,
            Watchers watchers,
            Inventory inventory,
            Clock clock,
            Runnable periodicWork) {
        this.replica = replica;
        this.proposer = proposer;
        this.changes = changes;
        this.dispatcher = dispatcher;
        this.admissions = admissions;
        this.silentAgents = silentAgents;
        this.drift = drift;
        this.members = members;
        this.watchers = watchers;
        this.inventory = inventory;
        this.clock = clock;
        this.periodicWork = periodicWork;
    }

    void leadershipChanged() {
        long term = replica.leadsTerm();
        if (term == 0) {
            dispatcher.stop();
            admissions.sleep();
            silentAgents.sleep();
            return;
        }
        dispatcher.lead(term);
        // First, so that no step result starts a turn that the calendar no longer allows.
        admissions.read();
        replica.raiseFeatureLevel(members);
        proposer.after(
                proposer.runNow(this::declareConfiguration),
                () -> {
                    admissions.read();
                    reconcileAll();
                },
                failure -> LOG.error("cannot take over: {}", Futures.reason(failure)));
    }

    private Inventory declareConfiguration() throws Refusal {
        if (!proposer.visibleState().inventory().equals(inventory)) {
            proposer.propose(new Entry.InventoryDeclared(inventory));
        }
        Optional<Entry> address = members.undeclared();
        if (address.isPresent()) {
            proposer.propose(address.get());
        }
        return inventory;
    }

    void tick() {
        if (!replica.leader()) {
            return;
        }
        Instant now = clock.now();
        admissions.read();
        active(s -> changes.propose(s.id(), new Event.TimePassed(now)));
        reconcileAll();
        proposer.tip().flatMap(tip -> drift.look(tip, now)).ifPresent(this::recordDrift);
        silentAgents.look();
        periodicWork.run();
        replica.raiseFeatureLevel(members);
    }

    private void recordDrift(Entry entry) {
        proposer.after(
                proposer.runNow(() -> proposer.propose(entry)),
                () -> {},
                failure -> LOG.error("what the nodes run is not recorded: {}", Futures.reason(failure)));
    }

    @Override
    public void rolloutProposed(String id) {
        // If the start of a rollout failed to commit, nothing would cancel its gates.
        if (replica.state().rollout(id).isPresent()) {
            changes.foreseen(id).ifPresent(dispatcher::watch);
        }
    }

    @Override
    public void rolloutSettled(String id) {
        replica.state().rollout(id).ifPresent(s -> {
            reconcile(s);
            watchers.changed(id);
        });
    }

    /** A changed window must reach the rollouts before a step result can start the next node's turn. */
    @Override
    public void transactionProposed() {
        admissions.read();
    }

    @Override
    public void transactionCommitted(CoordinatorState before, CoordinatorState after) {
        if (!before.calendar().equals(after.calendar())) {
            admissions.read();
            // Their forecasts depend on the calendar.
            active(s -> watchers.changed(s.id()));
        }
        if (!before.runs().equals(after.runs())) {
            after.runs().all().stream()
                    .filter(run -> !before.runs().find(run.id()).equals(Optional.of(run)))
                    .forEach(run -> watchers.changed(run.id()));
        }
    }

    void reconcileAll() {
        if (replica.leader()) {
            active(this::reconcile);
        }
    }

    private void reconcile(RolloutState committed) {
        dispatcher.reconcile(committed, changes.foreseen(committed.id()).orElse(committed));
    }

    private void active(Consumer<RolloutState> action) {
        replica.state().rollouts().values().stream()
                .filter(s -> !s.status().ended())
                .toList()
                .forEach(action);
    }
}
