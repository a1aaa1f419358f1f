package dev.rota.coordinator.web;

import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.service.OperatorApi;
import dev.rota.coordinator.service.ReleaseSourceService;
import dev.rota.coordinator.service.console.ConsoleQueries;
import dev.rota.coordinator.service.console.ConsoleQueries.Summary;
import dev.rota.coordinator.web.view.Attention;
import dev.rota.coordinator.web.view.Links;
import dev.rota.coordinator.web.view.NodeHealth;
import dev.rota.coordinator.web.view.Slice;
import dev.rota.wire.operator.v1.CheckReleasesRequest;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.GetCalendarRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.ListBackupsRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The overview, and the page of a cluster. */
final class ClusterPages {
    private static final int NODES_PER_PAGE = 100;

    private final OperatorApi api;
    private final ConsoleQueries queries;
    private final ReleaseSourceService sources;

    ClusterPages(ConsoleServices services) {
        this.api = services.api();
        this.queries = services.queries();
        this.sources = services.sources();
    }

    Reply overview(Visit visit) throws Refusal {
        Status status = visit.read(api.status()::getStatus, GetStatusRequest.getDefaultInstance());
        // A status can be stale. These reads fail unless a majority confirms the leader.
        List<Summary> plans = visit.read(queries::openPlans);
        List<Problem> others = visit.read(api.doctor()::installationProblems);
        return visit.page(
                "overview", Map.of("status", status, "plans", plans, "attention", Attention.of(status, plans, others)));
    }

    Reply cluster(Visit visit) throws Refusal {
        String name = visit.segment(1);
        List<Node> nodes = visit.read(
                        api.status()::listNodes,
                        ListNodesRequest.newBuilder().setCluster(name).build())
                .getNodesList();
        Status status = visit.read(api.status()::getStatus, GetStatusRequest.getDefaultInstance());
        Cluster cluster = status.getClustersList().stream()
                .filter(c -> c.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new Refusal(Refusal.Kind.NOT_FOUND, "there is no cluster '" + name + "'"));
        String filter = visit.field("filter");
        List<Node> matching = nodes.stream()
                .filter(node -> node.getName().contains(filter))
                .sorted(Comparator.comparing(
                        node -> NodeHealth.of(node).problems().isEmpty()))
                .toList();
        List<String> releases =
                visit.read(api.releases()::list, ListReleasesRequest.getDefaultInstance()).getReleasesList().stream()
                        .filter(r -> r.getProduct().equals(cluster.getRecipe()) && !r.hasWithdrawn())
                        .map(Release::getVersion)
                        .filter(version -> !cluster.getVersionsList().equals(List.of(version)))
                        .toList();
        return visit.page(
                "cluster",
                Map.of(
                        "cluster",
                        cluster,
                        "nodes",
                        Slice.of(matching, visit.number("page"), NODES_PER_PAGE),
                        "filter",
                        filter,
                        "releases",
                        releases,
                        "source",
                        status.getReleasesList().stream()
                                .filter(r -> r.getCluster().equals(name))
                                .findFirst()
                                .orElse(ClusterReleases.getDefaultInstance()),
                        "offers",
                        visit.read(queries::offers, name),
                        "windows",
                        visit.read(api.calendar()::calendar, GetCalendarRequest.getDefaultInstance())
                                .getWindowsList(),
                        "plans",
                        visit.read(queries::openPlans).stream()
                                .filter(p -> p.cluster().equals(name))
                                .toList()));
    }

    /** Asks the agents and the repository, so the page does not refresh itself. */
    Reply backups(Visit visit) throws Refusal {
        String cluster = visit.segment(1);
        ListBackupsRequest q =
                ListBackupsRequest.newBuilder().setSubject(cluster).build();
        return visit.page("backups", Map.of("cluster", cluster, "backups", visit.read(api.backups()::list, q)));
    }

    Reply checkReleases(Visit visit) throws Refusal {
        var unused = visit.change(
                "CheckReleases",
                sources::check,
                CheckReleasesRequest.newBuilder().setCluster(visit.segment(1)).build());
        return Reply.redirect(Links.cluster(visit.segment(1)));
    }
}
