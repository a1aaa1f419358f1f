package dev.rota.coordinator.app;

import dev.rota.coordinator.app.common.ExitCode;
import dev.rota.coordinator.check.ExternalNotificationTransport;
import dev.rota.coordinator.config.CoordinatorConfig;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.port.notification.NotificationTarget;
import dev.rota.coordinator.port.notification.NotificationTransport.Receipt;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends a test notification to a configured target. */
final class NotificationTester {
    private NotificationTester() {}

    /** A one-line description of a target and its filters. */
    static String summary(NotificationTarget t) {
        return "notifications to " + t.name() + ": " + t.way().what() + "; "
                + (t.chosen().isEmpty() ? "all events" : String.join(", ", t.chosen()))
                + (t.clusters().isEmpty() ? "" : " of " + String.join(", ", t.clusters()));
    }

    /** Sends a test notification and prints the result. */
    static ExitCode send(CoordinatorConfig config, String name, PrintWriter out) {
        List<String> names =
                config.notifications().stream().map(NotificationTarget::name).toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    "unknown notification target '" + name + "'; configured: " + String.join(", ", names));
        }
        NotificationTarget target = config.notifications().get(names.indexOf(name));
        Notification notice = Notification.test("test notification from coordinator " + config.name(), Instant.now());
        CompletableFuture<Receipt> answer = new CompletableFuture<>();
        try (ExternalNotificationTransport messenger = new ExternalNotificationTransport()) {
            messenger.send(target, notice, answer::complete);
            Receipt r = answer.join();
            out.println("test notification to " + name + ": " + (r.taken() ? "delivered" : "failed")
                    + (r.said().isEmpty() ? "" : ": " + r.said()));
            return r.taken() ? ExitCode.OK : ExitCode.INTERNAL;
        }
    }
}
