package dev.rota.coordinator.web.view;

import com.google.protobuf.Timestamp;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.wire.operator.v1.Calendar;
import dev.rota.wire.operator.v1.Forecast;
import dev.rota.wire.operator.v1.Opening;
import dev.rota.wire.operator.v1.PreviewedOpening;
import dev.rota.wire.operator.v1.StandingScript;
import dev.rota.wire.operator.v1.WindowPreview;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lays out windows, freezes and scheduled work by day and local time. */
public final class CalendarDays {
    /** How many openings to preview. */
    public static final int MAX_OPENINGS = 1000;

    private static final int DAYS = 21;
    /** Work of a minute must still be visible on a phone. */
    private static final double MIN_WORK_WIDTH = 0.015;

    private static final int MAX_PAGE = 20;
    private static final double SECONDS_PER_DAY = 86_400;
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEE d MMM", Locale.ENGLISH);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEE d MMM uuuu HH:mm", Locale.ENGLISH);

    private final Calendar calendar;
    private final WindowPreview preview;
    private final Set<String> blocked;
    private final ZoneId zone;
    private final int page;

    /** A row of the chart. The bars of one lane do not overlap. */
    public record Day(String label, List<List<Bar>> lanes) {}

    /** {@code page} counts periods of three weeks from today. */
    public CalendarDays(Calendar calendar, WindowPreview preview, List<StandingScript> scripts, ZoneId zone, int page) {
        this.calendar = calendar;
        this.preview = preview;
        this.blocked = scripts.stream()
                .filter(script -> script.getState().equals("blocked"))
                .map(StandingScript::getName)
                .collect(Collectors.toSet());
        this.zone = zone;
        this.page = Math.min(page, MAX_PAGE);
    }

    public String zone() {
        return zone.getId();
    }

    public int page() {
        return page;
    }

    public boolean hasLater() {
        return page < MAX_PAGE;
    }

    public String local(Timestamp time) {
        return TIME.format(TimeCodec.instant(time).atZone(zone));
    }

    /** The start of the last opening that was listed, if the list was cut before the end of this page. */
    public Optional<String> cutAt() {
        return preview.getOpeningsList().stream()
                .skip(MAX_OPENINGS - 1L)
                .reduce((earlier, later) -> later)
                .map(last -> last.getOpening().getFrom())
                .filter(from -> TimeCodec.instant(from)
                        .isBefore(first().plusDays(DAYS).atStartOfDay(zone).toInstant()))
                .map(this::local);
    }

    public List<Forecast> work() {
        return preview.getOpeningsList().stream()
                .flatMap(o -> o.getWorkList().stream())
                .distinct()
                .toList();
    }

    public List<Day> days() {
        return first().datesUntil(first().plusDays(DAYS)).map(this::day).toList();
    }

    private LocalDate first() {
        return LocalDate.ofInstant(TimeCodec.instant(calendar.getNow()), zone).plusDays((long) page * DAYS);
    }

    private Day day(LocalDate date) {
        List<Bar> bars = new ArrayList<>();
        for (PreviewedOpening previewed : preview.getOpeningsList()) {
            Opening o = previewed.getOpening();
            if (!previewed.getFrozen()) {
                bar(date, o.getFrom(), o.getTo(), "window", o.getWindow()).ifPresent(bars::add);
            }
            previewed.getScriptsList().stream()
                    .filter(script -> !blocked.contains(script))
                    .forEach(script ->
                            bar(date, o.getFrom(), o.getTo(), "work", script).ifPresent(bars::add));
        }
        work().forEach(w -> bar(date, w.getFrom(), w.getTo(), "work", w.getRollout())
                .map(b ->
                        new Bar(b.from(), Math.max(b.to(), b.from() + MIN_WORK_WIDTH), b.style(), b.name(), b.title()))
                .ifPresent(bars::add));
        calendar.getFreezesList()
                .forEach(f ->
                        bar(date, f.getFrom(), f.getTo(), "freeze", f.getName()).ifPresent(bars::add));
        return new Day(DAY.format(date), lanes(bars));
    }

    /** Puts each bar into the first lane that has room for it. A day without bars has one empty lane. */
    private static List<List<Bar>> lanes(List<Bar> bars) {
        List<List<Bar>> lanes = new ArrayList<>();
        lanes.add(new ArrayList<>());
        for (Bar bar : bars) {
            lanes.stream()
                    .filter(lane -> lane.stream().noneMatch(bar::overlaps))
                    .findFirst()
                    .ifPresentOrElse(lane -> lane.add(bar), () -> lanes.add(new ArrayList<>(List.of(bar))));
        }
        return lanes;
    }

    /** Says the same as the bars, for those who cannot see them. */
    public static String text(List<Bar> lane) {
        return lane.isEmpty() ? "nothing" : lane.stream().map(Bar::title).collect(Collectors.joining("; "));
    }

    private Optional<Bar> bar(LocalDate date, Timestamp from, Timestamp to, String style, String name) {
        double start = share(date, from);
        double end = share(date, to);
        return start >= 1 || end <= 0
                ? Optional.empty()
                : Optional.of(
                        new Bar(start, end, style, name, style + " " + name + ", " + local(from) + " to " + local(to)));
    }

    /** Uses wall-clock time, so that the hours line up on days with a daylight saving change. */
    private double share(LocalDate date, Timestamp time) {
        LocalDateTime local = LocalDateTime.ofInstant(TimeCodec.instant(time), zone);
        return Math.max(
                0, Math.min(1, Duration.between(date.atStartOfDay(), local).toSeconds() / SECONDS_PER_DAY));
    }
}
