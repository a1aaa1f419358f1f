package dev.rota.coordinator.rollout.turn;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.protocol.StepCode;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import dev.rota.coordinator.domain.plan.Reload;
import dev.rota.coordinator.rollout.state.RolloutState;
import java.util.List;

/**
 * Verifies that a node runs its previous modules after a reload rollback. The recipe alone would report success even if
 * the saved files were missing.
 */
public final class ReloadRollbackCheck {

    private ReloadRollbackCheck() {}

    /** Returns the report, or a failure if its facts show that the node does not run the previous modules. */
    public static StepReport checked(RolloutState s, StepKey key, StepReport report) {
        boolean proves = s.plan().reload().isPresent()
                && s.plan().rollbackOf().isPresent()
                && key.phase() == Phase.VERIFY
                && report.outcome() == StepReport.Outcome.DONE;
        List<String> wrong = proves
                ? s.plan().reload().orElseThrow().of(key.node()).stream()
                        .filter(c -> !c.after().isEmpty())
                        .filter(c -> !runs(report, c).equals(c.after()))
                        .map(c -> "expected " + c.name() + " to run as " + c.after() + ", found " + runs(report, c))
                        .toList()
                : List.of();
        return wrong.isEmpty()
                ? report
                : new StepReport(
                        StepReport.Outcome.FAILED,
                        StepCode.NOT_PROVEN.name(),
                        String.join("; ", wrong) + ": the files that rollout "
                                + s.plan().rollbackOf().orElseThrow() + " replaced are no longer on " + key.node(),
                        "",
                        report.outputTail(),
                        report.tookMs(),
                        report.commandMs(),
                        report.waitMs(),
                        report.facts());
    }

    /** The digest that the node runs. If the recipe does not report it, the expected one is assumed. */
    private static String runs(StepReport report, Reload.Change c) {
        return report.facts().getOrDefault("module." + c.name() + ".after", c.after());
    }
}
