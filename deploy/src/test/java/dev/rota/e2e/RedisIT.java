package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.e2e.RedisProduct.Failover;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Redis primary without persistence is never stopped without a failover, so no acknowledged write is lost. */
@Tag("quorum")
class RedisIT {
    @TempDir
    private Path directory;

    @Test
    void aPrimaryAtItsConnectionLimitIsNotTakenForStopped() throws IOException, InterruptedException {
        try (Scene<RedisProduct> scene = Scene.started(directory, site -> new RedisProduct(site, Failover.CLUSTER))) {
            scene.product().startLoad();
            try (RedisClient admin = scene.product().connect("n1")) {
                assertThat(admin.call("CONFIG SET maxclients 1")).isEqualTo("+OK");

                Outcome refused = scene.rota("upgrade", scene.cluster(), "--to", RedisProduct.NEW, "--yes");

                assertThat(scene.expect(Scene.REFUSED, refused).output())
                        .contains("n1 is the master", "[NODE_UNKNOWN]");
                assertThat(scene.rota().nodes())
                        .extracting(node -> Json.text(node, "status"))
                        .containsExactly("unknown", "serving", "serving");
                assertThat(admin.call("CONFIG SET maxclients 100")).isEqualTo("+OK");
            }

            scene.apply(scene.plan(RedisProduct.NEW), Scene.DONE);

            scene.stopLoad();
            scene.assertRuns(RedisProduct.NEW);
        }
    }

    @Test
    void threeShardsUpgradeTheirReplicasAtOnceAndNeverLoseBothMembers() throws IOException, InterruptedException {
        try (Scene<RedisProduct> scene =
                Scene.started(directory, site -> new RedisProduct(site, Failover.CLUSTER, 3))) {
            scene.product().startLoad();
            scene.apply(scene.plan(RedisProduct.NEW), Scene.DONE);
            scene.stopLoad();
            scene.assertRuns(RedisProduct.NEW);

            Map<String, Instant> out = new TreeMap<>();
            Map<String, Instant> back = new TreeMap<>();
            for (JsonObject node : Json.objects(scene.rollout(), "nodes")) {
                for (JsonObject step : Json.objects(node, "steps")) {
                    Map<String, Instant> times = switch (Json.text(step, "phase")) {
                        case "drain" -> out;
                        case "start" -> back;
                        default -> new TreeMap<>();
                    };
                    times.put(
                            Json.text(node, "node"),
                            Instant.parse(Json.text(step, times == out ? "startedAt" : "finishedAt")));
                }
            }
            List<String> replicas = List.of("n4", "n5", "n6");
            replicas.forEach(a -> replicas.forEach(b -> assertThat(out.get(a)).isBefore(back.get(b))));
            for (int shard = 1; shard <= 3; shard++) {
                assertThat(back.get("n" + (shard + 3))).isBefore(out.get("n" + shard));
            }
        }
    }

    @Test
    void aRollbackHandsOverThePrimaryAlthoughTheRecipeHasNoUndrain() throws IOException, InterruptedException {
        try (Scene<RedisProduct> scene = Scene.started(directory, site -> new RedisProduct(site, Failover.SENTINEL))) {
            scene.product().injectFault("start", "n1", RedisProduct.NEW);
            scene.product().startLoad();

            JsonObject plan = scene.rota().plan(RedisProduct.NEW, "--on-failure", "rollback-all");
            scene.apply(Json.text(plan, "id"), Scene.ENDED_BADLY);

            assertThat(Json.text(scene.rollout(), "state")).isEqualTo("rolled-back");
            scene.stopLoad();
            scene.assertRuns(RedisProduct.OLD);
        }
    }

    @Test
    void aPrimaryWithoutItsSentinelIsNotPlannedFirst() throws IOException, InterruptedException {
        try (Scene<RedisProduct> scene = Scene.started(directory, site -> new RedisProduct(site, Failover.SENTINEL))) {
            scene.product().killSentinel("n1");

            Outcome soft = scene.rota("plan", scene.cluster(), "--to", RedisProduct.NEW);
            JsonObject fullStop = scene.rota().plan(RedisProduct.NEW, "--mode", "full-stop");

            assertThat(scene.expect(Scene.REFUSED, soft).output()).contains("[QUORUM]");
            assertThat(Json.objects(fullStop, "order"))
                    .extracting(place -> Json.text(place, "node"))
                    .containsExactly("n2", "n3", "n1");
        }
    }
}
