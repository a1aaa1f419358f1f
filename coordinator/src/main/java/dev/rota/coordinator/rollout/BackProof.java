package dev.rota.coordinator.rollout;

import dev.rota.contract.Phase;
import dev.rota.contract.StepCode;
import dev.rota.coordinator.domain.Reload;
import dev.rota.coordinator.domain.StepKey;
import dev.rota.coordinator.domain.StepReport;
import java.util.List;

/**
 * Whether a node that takes a reload back runs what it ran before. A recipe puts back what it finds; where the kept files are gone it finds
 * nothing, changes nothing, and sees nothing wrong.
 */
public final class BackProof {

    private BackProof() {}

    /** The report, or that of a failure where the agent's own words say that the way back led elsewhere. */
    public static StepReport checked(RolloutState s, StepKey key, StepReport report) {
        boolean proves = s.plan().reload().isPresent()
                && s.plan().takesBack().isPresent()
                && key.phase() == Phase.VERIFY
                && report.outcome() == StepReport.Outcome.DONE;
        List<String> wrong = proves
                ? s.plan().reload().orElseThrow().of(key.node()).stream()
                        .filter(c -> !c.after().isEmpty())
                        .filter(c -> !runs(report, c).equals(c.after()))
                        .map(c -> c.name() + " runs as " + runs(report, c) + " and ran as " + c.after())
                        .toList()
                : List.of();
        return wrong.isEmpty()
                ? report
                : new StepReport(
                        StepReport.Outcome.FAILED,
                        StepCode.NOT_PROVEN.name(),
                        String.join("; ", wrong) + ": the files that rollout "
                                + s.plan().takesBack().orElseThrow() + " has replaced are not on " + key.node()
                                + " any more",
                        "",
                        report.outputTail(),
                        report.tookMs(),
                        report.commandMs(),
                        report.waitMs(),
                        report.facts());
    }

    /** Not every recipe can tell. */
    private static String runs(StepReport report, Reload.Change c) {
        return report.facts().getOrDefault("module." + c.name() + ".after", c.after());
    }
}
