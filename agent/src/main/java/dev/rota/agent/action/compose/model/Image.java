package dev.rota.agent.action.compose.model;

import dev.rota.internal.release.ImageNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of {@code docker image inspect}.
 *
 * @param digests as {@code REPOSITORY@DIGEST}. The containerd store also derives them for images that no registry has.
 */
public record Image(
        String id,
        List<String> tags,
        List<String> digests,
        String created,
        String architecture,
        Map<String, String> labels,
        Map<String, String> environment,
        Set<String> volumes,
        List<String> startCommand,
        List<String> layers) {
    private static final Pattern SERIES = Pattern.compile("(?:\\d+:)?(\\d+\\.\\d+).*");

    public static Image of(JsonFields json) {
        JsonFields config = json.at("Config");
        return new Image(
                json.at("Id").text(),
                json.at("RepoTags").texts(),
                json.at("RepoDigests").texts(),
                json.at("Created").text(),
                json.at("Architecture").text(),
                config.at("Labels").textsByKey(),
                config.at("Env").assignments(),
                config.at("Volumes").members().keySet(),
                startCommand(config),
                json.at("RootFS", "Layers").texts());
    }

    static List<String> startCommand(JsonFields config) {
        return Stream.concat(config.at("Entrypoint").texts().stream(), config.at("Cmd").texts().stream())
                .toList();
    }

    /** For messages. */
    public String name() {
        return Stream.concat(tags.stream(), digests.stream()).findFirst().orElse(id);
    }

    /** Empty if it has none. */
    public String versionLabel() {
        return labels.getOrDefault("org.opencontainers.image.version", "");
    }

    /** By which it can be pulled again from the repository of a reference. */
    public Optional<String> digestIn(String reference) {
        return digests.stream()
                .filter(digest -> ImageNames.repository(digest).equals(ImageNames.repository(reference)))
                .findFirst();
    }

    /** Whether its id is a manifest's digest, as in the containerd store. Its digests then do not prove that it was pulled or pushed. */
    public boolean isIdentifiedByManifest() {
        return digests.stream().anyMatch(digest -> digest.endsWith("@" + id));
    }

    /** The major version of a database, as the official images state it, and those built on them. */
    public Optional<String> databaseMajor() {
        // MYSQL_MAJOR can be the name of a track, such as "innovation".
        return Stream.of("PG_MAJOR", "MYSQL_MAJOR", "MONGO_MAJOR")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(major -> major.matches("\\d[\\d.]*"))
                .findFirst()
                .or(() -> Stream.of("MARIADB_VERSION", "MYSQL_VERSION")
                        .map(name -> SERIES.matcher(environment.getOrDefault(name, "")))
                        .filter(Matcher::matches)
                        .map(version -> version.group(1))
                        .findFirst());
    }
}
