package dev.rota.coordinator.codec.domain;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.GlobalPause;
import dev.rota.coordinator.domain.calendar.ImportOrigin;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.domain.plan.WindowBinding;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.wire.journal.v1.AdmissionRecord;
import dev.rota.wire.journal.v1.BindingRecord;
import dev.rota.wire.journal.v1.CalendarRecord;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.FreezeRecord;
import dev.rota.wire.journal.v1.OriginRecord;
import dev.rota.wire.journal.v1.RolloutStartedRecord;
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

/** Encodes and decodes the calendar and calendar admissions. */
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
                        TimeCodec.instant(r.getWindowRemoved().getAtUs()));
            case FREEZE_ADDED -> new Entry.FreezeAdded(request, decode(r.getFreezeAdded()));
            case FREEZE_REMOVED ->
                new Entry.FreezeRemoved(
                        request,
                        r.getFreezeRemoved().getName(),
                        r.getFreezeRemoved().getBy(),
                        TimeCodec.instant(r.getFreezeRemoved().getAtUs()));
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
                        TimeCodec.instant(r.getAllReleased().getAtUs()));
            default -> throw new IllegalArgumentException("journal entry that is not about the calendar");
        };
    }

    public static CalendarRecord encode(Calendar c) {
        CalendarRecord.Builder b = CalendarRecord.newBuilder();
        c.windows().values().forEach(w -> b.addWindows(encode(w)));
        c.freezes().values().forEach(f -> b.addFreezes(encode(f)));
        c.globalPause().ifPresent(s -> b.setStandstill(encode(s)));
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

    /** Encodes a new rollout's admission. An unrestricted admission is omitted. */
    public static RolloutStartedRecord started(CalendarAdmission a) {
        return a.equals(CalendarAdmission.FREE)
                ? RolloutStartedRecord.getDefaultInstance()
                : RolloutStartedRecord.newBuilder().setAdmission(encode(a)).build();
    }

    public static AdmissionRecord encode(CalendarAdmission a) {
        AdmissionRecord.Builder b =
                AdmissionRecord.newBuilder().setCode(a.code()).setSentence(a.sentence());
        a.until().ifPresent(t -> b.setUntilUs(TimeCodec.micros(t)));
        a.next().ifPresent(t -> b.setNextUs(TimeCodec.micros(t)));
        return b.build();
    }

    public static CalendarAdmission decode(AdmissionRecord r) {
        return new CalendarAdmission(
                r.hasUntilUs() ? Optional.of(TimeCodec.instant(r.getUntilUs())) : Optional.empty(),
                r.getCode(),
                r.getSentence(),
                r.hasNextUs() ? Optional.of(TimeCodec.instant(r.getNextUs())) : Optional.empty());
    }

    static BindingRecord encode(WindowBinding w) {
        BindingRecord.Builder b = BindingRecord.newBuilder()
                .setWindow(w.window())
                .setAtClose(w.atClose().label());
        w.atMost().forEach((phase, most) -> b.putAtMostMs(phase.label(), most.toMillis()));
        return b.build();
    }

    static WindowBinding decode(BindingRecord r) {
        Map<Phase, Duration> atMost = new EnumMap<>(Phase.class);
        r.getAtMostMsMap().forEach((phase, ms) -> atMost.put(PlanCodec.phase(phase), Duration.ofMillis(ms)));
        return new WindowBinding(
                r.getWindow(),
                WindowBinding.AtClose.of(r.getAtClose())
                        .orElseThrow(() -> PlanCodec.unknown("answer to the end of a window", r.getAtClose())),
                new TreeMap<>(atMost));
    }

    public static WindowRecord encode(Window w) {
        WindowRecord.Builder b = WindowRecord.newBuilder()
                .setName(w.name())
                .setZone(w.zone())
                .setStart(w.start().toString())
                .setRule(w.rule())
                .addAllDates(w.dates().stream().map(LocalDateTime::toString).toList())
                .addAllExcept(w.except().stream().map(LocalDateTime::toString).toList())
                .setDurationMs(w.duration().toMillis())
                .setWholeDays(w.wholeDays())
                .setScope(encode(w.scope()))
                .setBy(w.by())
                .setAtUs(TimeCodec.micros(w.at()));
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
                r.getWholeDays(),
                decode(r.getScope()),
                r.getBy(),
                TimeCodec.instant(r.getAtUs()),
                decode(r.getOrigin()));
    }

    private static OriginRecord encode(ImportOrigin o) {
        return OriginRecord.newBuilder()
                .setCalendar(o.calendar())
                .setUid(o.uid())
                .setInstance(o.instance())
                .build();
    }

    private static ImportOrigin decode(OriginRecord r) {
        return new ImportOrigin(r.getCalendar(), r.getUid(), r.getInstance());
    }

    private static LocalDateTime local(String text) {
        try {
            return LocalDateTime.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("'" + text + "' is not a valid local time", e);
        }
    }

    public static FreezeRecord encode(Freeze f) {
        FreezeRecord.Builder b = FreezeRecord.newBuilder()
                .setName(f.name())
                .setFromUs(TimeCodec.micros(f.from()))
                .setToUs(TimeCodec.micros(f.to()))
                .setScope(encode(f.scope()))
                .setReason(f.reason())
                .setBy(f.by())
                .setAtUs(TimeCodec.micros(f.at()));
        return f.origin().known() ? b.setOrigin(encode(f.origin())).build() : b.build();
    }

    private static Freeze decode(FreezeRecord r) {
        return new Freeze(
                r.getName(),
                TimeCodec.instant(r.getFromUs()),
                TimeCodec.instant(r.getToUs()),
                decode(r.getScope()),
                r.getReason(),
                r.getBy(),
                TimeCodec.instant(r.getAtUs()),
                decode(r.getOrigin()));
    }

    public static StandstillRecord encode(GlobalPause s) {
        return StandstillRecord.newBuilder()
                .setReason(s.reason())
                .setBy(s.by())
                .setAtUs(TimeCodec.micros(s.at()))
                .build();
    }

    private static GlobalPause decode(StandstillRecord r) {
        return new GlobalPause(r.getReason(), r.getBy(), TimeCodec.instant(r.getAtUs()));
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
