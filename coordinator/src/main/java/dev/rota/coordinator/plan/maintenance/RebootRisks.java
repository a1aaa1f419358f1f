package dev.rota.coordinator.plan.maintenance;

import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the services in a host's census that a reboot puts at risk. */
final class RebootRisks {
    private static final String SERVICE = "service ";

    /** The units of products that need a majority, by a word that the name of their recipe would contain. */
    private static final Map<String, String> QUORUM_UNITS = Map.of(
            "etcd", "etcd",
            "rabbitmq", "rabbitmq-server",
            "redis", "(redis|valkey)-sentinel",
            "zookeeper", "(confluent-)?zookeeper",
            "consul", "consul",
            "corosync", "corosync",
            "ceph", "ceph(-[0-9a-f-]+@|-)mon.*",
            "seaweed", "(seaweedfs|weed)-master");

    private RebootRisks() {}

    /** The warnings about a node's host, whose agents have these recipes. */
    static List<String> of(NodeObservation node, Set<String> recipes) {
        List<CensusItem> services = Optional.ofNullable(node.census().get(Census.HOST)).stream()
                .flatMap(Census::stream)
                .filter(item -> item.name().startsWith(SERVICE))
                .toList();
        Stream<String> disabled = services.stream()
                .filter(item -> item.is(CensusItem.Mark.DISABLED))
                .map(item -> unit(item) + " runs but is not enabled, so the host does not start it after a reboot");
        Stream<String> unjoined = services.stream()
                .map(RebootRisks::unit)
                .filter(unit -> QUORUM_UNITS.entrySet().stream()
                        .anyMatch(product -> unit.matches(product.getValue() + "(@.*)?\\.service")
                                && recipes.stream().noneMatch(recipe -> recipe.contains(product.getKey()))))
                .map(
                        unit -> unit
                                + " may be part of a quorum, which Rota cannot protect during the reboot unless you join it too");
        return Stream.concat(disabled, unjoined).toList();
    }

    private static String unit(CensusItem service) {
        return service.name().substring(SERVICE.length());
    }
}
