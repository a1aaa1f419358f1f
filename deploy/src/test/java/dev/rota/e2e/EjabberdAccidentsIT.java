package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.JsonObject;
import dev.rota.demo.Json;
import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary accidents of three nodes of Debian's ejabberd. The operator runs only the commands that {@code rota recover} prints. */
@Tag("ejabberd")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EjabberdAccidentsIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String DELETE_DATABASE =
            "systemctl stop ejabberd; find /var/lib/ejabberd -maxdepth 1 -type f ! -name .erlang.cookie -delete";

    private SystemdHosts hosts;
    private String deb;

    @BeforeAll
    void install(@TempDir Path directory) throws IOException, InterruptedException {
        Path built = RotaPackages.deb();
        hosts = new SystemdHosts(
                new Site(InstalledHost.REPOSITORY, directory, 3, new Ports(), new Processes(directory)),
                List.of("n1", "n2", "n3", "c1"));
        try {
            hosts.upBare(PackagedCluster.EJABBERD_23_01);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        for (String node : NODES) {
            hosts.sh(node, "sed -i '/^modules:/a\\  mod_mam: {default: always}' /etc/ejabberd/ejabberd.yml");
        }
        hosts.provision("ejabberd-cluster.sh", NODES);
        deb = RotaPackages.share(hosts, built);
        hosts.sh("c1", "dpkg --install " + deb + "; rota-coordinator init");
        hosts.sh("n1", "ejabberdctl register ada localhost secret");
        for (String node : NODES) {
            enrol(node, "--cluster chat");
        }
        await().atMost(Scene.LONG).until(() -> hosts.run("c1", "rota doctor").exit() == 0);
    }

    @AfterAll
    void removeHosts() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    @Order(1)
    void anEmptiedNodeJoinsAgain() throws IOException, InterruptedException {
        hosts.sh("n2", DELETE_DATABASE + "; systemctl start ejabberd");

        take(firstRemedy("rejoin-n2"));

        assertOneCluster();
    }

    @Test
    @Order(2)
    void aReplacedNodeJoinsAgain() throws IOException, InterruptedException {
        hosts.sh(
                "n3",
                DELETE_DATABASE
                        + "; dpkg --purge rota; rm -rf /var/lib/rota-agent /etc/rota; systemctl start ejabberd");
        hosts.sh("c1", "rota nodes replace n3");
        enrol("n3", "--node n3");
        await().atMost(Scene.LONG)
                .until(() -> !hosts.run("c1", "rota recover chat").output().contains("no answer"));

        take(firstRemedy("rejoin-n3"));

        assertOneCluster();
    }

    @Test
    @Order(3)
    void aPartitionIsNamedAndTheLostWritesAreKept() throws IOException, InterruptedException {
        String routes =
                "for peer in n1 n2; do ip route $1 blackhole $(getent ahostsv4 $peer | awk 'NR == 1 {print $1}'); done";
        hosts.sh("n3", routes, "add");
        // Erlang gives a silent peer up after about 90 seconds.
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> members("n3").size() == 1
                        && !members("n1").contains("ejabberd@n3")
                        && !members("n2").contains("ejabberd@n3"));
        hosts.sh("n1", "ejabberdctl register majority localhost secret");
        hosts.sh("n3", "ejabberdctl register minority localhost secret");
        hosts.sh("n3", routes, "del");

        assertThat(hosts.run("c1", "rota recover chat").output()).contains("partitioned");
        JsonObject remedy = firstRemedy("rejoin-n3");
        assertThat(Json.text(remedy, "loses")).contains("n3");
        take(remedy);

        assertOneCluster();
        assertThat(hosts.sh("n3", "ejabberdctl registered_users localhost"))
                .contains("majority")
                .doesNotContain("minority");
        assertThat(hosts.sh("n3", "grep -rl minority /var/lib/rota-agent/backups"))
                .isNotEmpty();
    }

    @Test
    @Order(4)
    void aNodeThatAptUpgradedReturnsToTheClustersRelease() throws IOException, InterruptedException {
        // 24.12 converts the archive, which fails while older nodes have copies of it.
        hosts.sh("n1", "ejabberdctl send_message chat ada@localhost ada@localhost subject body");
        hosts.run(
                "n2",
                "DEBIAN_FRONTEND=noninteractive UCF_FORCE_CONFFOLD=1 apt-get install -qy -o Dpkg::Options::=--force-confold /srv/ejabberd-24.12/*.deb");

        await().atMost(Scene.LONG)
                .until(() -> hosts.run("n2", "ejabberdctl status").exit() != 0);
        String fetch = "rota releases fetch chat 23.01";
        JsonObject blocked = firstRemedy("rejoin-n2");
        assertThat(Json.text(Json.object(blocked, "precondition"), "sentence")).contains(fetch);
        hosts.sh("c1", fetch);
        take(firstRemedy("rejoin-n2"));

        assertOneCluster();
        assertThat(hosts.sh("n2", "ejabberdctl status")).contains("23.01");
    }

    @Test
    @Order(5)
    void aNodeThatIsToBeRestoredTakesNoWriteFromEjabberdctl() throws IOException, InterruptedException {
        String phase = "rota-agent try ejabberd --config /etc/rota/agent.yaml --set hop.restore=yes --yes --phase ";
        String register = "ejabberdctl register provisioned localhost secret";

        hosts.sh("n3", phase + "drain");
        assertThat(hosts.sh("n3", "! " + register)).contains("Rota is rolling this node back");
        hosts.sh("n3", phase + "undrain");

        assertThat(hosts.sh("n3", register)).contains("successfully registered");
    }

    @Test
    @Order(6)
    void aNodeDoesNotJoinAPeerThatWasEmptied() throws IOException, InterruptedException {
        String leave = "systemctl stop ejabberd; install -o ejabberd /dev/null /var/lib/ejabberd/rota.left";
        String join = "rota-agent try ejabberd --config /etc/rota/agent.yaml --phase join"
                + " --set peer.member=ejabberd@n1 --yes";
        String copies = "find /var/lib -path '*replaced*' -name 'passwd.*' -exec grep -l latecomer {} + || true";
        hosts.sh("n3", "ejabberdctl register latecomer localhost secret");

        hosts.sh("n3", leave);
        hosts.sh("n3", join);
        hosts.sh("n3", "ejabberdctl check_password latecomer localhost secret");
        assertThat(hosts.sh("n3", copies)).isEmpty();

        hosts.sh("n3", leave);
        hosts.sh("n2", "systemctl stop ejabberd");
        hosts.sh("n1", DELETE_DATABASE + "; systemctl start ejabberd");
        assertThat(hosts.sh("n3", "! " + join + " 2>&1")).contains("no longer has the database that this node left");
        hosts.sh("n3", "grep latecomer /var/lib/ejabberd/passwd.*");
    }

    private void enrol(String node, String token) throws IOException, InterruptedException {
        hosts.sh(node, "dpkg --install " + deb);
        hosts.sh(
                node,
                "echo | script -qec \"$1\" /dev/null",
                hosts.sh("c1", "rota tokens create " + token + " 2>/dev/null"));
    }

    private JsonObject firstRemedy(String name) throws IOException, InterruptedException {

        String advice =
                hosts.run("c1", "rota recover chat --output json 2>/dev/null").output();
        JsonObject first = Json.parse(advice).getAsJsonArray("remedies").get(0).getAsJsonObject();
        assertThat(Json.text(first, "name")).as(advice).isEqualTo(name);
        return first;
    }

    private void take(JsonObject remedy) throws IOException, InterruptedException {
        hosts.sh("c1", Json.text(remedy, "command") + " --yes");
    }

    private List<String> members(String node) throws IOException, InterruptedException {

        return hosts.sh(node, "ejabberdctl list_cluster")
                .replace("'", "")
                .lines()
                .toList();
    }

    private void assertOneCluster() throws IOException, InterruptedException {
        for (String node : NODES) {
            assertThat(members(node)).containsExactlyInAnyOrder("ejabberd@n1", "ejabberd@n2", "ejabberd@n3");
            hosts.sh(node, "ejabberdctl check_password ada localhost secret");
        }
        hosts.sh("c1", "rota recover chat && rota doctor chat");
    }
}
