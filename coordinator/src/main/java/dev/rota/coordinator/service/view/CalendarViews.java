package dev.rota.coordinator.service.view;

import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.calendar.OpeningPreview;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Builds responses for windows, freezes and the global pause. */
public final class CalendarViews {
    private CalendarViews() {}

    /** {@code openings} is the number of openings to list for each window. */
    public static dev.rota.wire.operator.v1.Calendar calendar(Calendar c, Instant now, int openings) {
        var b = dev.rota.wire.operator.v1.Calendar.newBuilder()
                .addAllFreezes(freezes(c, f -> f.to().isAfter(now)))
                .setNow(TimeCodec.timestamp(now));
        c.windows().values().forEach(w -> b.addWindows(window(w, c.freezes().values(), now, openings)));
        c.globalPause().ifPresent(s -> b.setStandstill(standstill(s)));
        return b.build();
    }

    /** The matching freezes, ordered by start time. */
    static List<dev.rota.wire.operator.v1.Freeze> freezes(Calendar c, Predicate<Freeze> wanted) {
        return c.freezes().values().stream()
                .filter(wanted)
                .sorted(Comparator.comparing(Freeze::from))
                .map(CalendarViews::freeze)
                .toList();
    }

    public static dev.rota.wire.operator.v1.Window window(
            Window w, Collection<Freeze> freezes, Instant now, int openings) {
        var b = dev.rota.wire.operator.v1.Window.newBuilder()
                .setName(w.name())
                .setZone(w.zone())
                .setStart(w.start().toString())
                .setRule(w.rule())
                .addAllDates(w.dates().stream().map(LocalDateTime::toString).toList())
                .addAllExcept(w.except().stream().map(LocalDateTime::toString).toList())
                .setDurationMs(w.duration().toMillis())
                .setScope(scope(w.scope()))
                .setBy(w.by())
                .setAt(TimeCodec.timestamp(w.at()))
                .setProblem(Openings.problem(w).orElse(""));
        OpeningPreview.usable(w, freezes, now).limit(openings).forEach(next -> b.addNext(opening(w, next)));
        return b.build();
    }

    static dev.rota.wire.operator.v1.Opening opening(Window w, Opening o) {
        return dev.rota.wire.operator.v1.Opening.newBuilder()
                .setFrom(TimeCodec.timestamp(o.from()))
                .setTo(TimeCodec.timestamp(o.to()))
                .setLocalFrom(local(w, o.from()))
                .setLocalTo(local(w, o.to()))
                .setWindow(w.name())
                .build();
    }

    /** Formats a time in the window's zone, or in UTC if this host does not know that zone. */
    private static String local(Window w, Instant t) {
        ZoneId zone;
        try {
            zone = ZoneId.of(w.zone());
        } catch (DateTimeException unknown) {
            zone = ZoneOffset.UTC;
        }
        return t.atZone(zone).toOffsetDateTime().toString();
    }

    public static dev.rota.wire.operator.v1.Freeze freeze(Freeze f) {
        return dev.rota.wire.operator.v1.Freeze.newBuilder()
                .setName(f.name())
                .setFrom(TimeCodec.timestamp(f.from()))
                .setTo(TimeCodec.timestamp(f.to()))
                .setScope(scope(f.scope()))
                .setReason(f.reason())
                .setBy(f.by())
                .setAt(TimeCodec.timestamp(f.at()))
                .build();
    }

    static dev.rota.wire.operator.v1.Standstill standstill(GlobalPause s) {
        return dev.rota.wire.operator.v1.Standstill.newBuilder()
                .setReason(s.reason())
                .setBy(s.by())
                .setAt(TimeCodec.timestamp(s.at()))
                .build();
    }

    private static dev.rota.wire.operator.v1.Scope scope(Scope s) {
        return dev.rota.wire.operator.v1.Scope.newBuilder()
                .addAllClusters(s.clusters())
                .addAllOperations(s.operations())
                .addAllModes(s.modes().stream().map(Mode::label).sorted().toList())
                .build();
    }
}
