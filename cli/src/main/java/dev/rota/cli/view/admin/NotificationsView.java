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
                            "No notification targets. Define them under 'notifications' in the coordinators' configuration.")
                    .toString();
        }
        for (NotificationTarget t : list.getTargetsList()) {
            text.line(page.paint(Tone.STRONG, TextWidth.orDash(t.getName())))
                    .field("delivery", t.getHow())
                    .field("events", t.getEventsCount() == 0 ? "all" : String.join(", ", t.getEventsList()))
                    .field("clusters", String.join(", ", t.getClustersList()))
                    .field("state", state(t, page), healthy(t) ? Tone.PLAIN : Tone.BAD)
                    .field("to test", healthy(t) ? "" : "rota notifications test " + t.getName())
                    .line("");
        }
        if (list.getNotificationsCount() == 0) {
            return text.line("No notifications.").toString();
        }
        Table table = Table.of(
                Column.left("TIME"),
                Column.left("TARGET"),
                Column.left("EVENT"),
                Column.folded("RESULT", 9),
                Column.folded("MESSAGE", 10));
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
                ? "failing since " + TimeFormat.withAge(t.getFailingSince(), page) + ": " + t.getSaid()
                : t.hasTookLast() ? "last delivery " + TimeFormat.withAge(t.getTookLast(), page) : "nothing sent yet";
        return now
                + (t.getWaiting() == 0 ? "" : "; " + t.getWaiting() + " pending")
                + (t.getLost() == 0 ? "" : "; " + t.getLost() + " dropped");
    }

    private static Cell result(Notification n) {
        String attempts = n.getAttempts() > 1 ? " (attempt " + n.getAttempts() + ")" : "";
        return n.getResult().equals(DELIVERED)
                ? Cell.of(DELIVERED + attempts)
                : Cell.of(
                        n.getResult() + attempts + ": " + n.getSaid(),
                        n.getResult().equals(FAILED) ? Tone.BAD : Tone.WARN);
    }

    /** The result of a test notification. */
    public static String tested(Notification n, Page page) {
        boolean arrived = n.getResult().equals(DELIVERED);
        return new Text(page)
                .line(page.paint(
                        arrived ? Tone.GOOD : Tone.BAD,
                        TextWidth.orDash(n.getTarget()) + (arrived ? ": delivered" : ": not delivered")))
                .field("response", n.getSaid())
                .toString();
    }
}
