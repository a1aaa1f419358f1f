package dev.rota.coordinator.runtime.advice.check;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.domain.NameLists;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.rollout.state.HoldCode;
import dev.rota.coordinator.runtime.advice.model.Precondition;
import dev.rota.coordinator.runtime.advice.model.Remedy;
import dev.rota.coordinator.runtime.advice.model.RemedyType;
import dev.rota.coordinator.runtime.advice.model.Situation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Points to an edit of the configuration where the operator is asked to fix a failure that the edit may have caused. */
public final class SuspectEdits {
    private static final Set<HoldCode> FAILURES = Set.of(
            HoldCode.STEP_FAILED,
            HoldCode.STEP_TIMED_OUT,
            HoldCode.NODE_UNHEALTHY,
            HoldCode.VERSION_WRONG,
            HoldCode.SMOKE_FAILED);

    private SuspectEdits() {}

    /** Adds the hint to the remedy's precondition, unless the remedy undoes the edit itself. */
    public static Remedy mention(Situation s, Remedy remedy) {
        List<String> edited = s.nodes().filter(s::failsWithEdit).toList();
        if (edited.isEmpty()
                || remedy.precondition().isEmpty()
                || remedy.plan().filter(Plan::returnsToLastGood).isPresent()) {
            return remedy;
        }
        Precondition first = remedy.precondition().get();
        boolean repairsEditedNode = remedy.type() == RemedyType.MANUAL && edited.contains(remedy.subject());
        boolean namesEditAlready = first.is(RefusalCode.CONFIGURATION_INVALID);
        if (FAILURES.stream().anyMatch(first::is) || (repairsEditedNode && !namesEditAlready)) {
            String task = first.task() + " (if an edit is the cause, first " + correction(s, edited) + ")";
            return remedy.withPrecondition(Optional.of(new Precondition(first.code(), task, first.blocks())));
        }
        return remedy;
    }

    /** A rejoin replaces the data, not the files, so a node would fail again with the same edit. */
    static Remedy beforeRejoin(Situation s, Remedy remedy) {
        List<String> edited = remedy.verifiedNodes().stream()
                .filter(s::failsWithEdit)
                .sorted()
                .toList();
        boolean applies =
                remedy.type() == RemedyType.REJOIN && remedy.precondition().isEmpty() && !edited.isEmpty();
        return applies
                ? remedy.assuming(
                        RefusalCode.CONFIGURATION_INVALID.name(), "if an edit is the cause, " + correction(s, edited))
                : remedy;
    }

    static String correction(Situation s, List<String> nodes) {
        String how = nodes.stream().allMatch(s::canUndoEdit)
                ? ", or run 'rota-agent configuration --restore' there"
                : "; see 'rota-agent configuration' there";
        return "correct the configuration of " + NameLists.text(nodes) + how;
    }
}
