package dev.rota.coordinator.service;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.DiagnosticCode;
import dev.rota.coordinator.port.Clock;
import dev.rota.coordinator.port.notification.NotificationStore.Delivery;
import dev.rota.coordinator.port.notification.NotificationStore.Result;
import dev.rota.coordinator.runtime.notification.Notifier;
import dev.rota.coordinator.runtime.notification.TargetHealth;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.coordinator.service.request.Requests;
import dev.rota.wire.operator.v1.ListNotificationsRequest;
import dev.rota.wire.operator.v1.Notification;
import dev.rota.wire.operator.v1.NotificationList;
import dev.rota.wire.operator.v1.NotificationTarget;
import dev.rota.wire.operator.v1.Problem;
import dev.rota.wire.operator.v1.TestNotificationRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Lists and tests notification targets. See {@link OperatorApi} for the contract. */
public final class NotificationService {
    private static final int MAX_COUNT = 1000;
    private static final int DEFAULT_COUNT = 50;
    private final RequestGate gate;
    private final Notifier notifications;
    private final Clock clock;

    NotificationService(RequestGate gate, Notifier notifications, Clock clock) {
        this.gate = gate;
        this.notifications = notifications;
        this.clock = clock;
    }

    /** Lists targets and recent deliveries. */
    public CompletableFuture<NotificationList> list(Identity caller, ListNotificationsRequest q) {
        return gate.read(caller, () -> {
            if (Integer.toUnsignedLong(q.getCount()) > MAX_COUNT) {
                throw Requests.usage("expected a count of 1 to " + MAX_COUNT + " notifications, found "
                        + Integer.toUnsignedString(q.getCount()));
            }
            List<TargetHealth> targets =
                    q.getTarget().isEmpty() ? notifications.targets() : List.of(notifications.target(q.getTarget()));
            List<Delivery> deliveries = notifications.deliveries().stream()
                    .filter(d -> q.getTarget().isEmpty() || d.target().equals(q.getTarget()))
                    .filter(d -> !q.getFailed() || d.result() != Result.DELIVERED)
                    .toList();
            int count = q.getCount() == 0 ? DEFAULT_COUNT : q.getCount();
            NotificationList.Builder b = NotificationList.newBuilder();
            targets.forEach(t -> b.addTargets(view(t)));
            deliveries
                    .subList(Math.max(0, deliveries.size() - count), deliveries.size())
                    .forEach(d -> b.addNotifications(view(d)));
            return b.build();
        });
    }

    /** Sends a test notification and reports its delivery. */
    public CompletableFuture<Notification> test(Identity caller, TestNotificationRequest q) {
        return gate.call(caller, Role.OPERATOR, by -> {
            gate.requireLeader();
            return gate.respond(notifications.test(q.getTarget(), by), NotificationService::view);
        });
    }

    private static NotificationTarget view(TargetHealth s) {
        NotificationTarget.Builder b = NotificationTarget.newBuilder()
                .setName(s.target().name())
                .setHow(s.target().way().what())
                .addAllEvents(s.target().chosen())
                .addAllClusters(s.target().clusters())
                .setWaiting(s.waiting())
                .setLost(s.lost())
                .setSaid(s.said());
        s.failingSince().ifPresent(t -> b.setFailingSince(TimeCodec.timestamp(t)));
        s.tookLast().ifPresent(t -> b.setTookLast(TimeCodec.timestamp(t)));
        return b.build();
    }

    private static Notification view(Delivery d) {
        dev.rota.coordinator.domain.notification.Notification n = d.notice();
        return Notification.newBuilder()
                .setId(n.id().toString())
                .setTarget(d.target())
                .setResult(d.result().label())
                .setAttempts(d.attempt())
                .setTriedAt(TimeCodec.timestamp(d.at()))
                .setSaid(d.said())
                .setEvent(n.kind().label())
                .setCode(n.code())
                .addAllClusters(n.clusters())
                .setRollout(n.rollout())
                .setNode(n.node())
                .setSentence(n.sentence())
                .setAt(TimeCodec.timestamp(n.at()))
                .setCommand(n.command())
                .build();
    }

    /** Reports the targets whose notifications were lost or keep failing. */
    List<Problem> problems() {
        return notifications.targets().stream()
                .filter(s -> s.bad(clock.now()))
                .map(NotificationService::problem)
                .toList();
    }

    private static Problem problem(TargetHealth s) {
        String name = s.target().name();
        Problem.Builder b = Problem.newBuilder()
                .setCode(DiagnosticCode.NOTIFICATIONS.name())
                .setSentence(name
                        + (s.failingSince().isPresent()
                                ? " does not accept notifications: " + s.said()
                                : " missed some notifications")
                        + "; " + s.waiting() + " queued, " + s.lost() + " dropped")
                .setAdvice("'rota notifications --failed' lists them; 'rota notifications test " + name
                        + "' tests the target");
        s.failingSince().ifPresent(t -> b.setSince(TimeCodec.timestamp(t)));
        return b.build();
    }
}
