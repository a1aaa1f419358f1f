package dev.rota.cli.command.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.ManualPacer;
import dev.rota.cli.client.TransferListener;
import dev.rota.cli.command.base.TransferProgress;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TransferProgressTest {
    private static String fourSeconds(Terminal terminal, long total) {
        StringWriter err = new StringWriter();
        ManualPacer pacer = new ManualPacer();
        TransferListener listener =
                new TransferProgress(new ProgressLine(new PrintWriter(err), terminal), pacer).of("sending", total);
        for (long second = 1; second <= 4; second++) {
            pacer.sleep(Duration.ofSeconds(1));
            listener.sent(second * 100);
        }
        return err.toString();
    }

    @Test
    void aLogGetsAPlainLineEveryTwoSeconds() {
        assertThat(fourSeconds(Terminal.NONE, 900).lines())
                .containsExactly(
                        "sending 200 B of 900 B, 7s left, 100 B/s", "sending 400 B of 900 B, 5s left, 100 B/s");
    }

    @Test
    void aTerminalGetsABarOnlyIfTheSizeIsKnown() {
        Terminal terminal = new Terminal(true, 80, 24);

        assertThat(fourSeconds(terminal, 800)).contains("50%  400 B of 800 B, 4s left");
        assertThat(fourSeconds(terminal, 0)).endsWith("sending 400 B, 100 B/s");
    }
}
