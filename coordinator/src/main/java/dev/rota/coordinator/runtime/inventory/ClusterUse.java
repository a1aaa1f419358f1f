package dev.rota.coordinator.runtime.inventory;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.plan.ComposeProject;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.script.Run;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the rollouts and script runs that a change of a cluster's nodes would disturb. */
final class ClusterUse {
    private ClusterUse() {}

    /**
     * Why a cluster may not change from {@code before} to {@code after}, which is empty if the cluster goes away. A run that waits for
     * its window or has stopped plans its operations later, so it objects only to losing the cluster or a node that it names.
     */
    static Optional<Refusal> objection(
            CoordinatorState state, Inventory.Cluster before, Optional<Inventory.Cluster> after) {
        Optional<RolloutState> rollout = state.active(before.name());
        if (rollout.isPresent()) {
            String id = rollout.get().id();
            return Optional.of(new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.CLUSTER_BUSY,
                    "the nodes of cluster " + before.name() + " cannot change while rollout " + id + " is "
                            + rollout.get().status().label() + "; wait for its end, or"
                            + (rollout.get().status() instanceof RolloutStatus.Stopping s && s.abort()
                                    ? ", if a host has died, end it at once as an admin: rota rollouts abort " + id
                                            + " --force --reason TEXT"
                                    : " abort it: rota rollouts abort " + id)));
        }
        Set<String> leaving = new TreeSet<>(before.nodeNames());
        after.ifPresent(cluster -> cluster.nodeNames().forEach(leaving::remove));
        for (Run run : state.runs().unfinished()) {
            List<Script.Step> left = run.script().allSteps().stream()
                    .skip(run.ends().size())
                    .filter(step -> step.cluster().equals(Optional.of(before.name())))
                    .toList();
            boolean needed = after.isEmpty()
                    || run.work().isPresent()
                    || left.stream().flatMap(ClusterUse::namedNodes).anyMatch(leaving::contains);
            if (!left.isEmpty() && needed) {
                return Optional.of(new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.RUN_UNFINISHED,
                        "the nodes of cluster " + before.name() + " cannot change while run " + run.id()
                                + " has steps left for them; wait for its end, or abort it: rota run abort "
                                + run.id()));
            }
        }
        return Optional.empty();
    }

    /** Why the inventory may not change for a rollout on shared hosts: who shares them, or the clusters whose nodes a patch takes out. */
    static Optional<Refusal> hostsInUse(CoordinatorState state, Inventory before, Inventory after) {
        Map<String, List<String>> was = before.neighbours();
        Map<String, List<String>> becomes = after.neighbours();
        return state.inOrder().stream()
                .filter(r -> !r.status().ended() && !r.plan().operation().spansAllClusters())
                .filter(r -> ComposeProject.only(r.plan()).isEmpty())
                .filter(r -> r.plan().members().stream()
                                .anyMatch(m -> !Objects.equals(was.get(m.node()), becomes.get(m.node())))
                        || r.plan().safeguards().neighbours().stream()
                                .anyMatch(n -> !before.cluster(n.cluster())
                                        .map(Inventory.Cluster::nodes)
                                        .equals(after.cluster(n.cluster()).map(Inventory.Cluster::nodes))))
                .findFirst()
                .map(r -> new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.CLUSTER_BUSY,
                        "the clusters on the hosts of rollout " + r.id() + " cannot change while it is "
                                + r.status().label() + "; wait for its end, or abort it: rota rollouts abort "
                                + r.id()));
    }

    /** Why no cluster of that name may be created. */
    static Optional<Refusal> nameClash(CoordinatorState state, String cluster) {
        if (state.runs().standing().containsKey(cluster)) {
            return Optional.of(new Refusal(
                    Refusal.Kind.REFUSED,
                    RefusalCode.NAME_TAKEN,
                    "'" + cluster + "' is the name of a standing script; choose another name for the cluster"));
        }
        return state.runs().all().stream()
                .filter(run -> run.script().name().equals(cluster))
                .findFirst()
                .map(run -> new Refusal(
                        Refusal.Kind.REFUSED,
                        RefusalCode.NAME_TAKEN,
                        "'" + cluster + "' is the name of the script of run " + run.id()
                                + ", so rollout ids would clash with run ids; choose another name for the cluster"));
    }

    private static Stream<String> namedNodes(Script.Step step) {
        return Stream.concat(
                step.operation().stream().flatMap(ClusterUse::namedNodes),
                step.command().map(Task.Command::selection).stream()
                        .flatMap(nodes -> Stream.concat(nodes.only().stream(), nodes.excluded().stream())));
    }

    private static Stream<String> namedNodes(Task.Operation operation) {
        RolloutOptions options = operation.request().options();
        return Stream.of(
                        options.selection().only(),
                        options.selection().excluded(),
                        options.canaries().nodes())
                .flatMap(List::stream);
    }
}
