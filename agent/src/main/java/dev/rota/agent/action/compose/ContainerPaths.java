package dev.rota.agent.action.compose;

import static dev.rota.agent.action.compose.host.ComposeFailure.refused;

import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.rule.MountRules;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds where paths of a service's container are on the host. */
record ContainerPaths(ManagedService service) {
    /** Fails for a path that a new container would lose. */
    void print(List<String> paths) {
        Container container = service.container(service.name());
        List<HostMount> mounts = service.mounts(List.of(container));
        for (String path : paths) {
            String wanted = path;
            Optional<HostMount> mount = MountRules.innermost(mounts, wanted);
            // An image may offer a directory under two names.
            if (mount.filter(found -> found.kind() != HostMount.Kind.ANONYMOUS).isEmpty()) {
                wanted = followLinks(container, wanted);
                mount = MountRules.innermost(withRealPaths(container, mounts), wanted);
            }
            if (mount.isEmpty()) {
                throw refused(wanted + " of the service " + service.name()
                        + " is in no volume, so a new container would lose it; move its data to a named volume");
            }
            if (mount.get().kind() == HostMount.Kind.ANONYMOUS || mount.get().kind() == HostMount.Kind.REMOTE) {
                throw ServiceMounts.notLasting(mount.get());
            }
            service.printer().line(MountRules.locate(mount.get(), wanted).toString());
        }
    }

    /** An anonymous volume comes first, because a mount at the same place hides it. */
    private List<HostMount> withRealPaths(Container container, List<HostMount> mounts) {
        return mounts.stream()
                .sorted(Comparator.comparing(mount -> mount.kind() != HostMount.Kind.ANONYMOUS))
                .map(mount -> new HostMount(
                        mount.owner(),
                        followLinks(container, mount.path()),
                        mount.source(),
                        mount.writable(),
                        mount.kind()))
                .toList();
    }

    /** The container need not run. The image has written the links' targets, so the result is only ever used as a path of the container. */
    private String followLinks(Container container, String path) {
        Path real = Path.of("/");
        for (Path part : real.resolve(path).normalize()) {
            Programs.Answer link = service.programs()
                    .run(List.of("sh", service.settings().script(), "link", container.id() + ":" + real.resolve(part)));
            String target = link.text().lines().findFirst().orElse("");
            real = (link.succeeded() && !target.isEmpty() ? real.resolve(target) : real.resolve(part)).normalize();
        }
        return real.toString();
    }
}
