package dev.rota.e2e;

import static dev.rota.e2e.Scene.DONE;
import static dev.rota.e2e.Scene.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonStreamParser;
import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.Site;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that a pipeline repeats with {@code --if-needed}. */
@Tag("engine")
class PipelineIT {
    private final Path directory;
    private final SampleScene scene;
    private final String cluster;

    PipelineIT(@TempDir Path directory) throws IOException, InterruptedException {
        this.directory = directory;
        scene = ReconfigureIT.scene(directory);
        cluster = scene.cluster();
    }

    @AfterEach
    void close() {
        scene.close();
    }

    @Test
    void theSecondRunOfTheManualsPlayChangesNothing() throws IOException, InterruptedException {
        Path ansible = ansible();
        scene.rota("releases", "remove", "sample", "1.1").orThrow("removing the release");
        Runbook page = new Runbook("ansible.md", scene.rota(), directory);
        Path artifact = scene.product().releases().get(1).artifact();
        page.shell("sha256sum " + artifact.getParent() + "/*.tar* > SHA256SUMS").orThrow("sha256sum");
        page.set(
                "ansible-playbook play.yaml",
                "LC_ALL=C.UTF-8 HOME=%s %s/bin/ansible-playbook %s/deploy/doc/examples/ansible/play.yaml"
                        .formatted(directory, ansible, Scene.repository()));
        page.set("cluster=shop product=shop version=2.0", "cluster=" + cluster + " product=sample version=1.1");
        page.set("/srv/shop-2.0.tar.gz", artifact);
        page.set("/srv/SHA256SUMS", directory.resolve("SHA256SUMS"));

        assertThat(page.run("ansible-playbook")).containsPattern("ok=3 +changed=3 ");
        scene.assertRuns("1.1");
        Map<String, Integer> operations = scene.counted();

        page.repeat(1);
        assertThat(page.run("ansible-playbook")).containsPattern("ok=3 +changed=0 ");
        assertThat(scene.counted()).isEqualTo(operations);
        assertThat(Json.objects(scene.rota().query("rollouts", "list"), "rollouts"))
                .hasSize(1);
    }

    @Test
    void theManualsHandlerActivatesAnEditOnce() throws IOException, InterruptedException {
        Runbook page = new Runbook("reconfigure.md", scene.rota(), directory);
        Files.write(
                directory.resolve("hosts"),
                scene.product().nodes().stream()
                        .map(node -> node
                                + " ansible_connection=local ansible_python_interpreter='{{ ansible_playbook_python }}' config_file="
                                + directory.resolve(node + "/node.properties"))
                        .toList());
        page.set(
                "ansible-playbook -i hosts reconfigure.yaml",
                "LC_ALL=C.UTF-8 HOME=%s %s/bin/ansible-playbook -i hosts %s/deploy/doc/examples/ansible/reconfigure.yaml"
                        .formatted(directory, ansible(), Scene.repository()));
        page.set("cluster=chat", "cluster=" + cluster);

        assertThat(page.run("ansible-playbook")).containsPattern("ok=2 +changed=2 ");
        assertThat(Json.objects(scene.rollout(), "configuration"))
                .extracting(o -> Json.text(o, "state"))
                .containsExactly("active", "active", "active");

        page.repeat(1);
        assertThat(page.run("ansible-playbook")).doesNotContainPattern("changed=[1-9]");
        assertThat(changed("reconfigure " + cluster + " --apply")).isFalse();
    }

    @Test
    void aRepeatedChangeSucceedsAndADifferentOneIsRefused() throws IOException, InterruptedException {
        LocalDate end = LocalDate.now(ZoneOffset.UTC).plusDays(30);
        String window = "windows add w --weekly sun,sat --zone UTC --operation upgrade,restart --duration 4h --start ";
        changesOnce(window + "02:00");
        refused(window + "02:00", "WINDOW_EXISTS");
        refused(window + "03:00 --if-needed", "WINDOW_EXISTS");
        changesOnce(window + "03:00 --replace");
        changesOnce("windows remove w");

        changesOnce("freezes add --reason audit --to " + end);
        assertThat(Json.objects(scene.rota().query("freezes"), "freezes")).hasSize(1);
        refused("freezes add --name freeze-1 --reason audit --if-needed --to " + end.plusDays(1), "FREEZE_EXISTS");
        assertThat(run("freezes add --reason audit --for 2h --if-needed").exit())
                .isEqualTo(2);
        changesOnce("freezes remove freeze-1");

        changesOnce("nodes add other x1 --recipe sample --zone a");
        changesOnce("nodes add other x1 --zone b");
        assertThat(run("nodes add other x1 --recipe etcd --if-needed").exit()).isNotZero();
        changesOnce("nodes remove x1");

        String release = "releases add sample 1:3.0+build5-4ubuntu1 --file ";
        changesOnce(release + scene.product().releases().get(1).artifact());
        refused(release + scene.product().releases().get(2).artifact() + " --if-needed", "RELEASE_EXISTS");
        changesOnce("releases withdraw sample 3.0 --reason broken");
        changesOnce("releases remove sample 3.0");
        changesOnce("releases import sample " + scene.product().notes().orElseThrow());
    }

    @Test
    void aVersionHoldsOnlyWhileEveryNodeServesIt() throws IOException, InterruptedException {
        assertThat(changed("upgrade " + cluster + " --to 1.0 --yes")).isFalse();
        String apply = "apply " + scene.plan("1.1");
        changesOnce("hold --all maintenance");
        changesOnce(apply);
        changesOnce("rollouts pause " + cluster);
        refused(apply + " --if-needed", "PLAN_APPLIED");
        refused("plan " + cluster + " --to 1.0 --dry-run --if-needed", "REFUSED");
        changesOnce("hold --release");
        changesOnce("rollouts resume " + cluster);
        assertThat(changed(apply + " --wait")).isFalse();

        String upgrade = "upgrade " + cluster + " --to 1.1 --yes";
        refused(upgrade, "ALREADY_THERE");
        assertThat(changed(apply)).isFalse();
        assertUnchanged(upgrade + " --nodes " + scene.product().nodes().get(0));
        assertUnchanged(upgrade);
        assertThat(changed("plan " + cluster + " --to 1:1.1-2")).isFalse();

        String node = scene.product().nodes().get(2);
        scene.product().kill(node);
        refused(upgrade + " --if-needed", "REFUSED");
        scene.rota().killAgent(node);
        refused(upgrade + " --if-needed", "NODE_SILENT");
        refused(apply + " --if-needed", "NODE_SILENT");
        assertUnchanged(upgrade + " --exclude " + node, node);
    }

    @Test
    void aPauseDuringTheLastTurnsHoldCanBeRepeatedAndDoesNotHideADeadNode() throws IOException, InterruptedException {
        scene.product().injectFault("start", "n3", "1.1");
        scene.apply(scene.plan("1.1"), Scene.HELD);
        changesOnce("rollouts pause " + cluster);
        scene.product().heal();
        scene.expect(DONE, run("rollouts retry " + cluster));
        await().atMost(Duration.ofMinutes(2))
                .until(() -> Json.text(scene.rollout(), "state").equals("paused"));

        scene.product().kill("n1");
        assertThat(run("doctor " + cluster).output()).contains("NODE_UNHEALTHY");
        scene.expect(DONE, run("rollouts resume " + cluster));

        scene.expect(Scene.HELD, run("rollouts watch " + cluster));
        assertThat(scene.why()).contains("NODE_UNHEALTHY", "at the end of the rollout: n1");
    }

    @Test
    void aRollbackHoldsOnlyWhileEveryNodeServesTheOldVersion() throws IOException, InterruptedException {
        assertThat(changed("apply " + scene.plan("1.1") + " --wait")).isTrue();
        String plan = "plan " + cluster + " --rollback-of " + cluster + "-1 --stable 0s";
        String id = Json.text(document(scene.expect(DONE, run(plan)).output()), "id");
        scene.expect(DONE, run("apply " + id + " --wait"));
        scene.assertRuns("1.0");

        refused(plan, "ROLLOUT_TOO_OLD");
        assertThat(changed(plan)).isFalse();
        scene.product().kill(scene.product().nodes().get(2));
        refused(plan + " --if-needed", "REFUSED");
    }

    @Test
    void anExcludedNodeRemainsAndItsRollbackHoldsAfterARestartOfTheCoordinator()
            throws IOException, InterruptedException {
        String node = scene.product().nodes().get(2);
        assertThat(changed("apply " + scene.plan("1.1", "--exclude", node) + " --wait"))
                .isTrue();
        assertUnchanged("upgrade " + cluster + " --to 1.1 --yes --exclude " + node, node);

        assertThat(changed("apply " + scene.plan("1.1") + " --wait")).isTrue();

        String plan = "plan " + cluster + " --rollback-of " + cluster + "-2 --stable 0s";
        String apply =
                "apply " + Json.text(document(scene.expect(DONE, run(plan)).output()), "id") + " --wait";
        assertThat(changed(apply)).isTrue();
        assertThat(scene.product().verify(Map.of("n1", "1.1", "n2", "1.1", node, "1.0")))
                .isEmpty();
        assertThat(Json.list(scene.rollout(), "nodes").asList())
                .map(n -> Json.text(n.getAsJsonObject(), "state"))
                .containsExactlyInAnyOrder("left out", "left out", "done");
        scene.rota().killCoordinator();
        scene.rota().startCoordinator();
        scene.rota().awaitServing();

        assertThat(changed(plan)).isFalse();
        assertThat(changed(apply)).isFalse();
    }

    @Test
    void theRunningVersionNeedNotBeInTheCatalogue() throws IOException, InterruptedException {
        scene.expect(DONE, run("releases remove sample 1.0"));

        String upgrade = "upgrade " + cluster + " --to 1.0 --yes";
        assertUnchanged(upgrade);
        assertThat(changed("plan " + cluster + " --to 1.0")).isFalse();
        scene.expect(2, run("upgrade " + cluster + " --to ?! --yes --if-needed"));
        String node = scene.product().nodes().get(2);
        scene.product().kill(node);
        assertThat(run(upgrade + " --if-needed").exit()).isNotZero();
        assertUnchanged(upgrade + " --exclude " + node, node);
    }

    @Test
    void theLatestVersionHoldsOnlyWhileEveryNodeAnswers() throws IOException, InterruptedException {
        Files.writeString(
                Files.createDirectories(directory.resolve("mirror/sample")).resolve("index.yaml"),
                "releases: [{version: 1.0, file: unused.tar.gz, sha256: '" + "0".repeat(64) + "'}]");
        Path config = scene.rota().data().resolveSibling("coordinator.yaml");
        JsonObject settings = Json.parse(Files.readString(config));
        settings.add("releases", Json.parse("{mirror: '" + directory.resolve("mirror") + "'}"));
        scene.rota().killCoordinator();
        Files.writeString(config, settings.toString());
        scene.rota().startCoordinator();
        scene.rota().awaitServing();

        String upgrade = "upgrade " + cluster + " --to latest --yes";
        assertThat(changed(upgrade)).isFalse();
        scene.rota().killAgent(scene.product().nodes().get(2));
        refused(upgrade, "ALREADY_THERE");
        refused(upgrade + " --if-needed", "NODE_SILENT");
    }

    private Path ansible() throws IOException, InterruptedException {
        try (Processes processes = new Processes(directory)) {
            Site site = new Site(Scene.repository(), directory, 0, new Ports(), processes);
            CondaEnvironment ansible = new CondaEnvironment(site, "ansible-core", "2.20.3");
            ansible.prepare();
            return ansible.prefix();
        } catch (Unavailable e) {
            return abort(String.valueOf(e.getMessage()));
        }
    }

    private void changesOnce(String line) throws IOException, InterruptedException {
        assertThat(changed(line)).as("first %s", line).isTrue();
        assertThat(changed(line)).as("second %s", line).isFalse();
    }

    private boolean changed(String line) throws IOException, InterruptedException {
        String output = scene.expect(DONE, run(line + " --if-needed")).output();
        JsonObject document = document(output);
        assertThat(document.has("changed")).as(output).isTrue();
        return Json.flag(document, "changed");
    }

    private void assertUnchanged(String line, String... remaining) throws IOException, InterruptedException {
        JsonObject document =
                document(scene.expect(DONE, run(line + " --if-needed")).output());
        assertThat(document.get("changed").getAsBoolean()).isFalse();
        assertThat(Json.list(document, "remaining").asList())
                .map(JsonElement::getAsString)
                .containsExactly(remaining);
    }

    private void refused(String line, String code) throws IOException, InterruptedException {
        JsonObject document = document(scene.expect(REFUSED, run(line)).output());
        assertThat(Json.text(Json.object(document, "error"), "code"))
                .as("%s", document)
                .isEqualTo(code);
    }

    /** The first document. Standard error may precede it. */
    private static JsonObject document(String output) {
        return new JsonStreamParser(output.substring(output.indexOf('{')))
                .next()
                .getAsJsonObject();
    }

    private Outcome run(String line) throws IOException, InterruptedException {
        return scene.rota((line + " --output json").split(" ", -1));
    }
}
