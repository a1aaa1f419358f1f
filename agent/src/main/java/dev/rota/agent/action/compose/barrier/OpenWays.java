package dev.rota.agent.action.compose.barrier;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.rule.ServiceKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Finds a way into an application that leads over no bridge of the host.
 *
 * @param own the containers that stop and start with it
 * @param isBridge whether the network of that name is a bridge of the host
 * @param sockets the paths of the Unix sockets on which a container listens
 */
record OpenWays(List<Container> own, Predicate<String> isBridge, Function<Container, List<Path>> sockets) {
    /** These connect outwards, and bring clients in through that connection. */
    private static final Pattern TUNNEL =
            Pattern.compile("(.*/)?(cloudflared|tailscale|gluetun|newt|ngrok|frpc)([:@][^/]*)?");

    /** The names of the networks on which it gets an interface. */
    static List<String> networks(Container container) {
        return container.networks().keySet().stream()
                .filter(name -> !name.equals("none"))
                .toList();
    }

    /** As a clause; empty if there is none. */
    Optional<String> first() {
        return own.stream()
                .flatMap(container -> of(container).map(way -> container.service() + " " + way).stream())
                .findFirst();
    }

    private Optional<String> of(Container container) {
        if (container.onHostNetwork()) {
            return Optional.of("is on the host's network");
        }
        if (container.networks().isEmpty() && own.stream().noneMatch(container::isInNamespaceOf)) {
            return Optional.of("has the network of a container that keeps running");
        }
        if (TUNNEL.matcher(container.reference()).matches()) {
            return Optional.of("is a tunnel");
        }
        return networks(container).stream()
                .filter(isBridge.negate())
                .findFirst()
                .map(network -> "is on the network " + network + ", which is not a bridge of this host")
                .or(() -> sharedSocket(container).map(socket -> "listens on " + socket + ", which the host can reach"));
    }

    /** The socket of a database is for the application. */
    private Optional<Path> sharedSocket(Container container) {
        return sockets.apply(container).stream()
                .filter(any -> !ServiceKind.of(container).isStore())
                .filter(socket -> container.mounts().stream()
                        .anyMatch(mount -> mount.volume().isEmpty()
                                && socket.startsWith(mount.path().replaceFirst("^/var/run", "/run"))))
                .findFirst();
    }
}
