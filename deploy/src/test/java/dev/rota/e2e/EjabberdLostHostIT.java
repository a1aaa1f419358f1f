package dev.rota.e2e;

import static dev.rota.e2e.LostHostGuide.SERVER;
import static dev.rota.e2e.LostHostGuide.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's ejabberd on a lost host, and its drills. */
@Tag("ejabberd")
class EjabberdLostHostIT {
    private static final String PURGE =
            "apt-get -y purge ejabberd; rm -rf /etc/ejabberd /var/lib/ejabberd; deluser ejabberd || :; ";

    private final Site site;
    private SystemdHosts hosts;
    private LostHostGuide guide;
    private String install;

    EjabberdLostHostIT(@TempDir Path directory) throws IOException {
        site = new Site(InstalledHost.REPOSITORY, directory, 3, new Ports(), new Processes(directory));
    }

    @AfterEach
    void removeHosts() {
        hosts.close();
    }

    @Test
    void aSingleServerIsDrilledAndComesBackWithItsCoordinator() throws IOException, InterruptedException {
        boot(List.of(SERVER), List.of(SERVER, STORE));
        guide.sh(
                "ejabberdctl register ada localhost secret; echo '# edited' | tee -a /etc/ejabberd/ejabberd.yml /etc/default/ejabberd; rota-coordinator init --local --yes");
        guide.awaitNode(SERVER, "ejabberd");
        guide.setUpCopies(SERVER, "ejabberd", true);
        assertThat(guide.sh("rota backup ejabberd --verify").replaceAll("\\s+", " "))
                .contains(
                        "its copy", "was restored in a sandbox", "the test account logged in", "counts were compared");
        assertThat(guide.sh("rota nodes backups")).containsPattern("ejabberd .* passed .* \\d");
        String files =
                "cat /etc/ejabberd/* ~ejabberd/.erlang.cookie 2>/dev/null | md5sum; stat -L -c %U:%G:%a /etc/ejabberd/*";
        String before = guide.sh(files);

        guide.lose(SERVER);
        // Another program takes the user's id.
        guide.sh("uid=$(id -u ejabberd); " + PURGE + "useradd --system --uid $uid other; " + install);
        assertThat(guide.restored(SERVER)).contains("installs the packages ejabberd=23.01", "coordinator n1");
        assertThat(guide.sh(files)).isEqualTo(before);
        guide.sh("ejabberdctl check_password ada localhost secret; systemctl is-enabled ejabberd; rota doctor");

        guide.sh("apt-get -y install bubblewrap");
        for (String fault : List.of("find -name ejabberd.pem -delete", "truncate --size 10K rota.backup")) {
            guide.sh("rota backup ejabberd; alter_copy '" + fault + "'");
            assertThat(guide.refused(SERVER, "rota backup ejabberd --verify")).contains("cannot be restored");
            assertThat(guide.refused(SERVER, "rota doctor")).contains("DRILL_FAILED");
        }
        guide.sh("rota backup ejabberd; rota backup ejabberd --verify; rota doctor; remove_pack");
        assertThat(guide.refused(SERVER, "rota doctor"))
                .contains("COPY_DAMAGED")
                .doesNotContain("has no copy");
        assertThat(guide.refused(SERVER, "rota backup ejabberd --verify")).contains("cannot be restored");
    }

    @Test
    void oneNodeOfThreeRejoinsUnderLoad() throws IOException, InterruptedException {
        boot(List.of("n2", "n3", SERVER), List.of(SERVER, "n2", "n3", "c1", STORE));
        guide.on("c1", install + "rota-coordinator init");
        for (String node : List.of(SERVER, "n2", "n3")) {
            guide.on(node, "write_secrets; " + guide.on("c1", "rota tokens create --cluster chat 2>/dev/null"));
            guide.awaitNode("c1", node);
        }
        guide.setUpCopies("c1", "chat", false);
        guide.on(
                "n2",
                "systemd-run --unit load sh -c 'n=0; while n=$((n + 1)); do ejabberdctl register u$n localhost p && echo u$n >> /shared/written; sleep 1; done'");

        guide.lose(SERVER);
        // The package is there, and has started an empty node with its own files.
        guide.sh(install + "systemctl start ejabberd; write_secrets");
        assertThat(guide.refused(SERVER, "echo n | rota-agent restore-host"))
                .contains("gets the data of the other nodes", "Nothing was changed");
        assertThat(guide.restored(SERVER)).contains("the rejoining of n1");
        guide.on("n2", "systemctl stop load");
        for (String node : List.of(SERVER, "n2", "n3")) {
            assertThat(guide.on(node, "ejabberdctl registered_users localhost").lines())
                    .containsAll(Files.readAllLines(hosts.shared().resolve("written")));
        }
        assertThat(guide.sh("ejabberdctl list_cluster")).contains("n1", "n2", "n3");
        guide.on("c1", "rota doctor");

        // The coordinator comes back alone, and its join commands name the address of its host.
        guide.on(
                "c1",
                "systemctl stop rota-coordinator; rm -rf /var/lib/rota/* ~/.config/rota /etc/rota/coordinator.yaml; rota-agent restore-host --yes");
        assertThat(guide.on("c1", "ROTA_COORDINATOR=127.0.0.1:7443 rota tokens create --cluster chat"))
                .contains("10.77.0.14:7443");
    }

    private void boot(List<String> nodes, List<String> all) throws IOException, InterruptedException {
        Path deb = RotaPackages.deb();
        hosts = new SystemdHosts(site, all);
        guide = LostHostGuide.boot(site, hosts, PackagedCluster.EJABBERD_23_01, true);
        install = "dpkg --install " + RotaPackages.share(hosts, deb) + "; ";
        hosts.provision("ejabberd-cluster.sh", nodes);
        for (String node : nodes) {
            guide.on(node, install + "apt-get -y install bubblewrap");
        }
    }
}
