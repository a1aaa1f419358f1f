package dev.rota.coordinator.ledger;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.catalogue.ReleaseVeto;
import dev.rota.coordinator.domain.plan.Plan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds withdrawn releases, whether or not the catalogue has their files. */
public final class Withdrawals {
    private Withdrawals() {}

    /** The catalogue's releases of a product and the withdrawn ones outside it, which have no artifact; by version. */
    public static List<Release> withCatalogue(CoordinatorState s, String product) {
        return Stream.concat(
                        s.releasesOf(product).stream(),
                        s.registry().releases().vetoes(product, "").stream().map(Withdrawals::release))
                .sorted(Comparator.comparing(Release::version))
                .toList();
    }

    public static List<Release> of(CoordinatorState s, String product) {
        return withCatalogue(s, product).stream()
                .filter(r -> r.withdrawn().isPresent())
                .toList();
    }

    /** The releases that were withdrawn without being in the catalogue, and have not been removed. */
    public static List<Release> unfetched(CoordinatorState s, String product) {
        return s.registry().releases().vetoes(product, "").stream()
                .filter(v -> v.cause() == ReleaseVeto.Cause.WITHDRAWN)
                .map(Withdrawals::release)
                .toList();
    }

    public static Optional<Release> unfetched(CoordinatorState s, String product, Version version) {
        return unfetched(s, product).stream()
                .filter(r -> r.version().equals(version))
                .findFirst();
    }

    /** Whether the catalogue, a source or a node has the release. Any other version is probably mistyped. */
    public static boolean possible(CoordinatorState s, String product, Version version) {
        return withCatalogue(s, product).stream().anyMatch(r -> r.version().equals(version))
                || s.registry().watches().values().stream()
                        .anyMatch(w -> w.product().equals(product) && w.offers().containsKey(version))
                || s.clusterFacts().recorded().entrySet().stream()
                        .anyMatch(e -> e.getValue().version().equals(version)
                                && s.inventory()
                                        .clusterOf(e.getKey())
                                        .filter(c -> c.recipe().equals(product))
                                        .isPresent());
    }

    /** Whether the plan is a recovery that may install a withdrawn release: any but the reversal of a rollback. */
    public static boolean ignoredBy(CoordinatorState s, Plan plan) {
        return plan.operation().recovers()
                && plan.rollbackOf()
                        .flatMap(s::rollout)
                        .filter(r -> r.plan().returnsToOlder())
                        .isEmpty();
    }

    private static Release release(ReleaseVeto v) {
        return new Release(
                        v.product(),
                        v.version(),
                        Release.ArtifactRef.NONE,
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        v.at(),
                        v.by())
                .withdrawn(v.withdrawal());
    }
}
