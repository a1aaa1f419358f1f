package dev.rota.coordinator.codec.notification;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.domain.notification.NotificationBacklog.Waiting;
import dev.rota.coordinator.domain.notification.NotificationId;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.wire.peer.v1.WaitingNotice;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Encodes and decodes the notification backlog for storage and replication. */
public final class NotificationCodec {
    private NotificationCodec() {}

    public static byte[] encode(NotificationBacklog b) {
        return message(b).toByteArray();
    }

    /**
     * Decodes a stored backlog.
     *
     * @throws IllegalArgumentException if the bytes are corrupt
     */
    public static NotificationBacklog decode(byte[] bytes) {
        try {
            return backlog(dev.rota.wire.peer.v1.NoticeBacklog.parseFrom(bytes));
        } catch (InvalidProtocolBufferException | DateTimeException e) {
            throw new IllegalArgumentException("damaged: " + e.getMessage(), e);
        }
    }

    public static dev.rota.wire.peer.v1.NoticeBacklog message(NotificationBacklog b) {
        dev.rota.wire.peer.v1.NoticeBacklog.Builder to = dev.rota.wire.peer.v1.NoticeBacklog.newBuilder()
                .setUpTo(id(b.upTo()))
                .setLatest(TimeCodec.timestamp(b.latest()));
        b.waiting()
                .forEach(w -> to.addWaiting(
                        WaitingNotice.newBuilder().setNotice(notice(w.notice())).addAllTargets(w.targets())));
        return to.build();
    }

    /** Decodes a backlog message, dropping notifications of unknown kinds. */
    public static NotificationBacklog backlog(dev.rota.wire.peer.v1.NoticeBacklog m) {
        List<Waiting> waiting = m.getWaitingList().stream()
                .flatMap(w ->
                        notice(w.getNotice()).map(n -> new Waiting(n, new TreeSet<>(w.getTargetsList()))).stream())
                .toList();
        return new NotificationBacklog(id(m.getUpTo()), TimeCodec.instant(m.getLatest()), waiting);
    }

    private static dev.rota.wire.peer.v1.NoticeId id(NotificationId id) {
        return dev.rota.wire.peer.v1.NoticeId.newBuilder()
                .setIndex(id.index())
                .setNumber(id.number())
                .build();
    }

    private static NotificationId id(dev.rota.wire.peer.v1.NoticeId id) {
        return new NotificationId(id.getIndex(), id.getNumber());
    }

    private static dev.rota.wire.peer.v1.Notice notice(Notification n) {
        return dev.rota.wire.peer.v1.Notice.newBuilder()
                .setId(id(n.id()))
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

    private static Optional<Notification> notice(dev.rota.wire.peer.v1.Notice n) {
        return NotificationKind.of(n.getEvent())
                .map(kind -> new Notification(
                        id(n.getId()),
                        kind,
                        n.getCode(),
                        new TreeSet<>(n.getClustersList()),
                        n.getRollout(),
                        n.getNode(),
                        n.getSentence(),
                        TimeCodec.instant(n.getAt()),
                        n.getCommand()));
    }
}
