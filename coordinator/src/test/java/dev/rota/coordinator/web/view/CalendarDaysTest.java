package dev.rota.coordinator.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Freeze;
import dev.rota.wire.operator.v1.Opening;
import dev.rota.wire.operator.v1.PreviewedOpening;
import dev.rota.wire.operator.v1.StandingScript;
import dev.rota.wire.operator.v1.WindowPreview;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class CalendarDaysTest {
    private static Timestamp hour(int hour) {
        return Timestamp.newBuilder().setSeconds(hour * 3600L).build();
    }

    private static PreviewedOpening.Builder opening(String window, int from, int to) {
        return PreviewedOpening.newBuilder()
                .setOpening(Opening.newBuilder()
                        .setWindow(window)
                        .setFrom(hour(from))
                        .setTo(hour(to)));
    }

    @Test
    void noBarHidesAnotherAndOnlyAScriptThatCanRunHasOne() {
        Calendar calendar = Calendar.newBuilder()
                .setNow(hour(0))
                .addFreezes(Freeze.newBuilder().setName("sale").setFrom(hour(3)).setTo(hour(4)))
                .build();
        WindowPreview preview = WindowPreview.newBuilder()
                .addOpenings(opening("night", 1, 5).addScripts("backup").addScripts("stuck"))
                .addOpenings(opening("early", 4, 8))
                .addOpenings(opening("noon", 12, 13))
                .build();
        StandingScript stuck =
                StandingScript.newBuilder().setName("stuck").setState("blocked").build();

        List<CalendarDays.Day> days = new CalendarDays(calendar, preview, List.of(stuck), ZoneOffset.UTC, 0).days();

        assertThat(days.get(0).lanes())
                .map(lane -> lane.stream().map(Bar::name).toList())
                .containsExactly(List.of("night", "noon"), List.of("backup"), List.of("early", "sale"));
        assertThat(days.get(1).lanes()).map(CalendarDays::text).containsExactly("nothing");
    }
}
