package dev.rota.agent.action.compose.rule;

import static dev.rota.agent.action.compose.rule.ServiceSets.except;
import static dev.rota.agent.action.compose.rule.ServiceSets.only;

import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.agent.action.compose.model.ServiceConfig;
import dev.rota.internal.release.ImageNames;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the main service of each application in a project. */
public final class ApplicationFinder {
    private static final Pattern FRONT_NAME = Pattern.compile("(.*[-_])?(web|app|server|webserver)");
    private static final Pattern BROKER_WITH_RECIPE = Pattern.compile("(.*/)?(rabbitmq|etcd)");

    private final ProjectGraph graph;
    private final ProjectConfig config;
    private final Set<String> candidates;
    private final Set<String> taken = new TreeSet<>();

    private ApplicationFinder(ProjectGraph graph, Set<String> running) {
        this.graph = graph;
        this.config = graph.config();
        Set<String> brokers = config.named(service ->
                BROKER_WITH_RECIPE.matcher(ImageNames.untagged(service.image())).matches());
        this.candidates = Stream.of(
                        graph.ofKind(ServiceKind.APPLICATION),
                        graph.ofKind(ServiceKind.PROXY, ServiceKind.TOOL),
                        brokers)
                .map(services -> only(services, running))
                .filter(services -> !services.isEmpty())
                .findFirst()
                .orElseGet(TreeSet::new);
    }

    /** Each main service, the most prominent first, with the services whose images change with it. */
    public static Map<String, Set<String>> find(
            ProjectGraph graph, Set<String> running, Function<String, Set<String>> moving) {
        ApplicationFinder finder = new ApplicationFinder(graph, running);
        Map<String, Set<String>> applications = new LinkedHashMap<>();
        for (String service : finder.candidates.stream()
                .sorted(Comparator.comparingInt(finder::prominence).reversed())
                .toList()) {
            if (!finder.taken.contains(service)) {
                Set<String> group = moving.apply(service);
                finder.taken.addAll(group);
                if (!finder.writesToDatabaseOfCallee(group) && !finder.onlyServesAnother(service, group)) {
                    applications.put(service, group);
                }
            }
        }
        return applications;
    }

    /** High for a service that users reach, and that runs its image's own command. */
    private int prominence(String service) {
        ServiceConfig settings = config.service(service);
        return (settings.isReachable() ? 4 : 0)
                + (settings.replacesCommand() ? -2 : 0)
                + (FRONT_NAME.matcher(service).matches() ? 1 : 0);
    }

    /** Whether the services call another application and use its database, which a rollback of their own would restore. */
    private boolean writesToDatabaseOfCallee(Set<String> group) {
        Set<String> databases = only(graph.usedBy(group), graph.ofKind(ServiceKind.DATABASE));
        Set<String> callees = only(except(only(graph.usedBy(group), candidates), group), graph.usersOf(databases));
        // If each names the other, the one that comes first is the application.
        return callees.stream()
                .anyMatch(other -> taken.contains(other) || Collections.disjoint(graph.usedBy(Set.of(other)), group));
    }

    /** Whether they have neither users nor data, and an application of another publisher needs them. */
    private boolean onlyServesAnother(String service, Set<String> group) {
        boolean standsAlone = group.stream()
                .map(config::service)
                .anyMatch(each -> each.isReachable() || !each.mountPaths().isEmpty());
        return !standsAlone
                && except(only(graph.usersOf(group), candidates), group).stream()
                        .anyMatch(user -> !ImageGroups.owner(config.image(user))
                                .equals(ImageGroups.owner(config.image(service))));
    }
}
