package dev.rota.coordinator.artifact.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.artifact.source.MockRegistry.Image;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.port.release.ReleaseSources.Installation;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.port.release.ReleaseSources.Offer;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.service.validation.ReleaseCheck;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a registry with a vendor's untidy history offers. */
class ImageReleasesTest {
    private static final Recipes RECIPES = Recipes.load(null);

    private final MockRegistry registry = new MockRegistry();
    private final List<Release> catalogue = new ArrayList<>();
    private final ReleaseSettings settings = new ReleaseSettings(
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            URI.create("http://" + registry.host() + "/"),
            "",
            List.of(),
            Map.of());
    private final PublishedReleases sources;
    private String product = "compose.app";

    ImageReleasesTest(@TempDir Path directory) throws IOException {
        sources = new PublishedReleases(
                new MemoryArtifacts(),
                directory,
                ReleaseCheck::problem,
                Map.of("HOME", directory.toString()),
                () -> Instant.EPOCH);
    }

    @AfterEach
    void stop() {
        registry.close();
    }

    private Listing list(String tag, Image running, String version) throws IOException {
        ReleaseOrigin origin = ReleaseOrigin.newBuilder()
                .setArchitecture("amd64")
                .setImage(registry.name() + ":" + tag)
                .addImageDigests(running.id())
                .addImageDigests(running.digest())
                .setImagePulled(running.digest())
                .setImageCreated(running.created())
                .build();
        return sources.list(
                settings,
                RECIPES.find(product).orElseThrow(),
                new Installation(origin, Set.of("amd64"), Version.tryParse(version), catalogue));
    }

    /** The releases from the running one on that {@code latest} and policies choose from. */
    private List<String> candidates(String tag, Image running, String version) throws IOException {
        Listing listing = list(tag, running, version);
        assertThat(listing.doubt()).isEmpty();
        return listing.offers().stream()
                .filter(o -> o.isCandidate() && o.version().compareTo(Version.parse(version)) >= 0)
                .map(o -> o.version().text())
                .toList();
    }

    private static Offer offer(Listing listing, String version) {
        return listing.offers().stream()
                .filter(o -> o.version().text().equals(version))
                .findFirst()
                .orElseThrow();
    }

    /** Adds a release to the catalogue, and returns its tag and digest. */
    private String fetch(Listing listing, String version) throws IOException {
        var stored = offer(listing, version).artifact().store();
        catalogue.add(new Release(
                product,
                Version.parse(version),
                stored.artifact(),
                Optional.empty(),
                "",
                Optional.empty(),
                Instant.EPOCH,
                ""));
        return stored.verification().replaceAll(".*/app:|;.*", "");
    }

    @Test
    void aChannelOffersItsOwnImageAndOtherTagsOnlyOnRequest() throws IOException {
        registry.push("1.23.15", "2025-09-30");
        Image running = registry.push("1 1.23.16", "2025-12-20");
        Image two = registry.push("2 2.1.0 latest", "2026-02-01");
        assertThat(candidates("1", running, "1.23.16")).containsExactly("1.23.16");
        assertThat(list("1", running, "1.23.16").source()).contains("2.1.0");

        Image next = registry.push("1 1.23.17", "2026-03-01");
        registry.fail("1.23.18", 404);
        assertThat(candidates("1", running, "1.23.16")).containsExactly("1.23.16", "1.23.17");
        Listing listing = list("1", running, "1.23.16");
        assertThat(fetch(listing, "1.23.17")).isEqualTo("1@" + next.digest());
        assertThat(fetch(listing, "2.1.0")).isEqualTo("2.1.0@" + two.digest());
        assertThat(fetch(listing, "1.23.16")).isEqualTo("1@" + running.digest());
    }

    @Test
    void anUnchangedChannelCostsOneTokenAndNoPull() throws IOException {
        Image running = registry.push("latest 1.0.0", "2026-01-01");
        assertThat(candidates("latest", running, "1.0.0")).containsExactly("1.0.0");
        assertThat(registry.requests())
                .containsExactly(
                        "GET /v2/app/tags/list",
                        "GET /token",
                        "GET /v2/app/tags/list",
                        "HEAD /v2/app/manifests/latest");
    }

    @Test
    void aNewIndexWithTheSameImageIsNoUpdate() throws IOException {
        Image running = registry.push("latest", "2026-01-01", "version=1.0.0");
        registry.index("latest", running);
        assertThat(candidates("latest", running, "1.0.0")).containsExactly("1.0.0");
    }

    @Test
    void aLabelGivesTheVersionUnlessItIsInherited() throws IOException {
        Image running = registry.push("release", "2026-01-01");
        registry.push("5.14", "2021-05-01");
        registry.push("release", "2026-02-01", "version=4.0.16.2944-ls300", "ref.name=ubuntu");
        assertThat(candidates("release", running, "4.0.15.2941")).endsWith("4.0.16.2944");
        assertThat(list("release", running, "4.0.15.2941").source()).doesNotContain("5.14");
        registry.push("release v4.1.0", "2026-03-01", "version=24.04", "ref.name=ubuntu");
        assertThat(candidates("release", running, "4.0.15.2941")).endsWith("4.1.0");
    }

    @Test
    void aChannelThatMovedBackIsNotFollowed() throws IOException {
        Image earlier = registry.push("1.16.1", "2026-01-01");
        Image running = registry.push("latest 1.16.1", "2026-01-10");
        registry.push("latest 1.15.11", "2026-01-30");
        assertThat(candidates("latest", running, "1.16.1")).containsExactly("1.16.1");
        registry.index("latest 1.16.1", earlier);
        assertThat(candidates("latest", running, "1.16.1")).containsExactly("1.16.1");
        registry.push("latest 20.04.1", "2021-01-01");
        assertThat(candidates("latest", running, "1.16.1")).containsExactly("1.16.1");
    }

    @Test
    void eachRebuildGetsAHigherVersionAndKeepsIt() throws IOException {
        Image running = registry.push("v2", "2026-01-01", "version=v2.0.1");
        Image rebuilt = registry.push("v2", "2026-01-04", "version=v2.0.1");
        assertThat(fetch(list("v2", running, "2.0.1"), "2.0.1.0.20260104")).isEqualTo("v2@" + rebuilt.digest());
        assertThat(candidates("v2", running, "2.0.1")).containsExactly("2.0.1", "2.0.1.0.20260104");

        registry.push("v2", "2026-01-04", "version=v2.0.1");
        assertThat(candidates("v2", running, "2.0.1")).containsExactly("2.0.1", "2.0.1.0.20260104.1");
        assertThat(candidates("v2", rebuilt, "2.0.1.0.20260104")).endsWith("2.0.1.0.20260104.1");

        registry.push("v2", "2026-02-01", "version=v2.0.2");
        var unused = fetch(list("v2", rebuilt, "2.0.1.0.20260104"), "2.0.2");
        registry.push("v2", "2026-02-02", "version=v2.0.2");
        assertThat(candidates("v2", rebuilt, "2.0.1.0.20260104")).endsWith("2.0.2.0.20260202");

        catalogue.replaceAll(r -> r.withdrawn(new Release.Withdrawal("it loses data", "ann", Instant.EPOCH)));
        assertThat(candidates("v2", rebuilt, "2.0.1.0.20260104")).endsWith("2.0.2");
    }

    @Test
    void anImageWithoutAnyVersionIsNamedByItsDate() throws IOException {
        Image running = registry.push("main", "2026-01-01");
        registry.push("main", "2026-01-04", "version=main");
        assertThat(candidates("main", running, "0.0.0.0.20260101")).endsWith("0.0.0.0.20260104");
        registry.push("main", "1970-01-01");
        assertThat(candidates("main", running, "0.0.0.0.20260101")).endsWith("0.0.0.0.20260101.1");
    }

    @Test
    void aProductThatReportsItsVersionGetsNoInventedOne() throws IOException {
        product = "mattermost";
        Image running = registry.push("stable-apache 30.0.4-apache", "2026-01-01");
        registry.push("stable-apache 30.0.4-apache", "2026-01-08");
        assertThat(candidates("stable-apache", running, "30.0.4")).containsExactly("30.0.4");

        Image step = registry.push("31.0.9-apache", "2026-06-01");
        registry.push("stable-apache 32.0.1-apache", "2026-06-01", "version=8.3.1");
        registry.push("apache 33.0.1-apache", "2026-06-01");
        assertThat(candidates("stable-apache", running, "30.0.4")).containsExactly("30.0.4", "32.0.1");
        assertThat(fetch(list("stable-apache", running, "30.0.4"), "31.0.9"))
                .isEqualTo("31.0.9-apache@" + step.digest());

        registry.push("stable-apache", "2026-07-01");
        assertThat(list("stable-apache", running, "30.0.4").doubt()).isPresent();
    }

    @Test
    void aHighTagWithAnOldImageIsOnlyOfferedOnRequest() throws IOException {
        Image running = registry.push("5.1.2", "2026-01-01");
        registry.push("20.04.1", "2021-11-01");
        registry.push("5.14", "2021-05-01");
        registry.push("5.1.3", "2026-02-01");
        registry.push("5.2.0", "1970-01-01");
        registry.push("5.15.0", "2025-12-01");
        registry.fail("6.0.0", 404);
        assertThat(candidates("5.1.2", running, "5.1.2")).containsExactly("5.1.2", "5.1.3", "5.2.0", "5.15.0");
        assertThat(offer(list("5.1.2", running, "5.1.2"), "20.04.1").onRequest())
                .isTrue();
    }

    private List<String> notes(Image running, String from, String to, List<String> missing) throws IOException {
        return offer(list("latest", running, from), to).artifact().notes(Version.parse(from), missing::add).stream()
                .map(NoteRef::path)
                .toList();
    }

    @Test
    void notesComeFromTheRepositoryThatTheImageNames() throws IOException {
        Image running = registry.push("latest", "2026-01-01");
        registry.push("latest", "2026-02-01", "version=2.2.0", "source=https://github.com/team/app.git");
        List<String> missing = new ArrayList<>();
        assertThat(notes(running, "2.0.1", "2.2.0", missing)).isEmpty();
        assertThat(missing).hasSize(1);

        registry.serve(
                "/repos/team/app/releases",
                Stream.of(
                                "v2.3.0",
                                "version/2.2.0",
                                "v2.2.0-rc1",
                                "chart-2.1.5",
                                "app@2.1.1",
                                "2.1.0.77-ls3",
                                "2.0.1.70-ls2",
                                "v2.0.0")
                        .map(tag -> Map.of("tag_name", tag, "body", "Notes of " + tag, "assets", List.of()))
                        .toList());
        assertThat(notes(running, "2.0.1", "2.2.0", missing))
                .containsExactly("github/2.1.0.md", "github/2.1.1.md", "github/2.2.0.md");
        assertThat(notes(running, "0.0.0.0.20260101", "2.2.0", missing)).containsExactly("github/2.2.0.md");
        assertThat(notes(running, "2.2.0", "2.2.0.0.20260201", missing)).isEmpty();
        assertThat(missing).hasSize(1);
    }

    @Test
    void aFailedRequestLeavesTheLatestReleaseUnknown() throws IOException {
        Image running = registry.push("latest 1.0.0", "2026-01-01");
        Image next = registry.push("2.0.0", "2026-02-01");
        registry.fail("latest", 429);
        assertThat(list("latest", running, "1.0.0").doubt()).isPresent();
        assertThat(fetch(list("latest", running, "1.0.0"), "2.0.0")).isEqualTo("2.0.0@" + next.digest());
        registry.fail("2.0.0", 429);
        assertThat(list("1.0.0", running, "1.0.0").doubt()).isPresent();
    }
}
