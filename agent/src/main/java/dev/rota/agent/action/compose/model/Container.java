package dev.rota.agent.action.compose.model;

import dev.rota.contract.text.Labelled;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of {@code docker container inspect}. Its labels, variables, ports and anonymous volumes include those of its image.
 *
 * @param reference the image's name when the container was created
 * @param restartPolicy as {@code docker update} takes it
 * @param namespacesOf the ids or names of the containers whose network, processes or IPC it has
 */
public record Container(
        String id,
        String name,
        String created,
        String imageId,
        String reference,
        Map<String, String> labels,
        Map<String, String> environment,
        List<String> startCommand,
        State state,
        String restartPolicy,
        SortedSet<Integer> exposedPorts,
        List<Attachment> mounts,
        SortedMap<String, Endpoint> networks,
        boolean onHostNetwork,
        List<String> namespacesOf) {
    public static final String LABEL = "com.docker.compose.";
    public static final String NO_RESTART = "no";
    private static final Pattern COMPOSE_NAME = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._-]+");
    private static final Pattern TCP_PORT = Pattern.compile("(\\d{1,5})/tcp");
    private static final String OTHER_CONTAINER = "container:";

    public enum Status implements Labelled {
        CREATED,
        RUNNING,
        PAUSED,
        RESTARTING,
        REMOVING,
        EXITED,
        DEAD
    }

    public enum Health implements Labelled {
        UNCHECKED,
        STARTING,
        HEALTHY,
        UNHEALTHY
    }

    public record State(
            Status status, Health health, int pid, int exitCode, int restarts, String startedAt, String finishedAt) {}

    /** A bind mount, or a volume if {@code volume} is not empty. {@code source} is the whole volume, also if only its {@code subpath} is mounted. */
    public record Attachment(String path, String source, String volume, String subpath, boolean writable) {
        public boolean isAnonymous() {
            return volume.matches("[0-9a-f]{64}");
        }
    }

    /** The addresses are empty while the container does not run. */
    public record Endpoint(String address, String macAddress, Set<String> names) {}

    public static Container of(JsonFields json) {
        JsonFields config = json.at("Config");
        JsonFields host = json.at("HostConfig");
        String name = json.at("Name").text().replaceFirst("^/", "");
        return new Container(
                json.at("Id").text(),
                name,
                json.at("Created").text(),
                json.at("Image").text(),
                config.at("Image").text(),
                config.at("Labels").textsByKey(),
                config.at("Env").assignments(),
                Image.startCommand(config),
                state(json),
                restartPolicy(host.at("RestartPolicy")),
                tcpPorts(config.at("ExposedPorts")),
                mounts(json.at("Mounts"), host.at("Mounts")),
                networks(json.at("NetworkSettings", "Networks"), name),
                host.at("NetworkMode").text().equals("host"),
                Stream.of("NetworkMode", "PidMode", "IpcMode")
                        .map(key -> host.at(key).text())
                        .filter(mode -> mode.startsWith(OTHER_CONTAINER))
                        .map(mode -> mode.substring(OTHER_CONTAINER.length()))
                        .toList());
    }

    private static State state(JsonFields json) {
        JsonFields state = json.at("State");
        // A status that a later engine adds must not pass for a stopped or a working container.
        Status status = Stream.of(Status.values())
                .filter(known -> known.label().equals(state.at("Status").text()))
                .findFirst()
                .orElse(Status.RESTARTING);
        Health health = Stream.of(Health.values())
                .filter(known ->
                        known.label().equals(state.at("Health", "Status").text()))
                .findFirst()
                .orElse(Health.UNCHECKED);
        return new State(
                status,
                health,
                state.at("Pid").number(),
                state.at("ExitCode").number(),
                json.at("RestartCount").number(),
                state.at("StartedAt").text(),
                state.at("FinishedAt").text());
    }

    private static String restartPolicy(JsonFields policy) {
        String name = policy.at("Name").text();
        int retries = policy.at("MaximumRetryCount").number();
        return name.isEmpty() ? NO_RESTART : name + (retries > 0 ? ":" + retries : "");
    }

    private static SortedSet<Integer> tcpPorts(JsonFields exposed) {
        return exposed.members().keySet().stream()
                .map(TCP_PORT::matcher)
                .filter(Matcher::matches)
                .map(port -> Integer.valueOf(port.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Attachment> mounts(JsonFields mounts, JsonFields specifications) {
        return mounts.items().stream()
                .filter(mount ->
                        Set.of("bind", "volume").contains(mount.at("Type").text()))
                .map(mount -> new Attachment(
                        mount.at("Destination").text(),
                        mount.at("Source").text(),
                        mount.at("Name").text(),
                        subpath(mount.at("Destination").text(), specifications),
                        mount.at("RW").isTrue()))
                .sorted(Comparator.comparing(Attachment::path))
                .toList();
    }

    private static String subpath(String destination, JsonFields specifications) {
        return specifications.items().stream()
                .filter(mount -> names(mount.at("Target").text()).equals(names(destination)))
                .map(mount -> mount.at("VolumeOptions", "Subpath").text())
                .findFirst()
                .orElse("");
    }

    private static List<String> names(String path) {
        return Stream.of(path.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
    }

    private static SortedMap<String, Endpoint> networks(JsonFields networks, String name) {
        SortedMap<String, Endpoint> endpoints = new TreeMap<>();
        networks.members().forEach((network, endpoint) -> {
            Set<String> names = new TreeSet<>(endpoint.at("Aliases").texts());
            names.addAll(endpoint.at("DNSNames").texts());
            names.add(name);
            String address = endpoint.at("IPAddress").text();
            endpoints.put(
                    network,
                    new Endpoint(
                            address.matches("[\\d.]+") ? address : "",
                            endpoint.at("MacAddress").text(),
                            names));
        });
        return endpoints;
    }

    /** As {@code docker ps} shows it. */
    public String shortId() {
        return id.substring(0, Math.min(id.length(), 12));
    }

    /** Empty unless it is a container of a Compose service. */
    public String project() {
        return composeName("project");
    }

    /** Empty unless it is a container of a Compose service. Otherwise it is safe as the name of a file. */
    public String service() {
        return composeName("service");
    }

    private String composeName(String key) {
        boolean madeByCompose = label("oneoff").equals("False")
                && COMPOSE_NAME.matcher(label("project")).matches()
                && COMPOSE_NAME.matcher(label("service")).matches();
        return madeByCompose ? label(key) : "";
    }

    /** The value of one of Compose's labels, or empty. */
    public String label(String key) {
        return labels.getOrDefault(LABEL + key, "");
    }

    /** Whether it has processes, or is about to have them again. */
    public boolean isActive() {
        return Set.of(Status.RUNNING, Status.PAUSED, Status.RESTARTING).contains(state.status());
    }

    public boolean hasSucceeded() {
        return state.status() == Status.EXITED && state.exitCode() == 0;
    }

    /** Whether it has ended well, and nothing will start it again. */
    public boolean isFinishedJob() {
        return hasSucceeded() && (restartPolicy.equals(NO_RESTART) || restartPolicy.startsWith("on-failure"));
    }

    public boolean isInNamespaceOf(Container other) {
        return namespacesOf.stream().anyMatch(key -> key.equals(other.name) || other.id.startsWith(key));
    }

    /** Its address on the first of its networks. */
    public Optional<String> address() {
        return networks.values().stream()
                .map(Endpoint::address)
                .filter(address -> !address.isEmpty())
                .findFirst();
    }

    /** The names under which another container reaches this one. */
    public Set<String> namesSeenBy(Container other) {
        return networks.entrySet().stream()
                .filter(network -> other.networks.containsKey(network.getKey()))
                .flatMap(network -> network.getValue().names().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Its variables hold secrets. */
    @Override
    public String toString() {
        return name;
    }
}
