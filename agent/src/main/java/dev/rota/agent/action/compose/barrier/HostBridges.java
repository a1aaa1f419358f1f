package dev.rota.agent.action.compose.barrier;

import static dev.rota.agent.action.compose.host.ServiceRecords.unchecked;

import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.JsonFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The host's network interfaces, and its packet filter. */
record HostBridges(Programs programs) {
    private static final Path INTERFACES = Path.of("/sys/class/net");

    /** The bridges of a rootless or remote engine are not on this host. */
    boolean has(String bridge) {
        return Files.isDirectory(INTERFACES.resolve(bridge).resolve("bridge"));
    }

    int highestIndex() {
        return unchecked(() -> {
            try (Stream<Path> all = Files.list(INTERFACES)) {
                return all.mapToInt(HostBridges::index).max().orElse(0);
            }
        });
    }

    private static int index(Path link) {
        try {
            return Integer.parseInt(Files.readString(link.resolve("ifindex")).strip());
        } catch (IOException removed) {
            return 0;
        }
    }

    /** The indexes of the host's ends of a running container's interfaces; empty unless each of its networks has one. */
    Optional<Set<Integer>> portsOf(Container container) {
        // A container may have interfaces of its own making, whose peers are not the host's.
        Set<String> addresses = container.networks().values().stream()
                .map(Container.Endpoint::macAddress)
                .filter(address -> !address.isEmpty())
                .collect(Collectors.toSet());
        Programs.Answer links = programs.run(List.of(
                "nsenter", "--net=/proc/" + container.state().pid() + "/ns/net", "ip", "-json", "link", "show"));
        return Optional.of(links)
                .filter(Programs.Answer::succeeded)
                .map(answer -> JsonFields.parse(answer.text()).items().stream()
                        .filter(link -> addresses.contains(link.at("address").text()))
                        .map(link -> link.at("link_index").number())
                        .filter(index -> index > 0)
                        .collect(Collectors.toSet()))
                .filter(ports -> ports.size() == OpenWays.networks(container).size());
    }

    /** Runs the statements as one transaction. */
    Programs.Answer apply(String statements) {
        return programs.run(List.of("nft", statements));
    }

    /** Has the kernel try them, and changes nothing. */
    Programs.Answer check(String statements) {
        return programs.run(List.of("nft", "--check", statements));
    }
}
