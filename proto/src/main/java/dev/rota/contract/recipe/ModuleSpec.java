package dev.rota.contract.recipe;

import dev.rota.contract.action.PhaseSpec;
import dev.rota.contract.action.Query;
import dev.rota.contract.protocol.Phase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of a product that can be reloaded at run time.
 *
 * @param noun the product's term for one: module, app or plugin
 * @param list finds the modules: group {@code name}, and if the product reports them {@code loaded}, {@code installed},
 *     {@code offered}, {@code change}, {@code detail}, {@code owner} and {@code listed}, as defined in {@code agent.proto}
 * @param gate the health gate's settings after a node has loaded modules
 * @param phases what to do on each node: stage and check on all of them first, then install, reload and verify node by node
 * @param rollback the phases of a rollback; a missing one defaults to that in {@code phases}
 */
public record ModuleSpec(
        String noun, Query list, GateSettings gate, Map<Phase, PhaseSpec> phases, Map<Phase, PhaseSpec> rollback) {
    /** The default gate. Only the canary waits for its stable time, which outlasts a fault that begins a minute after the load. */
    public static final GateSettings GATE =
            new GateSettings(Duration.ZERO, Duration.ofMinutes(2), Duration.ofMinutes(1), Duration.ofSeconds(2));

    /** The gate of a reload, or of its rollback, which returns to proven code and needs no canary. */
    public GateSettings gate(boolean back) {
        return back ? new GateSettings(gate.initial(), Duration.ZERO, gate.retry(), gate.every()) : gate;
    }

    /** The definition of a phase; empty if the section has none. */
    public Optional<PhaseSpec> phase(Phase phase, boolean back) {
        Optional<PhaseSpec> own = back ? Optional.ofNullable(rollback.get(phase)) : Optional.empty();
        return own.or(() -> Optional.ofNullable(phases.get(phase)));
    }
}
