package dev.rota.coordinator.grpc.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.grpc.transport.LeaderRedirect;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.LogChunk;
import dev.rota.wire.operator.v1.ReadLogsRequest;
import dev.rota.wire.operator.v1.Rollout;
import io.grpc.Status;
import io.grpc.internal.testing.StreamRecorder;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watchers of a leader that is deposed are sent to the next one. */
class WatchHandoverTest {
    @TempDir
    Path directory;

    private OperatorHarness harness;

    private static void awaitRedirect(StreamRecorder<?> watcher, String leader) {
        await().until(() -> watcher.getError() != null);
        Throwable end = Objects.requireNonNull(watcher.getError());
        assertThat(Status.fromThrowable(end).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(Optional.ofNullable(Status.trailersFromThrowable(end)).map(t -> t.get(LeaderRedirect.LEADER)))
                .contains(leader);
    }

    @BeforeEach
    void start() throws Exception {
        harness = new OperatorHarness(directory);
        Situation shop = Situation.of("shop", "23.01", "23.04", "n1", "n2");
        Plan plan = shop.plan();
        for (Entry entry : List.of(
                new Entry.InventoryDeclared(shop.inventory()),
                new Entry.PlanMade("", plan),
                new Entry.RolloutStarted(
                        "", "r1", plan.id(), "ann", Situation.T0, List.of(), CalendarAdmission.FREE))) {
            harness.journal().receive(entry);
        }
    }

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void whoWatchesARolloutIsSentToTheNewLeader() {
        StreamRecorder<Rollout> watcher = StreamRecorder.create();
        harness.streams()
                .watchRollout(GetRolloutRequest.newBuilder().setRollout("r1").build(), watcher);
        await().until(() -> !watcher.getValues().isEmpty());

        harness.journal().lose("c2");

        awaitRedirect(watcher, "c2.example.org:7443");
        assertThat(watcher.getValues().get(0).getId()).isEqualTo("r1");
    }

    @Test
    void whoFollowsALogIsSentToTheNewLeader() {
        StreamRecorder<LogChunk> watcher = StreamRecorder.create();
        harness.streams()
                .readLogs(
                        ReadLogsRequest.newBuilder()
                                .setRollout("r1")
                                .setFollow(true)
                                .build(),
                        watcher);

        harness.journal().lose("c2");

        awaitRedirect(watcher, "c2.example.org:7443");
    }

    @Test
    void aLeaderDeclaresWhereItIs() {
        harness.settle();
        harness.journal().lead();
        harness.settle();

        assertThat(harness.coordinators()).containsEntry("c1", "c1.example.org:7443");
        long index = harness.journal().committedIndex();
        harness.journal().lead();
        harness.settle();
        assertThat(harness.journal().committedIndex()).isEqualTo(index);
    }
}
