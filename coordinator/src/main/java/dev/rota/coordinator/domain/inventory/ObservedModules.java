package dev.rota.coordinator.domain.inventory;

import java.util.List;
import java.util.Optional;

/**
 * An agent's module list and any problems in obtaining it.
 *
 * @param code why nothing could be listed; empty when it could
 * @param modules by name
 * @param problems what could not be found out
 */
public record ObservedModules(String code, List<ObservedModule> modules, List<String> problems) {
    /** Copies the lists. */
    public ObservedModules {
        modules = List.copyOf(modules);
        problems = List.copyOf(problems);
    }

    /** The module of that name. */
    public Optional<ObservedModule> module(String name) {
        return modules.stream().filter(m -> m.name().equals(name)).findFirst();
    }
}
