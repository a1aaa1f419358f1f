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

/** A catalogue that also has the images of another application, whose name ends in the same way. */
@Tag("engine")
class ComposeImagesIT {
    private static final String PROJECT = """
            sed -i '/^review:/d' /etc/rota/coordinator.yaml; systemctl restart rota-coordinator
            image vault/server:1.0 1.0; image moved/server:5.0 5.0 'exit 1'; image moved/server:6.0 6.0
            for version in 1.0 2.0 3.0 4.0; do image other/server:$version 9.0; done
            for version in 3.0 4.0; do
              docker pull --quiet $registry/other/server:$version
              docker save -o /srv/$version.tar $registry/other/server:$version
              docker image rm $registry/other/server:$version
            done
            gzip /srv/4.0.tar
            echo 'services: {web: {image: "n1:5000/vault/server:${TAG}", ports: ["8080:8080"], volumes: [./data:/data]}}' > compose.yaml
            echo TAG=1.0 > .env
            docker compose --progress quiet up -d
            """;
    private static final String UPGRADE = "upgrade vault --yes --stable 0s --to ";
    private static final String STATE = "stays; curl -s 127.0.0.1:8080/version; cat compose.yaml .env";

    @Test
    void onlyANamedRepositoryReplacesTheRunningOne(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "", FIRST)) {
            site.sh(PROJECT);
            site.join(
                    FIRST,
                    site.joinCommand("vault") + " --recipe compose --parameter compose=project/web"
                            + " --parameter url=http://127.0.0.1:8080/version");
            String before = site.sh(STATE);
            site.sh("for v in 1.0 2.0; do rota releases add compose $v --image http://$registry/other/server:$v; done");
            site.sh("for v in 3.0 4.0; do rota releases add compose $v --file /srv/$v.tar*; done");

            assertThat(site.rota(UPGRADE + "2.0", REFUSED))
                    .contains("OTHER_IMAGE", "other/server:2.0", "vault/server:1.0");
            assertThat(site.rota("plan vault --to 3.0", REFUSED)).contains("OTHER_IMAGE", "other/server:3.0");
            site.rota("plan vault --to 3.0 --dry-run --image n1:5000/other/server", DONE);
            // Only the node reads a compressed archive.
            assertThat(site.rota(UPGRADE + "4.0", ENDED_BADLY)).contains("other/server:4.0", "vault/server:1.0");

            site.rota(UPGRADE + "5.0 --image http://n1:5000/moved/server:5.0", ENDED_BADLY);
            assertThat(site.sh(STATE)).isEqualTo(before);

            site.rota(UPGRADE + "6.0 --image http://n1:5000/moved/server:6.0", DONE);
            assertThat(site.sh(STATE))
                    .isEqualTo(before.replace("vault", "moved").replace("1.0", "6.0"));
            site.apply("vault --rollback-of vault --accept-loss", DONE);
            assertThat(site.sh(STATE)).isEqualTo(before);
            assertThat(site.sh("docker image ls")).doesNotContain("other/server");
        }
    }
}
