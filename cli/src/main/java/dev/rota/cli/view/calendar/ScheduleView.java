package dev.rota.cli.view.calendar;

import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.TimeFormat;
import dev.rota.cli.view.layout.Cell;
import dev.rota.cli.view.layout.Column;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.layout.Table;
import dev.rota.cli.view.layout.Text;
import dev.rota.cli.view.layout.TextWidth;
import dev.rota.cli.view.layout.Tone;
import dev.rota.cli.view.layout.Units;
import dev.rota.summary.PlanSummary;
import dev.rota.wire.operator.v1.Barred;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.Forecast;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Renders the window, forecast and calendar waits of a plan or rollout. */
public final class ScheduleView {
    private ScheduleView() {}

    /** Adds a plan's schedule fields, if it is bound to a window. */
    public static void add(Plan plan, Text text) {
        if (!plan.hasBinding()) {
            return;
        }
        Binding binding = plan.getBinding();
        List<Forecast> turns = turns(binding);
        text.field("window", PlanSummary.window(binding))
                .field("time needed", binding.getNeedsMs() == 0 ? "" : needs(binding))
                .field(
                        "first turn",
                        turns.isEmpty()
                                ? ""
                                : TimeFormat.ahead(turns.get(0).getFrom(), text.page()) + ", if applied now")
                .field("ends", end(binding, text.page()));
        alarm(binding, text);
    }

    private static String needs(Binding binding) {
        return Units.length(Duration.ofMillis(binding.getNeedsMs()))
                + " before the window closes, for the longest turn and its rollback";
    }

    /** The forecast work that needs an open window. Other work, such as staging, can run at any time. */
    private static List<Forecast> turns(Binding binding) {
        return binding.getForecastList().stream()
                .filter(part -> part.getOpening() > 0)
                .toList();
    }

    private static String end(Binding binding, Page page) {
        int parts = binding.getForecastCount();
        return parts == 0
                ? ""
                : TimeFormat.planned(binding.getForecast(parts - 1).getTo(), page)
                        + ", if every step takes its full allowance";
    }

    private static void alarm(Binding binding, Text text) {
        if (!binding.getAlarm().isEmpty()) {
            text.field("NEVER FITS", TimeFormat.readable(binding.getAlarm(), text.page()), Tone.BAD);
        }
    }

    /** Adds the forecast grouped by opening, if there is one. */
    public static void addForecast(String heading, Binding binding, Text text) {
        if (binding.getForecastCount() == 0) {
            return;
        }
        Table table = Table.of(
                Column.folded("FROM", 14),
                Column.folded("TO", 14),
                Column.right("DURATION"),
                Column.folded("WORK", 16));
        for (List<Forecast> part : parts(binding.getForecastList())) {
            Forecast first = part.get(0);
            Forecast last = part.get(part.size() - 1);
            table.row(
                    Cell.of(TimeFormat.planned(first.getFrom(), text.page())),
                    Cell.of(TimeFormat.planned(last.getTo(), text.page())),
                    Cell.of(Units.length(TimeFormat.between(first.getFrom(), last.getTo()))),
                    Cell.of(work(part)));
        }
        text.heading(heading).table(2, table);
    }

    private static List<List<Forecast>> parts(List<Forecast> forecast) {
        List<List<Forecast>> parts = new ArrayList<>();
        for (Forecast next : forecast) {
            boolean same =
                    !parts.isEmpty() && parts.get(parts.size() - 1).get(0).getOpening() == next.getOpening();
            if (same) {
                parts.get(parts.size() - 1).add(next);
            } else {
                parts.add(new ArrayList<>(List.of(next)));
            }
        }
        return parts;
    }

    /** {@code turn of n2, turn of n3}, {@code turn of n2 to turn of n5 (4)}. */
    private static String work(List<Forecast> part) {
        return part.size() <= 2
                ? String.join(", ", part.stream().map(Forecast::getTitle).toList())
                : part.get(0).getTitle() + " to " + part.get(part.size() - 1).getTitle() + " (" + part.size() + ")";
    }

    /** Adds a rollout's window, and either why it waits or when the window closes. */
    public static void add(Rollout rollout, Text text) {
        if (rollout.hasBinding()) {
            text.field("window", PlanSummary.window(rollout.getBinding()));
        }
        addWaits(rollout, text);
        if (!rollout.hasBarred() && rollout.hasClosesAt() && !rollout.hasEndedAt()) {
            text.field("closes", TimeFormat.ahead(rollout.getClosesAt(), text.page()) + "; no turn starts after that");
        }
        if (neverFits(rollout)) {
            alarm(rollout.getBinding(), text);
        }
    }

    /** Whether the remaining work does not fit into the upcoming openings. */
    public static boolean neverFits(Rollout rollout) {
        return !rollout.hasEndedAt() && !rollout.getBinding().getAlarm().isEmpty();
    }

    /** Adds the reason, start and expected end of a calendar wait, if the rollout has one. */
    public static void addWaits(Rollout rollout, Text text) {
        if (!rollout.hasBarred()) {
            return;
        }
        Barred barred = rollout.getBarred();
        text.field("waiting", reason(barred, text.page()), Tone.WARN)
                .field("since", barred.hasSince() ? TimeFormat.withAge(barred.getSince(), text.page()) : "");
        addContinuation(barred, text);
    }

    private static void addContinuation(Barred barred, Text text) {
        text.field(
                "resumes",
                barred.hasNext()
                        ? TimeFormat.ahead(barred.getNext(), text.page())
                        : "when this clears; the time is unknown");
    }

    /** Adds the next work and the expected end, if known. */
    public static void addAhead(Rollout rollout, Text text) {
        List<Forecast> turns = turns(rollout.getBinding());
        if (!turns.isEmpty()) {
            String next = work(parts(turns).get(0));
            text.field(
                    "next work",
                    rollout.hasBarred()
                            ? next
                            : next + ", from " + TimeFormat.ahead(turns.get(0).getFrom(), text.page()));
        }
        if (!rollout.hasBarred() || rollout.getBarred().hasNext()) {
            text.field("ends", end(rollout.getBinding(), text.page()));
        }
    }

    /** Adds the schedule to an explanation, which already states the wait's reason and start. */
    public static void explain(Rollout rollout, Text text) {
        if (rollout.hasBarred()) {
            addContinuation(rollout.getBarred(), text);
            addAhead(rollout, text);
        }
    }

    /** One line that states a calendar wait and its expected end. */
    public static String waits(Barred barred, Page page) {
        return "is waiting for the calendar (" + TextWidth.printable(barred.getCode()) + "); " + until(barred, page);
    }

    private static String until(Barred barred, Page page) {
        return barred.hasNext() ? "resumes " + TimeFormat.ahead(barred.getNext(), page) : "the resume time is unknown";
    }

    /** Adds a notice of a calendar wait below a list, with its reason, its start and the command that explains it. */
    public static void notice(String rollout, Barred barred, Text text) {
        String id = IdFormat.shown(rollout);
        String since = barred.hasSince() ? " since " + TimeFormat.full(barred.getSince()) : "";
        text.line("")
                .paragraph(
                        0,
                        id + " has been waiting" + since + " (" + reason(barred, text.page()) + "); "
                                + until(barred, text.page()) + ": rota why " + id);
    }

    private static String reason(Barred barred, Page page) {
        return barred.getCode() + ": " + TimeFormat.readable(barred.getSentence(), page);
    }
}
