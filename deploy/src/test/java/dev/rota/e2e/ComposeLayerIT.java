package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.Scene.DONE;
import static dev.rota.e2e.Scene.ENDED_BADLY;
import static dev.rota.e2e.Scene.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a container has outside its mounts, and what its mounts have in place of the image's, on real Docker. */
class ComposeLayerIT {
    private static final String UPGRADE = "upgrade shop --yes --stable 0s --to ";

    @Test
    @Tag("soak")
    void dataRefusesAnUpgradeAndARollbackKeepsIt(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "layer", FIRST)) {
            site.sh("""
                    image shop:1.0 1.0 "$generate; $save_at_exit"; image shop:2.0 2.0 "$generate"
                    start_shop shop:1.0 ./data:/data
                    """);
            join(site, "shop:2.0");
            site.sh("""
                    await_use
                    inside 'mkdir /uploads; echo first > "/uploads/a b.pdf"; chown -R 33 /uploads; echo line > /www/access.log'
                    docker compose --progress quiet restart; eventually rota doctor shop
                    """);
            String before = site.sh("containers");
            assertThat(site.rota(UPGRADE + "2.0", REFUSED))
                    .contains("web would lose /uploads, which is in no mount. To move", "move-files.sh'", "to skip");
            assertThat(site.sh("containers")).isEqualTo(before);

            site.sh("""
                    await_use; inside 'mkdir "/a: \\$b"; echo later > "/a: \\$b/c"; touch /dirty'
                    follow_advice; eventually rota doctor shop
                    inside 'mkdir -p /tmp; echo draft > /tmp/letter'
                    """);
            assertThat(site.sh("inside 'cat /a:*/c /dump.rdb'"))
                    .as("what was written after the refusal, and at the stop")
                    .isEqualTo("later\nkeys");
            site.rota(UPGRADE + "2.0", DONE);
            assertThat(
                            site.sh(
                                    "inside 'cat /uploads/*; stat -c %u /uploads/*'; cat $(records)/generated-files/web/*/{www/config.js,tmp/letter}"))
                    .isEqualTo("first\n33\ngenerated\ndraft");

            site.sh("await_use; inside 'echo second > /www/note'");
            assertThat(site.rota("rollback shop --accept-loss --yes", DONE))
                    .contains("web had files outside its mounts; they are kept in");
            assertThat(site.sh("inside 'cat /www/version'; cat $(records)/kept-files/web-*/www/note"))
                    .isEqualTo("1.0\nsecond");
        }
    }

    @Test
    @Tag("engine")
    void aLongOrFailedListAndDataThatIsSavedAtTheStop(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "layer", FIRST)) {
            site.sh("""
                    image shop:1.0 1.0 "$generate_many; $save_at_exit"; image shop:2.0 2.0 'exit 1'
                    start_shop shop:1.0 ./data:/data
                    """);
            join(site, "shop:2.0");
            String before = site.sh("containers");
            site.sh("await_use; fill_cache; inside 'echo x > /zone'");
            assertThat(site.rota(UPGRADE + "2.0", REFUSED)).contains("web would lose /zone,");

            site.sh("inside 'rm -r /zone /cache'; fail_diff_of shop:1.0");
            assertThat(site.rota(UPGRADE + "2.0", ENDED_BADLY)).contains("'docker diff project-web-1' has failed");

            site.sh("fail_diff_of shop:2.0; inside 'touch /dirty'");
            assertThat(site.rota(UPGRADE + "2.0 --again test", ENDED_BADLY))
                    .contains("web would lose /dump.rdb", "move-files.sh", "rolled back");
            assertThat(site.sh("containers; inside 'cat /dump.rdb'")).isEqualTo(before + "\nkeys");

            site.sh("inside 'rm /dirty /dump.rdb'");
            assertThat(site.rota(UPGRADE + "2.0 --again test", ENDED_BADLY))
                    .as("a release that served nobody is rolled back without that list")
                    .contains("exit code 1", "rolled back");
            assertThat(site.sh("inside 'cat /www/version'; ls $(records)/generated-files/web/*/www/assets | wc -l"))
                    .isEqualTo("1.0\n40");
        }
    }

    @Test
    @Tag("engine")
    void subpathsOfOneVolumeAndAnInstalledCopy(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "layer", FIRST)) {
            site.sh("""
                    image wordpress:1.0 1.0; image wordpress:2.0 2.0
                    docker volume create project_all; mkdir "$(volume)"/{data,html}
                    start_shop wordpress:1.0 "$(subpath data /data)" "$(subpath html /var/www/html)"
                    """);
            site.join(
                    FIRST,
                    site.joinCommand("shop")
                            + " --recipe compose --parameter compose=project/web --parameter skip=/var/www/html");
            site.add("compose", "2.0", "wordpress:2.0");
            site.rota(UPGRADE + "2.0", DONE);
            site.sh("echo new > $(volume)/html/page");
            site.rota("rollback shop --accept-loss --yes", DONE);
            assertThat(site.sh("cat $(volume)/{data/schema,html/page}")).isEqualTo("1\nnew");

            site.sh(
                    "echo \"<?php \\$wp_version = '1.4.2';\" | install -D /dev/stdin $(volume)/html/wp-includes/version.php");
            site.awaitOn(FIRST, "rota doctor shop || :; rota nodes | grep -F ' 1.4.2 '");
            site.rota("nodes accept shop --reason updated", DONE);
            site.rota("restart shop --mode full-stop --stable 0s --apply --wait", DONE);
            assertThat(site.rota(UPGRADE + "2.0 --again test", REFUSED)).contains("run its own updater");
        }
    }

    @Test
    @Tag("engine")
    void aDatabaseInItsContainerAndAFileOfTwoProjects(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "layer", FIRST)) {
            site.sh("""
                    image shop:1.0 1.0; image shop:2.0 2.0; image postgres:1.0 1.0 'echo 15 > /data/PG_VERSION'
                    cat > compose.yaml <<END
                    services:
                      web: {image: "$registry/shop:1.0", depends_on: [db], volumes: ["files:/data"]}
                      db: {image: "$registry/postgres:1.0", volumes: ["rows:/var/lib/postgresql/data"]}
                    volumes: {files: {}, rows: {}}
                    END
                    docker compose --progress quiet up -d; docker compose --progress quiet --project-name stage up -d
                    """);
            join(site, "shop:2.0");
            String before = site.sh("containers; cat compose.yaml");

            assertThat(site.rota(UPGRADE + "2.0", ENDED_BADLY))
                    .contains("the backup does not cover the database db", "the project stage reads");
            assertThat(site.sh("containers; cat compose.yaml")).isEqualTo(before);
        }
    }

    private static void join(ComposeSite site, String release) throws IOException, InterruptedException {
        site.join(FIRST, site.joinCommand("shop") + " --recipe compose --parameter compose=project/web");
        site.add("compose", "2.0", release);
    }
}
