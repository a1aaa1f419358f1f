package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Points;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.SampleModules;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Modules are loaded again on running nodes: no process is restarted, and no node keeps a file it does not run, whatever is killed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("engine")
class ReloadIT {
    private static final String MODULE = "Greeter";
    private static final int ENDED_BADLY = 6;

    private final Path directory;
    private final Points points;
    private final SampleScene scene;

    ReloadIT(@TempDir Path directory) throws IOException, InterruptedException, Unavailable {
        this.directory = directory;
        this.points = SampleScene.points(directory);
        this.scene = new SampleScene(directory, Optional.of(points.recipes()));
    }

    @AfterAll
    void close() {
        scene.close();
    }

    /** Asks for a plan that loads the version with another greeting. */
    private Outcome reload(String greeting) throws IOException, InterruptedException {
        Path files = directory.resolve("greets " + greeting);
        SampleModules.write(files, MODULE, "hullo", greeting);
        return reload(files);
    }

    private Outcome reload(Path files) throws IOException, InterruptedException {
        return gated("reload", scene.cluster(), "--from", files.toString());
    }

    private static String id(Outcome plan) {
        assertThat(plan.exit()).as(plan.output()).isEqualTo(Scene.DONE);
        return Json.text(Json.parse(plan.output()), "id");
    }

    private void assertAllSay(String greeting) throws InterruptedException {
        for (String node : scene.product().nodes()) {
            assertThat(scene.product().answer(node, MODULE)).isEqualTo(greeting + " " + node);
        }
    }

    /** How often each node has begun to do that. */
    private Map<String, Integer> counted(String operation) throws IOException {
        Map<String, Integer> counted = new LinkedHashMap<>();
        for (String node : scene.product().nodes()) {
            counted.put(node, scene.product().counted(node, operation));
        }
        return counted;
    }

    @Test
    @Order(1)
    void everyNodeLoadsTheNewVersionWhileItRuns() throws IOException, InterruptedException {
        assertAllSay("hullo");
        scene.product().startLoad();
        scene.apply(id(reload("hello")), Scene.DONE);
        scene.assertNobodyNoticed();
        assertAllSay("hello");
        assertThat(counted("start")).containsOnly(Map.entry("n1", 1), Map.entry("n2", 1), Map.entry("n3", 1));
        assertThat(counted("load")).containsOnly(Map.entry("n1", 1), Map.entry("n2", 1), Map.entry("n3", 1));
        assertThat(scene.stale()).isEmpty();
    }

    @Test
    @Order(2)
    void whatNeedsARestartOrCannotBeLoadedIsRefusedByName() throws IOException, InterruptedException {
        Path other = directory.resolve("other-state");
        SampleModules.write(other, MODULE, "greeted", "honours");
        Outcome structure = reload(other);
        assertThat(structure.exit()).isEqualTo(Scene.REFUSED);
        assertThat(structure.output()).contains("STRUCTURAL_CHANGE", MODULE, "long honours", "rota restart");

        Path broken = directory.resolve("cut-off");
        SampleModules.writeCutOff(broken, MODULE);
        Outcome cutOff = reload(broken);
        assertThat(cutOff.exit()).isEqualTo(Scene.REFUSED);
        assertThat(cutOff.output()).contains("MODULE_BROKEN", MODULE);
        assertThat(counted("install")).containsOnly(Map.entry("n1", 1), Map.entry("n2", 1), Map.entry("n3", 1));
    }

    @Test
    @Order(3)
    void aModuleThatFailsWhenItIsLoadedRollsBackOnTheCanaryAndNoOtherNodeIsTouched()
            throws IOException, InterruptedException {
        Map<String, Integer> before = counted("install");
        scene.product().startLoad();
        scene.apply(id(reload("     ")), ENDED_BADLY);
        scene.assertNobodyNoticed();
        assertAllSay("hello");
        Map<String, Integer> after = counted("install");
        assertThat(after.values().stream().mapToInt(Integer::intValue).sum())
                .isEqualTo(before.values().stream().mapToInt(Integer::intValue).sum() + 1);
        assertThat(scene.stale()).isEmpty();
    }

    @Test
    @Order(4)
    void anAgentThatIsKilledBetweenInstallAndReloadContinues() throws IOException, InterruptedException {
        killed("howdy", "install", this::restartAgent);
    }

    @Test
    @Order(5)
    void anAgentThatIsKilledBetweenReloadAndProofContinues() throws IOException, InterruptedException {
        killed("salut", "reload", this::restartAgent);
    }

    @Test
    @Order(6)
    void aCoordinatorThatIsKilledBetweenInstallAndReloadContinues() throws IOException, InterruptedException {
        killed("hallo", "install", executor -> restartCoordinator());
    }

    @Test
    @Order(7)
    void aCoordinatorThatIsKilledBetweenReloadAndProofContinues() throws IOException, InterruptedException {
        killed("salve", "reload", executor -> restartCoordinator());
    }

    @Test
    @Order(8)
    void aReloadThatWasAbortedHalfwayIsCompletedOnAllNodes() throws IOException, InterruptedException {
        String rollout = abortedHalfway("aloha");
        assertThat(scene.rota().rota("status").output()).contains("MODULES_DIFFER", MODULE);
        assertThat(scene.rota()
                        .rota("nodes", "modules", scene.cluster(), "--changed")
                        .output())
                .contains(MODULE, "different versions");
        assertThat(scene.rota().rota("doctor", scene.cluster()).output()).contains("--from " + rollout);

        scene.apply(id(gated("reload", scene.cluster(), "--from", rollout)), Scene.DONE);

        assertAllSay("aloha");
        assertThat(scene.rota().rota("status").output()).doesNotContain("MODULES_DIFFER");
    }

    @Test
    @Order(9)
    void aReloadThatWasAbortedHalfwayIsRolledBackOnAllNodes() throws IOException, InterruptedException {
        String rollout = abortedHalfway("tschs");
        assertThat(scene.why()).contains("rota rollback " + scene.cluster() + " --of " + rollout);
        scene.product().startLoad();

        scene.apply(id(gated("plan", scene.cluster(), "--rollback-of", rollout)), Scene.DONE);

        scene.assertNobodyNoticed();
        assertAllSay("aloha");
        assertThat(scene.rota().rota("status").output()).doesNotContain("MODULES_DIFFER");
        assertThat(scene.stale()).isEmpty();
    }

    /** Ends a reload while the second node has its turn: that one goes on, and the third one is never touched. */
    private String abortedHalfway(String greeting) throws IOException, InterruptedException {
        Outcome plan = reload(greeting);
        JsonObject turn = Json.list(Json.parse(plan.output()), "batches").get(2).getAsJsonObject();
        String second = Json.text(Json.list(turn, "lanes").get(0).getAsJsonObject(), "node");
        points.set("install", second, Points.END);
        scene.begin(id(plan));
        points.awaitReached("install", second, Points.END);
        String rollout = Json.text(scene.rota().rollout(), "id");
        scene.rota().rota("rollouts", "abort", rollout).orThrow("rota rollouts abort");
        points.release("install", second, Points.END);
        assertThat(scene.rota().rota("rollouts", "watch", rollout).exit()).isEqualTo(ENDED_BADLY);
        List<String> said = new ArrayList<>();
        for (String node : scene.product().nodes()) {
            said.add(scene.product().answer(node, MODULE));
        }
        assertThat(said).filteredOn(s -> s.startsWith(greeting)).hasSize(2);
        return rollout;
    }

    private Outcome gated(String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--stable", "0s", "--gate-every", "200ms", "--output", "json"));
        return scene.rota().rota(all.toArray(String[]::new));
    }

    private interface Kill {
        void at(String executor) throws IOException, InterruptedException;
    }

    private void restartAgent(String node) throws IOException, InterruptedException {
        scene.rota().killAgent(node);
        scene.rota().startAgent(node);
    }

    private void restartCoordinator() throws IOException, InterruptedException {
        scene.rota().killCoordinator();
        scene.rota().startCoordinator();
    }

    /** Kills something when that phase of n2 has done its work and nobody knows it yet. */
    private void killed(String greeting, String phase, Kill kill) throws IOException, InterruptedException {
        Map<String, Integer> before = counted("load");
        String plan = id(reload(greeting));
        points.set(phase, "n2", Points.END);
        scene.product().startLoad();
        scene.begin(plan);
        kill.at(points.awaitReached(phase, "n2", Points.END));
        scene.awaitStale("n2");
        points.release(phase, "n2", Points.END);
        scene.awaitSucceeded();
        scene.assertNobodyNoticed();
        assertAllSay(greeting);
        before.replaceAll((node, count) -> count + 1);
        assertThat(counted("load")).isEqualTo(before);
        assertThat(scene.stale()).isEmpty();
    }
}
