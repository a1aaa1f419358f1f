package dev.rota.agent.action.compose.barrier;

import dev.rota.agent.action.compose.host.PortProbe;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An nftables table that drops new connections to some ports of the host's bridges, unless they come from one of those ports or are Rota's
 * probes. Every way into a container leads over its port. The kernel does not reuse an interface's index, as Docker does an address, so
 * the rules never hit a later container.
 *
 * @param closed the indexes of the interfaces
 * @param stores those of databases and caches, which a container that an operator starts during a hold must reach
 * @param highest the highest index on the host; an interface with a higher one is a newcomer
 */
record BridgeRules(Set<Integer> closed, Set<Integer> stores, int highest, Optional<Newcomers> newcomers) {
    /** How long newcomers stay closed if no other rules follow, as after a crash of the agent. */
    static final Duration NEWCOMERS_LIMIT = Duration.ofMinutes(1);

    /**
     * A container that is about to start has no interface yet. So all newcomers may connect to the closed
     * ones, and are closed themselves in these subnets.
     */
    record Newcomers(Collection<String> subnets) {}

    /** The statement that creates the table, or adds nothing to one that exists. */
    static String ensure(String table) {
        return "add table bridge " + table + "\n";
    }

    /** Fails its transaction if the table does not exist. */
    static String delete(String table) {
        return "delete table bridge " + table + "\n";
    }

    String define(String table) {
        List<String> sets = new ArrayList<>();
        List<String> rules = new ArrayList<>();
        rules.add("meta skuid 0 ip dscp " + PortProbe.DSCP + " accept");
        newcomers.ifPresent(any -> rules.add("meta iif > " + highest + " accept"));
        if (!stores.isEmpty()) {
            rules.add("meta iif > " + highest + " meta oif " + set(stores) + " accept");
        }
        if (!closed.isEmpty()) {
            rules.add("meta iif " + set(closed) + " accept");
            rules.add("meta oif " + set(closed) + " goto closed");
        }
        newcomers.ifPresent(any -> {
            for (String protocol : List.of("ip", "ip6")) {
                boolean six = protocol.equals("ip6");
                String elements = any.subnets().stream()
                        .filter(subnet -> subnet.contains(":") == six)
                        .map(subnet -> subnet + " timeout " + NEWCOMERS_LIMIT.toSeconds() + "s")
                        .collect(Collectors.joining(", "));
                if (!elements.isEmpty()) {
                    sets.add("set starting_%s { type %s; flags interval, timeout; elements = { %s }; }"
                            .formatted(protocol, six ? "ipv6_addr" : "ipv4_addr", elements));
                    rules.add("meta oif > %d %s daddr @starting_%s goto closed".formatted(highest, protocol, protocol));
                }
            }
        });
        // Tracking connections would affect all bridges of the host. A datagram from a low port answers a request.
        return """
                table bridge %s {
                %s
                chain closed { tcp flags & (syn | ack) == syn drop; udp sport >= 1024 drop; }
                chain screen { %s; }
                chain from_containers { type filter hook forward priority -300; jump screen; }
                chain from_host { type filter hook output priority -300; jump screen; }
                }
                """.formatted(table, String.join("\n", sets), String.join("; ", rules));
    }

    private static String set(Set<Integer> indexes) {
        return indexes.stream().sorted().map(String::valueOf).collect(Collectors.joining(", ", "{ ", " }"));
    }
}
