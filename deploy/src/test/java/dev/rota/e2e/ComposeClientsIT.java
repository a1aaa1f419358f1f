package dev.rota.e2e;

import static dev.rota.e2e.ComposeSite.FIRST;
import static dev.rota.e2e.Scene.DONE;
import static dev.rota.e2e.Scene.ENDED_BADLY;
import static dev.rota.e2e.Scene.HELD;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases that fail under writing clients, on real Docker and with the default failure policy. The parameter url leads through a proxy. */
class ComposeClientsIT {
    private static final String UPGRADE = "upgrade shop --yes --to ";
    private static final String PASSWORD = "Zq81xTr0pLm4";

    /** Takes orders, but fails the check of url until it gets a file. */
    private static final String UNREADY = """
            until [ -e /data/ready ]; do [ ! -e /data/crash ] || exit 1; busybox sleep 0.2; done
            ready; busybox sleep 1000000 & wait""";

    @Test
    @Tag("soak")
    void noAcknowledgedWriteIsLost(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = shop(directory, "")) {
            site.sh("image shop:2.0 2.0 'echo \"error: $DATABASE_URL\"; exit 1'");
            site.add("compose.shop", "2.0", "shop:2.0");
            assertThat(site.rota(UPGRADE + "2.0 --stable 0s", ENDED_BADLY))
                    .contains("rolled back", "postgres://app:***@db")
                    .doesNotContain(PASSWORD, "clients reach", "lost what");
            assertThat(site.sh("rota logs shop-1")).contains("postgres://app:").doesNotContain(PASSWORD);
            assertThat(site.sh("all_ways_work; lost; barriers")).isEmpty();

            release(site, "3.0", "busybox sleep 3; exit 1");
            assertThat(site.rota(UPGRADE + "3.0 --stable 0s", ENDED_BADLY)).contains("rolled back");
            assertThat(site.sh("all_ways_work; lost; barriers")).isEmpty();

            release(site, "4.0", "ready; echo 4.0 >> /data/orders; busybox sleep 25; exit 1");
            assertThat(site.rota(UPGRADE + "4.0", HELD)).contains("clients may have written to 4.0");
            assertThat(site.sh("lost; barriers")).isEmpty();
            assertThat(site.sh("sed 1,/^4.0/d data/orders | cut -d - -f 1 | sort -u | xargs"))
                    .isEqualTo("direct loopback proxy routed six");
        }
    }

    @Test
    @Tag("engine")
    void aClosedReleaseIsOpenedWhateverInterruptsItsStart(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (ComposeSite site =
                shop(directory, " --parameter 'migrate=busybox wget -T 3 -O /data/migrated db:8080/version'")) {
            release(site, "2.0", UNREADY);
            begin(site, "2.0");
            site.sh("systemctl kill --signal KILL --kill-whom main rota-agent");
            assertThat(site.sh("""
                    docker run -d --name later --network edge -p 8002:8080 $registry/postgres:15 > /dev/null
                    curl -s -m 5 --retry 5 --retry-all-errors 127.0.0.1:8002/version
                    curl -s -m 1 127.0.0.1:8080/cgi-bin/order || barriers
                    docker compose --progress quiet run --rm --no-deps web busybox wget -T 3 -qO- db:8080/version
                    cat data/migrated; docker rm -f later
                    """)).isEqualTo("15\nrota-project-web\n15\n15\nlater");
            site.sh("touch data/crash");
            assertThat(site.rota("rollouts watch shop", ENDED_BADLY)).contains("rolled back");
            assertThat(site.sh("all_ways_work; lost; barriers")).isEmpty();

            release(site, "3.0", UNREADY);
            begin(site, "3.0");
            site.sh("rota rollouts abort shop --force --reason test; touch data/ready");
            site.awaitOn(FIRST, "{ rota doctor shop || true; } | grep -e --fix");
            assertThat(site.sh("barriers")).isEqualTo("rota-project-web");
            site.sh("rota doctor shop --fix");
            assertThat(site.sh("all_ways_work; lost; barriers")).isEmpty();
        }
    }

    @Test
    @Tag("engine")
    void withoutProofAFailedStartIsHeld(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = shop(directory, "")) {
            release(site, "2.0", UNREADY);
            begin(site, "2.0");
            site.sh("nft flush ruleset bridge; all_ways_work; touch data/crash");
            assertThat(site.rota("rollouts watch shop", HELD)).contains("clients may have written to 2.0");
            assertThat(site.sh("lost")).isEmpty();

            site.sh("rm data/crash; touch data/ready");
            site.retry("shop", DONE);
            assertThat(site.sh("all_ways_work; lost; barriers; rm data/ready")).isEmpty();

            release(site, "3.0", UNREADY);
            begin(site, "3.0");
            site.hosts().crash(FIRST);
            site.hosts().boot(FIRST);
            site.awaitOn(FIRST, "rota why shop | grep 'clients may have written to 3.0'");
            site.sh("touch data/ready; start_clients");
            site.retry("shop", DONE);
            assertThat(site.sh("all_ways_work; barriers")).isEmpty();
        }
    }

    @Test
    @Tag("engine")
    void aReleaseThatOnlyAnswersErrorsIsRolledBackEarly(@TempDir Path directory)
            throws IOException, InterruptedException {
        try (ComposeSite site = shop(directory, "")) {
            release(site, "2.0", "busybox sleep 1000000 & wait");
            assertThat(site.rota(UPGRADE + "2.0 --stable 0s", ENDED_BADLY))
                    .contains("answers 404", "shown no progress", "rolled back");
            assertThat(site.sh("all_ways_work; lost; barriers")).isEmpty();
        }
    }

    private static ComposeSite shop(Path directory, String options) throws IOException, InterruptedException {
        ComposeSite site = new ComposeSite(directory, "trixie-docker", "clients", FIRST);
        site.sh("until curl -s n1:5000; do sleep 0.2; done; project");
        site.join(
                FIRST,
                site.joinCommand("shop")
                        + " --recipe compose.shop --parameter compose=project/web --parameter url=$proxy/version"
                        + options);
        site.sh("start_clients; all_ways_work");
        return site;
    }

    private static void release(ComposeSite site, String version, String command)
            throws IOException, InterruptedException {
        site.sh("release \"$1\" \"$2\"", version, command);
        site.add("compose.shop", version, "shop:" + version);
    }

    /** Returns while the step start waits for the release. */
    private static void begin(ComposeSite site, String version) throws IOException, InterruptedException {
        site.sh("rota apply $(rota plan shop --stable 0s --to $1 | awk 'NR == 1 { print $2 }')", version);
        site.awaitOn(FIRST, "find /var/lib/rota-agent -name unverified | grep .");
    }
}
