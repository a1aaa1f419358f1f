package dev.rota.coordinator.legacy.domain;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

public final class Times {
    private Times() {}

    public static long micros(Instant t) {
        return ChronoUnit.MICROS.between(Instant.EPOCH, t);
    }

    public static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
