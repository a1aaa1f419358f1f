package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Calendar;
import dev.rota.coordinator.legacy.domain.Freeze;
import dev.rota.coordinator.legacy.domain.Origin;
import dev.rota.coordinator.legacy.domain.Scope;
import dev.rota.coordinator.legacy.domain.Standstill;
import dev.rota.coordinator.legacy.domain.Window;
import dev.rota.coordinator.legacy.ledger.Entry;
import dev.rota.coordinator.legacy.plan.Binding;
import dev.rota.coordinator.legacy.plan.Mode;
import dev.rota.wire.journal.v1.AdmissionRecord;
import dev.rota.wire.journal.v1.BindingRecord;
import dev.rota.wire.journal.v1.CalendarRecord;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.FreezeRecord;
import dev.rota.wire.journal.v1.OriginRecord;
import dev.rota.wire.journal.v1.ScopeRecord;
import dev.rota.wire.journal.v1.StandstillRecord;
import dev.rota.wire.journal.v1.WindowRecord;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Frozen copy of {@code codec.CalendarCodec} as of journal format 6. */
public final class CalendarCodec {
    private CalendarCodec() {}

    public static Entry decode(String request, EntryRecord r) {
        return switch (r.getBodyCase()) {
            case WINDOW_ADDED -> new Entry.WindowAdded(request, decode(r.getWindowAdded()));
            case WINDOW_REMOVED ->
                new Entry.WindowRemoved(
                        request,
                        r.getWindowRemoved().getName(),
                        r.getWindowRemoved().getBy(),
                        Times.instant(r.getWindowRemoved().getAtUs()));
            case FREEZE_ADDED -> new Entry.FreezeAdded(request, decode(r.getFreezeAdded()));
            case FREEZE_REMOVED ->
                new Entry.FreezeRemoved(
                        request,
                        r.getFreezeRemoved().getName(),
                        r.getFreezeRemoved().getBy(),
                        Times.instant(r.getFreezeRemoved().getAtUs()));
            case CALENDAR_CHANGED ->
                new Entry.CalendarChanged(
                        request,
                        r.getCalendarChanged().getChangesList().stream()
                                .map(change -> decode("", change))
                                .toList());
            case ALL_HELD -> new Entry.AllHeld(request, decode(r.getAllHeld()));
            case ALL_RELEASED ->
                new Entry.AllReleased(
                        request,
                        r.getAllReleased().getBy(),
                        Times.instant(r.getAllReleased().getAtUs()));
            default -> throw new IllegalArgumentException("journal entry that is not about the calendar");
        };
    }

    public static CalendarRecord encode(Calendar c) {
        CalendarRecord.Builder b = CalendarRecord.newBuilder();
        c.windows().values().forEach(w -> b.addWindows(encode(w)));
        c.freezes().values().forEach(f -> b.addFreezes(encode(f)));
        c.standstill().ifPresent(s -> b.setStandstill(encode(s)));
        return b.build();
    }

    public static Calendar decode(CalendarRecord r) {
        SortedMap<String, Window> windows = new TreeMap<>();
        r.getWindowsList().forEach(w -> windows.put(w.getName(), decode(w)));
        SortedMap<String, Freeze> freezes = new TreeMap<>();
        r.getFreezesList().forEach(f -> freezes.put(f.getName(), decode(f)));
        return new Calendar(
                windows, freezes, r.hasStandstill() ? Optional.of(decode(r.getStandstill())) : Optional.empty());
    }

    public static AdmissionRecord encode(Admission a) {
        AdmissionRecord.Builder b =
                AdmissionRecord.newBuilder().setCode(a.code()).setSentence(a.sentence());
        a.until().ifPresent(t -> b.setUntilUs(Times.micros(t)));
        a.next().ifPresent(t -> b.setNextUs(Times.micros(t)));
        return b.build();
    }

    public static Admission decode(AdmissionRecord r) {
        return new Admission(
                r.hasUntilUs() ? Optional.of(Times.instant(r.getUntilUs())) : Optional.empty(),
                r.getCode(),
                r.getSentence(),
                r.hasNextUs() ? Optional.of(Times.instant(r.getNextUs())) : Optional.empty());
    }

    static Binding decode(BindingRecord r) {
        Map<Phase, Duration> atMost = new EnumMap<>(Phase.class);
        r.getAtMostMsMap().forEach((phase, ms) -> atMost.put(PlanCodec.phase(phase), Duration.ofMillis(ms)));
        return new Binding(
                r.getWindow(),
                Binding.AtClose.of(r.getAtClose())
                        .orElseThrow(() -> PlanCodec.unknown("answer to the end of a window", r.getAtClose())),
                new TreeMap<>(atMost));
    }

    private static WindowRecord encode(Window w) {
        WindowRecord.Builder b = WindowRecord.newBuilder()
                .setName(w.name())
                .setZone(w.zone())
                .setStart(w.start().toString())
                .setRule(w.rule())
                .addAllDates(w.dates().stream().map(LocalDateTime::toString).toList())
                .addAllExcept(w.except().stream().map(LocalDateTime::toString).toList())
                .setDurationMs(w.duration().toMillis())
                .setScope(encode(w.scope()))
                .setBy(w.by())
                .setAtUs(Times.micros(w.at()));
        return w.origin().known() ? b.setOrigin(encode(w.origin())).build() : b.build();
    }

    private static Window decode(WindowRecord r) {
        return new Window(
                r.getName(),
                r.getZone(),
                local(r.getStart()),
                r.getRule(),
                r.getDatesList().stream().map(CalendarCodec::local).toList(),
                r.getExceptList().stream().map(CalendarCodec::local).toList(),
                Duration.ofMillis(r.getDurationMs()),
                decode(r.getScope()),
                r.getBy(),
                Times.instant(r.getAtUs()),
                decode(r.getOrigin()));
    }

    private static OriginRecord encode(Origin o) {
        return OriginRecord.newBuilder()
                .setCalendar(o.calendar())
                .setUid(o.uid())
                .setInstance(o.instance())
                .build();
    }

    private static Origin decode(OriginRecord r) {
        return new Origin(r.getCalendar(), r.getUid(), r.getInstance());
    }

    private static LocalDateTime local(String text) {
        try {
            return LocalDateTime.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("'" + text + "' is no local time", e);
        }
    }

    private static FreezeRecord encode(Freeze f) {
        FreezeRecord.Builder b = FreezeRecord.newBuilder()
                .setName(f.name())
                .setFromUs(Times.micros(f.from()))
                .setToUs(Times.micros(f.to()))
                .setScope(encode(f.scope()))
                .setReason(f.reason())
                .setBy(f.by())
                .setAtUs(Times.micros(f.at()));
        return f.origin().known() ? b.setOrigin(encode(f.origin())).build() : b.build();
    }

    private static Freeze decode(FreezeRecord r) {
        return new Freeze(
                r.getName(),
                Times.instant(r.getFromUs()),
                Times.instant(r.getToUs()),
                decode(r.getScope()),
                r.getReason(),
                r.getBy(),
                Times.instant(r.getAtUs()),
                decode(r.getOrigin()));
    }

    private static StandstillRecord encode(Standstill s) {
        return StandstillRecord.newBuilder()
                .setReason(s.reason())
                .setBy(s.by())
                .setAtUs(Times.micros(s.at()))
                .build();
    }

    private static Standstill decode(StandstillRecord r) {
        return new Standstill(r.getReason(), r.getBy(), Times.instant(r.getAtUs()));
    }

    private static ScopeRecord encode(Scope s) {
        return ScopeRecord.newBuilder()
                .addAllClusters(s.clusters())
                .addAllOperations(s.operations())
                .addAllModes(s.modes().stream().map(Mode::label).sorted().toList())
                .build();
    }

    private static Scope decode(ScopeRecord r) {
        Set<Mode> modes = r.getModesList().stream().map(HopCodec::mode).collect(Collectors.toSet());
        return new Scope(new TreeSet<>(r.getClustersList()), new TreeSet<>(r.getOperationsList()), modes);
    }
}
