package dev.rota.e2e;

import static dev.rota.e2e.LostHostGuide.SERVER;
import static dev.rota.e2e.LostHostGuide.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Ports;
import dev.rota.demo.Processes;
import dev.rota.demo.Site;
import dev.rota.demo.SystemdHosts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of a recipe with a backup: by the guide alone, a node comes back on an empty host as it was, and can be backed up again. */
@Tag("web")
class RecipeReturnIT {
    private static final String CLUSTER = "app";

    @ParameterizedTest(name = "{0}")
    @EnumSource
    void aLostNodeComesBack(ReturnScenario scenario, @TempDir Path directory) throws IOException, InterruptedException {
        Site site = new Site(InstalledHost.REPOSITORY, directory, scenario.size, new Ports(), new Processes(directory));
        List<String> all =
                Stream.concat(scenario.nodes().stream(), Stream.of(STORE)).toList();
        try (SystemdHosts hosts = new SystemdHosts(site, all)) {
            LostHostGuide guide = install(scenario, site, hosts, all);
            String before = guide.sh("state");

            guide.lose(SERVER);
            guide.sh("empty_host");
            if (scenario.size > 1) {
                guide.on("n2", "write_later");
            }
            guide.restored(SERVER);

            assertThat(guide.sh("state")).isNotEmpty().isEqualTo(before);
            guide.sh("verify");
            assertThat(guide.on(STORE, "rota backup " + CLUSTER + " --yes")).doesNotContain("not copied");
        }
    }

    private static LostHostGuide install(ReturnScenario scenario, Site site, SystemdHosts hosts, List<String> all)
            throws IOException, InterruptedException {
        LostHostGuide guide = LostHostGuide.boot(
                site,
                hosts,
                scenario.compose ? "trixie-docker" : scenario.programs,
                false,
                "lost-host/common.sh",
                "lost-host/" + scenario.installation() + ".sh");
        guide = new LostHostGuide(
                site, hosts, guide.prelude() + "nodes='" + String.join(" ", scenario.nodes()) + "'; ");
        for (Path archive : scenario.archives(site)) {
            RotaPackages.share(hosts, archive);
        }
        for (String host : all) {
            guide.on(host, "empty_host");
        }
        if (scenario.compose) {
            ComposeSite.shareImage(hosts, scenario.programs);
            guide.on(STORE, "systemctl start docker-registry; publish");
        }
        guide.on(STORE, "rota-coordinator init");
        for (String node : scenario.nodes()) {
            guide.on(node, "set_up_node; write_secrets");
        }
        guide.sh("write_data");
        for (String node : scenario.nodes()) {
            guide.on(
                    node,
                    guide.on(STORE, "rota tokens create --cluster " + CLUSTER + " 2>/dev/null")
                            + " \"${join_options[@]}\"");
            guide.awaitNode(STORE, node);
        }
        guide.on(STORE, "echo 'clusters: {" + CLUSTER + ": {defaults: {stable: 0s}}}' >> /etc/rota/coordinator.yaml");
        guide.setUpCopies(STORE, CLUSTER, false);
        return guide;
    }
}
