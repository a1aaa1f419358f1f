package dev.rota.e2e;

import static dev.rota.e2e.InstalledHost.REPOSITORY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tarball on a host that has neither Java nor the checkout, set up as {@code reference/packages.md} describes. */
class TarballIT {
    @TempDir
    Path directory;

    @Test
    @Tag("packages")
    void theTarballRunsAnUpgrade() throws IOException, InterruptedException {
        try (InstalledHost host = InstalledHost.bare(directory, "bookworm")) {
            upgrade(host, RotaPackages.tarball());
        }
    }

    /** Tests the last commit, not the working tree. */
    @Test
    @Tag("packages")
    void aFreshCloneBuildsEverythingAndItsTarballRunsAnUpgrade() throws IOException, InterruptedException {
        try (InstalledHost host = InstalledHost.bare(directory, "bookworm")) {
            sh("git clone --quiet \"file://$0\" clone; clone/deploy/package.sh 'my packages'; rm -rf clone");

            assertThat(sh("cd 'my packages'; sha256sum --check SHA256SUMS"))
                    .contains(".deb: OK", ".rpm: OK", ".tar.gz: OK", ".cdx.json: OK");
            assertThat(sh("""
                            cd 'my packages'
                            tar -xf ./*.tar.gz
                            diff <(sha256sum ./*/lib/*/*.jar | cut -c -64 | sort -u) \\
                                <(jq -r '.components[].hashes[]?.content' ./*.cdx.json | sort)
                            jq -r '.bomFormat, .components[].name' ./*.cdx.json
                            """).lines()).contains("CycloneDX", "openjdk", "jgroups", "rota-agent");
            upgrade(host, Path.of(sh("realpath 'my packages'/*.tar.gz")));
        }
    }

    private static void upgrade(InstalledHost host, Path tarball) throws IOException, InterruptedException {
        host.sh("""
                mkdir '/srv/any place'
                tar -xf "$1" -C '/srv/any place'
                ln -sfn '/srv/any place'/rota-* /opt/rota
                useradd --system --user-group --home-dir /var/lib/rota --shell /usr/sbin/nologin rota
                cp /opt/rota/share/systemd/*.service /etc/systemd/system/
                """, host.share(tarball));
        assertThat(host.sh("ls /opt/rota/share/rota/monitoring")).contains("rota.rules.yml", "rota.dashboard.json");
        host.assertUsesClassData();
        host.configure();
        host.sh("systemctl enable --now " + InstalledHost.UNITS);
        host.startUpgrade();
        host.assertUpgraded();

        host.sh("systemctl reload " + InstalledHost.UNITS);
        host.await("journalctl --unit rota-coordinator | grep 'INFO reloaded'");
        host.await("grep 'reloaded the configuration' /var/lib/rota-agent/log/*");
    }

    private String sh(String script) throws IOException, InterruptedException {
        try (Processes processes = new Processes(directory)) {
            List<String> command =
                    List.of("bash", "-ec", script, REPOSITORY.toRealPath().toString());
            return processes.run(command, directory, Duration.ofMinutes(30)).orThrow(script);
        }
    }
}
