package dev.rota.coordinator.legacy.domain;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;

/** Frozen copy of {@code domain.Window} as of journal format 6. */
public record Window(
        String name,
        String zone,
        LocalDateTime start,
        String rule,
        List<LocalDateTime> dates,
        List<LocalDateTime> except,
        Duration duration,
        Scope scope,
        String by,
        Instant at,
        Origin origin) {
    public Window {
        dates = List.copyOf(dates);
        except = List.copyOf(except);
    }
}
