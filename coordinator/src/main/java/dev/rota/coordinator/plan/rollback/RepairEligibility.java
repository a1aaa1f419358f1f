package dev.rota.coordinator.plan.rollback;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.Compensation;
import dev.rota.coordinator.domain.catalogue.Release;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.inventory.MembershipCheck;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.plan.data.DataAdvice;
import dev.rota.coordinator.plan.layout.BatchLayout;
import dev.rota.coordinator.plan.rollback.RepairPlanner.Inputs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** Decides whether Rota can return a node to service, or an operator must act first. */
final class RepairEligibility {
    private RepairEligibility() {}

    /** Why Rota cannot return the node to service; empty if it can. */
    static Optional<String> obstacle(Inputs in, String node, List<Compensation> out) {
        if (!in.cluster().nodeNames().contains(node)) {
            return Optional.of(gone(in, node));
        }
        NodeObservation o = in.observations().get(node);
        if (o == null) {
            return Optional.of("the agent of " + node + " does not answer: start it first");
        }
        boolean left = out.stream().anyMatch(c -> c.phase() == Phase.LEAVE);
        DataAdvice advice = new DataAdvice(in.cluster().name(), in.cluster().nodeNames(), in.recipe(), in.data());
        Optional<String> unfit = (o.version().isPresent()
                        ? advice.current(node, in.observations())
                        : installed(in, node, o)
                                .flatMap(release ->
                                        advice.startRefusal(node, release, left ? Map.of() : in.observations())))
                .map(r -> RefusalCode.DATA_UNKNOWN.matches(r.code())
                        ? "first say what happened to the data (DATA_UNKNOWN)"
                        : r.sentence());
        if (unfit.isPresent()) {
            return unfit;
        }

        if (o.version().isEmpty()) {
            Optional<String> obstacle = left
                    ? Optional.of("rule 4: " + node
                            + " is outside the cluster and does not answer: start the product, join it through a serving node, then try again"
                            + joinCommands(in, node, o))
                    : startObstacle(in, node, o);
            return Optional.ofNullable(in.failedRollbacks().get(node))
                    .map(failure -> failure + "; "
                            + obstacle.orElse("fix the cause, start the product with its own commands, then try again"))
                    .or(() -> obstacle);
        }
        if (left && in.cluster().nodes().size() == 1) {

            return Optional.of("rule 4: " + node
                    + " left the cluster, which can wipe its data, and no node is left to join; see 'rota recover "
                    + in.cluster().name() + "'");
        }
        boolean alone = BatchLayout.joins(in.recipe())
                && o.healthy()
                && o.members().filter(m -> m.size() == 1).isPresent()
                && in.observations().values().stream()
                                .filter(NodeObservation::healthy)
                                .count()
                        > 1
                && in.leftOver().stream().noneMatch(c -> c.phase() == Phase.LEAVE);
        if (left
                && !seesAll(in, o)
                && o.members().filter(m -> m.size() > 1).isPresent()
                && in.observations().values().stream()
                        .anyMatch(other ->
                                other.members().filter(m -> m.size() > 1).isEmpty())) {
            return Optional.of("rule 4: " + node + " returns to service once every node is a member again");
        }
        if ((left || alone) && !seesAll(in, o)) {
            return Optional.of("rule 4: " + node
                    + " is outside the cluster, and joining can wipe it: join it through a serving node with the product's own commands, then try again"
                    + replacement(in, node, o));
        }
        return o.healthy() || awaitsQuorum(in)
                ? Optional.empty()
                : Optional.of(
                        "rule 5: " + node + " does not serve (" + o.unhealthyReason() + "): repair it, then try again");
    }

    /** A node may be unable to join nodes of another release. */
    private static String replacement(Inputs in, String node, NodeObservation o) {
        return in.observations().values().stream()
                .filter(NodeObservation::healthy)
                .flatMap(peer -> peer.version().stream())
                .filter(v -> !o.version().equals(Optional.of(v)))
                .findFirst()
                .map(v -> ". If it cannot join nodes that run " + v
                        + ", and they serve all the data, set it up like them and run 'rota nodes replace " + node
                        + "'")
                .orElse("");
    }

    /** Whether no node serves because stopped nodes are missing from the quorum; the running ones recover with them. */
    static boolean awaitsQuorum(Inputs in) {
        return in.recipe().availability().quorum()
                && in.observations().values().stream().noneMatch(NodeObservation::healthy)
                && running(in) < majority(in);
    }

    static long running(Inputs in) {
        return in.observations().values().stream()
                .filter(o -> o.version().isPresent())
                .count();
    }

    static int majority(Inputs in) {
        return in.cluster().nodes().size() / 2 + 1;
    }

    /** A quorum product has no start order. Any other must start the node that stopped last, so all must be accounted for. */
    private static boolean startsUnaided(Inputs in, String node) {
        return in.recipe().availability().quorum()
                ? in.untouched().containsKey(node) || running(in) > 0
                : in.untouched().keySet().containsAll(in.cluster().nodeNames());
    }

    /** The recipe may have kept the product from starting, so its own phases are the reliable way. */
    private static String joinCommands(Inputs in, String node, NodeObservation o) {
        String command = "'rota-agent try " + in.recipe().name() + " --config FILE --set release.version="
                + installed(in, node, o).map(Version::text).orElse("VERSION");
        String manual = in.observations().values().stream()
                .filter(NodeObservation::healthy)
                .map(NodeObservation::member)
                .sorted()
                .findFirst()
                .map(peer -> ". On " + node + ", run " + command + " --set peer.member=" + peer
                        + " --yes --phase start', then the same with '--phase join'")
                .orElse("");
        return manual.isEmpty()
                ? ""
                : manual + ". If that fails, set " + node + " up like the serving nodes and run 'rota nodes replace "
                        + node + "'";
    }

    static String gone(Inputs in, String node) {
        return "node " + node + " is no longer in cluster " + in.cluster().name()
                + "; if the leftover was undone manually, record that with 'rota doctor "
                + in.cluster().name() + " ID --by-hand TEXT'";
    }

    private static boolean seesAll(Inputs in, NodeObservation o) {
        return MembershipCheck.disagreements(in.cluster(), in.observations()).isEmpty()
                && o.members()
                        .filter(m -> m.size() == in.cluster().nodes().size())
                        .isPresent();
    }

    private static Optional<String> startObstacle(Inputs in, String node, NodeObservation o) {
        String manualAdvice = ": start the product with its own commands, then try again";
        Optional<Version> installed = installed(in, node, o);
        boolean others = in.cluster().nodeNames().stream()
                .filter(n -> !n.equals(node))
                .flatMap(n -> Optional.ofNullable(in.observations().get(n)).stream())
                .anyMatch(NodeObservation::healthy);
        if (!in.recipe().phases().containsKey(Phase.START)) {
            return Optional.of(node + " is not running, and the recipe has no start phase" + manualAdvice);
        } else if (in.recipe().phases().containsKey(Phase.MIGRATE)
                && !in.untouched().containsKey(node)
                && new DataFit(in.recipe()).migrated(in.data(), node).isEmpty()) {
            return Optional.of(node + " is not running, and its data may have been migrated" + manualAdvice);
        } else if (installed.isEmpty()) {
            return Optional.of(
                    node + " is not running, and Rota cannot tell which release it has installed" + manualAdvice);
        } else if (!others && !startsUnaided(in, node)) {
            return Optional.of("no node of " + in.cluster().name() + " serves" + first(in)
                    + " with the product's own commands, then try again");
        }
        TreeSet<Version> versions = new TreeSet<>(List.of(installed.get()));
        in.observations().values().forEach(x -> x.version().ifPresent(versions::add));
        return versions.size() > 2
                ? Optional.of("rule 11: with " + node + ", the cluster would run more than two versions: " + versions)
                : Optional.empty();
    }

    /** Advises the operator which node to start first when none serves. */
    private static String first(Inputs in) {
        List<String> members = in.cluster().nodeNames().stream()
                .filter(n -> in.leftOver().stream().noneMatch(c -> c.node().equals(n) && c.phase() == Phase.LEAVE))
                .toList();
        return members.size() == 1
                ? ", and only " + members.get(0) + " is still in the cluster: start it first and join the others to it"
                : in.recipe().availability().quorum()
                        ? ", and the rollout's changes are incomplete: finish them and start all nodes"
                        : ", and Rota cannot start all nodes in order: start the one that was stopped last";
    }

    /** The release that is installed on a node whose product does not run. */
    static Optional<Version> installed(Inputs in, String node, NodeObservation o) {
        return o.survey()
                .flatMap(Survey::installed)
                .or(() -> Release.from(o.artifactSha256(), in.releases()).map(Release::version))
                .or(() -> Optional.ofNullable(in.untouched().get(node)))
                .or(() -> Optional.ofNullable(in.installed().get(node))
                        .filter(v -> o.artifactSha256().isEmpty()));
    }
}
