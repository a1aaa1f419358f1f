package dev.rota.coordinator.sim.operator;

import dev.rota.contract.protocol.OperationKind;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.sim.Breach;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/** What the nodes of the {@link Shop} have, the events that change it, and the rules that Rota's census must obey. */
final class ShopCensus {
    private static final long CREATED_EVERY_MS = 300;
    private static final long LIFETIME_MS = 2_000;

    private final OperatorWorld world;

    /** Further lines, by node. Those of "all" are replicated. */
    private final Map<String, List<String>> extra = new HashMap<>();

    /** The nodes that lose their plugin at their next start. */
    private final Set<String> forgetful = new HashSet<>();

    /** The nodes without their plugin, each with the rollout that was running when it started without. */
    private final Map<String, String> lost = new HashMap<>();

    private boolean expectsHolds;
    private boolean churns;
    private int account;
    private int observations;

    ShopCensus(OperatorWorld world) {
        this.world = world;
    }

    /** Returns false if the line is no event of the census. */
    boolean run(Arguments a) {
        switch (a.at(0)) {
            case "lose-plugin" -> forgetful.add(a.at(1));
            case "churn" -> churns = true;
            case "replace-account" -> account += betweenTurns() ? 1 : 0;
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Without a control, nothing tells an account that is deleted during a turn from one that is lost. */
    private boolean betweenTurns() {
        return world.active()
                .map(r -> r.status().waitsSince().isPresent()
                        && !r.plan().operation().recovers()
                        && (r.untouched() || r.status() instanceof RolloutStatus.Paused)
                        && r.facts().outOfService().isEmpty())
                .orElseGet(world.shop()::allServe);
    }

    /** Replaces a node's further lines, for scripted sequences. */
    void set(String node, String... lines) {
        extra.put(node, List.of(lines));
        expectsHolds = true;
    }

    void started(Server s) {
        if (forgetful.remove(s.name)) {
            lost.putIfAbsent(s.name, world.active().map(RolloutState::id).orElse(""));
            expectsHolds = true;
        }
    }

    void heal() {
        forgetful.clear();
        lost.clear();
        extra.clear();
    }

    String lines(Server s) {
        List<String> lines = new ArrayList<>(List.of("account " + account, "versioned: table v" + s.running));
        if (!lost.containsKey(s.name)) {
            lines.add("plugin search");
        }
        if (world.shop().master(s).equals(s.name)) {
            lines.add("master: lease");
        }
        // The nodes never answer at the same instant.
        long now = world.schedule().nowMs() + 7L * ++observations % 5 * 100;
        LongStream.rangeClosed((now - LIFETIME_MS) / CREATED_EVERY_MS, now / CREATED_EVERY_MS)
                .forEach(n -> lines.add((churns ? "" : "volatile: ") + "queue " + n));
        lines.addAll(extra.getOrDefault(s.name, extra.getOrDefault("all", List.of())));
        return String.join("\n", lines);
    }

    void committed(RolloutState r) {
        if (r.status() instanceof RolloutStatus.Held held
                && held.is(HoldCode.CENSUS_DIFFERS)
                && !held.sentence().contains("no result")
                && (!expectsHolds || held.sentence().matches(".*'(account|queue|table|lease).*"))) {
            throw new Breach("ordinary use holds a rollout", held.sentence());
        }
    }

    void succeeded(RolloutState r) {
        boolean skipped = r.history().stream().anyMatch(record -> record.facts().containsKey("skipped"));
        lost.forEach((node, rollout) -> {
            if (rollout.equals(r.id())
                    && !skipped
                    && !r.plan().operation().recovers()
                    && r.plan().operation().kind() != OperationKind.RELOAD
                    && r.plan().monitoringPolicy().takesCensus()
                    && r.monitoring().known().stream().noneMatch(k -> k.node().equals(node))
                    && world.shop()
                            .server(node)
                            .filter(s -> !s.disturbed && !s.mute)
                            .isPresent()) {
                throw new Breach("a rollout succeeds although a node has lost an item", r.id() + ", " + node);
            }
        });
    }
}
