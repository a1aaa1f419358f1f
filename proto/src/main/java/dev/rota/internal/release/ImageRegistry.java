package dev.rota.internal.release;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.rota.contract.Digest;
import dev.rota.net.ProxySettings;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists an image's tags and resolves them to digests, with the OCI distribution API, and the login of {@code docker login} on this host. */
public final class ImageRegistry {
    private static final Pattern REFERENCE = Pattern.compile("(?<http>http://)?(?<name>"
            + "(?:(?<registry>localhost(?::\\d{1,5})?|[\\w-]+(?:(?:\\.[\\w-]+)+(?::\\d{1,5})?|:\\d{1,5}))/)?"
            + "(?<path>[a-z0-9][a-z0-9._/-]*)):(?<tag>\\w[\\w.-]{0,127})(?<digest>@sha256:[0-9a-f]{64})?");
    private static final Pattern CHALLENGE = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    private static final String HUB = "docker.io";
    private static final int MAX_BYTES = 4 << 20;
    private static final int MAX_PAGES = 200;

    /** Includes the manifest list types, so that every architecture gets the same digest. */
    private static final String MANIFESTS = "application/vnd.oci.image.index.v1+json,"
            + " application/vnd.docker.distribution.manifest.list.v2+json, application/vnd.oci.image.manifest.v1+json,"
            + " application/vnd.docker.distribution.manifest.v2+json";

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
            byte[] manifest = body(get(url(parts, "manifests/" + parts.group("tag")), registry(parts)));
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
                HttpURLConnection answer = get(page.get(), registry(parts));
                if (!(object(body(answer)).get("tags") instanceof JsonArray listed)) {
                    throw new IOException("the answer has no tags");
                }
                listed.asList().stream()
                        .filter(JsonElement::isJsonPrimitive)
                        .forEach(tag -> tags.add(tag.getAsString()));
                page = Download.nextPage(page.get(), answer);
            }
            return tags;
        } catch (IOException | IllegalArgumentException | JsonParseException e) {
            throw new IOException("cannot list the tags of " + parts.group("name") + ": " + e.getMessage(), e);
        }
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

    private HttpURLConnection get(URI url, String registry) throws IOException {
        HttpURLConnection answer = Download.request(url, Map.of("Accept", MANIFESTS), proxies);
        if (answer.getResponseCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            String challenge = Objects.requireNonNullElse(answer.getHeaderField("WWW-Authenticate"), "");
            answer.disconnect();
            Optional<String> login = login(registry);
            String authorization = challenge.toLowerCase(Locale.ROOT).startsWith("bearer ")
                    ? "Bearer " + token(url, challenge, login)
                    : login.orElseThrow(
                            () -> new IOException("the registry needs a login; run docker login " + registry));
            answer = Download.request(url, Map.of("Accept", MANIFESTS, "Authorization", authorization), proxies);
        }
        return answer;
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

    /** Credential helpers are not asked. */
    private Optional<String> login(String registry) throws IOException {
        Path file = Path.of(
                environment.getOrDefault("DOCKER_CONFIG", environment.getOrDefault("HOME", "") + "/.docker"),
                "config.json");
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
            throw new IOException(
                    switch (status) {
                        case 401, 403 ->
                            "the image does not exist, or the login of this host does not permit it (status " + status
                                    + ")";
                        case 404 -> "the registry has no such image or tag";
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
