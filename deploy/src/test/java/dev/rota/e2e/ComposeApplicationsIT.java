package dev.rota.e2e;

import static dev.rota.e2e.Scene.DONE;
import static dev.rota.e2e.Scene.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Unavailable;
import dev.rota.demo.standin.CondaEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real applications after some use: with their ordinary mounts they meet no question, and with a misspelt one they are not stopped. */
@Tag("web")
class ComposeApplicationsIT {
    private static final Map<String, String> DATA = new TreeMap<>(Map.of(
            "gitea", "/data",
            "node-red", "/data",
            "prometheus", "/prometheus",
            "radicale", "/var/lib/radicale",
            "redis", "/data",
            "verdaccio", "/verdaccio/storage"));

    @Test
    void onlyAMisspeltMountIsRefused(@TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = ComposeSite.unconfigured(directory, "applications")) {
            shareApplications(site);
            site.sh("for application in $applications; do deploy $application; done; each await_port");
            site.initLocal("none");
            site.sh(
                    "for project in /srv/*/compose.yaml; do mkdir -p /srv/rota/compose.$(basename ${project%/*})/notes; done");
            site.sh("await_use");
            assertAll(DATA.keySet().stream().map(name -> () -> useAndUpgrade(site, name)));
        }
    }

    private static void useAndUpgrade(ComposeSite site, String name) throws IOException, InterruptedException {
        site.sh("use $1; use $1-typo", name);
        String started = "docker inspect -f '{{.State.Running}} {{.State.StartedAt}}' $1-typo-web-1";
        String before = site.sh(started, name);
        assertThat(site.upgrade(name + "-typo", "2.0.0", REFUSED))
                .contains("web would lose " + DATA.get(name) + ", which is in no mount. To move");
        assertThat(site.sh(started, name)).isEqualTo(before);

        assertThat(site.upgrade(name, "2.0.0", DONE)).doesNotContain("outside its mounts");
        assertThat(site.sh("eventually remembers $1; inside $1 printenv RELEASE", name))
                .endsWith("2.0.0");
    }

    private static void shareApplications(ComposeSite site) throws IOException, InterruptedException {
        CondaEnvironment gitea = new CondaEnvironment(site.site(), "gitea", "1.25.5");
        try {
            gitea.prepare();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
        site.share(gitea.prefix().resolve("bin/gitea"));
        site.shareImage("trixie-applications");
        site.shareFromNpm("node-red", "4.1.0");
        site.shareFromNpm("verdaccio", "6.1.6");
    }
}
