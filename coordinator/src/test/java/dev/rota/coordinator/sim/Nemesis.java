package dev.rota.coordinator.sim;

import dev.rota.coordinator.codec.FeatureLevel;
import dev.rota.coordinator.codec.JournalState;
import dev.rota.coordinator.codec.RecordedHistory;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.journal.v1.OutcomeRecord;
import java.util.ArrayList;
import java.util.List;

/** What goes wrong with the coordinators: around every append, at gates, and at any time. */
final class Nemesis {
    private static final List<Fault> AT_ANSWER = List.copyOf(new ArrayList<>(Fault.AT_ANSWER));

    private final Site site;
    private final Schedule schedule;

    Nemesis(Site site) {
        this.site = site;
        this.schedule = site.schedule();
    }

    /** Appends, and does to the leader what was decided for this transition. */
    long append(Host host, byte[] bytes) throws JournalException {
        OutcomeRecord record = RecordedHistory.parse(bytes);
        if (record.getFormat() < FeatureLevel.PREVIOUS) {
            throw new Breach("no old format is written", host.name() + " appends format " + record.getFormat());
        }
        Fault fault = host.member().leads && !host.frozen() ? atAppend(record, bytes) : Fault.NONE;
        if (fault != Fault.NONE) {
            site.trace(() -> host.name() + " " + fault);
        }
        Cluster cluster = site.cluster();
        switch (fault) {
            case LEADER_CRASHES_BEFORE_APPEND -> throw new Crash();
            case LEADER_CRASHES_BEFORE_APPLY -> {
                cluster.appendUnheard(host.member(), bytes, 2);
                throw new Crash();
            }
            case ALL_CRASH_AFTER_COMMIT -> {
                cluster.append(host.member(), bytes);
                crashAll(host);
                throw new Crash();
            }
            case APPEND_KEPT_UNHEARD, APPEND_LOST_UNHEARD -> {
                cluster.appendUnheard(host.member(), bytes, fault == Fault.APPEND_KEPT_UNHEARD ? 1 : 0);
                cluster.isolate(host.member(), 5_000 + schedule.random(40_000));
                throw JournalException.unknownOutcome("no commit in time", null);
            }
            default -> {
                long index = decided(host, bytes);
                if (site.chaos().spend(1)) {
                    strike(host, schedule.random(3));
                }
                return index;
            }
        }
    }

    private long decided(Host host, byte[] bytes) throws JournalException {
        try {
            return site.planted(Plant.EFFECT_BEFORE_COMMIT)
                    ? site.cluster().appendAlone(host.member(), bytes)
                    : site.cluster().append(host.member(), bytes);
        } catch (JournalException e) {
            site.trace(() -> host.name() + " cannot append: " + e.getMessage());
            throw e;
        }
    }

    private void crashAll(Host but) {
        for (Host h : site.hosts()) {
            if (h != but) {
                h.crash(500 + schedule.random(30_000));
            }
        }
    }

    /** A run raises the feature level only once or twice, so those appends meet faults far more often. */
    private Fault atAppend(OutcomeRecord record, byte[] bytes) {
        return record.getActivation()
                ? anyAtAnswer(50)
                : JournalState.cause(bytes).map(this::atAnswer).orElse(Fault.NONE);
    }

    private Fault atAnswer(Entry entry) {
        if (entry instanceof Entry.RolloutChanged c && c.event() instanceof Event.StepReported e) {
            Fault fault = site.chaos().of(e.key());
            if (Fault.AT_ANSWER.contains(fault) && site.once(fault, e.key())) {
                return fault;
            }
        }
        return anyAtAnswer(1);
    }

    private Fault anyAtAnswer(int percent) {
        return site.chaos().spend(percent) ? AT_ANSWER.get(schedule.random(AT_ANSWER.size())) : Fault.NONE;
    }

    /** The leader is about to give an order. */
    void beforeOrder(Host host, String executor, RunStep order) {
        StepKey key = StepCodec.key(order.getId());
        Fault fault = site.chaos().of(key);
        if (!Fault.BEFORE_ORDER.contains(fault) || !site.once(fault, key)) {
            return;
        }
        site.trace(() -> host.name() + " " + fault + " " + key);
        switch (fault) {
            case LEADER_CRASHES_BEFORE_ORDER -> throw new Crash();
            case LEADER_CHANGES_BEFORE_ORDER -> site.cluster().change(host.member());
            case LEADER_PAUSED_BEFORE_ORDER -> host.freeze(1_000 + schedule.random(20_000));
            default -> {
                site.agent(executor).crash(order.getTimeoutMs() + Agent.GRACE_MS);
                host.freeze(order.getTimeoutMs() + Agent.GRACE_MS + 60_000L + schedule.random(120_000));
            }
        }
    }

    /** The node waits at a gate: its leader may die meanwhile. */
    void atGate(String node, NodeState.Gating g, RolloutState rollout) {
        StepKey key = new StepKey(rollout.id(), node, g.phase(), g.attempt());
        if (site.chaos().of(key) == Fault.LEADER_CRASHES_IN_GATE && site.once(Fault.LEADER_CRASHES_IN_GATE, key)) {
            long within = rollout.plan().gate().stable().toMillis() + 1_000;
            schedule.in(schedule.random((int) within), this::crashLeader);
        }
    }

    private void crashLeader() {
        site.hosts().stream()
                .filter(h -> h.member().leads)
                .findFirst()
                .ifPresent(h -> h.crash(500 + schedule.random(20_000)));
    }

    /** Now and then something happens to a coordinator or to the network, whatever the rollout is doing. */
    void roam() {
        if (site.chaos().spend(10)) {
            List<Host> hosts = site.hosts();
            strike(hosts.get(schedule.random(hosts.size())), schedule.random(6));
        }
        schedule.in(3_000 + schedule.random(10_000), this::roam);
    }

    void strike(Host host, int kind) {
        int ms = 1_000 + schedule.random(40_000);
        switch (kind) {
            case 0 -> host.freeze(ms);
            case 1 -> site.cluster().change(host.member());
            case 2 -> site.cluster().isolate(host.member(), ms);
            case 3 -> host.crash(ms);
            case 4 -> {
                site.trace(() -> "all coordinators crash");
                site.hosts().forEach(h -> h.crash(500 + schedule.random(30_000)));
            }
            default -> {
                List<Agent> agents = site.agents();
                site.cut(agents.get(schedule.random(agents.size())), host, ms);
            }
        }
    }
}
