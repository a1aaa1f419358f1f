package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.stream.Subscription;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.GetStatusRequest;
import dev.rota.wire.operator.v1.Rollout;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service layer as a console would use it, without gRPC. */
class OperatorApiTest {
    private static final Identity OPERATOR = new Identity.Operator("ada", Role.OPERATOR);
    private static final Identity VIEWER = new Identity.Operator("vic", Role.VIEWER);
    private static final CreatePlanRequest UPGRADE = CreatePlanRequest.newBuilder()
            .setRequestId("plan")
            .setCluster("chat")
            .setTo("2.0")
            .build();

    @TempDir
    Path directory;

    private Shop shop;
    private OperatorApi api;

    @BeforeEach
    void start() throws Exception {
        shop = new Shop(directory);
        api = ShopCalls.api(shop);
    }

    @AfterEach
    void stop() {
        shop.close();
    }

    @Test
    void anOperatorUpgradesAClusterWhileAViewerWatches() throws Refusal {
        String plan = api.plans().create(OPERATOR, UPGRADE).join().getId();
        Rollout started = api.rollouts()
                .apply(
                        OPERATOR,
                        ApplyPlanRequest.newBuilder()
                                .setRequestId("apply")
                                .setPlanId(plan)
                                .build())
                .join();
        List<Rollout> seen = new CopyOnWriteArrayList<>();

        Subscription watch = api.streams()
                .watch(
                        VIEWER,
                        GetRolloutRequest.newBuilder()
                                .setRollout(started.getId())
                                .build(),
                        seen::add);

        await().until(watch.completion()::isDone);
        assertThat(watch.completion()).isCompleted();
        assertThat(seen).last().extracting(Rollout::getState).isEqualTo("succeeded");
    }

    @Test
    void aCallerWithoutTheRoleIsDeniedAndNothingIsStored() {
        assertRefused(api.plans().create(VIEWER, UPGRADE), Refusal.Kind.DENIED, "role operator is needed");
        assertRefused(
                api.plans()
                        .create(
                                OPERATOR,
                                UPGRADE.toBuilder().setOverrideNotes("tested").build()),
                Refusal.Kind.DENIED,
                "role admin is needed");
        assertRefused(
                api.status().getStatus(new Identity.Agent("n1"), GetStatusRequest.getDefaultInstance()),
                Refusal.Kind.DENIED,
                "role viewer is needed");
        assertThatThrownBy(() -> api.releases().add(VIEWER)).hasMessageContaining("role operator is needed");

        assertThat(shop.coordinator().state().plans()).isEmpty();
    }

    @Test
    void requestsAreValidated() {
        assertRefused(
                api.plans()
                        .create(OPERATOR, UPGRADE.toBuilder().clearRequestId().build()),
                Refusal.Kind.USAGE,
                "needs an id");
    }

    private static void assertRefused(CompletableFuture<?> reply, Refusal.Kind kind, String text) {
        assertThatThrownBy(reply::join)
                .cause()
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(Refusal.class, r -> assertThat(r.kind()).isEqualTo(kind));
    }
}
