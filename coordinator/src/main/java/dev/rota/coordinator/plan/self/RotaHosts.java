package dev.rota.coordinator.plan.self;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.ObservedModules;
import dev.rota.coordinator.domain.plan.Operation;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.rollout.cluster.SelfUpgradeRules;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Matches the coordinators to the nodes whose hosts run them, and finds what prevents a self-upgrade. */
public final class RotaHosts {
    private final SelfUpgradeRequest request;
    private final List<Inventory.Node> nodes;
    private final Map<String, NodeObservation> view;
    private final Map<String, RotaInstallation> installations = new TreeMap<>();

    /** {@code view} is as for {@link SelfUpgradeRules}; {@code answers} are those of the selected nodes to the recipe's query. */
    public RotaHosts(
            SelfUpgradeRequest request,
            Inventory inventory,
            Map<String, NodeObservation> view,
            Map<String, ObservedModules> answers) {
        this.request = request;
        this.nodes =
                inventory.clusters().stream().flatMap(c -> c.nodes().stream()).toList();
        this.view = view;
        Set<String> processes = new TreeSet<>();
        for (Inventory.Node node : nodes) {
            RotaInstallation found = RotaInstallation.of(answers.get(node.name()));
            // One turn upgrades all nodes of a process.
            if (request.selection().includes(node.name())
                    && (found.process().isEmpty() || processes.add(found.process()))) {
                installations.put(node.name(), found);
            }
        }
    }

    List<Inventory.Node> nodes() {
        return nodes;
    }

    /** Whether the turn of another node of the same process upgrades this one. */
    boolean sharesTurn(String node) {
        return request.selection().includes(node) && !installations.containsKey(node);
    }

    private Stream<String> selected() {
        return nodes.stream().map(Inventory.Node::name).filter(installations::containsKey);
    }

    /** The selected nodes on whose hosts an older version runs, in the order of the inventory. */
    List<String> outdated() {
        return selected().filter(node -> isOlder(version(node))).toList();
    }

    /** The coordinator of this installation that runs on a node's host. */
    Optional<NodeObservation> coordinator(String node) {
        return Optional.ofNullable(installations.get(node))
                .flatMap(found -> Optional.ofNullable(view.get(SelfUpgradeRules.key(found.coordinator()))));
    }

    int voters() {
        return SelfUpgradeRules.coordinators(view).get(0).voters().orElseThrow().size();
    }

    /** The oldest version that runs on a node's host, if any is known. */
    Optional<Version> version(String node) {
        return Stream.concat(Optional.ofNullable(view.get(node)).stream(), coordinator(node).stream())
                .flatMap(program -> program.version().stream())
                .min(Comparator.naturalOrder());
    }

    private boolean isOlder(Optional<Version> version) {
        return version.filter(v -> v.compareTo(request.to()) < 0).isPresent();
    }

    /** The first reason why no plan can be made. */
    public Optional<Refused> refusal() {
        List<NodeObservation> coordinators = SelfUpgradeRules.coordinators(view);
        return Stream.of(
                        Stream.concat(request.selection().only().stream(), request.selection().excluded().stream())
                                .map(this::unknownNode),
                        coordinators.stream().map(this::coordinatorRefusal),
                        selected().map(this::nodeRefusal),
                        coordinators.stream().map(this::hostRefusal),
                        Stream.of(nothingToDo()))
                .flatMap(Function.identity())
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Refused> unknownNode(String name) {
        return nodes.stream().anyMatch(n -> n.name().equals(name))
                ? Optional.empty()
                : refused(RefusalCode.SELECTION, "there is no node '" + name + "'; see 'rota nodes'");
    }

    private Optional<Refused> coordinatorRefusal(NodeObservation coordinator) {
        if (coordinator.version().isPresent()) {
            return downgrade(coordinator.node() + " runs", coordinator.version());
        }
        return coordinator.healthy()
                ? refused(RefusalCode.VERSION_UNKNOWN, coordinator.node() + " does not report a release version")
                : refused(
                        RefusalCode.NOT_CONNECTED,
                        coordinator.node() + " " + coordinator.unhealthyReason()
                                + "; start it, or remove it with 'rota coordinators remove " + coordinator.member()
                                + "'");
    }

    private Optional<Refused> nodeRefusal(String node) {
        String exclude = "leave it out with --exclude " + node;
        NodeObservation agent = view.get(node);
        if (agent == null) {
            return refused(
                    RefusalCode.NODE_SILENT, "the agent of " + node + " is not connected; start it, or " + exclude);
        }
        RotaInstallation found = Objects.requireNonNull(installations.get(node));
        Optional<Refused> newer = downgrade("the agent of " + node + " runs", agent.version())
                .or(() -> downgrade(node + " has the package", found.installed()));
        if (newer.isPresent() || version(node).equals(Optional.of(request.to()))) {
            return newer;
        }
        if (!found.obstacle().isEmpty() || agent.version().isEmpty()) {
            String why = found.obstacle().isEmpty() ? "its agent does not report a release version" : found.obstacle();
            return refused(
                    RefusalCode.UNSUPPORTED_INSTALLATION,
                    "Rota cannot upgrade itself on " + node + ": " + why + "; " + exclude
                            + " and upgrade it manually afterwards");
        }
        return request.platforms().isEmpty() || request.platforms().contains(found.platform())
                ? Optional.empty()
                : refused(
                        RefusalCode.BAD_ARTIFACT,
                        node + " needs a package for " + found.platform() + ", but those given are for "
                                + String.join(", ", request.platforms()) + "; add it with --package, or " + exclude);
    }

    private Optional<Refused> downgrade(String subject, Optional<Version> version) {
        return version.filter(v -> v.compareTo(request.to()) > 0)
                .map(v -> new Refused(
                        RefusalCode.DOWNGRADE,
                        subject + " " + v + ", which is newer than " + request.to() + "; "
                                + Operation.SelfUpgrade.ONE_WAY));
    }

    private Optional<Refused> hostRefusal(NodeObservation coordinator) {
        List<String> hosts = selected()
                .filter(node -> coordinator(node).equals(Optional.of(coordinator)))
                .toList();
        if (hosts.size() > 1) {
            return refused(
                    RefusalCode.UNSUPPORTED_INSTALLATION,
                    String.join(" and ", hosts) + " each run a " + coordinator.node()
                            + "; stop the one that is not a member, or leave its node out with --exclude");
        }
        return hosts.isEmpty() && isOlder(coordinator.version())
                ? refused(
                        RefusalCode.UNSUPPORTED_INSTALLATION,
                        coordinator.node()
                                + " must be upgraded before the agents, but no selected node runs it from the"
                                + " package; add an agent to its host with 'rota-agent join --recipe rota', or upgrade"
                                + " it manually first")
                : Optional.empty();
    }

    private Optional<Refused> nothingToDo() {
        return outdated().isEmpty()
                ? refused(
                        RefusalCode.UP_TO_DATE, "all coordinators and selected agents already run Rota " + request.to())
                : Optional.empty();
    }

    private static Optional<Refused> refused(RefusalCode code, String sentence) {
        return Optional.of(new Refused(code, sentence));
    }
}
