package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.LoadFigures;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Until;
import dev.rota.demo.etcd.EtcdProduct;
import dev.rota.demo.etcd.Member;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Rota keeps the majority of a real etcd cluster that is not perfect. The tests share a cluster, which they take from 3.3 to 3.4. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("quorum")
class EtcdIT {
    private static final String CLUSTER = "store";
    private static final String OLD = "3.3.15";
    private static final String NEW = "3.4.23";

    private static final int ROLLED_BACK = 6;

    private Scene<EtcdProduct> stage;
    private EtcdProduct etcd;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        stage = Scene.started(directory, EtcdProduct::new);
        etcd = stage.product();
    }

    @AfterAll
    void stop() {
        if (stage != null) {
            stage.close();
        }
    }

    @Test
    @Order(0)
    void v2DataAndAnAlarmHoldTheUpgradeBeforeAnyMemberStops() throws IOException, InterruptedException {
        List<Long> before = processes();
        v2("PUT");
        JsonObject plan = plan("plan", CLUSTER, "--to", NEW);
        assertThat(plan.toString()).doesNotContain("clear etcd's alarms");
        apply(Scene.HELD, plan);
        assertThat(rota(Scene.DONE, "why", CLUSTER)).containsIgnoringWhitespaces("turns the v2 API off", "/legacy");
        rota(Scene.DONE, "rollouts", "abort", CLUSTER);
        v2("DELETE");

        String id = etcd.member("n1").id();
        call("maintenance/alarm", Map.of("action", "ACTIVATE", "memberID", id, "alarm", "NOSPACE"));
        assertThat(rota(Scene.DONE, "plan", CLUSTER, "--to", NEW, "--again", "test", "--dry-run"))
                .containsIgnoringWhitespaces("clear etcd's alarms");
        assertThat(stage.rota().rota("doctor", CLUSTER).output())
                .contains("NOSPACE")
                .doesNotContain("No problems found");
        call("maintenance/alarm", Map.of("action", "DEACTIVATE", "memberID", id, "alarm", "NOSPACE"));

        assertThat(processes()).isEqualTo(before);
    }

    private void v2(String method) throws IOException, InterruptedException {
        URI key = URI.create(etcd.member("n1").gateway().url() + "/v2/keys/legacy?value=1");
        HttpRequest request = HttpRequest.newBuilder(key)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.discarding())
                        .statusCode())
                .isBetween(200, 201);
    }

    @Test
    @Order(1)
    void twoMembersAtATimeAreRefused() throws IOException, InterruptedException {
        assertThat(rota(Scene.REFUSED, "plan", CLUSTER, "--to", NEW, "--max-unavailable", "2"))
                .contains("[QUORUM]");
    }

    @Test
    @Order(2)
    void aLeaderThatMovesAfterPlanningStillGoesLast() throws IOException, InterruptedException {
        JsonObject plan = plan("restart", CLUSTER);
        String first = Json.text(Json.list(plan, "order").get(0).getAsJsonObject(), "node");
        etcd.startLoad();
        moveLeaderTo(etcd.member(first));

        apply(Scene.DONE, plan);

        assertMajorityServed();
        assertThat(etcd.nodes().stream()
                        .sorted(Comparator.comparing(node -> etcd.member(node)
                                .process()
                                .flatMap(process -> process.info().startInstant())
                                .orElseThrow())))
                .last()
                .isEqualTo(first);
    }

    @Test
    @Order(3)
    void aDeadMemberThatIsMissingFromTheInventoryCounts() throws IOException, InterruptedException {
        JsonObject earlier = plan("restart", CLUSTER);
        List<Long> before = processes();
        String fourth = Json.text(
                Json.object(
                        call(
                                "cluster/member/add",
                                Map.of("peerURLs", List.of("http://127.0.0.1:" + new Ports().next()))),
                        "member"),
                "ID");

        assertThat(rota(Scene.REFUSED, "plan", CLUSTER, "--to", NEW)).contains("[QUORUM]");
        apply(Scene.HELD, earlier);
        assertThat(Json.text(Json.object(stage.rota().rollout(), "hold"), "code"))
                .isEqualTo("QUORUM");
        rota(Scene.DONE, "rollouts", "abort", CLUSTER);

        assertThat(processes()).isEqualTo(before);
        call("cluster/member/remove", Map.of("ID", fourth));
    }

    @Test
    @Order(4)
    void aDeadMemberCountsAlthoughItIsExcluded() throws IOException, InterruptedException {
        JsonObject earlier = plan("restart", CLUSTER, "--exclude", "n3");
        moveLeaderTo(etcd.member("n1"));
        etcd.startLoad();
        etcd.kill("n3");

        assertThat(rota(Scene.REFUSED, "plan", CLUSTER, "--to", NEW, "--exclude", "n3"))
                .contains("[QUORUM]");
        apply(Scene.REFUSED, earlier);

        assertMajorityServed();
    }

    @Test
    @Order(5)
    void theStoppedMemberCanBeUpgradedAndRolledBackWhileVersionsAreMixed() throws IOException, InterruptedException {
        assertThat(etcd.member("n3").process()).isEmpty();
        etcd.startLoad();

        apply(Scene.DONE, plan("plan", CLUSTER, "--to", NEW, "--nodes", "n3"));
        apply(Scene.DONE, plan("plan", CLUSTER, "--rollback-of", CLUSTER));
        assertThat(etcd.verify(OLD)).isEmpty();
        apply(Scene.DONE, plan("plan", CLUSTER, "--to", NEW, "--nodes", "n3", "--again", "test"));

        assertMajorityServed();
        assertThat(etcd.verify(Map.of("n1", OLD, "n2", OLD, "n3", NEW))).isEmpty();
        assertThat(stage.dataVersions()).containsExactly("3.3", "3.3", "");
    }

    @Test
    @Order(6)
    void aReleaseThatCannotStartTakesDownOneMemberUntilItIsRolledBackOrFixed()
            throws IOException, InterruptedException {
        etcd.injectFault("start", "n2", NEW);
        etcd.startLoad();

        apply(Scene.HELD, plan("plan", CLUSTER, "--to", NEW, "--nodes", "n2", "--again", "test"));
        rota(Scene.DONE, "rollouts", "rollback", CLUSTER);
        rota(ROLLED_BACK, "rollouts", "watch", CLUSTER);
        assertThat(etcd.verify(Map.of("n1", OLD, "n2", OLD, "n3", NEW))).isEmpty();
        apply(Scene.HELD, plan("plan", CLUSTER, "--to", NEW, "--nodes", "n2", "--again", "test"));

        assertThat(rota(Scene.DONE, "why", CLUSTER)).contains("etcd exited during startup", "missing.yaml");
        assertThat(etcd.member("n2").process()).isEmpty();
        etcd.heal();
        rota(Scene.DONE, "rollouts", "retry", CLUSTER);
        rota(Scene.DONE, "rollouts", "watch", CLUSTER);
        assertMajorityServed();
        assertThat(etcd.verify(Map.of("n1", OLD, "n2", NEW, "n3", NEW))).isEmpty();
    }

    @Test
    @Order(7)
    void aFullStopUpgradeComesBack() throws IOException, InterruptedException {
        assertFullStopComesBack(plan("plan", CLUSTER, "--to", NEW, "--mode", "full-stop", "--again", "test"));
        assertThat(rota(Scene.REFUSED, "plan", CLUSTER, "--rollback-of", CLUSTER))
                .contains("[NO_WAY_BACK]");
    }

    @Test
    @Order(8)
    void aFullStopRestartComesBack() throws IOException, InterruptedException {
        assertFullStopComesBack(plan("restart", CLUSTER, "--mode", "full-stop"));
        assertThat(stage.dataVersions()).containsOnly("3.4");
    }

    private void assertFullStopComesBack(JsonObject plan) throws IOException, InterruptedException {
        etcd.startLoad();

        apply(Scene.DONE, plan);

        assertThat(etcd.stopLoad().lostWrites()).isZero();
        assertThat(etcd.reportExtras()).containsEntry("fewestMembersUp", 0L);
        assertThat(etcd.verify(NEW)).isEmpty();
    }

    private void assertMajorityServed() throws InterruptedException {
        LoadFigures load = etcd.stopLoad();
        assertThat(etcd.reportExtras()).containsEntry("fewestMembersUp", 2L);
        assertThat(load.requests()).isPositive();
        assertThat(load.failedRequests()).isZero();
        assertThat(load.lostWrites()).isZero();
    }

    private JsonObject plan(String... command) throws IOException, InterruptedException {
        return stage.rota().planWithoutDelays(List.of(command));
    }

    private void apply(int exit, JsonObject plan) throws IOException, InterruptedException {
        rota(exit, "apply", Json.text(plan, "id"), "--wait");
    }

    private String rota(int exit, String... words) throws IOException, InterruptedException {
        Outcome outcome = stage.rota().rota(words);
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
        return outcome.output();
    }

    private List<Long> processes() {
        return etcd.nodes().stream()
                .map(node -> etcd.member(node).process().orElseThrow().pid())
                .toList();
    }

    private void moveLeaderTo(Member member) throws IOException, InterruptedException {
        String id = member.id();
        call("maintenance/transfer-leadership", Map.of("targetID", id));
        assertThat(member.status("leader")).isEqualTo(id);
    }

    /** Only the leader transfers its role, and etcd changes its members only after they have been connected for some seconds. */
    private JsonObject call(String method, Map<String, ?> arguments) throws IOException, InterruptedException {
        List<JsonObject> answers = new ArrayList<>();
        Until.holds("a member accepts " + method, Scene.LONG, () -> {
            for (String node : etcd.nodes()) {
                etcd.member(node).gateway().call(method, arguments).ifPresent(answers::add);
                if (!answers.isEmpty()) {
                    return true;
                }
            }
            return false;
        });
        return answers.get(0);
    }
}
