package dev.rota.coordinator.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationBacklog;
import dev.rota.coordinator.domain.notification.NotificationBacklog.Waiting;
import dev.rota.coordinator.domain.notification.NotificationId;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.port.notification.NotificationStore.Delivery;
import dev.rota.coordinator.port.notification.NotificationStore.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryNotificationStoreTest {
    private static final Instant AT = Instant.parse("2027-03-28T01:02:03.456789Z");

    @TempDir
    Path directory;

    private DirectoryNotificationStore notices;

    @BeforeEach
    void open() throws IOException {
        notices = new DirectoryNotificationStore(directory);
    }

    private static Notification notice(int index) {
        return new Notification(
                new NotificationId(index, 1),
                NotificationKind.HELD,
                "EXIT",
                new TreeSet<>(Set.of("chat", "files")),
                "chat-7",
                "n2",
                "it ended\twith 1",
                AT,
                "rota why chat-7");
    }

    private static Delivery delivery(int index, Result result, int attempt) {
        return new Delivery("pager", notice(index), result, attempt, AT, "status 500: \toops");
    }

    @Test
    void whatIsLeftToTellOutlivesTheProcess() throws IOException {
        assertThat(notices.load()).isEmpty();
        NotificationBacklog backlog = new NotificationBacklog(
                new NotificationId(9, 1), AT, List.of(new Waiting(notice(7), new TreeSet<>(Set.of("pager")))));
        notices.keep(NotificationBacklog.NONE);
        notices.keep(backlog);

        open();
        assertThat(notices.load()).contains(backlog);

        Files.writeString(directory.resolve("backlog"), "something else");
        assertThat(notices.load()).isEmpty();
    }

    @Test
    void theLogHasTheLastAttemptOfEachEvenAfterARestart() throws IOException {
        notices.add(delivery(7, Result.RETRYING, 1));
        notices.add(delivery(8, Result.DELIVERED, 1));
        notices.add(delivery(7, Result.DELIVERED, 2));
        Files.writeString(directory.resolve("deliveries.log"), "2027-03-28T01:0", StandardOpenOption.APPEND);

        open();

        assertThat(notices.deliveries()).hasSize(2);
        Delivery last = notices.deliveries().get(1);
        assertThat(last.notice()).isEqualTo(notice(7));
        assertThat(last.result()).isEqualTo(Result.DELIVERED);
        assertThat(last.attempt()).isEqualTo(2);
        assertThat(last.said()).isEqualTo("status 500:  oops");
    }

    @Test
    void theLogIsBounded() throws IOException {
        for (int i = 0; i < 20_000; i++) {
            notices.add(delivery(i, Result.DELIVERED, 1));
        }

        assertThat(notices.deliveries()).hasSize(DirectoryNotificationStore.MAX_REMEMBERED);
        assertThat(Files.size(directory.resolve("deliveries.log")))
                .isLessThanOrEqualTo(DirectoryNotificationStore.MAX_LOG);
        assertThat(Files.size(directory.resolve("deliveries.log.1")))
                .isLessThanOrEqualTo(DirectoryNotificationStore.MAX_LOG);
    }
}
