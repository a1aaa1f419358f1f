package dev.rota.coordinator.history;

import com.google.common.collect.Lists;
import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.inventory.Neighbour;
import dev.rota.coordinator.domain.inventory.ObservedConfiguration;
import dev.rota.coordinator.domain.monitoring.BaselineProblem;
import dev.rota.coordinator.domain.plan.MetricCheckpoint;
import dev.rota.coordinator.domain.plan.Reconfiguration;
import dev.rota.coordinator.ledger.ClusterQueue;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.rollout.state.GatePurpose;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.rollout.turn.SmokeEvaluation;
import dev.rota.coordinator.rollout.turn.TurnGates;
import dev.rota.internal.ConfigurationFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What rollouts have done with the nodes' configuration. */
public final class ConfigurationHistory {
    private static final Set<Phase> TRIES = Set.of(Phase.RELOAD, Phase.START, Phase.JOIN, Phase.VERIFY);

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
                return ClusterQueue.onlyWaits(r) ? verifiedMeanwhile(all, r, turn) : Optional.empty();
            } else if (activated(r, turn)
                    && r.plan().reload().isEmpty()
                    && r.plan().operation().operatesProduct()) {
                return Optional.of(verified(r, turn) ? r.id() : "");
            }
        }
        return Optional.of("");
    }

    /** The same for the reconfigurations that have run since a rollout last worked. Each needs the previous one's files as its last good copy. */
    private static Optional<String> verifiedMeanwhile(List<RolloutState> all, RolloutState waiting, String node) {
        Instant lastWorked = waiting.historyOf(node).stream()
                .map(StepRecord::finishedAt)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        List<RolloutState> passed = all.stream()
                .filter(r -> waiting.overtakenBy(r.id())
                        && r.plan().reconfiguration().isPresent()
                        && r.startedAt().isAfter(lastWorked))
                .toList();
        if (passed.stream().anyMatch(r -> !r.status().ended())) {
            return Optional.empty();
        }
        return Lists.reverse(passed).stream()
                .filter(r -> activated(r, node))
                .findFirst()
                .map(r -> verified(r, node) ? r.id() : "");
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
            if (reported(r, node, ConfigurationFacts.RESTORED)) {
                all.add(new Outcome(node, "restored", rejected));
            } else if (change(r, node).isPresent() || !rejected.isEmpty()) {
                String passed = reported(r, node, ConfigurationFacts.UNCHECKED) ? "reloaded" : "active";
                all.add(new Outcome(
                        node, !activated(r, node) ? "pending" : verified(r, node) ? passed : "unverified", rejected));
            }
        }
        return all;
    }

    /** The nodes whose edited files a reconfiguration has activated, or may have, except those that it rolled back. */
    public static SortedSet<String> reached(RolloutState r) {
        return r.nodes().keySet().stream()
                .filter(node -> change(r, node).isPresent() && activated(r, node))
                .filter(node -> !(r.rollbacks().containsKey(node)
                        && r.facts().verified().contains(node)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the files that an ended rollout activated on the node have become its last good ones. */
    public static boolean accepted(RolloutState r, String node) {
        return activated(r, node) && verified(r, node);
    }

    /** The last reconfiguration that activated anything, if a node failed with it and this one still has the files that were planned. */
    public static Optional<String> rejectedBy(CoordinatorState state, String node, ObservedConfiguration now) {
        return Lists.reverse(now.changes().isEmpty() ? List.<RolloutState>of() : state.inOrder()).stream()
                .filter(r -> r.plan().reconfiguration().isPresent()
                        && !r.plan().operation().recovers()
                        && r.nodes().containsKey(node)
                        && r.nodes().keySet().stream().anyMatch(n -> activated(r, n)))
                .findFirst()
                .filter(r -> r.status().ended()
                        && !verified(r, node)
                        && change(r, node)
                                .filter(planned -> planned.digest().equals(now.digest()))
                                .isPresent()
                        && r.history().stream()
                                .anyMatch(step -> TRIES.contains(step.phase())
                                        && !step.gate().equals(Optional.of(GatePurpose.TAKE_OUT))
                                        && step.outcome() != StepReport.Outcome.DONE
                                        && step.outcome() != StepReport.Outcome.REFUSED
                                        && !step.unknown()
                                        && !step.back()
                                        && !verified(r, step.node())))
                .map(RolloutState::id);
    }

    /** A full stop also restarts nodes without a change. */
    private static Optional<Reconfiguration.Change> change(RolloutState r, String node) {
        return r.plan()
                .reconfiguration()
                .map(all -> all.nodes().get(node))
                .filter(c -> !c.files().isEmpty() || !c.pending().isEmpty());
    }

    private static boolean reported(RolloutState r, String node, String fact) {
        return r.historyOf(node).stream().anyMatch(step -> step.facts().containsKey(fact));
    }

    /** An operator who aborts at the pause after the canaries has not accepted their files. */
    private static boolean endedAtCanaries(RolloutState r) {
        return r.plan().reconfiguration().isPresent()
                && r.status() instanceof RolloutStatus.Aborted
                && r.plan().turns().pausesBefore().stream()
                        .anyMatch(
                                pause -> r.history().stream().noneMatch(step -> step.batch() >= pause && !step.undo()));
    }

    private static boolean activated(RolloutState r, String node) {
        return r.attempts(node, Phase.START) + r.attempts(node, Phase.RELOAD) > 0;
    }

    /** A repair runs no smoke tests, and only a reconfiguration accepts files with which they were failing already. */
    private static boolean verified(RolloutState r, String node) {
        boolean untested = r.plan().operation().onlyCompensates()
                || (r.plan().reconfiguration().isEmpty()
                        && r.monitoring().known().stream()
                                .filter(k -> k.node().equals(node) && k.code().equals(BaselineProblem.SMOKE_FAILED))
                                .anyMatch(k -> SmokeEvaluation.tolerated(r).test(k)));
        return !untested
                && !endedAtCanaries(r)
                && !corrected(r, node)
                && r.facts().verified().contains(node)
                && !r.rollbacks().containsKey(node)
                && (r.status() instanceof RolloutStatus.Succeeded || judged(r, node));
    }

    /** Whether the node has failed, and may owe its recovery to other files than those that the rollout gave it. */
    private static boolean corrected(RolloutState r, String node) {
        List<String> digests = Stream.concat(
                        change(r, node).map(Reconfiguration.Change::digest).stream(),
                        r.historyOf(node).stream().flatMap(step -> step.configuration().stream()))
                .toList();
        return Set.copyOf(digests).size() > 1
                && sinceActivation(r, node).stream()
                        .anyMatch(step -> step.phase() == Phase.VERIFY && step.outcome() != StepReport.Outcome.DONE);
    }

    private static List<StepRecord> sinceActivation(RolloutState r, String node) {
        return Lists.reverse(r.historyOf(node)).stream()
                .takeWhile(step -> step.phase() != Phase.START && step.phase() != Phase.RELOAD)
                .toList();
    }

    /** An abort ends the gates after a turn without a verdict. */
    private static boolean judged(RolloutState r, String node) {
        List<StepRecord> since = sinceActivation(r, node);
        List<GatePurpose> gates =
                since.stream().flatMap(step -> step.gate().stream()).toList();
        return !TurnGates.rejected(r, node)
                && (gates.contains(GatePurpose.SMOKE)
                        || !r.plan().monitoringPolicy().runsSmokeTests())
                && (gates.contains(GatePurpose.METRICS)
                        || since.stream()
                                .noneMatch(step -> MetricCheckpoint.after(r.plan(), step.batch(), r::leftOut)
                                        .nodes()
                                        .contains(node)));
    }
}
