package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Detection of snaps and containers, through Nextcloud's recipe and on a simulated {@code /proc}. */
class InstallationScriptTest {
    private static final String DOCKER = "/system.slice/docker-ID.scope";
    private static final Ended SUPPORTED = new Ended(0, "", true);

    @TempDir
    private Path top;

    private RecipeRun host;

    @BeforeEach
    void host() throws IOException {
        top = top.toRealPath();
        host = new RecipeRun("nextcloud", top).with("root", top + "/srv/my cloud/html");
        host.program("sh", "ROTA_SYSTEM_ROOT='" + top + "' exec /bin/sh \"$@\"");
        host.text("proc/self/cgroup", "0::/system.slice/rota-agent.service\n");
        host.text("proc/self/mountinfo", "1 0 8:1 / / rw\n2 1 8:2 /@srv " + top + "/srv rw\n");
    }

    private void install() throws IOException {
        host.text("srv/my cloud/html/config/config.php", "");
    }

    private void process(String pid, String cgroup, String program, String mount) throws IOException {
        host.text("proc/" + pid + "/cgroup", "0::" + cgroup.replace("ID", "c".repeat(64)) + "\n");
        host.text("proc/" + pid + "/cmdline", program + "\0-DFOREGROUND\0");
        host.text("proc/" + pid + "/mountinfo", "3 0 0:40 / / rw\n4 3 8:2 " + mount + " /var/www/html rw\n");
    }

    private Ended check() throws IOException, InterruptedException {
        return host.run(Phase.CHECK, "the installation is not a container or a snap");
    }

    private void assertRefused(String kind) throws IOException, InterruptedException {
        Ended check = check();
        assertThat(check.asWanted()).isFalse();
        assertThat(check.output()).startsWith("error: Nextcloud is a " + kind + " installation");
    }

    @ParameterizedTest
    @CsvSource({
        "snap/nextcloud/current/htdocs, snap",
        "var/lib/docker/volumes/cloud/_data, container",
        "home/u/.local/share/containers/storage/volumes/cloud/_data, container"
    })
    void managedDirectoriesAreRefusedAlsoThroughALink(String path, String kind)
            throws IOException, InterruptedException {
        host.with(
                "root",
                Files.createSymbolicLink(top.resolve("link"), top.resolve(path)).toString());
        assertRefused(kind);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {DOCKER, "/docker/ID", "/machine.slice/libpod-ID.scope/container", "/kubepods/burstable/pod1/ID"})
    void aDirectoryServedFromAContainerIsRefused(String cgroup) throws IOException, InterruptedException {
        install();
        process("70", cgroup, "apache2", "/@srv/my\\040cloud/html");
        assertRefused(cgroup.contains("kubepods") ? "Kubernetes container" : "container");
    }

    @Test
    void otherInstancesMatterOnlyWithoutAnOrdinaryInstallation() throws IOException, InterruptedException {
        host.text("var/snap/nextcloud/current", "");
        assertRefused("snap");
        process("70", DOCKER, "php-fpm: pool www", "/docker/volumes/nextcloud_aio/_data");
        assertRefused("container");
        install();
        process("71", DOCKER, "restic", "/@srv/my\\040cloud/html");
        assertThat(check()).isEqualTo(SUPPORTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {DOCKER, "/lxc.payload.cloud/system.slice", "/machine.slice/systemd-nspawn@cloud.service"})
    void theHostMayBeAContainerButNotTheVendorsImage(String cgroup) throws IOException, InterruptedException {
        install();
        host.text(".dockerenv", "");
        process("70", cgroup, "apache2", "/@srv/my\\040cloud/html");
        host.text("proc/self/cgroup", Files.readString(top.resolve("proc/70/cgroup")));
        assertThat(check()).isEqualTo(SUPPORTED);
        host.text("usr/src/nextcloud/version.php", "");
        assertRefused("container");
    }
}
