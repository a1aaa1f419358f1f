package dev.rota.agent.job;

import dev.rota.agent.job.store.StaleModules;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.template.Values;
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

    /** The modules that a step targets; empty if it targets the whole product. */
    static List<String> names(RunStep order) {
        return Arrays.stream(order.getValuesOrDefault(Values.MODULE_NAMES, "").split("\\s+"))
                .filter(name -> order.getModules() && !name.isEmpty())
                .toList();
    }

    /** Whether a module step names between 1 and {@link #MAX_NAMES} modules. True for any other step. */
    static boolean isBounded(RunStep order) {
        int count = names(order).size();
        return !order.getModules() || (count > 0 && count <= MAX_NAMES);
    }

    /** Called before a step starts or resumes. */
    void begin(RunStep order, Phase phase) throws IOException {
        if (order.getModules() && CHANGING.contains(phase)) {
            stale.begin(names(order));
        }
    }

    /** Called after a step has ended or was interrupted. */
    void end(RunStep order, Phase phase) {
        if (order.getModules() && CHANGING.contains(phase)) {
            stale.end();
        }
    }

    /** Called after a successful step. The phase {@code verify} clears the stale mark of each module that it does not report as stale. */
    void done(RunStep order, Phase phase, Map<String, String> facts) throws IOException {
        if (phase == Phase.START && !order.getModules()) {
            // A new process loads the files as they are.
            stale.proven(stale.names());
        } else if (phase == Phase.VERIFY) {
            Collection<String> proven = names(order).stream()
                    .filter(name -> !facts.getOrDefault("module." + name + ".stale", "no")
                            .equals("yes"))
                    .toList();
            stale.proven(proven);
        }
    }
}
