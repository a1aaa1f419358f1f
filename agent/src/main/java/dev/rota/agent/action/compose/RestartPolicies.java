package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ServiceRecords.FENCED;
import static dev.rota.agent.action.compose.host.ServiceRecords.UNVERIFIED;

import dev.rota.agent.action.compose.model.Container;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Keeps the engine from starting containers by itself, also after a reboot, until their health gate has passed. */
record RestartPolicies(ManagedService service) {
    void clear(Collection<String> services) {
        List<Container> restarting = service.containers(services).stream()
                .filter(container -> !container.restartPolicy().equals(Container.NO_RESTART))
                .toList();
        restarting.forEach(container ->
                service.records().store(FENCED + "/" + container.service(), List.of(container.restartPolicy())));
        set(Container.NO_RESTART, restarting);
    }

    void restore() {
        for (String fenced : service.records().list(FENCED)) {
            service.records()
                    .lines(FENCED + "/" + fenced)
                    .forEach(policy -> set(policy, service.containers(Set.of(fenced))));
            service.records().remove(FENCED + "/" + fenced);
        }
        service.records().remove(UNVERIFIED);
        new ReleaseStore(service).untagRunning();
    }

    boolean areCleared() {
        return !service.records().list(FENCED).isEmpty();
    }

    /** Whether a start has not passed its health gate yet. */
    boolean awaitGate() {
        return service.records().has(UNVERIFIED) || areCleared();
    }

    private void set(String policy, List<Container> containers) {
        if (!containers.isEmpty()) {
            service.docker()
                    .run(Stream.concat(
                                    Stream.of("update", "--restart", policy),
                                    containers.stream().map(Container::id))
                            .toList());
            service.refresh();
        }
    }
}
