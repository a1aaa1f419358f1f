package dev.rota.cli;

import static dev.rota.cli.Samples.at;

import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.NotificationList;
import dev.rota.wire.operator.v1.NotificationTarget;
import java.util.List;

/** Who is told what happens, one of them in vain. */
public final class NotificationSamples {
    private NotificationSamples() {}

    public static NotificationList list() {
        return NotificationList.newBuilder()
                .addTargets(NotificationTarget.newBuilder()
                        .setName("chat")
                        .setHow("POST https://hooks.example.org/..., slack")
                        .setSaid("status 200")
                        .setTookLast(at(10_000)))
                .addTargets(NotificationTarget.newBuilder()
                        .setName("pager")
                        .setHow("run /usr/local/bin/page")
                        .addAllEvents(List.of("held", "missed"))
                        .addClusters("chat")
                        .setWaiting(1)
                        .setLost(2)
                        .setSaid("exit status 3: no modem")
                        .setFailingSince(at(-600_000)))
                .addNotifications(
                        held("chat").setResult("delivered").setAttempts(1).setSaid("status 200"))
                .addNotifications(
                        held("pager").setResult("retrying").setAttempts(4).setSaid("exit status 3: no modem"))
                .build();
    }

    private static Notification.Builder held(String target) {
        return Notification.newBuilder()
                .setId("4711.1")
                .setTarget(target)
                .setTriedAt(at(11_000))
                .setEvent("held")
                .setCode("STEP_FAILED")
                .addClusters("chat")
                .setRollout("chat-7")
                .setNode("n2")
                .setSentence("the upgrade of chat to 24.02 needs an operator: n2 failed to start: exit status 1")
                .setAt(at(10_000))
                .setCommand("rota why chat-7");
    }

    public static Notification arrived() {
        return test("chat").setResult("delivered").setSaid("status 200").build();
    }

    public static Notification failed() {
        return test("pager")
                .setResult("failed")
                .setSaid("exit status 3: no modem")
                .build();
    }

    private static Notification.Builder test(String target) {
        return Notification.newBuilder()
                .setId("1772366400000.0")
                .setTarget(target)
                .setAttempts(1)
                .setTriedAt(at(0))
                .setEvent("test")
                .setSentence("test notification from ann")
                .setAt(at(0))
                .setCommand("rota notifications");
    }
}
