package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.Scene.DONE;
import static dev.rota.e2e.Scene.HELD;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application behind an nginx of another project. It also has an override file for its worker, and a mount below a home. */
@Tag("web")
class ComposeProxyIT {
    private static final String UPGRADE = "upgrade shop --yes --stable 0s --to ";

    @Test
    void theSiteAnswersAfterAnUpgrade(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "proxy", FIRST)) {
            site.shareImage("bookworm-nextcloud");
            site.sh("until curl -s n1:5000; do sleep 0.2; done; project");
            site.join(FIRST, site.joinCommand("shop") + " --recipe compose.shop --parameter compose=project/web");
            String address = site.sh("address");

            site.sh("image shop:2.0 2.0; image shop:3.0 3.0; arm_image shop:4.0");
            site.add("compose.shop", "2.0", "shop:2.0");
            site.rota(UPGRADE + "2.0", DONE);
            assertThat(site.sh("address")).isNotEqualTo(address);
            assertThat(site.sh("site; docker compose exec -T worker busybox env"))
                    .contains("2.0", "SMTP_HOST=mail");

            // The address changes again, and nginx's file is damaged during the stop.
            site.sh("""
                    docker compose stop web; docker run -d --name older --network edge $registry/shop:1.0
                    docker compose start web; docker kill -s HUP proxy-front-1; sleep 2; docker rm -f older
                    systemd-run --quiet sh -c 'docker wait project-web-1; echo broken >> /srv/proxy/nginx.conf'
                    """);
            site.add("compose.shop", "3.0", "shop:3.0");
            assertThat(site.rota(UPGRADE + "3.0", HELD)).contains("the proxy proxy-front-1", "worked before the stop");
            site.sh("sed -i /^broken/d /srv/proxy/nginx.conf");
            site.retry("shop", DONE);
            assertThat(site.sh("site")).isEqualTo("3.0");

            site.add("compose.shop", "4.0", "shop:4.0");
            String containers = site.sh("containers");
            assertThat(site.refused(FIRST, "rota " + UPGRADE + "4.0")).contains("is built for arm64");
            assertThat(site.sh("containers")).isEqualTo(containers);
        }
    }
}
