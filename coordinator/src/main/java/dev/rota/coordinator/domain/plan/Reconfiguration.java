package dev.rota.coordinator.domain.plan;

import dev.rota.contract.protocol.Activation;
import dev.rota.contract.protocol.OperationKind;
import dev.rota.contract.recipe.GateSettings;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Activates the configuration files that were edited on the nodes.
 *
 * @param nodes those that take a turn
 * @param restart the operator has asked for restarts where a reload would do
 * @param lastGood the files first return to their last good copies
 * @param rollbackOf with {@code lastGood}: the reconfiguration that it undoes. A node that has accepted that one returns to the copy before
 */
public record Reconfiguration(
        SortedMap<String, Change> nodes, boolean restart, boolean lastGood, Optional<String> rollbackOf)
        implements Operation {
    public Reconfiguration {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    /** One that undoes no other. */
    public Reconfiguration(SortedMap<String, Change> nodes, boolean restart, boolean lastGood) {
        this(nodes, restart, lastGood, Optional.empty());
    }

    /**
     * What one node activates.
     *
     * @param digest of all its files when the plan was made
     * @param files how each has changed, by path
     * @param pending the settings that were not in effect
     */
    public record Change(Activation activation, String digest, SortedMap<String, String> files, List<String> pending) {}

    @Override
    public OperationKind kind() {
        return OperationKind.RECONFIGURE;
    }

    @Override
    public boolean recovers() {
        return lastGood;
    }

    @Override
    public boolean keepsNodesInService() {
        return allUse(Activation.RELOAD);
    }

    @Override
    public GateSettings gate(Recipe recipe) {
        return keepsNodesInService()
                ? GateSettings.RELOADED
                : recipe.monitoring().gate();
    }

    /** Why no node's turn can be rolled back. */
    public Optional<String> rollbackObstacle(Mode mode) {
        return lastGood
                ? Optional.of("this rollout already returns to the last good configuration")
                : Optional.of("a single node cannot be rolled back in a full stop")
                        .filter(why -> mode != Mode.SOFT && nodes.size() > 1);
    }

    public Activation strongest() {
        return nodes.values().stream()
                .map(Change::activation)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    public boolean allUse(Activation activation) {
        return nodes.values().stream().allMatch(change -> change.activation() == activation);
    }

    /** Says so if the node does not have the files that were planned. */
    public Optional<String> editedAgain(NodeObservation seen) {
        return Optional.ofNullable(nodes.get(seen.node()))
                .filter(planned -> seen.configuration()
                        .filter(now -> now.digest().equals(planned.digest()))
                        .isEmpty())
                .map(planned -> "the configuration of " + seen.node()
                        + (seen.configuration()
                                        .filter(now -> !now.digest().isEmpty())
                                        .isPresent()
                                ? " was edited after planning"
                                : " cannot be read"));
    }
}
