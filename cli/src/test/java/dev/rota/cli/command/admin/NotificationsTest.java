package dev.rota.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Harness.Result;
import dev.rota.wire.operator.v1.ListNotificationsRequest;
import dev.rota.wire.operator.v1.TestNotificationRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NotificationsTest {
    private final Harness rota = new Harness();

    @AfterEach
    void close() {
        rota.close();
    }

    @Test
    void theListIsAskedForAsTheOptionsSay() {
        Result result = rota.line("notifications --failed --to pager --count 5");

        assertThat(result.exitCode()).isZero();
        assertThat(rota.operator.requests())
                .containsExactly(ListNotificationsRequest.newBuilder()
                        .setFailed(true)
                        .setTarget("pager")
                        .setCount(5)
                        .build());
        assertThat(rota.line("notifications list").out())
                .isEqualTo(rota.line("notifications").out());
        assertThat(rota.line("notifications --count 0").exitCode()).isEqualTo(2);
    }

    @Test
    void aTestEndsWithSevenWhenItDoesNotArrive() {
        assertThat(rota.line("notifications test chat").exitCode()).isZero();
        Result failed = rota.line("notifications test pager");

        assertThat(failed.exitCode()).isEqualTo(7);
        assertThat(failed.out()).contains("pager: not delivered", "no modem");
        assertThat(rota.operator.requests())
                .contains(
                        TestNotificationRequest.newBuilder().setTarget("pager").build());
    }
}
