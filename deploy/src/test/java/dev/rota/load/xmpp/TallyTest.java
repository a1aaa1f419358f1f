package dev.rota.load.xmpp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TallyTest {
    @Test
    void everySentMessageIsReceivedOrLostAtAnyMoment() {
        Tally tally = new Tally();
        CompletableFuture<Void> traffic = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 200_000; i++) {
                tally.sent("m" + i);
                tally.received("m" + i);
            }
        });
        while (!traffic.isDone()) {
            XmppFigures figures = tally.figures(2);
            assertThat(figures.received() + figures.lost()).isEqualTo(figures.sent());
        }
        traffic.join();
        assertThat(tally.figures(2).received()).isEqualTo(200_000);
    }
}
