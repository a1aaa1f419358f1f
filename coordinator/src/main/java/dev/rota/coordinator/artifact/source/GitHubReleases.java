package dev.rota.coordinator.artifact.source;

import com.google.common.io.ByteStreams;
import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import dev.rota.contract.artifact.Architecture;
import dev.rota.contract.recipe.Publication;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.release.ReleaseSettings;
import dev.rota.internal.release.Download;
import dev.rota.internal.release.ImageTag;
import dev.rota.net.ProxySettings;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the releases of public repositories through GitHub's REST API. Thread-safe; requests are serial, as GitHub asks. */
final class GitHubReleases {
    /** The API serves no more than the newest 1,000 releases. */
    private static final int MAX_PAGES = 10;

    private static final int MAX_PAGE_BYTES = 64 << 20;
    private static final Duration DEFAULT_BACKOFF = Duration.ofMinutes(1);
    private static final Duration MAX_BACKOFF = Duration.ofHours(1);

    private final Gson gson = new GsonBuilder()
            .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
            .create();
    private final ProxySettings proxies;
    private final Clock clock;

    /** By token, since each has its own limit. */
    private final Map<String, Instant> limitedUntil = new HashMap<>();

    GitHubReleases(ProxySettings proxies, Clock clock) {
        this.proxies = proxies;
        this.clock = clock;
    }

    /** Older assets have no digest. */
    record Asset(
            String name, URI browserDownloadUrl, @Nullable String digest) {}

    record Entry(
            String tagName,
            boolean draft,
            boolean prerelease,
            @Nullable String publishedAt,
            @Nullable String body,
            List<Asset> assets) {
        Optional<Version> version() {
            return Version.tryParse(tagName)
                    .filter(v -> !draft && Version.truncation(tagName).isEmpty());
        }

        /** The files for these architectures. A release without them is still listed, so that a renamed asset does not hide it. */
        List<PublishedFile> files(Publication.Source source, Set<String> architectures) throws IOException {
            Version version = version().orElseThrow();
            Set<PublishedFile> files = new LinkedHashSet<>();
            for (String architecture : architectures) {
                Asset file = find(Publication.expand(source.file(), version), architecture)
                        .orElseThrow(() -> missing(source.file(), architecture));
                Function<String, Optional<URI>> beside = pattern -> find(
                                Publication.expand(pattern, version).replace("{file}", file.name()), architecture)
                        .map(Asset::browserDownloadUrl);
                String digest = Objects.requireNonNullElse(file.digest(), "");
                files.add(new PublishedFile(
                        file.browserDownloadUrl(),
                        digest.startsWith("sha256:") ? digest.substring("sha256:".length()) : "",
                        beside.apply(source.checksum()),
                        source.signatures().stream()
                                .flatMap(place -> beside.apply(place).stream())
                                .findFirst()));
            }
            return List.copyOf(files);
        }

        private IOException missing(String pattern, String architecture) {
            return new IOException("release " + tagName + " has no file " + pattern + " for " + architecture);
        }

        private Optional<Asset> find(String pattern, String architecture) {
            if (pattern.matches("https?://.*")) {
                String url = pattern.replace("{arch}", architecture);
                return Optional.of(new Asset(url, URI.create(url), null));
            }
            Pattern names = Pattern.compile(Pattern.quote(pattern).replace("{arch}", "\\E(.+)\\Q"));
            return assets.stream()
                    .filter(asset -> {
                        Matcher m = names.matcher(asset.name());
                        return m.matches()
                                && asset.browserDownloadUrl().toString().startsWith("http")
                                && (m.groupCount() == 0
                                        || Architecture.named(m.group(1))
                                                .filter(a -> a.label().equals(architecture))
                                                .isPresent());
                    })
                    .findFirst();
        }
    }

    List<Entry> list(ReleaseSettings settings, String repository) throws IOException {
        return list(settings, repository, e -> false);
    }

    /** The texts of the releases after {@code from}, up to {@code to}. A tag may have more numbers than the image's version. */
    SortedMap<Version, String> texts(ReleaseSettings settings, String repository, Version from, Version to)
            throws IOException {
        Function<Entry, Optional<Version>> version = e -> {
            ImageTag tag = ImageTag.of(e.tagName()
                    .replaceFirst(
                            "(?i)^(version|release)[/-]|^" + Pattern.quote(repository.replaceFirst(".*/", ""))
                                    + "[@/-]",
                            ""));
            return tag.numbers()
                    .filter(v -> !e.draft()
                            && !e.prerelease()
                            && !tag.prerelease()
                            && tag.prefix().isEmpty())
                    .map(v -> v.parts().size() > 3 && to.parts().size() == 3 ? v.series(3) : v);
        };
        SortedMap<Version, String> texts = new TreeMap<>();
        for (Entry e : list(settings, repository, e -> version.apply(e).equals(Optional.of(from)))) {
            String text = Objects.requireNonNullElse(e.body(), "");
            version.apply(e)
                    .filter(v -> v.compareTo(from) > 0 && v.compareTo(to) <= 0 && !text.isBlank())
                    .ifPresent(v -> texts.putIfAbsent(v, text));
        }
        return texts;
    }

    /** Newest first, up to the page that has a {@code last} entry. */
    private synchronized List<Entry> list(ReleaseSettings settings, String repository, Predicate<Entry> last)
            throws IOException {
        List<Entry> all = new ArrayList<>();
        Optional<URI> page =
                Optional.of(settings.githubApi().resolve("repos/" + repository + "/releases?per_page=100"));
        try {
            for (int pages = 0;
                    page.isPresent() && pages < MAX_PAGES && all.stream().noneMatch(last);
                    pages++) {
                HttpURLConnection answer = get(page.get(), settings.githubToken());
                try (Reader in = new InputStreamReader(
                        ByteStreams.limit(answer.getInputStream(), MAX_PAGE_BYTES), StandardCharsets.UTF_8)) {
                    Entry[] entries = gson.fromJson(in, Entry[].class);
                    if (entries == null
                            || Stream.of(entries)
                                    .anyMatch(e -> e == null || e.tagName() == null || e.assets() == null)) {
                        throw new JsonParseException("incomplete");
                    }
                    all.addAll(List.of(entries));
                }
                page = Download.nextPage(page.get(), answer);
            }
            return all;
        } catch (IOException | JsonParseException e) {
            throw new IOException(
                    "cannot list the releases of " + repository + " on GitHub: "
                            + (e instanceof IOException ? e.getMessage() : "the answer is not a list of releases"),
                    e);
        }
    }

    private HttpURLConnection get(URI url, String token) throws IOException {
        requireQuota(token);
        Map<String, String> headers = new HashMap<>(Map.of(
                "Accept", "application/vnd.github+json", "X-GitHub-Api-Version", "2022-11-28", "User-Agent", "rota"));
        if (!token.isEmpty()) {
            headers.put("Authorization", "Bearer " + token);
        }
        HttpURLConnection answer = Download.request(url, headers, proxies);
        int status = answer.getResponseCode();
        if (status == HttpURLConnection.HTTP_OK) {
            return answer;
        }
        long retryAfter = answer.getHeaderFieldLong("Retry-After", 0);
        boolean exhausted = answer.getHeaderFieldLong("X-RateLimit-Remaining", 1) == 0;
        long reset =
                answer.getHeaderFieldLong("X-RateLimit-Reset", 0) - clock.now().getEpochSecond();
        answer.disconnect();
        if (status == 429 || (status == HttpURLConnection.HTTP_FORBIDDEN && (exhausted || retryAfter > 0))) {
            long seconds = retryAfter > 0 ? retryAfter : exhausted && reset > 0 ? reset : DEFAULT_BACKOFF.toSeconds();
            limitedUntil.put(token, clock.now().plusSeconds(Math.min(seconds, MAX_BACKOFF.toSeconds())));
            requireQuota(token);
        }
        throw new IOException(
                status == HttpURLConnection.HTTP_UNAUTHORIZED
                        ? "the token in releases.github was rejected"
                        : "the server returned " + status);
    }

    private void requireQuota(String token) throws IOException {
        Instant until = limitedUntil.getOrDefault(token, Instant.MIN);
        if (clock.now().isBefore(until)) {
            throw new IOException("the rate limit is reached until " + until.truncatedTo(ChronoUnit.SECONDS)
                    + (token.isEmpty() ? "; a token in releases.github raises it" : ""));
        }
    }
}
