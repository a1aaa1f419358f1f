package dev.rota.cli.view.rehearsal;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.summary.RehearsalSummary;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlanRehearsal;
import dev.rota.wire.operator.v1.Rehearsal;
import java.util.ArrayList;
import java.util.List;

/** Renders the rehearsal of a plan. A plan without one gets no line. */
public final class PlanRehearsalView {
    private PlanRehearsalView() {}

    /** Adds the summary, and why the plan cannot be applied. */
    public static void add(Plan plan, Text text) {
        if (!plan.hasRehearsal()) {
            return;
        }
        PlanRehearsal rehearsal = plan.getRehearsal();
        Rehearsal r = rehearsal.getReport();
        List<String> parts = new ArrayList<>();
        parts.add(RehearsalSummary.state(r) + " on a copy of " + r.getNode()
                + (r.hasEndedAt() ? ", " + TimeFormat.age(r.getEndedAt(), text.page()) + " ago" : "") + " ("
                + r.getId() + ")");
        parts.addAll(RehearsalSummary.remarks(plan));
        text.field("rehearsal", String.join("; ", parts), RehearsalView.tone(r));
        if (!rehearsal.getObstacle().isEmpty()) {
            text.field("blocked", rehearsal.getObstacle() + " [" + rehearsal.getObstacleCode() + "]", Tone.BAD);
        }
    }

    /** Adds the report, for {@code --explain}. */
    public static void addDetails(Plan plan, Text text) {
        if (plan.hasRehearsal()) {
            Rehearsal r = plan.getRehearsal().getReport();
            RehearsalView.fields(r, text.heading("Rehearsal " + r.getId()));
            r.getHopsList().forEach(hop -> RehearsalView.schema(hop, text));
        }
    }
}
