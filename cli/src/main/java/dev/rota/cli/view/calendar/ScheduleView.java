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

    /** Fields of a plan; nothing where it is not bound to a window. */
    public static void add(Plan plan, Text text) {
        if (!plan.hasBinding()) {
            return;
        }
        Binding binding = plan.getBinding();
        List<Forecast> turns = turns(binding);
        text.field("window", window(binding))
                .field("time needed", binding.getNeedsMs() == 0 ? "" : needs(binding))
                .field(
                        "first turn",
                        turns.isEmpty()
                                ? ""
                                : TimeFormat.ahead(turns.get(0).getFrom(), text.page()) + ", if applied now")
                .field("ends", end(binding, text.page()));
        alarm(binding, text);
    }

    private static String window(Binding binding) {
        String name = binding.getWindow().isEmpty() ? "any matching window" : binding.getWindow();
        String then = switch (binding.getAtClose()) {
            case "rollback" -> "if it closes during a turn, the node is rolled back and the rollout ends";
            case "hold" -> "if it closes during a turn, the rollout is held";
            default -> "if it closes during a turn, that turn is finished";
        };
        return name + "; " + then;
    }

    private static String needs(Binding binding) {
        return Units.length(Duration.ofMillis(binding.getNeedsMs()))
                + " before the window closes, for the longest turn and its rollback";
    }

    /** What is done while a window is open; all else, such as staging, comes when it can. */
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

    /** When the work would be done, by openings; nothing where nothing is known. */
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

    /** Fields of a rollout: its window, and why it waits or until when it may go on. */
    public static void add(Rollout rollout, Text text) {
        if (rollout.hasBinding()) {
            text.field("window", window(rollout.getBinding()));
        }
        addWaits(rollout, text);
        if (!rollout.hasBarred() && rollout.hasClosesAt() && !rollout.hasEndedAt()) {
            text.field("closes", TimeFormat.ahead(rollout.getClosesAt(), text.page()) + "; no turn starts after that");
        }
        if (neverFits(rollout)) {
            alarm(rollout.getBinding(), text);
        }
    }

    /** Whether what is left of it cannot be done in the openings that come. */
    public static boolean neverFits(Rollout rollout) {
        return !rollout.hasEndedAt() && !rollout.getBinding().getAlarm().isEmpty();
    }

    /** Why it waits, since when, and when it goes on; nothing for one that does not wait for the calendar. */
    public static void addWaits(Rollout rollout, Text text) {
        if (!rollout.hasBarred()) {
            return;
        }
        Barred barred = rollout.getBarred();
        text.field("waiting", reason(barred, text.page()), Tone.WARN)
                .field("since", barred.hasSince() ? TimeFormat.withAge(barred.getSince(), text.page()) : "");
        addGoesOn(barred, text);
    }

    private static void addGoesOn(Barred barred, Text text) {
        text.field(
                "resumes",
                barred.hasNext()
                        ? TimeFormat.ahead(barred.getNext(), text.page())
                        : "when this clears; the time is unknown");
    }

    /** What comes next, and when all would be over; nothing where nothing is known. */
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

    /** The fields of an explanation, which says itself why and since when. */
    public static void explain(Rollout rollout, Text text) {
        if (rollout.hasBarred()) {
            addGoesOn(rollout.getBarred(), text);
            addAhead(rollout, text);
        }
    }

    /** In one line, that a rollout waits for the calendar, and until when. */
    public static String waits(Barred barred, Page page) {
        return "is waiting for the calendar (" + TextWidth.printable(barred.getCode()) + "); " + until(barred, page);
    }

    private static String until(Barred barred, Page page) {
        return barred.hasNext() ? "resumes " + TimeFormat.ahead(barred.getNext(), page) : "the resume time is unknown";
    }

    /** The same of one among others, with why and since when, and the command that says more. */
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
