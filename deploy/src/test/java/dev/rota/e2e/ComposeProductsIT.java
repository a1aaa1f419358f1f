package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.HELD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.ReleaseFile;
import dev.rota.demo.Unavailable;
import dev.rota.demo.mattermost.MattermostReleases;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The products' recipes on real Docker and Compose. Each node joins without parameters. */
class ComposeProductsIT {
    private static final String IMAGE = "trixie-docker";

    @TempDir
    private Path directory;

    @Tag("web")
    @Test
    void mattermostInItsVendorsShapeSurvivesAFailedMigration() throws IOException, InterruptedException {
        try (ComposeSite site = ComposeSite.unconfigured(directory, "mattermost")) {
            site.shareImage("bookworm-nextcloud");
            for (ReleaseFile release : MattermostReleases.build(site.site())) {
                site.share(release.artifact());
                site.sh("mattermost_image " + release.version());
            }
            site.sh("set_up 11.3.2; sql \"INSERT INTO posts (message) VALUES ('before')\"");
            assertThat(site.initLocal("mattermost"))
                    .contains("11.3.2", "recipe mattermost")
                    .doesNotContain("warning");
            String state = "stays; policies; served; cat .env *.yml; started postgres; sql 'SELECT message FROM posts'";

            // The first migration succeeds, and the second meets this column.
            site.sh("sql 'ALTER TABLE pluginkeyvaluestore ADD content text'");
            String before = site.sh(state);
            String schema = site.sh("schema");
            assertThat(site.upgrade("project", "11.5.1", HELD)).contains("STEP_FAILED");
            assertThat(site.sh("schema")).contains("posts.remindat");
            site.rota("rollback project --yes --accept-loss", DONE);
            assertThat(site.sh(state)).isEqualTo(before);
            assertThat(site.sh("schema")).isEqualTo(schema);

            site.sh("sql 'ALTER TABLE pluginkeyvaluestore DROP content'");
            for (String version : List.of("11.4.2", "11.5.1")) {
                site.upgrade("project", version + (version.equals("11.5.1") ? " --again repaired" : ""), DONE);
                assertThat(site.sh(state)).isEqualTo(before.replace("11.3.2", version));
            }
            // The first query records the running program's migrations, which the second needs.
            String observe = "rota-agent observe --config /etc/rota/agents/project.yaml";
            assertThat(site.sh(observe)).contains("data version: 11.5");
            assertThat(site.sh("docker compose stop mattermost; " + observe + " || :"))
                    .contains("data version: 11.5");
        }
    }

    @Tag("web")
    @Test
    void seafileInItsVendorsShapeFollowsItsChannelAndSurvivesAFailedMigration()
            throws IOException, InterruptedException {
        try (ComposeSite site = ComposeSite.unconfigured(directory, "seafile")) {
            site.shareImage("bookworm-nextcloud");
            site.sh("seafile_image 13.0.12; set_up 13.0.12");
            assertThat(site.initLocal("seafile")).contains("13.0.12", "recipe seafile");
            String state = "stays; policies; running; served; docker compose exec notification-server cat /version;"
                    + " cat .env *.yml; started db redis caddy; schema";
            String before = site.sh(state);

            for (String version : List.of("13.0.15", "13.0.18")) {
                site.sh("seafile_image " + version);
                site.upgrade("project", "latest", DONE);
                assertThat(site.sh(state)).isEqualTo(before.replace("13.0.12", version));
            }

            site.sh("seafile_image 14.0.1; sql seahub_db -e 'INSERT INTO base_filecomment VALUES (1), (1)'");
            assertThat(site.upgrade("project", "14.0.1", HELD)).contains("failed-migration");
            assertThat(site.sh("running")).isEqualTo("caddy db redis");
            assertThat(site.sh("touch /opt/seafile-data/seafile/newer; schema")).contains("Repo\tkind");
            site.rota("rollback project --yes --accept-loss", DONE);
            assertThat(site.sh(state)).isEqualTo(before.replace("13.0.12", "13.0.18"));
            assertThat(site.sh("ls /opt/seafile-data/seafile")).doesNotContain("newer");
            assertThat(site.sh("xargs < /opt/seadoc-data/log")).isEqualTo("saved saved saved");
        }
    }

    @Tag("web")
    @Test
    void seafilesRealScriptsTake12To13() throws IOException, InterruptedException {
        List<Path> archives =
                List.of(SeafileArchives.find("seafile-server", 12), SeafileArchives.find("seafile-server", 13));
        List<String> versions = archives.stream().map(SeafileArchives::version).toList();
        try (ComposeSite site = new ComposeSite(directory, IMAGE, "seafile", FIRST)) {
            site.shareImage("bookworm-nextcloud");
            for (Path archive : archives) {
                site.share(archive);
                site.sh("seafile_image " + SeafileArchives.version(archive));
            }
            site.sh("set_up " + versions.get(0));
            assertThat(site.join(FIRST, site.joinCommand("files"))).contains("Found seafile " + versions.get(0));
            String schema = site.sh("schema");

            site.add("seafile", versions.get(1), "seafileltd/seafile-mc:" + versions.get(1));
            assertThat(site.apply("files --to " + versions.get(1), HELD)).contains("add CACHE_PROVIDER");
            site.sh("add_variables CACHE_PROVIDER=redis REDIS_HOST=redis SEAFILE_MYSQL_DB_PASSWORD=wrong");
            assertThat(site.retry("files", HELD)).contains("cannot log in as seafile at db");
            site.sh("sed -i /wrong/d seafile-server.yml; add_variables \"SEAFILE_MYSQL_DB_PASSWORD=it's secret\"");
            assertThat(site.retry("files", HELD)).contains("rota rollouts confirm");
            site.rota("rollouts confirm files m1", DONE);
            site.rota("rollouts watch files", DONE);
            assertThat(site.sh("stays; schema")).contains("EmailUser\tis_department_owner", "group_invite_link");

            site.apply("files --rollback-of files --accept-loss", DONE);
            assertThat(site.sh("stays; schema")).isEqualTo(schema);
            assertThat(site.sh("cat .env; policies"))
                    .contains("seafile-mc:12.0-latest")
                    .endsWith("\nunless-stopped");
        }
    }

    @Tag("quorum")
    @Test
    void etcdGetsOneImageAlthoughItsTagMoves() throws IOException, InterruptedException {
        List<String> nodes = List.of("n1", "n2", "n3");
        try (ComposeSite site = new ComposeSite(directory, IMAGE, "quorum", nodes.toArray(String[]::new))) {
            CondaEnvironment old = new CondaEnvironment(site.site(), "etcd", "3.3.15");
            try {
                old.prepare();
            } catch (Unavailable e) {
                abort(String.valueOf(e.getMessage()));
            }
            site.share(old.prefix().resolve("bin"));
            site.shareImage("bookworm-quorum");
            site.sh("etcd_image 3.3.15 /shared/bin; etcd_image 3.4.23 /shared/tree/usr/bin");
            for (String node : nodes) {
                site.on(node, "start_etcd");
            }
            site.awaitOn(FIRST, "etcdctl put before upgrade");
            for (String node : nodes) {
                assertThat(site.join(node, site.joinCommand("kv"))).contains("Found etcd 3.3.15");
            }

            // The notes come from a mirror, and the release from the registry of the running image.
            site.sh(
                    "mkdir -p /srv/rota/etcd/notes; echo 'releases: {mirror: /srv/rota, insecure_registries: [\"n1:5000\"]}' >>/etc/rota/coordinator.yaml");
            site.sh("systemctl kill --signal HUP --kill-whom main rota-coordinator");
            site.awaitOn(FIRST, "journalctl -u rota-coordinator | grep reloaded");
            assertThat(site.rota("releases fetch kv latest", DONE)).contains("n1:5000/etcd:v3.4.23@sha256:");
            site.rota("releases review etcd 3.4.23 --accept", DONE);
            site.sh("etcd_image 3.4.23 /shared/bin");
            assertThat(site.apply("kv --to 3.4.23 --mode soft", DONE)).contains("succeeded");
            for (String node : nodes) {
                assertThat(site.on(node, "stays; policies; etcdctl version; etcdctl get before"))
                        .contains("always", "3.4.23", "upgrade");
            }
            site.awaitOn(FIRST, "rota-agent observe --config /etc/rota/agent.yaml | grep -x 'data version: 3.4'");
        }
    }

    @Tag("quorum")
    @Test
    void rabbitmqNeedsAHostNameAndKeepsItsData() throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, IMAGE, "quorum", FIRST)) {
            site.shareImage("bookworm-quorum");
            site.sh("rabbitmq_image 3.10.8; rabbitmq_image 3.10.9; start_rabbitmq");
            String join = site.joinCommand("mq");
            assertThat(site.refused(FIRST, join)).contains("comes from a generated host name");
            site.sh("start_rabbitmq 'hostname: broker'; rabbitmqctl add_vhost kept");
            assertThat(site.join(FIRST, join)).contains("Found rabbitmq 3.10.8");

            site.add("rabbitmq", "3.10.9", "rabbitmq:3.10.9");
            site.apply("mq --to 3.10.9 --mode full-stop", DONE);
            assertThat(site.sh("stays; policies; rabbitmqctl version; rabbitmqctl list_vhosts"))
                    .contains("always", "kept");
            assertThat(site.rota("nodes", DONE)).contains("3.10.9");
        }
    }
}
