package dev.rota.coordinator.codec.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.EntryCodec;
import dev.rota.coordinator.codec.RecordedHistory;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.ImportOrigin;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.ledger.Entry;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

public class CalendarCodecTest {
    private static final Instant AT = Instant.parse("2026-12-01T10:15:00.123456Z");
    private static final Scope SCOPE =
            new Scope(new TreeSet<>(Set.of("chat")), new TreeSet<>(Set.of("upgrade")), Set.of(Mode.SOFT));
    private static final LocalDateTime START = LocalDateTime.parse("2027-01-03T02:00");

    private static Window window(ImportOrigin origin) {
        return new Window(
                "sunday",
                "Europe/Berlin",
                START,
                "FREQ=WEEKLY",
                List.of(START.plusDays(1)),
                List.of(START.plusDays(7)),
                Duration.ofHours(4),
                false,
                SCOPE,
                "ann",
                AT,
                origin);
    }

    /** Windows and freezes that come and go at once. */
    public static Entry imported() {
        Freeze freeze = new Freeze(
                "fair",
                AT,
                AT.plusSeconds(60),
                SCOPE,
                "fair",
                "ann",
                AT,
                new ImportOrigin("shop", "1@x", "2027-01-03T02:00"));
        return new Entry.CalendarChanged(
                "q13",
                List.of(
                        new Entry.WindowRemoved("", "old", "ann", AT),
                        new Entry.FreezeRemoved("", "older", "ann", AT),
                        new Entry.WindowAdded("", window(new ImportOrigin("", "2@x", ""))),
                        new Entry.WindowAdded("", window(ImportOrigin.NONE)),
                        new Entry.FreezeAdded("", freeze)));
    }

    @Test
    void anImportIsReadAsItWasWritten() {
        assertThat(EntryCodec.decode(RecordedHistory.encode(imported()))).isEqualTo(imported());
    }
}
