package dev.rota.agent.job;

import dev.rota.contract.Phase;
import dev.rota.contract.Values;
import dev.rota.wire.agent.v1.RunStep;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates and tracks steps that change modules of a running product. */
final class ModuleSteps {
    private static final int MAX_NAMES = 200;
    private static final Set<Phase> CHANGING = EnumSet.of(Phase.INSTALL, Phase.RELOAD);

    private final StaleModules stale;

    ModuleSteps(StaleModules stale) {
        this.stale = stale;
    }

    /** The modules a step is about; none if it is about the whole product. */
    static List<String> names(RunStep order) {
        return Arrays.stream(order.getValuesOrDefault(Values.MODULE_NAMES, "").split("\\s+"))
                .filter(name -> order.getModules() && !name.isEmpty())
                .toList();
    }

    /** Whether it names as many modules as it may. */
    static boolean isBounded(RunStep order) {
        int count = names(order).size();
        return !order.getModules() || (count > 0 && count <= MAX_NAMES);
    }

    /** Before a step begins or goes on. */
    void begin(RunStep order, Phase phase) throws IOException {
        if (order.getModules() && CHANGING.contains(phase)) {
            stale.begin(names(order));
        }
    }

    /** After it has ended or was interrupted. */
    void end(RunStep order, Phase phase) {
        if (order.getModules() && CHANGING.contains(phase)) {
            stale.end();
        }
    }

    /** After it has ended well: what verify has proven is stale no more, unless it says so of a module. */
    void done(RunStep order, Phase phase, Map<String, String> facts) throws IOException {
        if (phase == Phase.VERIFY) {
            Collection<String> proven = names(order).stream()
                    .filter(name -> !facts.getOrDefault("module." + name + ".stale", "no")
                            .equals("yes"))
                    .toList();
            stale.proven(proven);
        }
    }
}
