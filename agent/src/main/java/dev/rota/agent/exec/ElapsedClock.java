package dev.rota.agent.exec;

import dev.rota.internal.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A clock that advances by elapsed time, so that a correction of the system's clock moves no deadline. */
public final class ElapsedClock extends Clock {
    private static final Logger LOG = LoggerFactory.getLogger(ElapsedClock.class);

    /** The time at which {@link System#nanoTime} was zero. On Linux, that count is the same in all processes of a boot. */
    private final Instant origin;

    private ElapsedClock(Instant origin) {
        this.origin = origin;
    }

    public static ElapsedClock from(Instant now) {
        return new ElapsedClock(now.minusNanos(System.nanoTime()));
    }

    /** Continues the clock that an agent has stored in the file during this boot, or else starts one and stores it. */
    public static ElapsedClock stored(Path file, Instant now) {
        ElapsedClock fresh = from(now);
        String boot = " " + ProcessTable.bootId() + "\n";
        try {
            String saved = Files.exists(file) ? Files.readString(file) : "";
            if (saved.endsWith(boot)) {
                return new ElapsedClock(Instant.parse(saved.substring(0, saved.indexOf(' '))));
            }
            Files.writeString(file, fresh.origin + boot);
        } catch (IOException | DateTimeParseException e) {
            LOG.warn("cannot use {}, so a resumed step relies on the time of day: {}", file, e.toString());
        }
        return fresh;
    }

    @Override
    public Instant instant() {
        return origin.plusNanos(System.nanoTime());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("elapsed time has no zone");
    }
}
