package dev.rota.agent.action.compose.rule;

import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;
import static dev.rota.agent.action.compose.rule.ServiceSets.union;
import static dev.rota.agent.action.compose.rule.ServiceSets.where;

import dev.rota.agent.action.compose.model.HostMount;
import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.agent.action.compose.model.ServiceConfig;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Decides which services of a project belong to one main service: whose images change, which stop, and whose mounts are backed up. */
public final class Application {
    private final ProjectGraph graph;
    private final ProjectConfig config;
    private final String main;
    private final SortedSet<String> moving;
    private final DataChoice choice;
    private final Set<String> existing;
    private final Function<String, Set<String>> hostsInFiles;

    /**
     * @param moving the services whose images change with the main one's, itself included
     * @param existing the services that have a container
     * @param hostsInFiles the host names in a service's configuration files; asked only if the Compose files leave a doubt
     */
    public Application(
            ProjectGraph graph,
            String main,
            Set<String> moving,
            DataChoice choice,
            Set<String> existing,
            Function<String, Set<String>> hostsInFiles) {
        this.graph = graph;
        this.config = graph.config();
        this.main = main;
        this.moving = new TreeSet<>(moving);
        this.choice = choice;
        this.existing = existing;
        this.hostsInFiles = hostsInFiles;
    }

    public SortedSet<String> moving() {
        return Collections.unmodifiableSortedSet(moving);
    }

    /** The project's databases that it uses, whatever the operator has chosen to back up. */
    public SortedSet<String> databases() {
        if (graph.kind(main).isStore()) {
            return new TreeSet<>();
        }
        Set<String> reached = reachedFrom(moving);
        return where(
                only(graph.ofKind(ServiceKind.DATABASE), existing),
                database -> reached.contains(database) || ownsUnnamed(database, reached));
    }

    /** These services, and all that they use directly or through their helpers. */
    private Set<String> reachedFrom(Set<String> services) {
        SortedSet<String> reached = new TreeSet<>(services);
        Deque<String> open = new ArrayDeque<>(services);
        while (!open.isEmpty()) {
            for (String next : graph.usedBy(Set.of(open.pop()))) {
                boolean leadsElsewhere = isOtherApplication(next) || graph.kind(next) == ServiceKind.PROXY;
                if (!leadsElsewhere && reached.add(next)) {
                    open.push(next);
                }
            }
        }
        return reached;
    }

    /** Whether it owns a database that its Compose settings do not name. It may still name it in a file, as Gitea and Synapse do. */
    private boolean ownsUnnamed(String database, Set<String> reached) {
        Set<String> others = except(only(graph.ofKind(ServiceKind.APPLICATION), existing), reached);
        if (others.isEmpty() || moving.stream().anyMatch(service -> namesInFiles(service, database))) {
            return true;
        }
        // A job with the image of a database that it uses, such as one that initialises it, belongs to that database.
        Set<String> parts =
                union(Set.of(database), only(graph.usedBy(Set.of(database)), config.sharingImage(database)));
        boolean claimedByAnother = Collections.disjoint(parts, reached)
                && others.stream()
                        .anyMatch(other -> !Collections.disjoint(reachedFrom(Set.of(other)), parts)
                                || namesInFiles(other, database));
        // Nobody is known to use it. A needless backup costs time, and a missing one costs the rollback.
        return !claimedByAnother
                && moving.stream().anyMatch(service -> config.service(service).getsFiles());
    }

    private boolean namesInFiles(String service, String database) {
        return graph.servicesAt(hostsInFiles.apply(service)).contains(database);
    }

    /** Whether a service has users of its own, and is not where this application stores its data. */
    private boolean isOtherApplication(String service) {
        boolean hasOwnUsers = graph.kind(service) == ServiceKind.APPLICATION
                && !moving.contains(service)
                && config.service(service).isReachable();
        return hasOwnUsers
                && moving.stream()
                        .noneMatch(own -> graph.servicesAt(HostMentions.ofStorage(
                                        config.service(own).environment()))
                                .contains(service));
    }

    /** The other services that hold its data. */
    public SortedSet<String> dataServices() {
        if (choice.mode() != DataChoice.Mode.AUTO) {
            return new TreeSet<>(choice.services());
        }
        SortedSet<String> used = union(
                graph.dependenciesOf(moving), only(graph.usedBy(moving), graph.ofKind(ServiceKind.CACHE)), databases());
        // Stopping one of these would cut off the other containers in its network namespace.
        List<String> networkProviders = config.services().stream()
                .flatMap(service -> service.networkProvider().stream())
                .toList();
        Set<String> own = union(config.sharingImage(main), except(moving, graph.ofKind(ServiceKind.DATABASE)));
        return where(
                except(only(used, existing), union(own, networkProviders)), service -> !isOtherApplication(service));
    }

    /** The data services that must run with the main one. Jobs and optional dependencies need not. */
    public SortedSet<String> needed() {
        Set<String> data = choice.mode() == DataChoice.Mode.AUTO
                ? only(dataServices(), graph.usedBy(Set.of(main)))
                : dataServices();
        return except(
                data,
                union(
                        graph.awaitedAs(ServiceConfig.Dependency.COMPLETED),
                        graph.awaitedAs(ServiceConfig.Dependency.OPTIONAL)));
    }

    /** The other services that can write to its databases. */
    private SortedSet<String> databaseUsers() {
        Set<String> data = choice.mountsAreData() ? dataServices() : graph.usedBy(moving);
        Set<String> databases = except(only(data, graph.ofKind(ServiceKind.DATABASE)), config.sharingImage(main));
        Set<String> inFiles = where(
                only(config.names(), existing),
                service -> isOtherApplication(service)
                        && databases.stream().anyMatch(database -> namesInFiles(service, database)));
        return except(
                union(graph.usersOf(databases), inFiles),
                union(moving, data, graph.ofKind(ServiceKind.DATABASE, ServiceKind.CACHE, ServiceKind.PROXY)));
    }

    /** The unrelated applications that share one of its databases, and so lose their newer data in its rollback. */
    public SortedSet<String> coTenants() {
        return where(
                only(databaseUsers(), existing),
                user -> isOtherApplication(user)
                        && Collections.disjoint(graph.usedBy(Set.of(user)), moving)
                        && !graph.usedBy(moving).contains(user));
    }

    /** The services whose mounts are backed up. Files must stay in step with the database that refers to them. */
    public SortedSet<String> saved() {
        return union(moving, dataServices(), choice.mountsAreData() ? databaseUsers() : Set.of());
    }

    /** A backup names a directory after the first service that mounts it. These come first, because release 1.1.0 saved no others. */
    public SortedSet<String> savedFirst() {
        return union(
                config.sharingImage(main),
                choice.mode() == DataChoice.Mode.AUTO ? graph.dependenciesOf(Set.of(main)) : dataServices());
    }

    /** The services that stop with the main one, given the project's mounts of directories. */
    public SortedSet<String> stopped(List<HostMount> directories) {
        Set<Path> written = directories.stream()
                .filter(mount -> mount.owner().equals(main) && mount.writable())
                .map(HostMount::source)
                .collect(Collectors.toSet());
        SortedSet<String> sharingDirectory = directories.stream()
                .filter(mount -> written.contains(mount.source()))
                .map(HostMount::owner)
                .collect(Collectors.toCollection(TreeSet::new));
        SortedSet<String> stopped = union(moving, dataServices(), databaseUsers());
        if (choice.mountsAreData()) {
            // Containers that start in another order get other addresses.
            stopped.addAll(graph.ofKind(ServiceKind.PROXY));
        } else {
            // A recipe that dumps its database needs that, and its cache, running. They share a directory only for a
            // socket.
            sharingDirectory.removeIf(service -> graph.kind(service).isStore());
        }
        stopped.addAll(sharingDirectory);
        stopped.addAll(graph.guestsOf(stopped));
        return stopped;
    }

    /** The hosts outside the project that it names as databases. */
    public SortedSet<String> externalDatabases() {
        return moving.stream()
                .flatMap(service -> graph.externalDatabases(service).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
