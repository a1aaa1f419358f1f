package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.client.Pacer;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.SourcesView;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.CheckReleasesRequest;
import dev.rota.wire.operator.v1.FetchReleaseRequest;
import dev.rota.wire.operator.v1.FetchedRelease;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.ReleaseChecks;
import dev.rota.wire.operator.v1.ReleaseSourcesGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rota releases check} and {@code fetch}. */
public final class SourceCommands {
    /** The keyword for a source's newest release. */
    public static final String LATEST = "latest";

    private static final Duration CHECK_LIMIT = Duration.ofMinutes(5);
    private static final Duration AGENT_LIMIT = Duration.ofSeconds(30);
    private static final Duration AGENT_POLL = Duration.ofMillis(500);

    private SourceCommands() {}

    /** Lists the available releases. */
    @Command(
            name = "check",
            header = "Find out which newer releases exist.",
            description =
                    "Have the coordinator ask each cluster's source: the mirror, the nodes' package repositories, the"
                            + " registry of their image, or the vendor. 'rota status' then shows the result too. Exit with"
                            + " code 4 if the result is unknown for a cluster.",
            footer = {"  rota releases check", "  rota releases check chat --output json"})
    public static final class Check extends RemoteCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "CLUSTER",
                defaultValue = "",
                description = "Only this cluster; default: all.")
        String cluster = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            ReleaseChecks checks = check(context(), client, cluster);
            context().show(checks, SourcesView::checks);
            return checks.getClustersList().stream()
                            .allMatch(c -> c.getProblem().isEmpty())
                    ? ExitCode.DONE
                    : ExitCode.NOT_FOUND;
        }
    }

    /** Adds a release from a cluster's source. */
    @Command(
            name = "fetch",
            header = "Add a release and its notes from a cluster's source.",
            description = "Have the coordinator download and verify a release, the releases that the upgrade must pass"
                    + " through, and their notes. 'rota upgrade' does this for a release that is not in the catalogue."
                    + " Exit with code 3 if a checksum or signature is wrong, and 4 if the release cannot be fetched.",
            footer = {"  rota releases fetch chat 24.12", "  rota releases fetch chat latest"})
    public static final class Fetch extends RemoteCommand {
        @Parameters(index = "0", paramLabel = "CLUSTER", description = "The cluster to be upgraded.")
        String cluster = "";

        @Parameters(index = "1", paramLabel = "VERSION", description = "The release's version, or latest.")
        String version = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            return context().show(fetch(context(), client, cluster, version), SourcesView::fetched);
        }
    }

    /** Fetches a release unless the catalogue has it, and returns its version. */
    public static String ensure(
            CommandContext context, OperatorClient client, String cluster, String product, String version) {
        if (!version.equals(LATEST)
                && UploadOptions.find(client, product, version).isPresent()) {
            return version;
        }
        try {
            if (!context.isBrief()) {
                context.console().note("fetching " + product + " " + version);
            }
            FetchedRelease fetched = fetch(context, client, cluster, version);
            if (!context.json() && !context.isBrief()) {
                context.show(fetched, SourcesView::fetched);
            }
            return fetched.getVersion();
        } catch (CommandFailure e) {
            throw RefusalCode.NO_RELEASE.matches(e.rotaCode())
                    ? e.hint("to add a release yourself, give --file, --package, --image or --url")
                    : e;
        }
    }

    /** Checks one cluster, or all if the name is empty. */
    static ReleaseChecks check(CommandContext context, OperatorClient client, String cluster) {
        awaitAgents(context, client, cluster);
        return client.call(
                ReleaseSourcesGrpc.getCheckReleasesMethod(),
                CheckReleasesRequest.newBuilder().setCluster(cluster).build(),
                CHECK_LIMIT);
    }

    /** Just after a join, or a start of the coordinator, no agent of a cluster has reported yet what it runs. */
    private static void awaitAgents(CommandContext context, OperatorClient client, String cluster) {
        Pacer pacer = context.session().pacer();
        Duration end = pacer.uptime().plus(AGENT_LIMIT);
        List<String> silent = silent(client, cluster);
        if (!silent.isEmpty()) {
            context.console().note("waiting for the first report of " + TextWidth.printable(String.join(", ", silent)));
        }
        try {
            while (!silent.isEmpty() && pacer.uptime().compareTo(end) < 0) {
                pacer.sleep(AGENT_POLL);
                silent = silent(client, cluster);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<String> silent(OperatorClient client, String cluster) {
        List<Node> nodes = client.call(
                        OperatorGrpc.getListNodesMethod(),
                        ListNodesRequest.newBuilder().setCluster(cluster).build())
                .getNodesList();
        Set<String> clusters = new TreeSet<>();
        nodes.forEach(node -> clusters.add(node.getCluster()));
        nodes.stream()
                .filter(node -> !(node.getMember() + node.getVersion()).isEmpty()
                        || (node.hasLastSeen() && !node.getConnected()))
                .forEach(node -> clusters.remove(node.getCluster()));
        return List.copyOf(clusters);
    }

    private static FetchedRelease fetch(CommandContext context, OperatorClient client, String cluster, String version) {
        awaitAgents(context, client, cluster);
        return client.call(
                ReleaseSourcesGrpc.getFetchReleaseMethod(),
                FetchReleaseRequest.newBuilder()
                        .setCluster(cluster)
                        .setVersion(version)
                        .build(),
                OperatorClient.FETCH_LIMIT);
    }
}
