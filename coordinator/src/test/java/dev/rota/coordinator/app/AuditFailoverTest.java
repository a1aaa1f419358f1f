package dev.rota.coordinator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Lists;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.wire.agent.v1.AgentLinkGrpc;
import dev.rota.wire.agent.v1.AgentMessage;
import dev.rota.wire.agent.v1.CoordinatorMessage;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.StepId;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.agent.v1.StepResult;
import dev.rota.wire.operator.v1.AccessControlGrpc;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ListNodesRequest;
import dev.rota.wire.operator.v1.LogChunk;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.RevokeIdentityRequest;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three whole coordinators, whose leader is lost for good. */
@Tag("soak")
final class AuditFailoverTest {
    @TempDir
    Path directory;

    @Test
    void theAuditLogAndTheStepLogsOutliveTheLeader() throws Exception {
        try (Installation site = new Installation(directory, "c1", "c2", "c3")) {
            String first = site.leader();
            String follower = site.running().stream()
                    .filter(name -> !name.equals(first))
                    .findFirst()
                    .orElseThrow();
            assertThatThrownBy(() -> OperatorGrpc.newBlockingStub(site.channel(follower, "viewer"))
                            .holdAll(HoldAllRequest.getDefaultInstance()))
                    .hasMessageStartingWith("PERMISSION_DENIED");
            var unusedRevocation = AccessControlGrpc.newBlockingStub(site.channel(first, "admin"))
                    .revokeIdentity(RevokeIdentityRequest.newBuilder()
                            .setRequestId("revoke")
                            .setName("admin")
                            .setReason("left")
                            .build());
            assertThatThrownBy(() -> OperatorGrpc.newBlockingStub(site.channel(first, "admin"))
                            .getStatus(GetStatusRequest.getDefaultInstance()))
                    .hasMessageContaining("revoked");
            OperatorGrpc.OperatorBlockingStub operator = OperatorGrpc.newBlockingStub(site.channel(first, "operator"));
            List.of("n1", "n2").forEach(node -> new Agent(node).connect(site.channel(first, node)));
            await().atMost(Installation.PATIENCE)
                    .until(() -> operator.listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                            .allMatch(node -> node.getConnected()));
            Plan plan = operator.createPlan(CreatePlanRequest.newBuilder()
                    .setRequestId("plan")
                    .setCluster("chat")
                    .setRestart(true)
                    .setMode("full-stop")
                    .build());
            ApplyPlanRequest apply = ApplyPlanRequest.newBuilder()
                    .setRequestId("apply")
                    .setPlanId(plan.getId())
                    .build();
            GetRolloutRequest rollout = GetRolloutRequest.newBuilder()
                    .setRollout(operator.applyPlan(apply).getId())
                    .build();
            await().atMost(Installation.PATIENCE)
                    .until(() -> operator.getRollout(rollout).getState().equals("succeeded"));
            List<LogChunk> output = logs(site, first);
            assertThat(output).extracting(LogChunk::getText).contains("n2 runs start\n");
            long size = Files.size(directory.resolve(first + "/logs/" + rollout.getRollout() + ".log"));
            for (String name : site.running()) {
                await().atMost(Installation.PATIENCE).until(() -> name.equals(first) || copied(name) >= size);
            }

            site.stop(first);
            String next = site.leader();
            var unused =
                    OperatorGrpc.newBlockingStub(site.channel(next, "operator")).applyPlan(apply);

            assertThat(logs(site, next).stream().map(LogChunk::getText))
                    .startsWith(output.stream().map(LogChunk::getText).toArray(String[]::new));
            await().atMost(Installation.PATIENCE)
                    .untilAsserted(() -> assertThat(site.audit(next))
                            .filteredOn(e -> e.getSource().equals("127.0.0.1"))
                            .extracting(
                                    AuditEvent::getActor,
                                    AuditEvent::getAction,
                                    AuditEvent::getOutcome,
                                    AuditEvent::getCoordinator,
                                    AuditEvent::getPlanId)
                            .containsExactlyInAnyOrder(
                                    tuple("viewer", "hold-all", "denied", follower, ""),
                                    tuple("admin", "revoke-identity", "done", first, ""),
                                    tuple("admin", "get-status", "denied", first, ""),
                                    tuple("operator", "create-plan", "done", first, plan.getId()),
                                    tuple("operator", "apply-plan", "done", first, plan.getId())));
        }
    }

    private long copied(String coordinator) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(coordinator + "/log-copies"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    private static List<LogChunk> logs(Installation site, String coordinator) {
        return Lists.newArrayList(OperatorGrpc.newBlockingStub(site.channel(coordinator, "viewer"))
                .readLogs(ReadLogsRequest.newBuilder().setRollout("chat").build()));
    }

    /** A healthy node, each of whose steps prints a line and succeeds. */
    private static final class Agent implements StreamObserver<CoordinatorMessage> {
        private final String node;
        private @Nullable StreamObserver<AgentMessage> out;

        Agent(String node) {
            this.node = node;
        }

        synchronized void connect(io.grpc.Channel channel) {
            out = AgentLinkGrpc.newStub(channel).connect(this);
            send(AgentMessage.newBuilder()
                    .setHello(Hello.newBuilder()
                            .setNode(node)
                            .setRecipe("shop")
                            .setRecipeDigest(RecipeLoader.load(Installation.RECIPE, "shop")
                                    .digest())));
        }

        @Override
        public synchronized void onNext(CoordinatorMessage message) {
            if (message.hasObserve()) {
                send(AgentMessage.newBuilder()
                        .setObservation(Observation.newBuilder()
                                .setRequestId(message.getObserve().getRequestId())
                                .setMember(node)
                                .setRunningVersion("1.0")
                                .setHealthy(true)));
            } else if (message.hasRunStep()) {
                StepId id = message.getRunStep().getId();
                send(AgentMessage.newBuilder()
                        .setProgress(
                                StepProgress.newBuilder().setId(id).setOutput(node + " runs " + id.getPhase() + "\n")));
                send(AgentMessage.newBuilder()
                        .setResult(StepResult.newBuilder().setId(id).setOutcome(StepOutcome.STEP_OUTCOME_DONE)));
            }
        }

        private void send(AgentMessage.Builder message) {
            Objects.requireNonNull(out).onNext(message.build());
        }

        @Override
        public void onError(Throwable failure) {
            // The leader was stopped.
        }

        @Override
        public void onCompleted() {
            // As above.
        }
    }
}
