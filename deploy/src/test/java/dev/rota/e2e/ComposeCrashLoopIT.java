package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release without a health check that exits soon after its start, on real Docker. */
@Tag("engine")
class ComposeCrashLoopIT {
    @Test
    void theRestartPolicyReturnsOnlyAfterTheGate(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "", ComposeSite.FIRST)) {
            site.sh("""
                    cat > compose.yaml <<'END'
                    services:
                      web:
                        image: n1:5000/shop:1.0
                        restart: always
                        volumes: [files:/data]
                    volumes: {files: {}}
                    END
                    image shop:1.0 1.0
                    image shop:3.0 3.0 'busybox httpd -p 8080; busybox sleep 10; echo "out of luck"; exit 1'
                    docker compose --progress quiet up -d --wait
                    """);
            site.join(
                    ComposeSite.FIRST, site.joinCommand("shop") + " --recipe compose --parameter compose=project/web");
            site.add("compose", "3.0", "shop:3.0");
            assertThat(site.rota(
                            "upgrade shop --yes --to 3.0 --stable 15s --on-failure rollback-node", Scene.ENDED_BADLY))
                    .contains("has exited", "rolled back");
            assertThat(site.sh("policies")).isEqualTo("always");

            site.sh("rota apply $(rota restart shop --mode full-stop --stable 10m | awk 'NR == 1 { print $2 }')");
            site.awaitOn(ComposeSite.FIRST, "rota why shop | grep 'keep passing'");
            site.sh("docker compose exec web busybox ash -c 'echo last words > /proc/1/fd/1'; docker compose kill");
            assertThat(site.rota("rollouts watch shop", Scene.HELD)).contains("NODE_UNHEALTHY", "log: last words");
            site.sh("rota rollouts abort shop; docker compose start");
            assertThat(site.sh("policies")).isEqualTo("no");
            assertThat(site.sh("rota doctor shop || true")).contains("--fix");
            site.sh("rota doctor shop --fix");
            site.awaitOn(ComposeSite.FIRST, "policies | grep -x always");
        }
    }
}
