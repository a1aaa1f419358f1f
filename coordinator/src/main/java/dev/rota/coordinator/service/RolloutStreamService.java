package dev.rota.coordinator.service;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.TurnCommands;
import dev.rota.coordinator.explain.LiveCauses;
import dev.rota.coordinator.explain.Stall;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.StepLogs;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.agents.AgentRegistry;
import dev.rota.coordinator.runtime.calendar.Forecasts;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.loop.StateReader;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.RunResults;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.coordinator.service.rights.ClusterRights.Requirement;
import dev.rota.coordinator.service.stream.StateStreams;
import dev.rota.coordinator.service.stream.Subscriber;
import dev.rota.coordinator.service.stream.Subscription;
import dev.rota.coordinator.service.view.LiveRolloutViews;
import dev.rota.coordinator.service.view.ScheduleViews;
import dev.rota.coordinator.service.view.TransferViews;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.LogChunk;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.TransferProgress;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Streams the progress of rollouts and the output of their steps. See {@link OperatorApi} for the contract. */
public final class RolloutStreamService {

    private final RequestGate gate;
    private final StateReader state;
    private final AgentRegistry agents;
    private final LiveRolloutViews views;
    private final StepLogs logs;
    private final Forecasts forecasts;
    private final StateStreams streams;
    private final Clock clock;

    RolloutStreamService(
            RequestGate gate,
            StateReader state,
            AgentRegistry agents,
            LiveRolloutViews views,
            StepLogs logs,
            Forecasts forecasts,
            StateStreams streams,
            Clock clock) {
        this.gate = gate;
        this.state = state;
        this.agents = agents;
        this.views = views;
        this.logs = logs;
        this.forecasts = forecasts;
        this.streams = streams;
        this.clock = clock;
    }

    /** The state last sent to a watcher. A stall or a forecast alarm is an update even if the rollout has not changed. */
    private record Seen(
            RolloutState state,
            boolean stalled,
            String alarm,
            Map<String, TransferProgress> transfers,
            LiveCauses causes) {}

    /** Follows a rollout until it ends. */
    public Subscription watch(Identity caller, GetRolloutRequest q, Subscriber<Rollout> to) throws Refusal {
        RequestGate.requireRole(caller, Role.VIEWER);
        AtomicReference<Optional<Seen>> last = new AtomicReference<>(Optional.empty());
        return streams.start(
                StateStreams.ROLLOUT,
                () -> {
                    gate.require(caller, rights -> rights.readRollout(q.getRollout()));
                    return state.rollout(q.getRollout()).id();
                },
                s -> {
                    Instant now = clock.now();
                    String alarm = forecasts.of(s).alarm();
                    Optional<Seen> seen = Optional.of(new Seen(
                            s, Stall.of(s, now).isPresent(), alarm, TransferViews.of(s, agents), views.causes(s)));
                    if (!last.getAndSet(seen).equals(seen)) {
                        Rollout r = views.rollout(s);
                        to.send(ScheduleViews.alarmed(r, alarm));
                    }
                    return true;
                },
                to);
    }

    /** Sends the output of steps, and follows it if requested. */
    public Subscription logs(Identity caller, ReadLogsRequest q, Subscriber<LogChunk> to) throws Refusal {
        RequestGate.requireRole(caller, Role.VIEWER);
        if (!q.getPhase().isEmpty() && Phase.of(q.getPhase()).isEmpty()) {
            throw Requests.usage("there is no phase '" + q.getPhase() + "'");
        }
        Multiset<String> sent = ConcurrentHashMultiset.create();
        if (!q.getRun().isEmpty()) {
            return q.getFollow()
                    ? streams.start(
                            ScriptService.RUN,
                            () -> run(caller, q),
                            r -> send(q, sources(caller, r), sent, to, to::ready),
                            to)
                    : new Subscription(
                            gate.read(
                                    caller,
                                    Requirement.NONE,
                                    () -> send(q, sources(caller, state.run(run(caller, q))), sent, to, () -> true)),
                            () -> {});
        } else if (q.getFollow()) {
            return streams.start(
                    StateStreams.ROLLOUT,
                    () -> subject(caller, q).id(),
                    s -> send(q, List.of(Source.of(s, phase -> true)), sent, to, to::ready),
                    to);
        }
        return new Subscription(
                gate.read(
                        caller,
                        Requirement.NONE,
                        () -> send(q, List.of(Source.of(subject(caller, q), phase -> true)), sent, to, () -> true)),
                () -> {});
    }

    private String run(Identity caller, ReadLogsRequest q) throws Refusal {
        gate.require(caller, rights -> rights.run(q.getRun()));
        return state.run(q.getRun()).id();
    }

    private RolloutState subject(Identity caller, ReadLogsRequest q) throws Refusal {
        gate.require(caller, rights -> rights.changeRollout(q.getRollout()));
        RolloutState s = state.rollout(q.getRollout());
        if (!q.getNode().isEmpty() && !s.nodes().containsKey(q.getNode())) {
            throw new Refusal(
                    Refusal.Kind.NOT_FOUND,
                    RefusalCode.NO_NODE,
                    "there is no node '" + q.getNode() + "' in rollout " + s.id() + "; its nodes are "
                            + String.join(", ", s.nodes().keySet()));
        }
        return s;
    }

    /** The log of a run or rollout, of which only some phases may be wanted. */
    private record Source(String id, Predicate<Phase> phases, ToIntFunction<StepKey> attempt) {
        static Source of(RolloutState s, Predicate<Phase> phases) {
            return new Source(s.id(), phases, key -> s.tryOf(key.node(), key.phase(), key.attempt()));
        }
    }

    /** A run's own commands, and those in the turns of its rollouts. */
    private List<Source> sources(Identity caller, Run run) {
        Stream<Source> turns = new RunResults(run)
                .rollouts()
                .flatMap(id -> state.get().rollout(id).stream())
                .filter(s -> !s.plan().options().commands().isEmpty())
                .filter(s -> gate.rights(caller).hasAll(s.plan().clusters()))
                .map(s -> Source.of(s, TurnCommands.PHASES::contains));
        return Stream.concat(Stream.of(new Source(run.id(), phase -> true, key -> 1)), turns)
                .toList();
    }

    /** Returns whether nothing is left to send. {@code sent} counts the chunks of each source that are dealt with. */
    private boolean send(
            ReadLogsRequest q,
            List<Source> sources,
            Multiset<String> sent,
            Subscriber<LogChunk> to,
            BooleanSupplier ready) {
        Iterator<Map.Entry<Source, StepLogs.Chunk>> unsent = Iterators.mergeSorted(
                Lists.transform(
                        sources,
                        source -> logs.read(source.id()).stream()
                                .skip(sent.count(source.id()))
                                .map(chunk -> Map.entry(source, chunk))
                                .iterator()),
                Map.Entry.comparingByValue(Comparator.comparing(StepLogs.Chunk::at)));
        while (unsent.hasNext() && ready.getAsBoolean()) {
            var next = unsent.next();
            Source source = next.getKey();
            StepLogs.Chunk c = next.getValue();
            sent.add(source.id());
            boolean wanted = source.phases().test(c.key().phase())
                    && (q.getNode().isEmpty() || c.key().node().equals(q.getNode()))
                    && (q.getPhase().isEmpty() || c.key().phase().label().equals(q.getPhase()));
            if (wanted) {
                to.send(LogChunk.newBuilder()
                        .setNode(c.key().node())
                        .setPhase(c.key().phase().label())
                        .setAttempt(source.attempt().applyAsInt(c.key()))
                        .setAt(TimeCodec.timestamp(c.at()))
                        .setText(c.text())
                        .build());
            }
        }
        return !unsent.hasNext();
    }
}
