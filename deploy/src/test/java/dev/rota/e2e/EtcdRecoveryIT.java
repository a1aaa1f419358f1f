package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Stage;
import dev.rota.demo.etcd.EtcdProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovery of a real etcd cluster from an aborted full stop and from a held rollback. */
@Tag("quorum")
class EtcdRecoveryIT {
    private static final String CLUSTER = "store";
    private static final String OLD = "3.3.15";
    private static final String NEW = "3.4.23";

    @Test
    void allMembersStartTogether(@TempDir Path directory) throws IOException, InterruptedException {
        try (var stage = Scene.started(directory, EtcdProduct::new)) {
            EtcdProduct etcd = stage.product();
            for (String node : etcd.nodes()) {
                etcd.injectFault("start", node, NEW);
            }
            String plan = Json.text(stage.rota().plan(NEW, "--mode", "full-stop"), "id");
            rota(stage, Scene.HELD, "apply", plan, "--wait");
            rota(stage, Scene.DONE, "rollouts", "abort", CLUSTER);
            await().atMost(Scene.LONG)
                    .until(() -> Json.text(stage.rota().rollout(), "state").equals("aborted"));
            etcd.heal();

            assertThat(Json.text(stage.rota().rollout(), "reversibility")).isEqualTo("irreversible");
            assertThat(rota(stage, Scene.REFUSED, "plan", CLUSTER, "--rollback-of", CLUSTER))
                    .contains("NO_WAY_BACK");
            awaitFinding(stage, "QUORUM_LOST");
            rota(stage, Scene.DONE, "doctor", CLUSTER, "--fix", "--wait");
            assertThat(etcd.verify(NEW)).isEmpty();

            etcd.kill("n3");
            awaitFinding(stage, "QUORUM_AT_RISK");
            assertThat(rota(stage, Scene.HELD, "doctor", CLUSTER, "--fix")).contains("n3 is not serving");
        }
    }

    @Test
    void aRollbackHoldsUntilAnOptionThatTheOldReleaseLacksIsRemoved(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (var stage = Scene.started(directory, EtcdProduct::new)) {
            EtcdProduct etcd = stage.product();
            rota(stage, Scene.DONE, "apply", Json.text(stage.rota().plan(NEW, "--nodes", "n1"), "id"), "--wait");
            String rollback =
                    Json.text(stage.rota().planWithoutDelays(List.of("plan", CLUSTER, "--rollback-of", CLUSTER)), "id");

            rota(stage, Scene.HELD, "apply", rollback, "--wait");
            assertThat(rota(stage, Scene.DONE, "why", CLUSTER))
                    .containsIgnoringWhitespaces("would ignore", "enable-grpc-gateway");
            assertThat(etcd.verify(Map.of("n1", NEW, "n2", OLD, "n3", OLD))).isEmpty();

            removeGatewayOption(etcd);
            rota(stage, Scene.DONE, "rollouts", "retry", CLUSTER);
            rota(stage, Scene.DONE, "rollouts", "watch", CLUSTER);
            assertThat(etcd.verify(OLD)).isEmpty();
        }
    }

    @Test
    void noMemberIsStoppedForARollbackOnceEtcdHasRemovedTheLastOldOne(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (var stage = new Scene<>(directory, EtcdProduct::new, 4, Optional.empty(), 1)) {
            stage.startWithReleases();
            EtcdProduct etcd = stage.product();
            rota(stage, Scene.DONE, "apply", Json.text(stage.rota().plan(NEW, "--exclude", "n4"), "id"), "--wait");
            String rollback =
                    Json.text(stage.rota().planWithoutDelays(List.of("plan", CLUSTER, "--rollback-of", CLUSTER)), "id");
            rota(stage, Scene.HELD, "apply", rollback, "--wait");
            Map<String, String> old = Map.of("ID", etcd.member("n4").id());
            // etcd refuses this until its members have been connected for five seconds.
            await().atMost(Scene.LONG)
                    .until(() -> etcd.member("n2")
                            .gateway()
                            .call("cluster/member/remove", old)
                            .isPresent());
            await().atMost(Scene.LONG).until(() -> etcd.member("n4").process().isEmpty());
            List<Long> before = pids(etcd);

            removeGatewayOption(etcd);
            rota(stage, Scene.DONE, "rollouts", "retry", CLUSTER);
            assertThat(rota(stage, Scene.HELD, "rollouts", "watch", CLUSTER)).contains("NODE_UNHEALTHY");
            assertThat(rota(stage, Scene.DONE, "why", CLUSTER, "--all")).contains("continue without n4");
            rota(stage, Scene.DONE, "rollouts", "skip", CLUSTER);
            rota(stage, Scene.HELD, "rollouts", "watch", CLUSTER);

            assertThat(rota(stage, Scene.DONE, "why", CLUSTER)).containsIgnoringWhitespaces("3.3.15 would not start");
            assertThat(pids(etcd)).isEqualTo(before);
            rota(stage, Scene.DONE, "rollouts", "abort", CLUSTER);
            await().atMost(Scene.LONG)
                    .until(() -> Json.text(stage.rota().rollout(), "state").equals("aborted"));
            for (String mode : List.of("soft", "full-stop")) {
                assertThat(rota(stage, Scene.REFUSED, "plan", CLUSTER, "--rollback-of", "store-1", "--mode", mode))
                        .contains("NO_WAY_BACK");
            }
        }
    }

    private static List<Long> pids(EtcdProduct etcd) {
        return etcd.nodes().stream()
                .flatMap(node -> etcd.member(node).process().stream())
                .map(ProcessHandle::pid)
                .toList();
    }

    private static void removeGatewayOption(EtcdProduct etcd) throws IOException {
        Path file = etcd.member("n1").root().resolve("etcd.yaml");
        Files.writeString(file, Files.readString(file).replace("enable-grpc-gateway: true\n", ""));
    }

    private static void awaitFinding(Stage stage, String code) {
        await().atMost(Scene.LONG)
                .untilAsserted(
                        () -> assertThat(stage.rota().rota("doctor", CLUSTER).output())
                                .contains(code));
    }

    private static String rota(Stage stage, int exit, String... words) throws IOException, InterruptedException {
        Outcome outcome = stage.rota().rota(words);
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
        return outcome.output();
    }
}
