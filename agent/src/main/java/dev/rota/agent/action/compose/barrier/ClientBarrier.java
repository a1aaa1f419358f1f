package dev.rota.agent.action.compose.barrier;

import static dev.rota.agent.action.compose.host.ComposeFailure.failed;
import static dev.rota.agent.action.compose.host.ServiceRecords.CLOSABLE;
import static dev.rota.agent.action.compose.host.ServiceRecords.CLOSED;

import dev.rota.agent.action.compose.host.Docker;
import dev.rota.agent.action.compose.host.PortProbe;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.action.compose.host.ServiceRecords;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.Network;
import dev.rota.agent.action.compose.rule.ServiceKind;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Closes an application's containers to clients from the install of a release until it has passed its checks, and knows whether that has
 * held. Its record exists before any rule does, and until the last one is gone.
 */
public final class ClientBarrier {
    // The lines of the record: a closed service, a start that no client has seen, that the table exists, and that the
    // proof is lost.
    private static final String SERVICE = "service ";
    private static final String START = "start ";
    private static final String FILTERED = "filtered";
    private static final String BREACHED = "breached";

    private final String table;
    private final HostBridges bridges;
    private final Docker docker;
    private final ServiceRecords records;
    private final Printer printer;
    private final Supplier<List<Container>> project;
    private final Map<String, Optional<Set<Integer>>> portsByStart = new HashMap<>();

    /**
     * @param table a name that no other service of the host has
     * @param project the project's containers as they are now
     */
    public ClientBarrier(
            String table,
            Programs programs,
            ServiceRecords records,
            Printer printer,
            Supplier<List<Container>> project) {
        this.table = table;
        this.bridges = new HostBridges(programs);
        this.docker = new Docker(programs);
        this.records = records;
        this.printer = printer;
        this.project = project;
    }

    /** Why these services cannot be closed, as a clause; empty if they can. */
    public Optional<String> obstacle(Set<String> services) {
        List<Container> own = containers(services);
        BridgeRules trial =
                new BridgeRules(Set.of(1), Set.of(1), 1, Optional.of(new BridgeRules.Newcomers(subnets(own))));
        return new OpenWays(own, this::isBridge, PortProbe::unixSockets)
                .first()
                .or(() -> Optional.of(bridges.check(trial.define(table)))
                        .filter(answer -> !answer.succeeded())
                        .map(answer -> "nft, of the package nftables, is missing or cannot filter bridges ("
                                + answer.text().lines().findFirst().orElse("") + ")")
                        .or(() -> own.stream()
                                .filter(this::hasUnknownPorts)
                                .findFirst()
                                .map(container ->
                                        "ip, of the package iproute2, is missing or does not show the interfaces of "
                                                + container.service())));
    }

    private boolean isBridge(String network) {
        return docker.network(network)
                .flatMap(Network::bridge)
                .filter(bridges::has)
                .isPresent();
    }

    /** Decides before the stop whether the next install closes these services. */
    public void prepare(Set<String> services) {
        obstacle(services).ifPresentOrElse(any -> records.remove(CLOSABLE), () -> records.store(CLOSABLE, services));
    }

    /** Closes the prepared services, which are stopped. */
    public void close() {
        open();
        Set<String> services = new TreeSet<>(records.lines(CLOSABLE));
        if (!services.isEmpty()) {
            records.store(
                    CLOSED,
                    Stream.concat(
                                    services.stream().map(name -> SERVICE + name),
                                    containers(services).stream()
                                            .filter(container -> !container.isActive())
                                            .map(ClientBarrier::start))
                            .toList());
        }
    }

    public void open() {
        if (isClosed()) {
            Programs.Answer deleted = bridges.apply(BridgeRules.ensure(table) + BridgeRules.delete(table));
            if (!deleted.succeeded()) {
                throw failed(
                        "cannot open the service to clients: " + deleted.text().strip());
            }
            records.remove(CLOSED);
        }
    }

    public boolean isClosed() {
        return records.has(CLOSED);
    }

    /** Whether nobody has started a container past the barrier, or removed its rules, as a reboot or a reload of the firewall does. */
    public boolean hasHeld() {
        Set<String> state = state();
        return isClosed()
                && !state.contains(BREACHED)
                && knowsAllStarts(state)
                && (!state.contains(FILTERED)
                        || bridges.apply("list chain bridge " + table + " closed")
                                .succeeded());
    }

    /** Does work that starts the containers of a service. If that is closed, they are so from their first instant. */
    public <T> T starting(String service, Supplier<T> work) {
        return services(state()).contains(service) ? admitting(Set.of(service), work) : work.get();
    }

    /** Does work in a one-off container, which needs the closed databases and has no clients. */
    public <T> T migrating(Supplier<T> work) {
        return isClosed() ? admitting(Set.of(), work) : work.get();
    }

    private <T> T admitting(Set<String> started, Supplier<T> work) {
        SortedSet<String> state = state();
        if (!knowsAllStarts(state)) {
            breach(state, "a container was started without Rota, or while its agent was down");
        }
        long began = System.nanoTime();
        filter(state, Optional.of(new BridgeRules.Newcomers(subnets(containers(started)))));
        T result = work.get();
        filter(state, Optional.empty());
        if (!started.isEmpty()
                && Duration.ofNanos(System.nanoTime() - began).compareTo(BridgeRules.NEWCOMERS_LIMIT) >= 0) {
            breach(state, "the start of " + String.join(", ", started) + " took more than a minute");
        }
        containers(started).forEach(container -> state.add(start(container)));
        records.store(CLOSED, state);
        return result;
    }

    /** A failure costs only the proof, because the service must start in any case. */
    private void filter(Set<String> state, Optional<BridgeRules.Newcomers> newcomers) {
        Set<Integer> closed = new HashSet<>();
        Set<Integer> stores = new HashSet<>();
        for (Container container : containers(services(state))) {
            ports(container).ifPresent(closed::addAll);
            if (ServiceKind.of(container).isStore()) {
                ports(container).ifPresent(stores::addAll);
            }
            if (hasUnknownPorts(container)) {
                breach(state, "the interfaces of " + container.name() + " were not found");
            }
        }
        String replace = BridgeRules.delete(table)
                + new BridgeRules(closed, stores, bridges.highestIndex(), newcomers).define(table);
        if (state.contains(FILTERED)) {
            if (bridges.apply(replace).succeeded()) {
                return;
            }
            breach(state, "the table " + table + " has been removed from the packet filter");
        }
        Programs.Answer created = bridges.apply(BridgeRules.ensure(table) + replace);
        state.add(FILTERED);
        if (!created.succeeded()) {
            breach(state, "nft has failed: " + created.text().strip());
        }
    }

    /** A process loses its network a moment before the engine reports its end. */
    private boolean hasUnknownPorts(Container container) {
        return ports(container).isEmpty() && PortProbe.hasNetwork(container);
    }

    private void breach(Set<String> state, String why) {
        if (state.add(BREACHED)) {
            records.store(CLOSED, state);
            printer.remark("warning: clients may reach the new release, because " + why);
        }
    }

    private Optional<Set<Integer>> ports(Container container) {
        return !container.isActive() || container.networks().isEmpty()
                ? Optional.of(Set.of())
                : portsByStart.computeIfAbsent(start(container), any -> bridges.portsOf(container));
    }

    private Set<String> subnets(List<Container> containers) {
        return containers.stream()
                .flatMap(container -> OpenWays.networks(container).stream())
                .distinct()
                .flatMap(name -> docker.network(name).stream())
                .flatMap(network -> network.subnets().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean knowsAllStarts(Set<String> state) {
        return containers(services(state)).stream()
                .allMatch(container ->
                        container.state().status() == Container.Status.CREATED || state.contains(start(container)));
    }

    private static String start(Container container) {
        return START + container.id() + " " + container.state().startedAt();
    }

    private SortedSet<String> state() {
        return new TreeSet<>(records.lines(CLOSED));
    }

    private static Set<String> services(Set<String> state) {
        return state.stream()
                .filter(line -> line.startsWith(SERVICE))
                .map(line -> line.substring(SERVICE.length()))
                .collect(Collectors.toSet());
    }

    private List<Container> containers(Collection<String> services) {
        return project.get().stream()
                .filter(container -> services.contains(container.service()))
                .toList();
    }
}
