package dev.rota.agent.action.compose.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A service in the output of {@code docker compose config}. Two are equal if all their settings are. */
public record ServiceConfig(String name, JsonFields json) {
    private static final String OTHER_SERVICE = "service:";

    /** What a service waits for in one that it depends on. */
    public enum Dependency {
        STARTED,
        HEALTHY,
        COMPLETED,
        OPTIONAL
    }

    /** Empty if it only has {@code build}. */
    public String image() {
        return json.at("image").text();
    }

    public boolean isBuilt() {
        return json.at("build").exists();
    }

    /** Empty unless the files choose an architecture. */
    public String platform() {
        return json.at("platform").text();
    }

    public String pullPolicy() {
        return json.at("pull_policy").text();
    }

    public List<String> profiles() {
        return json.at("profiles").texts();
    }

    public Map<String, String> environment() {
        return json.at("environment").textsByKey();
    }

    public List<String> command() {
        return json.at("command").texts();
    }

    public boolean replacesCommand() {
        return json.at("command").exists() || json.at("entrypoint").exists();
    }

    public SortedMap<String, Dependency> dependencies() {
        SortedMap<String, Dependency> all = new TreeMap<>();
        json.at("depends_on").members().forEach((other, how) -> all.put(other, dependency(how)));
        return all;
    }

    private static Dependency dependency(JsonFields how) {
        if (how.at("required").text().equals("false")) {
            return Dependency.OPTIONAL;
        }
        return switch (how.at("condition").text()) {
            case "service_healthy" -> Dependency.HEALTHY;
            case "service_completed_successfully" -> Dependency.COMPLETED;
            default -> Dependency.STARTED;
        };
    }

    /** The service whose network it has. */
    public Optional<String> networkProvider() {
        return provider("network_mode");
    }

    /** The services whose network, processes or volumes it has. */
    public List<String> providers() {
        return Stream.concat(
                        Stream.of("network_mode", "pid", "ipc").flatMap(key -> provider(key).stream()),
                        json.at("volumes_from").texts().stream()
                                .filter(from -> !from.startsWith("container:"))
                                .map(from -> from.replaceFirst(":.*", "")))
                .toList();
    }

    private Optional<String> provider(String key) {
        return Optional.of(json.at(key).text())
                .filter(mode -> mode.startsWith(OTHER_SERVICE))
                .map(mode -> mode.substring(OTHER_SERVICE.length()));
    }

    public boolean onHostNetwork() {
        return json.at("network_mode").text().equals("host");
    }

    /** The names that it has on the project's networks, beside its own. */
    public List<String> aliases() {
        return Stream.concat(
                        Stream.of(
                                json.at("container_name").text(),
                                json.at("hostname").text()),
                        json.at("networks").members().values().stream()
                                .flatMap(network -> network.at("aliases").texts().stream()))
                .filter(alias -> !alias.isEmpty())
                .toList();
    }

    public boolean publishesPorts() {
        return !json.at("ports").items().isEmpty();
    }

    /** Whether users reach it: through a port of the host, or through a proxy that reads its labels or variables. */
    public boolean isReachable() {
        boolean hasPort =
                publishesPorts() || onHostNetwork() || networkProvider().isPresent();
        boolean isRouted = !environment().getOrDefault("VIRTUAL_HOST", "").isEmpty()
                || json.at("labels").members().keySet().stream()
                        .anyMatch(label -> label.startsWith("traefik.http") || label.startsWith("caddy"));
        return hasPort || isRouted;
    }

    /** The paths in the container at which the files mount something. */
    public List<String> mountPaths() {
        return json.at("volumes").items().stream()
                .map(volume -> volume.at("target").text())
                .toList();
    }

    /** Whether it gets files, in which settings such as its database's host could be. */
    public boolean getsFiles() {
        return Stream.of("volumes", "volumes_from", "configs", "secrets")
                .anyMatch(key -> !json.at(key).items().isEmpty());
    }

    /** The images that its {@code pre_start} hooks name. */
    public List<String> hookImages() {
        return json.at("pre_start").items().stream()
                .map(hook -> hook.at("image").text())
                .filter(image -> !image.isEmpty())
                .toList();
    }

    /** Its settings hold secrets. */
    @Override
    public String toString() {
        return name;
    }
}
