package dev.rota.e2e;

import static dev.rota.e2e.LostHostGuide.SERVER;
import static dev.rota.e2e.LostHostGuide.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guides to copies and to a lost host, with Debian's restic and SeaweedFS's S3 server. */
@Tag("web")
class LostHostIT {

    private static final String NEWEST_RESTIC = "0.18.1";

    private final Site site;
    private final SystemdHosts hosts;
    private LostHostGuide guide;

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
        sh(
                "cd /srv/wiki; echo newer than the coordinator > data/note; rota backup wiki --yes --stable 0s; image wiki:latest 2.0");
        assertThat(sh("rota backup wiki --verify").replaceAll("\\s+", " "))
                .contains("was read", "a Compose service has no sandbox");
        String before = sh("wiki_state");
        loseDocker();
        // The new host has the other image store, whose images have other ids, and the newest restic.
        guide.share("docker-compose", "5.5.1", "docker-compose");
        guide.share("restic", NEWEST_RESTIC, "restic");
        assertThat(
                        sh(
                                "cp /shared/restic /usr/local/bin; use_current_docker 2> /dev/null; docker image ls --quiet; docker volume ls --quiet"))
                .isEmpty();
        guide.restored(SERVER);
        assertThat(sh("wiki_state")).isEqualTo(before);
        sh("cd /srv/wiki; stays; rota upgrade wiki --yes --stable 0s");
        assertThat(sh("curl -fsS localhost:8080/version")).isEqualTo("2.0");
    }

    @Test
    void twoApplicationsComeBackWithoutAHold() throws IOException, InterruptedException {
        startWiki("start_blog; ");
        sh("rota backup blog --yes --stable 0s");
        loseDocker();
        sh("rm -rf /srv/blog");
        guide.restored(SERVER);
        assertThat(sh("cat /srv/blog/data/post /srv/blog/tls/certificate; curl -fsS localhost/version"))
                .isEqualTo("post\nkey\n2");
        assertThat(Integer.parseInt(sh("rota audit | grep -c bring-back"))).isLessThan(20);
    }

    @Test
    void copiesServeARollbackAndTheirFailuresLoseNothing() throws IOException, InterruptedException {
        startWiki();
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
        assertThat(hosts.run(SERVER, guide.prelude() + "rota backup wiki").exit())
                .isEqualTo(StandinScene.REFUSED);
        assertThat(hosts.run(SERVER, guide.prelude() + "rota backup wiki --yes --stable 0s")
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
    void aNextcloudServerIsDrilledAndComesBackWithItsCoordinator() throws IOException, InterruptedException {
        NextcloudReleases releases = NextcloudReleases.find();
        Path deb = RotaPackages.deb();
        guide = LostHostGuide.boot(site, hosts, "bookworm-nextcloud", true, "nextcloud/fixture.sh");
        String archive = RotaPackages.share(hosts, releases.archive(releases.target()));
        String install = "dpkg --install " + RotaPackages.share(hosts, deb);
        assertThat(sh("set_up " + archive + " apache_with_mariadb; " + install
                        + "; rota-coordinator init --local --yes 2>&1"))
                .doesNotContain("logins are not tested");
        guide.awaitNode(SERVER, "nextcloud");
        guide.setUpCopies(SERVER, "nextcloud", true);
        assertThat(sh("rota backup nextcloud --verify").replaceAll("\\s+", " "))
                .contains("was restored in a sandbox", "the test account logged in", "counts were compared");

        guide.lose(SERVER);
        sh(install);
        guide.restored(SERVER);
        assertThat(sh("echo http://cloud.test/nextcloud > /srv/site; dav M%C3%BCller.txt"))
                .isEqualTo("before");
        sh("alter_copy 'find rota-dump -type f -exec truncate --size 50K {} +'");
        assertThat(guide.refused(SERVER, "rota backup nextcloud --verify")).contains("cannot be restored");
    }

    private void startWiki() throws IOException, InterruptedException {
        startWiki("");
    }

    private void startWiki(String others) throws IOException, InterruptedException {
        guide = LostHostGuide.boot(site, hosts, "trixie-docker", false, "compose/fixture.sh", "compose/wiki.sh");
        guide.on(STORE, "systemctl start docker-registry");
        sh("install_units; start_wiki; " + others + "rota-coordinator init --local --yes");
        sh("echo 'releases: {insecure_registries: [\"store:5000\"]}' >> /etc/rota/coordinator.yaml");
        guide.awaitNode(SERVER, "wiki");
        guide.setUpCopies(SERVER, "wiki", true);
    }

    /** Docker's directory is on a disk of its own, which the snapshot does not cover. */
    private void loseDocker() throws IOException, InterruptedException {
        guide.lose(SERVER);
        sh("systemctl stop docker.socket docker; rm -rf /var/lib/docker/* /srv/wiki; install_units");
    }

    private String sh(String script) throws IOException, InterruptedException {
        return guide.sh(script);
    }
}
