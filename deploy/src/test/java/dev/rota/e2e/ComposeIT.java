package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.ENDED_BADLY;
import static dev.rota.e2e.StandinScene.HELD;
import static dev.rota.e2e.StandinScene.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe {@code compose} on real Docker and Compose, for a service with a worker and a database. */
@Tag("soak")
class ComposeIT {
    private static final String PROJECT = """
            cat > compose.yaml <<'END'
            # The shop.
            x-common: &common
              image: "n1:5000/shop:${TAG:-0.9}"  # see .env
              restart: always
              volumes: [files:/data]
            services:
              web:
                <<: *common
                ports: ["8080:8080"]
                depends_on: {db: {condition: service_started}, job: {condition: service_completed_successfully}}
                healthcheck: {test: [CMD, busybox, wget, -qO-, "127.0.0.1:8080/version"], interval: 1s}
              worker: {<<: *common, init: true, command: [busybox, sleep, "1000000"]}
              job: {image: "n1:5000/db:1.0", command: [busybox, "true"]}
              db: {image: "n1:5000/db:1.0", restart: always, volumes: [rows:/data]}
            volumes: {files: {}, rows: {}}
            END
            printf '# The release.\\nTAG="1.0" # pinned\\nOTHER=1' > .env
            chmod 640 .env
            image db:1.0 1.0; image shop:1.0 1.0; image shop:2.0 2.0
            image shop:3.0 3.0 'echo 3 > /data/schema; echo "error: the migration failed"; exit 1'
            docker compose --progress quiet up -d --wait
            docker compose exec db busybox ash -c 'echo before > /data/row'
            """;

    private static final String UPGRADE = "upgrade shop --yes --stable 0s ";
    private static final String STATE =
            "curl -s 127.0.0.1:8080/version; docker compose exec web busybox cat /data/schema;"
                    + " docker compose exec db busybox cat /data/row; policies";

    @Test
    void aServiceIsUpgradedAndRolledBack(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "", FIRST)) {
            site.sh(PROJECT);
            join(site);
            String files = site.sh("cat compose.yaml .env; stat -c %a .env; ls -A");
            String all = site.sh("containers");
            String database = site.sh("containers db");
            assertThat(site.sh("rota-agent observe --config /etc/rota/agent.yaml --smoke"))
                    .contains("node: container worker", "node,volatile: container job", "node: volume db:/data=#");

            assertThat(site.rota(UPGRADE + "--to 2.0 --image http://n1:5000/shop:9", 4))
                    .contains("no such image or tag");
            site.add("compose", "1.5", "shop:1.5@sha256:" + "0".repeat(64));
            assertThat(site.rota(UPGRADE + "--to 1.5 --on-failure hold", HELD))
                    .contains("cannot pull n1:5000/shop@sha256:000");
            site.sh("rota rollouts abort shop");
            assertThat(site.sh("containers")).isEqualTo(all);

            site.add("compose", "1.7", "shop:3.0");
            assertThat(site.rota(UPGRADE + "--to 1.7", ENDED_BADLY)).contains("whose tag is another version");

            site.add("compose", "3.0", "shop:3.0");
            assertThat(site.rota(UPGRADE + "--to 3.0", ENDED_BADLY)).contains("rolled back");
            assertThat(site.sh("stays; " + STATE)).isEqualTo("1.0\n1\nbefore\nalways no");

            site.add("compose", "2.0", "shop:2.0");
            assertThat(site.rota(UPGRADE + "--to 2.0", DONE)).containsPattern("db:/data.*, web:/data");
            assertThat(site.sh(STATE)).isEqualTo("2.0\n2\nbefore\nalways no");
            assertThat(site.sh("cat compose.yaml .env; stat -c %a .env; ls -A"))
                    .isEqualTo(files.replace("TAG=\"1.0\"", "TAG=\"2.0\""));
            assertThat(site.sh("stays; docker compose exec worker busybox cat /www/version; containers db"))
                    .isEqualTo("2.0\n" + database);

            site.sh("docker compose exec db busybox ash -c 'echo later > /data/row'");
            site.sh("systemctl stop docker-registry; docker image prune --all --force");
            site.sh(
                    "mkdir other; touch other/kept; sed -i.good s,rows:/data,./other:/data, compose.yaml; docker compose up -d db");
            assertThat(site.apply("shop --rollback-of shop --accept-loss", HELD))
                    .contains("which a restore would overwrite");
            assertThat(site.sh("curl -s 127.0.0.1:8080/version"))
                    .as("it is refused before the stop")
                    .isEqualTo("2.0");
            site.sh(
                    "mv compose.yaml.good compose.yaml; docker compose up -d db; rm other/kept other/schema; rmdir other");
            database = site.sh("containers db");
            site.retry("shop", DONE);
            assertThat(site.sh("stays; " + STATE)).isEqualTo("1.0\n1\nbefore\nalways no");
            assertThat(site.sh("cat compose.yaml .env; stat -c %a .env; ls -A")).isEqualTo(files);
            assertThat(site.sh("containers db")).isEqualTo(database);

            site.sh("docker compose stop db");
            site.awaitOn(FIRST, "rota doctor | grep 'db is exited'");
            site.rota("restart shop --mode full-stop --stable 0s --apply --wait", DONE);
            assertThat(site.sh("stays; " + STATE)).isEqualTo("1.0\n1\nbefore\nalways no");

            site.sh("sed -i s/8080:8080/8081:8080/ compose.yaml");
            assertThat(site.rota("plan shop --to 2.0 --again test", REFUSED)).contains("unapplied edits");
        }
    }

    private static void join(ComposeSite site) throws IOException, InterruptedException {
        String join = site.joinCommand("shop");
        assertThat(site.refused(FIRST, join)).contains("--recipe compose", "project/web");
        join += " --recipe compose --parameter compose=project/web --parameter url=http://127.0.0.1:8080/version";
        site.sh("docker tag $registry/db:1.0 watchtower; docker run -d --name updater watchtower");
        assertThat(site.join(FIRST, join))
                .contains("Found compose 1.0 in the Compose service project/web", "updater is another updater");
    }
}
