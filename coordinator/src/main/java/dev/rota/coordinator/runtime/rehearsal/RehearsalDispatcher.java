package dev.rota.coordinator.runtime.rehearsal;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.port.AgentLinks;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.runtime.loop.Replica;
import dev.rota.wire.agent.v1.CancelRehearsal;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.RehearsalProgress;
import dev.rota.wire.agent.v1.RehearsalResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps agents in step with the committed rehearsals: sends each once per connection and term, records results, and interrupts what
 * can no longer give a verdict. Confined to the event loop, except for {@link #progress(Rehearsal)}.
 */
public final class RehearsalDispatcher {
    /** How long an interruption is still sent to an agent that was disconnected. After that, the agent's own time limit applies. */
    private static final Duration CANCEL_FOR = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(RehearsalDispatcher.class);

    private final Replica replica;
    private final Proposer proposer;
    private final AgentLinks links;
    private final RehearsalRecords records;
    /** Rehearsals that this process created and has not sent. Any other may have reached its agent. */
    private final Set<String> unsent = new HashSet<>();

    private final Set<Sent> sent = new HashSet<>();
    private final Map<String, String> progress = new ConcurrentHashMap<>();

    private record Sent(String id, String node, long term, boolean cancel) {}

    public RehearsalDispatcher(Replica replica, Proposer proposer, AgentLinks links, Clock clock) {
        this.replica = replica;
        this.proposer = proposer;
        this.links = links;
        this.records = new RehearsalRecords(proposer, clock);
    }

    /** Call it in the transaction that creates a rehearsal: a tick may see the commit before the transaction's effects run. */
    void created(String id) {
        unsent.add(id);
    }

    /** Resends to an agent that has connected, because earlier messages may have been lost. */
    public void connected(String node) {
        sent.removeIf(s -> s.node().equals(node));
        dispatch();
    }

    /** Runs on the leader with every tick. */
    public void tick() {
        for (Rehearsal r : committed().all().values()) {
            if (r.running() && interruption(r).isPresent()) {
                end(r, this::interruption);
            }
        }
        proposer.tip().ifPresent(tip -> {
            Rehearsals known = tip.registry().rehearsals();
            unsent.retainAll(known.all().keySet());
            sent.removeIf(s -> known.find(s.id()).isEmpty() || s.term() != replica.leadsTerm());
            progress.keySet()
                    .removeIf(id -> known.find(id).filter(Rehearsal::running).isEmpty());
        });
        dispatch();
    }

    /** Oldest first, so that a cancellation precedes the next rehearsal on the same node. */
    void dispatch() {
        long term = replica.leadsTerm();
        if (term != 0) {
            committed().all().values().stream()
                    .filter(r -> r.running() || recentlyInterrupted(r))
                    .sorted(Comparator.comparingLong(Rehearsal::sequence))
                    .forEach(r -> send(r, term));
        }
    }

    private boolean recentlyInterrupted(Rehearsal r) {
        return r.ended(RehearsalReport.Outcome.INTERRUPTED)
                && records.now().isBefore(r.report().orElseThrow().at().plus(CANCEL_FOR));
    }

    private void send(Rehearsal r, long term) {
        Sent key = new Sent(r.id(), r.node(), term, !r.running());
        if (sent.contains(key) || !links.connected(r.node())) {
            return;
        }
        CoordinatorMessage.Builder message = CoordinatorMessage.newBuilder();
        if (r.running()) {
            Optional<Plan> plan = Optional.ofNullable(replica.state().plans().get(r.planId()));
            message.setRehearse(RehearsalMessages.request(r, plan, term, !unsent.contains(r.id())));
        } else {
            message.setCancelRehearsal(
                    CancelRehearsal.newBuilder().setId(r.id()).setTerm(term));
        }
        if (links.send(r.node(), message.build())) {
            sent.add(key);
            unsent.remove(r.id());
        }
    }

    /** Keeps an agent's progress for {@link #progress(Rehearsal)}. */
    public void progress(String node, RehearsalProgress p) {
        running(node, p.getId()).ifPresent(r -> progress.put(r.id(), RehearsalMessages.progress(r, p)));
    }

    /** What the agent of a running rehearsal is doing; empty for one that has ended. */
    public String progress(Rehearsal r) {
        if (!r.running()) {
            return "";
        }
        return links.connected(r.node())
                ? progress.getOrDefault(r.id(), "waiting for the agent's first report")
                : "the agent of " + r.node() + " is not connected";
    }

    /** Records a result. A failure during a rollout is no verdict, because the rollout may have caused it. */
    public void result(String node, RehearsalResult result) {
        running(node, result.getId())
                .ifPresent(found -> end(found, r -> {
                    RehearsalReport report = RehearsalMessages.report(r, result, records.now());
                    return disturbance(r)
                            .filter(d -> report.outcome() == RehearsalReport.Outcome.FAILED)
                            .or(() -> Optional.of(report));
                }));
    }

    private Optional<Rehearsal> running(String node, String id) {
        return committed().find(id).filter(r -> r.running() && r.node().equals(node));
    }

    private Optional<RehearsalReport> interruption(Rehearsal r) {
        Instant now = records.now();
        return now.isAfter(r.deadline())
                ? Optional.of(RehearsalReport.interrupted(
                        RefusalCode.NODE_SILENT.name(),
                        "the agent of " + r.node() + " reported no result by the deadline",
                        now))
                : disturbance(r);
    }

    /** Only upgrades wait for a rehearsal. A rollback or a repair may be urgent, so the rehearsal gives way. */
    private Optional<RehearsalReport> disturbance(Rehearsal r) {
        return disturbingRollout(proposer.visibleState(), r.cluster())
                .map(rollout -> RehearsalReport.interrupted(
                        RefusalCode.CLUSTER_BUSY.name(), "rollout " + rollout.id() + " began", records.now()));
    }

    /** The cluster's active rollout, unless it has changed no node and waits for the calendar. */
    static Optional<RolloutState> disturbingRollout(CoordinatorState state, String cluster) {
        return state.active(cluster)
                .filter(r -> !(r.status() instanceof RolloutStatus.WaitingForCalendar && r.untouched()));
    }

    private void end(Rehearsal rehearsal, Function<Rehearsal, Optional<RehearsalReport>> report) {
        Futures.Refusable<Boolean> transaction = () -> {
            Optional<Rehearsal> running = records.all().find(rehearsal.id()).filter(Rehearsal::running);
            Optional<RehearsalReport> end = running.flatMap(report);
            if (end.isPresent()) {
                records.end("", running.orElseThrow(), end.get());
            }
            return end.isPresent();
        };
        proposer.after(proposer.runNow(transaction), this::dispatch, failure -> {
            LOG.warn("cannot record the end of rehearsal {}: {}", rehearsal.id(), Futures.reason(failure));
            // The agent answers the repeated request with its result.
            sent.removeIf(s -> s.id().equals(rehearsal.id()));
        });
    }

    private Rehearsals committed() {
        return replica.state().registry().rehearsals();
    }
}
