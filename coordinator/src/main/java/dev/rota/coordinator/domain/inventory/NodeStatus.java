package dev.rota.coordinator.domain.inventory;

import dev.rota.contract.text.Labelled;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the observations of a cluster prove about one node's product. A node whose agent did not answer is missing from the view. Only nodes
 * that report a version count as witnesses for others, because a query on a stopped node can read only stale data.
 */
public enum NodeStatus implements Labelled {
    /** The product passes its health check. */
    SERVING,
    /** The product is proven not to run. */
    STOPPED,
    /** Neither is proven, so the product may be serving. */
    UNKNOWN;

    public static NodeStatus of(String node, Map<String, NodeObservation> view) {
        NodeObservation own = view.get(node);
        if (own == null) {
            return UNKNOWN;
        }
        return own.healthy() ? SERVING : mayServe(node, view).isEmpty() ? STOPPED : UNKNOWN;
    }

    /**
     * Why the product on a node may be serving. Empty if there is no sign of life, and either the conditions of {@code stop} pass or the
     * peers list their members without it. If the agent does not answer, the peers are the only evidence and the status stays unknown.
     */
    public static Optional<String> mayServe(String node, Map<String, NodeObservation> view) {
        Optional<NodeObservation> own = Optional.ofNullable(view.get(node));
        boolean proven = own.flatMap(NodeObservation::notStopped).isPresent();
        String unproven = own.isEmpty()
                ? "its agent does not answer"
                : "nothing proves that it has stopped: the recipe's 'stop' has no condition";
        return signOfLife(node, view)
                .or(() -> proven
                                || witnesses(view)
                                        .anyMatch(o -> o.members().isPresent()
                                                && own.map(NodeObservation::group)
                                                        .orElse(GroupId.NONE)
                                                        .equals(o.group()))
                        ? Optional.empty()
                        : Optional.of(unproven));
    }

    /** What the node or a peer reports that contradicts a stop. */
    public static Optional<String> signOfLife(String node, Map<String, NodeObservation> view) {
        NodeObservation own = view.get(node);
        if (own == null) {
            // Its member name is not known, so it may be any member that no observed node claims.
            Set<String> claimed =
                    view.values().stream().map(NodeObservation::member).collect(Collectors.toSet());
            return listed(witnesses(view).toList(), member -> !claimed.contains(member));
        }
        if (own.answers()) {
            return Optional.of(own.version().map(v -> "it runs " + v).orElse("it passes its health check"));
        }
        return own.notStopped()
                .filter(why -> !why.isEmpty())
                .map(why -> "a condition of 'stop' fails: " + why)
                .or(() -> listed(peers(own, view), own.member()::equals));
    }

    /** Whether any running node names this one as the master. The master's own checks do not matter. */
    public static boolean isMaster(String node, Map<String, NodeObservation> view) {
        return masters(view).contains(node);
    }

    /** Whether a running peer lists the node as a running member or as the master. */
    public static boolean listedByPeer(NodeObservation own, Map<String, NodeObservation> view) {
        return listed(peers(own, view), own.member()::equals).isPresent();
    }

    /** The nodes that a running node of their role names as the master. */
    public static Set<String> masters(Map<String, NodeObservation> view) {
        Set<List<String>> named = witnesses(view)
                .flatMap(o -> o.master().map(member -> List.of(o.group().role(), member)).stream())
                .collect(Collectors.toSet());
        return view.values().stream()
                .filter(o -> named.contains(List.of(o.group().role(), o.member())))
                .map(NodeObservation::node)
                .collect(Collectors.toSet());
    }

    /** Nodes of different roles can have the same member name, such as their host's address. */
    private static List<NodeObservation> peers(NodeObservation own, Map<String, NodeObservation> view) {
        return witnesses(view)
                .filter(o -> o.group().role().equals(own.group().role()))
                .toList();
    }

    private static Optional<String> listed(List<NodeObservation> witnesses, Predicate<String> member) {
        Stream<String> asMaster = witnesses.stream()
                .flatMap(o -> o.master().filter(member).map(m -> o.node() + " names " + m + " as the master").stream());
        Stream<String> asMember = witnesses.stream()
                .flatMap(o -> o.members().orElse(List.of()).stream()
                        .filter(member)
                        .map(m -> o.node() + " lists " + m + " as running"));
        return asMaster.findFirst().or(asMember::findFirst);
    }

    private static Stream<NodeObservation> witnesses(Map<String, NodeObservation> view) {
        return view.values().stream().filter(o -> o.version().isPresent());
    }
}
