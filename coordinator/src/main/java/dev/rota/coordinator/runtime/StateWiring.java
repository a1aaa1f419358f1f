package dev.rota.coordinator.runtime;

import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.CoordinatorStateMachine.Outcome;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.EvidenceLedger;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.CoordinatorAddresses;
import dev.rota.coordinator.runtime.loop.CoordinatorMembers;
import dev.rota.coordinator.runtime.loop.EventLoops;
import dev.rota.coordinator.runtime.loop.InventoryDigest;
import dev.rota.coordinator.runtime.loop.LeadershipListeners;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.runtime.loop.Watchers;
import dev.rota.coordinator.runtime.notification.Announcements;
import dev.rota.coordinator.runtime.notification.Notifier;
import dev.rota.coordinator.runtime.quorum.MemberChanges;
import dev.rota.coordinator.runtime.quorum.ReadBarrier;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The replicated state, the event loop that changes it, and the listeners of its changes. */
final class StateWiring {
    final ScheduledExecutorService loop;
    final Executor post;
    final Journal journal;
    final Clock clock;
    final Trigger ticks;
    final Watchers watchers;
    final LeadershipListeners handover;
    final Notifier notifications;
    final Trigger elected;
    final Replica replica;
    final CoordinatorMembers members;
    final ReadBarrier reads;
    final Proposer proposer;
    final StateReader state;
    final ClusterConfig config;
    final MemberChanges memberChanges;
    final Announcements announcements;

    StateWiring(
            Journal journal,
            ClusterConfig.Settings settings,
            CoordinatorAddresses addresses,
            Clock clock,
            Consumer<Throwable> fatal,
            ScheduledExecutorService loop,
            BiFunction<CoordinatorState, Entry, Outcome> ledger) {
        this.loop = loop;
        this.post = task -> EventLoops.execute(loop, task);
        this.journal = journal;
        this.clock = clock;
        this.ticks = new Trigger();
        this.watchers = new Watchers();
        this.handover = new LeadershipListeners();
        this.notifications = new Notifier(clock);

        this.elected = new Trigger();
        Consumer<Boolean> leadership = handover::changed;
        this.replica = new Replica(
                journal,
                leadership.andThen(notifications::leads).andThen(leads -> elected.run()),
                fatal,
                (s, entry) -> decide(ledger, s, entry),
                notifications::applied);
        this.members = new CoordinatorMembers(journal, replica::state, replica::featureLevel, addresses);
        members.inventory(addresses.own(), InventoryDigest.of(settings.inventory()));
        this.reads = new ReadBarrier(journal, members);
        this.proposer = new Proposer(replica, journal::barrier, loop, members::notLeader);
        this.state = new StateReader(proposer::visibleState);
        this.config = new ClusterConfig(
                settings, () -> proposer.visibleState().registry().inventory(), replica::featureLevel);
        this.memberChanges = new MemberChanges(state, proposer, members, journal);
        this.announcements = new Announcements(proposer, clock);
    }

    private Outcome decide(BiFunction<CoordinatorState, Entry, Outcome> ledger, CoordinatorState s, Entry entry) {
        return new EvidenceLedger(
                        ledger,
                        (all, r) ->
                                new MissedHazards(config.recipes().find(r.plan().product()), all).ban(r))
                .apply(s, entry);
    }
}
