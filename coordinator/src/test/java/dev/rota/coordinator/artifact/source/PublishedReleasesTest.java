package dev.rota.coordinator.artifact.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.fixture.Recordings;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.coordinator.port.release.ReleaseSources;
import dev.rota.coordinator.port.release.ReleaseSources.Listing;
import dev.rota.coordinator.port.release.ReleaseSources.Offer;
import dev.rota.coordinator.port.release.ReleaseSources.Stored;
import dev.rota.coordinator.port.release.ReleaseSources.VerificationException;
import dev.rota.coordinator.runtime.MemoryArtifacts;
import dev.rota.coordinator.service.validation.ReleaseCheck;
import dev.rota.wire.agent.v1.ReleaseOrigin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of source, on loopback. GnuPG made the signatures; {@code keys.asc} has the keys vendor, revoked and expired. */
class PublishedReleasesTest {
    private static final Path SIGNED = Path.of("src/test/resources/signatures").toAbsolutePath();
    private static final String SUM = Digest.sha256("release\n");
    private static final String KEYS = "keys: {shop: " + SIGNED.resolve("keys.asc") + "}";
    private static final String RELEASES = "/repos/team/shop/releases?per_page=100";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String host = "127.0.0.1:" + server.getAddress().getPort();
    private final Map<String, HttpHandler> routes = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final MemoryArtifacts store = new MemoryArtifacts();
    private final Path directory;
    private final PublishedReleases sources;
    private final Recipe recipe;
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    PublishedReleasesTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        sources = new PublishedReleases(
                store,
                directory.resolve("scratch"),
                ReleaseCheck::problem,
                Map.of("HOME", directory.toString()),
                () -> now);
        write("recipes/shop.yaml", """
                format: 1
                recipe: shop
                clustered: false
                version: {detect: {run: [shop], capture: '(?<version>.+)'}}
                path: {rule: direct}
                installed: /opt/shop
                health: [{run: ["true"]}]
                releases:
                  sources: [{github: team/shop, file: "shop-{version}-{arch}.bin", checksum: SHA256SUMS, signature: "{file}.asc"}]
                  notes: ["http://%s/docs/{major}.{minor}/upgrade.md"]
                phases:
                  stop: {do: [{run: ["true"]}]}
                  install: {do: [{run: ["true"]}]}
                  start: {do: [{run: ["true"]}]}
                """.formatted(host));
        recipe = Recipes.load(directory.resolve("recipes")).find("shop").orElseThrow();
        Path mirror = Files.createDirectories(directory.resolve("mirror/shop"));
        try (Stream<Path> files = Files.list(SIGNED)) {
            for (Path file : files.toList()) {
                Files.copy(file, mirror.resolve(file.getFileName()));
            }
        }
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            Path file = directory.resolve(exchange.getRequestURI().getPath().substring(1));
            routes.getOrDefault(
                            exchange.getRequestURI().toString(),
                            Files.exists(file) ? answer(200, Files.readAllBytes(file)) : answer(404, new byte[0]))
                    .handle(exchange);
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static HttpHandler answer(int status, byte[] body, String... headers) {
        return exchange -> {
            for (String header : headers) {
                exchange.getResponseHeaders().add(header.split(": ", 2)[0], header.split(": ", 2)[1]);
            }
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(status, -1);
                return;
            }
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body);
            exchange.close();
        };
    }

    private void route(String path, int status, String json, String... headers) {
        routes.put(path, answer(status, json.replace('\'', '"').getBytes(UTF_8), headers));
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(directory.resolve(path).resolveSibling(""));
        return Files.writeString(directory.resolve(path), text);
    }

    private ReleaseSettings settings(String more) throws IOException {
        return CoordinatorConfig.load(write(
                        "c.yaml",
                        "{name: c1, data: data, listen: '127.0.0.1:1', recipes: recipes, releases: {github: {api: 'http://"
                                + host + "', token: t}, " + more + "}}"))
                .releases();
    }

    private Stored mirrored(String settings, String entry) throws IOException {
        return offered(settings, entry).store();
    }

    private ReleaseSources.Artifact offered(String settings, String entry) throws IOException {
        write("mirror/shop/index.yaml", "releases: [{version: 1.10, " + entry + "}]");
        return sources.mirrored(settings(settings), recipe)
                .orElseThrow()
                .offers()
                .get(0)
                .artifact();
    }

    private Listing github(String... architectures) throws IOException {
        return sources.list(settings(""), recipe, on(ReleaseOrigin.newBuilder().setSource(0), architectures));
    }

    private static ReleaseSources.Installation on(ReleaseOrigin.Builder origin, String... architectures) {
        return new ReleaseSources.Installation(origin.build(), Set.of(architectures), Optional.empty(), List.of());
    }

    @Test
    void aReplacedFileIsNoticedByItsChecksumOrElseItsSignature() throws IOException {
        String signed = "file: shop.bin, signature: vendor.sig";
        var genuine = mirrored("mirror: mirror, " + KEYS, signed).artifact();
        write("mirror/shop/other/shop.bin", "other");
        write("mirror/shop/sums", SUM + "  shop.bin\n" + Digest.sha256("other") + "  other/shop.bin");
        var other = mirrored("mirror: mirror", "file: other/shop.bin, checksum: sums")
                .artifact();

        for (String entry : List.of(signed, "file: shop.bin, checksum: sums", "file: shop.bin, sha256: " + SUM)) {
            assertThat(offered("mirror: mirror, " + KEYS, entry).matches(genuine))
                    .isTrue();
            assertThat(offered("mirror: mirror, " + KEYS, entry).matches(other)).isFalse();
        }
        assertThatThrownBy(() -> offered("mirror: mirror", signed).matches(genuine))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aReplacedFileOfABundleIsNoticed() throws IOException {
        for (String name : List.of("shop-amd64", "shop-arm64")) {
            write("mirror/shop/" + name, name);
            write("mirror/shop/" + name + ".sum", Digest.sha256(name));
        }
        var offer = offered("mirror: mirror", "file: [shop-amd64, shop-arm64], checksum: '{file}.sum'");
        var bundle = offer.store().artifact();
        assertThat(offer.matches(bundle)).isTrue();

        write("mirror/shop/shop-arm64.sum", SUM);
        assertThat(offer.matches(bundle)).isFalse();
    }

    @Test
    void theMirrorThatEachReleaseReadIsStillRead(@TempDir Path unpacked) throws IOException {
        for (Path archive : Recordings.named("mirror.zip")) {
            Path root = Files.createTempDirectory(unpacked, "release");
            Recordings.unpack(archive, root);
            ReleaseSettings settings = settings("mirror: " + root.resolve("mirror"));

            var offers = sources.mirrored(settings, recipe).orElseThrow().offers();

            assertThat(offers)
                    .map(offer -> offer.version() + " "
                            + offer.artifact().store().artifact().fileName())
                    .containsExactly("1.0 shop-1.0.tar.gz", "2.0 shop-2.0.tar.gz", "3.0 shop.bin");
            assertThat(offers.get(1).published()).hasValue(Instant.parse("2024-12-06T00:00:00Z"));
            assertThat(sources.notes(settings, recipe, List.of(offers.get(1).version()), missing -> {}))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "signature: vendor.sig",
                "checksum: SHA256SUMS, signature: vendor.sig",
                "checksum: SHA256SUMS, signature: SHA256SUMS.gpg"
            })
    void aSubkeyMaySignTheFileOrItsChecksums(String proof) throws IOException {
        for (String mirror : List.of("mirror", "'http://" + host + "/mirror'")) {
            assertThat(mirrored(KEYS + ", mirror: " + mirror, "file: shop.bin, " + proof)
                            .verification())
                    .endsWith("signed by E7B93E1129F126A210B41530E4C24E55D9ADE639");
        }
        assertThat(store.digests()).containsExactly(SUM);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file: shop.bin, signature: other.sig",
                "file: shop.bin, signature: revoked.sig",
                "file: shop.bin, signature: expired.sig",
                "file: shop.bin, signature: absent.sig",
                "file: shop.bin, signature: keys.asc",
                "file: shop.bin, signature: empty",
                "file: shop.bin, checksum: SHA256SUMS",
                "file: forged/shop.bin, signature: vendor.sig",
                "file: forged/shop.bin, checksum: SHA256SUMS, signature: SHA256SUMS.gpg",
                "file: forged/shop.bin, checksum: forged/SHA256SUMS, signature: SHA256SUMS.gpg"
            })
    void withAPinnedKeyNothingElseIsStored(String entry) throws IOException {
        write("mirror/shop/empty", "");
        write("mirror/shop/forged/shop.bin", "forged");
        write("mirror/shop/forged/SHA256SUMS", Digest.sha256("forged") + "  shop.bin");
        assertThatThrownBy(() -> mirrored(KEYS + ", mirror: mirror", entry)).isInstanceOf(VerificationException.class);
        assertThat(store.digests()).isEmpty();
        assertThat(directory.resolve("scratch")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUM", "\uFEFFSUM *./shop.bin\r\n", "# sums\nSHA256 (shop.bin) = SUM\n"})
    void withoutAKeyAChecksumIsEnoughAndIsSaidToBeAll(String sums) throws IOException {
        write("mirror/shop/shop.bin.sha256", sums.replace("SUM", SUM));
        assertThat(mirrored("mirror: mirror", "file: shop.bin, checksum: '{file}.sha256'")
                        .verification())
                .contains("signature not verified");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "file: shop.bin, signature: vendor.sig | no published checksum",
                "file: other.sig, checksum: SHA256SUMS | no SHA-256 for other.sig",
                "file: ../../c.yaml | relative path",
                "file: /c.yaml | relative path",
                "file: shop.bin, sha256: ab | 64 hexadecimal",
                "file: shop.bin, date: 1.2.2026 | YYYY-MM-DD",
                "file: [] | at least one",
                "file: a}, {version: 1.10.0, file: b | twice",
                "file: absent | does not exist"
            })
    void aBadEntryIsNamed(String entry, String message) {
        assertThatThrownBy(() -> mirrored("mirror: mirror", entry)).hasMessageContaining(message);
    }

    @Test
    void aMirrorOfNotesKeepsWhatCannotBeReadAndReplacesTheVendor() throws IOException {
        ReleaseSettings settings = settings("mirror: mirror");
        assertThatThrownBy(() -> sources.mirrored(settings, recipe)).hasMessageContaining("the mirror has no");
        for (String name : List.of("1.1/upgrade.md", "1.1/guide.pdf", "logo.png", ".git/a.md")) {
            write("mirror/shop/notes/" + name, "text");
        }
        assertThat(sources.mirrored(settings, recipe)).isEmpty();
        assertThat(sources.notes(settings, recipe, List.of(Version.parse("1.1")), requests::add))
                .extracting(NoteRef::path)
                .containsExactly("1.1/guide.pdf.rota-skipped.txt", "1.1/upgrade.md");
        assertThatThrownBy(() -> sources.list(
                        settings, recipe, on(ReleaseOrigin.newBuilder().setSource(0))))
                .hasMessageContaining("lists no releases");
        assertThat(requests).isEmpty();
    }

    @Test
    void onlyAnAbsentNoteOfTheVendorMayBeMissing() throws IOException {
        write("docs/1.02/upgrade.md", "text");
        List<Version> releases =
                Stream.of("1.02.1", "1.02.2", "1.03").map(Version::parse).toList();
        List<String> missing = new ArrayList<>();
        assertThat(sources.notes(settings(""), recipe, releases, missing::add))
                .extracting(NoteRef::path)
                .containsExactly("1.02/upgrade.md");
        assertThat(missing).singleElement().asString().endsWith("1.03/upgrade.md");
        route("/docs/1.03/upgrade.md", 503, "");
        assertThatThrownBy(() -> sources.notes(settings(""), recipe, releases, missing::add))
                .hasMessageContaining("503");
    }

    private String asset(String name, String content) throws IOException {
        write("assets/" + name, content);
        route("/download/" + name, 302, "", "Location: /assets/" + name);
        return "{'name': '%s', 'digest': 'sha256:%s', 'browser_download_url': 'http://%s/download/%s'}"
                .formatted(name, SUM, host, name);
    }

    @Test
    void gitHubIsReadPageByPage() throws IOException {
        route(
                RELEASES,
                200,
                "[{'tag_name': 'v3.0', 'draft': true, 'published_at': null, 'assets': []}, {'tag_name': 'v2.0', 'prerelease': true, 'assets': []}, {'tag_name': 'v2.0-rc.1', 'assets': []}, {'tag_name': 'nightly', 'assets': []}]",
                "Link: <http://" + host + "/last>; rel=\"last\", <http://" + host
                        + "/repositories/1/releases?page=2>; rel=\"next\"");
        route(
                "/repositories/1/releases?page=2",
                200,
                "[{'tag_name': 'v1.1', 'published_at': '2025-05-05T10:00:00Z', 'assets': ["
                        + asset("shop-1.1-x64.bin", "release\n") + ", " + asset("shop-1.1-aarch64.bin", "release\n")
                        + ", " + asset("shop-1.1-s390x.bin", "damaged") + "]}]");
        List<Offer> offers = github("amd64").offers();
        assertThat(offers)
                .extracting(o -> o.version() + " " + o.prerelease())
                .containsExactly("2.0 true", "2.0-rc.1 true", "1.1 false");
        assertThat(offers.get(2).published()).contains(Instant.parse("2025-05-05T10:00:00Z"));
        assertThat(offers.get(2).artifact().store().artifact().fileName()).isEqualTo("shop-1.1-x64.bin");
        assertThat(requests).allMatch(r -> r.endsWith(r.startsWith("/repos") ? "Bearer t" : "null"));
        assertThat(github("amd64", "arm64")
                        .offers()
                        .get(2)
                        .artifact()
                        .store()
                        .artifact()
                        .fileName())
                .isEqualTo("shop-1.1.rota-bundle");
        assertThatThrownBy(github("s390x").offers().get(2).artifact()::store).isInstanceOf(VerificationException.class);
        assertThatThrownBy(offers.get(0).artifact()::store).hasMessageContaining("v2.0 has no file");
    }

    /** The recipe with other keys in {@code releases}. */
    private Recipe edited(String text, String replacement) throws IOException {
        write(
                "recipes/shop.yaml",
                Files.readString(directory.resolve("recipes/shop.yaml")).replace(text, replacement));
        return Recipes.load(directory.resolve("recipes")).find("shop").orElseThrow();
    }

    @Test
    void anOldReleaseWithoutADigestNeedsASignatureFromOneOfItsPlaces() throws IOException {
        Recipe shop = edited("\"{file}.asc\"", "['{file}.asc', 'http://" + host + "/site/{version}/{file}.asc']");
        String file = asset("shop-V-x64.bin", "release\n").replaceFirst("'digest': '[^']*'", "'digest': null");
        String signature =
                "{'name': 'shop-V-x64.bin.asc', 'browser_download_url': 'http://" + host + "/mirror/shop/vendor.sig'}";
        route(
                RELEASES,
                200,
                Stream.of("3", "2", "1")
                        .map(v -> "{'tag_name': 'V', 'assets': [%s]}"
                                .formatted(v.equals("3") ? file + ", " + signature : file)
                                .replace("'V'", "'" + v + ".0'")
                                .replace("'shop-V", "'shop-" + v + ".0"))
                        .toList()
                        .toString());
        Files.copy(
                SIGNED.resolve("vendor.sig"),
                Files.createDirectories(directory.resolve("site/2.0")).resolve("shop-2.0-x64.bin.asc"));
        var nodes = on(ReleaseOrigin.newBuilder().setSource(0), "amd64");

        List<Offer> pinned = sources.list(settings(KEYS), shop, nodes).offers();

        assertThat(pinned.get(0).artifact().store().verification()).startsWith("signed by");
        assertThat(pinned.get(1).artifact().store().verification()).startsWith("signed by");
        assertThatThrownBy(pinned.get(2).artifact()::store).isInstanceOf(VerificationException.class);
        assertThat(sources.list(settings(""), shop, nodes).offers())
                .hasSize(3)
                .allSatisfy(
                        offer -> assertThatThrownBy(offer.artifact()::store).isInstanceOf(VerificationException.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"archive", "7.0.1-fpm", "fpm"})
    void aWithdrawnReleaseIsNeitherTheLatestNorOnAPath(String tag) throws IOException {
        Recipe shop = edited("  notes:", "  current: http://" + host + "/current.json\n  notes:");
        List<String> versions = List.of("7.0.1", "7.0.2", "8.0.1", "8.0.2", "8.0.3", "9.0.0");
        route(
                RELEASES,
                200,
                versions.stream()
                        .map(v -> "{'tag_name': 'v" + v + "', 'assets': []}")
                        .toList()
                        .toString());
        try (MockRegistry registry = new MockRegistry()) {
            versions.forEach(v -> registry.push(v + "-fpm fpm", "2025-01-01"));
            ReleaseOrigin.Builder origin = tag.equals("archive")
                    ? ReleaseOrigin.newBuilder().setSource(0)
                    : ReleaseOrigin.newBuilder().setArchitecture("amd64").setImage(registry.name() + ":" + tag);
            var nodes = new ReleaseSources.Installation(
                    origin.build(), Set.of("amd64"), Version.tryParse("7.0.1"), List.of());

            write("current.json", "{\"8.0.2\": {}, \"8.0.3 RC1\": {}, \"9.0.0 beta 2\": {}}");
            Listing listing = sources.list(settings(""), shop, nodes);
            assertThat(listing.doubt()).isEmpty();
            assertThat(versions(listing, Offer::isCandidate)).isEqualTo(tag.equals("fpm") ? "7.0.1" : "7.0.1 8.0.2");
            assertThat(versions(listing, Offer::prerelease)).isEqualTo("8.0.3 9.0.0");

            write("current.json", "{\"8.0.3\": {}, \"9.0.0\": {}}");
            assertThat(versions(sources.list(settings(""), shop, nodes), Offer::isCandidate))
                    .endsWith("9.0.0");

            for (int status : List.of(404, 503, 200)) {
                route("/current.json", status, "<html>Moved away</html>");
                listing = sources.list(settings(""), shop, nodes);
                assertThat(listing.doubt()).isPresent();
                assertThat(versions(listing, Offer::isCandidate)).isEqualTo("7.0.1");
            }
            if (origin.hasImage()) {
                assertThat(sources.list(settings("mirror: mirror"), shop, nodes).doubt())
                        .isEmpty();
            }
        }
    }

    private static String versions(Listing listing, Predicate<Offer> wanted) {
        return listing.offers().stream()
                .filter(wanted)
                .map(o -> o.version().text())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({"403, X-RateLimit-Remaining: 0, 600", "403, Retry-After: 90, 90", "429, X-RateLimit-Remaining: 7, 60"})
    void aRateLimitIsWaitedOut(int status, String header, int seconds) throws IOException {
        route(RELEASES, status, "{}", header, "X-RateLimit-Reset: " + (now.getEpochSecond() + 600));
        assertThatThrownBy(this::github).hasMessageContaining("rate limit");
        route(RELEASES, 200, "[]");
        now = now.plusSeconds(seconds - 1L);
        assertThatThrownBy(this::github).hasMessageContaining("rate limit");
        now = now.plusSeconds(1);
        assertThat(github().offers()).isEmpty();
        assertThat(requests).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"401, {}", "404, {}", "502, ''", "200, ''", "200, <html>", "200, [{}]", "200, [{"})
    void aBadPageFailsTheWholeList(int status, String body) {
        route(RELEASES, 200, "[{'tag_name': 'v1.0', 'assets': []}]", "Link: </2>; rel=next");
        route("/2", status, body);
        assertThatThrownBy(this::github)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cannot list the releases of team/shop");
    }

    private List<Offer> tags(String running) throws IOException {
        route(
                "/v2/shop/tags/list?n=1000",
                200,
                "{'tags': ['1', '1.1', '1.1-fpm', '1.1.2', '1.1.2-fpm']}",
                "Link: </v2/shop/tags/list?last=x>; rel=\"next\"");
        route(
                "/v2/shop/tags/list?last=x",
                200,
                "{'tags': ['1.2.0-fpm-alpine', '1.3.0-rc1', '20260101', 'latest', 'v1.2.0']}");
        return sources.list(settings(""), recipe, on(ReleaseOrigin.newBuilder().setImage(host + "/shop" + running)))
                .offers();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 1.1.2 1.2.0",
        ":1.0-latest, 1.1.2 1.2.0",
        ":1-fpm, 1.1.2",
        ":fpm, 1.1.2",
        ":stable-fpm-alpine, 1.2.0"
    })
    void aRegistryOffersTheFixedTagsOfTheRunningVariant(String running, String expected) throws IOException {
        assertThat(tags(running)).extracting(o -> o.version().text()).containsExactly(expected.split(" ", -1));
    }

    @Test
    void anotherImageOfTheSameVersionIsNoSubstitute() throws IOException {
        route("/v2/shop/manifests/1.1.2-fpm", 200, "{'schemaVersion': 2}");
        Stored stored = tags(":fpm").get(0).artifact().store();
        assertThat(tags(":fpm").get(0).artifact().isMetBy(stored.artifact())).isTrue();
        assertThat(tags(":fpm").get(0).artifact().matches(stored.artifact())).isTrue();
        assertThat(tags("").get(0).artifact().isMetBy(stored.artifact())).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "keys: {shop: c.yaml} | OpenPGP",
                "keys: {shpo: mirror/shop/keys.asc} | no recipe",
                "check: 7 | such as 7d",
                "mirror: ftp://127.0.0.1/ | not a valid URL",
                "mirror: http://a:b@127.0.0.1/ | without a password",
                "}, policies: {a: {window: w} | apply: patch",
                "}, policies: {a: {window: w, apply: all, after: {cluster: a, for: 1d}} | wait for itself"
            })
    void aBadSettingIsRefused(String setting, String message) {
        assertThatThrownBy(() -> settings(setting)).hasMessageContaining(message);
    }
}
