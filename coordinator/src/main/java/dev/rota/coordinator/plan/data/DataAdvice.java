package dev.rota.coordinator.plan.data;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.data.ClusterData;
import dev.rota.coordinator.domain.data.DataFit;
import dev.rota.coordinator.domain.data.DataState;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.plan.PlanResult.Refused;
import dev.rota.coordinator.plan.layout.BatchLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why a release must not run on some data, and how to repair that manually. */
public record DataAdvice(String cluster, List<String> nodes, Recipe recipe, ClusterData data) {
    /** The problem of the first node whose release does not fit its data. */
    public Optional<Refused> current(Map<String, NodeObservation> view) {
        return nodes.stream().flatMap(node -> current(node, view).stream()).findFirst();
    }

    /** Why the release that a node runs or has installed does not fit its data. */
    public Optional<Refused> current(String node, Map<String, NodeObservation> view) {
        Optional<NodeObservation> seen = Optional.ofNullable(view.get(node));
        Optional<Version> running = seen.flatMap(NodeObservation::version);
        return running.isPresent()
                ? misfit(node, running.get(), true)
                : seen.flatMap(NodeObservation::survey)
                        .flatMap(Survey::installed)
                        .or(() -> Optional.ofNullable(data.installed().get(node)))
                        .flatMap(release -> startRefusal(node, release, view));
    }

    /** A half-migrated shared store, even if the nodes can use it. */
    public Optional<Refused> halfMigrated() {
        return new DataFit(recipe)
                .halfMigrated(data.shared())
                .map(misfit -> refusal(misfit, "", misfit.state().version(), true));
    }

    /** Why a node must not start the release that it has installed. */
    public Optional<Refused> startRefusal(String node, Version release, Map<String, NodeObservation> view) {
        return misfit(node, release, false)
                .or(() -> leftBehind(node, release))
                .or(() -> cannotMix(node, release, view.values().stream().flatMap(o -> o.version().stream())));
    }

    public DataQuestions questions() {
        return new DataQuestions(cluster, nodes, new DataFit(recipe), data);
    }

    /** A stopped node must not start beside releases for which the recipe demands a full stop, unless a soft upgrade was cleared. */
    Optional<Refused> cannotMix(String node, Version release, Stream<Version> running) {
        return running.filter(other -> recipe.clustering().clustered() && !new DataFit(recipe).mixes(release, other))
                .filter(other -> data.target()
                        .filter(t -> t.soft() && List.of(release, other).contains(t.version()))
                        .isEmpty())
                .findFirst()
                .map(other -> new Refused(
                        RefusalCode.MIXED_VERSIONS,
                        node + " has " + release + ", which must not run beside " + other,
                        alignment(node, other)));
    }

    /** How a node gets the release of the others. Installing it helps only if the node's data fits. */
    private String alignment(String node, Version other) {
        if (new DataFit(recipe).misfit(data, node, other).isEmpty()) {
            return reinstall(node, other);
        }
        return BatchLayout.joins(recipe) && !new DataFit(recipe).sharesData()
                ? replacement(node, "nodes with " + other)
                : "bring the nodes to one release with the product's own procedure";
    }

    private static String replacement(String node, String donors) {
        return "if the " + donors + " serve all the data, set " + node + " up like them and run 'rota nodes replace "
                + node + "'";
    }

    private static String reinstall(String node, Version release) {
        return "if the release of " + node + " was changed by mistake, install " + release + " there manually";
    }

    private Optional<Refused> misfit(String node, Version release, boolean running) {
        return new DataFit(recipe)
                .misfit(data, node, release)
                .map(misfit -> refusal(misfit, node, release, true, running));
    }

    /** A node that missed a full stop must not start beside the nodes that took part in it. */
    Optional<Refused> leftBehind(String node, Version release) {
        // A newer release counts only if Rota left it there, in a downgrade.
        boolean recorded = release.equals(data.installed().get(node));
        return data.target()
                .filter(t -> !t.soft()
                        && recipe.clustering().clustered()
                        && !t.version().equals(release))
                .flatMap(t -> nodes.stream()
                        .filter(other -> !other.equals(node))
                        .flatMap(other -> Optional.ofNullable(data.installed().get(other)).stream())
                        .filter(v -> t.version().compareTo(release) > 0
                                ? v.compareTo(release) > 0
                                : recorded && v.equals(t.version()) && recipe.downgradeAllowed(v, release))
                        .findFirst())
                .map(other -> new Refused(
                        RefusalCode.MIXED_VERSIONS,
                        node + " has " + release + " and missed the full stop, so it must not run beside " + other,
                        replacement(node, "nodes with " + other)));
    }

    /** {@code installed} means that the node already has the release. */
    Refused refusal(DataFit.Misfit misfit, String node, Version release, boolean installed) {
        return refusal(misfit, node, release, installed, false);
    }

    private Refused refusal(DataFit.Misfit misfit, String node, Version release, boolean installed, boolean running) {
        if (misfit.problem() == DataFit.Problem.UNKNOWN) {
            return questions().about(misfit, node).refusal();
        }
        DataState state = misfit.state();
        List<String> ways = new ArrayList<>();
        boolean runsUnmigrated = running && misfit.problem() == DataFit.Problem.NOT_MIGRATED;

        if (BatchLayout.joins(recipe) && hasFitPeer(node) && !runsUnmigrated && !new DataFit(recipe).sharesData()) {
            ways.add(replacement(node, "other nodes"));
        }
        if (installed && state.unfinished().isEmpty()) {
            ways.add(reinstall(node, state.version()));
        }
        ways.add("if you repair the data yourself, start the product and run 'rota nodes accept "
                + (new DataFit(recipe).sharesData() ? cluster : node) + " --data " + release + " --reason TEXT'");
        return new Refused(
                misfit.problem() == DataFit.Problem.UNFINISHED ? RefusalCode.DATA_HALF_CHANGED : RefusalCode.DATA_UNFIT,
                misfit.sentence(),
                String.join("; ", ways));
    }

    private boolean hasFitPeer(String node) {
        return nodes.stream()
                .anyMatch(peer -> !peer.equals(node)
                        && Optional.ofNullable(data.installed().get(peer))
                                .flatMap(release -> new DataFit(recipe).misfit(data, peer, release))
                                .isEmpty());
    }
}
