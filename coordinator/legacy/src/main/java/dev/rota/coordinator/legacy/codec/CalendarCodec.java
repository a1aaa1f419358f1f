package dev.rota.coordinator.legacy.codec;

import dev.rota.coordinator.legacy.contract.Phase;
import dev.rota.coordinator.legacy.domain.Admission;
import dev.rota.coordinator.legacy.domain.Calendar;
import dev.rota.coordinator.legacy.domain.Freeze;
import dev.rota.coordinator.legacy.domain.Times;
import dev.rota.coordinator.legacy.ledger.Entry;
import dev.rota.coordinator.legacy.plan.Binding;
import dev.rota.wire.journal.v1.AdmissionRecord;
import dev.rota.wire.journal.v1.BindingRecord;
import dev.rota.wire.journal.v1.CalendarRecord;
import dev.rota.wire.journal.v1.EntryRecord;
import dev.rota.wire.journal.v1.FreezeRecord;
import dev.rota.wire.journal.v1.WindowRecord;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

public final class CalendarCodec {
    private CalendarCodec() {}

    public static Entry decode(String request, EntryRecord r) {
        return switch (r.getBodyCase()) {
            case WINDOW_ADDED -> new Entry.WindowAdded(request, r.getWindowAdded());
            case WINDOW_REMOVED ->
                new Entry.WindowRemoved(request, r.getWindowRemoved().getName());
            case FREEZE_ADDED -> new Entry.FreezeAdded(request, decode(r.getFreezeAdded()));
            case FREEZE_REMOVED ->
                new Entry.FreezeRemoved(request, r.getFreezeRemoved().getName());
            case CALENDAR_CHANGED ->
                new Entry.CalendarChanged(
                        request,
                        r.getCalendarChanged().getChangesList().stream()
                                .map(change -> decode("", change))
                                .toList());
            case ALL_HELD -> new Entry.AllHeld(request, r.getAllHeld());
            case ALL_RELEASED -> new Entry.AllReleased(request);
            default -> throw new IllegalArgumentException("journal entry that is not about the calendar");
        };
    }

    public static CalendarRecord encode(Calendar c) {
        CalendarRecord.Builder b = CalendarRecord.newBuilder();
        b.addAllWindows(c.windows().values());
        c.freezes().values().forEach(f -> b.addFreezes(f.stored()));
        c.standstill().ifPresent(b::setStandstill);
        return b.build();
    }

    public static Calendar decode(CalendarRecord r) {
        SortedMap<String, WindowRecord> windows = new TreeMap<>();
        r.getWindowsList().forEach(w -> windows.put(w.getName(), w));
        SortedMap<String, Freeze> freezes = new TreeMap<>();
        r.getFreezesList().forEach(f -> freezes.put(f.getName(), decode(f)));
        return new Calendar(windows, freezes, r.hasStandstill() ? Optional.of(r.getStandstill()) : Optional.empty());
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

    private static Freeze decode(FreezeRecord r) {
        return new Freeze(r, Times.instant(r.getFromUs()), Times.instant(r.getToUs()), Times.instant(r.getAtUs()));
    }
}
