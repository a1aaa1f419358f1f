package dev.rota.agent.action.compose.model;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The output of {@code docker compose config}, with the services of all profiles. */
public final class ProjectConfig {
    private final JsonFields json;
    private final SortedMap<String, ServiceConfig> services = new TreeMap<>();

    public ProjectConfig(JsonFields json) {
        this.json = json;
        json.at("services").members().forEach((name, service) -> services.put(name, new ServiceConfig(name, service)));
    }

    public String name() {
        return json.at("name").text();
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(services.keySet());
    }

    public List<ServiceConfig> services() {
        return List.copyOf(services.values());
    }

    /** A service that the files no longer have has no settings. */
    public ServiceConfig service(String name) {
        return services.getOrDefault(name, new ServiceConfig(name, new JsonFields(new JsonObject())));
    }

    /** Where its secrets come from: with {@code file} the paths, and with {@code environment} the names of the variables. */
    public List<String> secretSources(String kind) {
        return json.at("secrets").members().values().stream()
                .flatMap(secret -> secret.at(kind).texts().stream())
                .toList();
    }

    /** The jobs that the engine starts by a schedule. */
    public List<String> scheduledJobs() {
        return json.at("jobs").members().entrySet().stream()
                .filter(job ->
                        !job.getValue().at("triggers", "schedule").items().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    public String image(String service) {
        return service(service).image();
    }

    /** The services that have this one's image, itself included. */
    public SortedSet<String> sharingImage(String service) {
        return named(other -> other.name().equals(service)
                || (!other.image().isEmpty() && other.image().equals(image(service))));
    }

    public SortedSet<String> named(Predicate<ServiceConfig> filter) {
        return services.values().stream()
                .filter(filter)
                .map(ServiceConfig::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Profiles that enable these services, and as few others as possible. All profiles together can be invalid, as with alternatives
     * for CPU and GPU that share a container name.
     */
    public SortedSet<String> profilesFor(Collection<String> wanted) {
        Comparator<String> byOthersEnabled = Comparator.comparingInt(
                profile -> named(other -> other.profiles().contains(profile) && !wanted.contains(other.name()))
                        .size());
        SortedSet<String> active = new TreeSet<>();
        wanted.stream()
                .map(name -> service(name).profiles())
                .sorted(Comparator.comparingInt(List::size))
                .forEach(profiles -> {
                    if (Collections.disjoint(profiles, active)) {
                        profiles.stream().min(byOthersEnabled).ifPresent(active::add);
                    }
                });
        return active;
    }

    /** The configuration as Compose hashes it, with the id of a container in place of each reference to its service. It holds secrets. */
    public String resolved(Map<String, String> containerIds) {
        JsonElement copy = json.element().deepCopy();
        for (JsonFields service : new JsonFields(copy).at("services").members().values()) {
            for (String key : List.of("network_mode", "pid", "ipc")) {
                String mode = service.at(key).text();
                String id = mode.startsWith("service:") ? containerIds.get(mode.replaceFirst("service:", "")) : null;
                if (id != null) {
                    service.element().getAsJsonObject().addProperty(key, "container:" + id);
                }
            }
        }
        return copy.toString();
    }
}
