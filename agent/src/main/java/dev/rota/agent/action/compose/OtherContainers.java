package dev.rota.agent.action.compose;

import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.model.Volume;
import dev.rota.agent.action.compose.rule.MountRules;
import dev.rota.agent.action.compose.rule.Neighbours;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The containers of the host that do not stop with a service, and what they can do to its data. */
final class OtherContainers {
    private final ManagedService service;
    private final Neighbours neighbours;
    private final List<HostMount> mounts = new ArrayList<>();

    OtherContainers(ManagedService service) {
        this.service = service;
        List<Container> own = service.containers(service.stopped());
        Set<String> ownIds = own.stream().map(Container::id).collect(Collectors.toSet());
        List<Container> all = service.docker().containers().stream()
                .filter(container -> !ownIds.contains(container.id()))
                .toList();
        neighbours =
                new Neighbours(own, all.stream().filter(Container::isActive).toList());
        Map<String, Volume> volumes = service.docker().volumesOf(all);
        for (Container container : all) {
            container.mounts().stream()
                    .filter(mount -> !mount.source().isEmpty())
                    .map(mount -> HostMount.of(container.name(), mount, volumes))
                    .forEach(mount -> mounts.add(mount.withSource(HostFiles.real(mount.source()))));
        }
    }

    List<Container> running() {
        return neighbours.others();
    }

    Neighbours neighbours() {
        return neighbours;
    }

    List<HostMount> runningMounts() {
        Set<String> names = running().stream().map(Container::name).collect(Collectors.toSet());
        return mounts.stream().filter(mount -> names.contains(mount.owner())).toList();
    }

    /** The running container that can write to a saved mount, directly or as a client of its database. */
    Optional<String> writer(HostMount saved, List<Path> skipped) {
        return MountRules.writer(saved, skipped, runningMounts())
                .or(() -> neighbours.databaseUsers().stream()
                        .filter(tie -> tie.own().service().equals(saved.owner()))
                        .map(tie -> tie.other().name())
                        .findFirst())
                .filter(any -> !isRestoredAnyway(saved));
    }

    /** The same with the stopped containers. */
    Optional<String> possibleWriter(HostMount saved, List<Path> skipped) {
        return MountRules.writer(saved, skipped, mounts).filter(any -> !isRestoredAnyway(saved));
    }

    private boolean isRestoredAnyway(HostMount mount) {
        return service.settings().restoredIfShared().contains(mount.path());
    }
}
