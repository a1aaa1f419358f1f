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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes of Debian's ejabberd, joined with the default answers, while users log in and strangers send wrong passwords and noise. */
@Tag("ejabberd")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class EjabberdHotFixIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final String FIXTURE = ". /shared/ejabberd-hot-fixes.sh; ";
    private static final int FAILED = 6;

    private SystemdHosts hosts;

    @BeforeAll
    void install(@TempDir Path directory) throws IOException, InterruptedException {
        Path deb = RotaPackages.deb();
        hosts = new SystemdHosts(
                new Site(InstalledHost.REPOSITORY, directory, 3, new Ports(), new Processes(directory)),
                List.of("n1", "n2", "n3", "c1"));
        try {
            hosts.upBare(PackagedCluster.EJABBERD_23_01);
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        hosts.provision("ejabberd-cluster.sh", NODES);
        RotaPackages.share(hosts, InstalledHost.REPOSITORY.resolve("deploy/src/test/resources/ejabberd-hot-fixes.sh"));
        String shared = RotaPackages.share(hosts, deb);
        PathUtils.copyDirectory(
                InstalledHost.REPOSITORY
                        .resolve("deploy/src/main/resources/dev/rota/demo/ejabberd/notes")
                        .toRealPath(),
                Files.createDirectories(hosts.shared().resolve("notes")));
        sh("c1", "dpkg --install " + shared + "; rota-coordinator init");
        sh("n1", "ejabberdctl register ada localhost secret");
        for (String node : NODES) {
            sh(node, "dpkg --install " + shared);
            String join = sh("c1", "rota tokens create --cluster chat 2>/dev/null");
            String onTerminal = "echo | script -qec \"$1\" /dev/null";
            assertThat(hosts.sh(node, node.equals("n1") ? onTerminal : "eval \"$1\" </dev/null", join))
                    .contains("rota-test-" + node);
            sh(node, "systemd-run --quiet bash -c '" + FIXTURE + "users'");
        }
        sh("c1", "systemd-run --quiet bash -c '" + FIXTURE + "strangers'");
        await().atMost(Scene.LONG).until(() -> rota("doctor").output().contains("No problems found"));
    }

    @AfterAll
    void removeHosts() {
        if (hosts != null) {
            hosts.close();
        }
    }

    @Test
    @Order(1)
    void aModuleThatRefusesLoginsIsUndoneOnTheFirstNode() throws IOException, InterruptedException {
        sh(
                "n1",
                "patched ejabberd_auth 's/authmodule\\(User, AuthzId, Server, Password, <</authmodule(User, AuthzId, Password, Server, <</'");
        assertUndoneOnFirstNode("ejabberd_auth", "login and message");
    }

    @Test
    @Order(1)
    void aModuleThatDropsOfflineMessagesIsUndoneOnTheFirstNode() throws IOException, InterruptedException {
        sh("n1", "patched mod_offline 's/^store_offline_msg\\(/store_offline_msg(_) -> ok;\\n&/'");
        assertUndoneOnFirstNode("mod_offline", "login and message/offline messages");
    }

    @Test
    @Order(1)
    void aModuleThatRefusesLoginsAfterAMinuteIsUndoneOnTheFirstNode() throws IOException, InterruptedException {
        sh("n1", "refusing_after 60");
        assertUndoneOnFirstNode("ejabberd_auth", "the password of the test account");
    }

    @Test
    @Order(2)
    void aCallOfAMissingModuleIsRefusedOrFoundInTheLog() throws IOException, InterruptedException {
        sh("n1", "patched mod_offline 's/NewPrio = get_priority_from_presence/NewPrio = mod_prio:get/'");
        assertThat(run("reload chat --from /shared/fix/mod_offline.beam --apply", Scene.REFUSED))
                .contains("MODULE_BROKEN", "mod_prio:get/1");

        sh(
                "n1",
                "patched mod_offline 's/NewPrio = get_priority_from_presence/NewPrio = (persistent_term:get(prio, mod_prio)):get/'");
        assertUndoneOnFirstNode("mod_offline", "undefined function mod_prio:get/1");
        // The errors of the first attempt are in the log that a new agent reads.
        sh("n1", "systemctl restart rota-agent");
        await().atMost(Scene.LONG).until(() -> rota("doctor").exit() == 0);
        assertUndoneOnFirstNode("mod_offline", "undefined function mod_prio:get/1");
        assertThat(sh("c1", "grep -rlE 'private words|ada@localhost|Zq7-' /var/lib/rota || :"))
                .isEmpty();
    }

    @Test
    @Order(3)
    void whatTheNextStartWouldLackIsRefusedBeforeAnyStop() throws IOException, InterruptedException {
        String before = processes();
        assertRestartRefused(
                "chown root: /var/lib/ejabberd/offline_msg.DAT",
                "offline_msg.DAT",
                "chown ejabberd: /var/lib/ejabberd/offline_msg.DAT");
        assertRestartRefused(
                "echo ERLANG_NODE=chat@n2 >>/etc/ejabberd/ejabberdctl.cfg",
                "chat@n2",
                "sed -i '$d' /etc/ejabberd/ejabberdctl.cfg");
        assertRestartRefused(
                "edit 's/port: 5223/port: 4369/'", "address already in use", "edit 's/port: 4369/port: 5223/'");
        String dropIn = "/etc/systemd/system/ejabberd.service.d/broken.conf";
        assertRestartRefused(
                "printf '[Service]\\nExecStart=\\nExecStart=/missing\\n' | install -D -m 644 /dev/stdin " + dropIn,
                "/missing",
                "rm " + dropIn + "; systemctl daemon-reload");
        assertThat(processes()).isEqualTo(before);
    }

    @Test
    @Order(4)
    void intendedEditsAndHealthyFixesCauseNoHold() throws IOException, InterruptedException {
        onAll("edit 's/port: 5223/port: 5224/; s/\\n  mod_sic: \\{\\}//'");
        assertThat(run("reconfigure chat --apply", Scene.DONE)).contains("a reload is enough", "module mod_sic");
        onAll("certificate DNS:localhost,DNS:conference.localhost");
        run("reconfigure chat --apply", Scene.DONE);
        onAll("certificate 'DNS:localhost,DNS:*.localhost'");
        run("reconfigure chat --apply", Scene.DONE);
        assertThat(
                        sh(
                                "n1",
                                "openssl s_client -connect 127.0.0.1:5443 -servername conference.localhost </dev/null 2>/dev/null | openssl x509 -noout -ext subjectAltName"))
                .contains("*.localhost");
        onAll("edit 's/(access_admin:\\n +- allow:) admin/\\1 all/'");
        assertThat(run("reconfigure chat --apply --stable 5s", Scene.DONE))
                .contains("option access_admin; with a restart");

        sh("n1", "patched mod_ping 's/Ping query is incorrect/Bad ping/'");
        run("reload chat --from /shared/fix/mod_ping.beam --nodes n1 --apply --stable 0s", Scene.DONE);
        assertThat(run("doctor", Scene.HELD)).contains("MODULES_DIFFER", "mod_ping on n1");
        run("reload chat --from /shared/fix/mod_ping.beam --apply --stable 20s", Scene.DONE);
        assertThat(run("status", Scene.DONE)).contains("mod_ping on n1, n2, n3").doesNotContain("MODULES_DIFFER");
    }

    @Test
    @Order(5)
    void upgradesNameTheFixThatTheyDropAndAskOnlyOnce() throws IOException, InterruptedException {
        run("releases import ejabberd /shared/notes", Scene.DONE);
        for (String version : List.of("23.04", "24.12")) {
            run("releases add ejabberd " + version + " --package ejabberd=" + version, Scene.DONE);
        }
        run("releases review ejabberd 23.04 --accept", Scene.DONE);
        // The repair with sed has replaced Debian's link, whose target still has the wrong name. The package puts the
        // link back.
        assertThat(run("upgrade chat --yes --to 23.04", Scene.HELD)).contains("chat@n2", "/etc/default/ejabberd");
        sh("n2", "sed -i /chat@n2/d /etc/default/ejabberd");
        run("rollouts abort chat", Scene.DONE);
        assertThat(upgrade("23.04")).contains("drops these hot fixes", "mod_ping on n1, n2, n3");
        assertThat(run("doctor", Scene.DONE)).contains("No problems found");

        run("releases review ejabberd 24.12 --from 23.04 --accept", Scene.DONE);
        int asked = manualSteps();
        assertThat(asked).isPositive();
        run("nodes test-account chat --remove", Scene.DONE);
        assertThat(upgrade("24.12")).contains("untested logins are not tested", "Note: logins are not tested");
        // These accounts are younger than the backups.
        run("nodes test-account chat", Scene.DONE);
        run("rollback chat --yes --accept-loss", Scene.DONE);
        assertThat(run("doctor", Scene.DONE)).contains("No problems found");
        assertThat(manualSteps()).isLessThan(asked);
        upgrade("24.12 --again test");
        assertThat(run("doctor", Scene.DONE)).contains("No problems found");
    }

    @Test
    @Order(6)
    void aPeerRemovesTheAccountOfANodeThatIsGone() throws IOException, InterruptedException {
        sh("n3", "systemctl stop rota-agent");
        assertThat(run("nodes remove n3", Scene.DONE)).contains("rota-test-n3");
        assertThat(sh("n1", "ejabberdctl registered_users localhost"))
                .contains("ada", "rota-test-n1", "rota-test-n2")
                .doesNotContain("rota-test-n3");
    }

    @Test
    @Order(7)
    void thePurgeOfThePackageRemovesTheAccount() throws IOException, InterruptedException {
        assertThat(sh("n2", "dpkg --purge rota")).contains("Removed the test account rota-test-n2");
        assertThat(sh("n1", "ejabberdctl registered_users localhost"))
                .contains("rota-test-n1")
                .doesNotContain("rota-test-n2");
    }

    private void assertUndoneOnFirstNode(String module, String cause) throws IOException, InterruptedException {
        assertThat(run("reload chat --from /shared/fix/" + module + ".beam --apply", FAILED))
                .contains("after the turn of n1", cause);
        assertThat(run("why chat", Scene.DONE)).contains("no smoke test newly fails on n1 after the rollback");
        JsonObject rollout = Json.parse(sh("c1", "rota rollouts show chat --output json"));
        assertThat(Json.text(rollout, "state")).isEqualTo("rolled-back");
        assertThat(run("doctor", Scene.DONE)).contains("No problems found");
        for (String node : NODES) {
            assertThat(sh(node, "dpkg --verify ejabberd | grep beam || :")).isEmpty();
            assertThat(sh(node, "session 127.0.0.1 secret || :")).contains("<success");
        }
    }

    private void assertRestartRefused(String accident, String cause, String repair)
            throws IOException, InterruptedException {
        sh("n2", accident);
        assertThat(run("restart chat --apply", Scene.HELD)).contains("n2 failed to pass its checks", cause);
        sh("n2", repair);
        run("rollouts abort chat", Scene.DONE);
    }

    /** Confirms the manual steps, and allows no other hold. */
    private String upgrade(String target) throws IOException, InterruptedException {
        Processes.Outcome outcome = rota("upgrade chat --yes --stable 5s --to " + target);
        StringBuilder all = new StringBuilder(outcome.output());
        while (outcome.exit() == Scene.HELD) {
            assertThat(Json.text(Json.parse(sh("c1", "rota why chat --output json")), "code"))
                    .as(outcome.output())
                    .isEqualTo("MANUAL_STEP");
            run("rollouts confirm chat --all", Scene.DONE);
            outcome = rota("rollouts watch chat");
            all.append(outcome.output());
        }
        assertThat(outcome.exit()).as(outcome.output()).isZero();
        return all.toString().replaceAll("\\s+", " ");
    }

    private int manualSteps() throws IOException, InterruptedException {
        return Json.list(
                        Json.parse(sh("c1", "rota plan chat --to 24.12 --again test --dry-run --output json")),
                        "manual")
                .size();
    }

    private String processes() throws IOException, InterruptedException {
        return onAll("systemctl show --property MainPID ejabberd");
    }

    private String onAll(String script) throws IOException, InterruptedException {
        StringBuilder output = new StringBuilder();
        for (String node : NODES) {
            output.append(sh(node, script));
        }
        return output.toString();
    }

    /** The output, as one line. */
    private String run(String words, int exit) throws IOException, InterruptedException {
        Processes.Outcome outcome = rota(words);
        assertThat(outcome.exit()).as(outcome.output()).isEqualTo(exit);
        return outcome.output().replaceAll("\\s+", " ");
    }

    private Processes.Outcome rota(String words) throws IOException, InterruptedException {
        return hosts.run("c1", "rota " + words);
    }

    private String sh(String host, String script) throws IOException, InterruptedException {
        return hosts.sh(host, FIXTURE + script);
    }
}
