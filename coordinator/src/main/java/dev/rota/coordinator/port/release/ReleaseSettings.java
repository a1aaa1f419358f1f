package dev.rota.coordinator.port.release;

import com.google.protobuf.ByteString;
import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.domain.catalogue.ReleasePolicy;
import dev.rota.coordinator.domain.inventory.Inventory;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The sections {@code releases} and {@code policies} of the configuration.
 *
 * @param checkEvery empty if only clusters with a policy are checked without a request
 * @param mirror an HTTP or file URL that ends with a slash; it replaces the vendors' servers
 * @param keys the pinned OpenPGP keys by product, as they were in their files
 * @param githubToken may be empty
 * @param plainRegistries the registries without TLS, as {@code HOST[:PORT]}
 * @param policies by cluster
 */
public record ReleaseSettings(
        Optional<Duration> checkEvery,
        Optional<URI> mirror,
        Map<String, ByteString> keys,
        URI githubApi,
        String githubToken,
        List<String> plainRegistries,
        Map<String, ReleasePolicy> policies) {
    public static final ReleaseSettings NONE = new ReleaseSettings(
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            URI.create("https://api.github.com/"),
            "",
            List.of(),
            Map.of());

    private static final Duration POLICY_CHECK = Duration.ofHours(6);

    public Optional<ReleasePolicy> policy(String cluster) {
        return Optional.ofNullable(policies.get(cluster));
    }

    /** How often the cluster's source is checked; empty if only on request. */
    public Optional<Duration> interval(Inventory.Cluster cluster) {
        return checkEvery
                .filter(every -> !cluster.recipe().equals(Recipes.SYSTEM))
                .or(() -> policy(cluster.name()).map(policy -> POLICY_CHECK));
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "mirror " + mirror + ", policies " + policies;
    }
}
