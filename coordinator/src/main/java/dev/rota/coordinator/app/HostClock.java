package dev.rota.coordinator.app;

import dev.rota.coordinator.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The system clock, which may be adjusted while the coordinator runs. */
final class HostClock implements Clock {
    @Override
    public Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.MICROS);
    }

    @Override
    public Duration passed() {
        return Duration.ofNanos(System.nanoTime());
    }
}
