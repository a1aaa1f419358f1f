package dev.rota.cli.view.admin;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.AuditEventList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the audit log. */
public final class AuditView {
    private AuditView() {}

    public static String text(AuditEventList list, Page page) {
        Text text = new Text(page);
        if (list.getEventsCount() == 0) {
            text.line("No matching events.");
        } else {
            Table table = Table.of(
                    Column.left("TIME"),
                    Column.left("ACTOR"),
                    Column.left("FROM"),
                    Column.left("ACTION"),
                    Column.folded("CLUSTER", 7),
                    Column.left("PLAN"),
                    Column.left("OUTCOME"),
                    Column.folded("DETAILS", 20));
            for (AuditEvent e : list.getEventsList()) {
                table.row(
                        Cell.of(TimeFormat.full(e.getAt())),
                        Cell.of(e.getActor().isEmpty() ? e.getRole() : e.getActor() + " (" + e.getRole() + ")"),
                        Cell.of(e.getSource()),
                        Cell.of(e.getAction()),
                        Cell.of(String.join(", ", e.getClustersList())),
                        Cell.of(IdFormat.shown(e.getPlanId())),
                        outcome(e),
                        Cell.of(details(e)));
            }
            text.table(0, table);
        }
        return text.line("")
                .paragraph(
                        0,
                        (list.getMore() ? "Earlier events match too; use --limit or --all. " : "") + "The log keeps "
                                + list.getRetention() + ".")
                .toString();
    }

    private static Cell outcome(AuditEvent e) {
        Tone tone = switch (e.getOutcome()) {
            case "done" -> Tone.PLAIN;
            case "denied" -> Tone.BAD;
            default -> Tone.WARN;
        };
        return Cell.of(e.getOutcome() + (e.getCount() > 1 ? " x" + e.getCount() : ""), tone);
    }

    /** The request without what the other columns show, then its result. */
    private static String details(AuditEvent e) {
        String request = e.getRequest();
        String plan = "plan_id=" + e.getPlanId();
        if (!e.getPlanId().isEmpty() && request.startsWith(plan)) {
            request = request.substring(plan.length()).strip();
        }
        return Stream.of(request, e.getSubject().isEmpty() ? "" : "-> " + e.getSubject(), failure(e))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static String failure(AuditEvent e) {
        return e.getDetail().isEmpty() ? "" : "(" + e.getDetail() + ")";
    }
}
