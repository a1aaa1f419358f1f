package dev.rota.cli.command.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import dev.rota.cli.CalendarSamples;
import dev.rota.cli.FakeOperator;
import dev.rota.cli.Golden;
import dev.rota.cli.Samples;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import dev.rota.cli.command.console.Input;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CheckReleasesRequest;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.ClusterReleases;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FetchReleaseRequest;
import dev.rota.wire.operator.v1.FetchedRelease;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.Node;
import dev.rota.wire.operator.v1.NodeList;
import dev.rota.wire.operator.v1.ReleaseChecks;
import dev.rota.wire.operator.v1.ReleaseSourcesGrpc;
import dev.rota.wire.operator.v1.Status;
import dev.rota.wire.operator.v1.UpgradeResult;
import dev.rota.wire.operator.v1.UpgradeResults;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code rota upgrade --all}, and the table of {@code rota releases check}. */
class UpgradeSeriesTest {
    private final ReleaseChecks.Builder checks = ReleaseChecks.newBuilder();
    private final Status.Builder status = Status.newBuilder();
    private final Map<String, Consumer<StreamObserver<FetchedRelease>>> fetches = new HashMap<>();
    private final Harness rota = new Harness(new ReleaseSourcesGrpc.ReleaseSourcesImplBase() {
        @Override
        public void checkReleases(CheckReleasesRequest request, StreamObserver<ReleaseChecks> observer) {
            observer.onNext(checks.build());
            observer.onCompleted();
        }

        @Override
        public void fetchRelease(FetchReleaseRequest request, StreamObserver<FetchedRelease> observer) {
            assertThat(request.getVersion()).isEqualTo("latest");
            fetches.getOrDefault(request.getCluster(), UpgradeSeriesTest::fetched)
                    .accept(observer);
        }
    });

    @AfterEach
    void close() {
        rota.close();
    }

    private static void fetched(StreamObserver<FetchedRelease> observer) {
        observer.onNext(FetchedRelease.newBuilder().setVersion("2.0").build());
        observer.onCompleted();
    }

    private ClusterReleases.Builder cluster(String name, String... available) {
        rota.operator.status(
                status.addClusters(Cluster.newBuilder().setName(name).setRecipe("compose." + name))
                        .build());
        return checks.addClustersBuilder()
                .setCluster(name)
                .setRunning("1.0")
                .setSource("the channel example/" + name + ":latest")
                .addAllAvailable(List.of(available));
    }

    private void refuse(String cluster, io.grpc.Status how, String code) {
        fetches.put(cluster, observer -> observer.onError(FakeOperator.refusal(how.withDescription("no"), code)));
    }

    private static List<String> results(Result result) throws IOException {
        UpgradeResults.Builder summary = UpgradeResults.newBuilder();
        JsonFormat.parser().merge(result.lines().get(result.lines().size() - 1), summary);
        return summary.getUpgradesList().stream().map(UpgradeResult::getResult).toList();
    }

    private long applied() {
        return rota.operator.requests().stream()
                .filter(ApplyPlanRequest.class::isInstance)
                .count();
    }

    private void oneOfEach() {
        cluster("auth", "1.1", "1.2", "2.0");
        cluster("blog").setProblem("the registry's rate limit is reached; try again later");
        cluster("chat", "2.0");
        cluster("docs", "2.0");
        cluster("feed").setPolicy("no release after 1.0 is available");
        cluster("mail", "2.0");
        cluster("wiki", "2.0");
        refuse("docs", io.grpc.Status.FAILED_PRECONDITION, "BAD_ARTIFACT");
        rota.operator.watchEnds(Samples.running(), Samples.rolledBack());
        rota.operator.watchEnds(Samples.running(), Samples.held());
        rota.operator.watchStays(
                CalendarSamples.waiting().toBuilder().setRevision(999).build());
        rota.operator.watchEnds(Samples.running(), Samples.succeeded());
    }

    @Test
    void noResultStopsTheOthers() throws IOException {
        oneOfEach();

        Result result = rota.line("upgrade --all --yes --output json");

        assertThat(results(result))
                .containsExactly("failed", "unknown", "held", "refused", "up-to-date", "waiting", "upgraded");
        assertThat(result.lines()).allMatch(line -> line.startsWith("{") && line.endsWith("}"));
        assertThat(result.exitCode()).isEqualTo(7);
    }

    @Test
    void theTables() {
        oneOfEach();

        String output = rota.line("upgrade --all --yes").out();

        Golden.check("releases-check", rota.line("releases check").out());
        Golden.check("upgrade-all", output);
    }

    @Test
    void oneAnswerCoversAllPlans() {
        cluster("auth", "2.0");
        cluster("wiki", "2.0");
        rota.operator.watchEnds(Samples.succeeded());
        rota.operator.watchEnds(Samples.succeeded());
        rota.input = new Input(new BufferedReader(new StringReader("no\nyes\n")), true);

        assertThat(rota.line("upgrade --all").exitCode()).isEqualTo(3);
        assertThat(applied()).isZero();
        assertThat(rota.line("upgrade --all").exitCode()).isZero();
        assertThat(rota.operator.requests())
                .filteredOn(r -> r instanceof CreatePlanRequest || r instanceof ApplyPlanRequest)
                .map(r -> r instanceof CreatePlanRequest plan ? plan.getCluster() : "apply")
                .containsExactly("auth", "wiki", "auth", "wiki", "apply", "apply");
    }

    @Test
    void nothingToDoIsASuccessUnlessAResultIsUnknown() {
        cluster("auth");
        assertThat(rota.line("upgrade --all --yes").exitCode()).isZero();
        cluster("wiki", "2.0").setProblem("the registry returned 500");
        assertThat(rota.line("upgrade --all --yes").exitCode()).isEqualTo(4);
        assertThat(applied()).isZero();
    }

    @Test
    void ctrlCEndsTheSeries() throws IOException {
        cluster("auth", "2.0");
        cluster("wiki", "2.0");
        fetches.put("auth", observer -> Thread.currentThread().interrupt());

        Result result = rota.line("upgrade --all --yes --output json");

        assertThat(results(result)).containsExactly("interrupted", "not-tried");
        assertThat(result.exitCode()).isEqualTo(130);
        assertThat(applied()).isZero();
    }

    @Test
    void aCheckWaitsForTheFirstReportOfAnAgent() {
        Node joined = Node.newBuilder().setCluster("wiki").build();
        rota.operator.nodesOnce(NodeList.newBuilder().addNodes(joined).build());
        rota.operator.nodesOnce(NodeList.newBuilder()
                .addNodes(joined.toBuilder().setConnected(true))
                .build());
        rota.operator.nodesOnce(NodeList.newBuilder()
                .addNodes(joined.toBuilder().setVersion("1.0"))
                .build());

        assertThat(rota.line("releases check").exitCode()).isZero();
        assertThat(rota.operator.requests())
                .filteredOn(ListNodesRequest.class::isInstance)
                .hasSize(3);
    }

    @Test
    void aClusterWithoutAVersionGoesToTheLatest() {
        cluster("wiki", "2.0");
        rota.operator.watchEnds(Samples.succeeded());

        assertThat(rota.line("upgrade wiki --yes").exitCode()).isZero();
        assertThat(rota.operator.request(CreatePlanRequest.class).getTo()).isEqualTo("2.0");
    }
}
