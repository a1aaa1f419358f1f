package dev.rota.coordinator.sim;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.rollout.state.NodeState;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.Observe;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a quorum product adds to {@link Product}: members that die and return, a leader that moves, and a time after each start in which
 * no node can be spared. It judges rules 16 and 18 and the leader's place by that truth.
 */
final class Consensus {
    private static final Set<Phase> QUIET = EnumSet.of(Phase.BACKUP, Phase.DRAIN, Phase.INSTALL, Phase.START);

    private final World world;
    private final Product product;
    private final Schedule schedule;
    private final List<String> strangers;
    private final SortedSet<String> dead = new TreeSet<>();
    private final SortedSet<String> reportedDown = new TreeSet<>();
    private final Map<String, Phase> performed = new HashMap<>();
    private long observedMs;
    private int deaths;
    private String leader = "";
    private long syncingUntilMs;

    /** {@code strangers} are dead voting members that are not in the inventory. */
    Consensus(World world, int deaths, List<String> strangers) {
        this.world = world;
        this.product = world.product();
        this.schedule = world.schedule();
        this.deaths = deaths;
        this.strangers = strangers;
        elect();
    }

    private boolean up(Product.Node n) {
        return n.runs() && !dead.contains(n.name);
    }

    private boolean majority(long members) {
        return members > (product.nodes().size() + strangers.size()) / 2;
    }

    private void elect() {
        List<Product.Node> up = product.nodes().stream().filter(this::up).toList();
        leader = up.isEmpty() ? "" : up.get(schedule.random(up.size())).name;
    }

    /** The product is about to perform a step. */
    void performs(StepKey key) {
        Product.Node n = product.node(key.node());
        boolean soft = product.hop(key).mode() == Mode.SOFT;
        switch (key.phase()) {
            case DRAIN -> {
                if (soft && key.attempt() == 1 && !product.back(key) && up(n)) {
                    takenOut(n);
                }
            }
            case STOP -> stops(n, soft);
            case START -> {
                dead.remove(n.name);
                syncingUntilMs = n.runs() ? syncingUntilMs : schedule.nowMs() + schedule.random(60_000);
            }
            case FINALIZE -> {
                if (!product.nodes().stream()
                        .allMatch(m ->
                                m.running.equals(Optional.of(product.hop(key).to())))) {
                    throw new Breach("18 finalize only on the target", key.toString());
                }
            }
            default -> {}
        }
        // A take-out gate may reuse observations that are up to a second old.
        performed.put(key.node(), key.phase());
        if (soft && quiet(key) && (key.phase() != Phase.BACKUP || schedule.nowMs() - observedMs > 1_000)) {
            disturb(key);
        }
    }

    private void takenOut(Product.Node n) {
        RolloutState r = world.rollout();
        if (r.plan().safeguards().okToStop() && schedule.nowMs() < syncingUntilMs) {
            throw new Breach("the product is asked before a stop", n.name + " is drained while it is needed");
        }
        boolean othersWait = r.plan().batches().stream()
                .skip(r.batch() + 1L)
                .filter(b -> b.has(Phase.STOP))
                .flatMap(b -> b.lanes().stream())
                .anyMatch(l -> !r.leftOut(l.node()));
        boolean settled =
                r.amendments().stream().filter(a -> a.batch() == r.batch()).count() >= 3
                        || r.plan().maxUnavailable() > 1;
        if (n.name.equals(leader) && othersWait && !settled && n.unhealthyUntilMs == 0) {
            throw new Breach("the leader goes last", n.name + " leads and is drained");
        }
    }

    private void stops(Product.Node n, boolean soft) {
        long up = product.nodes().stream().filter(this::up).count();
        if (soft && up(n) && !reportedDown.contains(n.name) && majority(up) && !majority(up - 1)) {
            throw new Breach("16 the quorum is kept", n.name + " stops while " + dead + " are dead");
        }
    }

    /**
     * No check can foresee what happens between a gate's observation and its stop, so nothing is disturbed then. A gate may observe before
     * the end of the previous step is committed.
     */
    private boolean quiet(StepKey key) {
        return world.rollout().nodes().entrySet().stream()
                        .allMatch(e -> e.getValue() instanceof NodeState.Waiting
                                || (e.getValue() instanceof NodeState.Working w
                                        && QUIET.contains(w.phase())
                                        && (e.getKey().equals(key.node()) || performed.get(e.getKey()) != w.phase())))
                && !world.rollout().status().ended();
    }

    private void disturb(StepKey key) {
        if (key.phase() != Phase.DRAIN
                && (schedule.chance(30) || !up(product.node(leader.isEmpty() ? key.node() : leader)))) {
            elect();
        }
        if (deaths > 0 && schedule.chance(20)) {
            deaths--;
            String victim = product.nodes().get(schedule.random(product.nodes().size())).name;
            world.trace(() -> victim + " dies");
            dead.add(victim);
            schedule.in(5_000 + schedule.random(200_000), () -> dead.remove(victim));
        }
    }

    /** The agent's answer, given what it would say of a product without a quorum. */
    Observation observe(String node, Observe ask, Observation plain) {
        Observation.Builder b = plain.toBuilder().clearMembers();
        observedMs = schedule.nowMs();
        reportedDown.remove(node);
        if (!up(product.node(node))) {
            reportedDown.add(node);
            return b.clearRunningVersion()
                    .setHealthy(false)
                    .setMembersKnown(false)
                    .build();
        }
        List<String> running =
                product.nodes().stream().filter(this::up).map(n -> n.member).toList();
        b.addAllMembers(running).setHealthy(plain.getHealthy() && majority(running.size()));
        if (ask.getMaster() && !leader.isEmpty()) {
            b.setMaster(product.node(leader).member);
        }
        if (ask.getVoters()) {
            b.setVotersKnown(true)
                    .addAllVoters(product.nodes().stream().map(n -> n.member).toList())
                    .addAllVoters(strangers);
        }
        if (ask.getOkToStop()) {
            b.setStopObjection(schedule.nowMs() < syncingUntilMs ? "a replica is catching up" : "");
        }
        return b.build();
    }
}
