package dev.rota.internal.release;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rota.contract.text.Digest;
import dev.rota.contract.version.Version;
import dev.rota.net.ProxySettings;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists an image's tags, resolves and inspects them, with the OCI distribution API, and the login of {@code docker login} on this host. */
public final class ImageRegistry {
    private static final Pattern REFERENCE = Pattern.compile("(?<http>http://)?(?<name>"
            + "(?:(?<registry>localhost(?::\\d{1,5})?|[\\w-]+(?:(?:\\.[\\w-]+)+(?::\\d{1,5})?|:\\d{1,5}))/)?"
            + "(?<path>[a-z0-9][a-z0-9._/-]*)):(?<tag>\\w[\\w.-]{0,127})(?<digest>@sha256:[0-9a-f]{64})?");
    private static final Pattern CHALLENGE = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    private static final String DIGEST = "sha256:[0-9a-f]{64}";
    private static final String HUB = "docker.io";
    private static final int MAX_BYTES = 4 << 20;
    private static final int MAX_PAGES = 200;

    /** Includes the manifest list types, so that every architecture gets the same digest. */
    private static final String MANIFESTS = "application/vnd.oci.image.index.v1+json,"
            + " application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.oci.image.manifest.v1+json,"
            + " application/vnd.docker.distribution.manifest.v2+json";

    /** The most tags that are compared with a digest. */
    private static final int MAX_COMPARED = 40;

    /** Debian's names of architectures, where images have others. */
    private static final Map<String, String> PLATFORMS = Map.of("armhf", "arm", "i386", "386", "ppc64el", "ppc64le");

    /** The last accepted header, by server and repository. */
    private final Map<String, String> authorizations = new ConcurrentHashMap<>();

    private final Map<String, String> environment;
    private final ProxySettings proxies;

    /** The environment has the proxies, and names Docker's configuration. */
    public ImageRegistry(Map<String, String> environment) {
        this.environment = environment;
        this.proxies = new ProxySettings(environment);
    }

    /** Fails unless the text is {@code [http://]NAME:TAG[@DIGEST]}. */
    public static void check(String reference) {
        var unused = parse(reference);
    }

    private static Matcher parse(String reference) {
        Matcher parts = REFERENCE.matcher(reference);
        if (!parts.matches() || (parts.group("http") != null && parts.group("registry") == null)) {
            throw new IllegalArgumentException(
                    "--image takes NAME:TAG or NAME:TAG@sha256:DIGEST, found '" + reference + "'");
        }
        return parts;
    }

    /** Returns {@code NAME:TAG@DIGEST}. A reference that has a digest needs no request. */
    public String pin(String reference) throws IOException {
        Matcher parts = parse(reference);
        String tagged = parts.group("name") + ":" + parts.group("tag");
        if (parts.group("digest") != null) {
            return tagged + parts.group("digest");
        }
        try {
            byte[] manifest = get(parts, "manifests/" + parts.group("tag"));
            if (!object(manifest).has("schemaVersion")) {
                throw new IOException("the answer is not the manifest of an image");
            }
            return tagged + "@sha256:" + Digest.sha256(manifest);
        } catch (IOException | IllegalArgumentException | JsonParseException e) {
            throw new IOException("cannot resolve " + tagged + ": " + e.getMessage(), e);
        }
    }

    /** All tags in the repository of a reference. */
    public List<String> tags(String reference) throws IOException {
        Matcher parts = parse(reference);
        List<String> tags = new ArrayList<>();
        Optional<URI> page = Optional.of(url(parts, "tags/list?n=1000"));
        try {
            for (int pages = 0; page.isPresent(); pages++) {
                if (pages == MAX_PAGES) {
                    throw new IOException("the list has more than " + MAX_PAGES + " pages");
                }
                HttpURLConnection answer = request("GET", page.get(), parts);
                if (!(object(body(answer)).get("tags") instanceof JsonArray listed)) {
                    throw new IOException("the answer has no tags");
                }
                listed.asList().stream()
                        .filter(JsonElement::isJsonPrimitive)
                        .forEach(tag -> tags.add(tag.getAsString()));
                page = Download.nextPage(location(answer), answer);
            }
            return tags;
        } catch (IOException | IllegalArgumentException | JsonParseException e) {
            throw new IOException("cannot list the tags of " + parts.group("name") + ": " + e.getMessage(), e);
        }
    }

    /** The digest that a reference's tag has now. Docker Hub does not count this request as a pull. */
    public String digest(String reference) throws IOException {
        Matcher parts = parse(reference);
        try {
            HttpURLConnection answer = request("HEAD", url(parts, "manifests/" + parts.group("tag")), parts);
            String digest = Objects.requireNonNullElse(answer.getHeaderField("Docker-Content-Digest"), "");
            if (answer.getResponseCode() == HttpURLConnection.HTTP_OK && digest.matches(DIGEST)) {
                answer.getInputStream().close();
                return digest;
            }
            answer.disconnect();
        } catch (IOException | IllegalArgumentException | JsonParseException e) {
            throw new IOException(
                    "cannot resolve " + parts.group("name") + ":" + parts.group("tag") + ": " + e.getMessage(), e);
        }
        return pin(reference).replaceFirst(".*@", "");
    }

    /** The release whose exact tag has one of these digests, among the newest of those that the reference's tag covers. */
    public Optional<Version> release(String reference, List<String> tags, Set<String> digests) throws IOException {
        ImageTag tag = ImageTag.in(reference);
        for (Map.Entry<Version, String> release : tag.releases(tags).descendingMap().entrySet().stream()
                .filter(e -> tag.covers(e.getKey()))
                .limit(MAX_COMPARED)
                .toList()) {
            try {
                if (digests.contains(digest(ImageNames.untagged(reference) + ":" + release.getValue()))) {
                    return Optional.of(release.getKey());
                }
            } catch (IOException e) {
                if (!isAbsent(e)) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a request failed because the registry has no such image. Lists of tags name deleted ones. */
    public static boolean isAbsent(IOException failure) {
        return failure.getCause() instanceof FileNotFoundException;
    }

    /** Reads the configuration of {@code NAME:TAG@DIGEST} for an architecture, which has Debian's name. */
    public ImageFacts inspect(String reference, String architecture) throws IOException {
        Matcher parts = parse(reference);
        Set<String> digests = new HashSet<>(Set.of(parts.group("digest").substring(1)));
        try {
            JsonObject manifest =
                    object(get(parts, "manifests/" + parts.group("digest").substring(1)));
            if (manifest.get("manifests") instanceof JsonArray index) {
                String platform = PLATFORMS.getOrDefault(architecture, architecture);
                Optional<JsonObject> entry = index.asList().stream()
                        .filter(JsonElement::isJsonObject)
                        .map(JsonElement::getAsJsonObject)
                        .filter(e -> member(e, "platform")
                                .filter(p -> text(p, "os").equals(Optional.of("linux")))
                                .flatMap(p -> text(p, "architecture"))
                                .equals(Optional.of(platform)))
                        .findFirst();
                if (entry.isEmpty()) {
                    throw new FileNotFoundException("it has no image for " + architecture);
                }
                manifest = object(get(parts, "manifests/" + follow(entry, digests)));
            }
            if (text(manifest, "schemaVersion").equals(Optional.of("1"))) {
                throw new FileNotFoundException("it has a format that Docker no longer pulls");
            }
            JsonObject image = object(get(parts, "blobs/" + follow(member(manifest, "config"), digests)));
            Map<String, String> labels = new HashMap<>();
            member(image, "config")
                    .flatMap(config -> member(config, "Labels"))
                    .ifPresent(all -> all.keySet().forEach(key -> text(all, key).ifPresent(v -> labels.put(key, v))));
            String created = text(image, "created").orElse("");
            ImageFacts.contentDigest(created, layers(image)).ifPresent(digests::add);
            return ImageFacts.of(digests, created, labels);
        } catch (IOException | IllegalArgumentException | JsonParseException e) {
            throw new IOException(
                    "cannot inspect " + parts.group("name") + ":" + parts.group("tag") + ": " + e.getMessage(), e);
        }
    }

    private static List<String> layers(JsonObject image) {
        return member(image, "rootfs").map(files -> files.get("diff_ids")).filter(JsonElement::isJsonArray).stream()
                .flatMap(ids -> ids.getAsJsonArray().asList().stream())
                .filter(JsonElement::isJsonPrimitive)
                .map(JsonElement::getAsString)
                .toList();
    }

    /** The digest that a descriptor names, which is also added to {@code seen}. */
    private static String follow(Optional<JsonObject> descriptor, Set<String> seen) throws IOException {
        String digest = descriptor
                .flatMap(d -> text(d, "digest"))
                .filter(d -> d.matches(DIGEST))
                .orElseThrow(() -> new IOException("the answer is not the manifest of an image"));
        seen.add(digest);
        return digest;
    }

    /** Whether the reference names a private registry that is taken to use TLS. */
    public static boolean assumesTls(String reference) {
        Matcher parts = parse(reference);
        return !registry(parts).equals(HUB) && url(parts, "").getScheme().equals("https");
    }

    private static String registry(Matcher parts) {
        return Objects.requireNonNullElse(parts.group("registry"), HUB);
    }

    private static URI url(Matcher parts, String resource) {
        String registry = registry(parts);
        String path =
                (registry.equals(HUB) && !parts.group("path").contains("/") ? "library/" : "") + parts.group("path");
        boolean plain = parts.group("http") != null || registry.matches("(localhost|127\\.[\\d.]+)(:\\d+)?");
        return URI.create((plain ? "http://" : "https://") + (registry.equals(HUB) ? "registry-1.docker.io" : registry)
                + "/v2/" + path + "/" + resource);
    }

    private byte[] get(Matcher parts, String resource) throws IOException {
        return body(request("GET", url(parts, resource), parts));
    }

    /** Answers one challenge of the registry, and one of a server that it redirects to. Each gets only its own login. */
    private HttpURLConnection request(String method, URI url, Matcher parts) throws IOException {
        Set<URI> answered = new HashSet<>();
        while (true) {
            HttpURLConnection answer = Download.request(
                    method,
                    url,
                    at -> Optional.ofNullable(authorizations.get(at.resolve("/") + parts.group("name")))
                            .map(value -> Map.of("Accept", MANIFESTS, "Authorization", value))
                            .orElse(Map.of("Accept", MANIFESTS)),
                    proxies);
            URI server = location(answer).resolve("/");
            if (answer.getResponseCode() != HttpURLConnection.HTTP_UNAUTHORIZED
                    || answered.size() == 2
                    || !answered.add(server)) {
                return answer;
            }
            String challenge = Objects.requireNonNullElse(answer.getHeaderField("WWW-Authenticate"), "");
            answer.disconnect();
            String registry = server.equals(url(parts, "").resolve("/")) ? registry(parts) : server.getRawAuthority();
            Optional<String> login = login(registry);
            authorizations.put(
                    server + parts.group("name"),
                    challenge.toLowerCase(Locale.ROOT).startsWith("bearer ")
                            ? "Bearer " + token(server, challenge, login)
                            : login.orElseThrow(
                                    () -> new IOException("the registry needs a login; " + loginAdvice(registry))));
        }
    }

    private static URI location(HttpURLConnection answer) {
        return URI.create(answer.getURL().toString());
    }

    private String token(URI registry, String challenge, Optional<String> login) throws IOException {
        Map<String, String> fields = new HashMap<>();
        CHALLENGE.matcher(challenge).results().forEach(field -> fields.put(field.group(1), field.group(2)));
        StringBuilder url = new StringBuilder(fields.getOrDefault("realm", ""));
        if (!url.toString().startsWith("https://") && !url.toString().startsWith(registry.getScheme() + "://")) {
            throw new IOException("the registry names an unsafe token service: '" + url + "'");
        }
        for (String key : List.of("service", "scope")) {
            if (fields.containsKey(key)) {
                url.append(url.indexOf("?") < 0 ? '?' : '&')
                        .append(key)
                        .append('=')
                        .append(URLEncoder.encode(fields.get(key), StandardCharsets.UTF_8));
            }
        }
        Map<String, String> headers =
                login.map(value -> Map.of("Authorization", value)).orElse(Map.of());
        JsonObject answer = object(body(Download.request(URI.create(url.toString()), headers, proxies)));
        return text(answer, "token")
                .or(() -> text(answer, "access_token"))
                .orElseThrow(() -> new IOException("the token service sent no token"));
    }

    private Path loginFile() {
        return Path.of(
                environment.getOrDefault("DOCKER_CONFIG", environment.getOrDefault("HOME", "") + "/.docker"),
                "config.json");
    }

    /** The coordinator runs as a user of its own, so root's login is of no use to it. */
    private String loginAdvice(String registry) {
        return "run 'docker --config " + loginFile().getParent() + " login " + registry
                + "' without a credential helper, and let the user " + System.getProperty("user.name")
                + " read that directory";
    }

    /** Credential helpers are not asked. */
    private Optional<String> login(String registry) throws IOException {
        Path file = loginFile();
        if (!Files.isReadable(file)) {
            return Optional.empty();
        }
        String key = registry.equals(HUB) ? "https://index.docker.io/v1/" : registry;
        return member(object(Files.readAllBytes(file)), "auths")
                .flatMap(auths -> member(auths, key).or(() -> member(auths, "https://" + key)))
                .flatMap(entry -> text(entry, "auth"))
                .map(encoded -> "Basic " + encoded);
    }

    private static byte[] body(HttpURLConnection answer) throws IOException {
        int status = answer.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            answer.disconnect();
            if (status == HttpURLConnection.HTTP_NOT_FOUND) {
                throw new FileNotFoundException("the registry has no such image or tag");
            }
            throw new IOException(
                    switch (status) {
                        case 401, 403 ->
                            "the image does not exist, or the login of this host does not permit it (status " + status
                                    + ")";
                        case 429 -> "the registry's rate limit is reached; try again later";
                        default -> "the registry returned " + status;
                    });
        }
        try (InputStream in = answer.getInputStream()) {
            return in.readNBytes(MAX_BYTES);
        }
    }

    private static JsonObject object(byte[] json) {
        JsonElement parsed = JsonParser.parseString(new String(json, StandardCharsets.UTF_8));
        return parsed.isJsonObject() ? parsed.getAsJsonObject() : new JsonObject();
    }

    private static Optional<JsonObject> member(JsonObject object, String key) {
        return Optional.ofNullable(object.get(key))
                .filter(JsonElement::isJsonObject)
                .map(JsonElement::getAsJsonObject);
    }

    private static Optional<String> text(JsonObject object, String key) {
        return Optional.ofNullable(object.get(key))
                .filter(JsonElement::isJsonPrimitive)
                .map(JsonElement::getAsString);
    }
}
