package dev.rota.coordinator.runtime;

import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.calendar.AdmissionScheduler;
import dev.rota.coordinator.runtime.dispatch.Dispatcher;
import dev.rota.coordinator.runtime.dispatch.SilentAgentMonitor;
import dev.rota.coordinator.runtime.drift.DriftMonitor;
import dev.rota.coordinator.runtime.inventory.AgentRoster;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.coordinator.runtime.loop.RolloutProposer;
import dev.rota.coordinator.runtime.loop.Watchers;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives the leader: takes over after an election, checks deadlines on each tick, and dispatches what commits call for. Confined to the event loop. */
final class LeaderDuties implements Proposer.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderDuties.class);

    private final Replica replica;
    private final Proposer proposer;
    private final RolloutProposer changes;
    private final Dispatcher dispatcher;
    private final AdmissionScheduler admissions;
    private final SilentAgentMonitor silentAgents;
    private final DriftMonitor drift;
    private final CoordinatorMembers members;
    private final Watchers watchers;
    private final ClusterConfig config;
    private final AgentRoster roster;
    private final Clock clock;
    private final Runnable periodicWork;

    LeaderDuties(
            Replica replica,
            Proposer proposer,
            RolloutProposer changes,
            Dispatcher dispatcher,
            AdmissionScheduler admissions,
            SilentAgentMonitor silentAgents,
            DriftMonitor drift,
            CoordinatorMembers members,
            Watchers watchers,
            ClusterConfig config,
            AgentRoster roster,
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
        this.config = config;
        this.roster = roster;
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
        replica.raiseFeatureLevel(members);
        if (!replica.writable().isDone()) {
            // This method is called again when it is.
            return;
        }
        dispatcher.lead(term);
        // First, so that no step result starts a turn that the calendar no longer allows.
        admissions.read();
        proposer.after(
                proposer.runNow(this::declareConfiguration),
                () -> {
                    admissions.read();
                    reconcileAll();
                },
                failure -> LOG.error("cannot take over as leader: {}", Futures.reason(failure)));
    }

    /** Commits the clusters of a reloaded configuration, if this member leads. */
    void configurationChanged() {
        if (replica.leader()) {
            proposer.after(
                    proposer.runNow(this::declareConfiguration),
                    this::reconcileAll,
                    failure -> LOG.error("cannot commit the reloaded clusters: {}", Futures.reason(failure)));
        }
    }

    private Inventory declareConfiguration() throws Refusal {
        Inventory inventory = config.inventory().declared();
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
        if (!replica.writable().isDone()) {
            replica.raiseFeatureLevel(members);
            return;
        }
        Instant now = clock.now();
        admissions.read();
        active(s -> {
            if (dispatcher.deadlinesApply(s, now)) {
                changes.propose(s.id(), new Event.TimePassed(now));
            }
        });
        reconcileAll();
        proposer.tip()
                .filter(roster::matches)
                .flatMap(tip -> drift.detect(tip, now))
                .ifPresent(this::recordDrift);
        dispatcher.endWaits(now);
        silentAgents.check();
        periodicWork.run();
        replica.raiseFeatureLevel(members);
    }

    private void recordDrift(Entry entry) {
        proposer.after(
                proposer.runNow(() -> proposer.propose(entry)),
                () -> {},
                failure -> LOG.error("cannot record the nodes' state: {}", Futures.reason(failure)));
    }

    @Override
    public void rolloutProposed(String id) {
        // If the start of a rollout failed to commit, nothing would cancel its gates.
        if (replica.state().rollout(id).isPresent()) {
            changes.speculativeState(id).ifPresent(dispatcher::watch);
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
        if (replica.leader() && replica.writable().isDone()) {
            active(this::reconcile);
        }
    }

    private void reconcile(RolloutState committed) {
        dispatcher.reconcile(committed, changes.speculativeState(committed.id()).orElse(committed));
    }

    private void active(Consumer<RolloutState> action) {
        replica.state().rollouts().values().stream()
                .filter(s -> !s.status().ended())
                .toList()
                .forEach(action);
    }
}
