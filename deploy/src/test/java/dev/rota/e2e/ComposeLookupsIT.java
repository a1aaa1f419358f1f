package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the host finds a container's files and its address. */
@Tag("web")
class ComposeLookupsIT {
    /** As in ejabberd's images, the home is a volume and has two names. */
    private static final String PROJECT = """
            install -D /bin/busybox tree/bin/busybox; mkdir -p tree/opt/ejabberd/{database,upload}; ln -s /opt tree/home
            push ejabberd:1 tree -c 'VOLUME /opt/ejabberd' -c 'CMD ["/bin/busybox", "sleep", "3600"]' -c 'STOPSIGNAL SIGKILL'
            echo 'services:
              linked: {image: n1:5000/ejabberd:1, volumes: [./linked:/home/ejabberd/database]}
              direct: {image: n1:5000/ejabberd:1, volumes: [./direct:/opt/ejabberd/database], network_mode: host}' > compose.yaml
            docker compose --progress quiet up -d
            """;

    /** From API 1.52, Docker prints this for a missing address. */
    private static final String NEWER_DOCKER = """
            printf '%s\\n' '#!/bin/bash' 'exec /usr/bin/docker "${@//.IPAddress/(or .IPAddress \\"invalid IP\\")}"' |
              install /dev/stdin /usr/local/bin/docker
            docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' project-direct-1
            """;

    @Test
    void linksAreFollowedAndAMissingAddressIsTheHosts(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (ComposeSite site = ComposeSite.unconfigured(directory, "")) {
            String script = Recipes.load(null)
                    .find("ejabberd")
                    .orElseThrow()
                    .execution()
                    .scripts()
                    .get("rota-compose");
            site.share(Files.writeString(directory.resolve("lookup"), Objects.requireNonNull(script)));
            site.sh(PROJECT);

            for (String service : new String[] {"linked", "direct"}) {
                assertThat(site.sh(lookUp(service, "path /{opt,home}/ejabberd/database"))
                                .lines())
                        .containsExactly("/srv/project/" + service, "/srv/project/" + service);
            }
            assertThat(site.refused(FIRST, lookUp("linked", "path /home/ejabberd/upload")))
                    .contains("anonymous volume");

            assertThat(site.sh(NEWER_DOCKER)).isEqualTo("invalid IP");
            assertThat(site.sh(lookUp("direct", "address"))).isEqualTo("127.0.0.1");
        }
    }

    private static String lookUp(String service, String words) {
        return "ROTA_COMPOSE=/shared/lookup ROTA_COMPOSE_PROGRAM=$(compose_program) ROTA_COMPOSE_SERVICE=project/"
                + service + " ROTA_COMPOSE_STATE=/run/" + service + " sh /shared/lookup " + words;
    }
}
