package dev.rota.coordinator.runtime.script;

import com.google.common.collect.Comparators;
import dev.rota.coordinator.calendar.Opening;
import dev.rota.coordinator.calendar.Openings;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.calendar.Calendar;
import dev.rota.coordinator.domain.calendar.CalendarAdmission;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.calendar.Window;
import dev.rota.coordinator.script.Script;
import dev.rota.coordinator.script.Task;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides when a window-bound script run may start, and when any run may start a command. From its first operation onwards, each plan enforces the calendar
 * itself.
 */
public final class RunAdmission {
    private RunAdmission() {}

    /** What the calendar currently allows the script's run to do. */
    public static CalendarAdmission admission(Calendar calendar, Script script, Instant now) {
        if (calendar.globalPause().isPresent()) {
            return CalendarAdmission.closed(
                    CalendarAdmission.ALL_HELD, calendar.globalPause().get().sentence(), Optional.empty());
        }
        Optional<String> foreign = foreignWindow(calendar, script);
        if (foreign.isPresent()) {
            return CalendarAdmission.closed(CalendarAdmission.NO_WINDOW, foreign.get(), Optional.empty());
        }
        List<Window> windows = windows(calendar, script);
        if (windows.isEmpty() && !script.window().isEmpty()) {
            return CalendarAdmission.closed(CalendarAdmission.NO_WINDOW, missing(script), Optional.empty());
        }
        Optional<Freeze> freeze =
                freezes(calendar, script).stream().filter(f -> f.covers(now)).max(Comparator.comparing(Freeze::to));
        if (freeze.isPresent()) {
            Instant over = freeze.get().to();
            return CalendarAdmission.closed(
                    CalendarAdmission.FROZEN,
                    freeze.get().sentence(),
                    windows.isEmpty() ? Optional.of(over) : nextStart(calendar, script, over));
        }
        if (windows.isEmpty()) {
            return CalendarAdmission.FREE;
        }
        String names = windows.stream().map(Window::name).collect(Collectors.joining(", "));
        Optional<Opening> next = next(windows, now);
        if (next.isEmpty()) {
            return CalendarAdmission.closed(
                    CalendarAdmission.NO_WINDOW,
                    (windows.size() == 1 ? "window " : "windows ") + names + " will not open again",
                    Optional.empty());
        }
        return next.get().covers(now)
                ? CalendarAdmission.until(next.get().to(), Optional.empty())
                : CalendarAdmission.closed(
                        CalendarAdmission.OUTSIDE_WINDOW,
                        windows.size() == 1
                                ? "window " + names + " is closed"
                                : "none of the windows " + names + " is open",
                        nextStart(calendar, script, now));
    }

    /** The first time from then on at which one of the script's windows is open, and no freeze stops the script. */
    private static Optional<Instant> nextStart(Calendar calendar, Script script, Instant from) {
        return windows(calendar, script).stream()
                .flatMap(w -> unfrozen(calendar, script, Openings.after(w, from), from).stream())
                .map(opening -> Comparators.max(opening.from(), from))
                .min(Comparator.naturalOrder());
    }

    /** The first part of the openings that ends after {@code from}, and in which no freeze stops the script. */
    public static Optional<Opening> unfrozen(
            Calendar calendar, Script script, Iterator<Opening> openings, Instant from) {
        return Openings.unfrozen(openings, freezes(calendar, script), from).findFirst();
    }

    private static List<Freeze> freezes(Calendar calendar, Script script) {
        return calendar.freezes().values().stream()
                .filter(f -> about(f.scope(), script) || aboutCommands(f.scope(), script))
                .toList();
    }

    /** Says so if the script names a window that is for none of its clusters. */
    static Optional<String> foreignWindow(Calendar calendar, Script script) {
        return Optional.ofNullable(calendar.windows().get(script.window()))
                .filter(window -> window.scope().excludes(script.clusters()))
                .map(window -> "window " + window.name() + " is limited to other clusters; give the script one for "
                        + String.join(" or ", script.clusters()));
    }

    private static List<Window> windows(Calendar calendar, Script script) {
        return calendar.windows().values().stream()
                .filter(w -> script.window().equals(Script.ANY_WINDOW)
                        ? about(w.scope(), script)
                        : w.name().equals(script.window()))
                .toList();
    }

    private static String missing(Script script) {
        return script.window().equals(Script.ANY_WINDOW)
                ? "no window applies to the script's first operation; 'rota windows' shows the scope of each"
                : "window " + script.window() + " no longer exists; recreate it with 'rota windows add'";
    }

    /** The opening of the script's window that is open at {@code from}, or else the next one. */
    public static Optional<Opening> opening(Calendar calendar, Script script, Instant from) {
        return next(windows(calendar, script), from);
    }

    /** The earliest opening that has not ended at {@code from}. */
    private static Optional<Opening> next(List<Window> windows, Instant from) {
        return windows.stream()
                .map(w -> Openings.after(w, from))
                .filter(Iterator::hasNext)
                .map(Iterator::next)
                .min(Comparator.comparing(Opening::from));
    }

    /** Whether the scope could cover a plan of the script's first operation. A script without operations matches only a scope without limits on them. */
    private static boolean about(Scope scope, Script script) {
        Optional<Task.Operation> first = script.firstOperation();
        return first.isEmpty()
                ? scope.equals(Scope.ALL) || aboutCommands(scope, script)
                : scope.covers(first.get().cluster(), first.get().label(), Mode.SOFT)
                        || scope.covers(first.get().cluster(), first.get().label(), Mode.FULL_STOP);
    }

    /** Whether the scope covers everything on a cluster whose nodes run one of the script's commands. */
    private static boolean aboutCommands(Scope scope, Script script) {
        return scope.operations().isEmpty()
                && scope.modes().isEmpty()
                && script.steps().stream()
                        .flatMap(step -> step.command().stream())
                        .filter(Task.Command::onNodes)
                        .anyMatch(command -> scope.clusters().contains(command.cluster()));
    }
}
