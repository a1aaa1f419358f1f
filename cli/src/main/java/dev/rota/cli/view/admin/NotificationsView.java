package dev.rota.cli.view.admin;

import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.NotificationList;
import dev.rota.wire.operator.v1.NotificationTarget;

/** Renders notification targets and recent deliveries. */
public final class NotificationsView {
    private static final String DELIVERED = "delivered";
    private static final String FAILED = "failed";

    private NotificationsView() {}

    public static String text(NotificationList list, Page page) {
        Text text = new Text(page);
        if (list.getTargetsCount() == 0) {
            return text.paragraph(
                            0,
                            "Nobody is told what happens. Who is stands in the coordinators' configuration, under 'notifications'.")
                    .toString();
        }
        for (NotificationTarget t : list.getTargetsList()) {
            text.line(page.paint(Tone.STRONG, TextWidth.orDash(t.getName())))
                    .field("how", t.getHow())
                    .field("events", t.getEventsCount() == 0 ? "all" : String.join(", ", t.getEventsList()))
                    .field("clusters", String.join(", ", t.getClustersList()))
                    .field("state", state(t, page), healthy(t) ? Tone.PLAIN : Tone.BAD)
                    .field("try it with", healthy(t) ? "" : "rota notifications test " + t.getName())
                    .line("");
        }
        if (list.getNotificationsCount() == 0) {
            return text.line("No notifications.").toString();
        }
        Table table = Table.of(
                Column.left("AT"),
                Column.left("TO"),
                Column.left("EVENT"),
                Column.folded("RESULT", 9),
                Column.folded("SENTENCE", 10));
        list.getNotificationsList()
                .forEach(n -> table.row(
                        Cell.of(TimeFormat.full(n.getAt())),
                        Cell.of(n.getTarget()),
                        Cell.of(n.getEvent()),
                        result(n),
                        Cell.of(TimeFormat.readable(n.getSentence()))));
        return text.table(0, table).toString();
    }

    private static boolean healthy(NotificationTarget t) {
        return !t.hasFailingSince() && t.getLost() == 0;
    }

    private static String state(NotificationTarget t, Page page) {
        String now = t.hasFailingSince()
                ? "takes none since " + TimeFormat.withAge(t.getFailingSince(), page) + ": " + t.getSaid()
                : t.hasTookLast()
                        ? "took the last one " + TimeFormat.withAge(t.getTookLast(), page)
                        : "was told nothing yet";
        return now
                + (t.getWaiting() == 0 ? "" : "; " + t.getWaiting() + " waiting")
                + (t.getLost() == 0 ? "" : "; " + t.getLost() + " given up");
    }

    private static Cell result(Notification n) {
        String attempts = n.getAttempts() > 1 ? " (attempt " + n.getAttempts() + ")" : "";
        return n.getResult().equals(DELIVERED)
                ? Cell.of(DELIVERED + attempts)
                : Cell.of(
                        n.getResult() + attempts + ": " + n.getSaid(),
                        n.getResult().equals(FAILED) ? Tone.BAD : Tone.WARN);
    }

    /** What became of a test. */
    public static String tested(Notification n, Page page) {
        boolean arrived = n.getResult().equals(DELIVERED);
        return new Text(page)
                .line(page.paint(
                        arrived ? Tone.GOOD : Tone.BAD,
                        TextWidth.orDash(n.getTarget()) + (arrived ? " took it" : " did not take it")))
                .field("answer", n.getSaid())
                .toString();
    }
}
