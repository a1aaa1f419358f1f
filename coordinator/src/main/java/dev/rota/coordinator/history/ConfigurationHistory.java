package dev.rota.coordinator.history;

import dev.rota.contract.Phase;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.turn.TurnGates;
import dev.rota.internal.ConfigurationFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What rollouts have done with the nodes' configuration. */
public final class ConfigurationHistory {
    private ConfigurationHistory() {}

    /** As {@code ConfigurationOutcome} in {@code operator.proto}. */
    public record Outcome(String node, String state, List<String> rejected) {}

    /** Empty while a rollout includes the node. Otherwise the last one that started or reloaded it, or "" if that did not verify it. */
    public static Optional<String> verifiedRollout(CoordinatorState state, String node) {
        List<RolloutState> all = state.inOrder();
        for (int i = all.size() - 1; i >= 0; i--) {
            RolloutState r = all.get(i);
            String turn = r.plan().safeguards().neighbours().stream()
                    .filter(n -> n.node().equals(node))
                    .map(Neighbour::beside)
                    .findFirst()
                    .orElse(node);
            if (r.nodes().containsKey(turn) && !r.status().ended()) {
                return Optional.empty();
            } else if (activated(r, turn)
                    && r.plan().reload().isEmpty()
                    && r.plan().operation().operatesProduct()) {
                return Optional.of(verified(r, turn) ? r.id() : "");
            }
        }
        return Optional.of("");
    }

    /** The nodes whose configuration an ended rollout was to activate, or has restored. */
    public static List<Outcome> outcomes(RolloutState r) {
        List<Outcome> all = new ArrayList<>();
        for (String node : r.status().ended() ? r.nodes().keySet() : Set.<String>of()) {
            List<String> rejected = r.historyOf(node).stream()
                    .flatMap(step -> step.facts().entrySet().stream())
                    .filter(fact -> fact.getKey().startsWith(ConfigurationFacts.REJECTED))
                    .map(Map.Entry::getValue)
                    .toList();
            if (r.historyOf(node).stream().anyMatch(step -> step.facts().containsKey(ConfigurationFacts.RESTORED))) {
                all.add(new Outcome(node, "restored", rejected));
            } else if (r.plan().activation(node).isPresent() || !rejected.isEmpty()) {
                all.add(new Outcome(
                        node, !activated(r, node) ? "pending" : verified(r, node) ? "active" : "unverified", rejected));
            }
        }
        return all;
    }

    private static boolean activated(RolloutState r, String node) {
        return r.attempts(node, Phase.START) + r.attempts(node, Phase.RELOAD) > 0;
    }

    /** An abort ends the gates after a turn without a verdict. */
    private static boolean verified(RolloutState r, String node) {
        boolean judged = r.status() instanceof RolloutStatus.Succeeded
                || (!TurnGates.rejected(r, node)
                        && !TurnGates.judged(r).contains(node)
                        && (!r.plan().oversight().runsSmokeTests()
                                || r.historyOf(node).stream()
                                        .anyMatch(step -> step.gate().equals(Optional.of(GatePurpose.SMOKE)))));
        return judged && r.facts().verified().contains(node) && !r.rollbacks().containsKey(node);
    }
}
