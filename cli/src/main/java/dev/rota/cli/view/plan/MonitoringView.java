package dev.rota.cli.view.plan;

import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.AlreadyBroken;
import dev.rota.wire.operator.v1.Availability;
import dev.rota.wire.operator.v1.BatchAvailability;
import dev.rota.wire.operator.v1.Blocker;
import dev.rota.wire.operator.v1.MetricGate;
import dev.rota.wire.operator.v1.Oversight;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Probe;
import dev.rota.wire.operator.v1.ProbeReport;
import java.util.ArrayList;
import java.util.List;

/** Renders a rollout's external monitoring settings and measurements. */
public final class MonitoringView {
    private MonitoringView() {}

    /** Adds a plan's monitoring fields, if it has any. */
    static void add(Oversight o, Text text) {
        if (o.hasProbe()) {
            text.field("probe", probe(o.getProbe()));
        }
        text.field("budget", budget(o));
        for (Blocker b : o.getBlockersList()) {
            text.field("blocker", b.getName() + ": " + b.getWhat());
        }
        if (o.getBlockersCount() > 0) {
            text.field("blocked", "hold if a blocker stays active for " + Units.setting(o.getBlockedLimitMs()));
        }
        if (o.getBetweenStableMs() > 0) {
            text.field(
                    "between",
                    "the whole cluster must be healthy for " + Units.setting(o.getBetweenStableMs())
                            + " before the next node is taken out");
        }
    }

    /** The metric gates of a plan, and when they are evaluated; nothing without gates. */
    static void addMetricGates(Plan plan, Text text, boolean complete) {
        Oversight o = plan.getOversight();
        if (o.getMetricGatesCount() == 0) {
            return;
        }
        text.heading("Metric gates (" + TextWidth.printable(o.getPrometheus()) + ")");
        for (MetricGate gate : o.getMetricGatesList()) {
            text.item(PlanSummary.metricGate(plan, gate));
            if (complete) {
                gate.getQuery().lines().forEach(line -> text.line("    | " + TextWidth.printable(line)));
            }
        }
        if (o.getMetricGatesList().stream().anyMatch(MetricGate::getHasBaseline)) {
            text.paragraph(
                    2,
                    "The baseline is the same query over the nodes that were not changed yet. Once none is left, it is the value at the start of the rollout.");
        }
    }

    private static String probe(Probe p) {
        return p.getWhat() + ", every " + Units.setting(p.getEveryMs()) + ", time-out "
                + Units.setting(p.getTimeoutMs());
    }

    private static String budget(Oversight o) {
        List<String> limits = new ArrayList<>();
        if (o.hasDowntimeBudgetMs()) {
            limits.add("unavailable for at most " + Units.setting(o.getDowntimeBudgetMs()));
        }
        if (o.hasFailedProbesBudget()) {
            limits.add("at most " + o.getFailedProbesBudget() + " probes may fail");
        }
        return limits.isEmpty() ? "" : String.join(", ", limits) + "; otherwise the rollout is held";
    }

    /** Adds the problems that predate the rollout, if any. */
    public static void broken(List<AlreadyBroken> broken, Text text) {
        if (broken.isEmpty()) {
            return;
        }
        text.heading("Problems from before the rollout (they do not hold it; all safety rules still apply)");
        broken.forEach(b -> text.paragraph(2, TextWidth.printable(b.getSentence())));
    }

    /** Adds the probe's measurements, per turn and in total. */
    public static void measured(ProbeReport r, Text text) {
        Availability all = r.getTotal();
        text.heading("Outside probe")
                .field("probe", probe(r.getProbe()))
                .field("probes", all.getProbes() + ", " + all.getFailed() + " failed");
        if (all.getOutages() == 0) {
            text.field("unavailable", all.getProbes() == 0 ? "unknown: no probe ran" : "0 ms");
        } else {
            text.field(
                    "unavailable",
                    all.getUnavailableMs() + " ms in " + all.getOutages()
                            + (all.getOutages() == 1 ? " outage" : " outages") + ", the longest "
                            + all.getLongestGapMs() + " ms; accurate to " + all.getUncertaintyMs() + " ms",
                    Tone.WARN);
        }
        if (all.getHoles() > 0) {
            text.field(
                    "unwatched",
                    all.getUnwatchedMs() + " ms without probes, in " + all.getHoles()
                            + (all.getHoles() == 1 ? " gap" : " gaps") + "; availability is unknown there",
                    Tone.WARN);
        }
        text.field("last failure", r.getSaid());
        if (r.getDown()) {
            text.field("now", "the service does not answer", Tone.BAD);
        }
        if (r.getBatchesCount() > 0) {
            text.table(2, turns(r));
        }
    }

    private static Table turns(ProbeReport r) {
        Table table = Table.of(
                Column.right("#"),
                Column.left("BATCH"),
                Column.right("PROBES"),
                Column.right("FAILED"),
                Column.right("UNAVAILABLE MS"),
                Column.right("LONGEST MS"),
                Column.right("UNWATCHED MS"));
        for (BatchAvailability b : r.getBatchesList()) {
            Availability a = b.getAvailability();
            table.row(
                    Cell.of(b.getBatch() + 1),
                    Cell.of(b.getTitle()),
                    Cell.of(a.getProbes()),
                    Cell.of(a.getFailed()),
                    Cell.of(a.getUnavailableMs()),
                    Cell.of(a.getLongestGapMs()),
                    Cell.of(a.getUnwatchedMs()));
        }
        return table;
    }
}
