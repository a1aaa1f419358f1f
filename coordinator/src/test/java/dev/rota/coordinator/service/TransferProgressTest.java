package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.grpc.operator.OperatorHarness;
import dev.rota.wire.agent.v1.ByteProgress;
import dev.rota.wire.agent.v1.Hello;
import dev.rota.wire.agent.v1.StepProgress;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.NodeProgress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransferProgressTest {
    private static final GetRolloutRequest ROLLOUT =
            GetRolloutRequest.newBuilder().setRollout(Drive.ID).build();
    private static final String TEXT = "1.0 GiB of 4.0 GiB, about 1m30s left: archiving data";

    @Test
    void watchersSeeTheTransferOrWaitOfTheRunningStepOnly(@TempDir Path directory) throws Exception {
        Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
        Drive drive = Drive.of(shop).untilWorking("n1", Phase.BACKUP);
        StepProgress progress = StepProgress.newBuilder()
                .setId(StepCodec.id(drive.key("n1")))
                .setBytes(ByteProgress.newBuilder()
                        .setActivity("archiving data")
                        .setDone(1L << 30)
                        .setTotal(4L << 30)
                        .setSecondsLeft(90))
                .build();
        try (OperatorHarness harness = new OperatorHarness(directory, shop)) {
            harness.settle();
            drive.entries().forEach(harness.journal()::receive);
            var agents = harness.coordinator().agentEvents();
            agents.connected("n1", Hello.getDefaultInstance());
            harness.settle();
            var watch = harness.stub().watchRollout(ROLLOUT);
            assertThat(watch.next().getNodes(0).hasTransfer()).isFalse();

            agents.progress("n1", progress);
            NodeProgress node = watch.next().getNodes(0);
            assertThat(node.getTransfer().getSecondsLeft()).isEqualTo(90);
            assertThat(node.getDetail()).isEqualTo(TEXT);
            assertThat(evidence(harness)).contains("n1: " + TEXT);

            StepProgress.Builder output = progress.toBuilder().clearBytes();
            agents.progress(
                    "n1",
                    output.setOutput("Reading\nWaiting for cache lock: held by process 7\n")
                            .build());
            assertThat(watch.next().getNodes(0).hasTransfer()).isFalse();
            assertThat(evidence(harness)).contains("n1: Waiting for cache lock: held by process 7");
            agents.progress(
                    "n1", output.setOutput("Waiting for cache lock\nFetched\n").build());
            harness.settle();
            assertThat(evidence(harness)).noneMatch(line -> line.startsWith("n1: "));

            agents.progress(
                    "n1",
                    progress.toBuilder()
                            .setId(StepCodec.id(new StepKey(Drive.ID, "n1", Phase.STAGE, 1)))
                            .build());
            assertThat(harness.stub().getRollout(ROLLOUT).getNodes(0).hasTransfer())
                    .isFalse();
        }
    }

    private static List<String> evidence(OperatorHarness harness) {
        return harness.stub()
                .explain(ExplainRequest.newBuilder().setSubject("chat").build())
                .getEvidenceList();
    }
}
