package dev.rota.coordinator.domain.inventory;

import java.util.List;
import java.util.Optional;

/**
 * An agent's module list and any problems in obtaining it.
 *
 * @param code why listing failed; empty on success
 * @param modules by name
 * @param problems what the agent could not determine
 */
public record ObservedModules(String code, List<ObservedModule> modules, List<String> problems) {
    public ObservedModules {
        modules = List.copyOf(modules);
        problems = List.copyOf(problems);
    }

    public Optional<ObservedModule> module(String name) {
        return modules.stream().filter(m -> m.name().equals(name)).findFirst();
    }
}
