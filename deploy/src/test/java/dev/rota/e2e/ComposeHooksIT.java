package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.StandinScene.DONE;
import static dev.rota.e2e.StandinScene.ENDED_BADLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What only Compose does when it starts and stops a container: secrets and configs that are not files, and hooks. */
@Tag("web")
class ComposeHooksIT {

    /** The application and its job exit without their secret. Release 3.0 keeps running, but its hooks fail. */
    private static final String PROJECT = """
            cat > compose.yaml <<'END'
            services:
              web:
                image: n1:5000/shop:${TAG}
                restart: always
                volumes: [files:/data]
                secrets: [key]
                configs: [motto]
                depends_on: {db: {condition: service_started}, job: {condition: service_completed_successfully}}
              job: {image: "n1:5000/shop:${TAG}", command: [busybox, test, -s, /run/secrets/key], secrets: [key]}
              db: {image: "n1:5000/db:1.0", restart: always, volumes: [rows:/data], secrets: [key]}
            secrets: {key: {environment: KEY}}
            configs: {motto: {content: inline}}
            volumes: {files: {}, rows: {}}
            END
            printf 'TAG=1.0\\nKEY=sesame\\n' > .env
            needs='[ -s /run/secrets/key ] && [ -s /motto ] || exit 1'
            image db:1.0 1.0; image shop:1.0 1.0 "$needs"; image shop:2.0 2.0 "$needs"; image shop:3.0 3.0 "$needs"
            """;

    /** Each hook logs its name and its image's version, in a directory that is not restored. */
    private static final String HOOKS = """
            cat > compose.override.yaml <<'END'
            services:
              web:
                volumes: [./log:/log]
                pre_start: [{command: [busybox, ash, /log/hook, pre_start]}, {image: "n1:5000/tool:9.0", command: [busybox, ash, /log/hook, tool]}]
                post_start: [{command: [busybox, ash, /log/hook, post_start]}]
                pre_stop: [{command: [busybox, ash, /log/hook, pre_stop]}]
              db:
                volumes: [./log:/log]
                post_start: [{command: [busybox, ash, /log/hook, db_start]}]
                pre_stop: [{command: [busybox, ash, /log/hook, db_stop]}]
              sidecar:
                image: n1:5000/shop:${TAG}
                restart: always
                init: true
                command: [busybox, tail, -f, /run/secrets/key]
                network_mode: service:web
                secrets: [key]
            END
            mkdir log
            echo 'read -r v < /www/version; echo $1:$v >> /log/calls; [ $v != 3.0 ] || [ $1 = pre_start ]' > log/hook
            image tool:9.0 9.0
            """;

    private static final String STATE =
            "policies; docker compose exec web busybox cat /www/version /run/secrets/key /motto";
    private static final String CALLS = "xargs < log/calls; : > log/calls";

    @Test
    void currentComposeKeepsSecretsAndRunsHooks(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "", FIRST)) {
            site.useCurrentDocker(List.of(FIRST));
            site.sh(PROJECT + HOOKS);
            startAndJoin(site, " --parameter skip=/log");
            site.sh("docker image rm $registry/tool:9.0; " + CALLS);

            site.add("compose", "2.0", "shop:2.0");
            site.upgrade("shop", "2.0", DONE);
            assertThat(site.sh(CALLS))
                    .isEqualTo("pre_stop:1.0 db_stop:1.0 db_start:1.0 pre_start:2.0 tool:9.0 post_start:2.0");
            assertThat(site.sh("stays; " + STATE).lines()).containsExactly("always no", "2.0", "sesameinline");

            site.add("compose", "3.0", "shop:3.0");
            site.upgrade("shop", "3.0", ENDED_BADLY);
            assertThat(site.sh(CALLS))
                    .endsWith(
                            "post_start:3.0 pre_stop:3.0 db_stop:1.0 db_start:1.0 pre_start:2.0 tool:9.0 post_start:2.0");
            assertThat(site.sh("stays; " + STATE).lines()).containsExactly("always no", "2.0", "sesameinline");
        }
    }

    @Test
    void debiansComposeKeepsSecrets(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "", FIRST)) {
            site.sh(PROJECT);
            startAndJoin(site, "");

            site.add("compose", "2.0", "shop:2.0");
            site.upgrade("shop", "2.0", DONE);
            assertThat(site.sh(STATE).lines()).containsExactly("always no", "2.0", "sesameinline");
        }
    }

    private static void startAndJoin(ComposeSite site, String options) throws IOException, InterruptedException {
        site.sh("docker compose --progress quiet up -d");
        site.join(FIRST, site.joinCommand("shop") + " --recipe compose --parameter compose=project/web" + options);
    }
}
