package dev.rota.e2e;

import dev.rota.demo.SampleReleases;
import dev.rota.demo.Site;
import dev.rota.demo.mattermost.MattermostReleases;
import dev.rota.demo.nextcloud.NextcloudProduct;
import dev.rota.demo.seafile.SeafileSetup;
import dev.rota.sample.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** An installation that {@link RecipeReturnIT} brings back. Its functions are in {@code lost-host/RECIPE[-compose].sh}. */
enum ReturnScenario {
    APPCIRCLE("appcircle", false, 1, "bookworm-nextcloud"),
    EJABBERD_COMPOSE("ejabberd", true, 1, "bookworm-ejabberd"),
    EJABBERD_COMPOSE_CLUSTER("ejabberd", true, 2, "bookworm-ejabberd"),
    ETCD("etcd", false, 1, "bookworm-quorum"),
    ETCD_CLUSTER("etcd", false, 3, "bookworm-quorum"),
    ETCD_COMPOSE_CLUSTER("etcd", true, 3, "bookworm-quorum"),
    MATTERMOST("mattermost", false, 1, "bookworm-mattermost"),
    MATTERMOST_COMPOSE("mattermost", true, 1, "bookworm-nextcloud"),
    NEXTCLOUD_COMPOSE("nextcloud", true, 1, "bookworm-nextcloud"),
    RABBITMQ_CLUSTER("rabbitmq", false, 3, "bookworm-quorum"),
    RABBITMQ_COMPOSE("rabbitmq", true, 1, "bookworm-quorum"),
    SAMPLE("sample", false, 1, "bookworm-nextcloud"),
    SEAFILE("seafile", false, 1, "bookworm-nextcloud"),
    SEAFILE_COMPOSE("seafile", true, 1, "bookworm-nextcloud");

    final String recipe;
    final boolean compose;
    final int size;

    /** The image of the hosts, or under Compose the one whose programs the containers mount. */
    final String programs;

    ReturnScenario(String recipe, boolean compose, int size, String programs) {
        this.recipe = recipe;
        this.compose = compose;
        this.size = size;
        this.programs = programs;
    }

    String installation() {
        return recipe + (compose ? "-compose" : "");
    }

    List<String> nodes() {
        return IntStream.rangeClosed(1, size).mapToObj(number -> "n" + number).toList();
    }

    /** The release archives that its script expects in {@code /shared}. */
    List<Path> archives(Site site) throws IOException, InterruptedException {
        return switch (this) {
            case MATTERMOST, MATTERMOST_COMPOSE ->
                List.of(MattermostReleases.build(site).get(0).artifact());
            case NEXTCLOUD_COMPOSE -> List.of(new NextcloudProduct(site).archive("25.0.13", "25.0.13", 80000));
            case SAMPLE -> List.of(SampleReleases.build(Release.V1_0, site.repository(), site.directory()));
            case SEAFILE ->
                List.of(new SeafileSetup("seafile-server", List.of("11.0.13"), "ccnet_db")
                        .buildReleases(site)
                        .get(0)
                        .artifact());
            default -> List.of();
        };
    }
}
