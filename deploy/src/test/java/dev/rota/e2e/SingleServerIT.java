package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A server with Compose projects and without Java, from Rota's package on. */
@Tag("packages")
class SingleServerIT {
    private static final String HOST = "n1";
    private static final String GUIDE = "single-server.md";
    private static final String COMPOSE_GUIDE = "compose.md";
    private static final String PRELUDE = ". /shared/fixture.sh; . /shared/local.sh\n";

    /** {@link SelfUpgradeIT} uses the same package. */
    private static final String NEXT = "99.0.1";

    private final SystemdHosts hosts;

    SingleServerIT(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        hosts = new SystemdHosts(
                new Site(InstalledHost.REPOSITORY, directory, 1, new Ports(), new Processes(directory)), List.of(HOST));
    }

    @AfterEach
    void removeHosts() {
        hosts.close();
    }

    @Test
    void threeCommandsLeadToTheFirstUpgradeAndOneAgentServesAllProjects() throws IOException, InterruptedException {
        boot();

        RotaPackages.share(hosts, RotaPackages.deb());
        sh("cd /shared; " + Runbook.command(GUIDE, "apt-get"));
        String found = initOnATerminal("skip 1 2 3");
        allowTheTestRegistry();
        sh(Runbook.command(GUIDE, "rota upgrade") + " --stable 0s --yes");

        assertThat(sh("cat /srv/wiki/data/schema")).isEqualTo("2");
        assertThat(found).containsPattern("Not joined: replicated/web");
        assertServing("fetcher", "tv", "wiki");
        assertThat(sh("grep -h skip /etc/rota/agents/{fetcher,tv,wiki}.yaml | xargs"))
                .isEqualTo("skip: /downloads skip: /downloads /library");
        assertThat(sh("ss -Hltnp | awk '/\"java\"/ { print $4 }'")).matches("(\\[::ffff:)?127.0.0.1]?:7443");

        aServiceMovesToAnotherRepository();
        aSecondRunAddsOnlyWhatIsNew();
        aFileThatIsInvalidOrRemovedConcernsOnlyItsNode();
        oneTurnUpgradesRota();
        hosts.reboot(HOST);
        assertServing("fetcher", "notes", "wiki");
        sh("apt-get remove -y rota");
        assertThat(sh("agents || :; ls /etc/systemd/system/multi-user.target.wants | grep rota || :"))
                .isEmpty();
    }

    private void boot() throws IOException, InterruptedException {
        try {
            hosts.upBare("trixie-docker");
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        for (String file : List.of("fixture.sh", "local.sh")) {
            RotaPackages.share(hosts, InstalledHost.REPOSITORY.resolve("deploy/src/test/resources/compose/" + file));
        }
        sh("""
                systemctl enable --now docker docker-registry
                until curl -s n1:5000; do sleep 0.2; done
                stack wiki
                image wiki:2.0 2.0
                project fetcher /srv/downloads:/downloads
                project tv /srv/downloads:/downloads ./library:/library
                truncate -s 40G /srv/tv/library/film
                project replicated
                docker compose --progress quiet --project-directory /srv/replicated up -d --scale web=2
                """);
    }

    private void allowTheTestRegistry() throws IOException, InterruptedException {
        sh("""
                mkdir -p /srv/rota/compose.wiki/notes
                echo 'releases: {mirror: /srv/rota, insecure_registries: ["n1:5000"]}' >> /etc/rota/coordinator.yaml
                systemctl reload rota-coordinator
                """);
        await().atMost(Scene.LONG)
                .until(() -> sh("journalctl -u rota-coordinator").contains("reloaded"));
    }

    private void aServiceMovesToAnotherRepository() throws IOException, InterruptedException {
        sh("image example/wiki:2.6 2.6");
        sh(Runbook.command(COMPOSE_GUIDE, "rota upgrade").replace("ghcr.io", "http://n1:5000") + " --stable 0s --yes");
        assertThat(sh("cat /srv/wiki/compose.yaml")).contains("n1:5000/example/wiki:2.6");
    }

    private void aSecondRunAddsOnlyWhatIsNew() throws IOException, InterruptedException {
        String before = sh("agents; sha256sum /etc/rota/*.yaml /etc/rota/agents/{fetcher,tv,wiki}{.yaml,-tls/*}");
        sh("project blog; project notes");
        sh(Runbook.command(COMPOSE_GUIDE, "rota-agent join")
                .replace("rota-agent join ...", "$(rota tokens create 2>/dev/null) --no-start")
                .replace("wiki", "blog"));

        assertThat(initOnATerminal("")).doesNotContain("/downloads");

        assertServing("fetcher", "notes", "tv", "wiki");
        assertThat(sh("ls /etc/rota/agents/*.yaml | wc -l")).isEqualTo("4");
        assertThat(sh("rota nodes remove n1 > /dev/null; rm /etc/rota/agent.yaml; agents;"
                        + " sha256sum /etc/rota/*.yaml /etc/rota/agents/{fetcher,tv,wiki}{.yaml,-tls/*}"))
                .isEqualTo(before);
        assertThat(sh("agents")).matches("\\d+");
        assertThat(sh("cat /var/lib/rota-agents/wiki/log/agent.0.log")).doesNotContain("reloaded");
        assertThat(sh("cut -d ' ' -f 3 /var/lib/rota-agents/notes/log/agent.0.log | sort -u"))
                .isEqualTo("notes:");
    }

    private void aFileThatIsInvalidOrRemovedConcernsOnlyItsNode() throws IOException, InterruptedException {
        sh("echo 'typo: 1' >> /etc/rota/agents/notes.yaml; systemctl restart rota-agents");
        assertServing("fetcher", "tv", "wiki");
        sh(Runbook.command(GUIDE, "rm").replace("wiki", "tv"));
        assertThat(hosts.run(HOST, "systemctl reload rota-agents").exit()).isNotZero();
        assertServing("fetcher", "wiki");
        sh(Runbook.command(GUIDE, "rota nodes remove").replace("wiki", "tv"));
        sh("sed -i /^typo/d /etc/rota/agents/notes.yaml; " + Runbook.command(GUIDE, "systemctl"));
        assertServing("fetcher", "notes", "wiki");
    }

    private void oneTurnUpgradesRota() throws IOException, InterruptedException {
        sh("rota self-upgrade --package \"$1\" --apply --wait", RotaPackages.share(hosts, RotaPackages.deb(NEXT)));

        assertServing("fetcher", "notes", "wiki");
        assertThat(sh("rota nodes --output json | grep -o '\"agentVersion\": *\"[^\"]*' | grep -cF " + NEXT))
                .isEqualTo("3");
        assertThat(sh("ls -d /var/lib/rota-agents/*/jobs/self-upgrade*/*.install.* | wc -l"))
                .isEqualTo("1");
    }

    private String initOnATerminal(String answer) throws IOException, InterruptedException {
        return sh("echo \"$1\" | script -qec \"$2\" /dev/null", answer, Runbook.command(GUIDE, "rota-coordinator"));
    }

    private void assertServing(String... nodes) {
        await().atMost(Scene.LONG)
                .untilAsserted(() -> assertThat(sh("{ rota nodes || :; } | awk '/ yes / { print $1 }'")
                                .lines())
                        .containsExactlyInAnyOrder(nodes));
    }

    private String sh(String script, String... arguments) throws IOException, InterruptedException {
        return hosts.sh(HOST, PRELUDE + script, arguments);
    }
}
