package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guides to copies and to a lost host, with Debian's restic and SeaweedFS's S3 server. */
@Tag("web")
class LostHostIT {
    private static final String SERVER = "n1";
    private static final String STORE = "store";
    private static final String RESOURCES = ". /opt/rota/deploy/src/test/resources/";

    private final Site site;
    private final SystemdHosts hosts;
    private String prelude = "";

    LostHostIT(@TempDir Path directory) throws IOException {
        site = new Site(InstalledHost.REPOSITORY, directory, 1, new Ports(), new Processes(directory));
        hosts = new SystemdHosts(site, List.of(SERVER, STORE));
    }

    @AfterEach
    void removeHosts() {
        hosts.close();
    }

    @Test
    void aComposeApplicationComesBackWithItsCoordinator() throws IOException, InterruptedException {
        startWiki();
        guide("backups.md", Map.of());
        sh(
                "cd /srv/wiki; echo newer than the coordinator > data/note; rota backup wiki --yes --stable 0s; image wiki:latest 2.0");
        String before = sh("wiki_state");

        hosts.revert(SERVER);
        // The new host has the other image store, whose images have other ids.
        CondaEnvironment compose = conda("docker-compose", "5.5.1");
        Files.copy(
                compose.prefix().resolve("bin/docker-compose"),
                hosts.shared().resolve("docker-compose"),
                StandardCopyOption.COPY_ATTRIBUTES);
        // Docker's directory is on a disk of its own, which the snapshot does not cover.
        sh(
                "systemctl is-system-running --wait || :; systemctl stop docker.socket docker; rm -rf /var/lib/docker/* /srv/wiki");
        assertThat(
                        sh(
                                "install_units; use_current_docker 2> /dev/null; write_secrets; docker image ls --quiet; docker volume ls --quiet"))
                .isEmpty();
        guide("lost-host.md", Map.of("(?m)^(tar|mkdir|chown|mysql|systemctl stop) .*", ":"));

        assertThat(sh("wiki_state")).isEqualTo(before);
        sh("cd /srv/wiki; stays; rota upgrade wiki --yes --stable 0s");
        assertThat(sh("curl -fsS localhost:8080/version")).isEqualTo("2.0");
    }

    @Test
    void copiesServeARollbackAndTheirFailuresLoseNothing() throws IOException, InterruptedException {
        startWiki();
        guide("backups.md", Map.of());
        String before = sh("wiki_state");
        sh("""
            configure() { sed -i "s|^backups:.*|backups: {repository: '$repository', $1}|" /etc/rota/coordinator.yaml; systemctl reload rota-coordinator; }
            declare -f configure > /srv/configure.sh; configure 'keep: 1'
            echo own > /srv/own; in_repository backup --quiet --tag node=wiki /srv/own
            image wiki:latest 2.0; rota upgrade wiki --yes --stable 0s
            for night in 1 2; do rota backup wiki --yes --stable 0s; done
            """);
        assertThat(sh("in_repository snapshots --json | grep -oE 'backup=[^\"]+|\"/srv/own' | sort | xargs -d '\\n'"))
                .isEqualTo("\"/srv/own backup=wiki-2.1 backup=wiki-4.1");

        sh("rm -r /var/lib/rota-agents/wiki/backups/wiki-2.1; rota rollback wiki --accept-loss --yes");
        assertThat(sh("wiki_state")).isEqualTo(before);

        sh("sed -i s/password.of/mistyped/ /etc/rota/restic.env");
        assertThat(sh("rota backup wiki --yes --stable 0s"))
                .contains("succeeded", "not copied", "wrong password")
                .doesNotContain("mistyped");
        assertThat(sh("rota doctor")).contains("wrong password");

        String started = sh(". /srv/configure.sh; configure 'required: true'; wiki_started");
        assertThat(hosts.run(SERVER, prelude + "rota backup wiki").exit()).isEqualTo(StandinScene.REFUSED);
        assertThat(hosts.run(SERVER, prelude + "rota backup wiki --yes --stable 0s")
                        .output())
                .contains("wrong password");
        assertThat(sh("wiki_started")).isEqualTo(started);
        sh("rota rollouts abort wiki || :; write_secrets; rota backup wiki --yes --stable 0s; rota doctor");

        hosts.crash(STORE);
        assertThat(sh("rota nodes backups wiki || :")).contains("read back", "did not answer");
    }

    @Test
    void theCoordinatorSharesNoRepositoryWithAnotherHost() throws IOException, InterruptedException {
        startWiki();
        guide("backups.md", Map.of());
        String backUp = "rota-coordinator backup --config /etc/rota/coordinator.yaml --repository $repository/";
        sh("""
            echo other > /srv/other
            in_repository backup --quiet --host web --tag rota,kind=node,node=blog /srv/other
            in_repository backup --quiet --host control --tag rota,kind=coordinator,coordinator=c2 /srv/other
            """);

        assertThat(sh("if " + backUp + " 2>&1; then exit 1; fi")).contains("has copies from agents on web");
        assertThat(sh("rota nodes backups wiki 2>&1 || :; rota doctor || :")).contains("coordinator on control");
        assertThat(sh("rota backup wiki --yes --stable 0s")).contains("not copied");
        assertThat(sh("in_repository snapshots --json | grep -oE 'kind=[a-z]+' | sort | xargs"))
                .isEqualTo("kind=coordinator kind=coordinator kind=node kind=node");

        sh("in_repository forget --prune $(in_repository snapshots --tag kind=coordinator | grep -oE '^[0-9a-f]{8} ')");
        assertThat(sh("rota backup wiki --yes --stable 0s")).doesNotContain("not copied");
    }

    @Test
    void aNextcloudServerComesBackWithItsCoordinator() throws IOException, InterruptedException {
        NextcloudReleases releases = NextcloudReleases.find();
        Path deb = RotaPackages.deb();
        boot("bookworm-nextcloud", true);
        for (String fixture : List.of("nextcloud/fixture.sh", "hosts/restic.sh")) {
            prelude += ". "
                    + RotaPackages.share(
                            hosts, InstalledHost.REPOSITORY.resolve("deploy/src/test/resources/" + fixture))
                    + "; ";
        }
        String archive = RotaPackages.share(hosts, releases.archive(releases.target()));
        String install = "dpkg --install " + RotaPackages.share(hosts, deb) + "; write_secrets";
        hosts.sh(STORE, prelude + "start_store");
        sh("systemctl is-system-running --wait || :; set_up " + archive + " apache_with_mariadb; " + install
                + "; rota-coordinator init --local --yes");
        awaitNode("nextcloud");
        guide("backups.md", Map.of("\\bwiki\\b", "nextcloud"));

        hosts.revert(SERVER);
        sh("systemctl is-system-running --wait || :; " + install
                + "; apache_with_mariadb; mysql -e 'DROP DATABASE files; DROP USER cloud@localhost'");
        guide(
                "lost-host.md",
                Map.of(
                        "nextcloud-VERSION.tar.bz2",
                        archive,
                        "DBNAME",
                        "files",
                        "DBUSER",
                        "cloud",
                        "DBPASSWORD",
                        "\\${password//\\\\\\\\/\\\\\\\\\\\\\\\\}"));

        assertThat(sh("dav M%C3%BCller.txt")).isEqualTo("before");
    }

    private void startWiki() throws IOException, InterruptedException {
        boot("trixie-docker", false);
        prelude =
                RESOURCES + "compose/fixture.sh; " + RESOURCES + "hosts/restic.sh; " + RESOURCES + "compose/wiki.sh; ";
        hosts.sh(STORE, prelude + "systemctl start docker-registry; start_store");
        sh(
                "systemctl is-system-running --wait || :; install_units; start_wiki; rota-coordinator init --local --yes; write_secrets");
        sh("echo 'releases: {insecure_registries: [\"store:5000\"]}' >> /etc/rota/coordinator.yaml");
        awaitNode("wiki");
    }

    /** The server's snapshot is the empty host that replaces it. */
    private void boot(String image, boolean bare) throws IOException, InterruptedException {
        try {
            if (bare) {
                hosts.upBare(image);
            } else {
                hosts.up(image, false);
            }
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        Files.copy(
                conda("seaweedfs", "4.18").prefix().resolve("bin/weed"),
                hosts.shared().resolve("weed"),
                StandardCopyOption.COPY_ATTRIBUTES);
        hosts.snapshot(SERVER);
    }

    private CondaEnvironment conda(String name, String version) throws IOException, InterruptedException {
        CondaEnvironment environment = new CondaEnvironment(site, name, version);
        try {
            environment.prepare();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        return environment;
    }

    /** Runs every command of a guide, after replacing some patterns. The command that restores the data is the one that Rota has printed. */
    private void guide(String page, Map<String, String> replacements) throws IOException, InterruptedException {
        String printed = "";
        for (String line : Runbook.commands(page)) {
            String command = line.replace("s3:https://s3.example.org/rota", "s3:http://store:8333/rota");
            for (Map.Entry<String, String> replacement : replacements.entrySet()) {
                command = command.replaceAll(replacement.getKey(), replacement.getValue());
            }
            if (command.startsWith("rota nodes restore")) {
                command = Pattern.compile("rota nodes restore .*")
                        .matcher(printed)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group();
            } else if (command.startsWith("rota hold")) {
                // A person is slower than the agent.
                await().atMost(Scene.LONG)
                        .until(() -> hosts.run(SERVER, "rota nodes --output json | grep -q 'connected.: true'")
                                        .exit()
                                == 0);
            }
            printed += sh(command) + "\n";
        }
    }

    private void awaitNode(String name) {
        await().atMost(Scene.LONG)
                .until(() -> hosts.run(SERVER, "rota nodes | grep -E '^" + name + " .* yes '")
                                .exit()
                        == 0);
    }

    private String sh(String script) throws IOException, InterruptedException {
        return hosts.sh(SERVER, prelude + script);
    }
}
