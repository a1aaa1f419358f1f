package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.NodeProgress;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.Rollout;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The check behind {@code --if-needed}. {@code ALREADY_THERE} is not enough: the coordinator also says so if nodes are stopped or
 * unhealthy, and for {@code latest} if some do not answer.
 */
public final class RunningVersion {
    private RunningVersion() {}

    /**
     * Returns the request's version if every selected node serves it now, and the cluster has no active rollout. For {@code latest}, any
     * version that those nodes share will do.
     *
     * @throws CommandFailure otherwise
     */
    public static String require(CommandContext context, OperatorClient client, CreatePlanRequest.Builder request) {
        String to = request.getTo().equals(SourceCommands.LATEST)
                ? selected(client, request).stream()
                        .map(Node::getVersion)
                        .filter(version -> !version.isEmpty())
                        .findFirst()
                        .orElseThrow(() -> refused(request, "no selected node reports its version"))
                : request.getTo();
        try {
            // Planning observes the nodes afresh, and refuses a silent one.
            client.createPlan(request.clone()
                    .setRequestId(context.requestId())
                    .setTo(to)
                    .setDryRun(true)
                    .build());
        } catch (CommandFailure e) {
            if (RefusalCode.NO_RELEASE.matches(e.rotaCode())) {
                observe(context, client, request);
            } else if (!RefusalCode.ALREADY_THERE.matches(e.rotaCode())) {
                throw e;
            }
        }
        List<Node> nodes = selected(client, request);
        for (Node node : nodes) {
            if (!node.getPhase().isEmpty()) {
                throw refused(request, "a rollout of " + request.getCluster() + " has not ended");
            }
            if (!node.getServing() || !runs(node, to)) {
                throw refused(request, "node " + node.getName() + " does not serve version " + to);
            }
        }
        return nodes.stream()
                .map(Node::getVersion)
                .findFirst()
                .orElseThrow(() -> refused(request, "no node is selected"));
    }

    /** Refuses if Rota has installed a file on a selected node that is no longer in the catalogue. */
    public static void requireArtifact(OperatorClient client, String product, CreatePlanRequest.Builder request) {
        List<Release> releases = client.call(
                        OperatorGrpc.getListReleasesMethod(),
                        ListReleasesRequest.newBuilder().setProduct(product).build())
                .getReleasesList();
        for (Node node : selected(client, request)) {
            // After a manual upgrade, a node may still name the file of its previous release.
            if (!node.getArtifactSha256().isEmpty()
                    && releases.stream().noneMatch(r -> r.getSha256().equals(node.getArtifactSha256()))) {
                throw CommandFailure.of(
                        ExitCode.REFUSED,
                        "node " + node.getName() + " runs " + node.getVersion()
                                + " from another file, with the SHA-256 " + node.getArtifactSha256(),
                        "Rota does not reinstall a running version: roll its upgrade back first, or upgrade to a newer release");
            }
        }
    }

    /** An unknown release is refused before the nodes are observed. Planning a restart observes them without one. */
    private static void observe(CommandContext context, OperatorClient client, CreatePlanRequest.Builder request) {
        try {
            client.createPlan(CreatePlanRequest.newBuilder()
                    .setRequestId(context.requestId())
                    .setCluster(request.getCluster())
                    .addAllNodes(request.getNodesList())
                    .addAllExclude(request.getExcludeList())
                    .setRestart(true)
                    .setDryRun(true)
                    .build());
        } catch (CommandFailure e) {
            if (e.exitCode() != ExitCode.REFUSED || RefusalCode.NODE_SILENT.matches(e.rotaCode())) {
                throw e;
            }
        }
    }

    /** The same check for the version and the nodes of a rollout. A rollback leaves out nodes that had the newer release before. */
    public static String require(CommandContext context, OperatorClient client, Rollout rollout) {
        return require(
                context,
                client,
                CreatePlanRequest.newBuilder()
                        .setCluster(rollout.getCluster())
                        .setTo(rollout.getTo())
                        .addAllNodes(rollout.getScope().getNodesList())
                        .addAllExclude(rollout.getScope().getExcludeList())
                        .addAllExclude(rollout.getNodesList().stream()
                                .filter(node -> !rollout.getRollbackOf().isEmpty()
                                        && node.getState().equals("left out"))
                                .map(NodeProgress::getNode)
                                .toList()));
    }

    /** Whether every selected node reports the requested version, although the catalogue lacks it. It then need not be fetched. */
    public static boolean uncatalogued(OperatorClient client, String product, CreatePlanRequest.Builder request) {
        return !request.getTo().equals(SourceCommands.LATEST)
                && UploadOptions.find(client, product, request.getTo()).isEmpty()
                && reported(client, request);
    }

    /** Whether every selected node last reported the requested version, which must not be {@code latest}. */
    public static boolean reported(OperatorClient client, CreatePlanRequest.Builder request) {
        return selected(client, request).stream().allMatch(node -> runs(node, request.getTo()));
    }

    /** The nodes that are not known to run the version. After {@link #require}, the request has left them out. */
    public static List<String> remaining(OperatorClient client, String cluster, String version) {
        return nodes(client, cluster)
                .filter(node -> !runs(node, version))
                .map(Node::getName)
                .sorted()
                .toList();
    }

    private static boolean runs(Node node, String version) {
        return node.getConnected()
                && Version.tryParse(node.getVersion()).equals(Optional.of(Version.parseInput(version)));
    }

    private static Stream<Node> nodes(OperatorClient client, String cluster) {
        return client
                .call(
                        OperatorGrpc.getListNodesMethod(),
                        ListNodesRequest.newBuilder().setCluster(cluster).build())
                .getNodesList()
                .stream();
    }

    private static List<Node> selected(OperatorClient client, CreatePlanRequest.Builder request) {
        return nodes(client, request.getCluster())
                .filter(node ->
                        request.getNodesCount() == 0 || request.getNodesList().contains(node.getName()))
                .filter(node -> !request.getExcludeList().contains(node.getName()))
                .toList();
    }

    private static CommandFailure refused(CreatePlanRequest.Builder request, String why) {
        return CommandFailure.of(
                ExitCode.REFUSED,
                "the requested state does not hold: " + why,
                "see: rota doctor " + request.getCluster());
    }
}
