package dev.rota.cli.view.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.view.layout.Page;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Rollout;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitViewTest {
    private static final Page PAGE = new Page(80, false, Instant.EPOCH, ZoneOffset.UTC);

    private static Rollout waiting(String lastLine) {
        Rollout.Builder rollout = Rollout.newBuilder().setServiceDown("no quorum");
        rollout.addLongWaitsBuilder()
                .setNode("n1")
                .setCondition("port closed")
                .addAllLog(Collections.nCopies(9, "noise ".repeat(50)))
                .addLog(lastLine);
        return rollout.build();
    }

    @Test
    void theOutageComesFirstAndTheEndOfTheLogFitsTheScreen() {
        Rollout rollout = waiting("x509");
        Explanation why = Explanation.newBuilder()
                .setServiceDown(rollout.getServiceDown())
                .addAllLongWaits(rollout.getLongWaitsList())
                .build();
        for (List<String> screen : List.of(
                LiveView.lines(rollout, "", 24, PAGE),
                ExplanationView.text(why, Rollout.getDefaultInstance(), PAGE, false)
                        .lines()
                        .toList())) {
            assertThat(screen).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
            assertThat(screen.get(0)).contains("no quorum");
            assertThat(String.join("\n", screen)).contains("port closed", "x509");
        }
    }

    @Test
    void plainOutputRepeatsOnlyAChangedWaitAfterAMinute() {
        WaitNotices notices = new WaitNotices();
        Page later = new Page(80, false, Instant.ofEpochSecond(60), ZoneOffset.UTC);
        assertThat(notices.due(waiting("a"), PAGE).get(0)).contains("no quorum");
        assertThat(notices.due(waiting("b"), PAGE)).isEmpty();
        assertThat(notices.due(waiting("a"), later)).isEmpty();
        assertThat(notices.due(waiting("b"), later)).endsWith("  | b");
    }
}
