package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.rota.demo.Following;
import dev.rota.demo.Hosts;
import dev.rota.demo.Installation;
import dev.rota.demo.Json;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.SampleProduct;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Operating systems are updated node by node: the real apt, in three root directories (chroots) whose processes all end when they reboot. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("packages")
class PatchIT {
    private final Stage stage;
    private final Hosts hosts;

    PatchIT(@TempDir Path directory) throws IOException, InterruptedException {
        this.stage = new Stage(
                Path.of(System.getProperty("rota.repository")).toRealPath(), directory, "sample", 3, Optional.empty());
        this.hosts = rota().withHosts();
        try {
            stage.bringUp();
        } catch (Unavailable e) {
            stage.close();
            abort(String.valueOf(e.getMessage()));
        } catch (IOException | InterruptedException | RuntimeException e) {
            stage.close();
            throw e;
        }
    }

    @AfterAll
    void close() {
        stage.close();
    }

    private SampleProduct product() {
        return (SampleProduct) stage.product();
    }

    private Installation rota() {
        return stage.rota();
    }

    /** The guide's command that starts with these words, for this cluster. */
    private static String guide(String start) throws IOException {
        return Runbook.command("patching.md", start).replaceFirst("patch \\w+", "patch shop");
    }

    /** Carries a patch out to its end, while the hosts reboot as they are told to. */
    private int patch(String line) throws IOException, InterruptedException {
        Following command = Following.start(rota(), (line.replaceFirst("rota ", "") + " --stable 0s").split(" "));
        Awaitility.await("the patch ends").atMost(Scene.LONG.multipliedBy(2)).until(() -> {
            hosts.reboot();
            return command.ended();
        });
        return command.exit();
    }

    private void assertVersions(String name, String version) throws IOException, InterruptedException {
        for (String node : product().nodes()) {
            assertThat(hosts.version(node, name)).as("%s on %s", name, node).isEqualTo(version);
        }
    }

    @Test
    @Order(1)
    void thePlanShowsWhatWouldBeInstalled() throws IOException, InterruptedException {
        Outcome dry = rota().rota("patch", "shop", "--dry-run", "--output", "json");
        JsonObject plan = Json.parse(dry.output());
        assertThat(Json.text(plan, "operation")).isEqualTo("patch");
        assertThat(Json.list(plan, "packages").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .filter(p -> Json.text(p, "node").equals("n1"))
                        .map(p -> Json.text(p, "name") + " " + Json.text(p, "before") + " " + Json.text(p, "after")))
                .containsExactly("demo-kernel 1.0 1.1", "demo-libc 1.0 1.1", "demo-tls 1.0 1.0.1");
        assertVersions("demo-tls", "1.0");

        GuideSession guide = GuideSession.on(rota(), stage.directory());
        guide.open("patching.md");
        guide.set("patch db", "patch shop");
        guide.set(
                "libssl3  3.0.11-1~deb12u2  3.0.15-1~deb12u1  n1, n2",
                String.join(
                        "\n  ",
                        "demo-kernel 1.0 1.1 n1, n2, n3",
                        "demo-libc 1.0 1.1 n1, n2, n3",
                        "demo-tls 1.0 1.0.1 n1, n2, n3"));
        guide.example("rota patch db --reboot", 0);
        // The following tests run these.
        List.of("db --security-only", "db --in-window", "cloud").forEach(start -> guide.skip("rota patch " + start));
        guide.assertFinished();
    }

    @Test
    @Order(2)
    void onlyWhatClosesHolesIsInstalledWhereThatIsAskedFor() throws IOException, InterruptedException {
        product().startLoad();
        assertThat(patch(guide("rota patch db --security-only"))).isZero();
        assertVersions("demo-tls", "1.0.1");
        assertVersions("demo-libc", "1.0");
        assertThat(product().nodes()).allMatch(node -> hosts.reboots(node) == 0);
    }

    @Test
    @Order(3)
    void everyHostIsRebootedInItsTurnAndNobodyNotices() throws IOException, InterruptedException {
        String yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1) + "T00:00";
        rota().rota("windows", "add", "now", "--zone", "UTC", "--start", yesterday, "--duration", "72h")
                .orThrow("rota windows add");
        assertThat(patch(guide("rota patch db --in-window"))).isZero();
        assertVersions("demo-kernel", "1.1");
        assertVersions("demo-libc", "1.1");
        assertVersions("demo-held", "1.0");
        assertThat(product().nodes()).allMatch(node -> hosts.reboots(node) == 1);
        assertThat(product().nodes()).allMatch(hosts::automaticUpdates);
        assertThat(product().stopLoad().failedRequests())
                .as("%s", product().reportExtras())
                .isZero();
        assertThat(product().verify("1.0")).isEmpty();
    }

    @Test
    @Order(4)
    void nothingToDoIsNoFailure() throws IOException, InterruptedException {
        // Nobody reboots the hosts here, so a patch that an earlier test left undone would never end.
        assertVersions("demo-kernel", "1.1");
        Outcome again = rota().rota("patch", "shop", "--apply");
        assertThat(again.exit()).as(again.output()).isZero();
        assertThat(again.output()).contains("no node of shop has an update to install", "demo-held of n1 is held");
        Outcome asked = rota().rota("patch", "shop", "--reboot", "sometimes");
        assertThat(asked.exit()).isEqualTo(2);
    }

    @Test
    @Order(5)
    void anInstallationThatBrokeOffIsFinished() throws IOException, InterruptedException {
        Path status = stage.directory().resolve("hosts/n3/system/var/lib/dpkg/status");
        String libc = "Package: demo-libc\nStatus: install ok ";
        Files.writeString(status, Files.readString(status).replace(libc + "installed", libc + "half-configured"));
        assertThat(status).content().contains("half-configured");
        assertThat(patch(guide("rota patch cloud"))).isZero();
        assertThat(status).content().contains(libc + "installed");
    }
}
