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
    /** The default gate. It is short because {@code verify} proves the reload, and a fix should reach all nodes within seconds. */
    public static final GateSettings GATE =
            new GateSettings(Duration.ZERO, Duration.ZERO, Duration.ofMinutes(1), Duration.ofMillis(200));

    /** The definition of a phase; empty if the section has none. */
    public Optional<PhaseSpec> phase(Phase phase, boolean back) {
        Optional<PhaseSpec> own = back ? Optional.ofNullable(rollback.get(phase)) : Optional.empty();
        return own.or(() -> Optional.ofNullable(phases.get(phase)));
    }
}
