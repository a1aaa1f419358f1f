package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.Scene.DONE;
import static dev.rota.e2e.Scene.ENDED_BADLY;
import static dev.rota.e2e.Scene.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application without labels, whose Compose file names the channel {@code 1}. */
@Tag("web")
class ComposeChannelIT {
    private static final String PUBLISH = """
            publish() {
              image app:$1 $1 "${2:-}"; docker pull --quiet $registry/app:$1
              manifest=application/vnd.docker.distribution.manifest.v2+json
              curl -fsS -H "Accept: $manifest" $registry/v2/app/manifests/$1 |
                curl -fsS -X PUT -H "Content-Type: $manifest" --data-binary @- $registry/v2/app/manifests/1
              docker image rm $registry/app:$1
            } > /dev/null
            """;
    private static final String PROJECT = """
            sed -i 's/^review:.*/review: required/' /etc/rota/coordinator.yaml
            echo 'releases: {insecure_registries: ["n1:5000"]}' >> /etc/rota/coordinator.yaml
            systemctl restart rota-coordinator
            image app:1.23.15 1.23.15; image app:2.1.0 2.1.0; publish 1.23.16
            echo 'services: {web: {image: "n1:5000/app:1", ports: ["8080:8080"], volumes: [./data:/data]}}' > compose.yaml
            docker compose --progress quiet up -d
            """;
    private static final String COMMIT = """
            docker commit --change "LABEL org.opencontainers.image.version=$1" $(containers) $registry/app:latest
            sed -i s/app:1/app:latest/ compose.yaml; docker compose --progress quiet up -d
            """;
    private static final String UPGRADE = "upgrade app --yes --stable 0s";
    private static final String STATE = "stays; curl -s 127.0.0.1:8080/version; cat compose.yaml";

    @Test
    void theChannelIsFollowedAndStaysInTheFile(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "", FIRST)) {
            site.sh(PUBLISH + PROJECT);
            site.join(
                    FIRST,
                    site.joinCommand("app") + " --recipe compose.app --parameter compose=project/web"
                            + " --parameter url=http://127.0.0.1:8080/version");
            String before = site.sh(STATE);
            assertThat(site.rota(UPGRADE, REFUSED)).contains("ALREADY_THERE", "1.23.16", "2.1.0");

            site.sh(PUBLISH + "publish 1.23.17 'exit 1'");
            assertThat(site.rota(UPGRADE, ENDED_BADLY)).doesNotContain("review", "channel 1");
            assertThat(site.sh(STATE)).isEqualTo(before);

            assertThat(site.rota("upgrade --all --yes", REFUSED)).contains("ROLLED_BACK_BEFORE");

            for (String rebuild : new String[] {"true", ": again"}) {
                site.sh(PUBLISH + "publish 1.23.17 \"$1\"", rebuild);
                site.rota("upgrade --all --yes --stable 0s", DONE);
                assertThat(site.sh(STATE)).isEqualTo(before.replace("1.23.16", "1.23.17"));
            }
            site.rota(UPGRADE, REFUSED);

            assertThat(site.rota(UPGRADE + " --to 2.1.0", DONE))
                    .containsPattern("app:1 .\\w{12}. -> n1:5000/app:2.1.0")
                    .contains("channel 1");
            assertThat(site.sh(STATE)).contains("app:2.1.0");
            site.apply("app --rollback-of app --accept-loss", DONE);
            assertThat(site.sh(STATE)).isEqualTo(before.replace("1.23.16", "1.23.17"));

            String other = "docker compose --progress quiet --project-name other --file other.yaml ";
            site.sh("echo 'services: {web: {image: \"n1:5000/app:1\"}}' > other.yaml; " + other + "up -d");
            String ofOther = site.sh(other + "ps --quiet");
            for (String release : List.of("1.23.18", "1.23.19")) {
                site.sh(PUBLISH + "publish " + release);
                site.rota(UPGRADE, DONE);
                assertThat(site.sh(STATE)).contains(release, "app:1@sha256:");
            }
            site.rota("rollback app --accept-loss --yes", DONE);
            assertThat(site.sh(STATE)).contains("1.23.18");
            assertThat(site.sh(other + "up -d; " + other + "ps --quiet"))
                    .as("the other project of that tag keeps its release")
                    .isEqualTo(ofOther);
            site.sh(other + "down; sed -i 's/@sha256:[0-9a-f]*//' compose.yaml");

            // Images that the operator has installed, and that no registry has.
            site.sh(COMMIT, "v3.4.5-ls7");
            site.awaitOn(FIRST, "rota nodes | grep ' 3.4.5 '");
            site.sh(COMMIT, "main");
            site.awaitOn(FIRST, "rota nodes | grep ' 0.0.0.0.20'");
        }
    }
}
