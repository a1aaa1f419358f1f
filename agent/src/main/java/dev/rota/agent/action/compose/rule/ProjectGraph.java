package dev.rota.agent.action.compose.rule;

import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;
import static dev.rota.agent.action.compose.rule.ServiceSets.where;

import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.agent.action.compose.model.ServiceConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the services of a project are to each other, according to its Compose files. */
public final class ProjectGraph {
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1");

    private final ProjectConfig config;
    private final Map<String, String> serviceByHost = new TreeMap<>();
    private final Map<String, ServiceKind> kinds = new TreeMap<>();
    private final Map<String, Set<String>> named = new TreeMap<>();

    public ProjectGraph(ProjectConfig config) {
        this.config = config;
        for (ServiceConfig service : config.services()) {
            service.aliases().forEach(alias -> serviceByHost.put(alias, service.name()));
            serviceByHost.put(config.name() + "-" + service.name() + "-1", service.name());
            kinds.put(service.name(), ServiceKind.of(service));
        }
        config.names().forEach(name -> serviceByHost.put(name, name));
        for (ServiceConfig service : config.services()) {
            Set<String> hosts = union(
                    HostMentions.in(service.environment(), service.command()),
                    HostMentions.ofDatabases(service.environment()));
            named.put(service.name(), except(servicesAt(hosts), Set.of(service.name())));
        }
    }

    public ProjectConfig config() {
        return config;
    }

    public ServiceKind kind(String service) {
        return kinds.getOrDefault(service, ServiceKind.TOOL);
    }

    public SortedSet<String> ofKind(ServiceKind... wanted) {
        return where(config.names(), name -> List.of(wanted).contains(kind(name)));
    }

    /** The services that have one of these host names. */
    SortedSet<String> servicesAt(Collection<String> hosts) {
        return hosts.stream()
                .flatMap(host -> Stream.ofNullable(serviceByHost.get(host)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The services that its variables or its command name as hosts. */
    public Set<String> namedBy(String service) {
        return named.getOrDefault(service, Set.of());
    }

    public SortedSet<String> dependenciesOf(Collection<String> services) {
        return services.stream()
                .flatMap(name -> config.service(name).dependencies().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The services that these depend on or name. */
    public SortedSet<String> usedBy(Collection<String> services) {
        SortedSet<String> used = dependenciesOf(services);
        services.forEach(name -> used.addAll(namedBy(name)));
        return used;
    }

    SortedSet<String> usersOf(Collection<String> services) {
        return where(config.names(), name -> !Collections.disjoint(usedBy(Set.of(name)), services));
    }

    /** The services that have the network, the processes or the volumes of one of these. */
    public SortedSet<String> guestsOf(Collection<String> services) {
        return config.named(other -> !Collections.disjoint(other.providers(), services));
    }

    /** The services on which another depends in this way. */
    public SortedSet<String> awaitedAs(ServiceConfig.Dependency how) {
        return where(
                config.names(),
                name -> config.services().stream()
                        .anyMatch(other -> other.dependencies().get(name) == how));
    }

    /** The hosts outside the project that the service names as its database. */
    SortedSet<String> externalDatabases(String service) {
        ServiceConfig settings = config.service(service);
        SortedSet<String> hosts = except(HostMentions.ofDatabases(settings.environment()), serviceByHost.keySet());
        // In a container with a network of its own, that is a database of the same container or of its provider.
        boolean namesLoopback = hosts.removeAll(LOOPBACK);
        if (namesLoopback
                && settings.onHostNetwork()
                && ofKind(ServiceKind.DATABASE).isEmpty()) {
            hosts.add("localhost");
        }
        return hosts;
    }

    /** Each service after those that it depends on, and otherwise as given. Proxies come last, because they need their upstreams' names. */
    public List<String> startOrder(List<String> services) {
        List<String> order = new ArrayList<>();
        Set<String> visited = new TreeSet<>();
        services.stream()
                .sorted(Comparator.comparing(name -> kind(name) == ServiceKind.PROXY))
                .forEach(name -> visit(name, visited, order));
        order.retainAll(services);
        return order;
    }

    private void visit(String service, Set<String> visited, List<String> order) {
        if (visited.add(service)) {
            config.service(service).dependencies().keySet().forEach(other -> visit(other, visited, order));
            order.add(service);
        }
    }
}
