package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.HELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.demo.nextcloud.NextcloudProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nextcloud's recipe on real Docker and Compose. */
@Tag("web")
class NextcloudComposeIT {
    private static final String STATUS = "curl -fsS localhost:8080/status.php; dav; echo; policies";

    @Test
    void theApacheImageFollowsItsChannelAndSurvivesAFailedMigration(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (ComposeSite site = ComposeSite.unconfigured(directory, "nextcloud-apache")) {
            site.shareImage("bookworm-nextcloud");
            for (String version : List.of("25.0.13", "26.0.13", "27.1.11")) {
                site.share(new NextcloudProduct(site.site()).archive(version, version, 80000));
            }
            site.sh("nextcloud_image 25.0.13; set_up 25.0.13; start_other_images");
            assertThat(site.initLocal("nextcloud"))
                    .contains("recipe nextcloud", "recipe compose.linuxserver", "recipe compose.other")
                    .doesNotContain("/run/redis");
            site.sh("""
                    sed -i '$a Require ip 10' html/.htaccess; sed -i '$a upload_max_filesize=16G' html/.user.ini
                    printf '%s\\n' '#### DO NOT CHANGE ANYTHING ABOVE THIS LINE ####' 'Header set X-Below local' >> html/.htaccess
                    """);
            String state = """
                    stays; policies; running; owners; started db redis; cat compose.yaml; curl -fsS localhost:8080/kv/note
                    grep -h -e Require -e X-Below -e 16G html/.htaccess html/.user.ini
                    """;
            String before = site.sh(state);

            // 26 has a manual step for nginx.
            site.sh("nextcloud_image 26.0.13");
            site.upgrade("project", "latest", DONE);
            assertThat(site.sh(state)).isEqualTo(before);

            // The first statement of 27 succeeds, and the second meets this table.
            site.sh("nextcloud_image 27.1.11; sql cloud -e 'CREATE TABLE oc_file_locks (id INT)'");
            assertThat(site.upgrade("project", "latest", HELD)).contains("oc_file_locks");
            site.rota("rollback project --yes --accept-loss", DONE);
            assertThat(site.sh(state)).isEqualTo(before);
            assertThat(site.sh("curl -fsS localhost:8080/status.php")).contains("26.0.13");

            site.sh("sql cloud -e 'DROP TABLE oc_file_locks'");
            site.upgrade("project", "27.1.11 --again repaired", DONE);
            assertThat(site.sh(state)).isEqualTo(before);
            assertThat(site.sh("curl -fsS localhost:8080/status.php; cat html/.htaccess"))
                    .contains("27.1.11", "# release 27", "Require ip 10", "X-Below");
        }
    }

    /** Real Nextcloud with the vendor's entrypoint, which {@code ROTA_NEXTCLOUD_ARCHIVES} supplies in {@code docker}. */
    @Test
    void aFailedHookNeverLeadsToAnUnmigratedSite(@TempDir Path directory) throws IOException, InterruptedException {
        NextcloudReleases releases = NextcloudReleases.find();
        Path vendor = releases.directory().resolve("docker");
        assumeTrue(
                Files.isDirectory(vendor),
                vendor + " is missing: copy a directory VERSION/fpm of nextcloud/docker there");
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "nextcloud", FIRST)) {
            site.shareImage("bookworm-nextcloud");
            site.share(vendor);
            for (String version : List.of(releases.installed(), releases.target())) {
                site.share(releases.archive(version));
                site.sh("nextcloud_image " + version);
            }
            site.sh("set_up " + releases.installed());
            String account = " --parameter test_file=note.txt --parameter 'test_authorization=Basic %s'"
                    .formatted(site.sh("printf admin:$(occ user:add-app-password -n admin | tail -n 1) | base64 -w 0"));
            assertThat(site.join(FIRST, site.joinCommand("cloud") + account))
                    .contains("Found nextcloud " + releases.installed() + " in the Compose service project/app");
            String file = site.sh("cat compose.yaml");
            String others = site.sh("containers db web");

            site.sh("printf '#!/bin/sh\\nexit 3\\n' | install /dev/stdin hooks/fail.sh");
            site.add("nextcloud", releases.target(), "nextcloud:" + releases.target() + "-fpm");
            String held = site.apply("cloud --to " + releases.target(), HELD);
            // Some majors have a manual step for nginx.
            if (held.contains("rota rollouts confirm")) {
                site.rota("rollouts confirm cloud m1", DONE);
                held = site.rota("rollouts watch cloud", HELD);
            }
            assertThat(held).contains("fail.sh");
            assertThat(site.retry("cloud", HELD)).contains("fail.sh");
            site.hosts().reboot(FIRST);
            site.awaitOn(FIRST, "rota nodes && docker compose exec db pg_isready");
            assertThat(site.sh("docker compose ps --services")).isEqualTo("db");
            assertThat(site.sh("cat $(html)/version.php")).contains(",0,0,0)");

            site.sh("rm hooks/fail.sh");
            site.retry("cloud", DONE);
            assertServes(site, releases.target());
            assertThat(site.sh("cat compose.yaml")).isEqualTo(file.replace(releases.installed(), releases.target()));

            site.sh("dav -X PUT -d later; docker image prune --all --force");
            site.apply("cloud --rollback-of cloud --accept-loss", DONE);
            assertServes(site, releases.installed());
            assertThat(site.sh("cat compose.yaml")).isEqualTo(file);
            assertThat(site.sh("containers db web")).isEqualTo(others);
        }
    }

    private static void assertServes(ComposeSite site, String version) throws IOException, InterruptedException {
        assertThat(site.sh("stays; " + STATUS))
                .contains("\"versionstring\":\"" + version + "\"", "\"maintenance\":false,\"needsDbUpgrade\":false")
                .endsWith("before\nalways");
        String observed = site.sh("rota-agent observe --config /etc/rota/agent.yaml --smoke");
        assertThat(observed).contains("storage of the test account");
        assertThat(Scene.dataVersion(observed)).isEqualTo(version);
        assertThat(site.sh("docker compose exec cron cat /usr/src/nextcloud/version.php"))
                .contains(version);
    }
}
