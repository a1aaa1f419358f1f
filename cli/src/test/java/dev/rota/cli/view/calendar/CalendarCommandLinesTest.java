package dev.rota.cli.view.calendar;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.CalendarSamples;
import org.junit.jupiter.api.Test;

class CalendarCommandLinesTest {
    @Test
    void aShellTakesEveryReasonForOneWord() {
        assertThat(CalendarCommandLines.add(CalendarSamples.endOfYear().toBuilder()
                        .setReason("nobody's here; $HOME `ls`")
                        .build()))
                .isEqualTo("rota freezes add --name end-of-year --from 2026-12-20T23:00:00Z --to 2027-01-03T23:00:00Z"
                        + " --reason 'nobody'\\''s here; $HOME `ls`'");
    }
}
