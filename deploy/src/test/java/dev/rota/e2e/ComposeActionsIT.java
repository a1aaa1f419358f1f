package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.HELD;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The typed actions in an operator's recipe: an image archive, commands in containers, time-outs, a killed agent and a reboot. */
@Tag("engine")
class ComposeActionsIT {
    /** The migration logs its start and its end, and waits for the file {@code go} between them. */
    private static final String RECIPE = """
            format: 1
            recipe: shop
            clustered: false
            version: {detect: {http: {get: "http://container:8080/version"}, capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            parameters: {compose: {default: "", about: The service.}}
            compose: {images: /shop$}
            health: [{run: [busybox, "true"], in: container, as: "1000"}]
            installed: "${state.dir}"
            phases:
              stage: {do: [{fetch: artifact}, {compose: {do: stage}}]}
              check:
                do:
                  - compose: {do: check}
                  - {run: [busybox, cat, version], in: staged, dir: /www, expect: ["^${release.version}$"]}
                  - {run: [busybox, ash, -c, '[ -e /data/quick ] || busybox sleep "$PAUSE"'], env: {PAUSE: "12345"}, in: container, within: 5s}
              stop: {do: [{compose: {do: stop}, until: [{compose: stopped}], every: 500ms}]}
              install: {do: [{compose: {do: install}}]}
              migrate:
                do:
                  - run: [busybox, ash, -c, 'echo begin >> /data/log; until [ -e /data/go ]; do busybox sleep 0.2; done; echo end >> /data/log']
                    in: one-off
                    within: 25s
              start: {do: [{compose: {do: start}, until: [{version: "${release.version}"}], every: 500ms}, {compose: {do: unfence}}]}
            """;

    private static final String PROJECT = """
            image shop:1.0 1.0; image shop:2.0 2.0
            mkdir data
            echo 'services: {web: {image: n1:5000/shop:latest, restart: always, volumes: [./data:/data]}}' > compose.yaml
            for version in 2.0 1.0; do
              docker pull --quiet $registry/shop:$version
              docker tag $registry/shop:$version $registry/shop:latest
              [ $version = 1.0 ] || docker save -o /srv/shop.tar $registry/shop:latest
            done
            docker image rm $registry/shop:{1.0,2.0}
            systemctl stop docker-registry
            docker compose --progress quiet up -d
            echo 'recipes: /etc/rota/recipes' >> /etc/rota/coordinator.yaml
            systemctl restart rota-coordinator
            """;

    private static final String TASK = "docker ps --quiet --filter name=task";

    @Test
    void aMigrationNeverRunsUnseenOrTwiceAtOnce(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "", FIRST)) {
            site.hosts().write(FIRST, "/etc/rota/recipes/shop.yaml", RECIPE);
            site.sh("chmod -R a+rX /etc/rota/recipes\n" + PROJECT);
            site.join(FIRST, site.joinCommand("shop") + " --recipes /etc/rota/recipes");
            site.rota("releases add shop 2.0 --file /srv/shop.tar", DONE);
            site.rota("releases review shop 2.0 --accept", DONE);

            assertThat(site.apply("shop --to 2.0", HELD)).contains("timed out");
            site.awaitOn(FIRST, "! pgrep -f 'sleep 1234[5]'");
            assertThat(site.sh("stays; docker compose exec web busybox cat /www/version"))
                    .isEqualTo("1.0");

            site.sh("touch data/quick");
            assertThat(site.retry("shop", HELD)).contains("migrate", "timed out");
            site.awaitOn(FIRST, "[ -z \"$(" + TASK + ")\" ]");

            site.hosts().reboot(FIRST);
            site.awaitOn(FIRST, "rota nodes -o json | grep -q '\"connected\": true'");
            assertThat(site.sh("docker ps --quiet")).isEmpty();

            site.rota("rollouts retry shop", DONE);
            site.awaitOn(FIRST, "[ $(wc -l < data/log) = 2 ]");
            site.sh("systemctl kill --signal KILL --kill-whom all rota-agent");
            site.rota("rollouts watch shop", HELD);
            String orphan = site.sh(TASK);
            assertThat(orphan).isNotEmpty();
            site.rota("rollouts retry shop", DONE);
            site.awaitOn(FIRST, "rota logs shop | grep -q 'waiting for rota-project-web-task'");
            assertThat(site.sh(TASK)).isEqualTo(orphan);
            site.sh("touch data/go");
            site.rota("rollouts watch shop", DONE);

            assertThat(site.sh("xargs < data/log")).isEqualTo("begin begin end begin end");
            assertThat(site.sh("stays; policies; docker compose exec web busybox cat /www/version"))
                    .isEqualTo("always\n2.0");
        }
    }
}
