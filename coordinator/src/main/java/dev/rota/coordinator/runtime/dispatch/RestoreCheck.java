package dev.rota.coordinator.runtime.dispatch;

import dev.rota.contract.protocol.RolloutNumbers;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.codec.domain.StepCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.explain.WaitExplanation;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.StepRecord;
import dev.rota.coordinator.runtime.agents.LiveNode;
import dev.rota.wire.agent.v1.AcceptedStep;
import dev.rota.wire.agent.v1.StepHistory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Detects that the agents have run steps which an active rollout does not know, as happens when the journal is restored from a backup,
 * or that a machine was reverted to a time before its steps. Such a rollout describes a cluster that has changed since. It may start no more steps, and can only be aborted.
 */
public final class RestoreCheck {
    static final String CODE = StepCode.STEP_CONFLICT.name();

    /** Records the conflict with the refused step, so that it outlasts the leader and the agent that found it. */
    private static final String FACT = "rota.conflict";

    private RestoreCheck() {}

    /** Why the rollout cannot continue and what to do instead; empty if it has ended or no agent is known to be ahead of it. */
    public static Optional<String> conflict(RolloutState rollout, Function<String, LiveNode> nodes) {
        return rollout.status().ended()
                ? Optional.empty()
                : evidence(rollout, rollout.nodes().keySet(), nodes).map(e -> message(rollout, e));
    }

    /** What a rollout waits for, given what its agents have reported. */
    public static WaitExplanation explain(
            RolloutState rollout, Calendar calendar, Function<String, LiveNode> nodes, Instant now) {
        return explain(
                WaitExplanation.explain(rollout, calendar, n -> nodes.apply(n).connected(), now), rollout, nodes);
    }

    /** Puts the conflict, if there is one, first in an explanation, and leaves abort as the only answer. */
    public static WaitExplanation explain(WaitExplanation why, RolloutState rollout, Function<String, LiveNode> nodes) {
        boolean isCause =
                rollout.history().stream().anyMatch(step -> step.facts().containsKey(FACT));
        return conflict(rollout, nodes)
                .map(conflict -> why.withEvidenceFirst(isCause ? List.of() : List.of(conflict))
                        .withAnswers(why.answers().stream()
                                .filter(a -> a.name().equals("abort"))
                                .toList()))
                .orElse(why);
    }

    /** What shows that the rollout is outdated, if anything does. Only the histories of the given agents are compared. */
    static Optional<String> evidence(RolloutState rollout, Set<String> agents, Function<String, LiveNode> nodes) {
        for (StepRecord step : rollout.history()) {
            if (step.outcome() == StepReport.Outcome.REFUSED && step.facts().containsKey(FACT)) {
                return Optional.ofNullable(step.facts().get(FACT));
            }
        }
        for (String node : agents) {
            for (AcceptedStep step :
                    nodes.apply(node).history().map(StepHistory::getStepsList).orElse(List.of())) {
                if (isMissing(rollout, step)) {
                    return Optional.of("the agent of " + node + " has run " + StepCodec.key(step.getId())
                            + ", which is not in the journal");
                }
            }
            Optional<StepKey> forgotten =
                    new HistoryComparison(node, nodes.apply(node), List.of(rollout)).forgotten(Instant.MIN);
            if (forgotten.isPresent()) {
                return Optional.of(HistoryComparison.revertedBefore(node, forgotten.get()));
            }
        }
        return Optional.empty();
    }

    static boolean isMissing(RolloutState rollout, AcceptedStep step) {
        String id = step.getId().getRolloutId();
        if (!id.equals(rollout.id())) {
            // Another cluster's patch also sends steps to the agents on its hosts, under the name of its own node.
            return rollout.nodes().containsKey(step.getId().getNode())
                    && !rollout.overtakenBy(id)
                    && RolloutNumbers.of(id) > RolloutNumbers.of(rollout.id())
                    && isLater(rollout, step);
        }
        StepKey key = StepCodec.key(step.getId());
        return key.attempt() > rollout.attempts(key.node(), key.phase())
                || (!step.getToken().isEmpty()
                        && ExecutionTokens.recorded(rollout, key)
                                .filter(token -> !token.equals(step.getToken()))
                                .isPresent());
    }

    /** A higher number alone proves nothing: coordinators without tokens did not issue numbers in ascending order. */
    private static boolean isLater(RolloutState rollout, AcceptedStep step) {
        return ExecutionTokens.decidedAt(step.getToken())
                .orElseGet(() -> TimeCodec.instant(step.getAt()))
                .isAfter(rollout.startedAt());
    }

    /** The report that takes the place of a step of an outdated rollout. */
    static StepReport refusal(RolloutState rollout, String evidence) {
        return new StepReport(
                StepReport.Outcome.REFUSED,
                CODE,
                message(rollout, evidence),
                "",
                "",
                0,
                0,
                0,
                new TreeMap<>(Map.of(FACT, evidence)));
    }

    private static String message(RolloutState rollout, String evidence) {
        boolean machine = evidence.startsWith("the machine");
        return evidence
                + (machine ? "" : ". The coordinator was probably restored from a backup")
                + ", so this rollout starts no more steps; see 'rota recover "
                + rollout.plan().cluster() + "'";
    }
}
