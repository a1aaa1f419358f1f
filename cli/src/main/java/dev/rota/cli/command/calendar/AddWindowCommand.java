package dev.rota.cli.command.calendar;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.option.LengthConverter;
import dev.rota.cli.command.option.WallClockTime;
import dev.rota.cli.command.option.ZoneParser;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.calendar.WindowsView;
import dev.rota.cli.view.layout.Units;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.PreviewWindowsRequest;
import dev.rota.wire.operator.v1.Window;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a maintenance window and shows its next openings. */
@Command(
        name = "add",
        customSynopsis = {
            "rota windows add NAME --zone ZONE --start TIME --duration TIME",
            "           [--daily | --weekly DAY,... | --monthly DAY,... | --rule RRULE]",
            "           [OPTIONS]",
        },
        header = "Add a maintenance window.",
        description = {
            "Add a window and show its next openings in its own time zone and in UTC. It opens once, unless"
                    + " --daily, --weekly, --monthly or --rule makes it recur. The local start time stays the same"
                    + " across daylight saving changes; the duration is elapsed time.",
        },
        footer = {
            "  rota windows add sunday --weekly sun --start 02:00 --duration 4h \\",
            "      --zone Europe/Berlin",
            "  rota windows add nights --weekly mon,tue,wed,thu --start 22:30 --duration 5h \\",
            "      --zone UTC",
            "  rota windows add patch-day --monthly 'second tue' --start 23:00 \\",
            "      --duration 3h --zone America/New_York --operation upgrade,restart",
            "  rota windows add move --start 2027-03-28T01:00 --duration 12h \\",
            "      --zone Asia/Tokyo --mode full-stop --dry-run",
            "  rota windows add odd --rule 'FREQ=WEEKLY;INTERVAL=2;BYDAY=SU' \\",
            "      --start 2027-01-03T03:00 --duration 2h --zone Europe/Paris \\",
            "      --except 2027-12-26"
        })
public final class AddWindowCommand extends RemoteCommand {
    /** How many openings the preview of an unsaved window shows. */
    private static final int SHOWN = 5;

    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(31);

    @Parameters(paramLabel = "NAME", description = "Name of the window: letters, digits, '-', '_' and '.'.")
    String name = "";

    @Option(
            names = "--zone",
            required = true,
            paramLabel = "ZONE",
            description = "Time zone, as an IANA name such as Europe/Berlin.")
    String zone = "";

    @Option(
            names = "--start",
            required = true,
            paramLabel = "TIME",
            converter = WallClockTime.Converter.class,
            description = "First opening, such as 2027-03-28T02:00, or the next matching day after it. With --daily,"
                    + " --weekly or --monthly, a time alone (02:00) is enough.")
    WallClockTime start = new WallClockTime(Optional.empty(), Optional.empty());

    @Option(
            names = "--duration",
            required = true,
            paramLabel = "TIME",
            converter = LengthConverter.class,
            description = "How long it stays open, such as 90m, 4h or 2d: from 1 minute to 31 days.")
    Duration duration = Duration.ZERO;

    @Mixin
    RecurrenceOptions recurrence = new RecurrenceOptions();

    @Option(
            names = "--date",
            paramLabel = "TIME",
            split = ",",
            converter = WallClockTime.Converter.class,
            description = "An additional opening: a date (at the time of --start), or a date and time. Repeatable.")
    List<WallClockTime> dates = List.of();

    @Option(
            names = "--except",
            paramLabel = "TIME",
            split = ",",
            converter = WallClockTime.Converter.class,
            description = "An opening to skip, such as a holiday: a date, or a date and time. Repeatable.")
    List<WallClockTime> except = List.of();

    @Mixin
    ScopeOptions scope = new ScopeOptions();

    @Option(names = "--replace", description = "Replace an existing window of the same name.")
    boolean replace;

    @Option(
            names = "--dry-run",
            description = "Show when the window would open, without adding it. The viewer role is sufficient.")
    boolean dryRun;

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    public void validate() {
        require(recurrence.problem().isEmpty(), recurrence.problem());
        require(start.time().isPresent(), "--start needs a time of day, such as 02:00");
        require(
                start.date().isPresent() || recurrence.common(),
                "--start needs a date, such as 2027-03-28T02:00, unless --daily, --weekly or --monthly is given");
        require(
                dates.stream().allMatch(d -> d.date().isPresent())
                        && except.stream().allMatch(d -> d.date().isPresent()),
                "--date and --except need a date, such as 2027-12-26");
        require(
                duration.compareTo(SHORTEST) >= 0 && duration.compareTo(LONGEST) <= 0,
                "--duration must be from 1m to 31d, not " + Units.length(duration));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw CommandFailure.of(ExitCode.USAGE, otherwise, "see: rota help windows add");
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        Window window = window();
        try {
            return ifNeeded.unlessFound(
                    context(),
                    () -> client.calendar().getWindowsList().stream()
                            .filter(stored -> same(stored, window))
                            .findFirst(),
                    "window " + name + " exists",
                    () -> add(client, window));
        } catch (CommandFailure refused) {
            throw ZoneParser.meant(zone)
                    .filter(meant -> !refused.sentence().contains(meant))
                    .map(meant -> refused.hint("did you mean --zone " + meant + "?"))
                    .orElse(refused);
        }
    }

    private ExitCode add(OperatorClient client, Window window) {
        if (dryRun) {
            PreviewWindowsRequest request = PreviewWindowsRequest.newBuilder()
                    .setDraft(window)
                    .setCount(SHOWN)
                    .build();
            return context()
                    .show(
                            client.call(OperatorGrpc.getPreviewWindowsMethod(), request),
                            (preview, page) -> WindowsView.draft(window, preview, page));
        }
        return context()
                .show(
                        client.call(
                                OperatorGrpc.getAddWindowMethod(),
                                AddWindowRequest.newBuilder()
                                        .setRequestId(context().requestId())
                                        .setWindow(window)
                                        .setReplace(replace)
                                        .build()),
                        WindowsView::one);
    }

    private boolean same(Window stored, Window wanted) {
        LocalDateTime since = LocalDateTime.parse(stored.getStart());
        LocalDateTime first = LocalDateTime.parse(wanted.getStart());
        // A start without a date moves on from day to day. An earlier one gives the same openings, unless the rule
        // skips some.
        boolean sameStart = since.equals(first)
                || (start.date().isEmpty()
                        && recurrence.every == 1
                        && since.isBefore(first)
                        && since.toLocalTime().equals(first.toLocalTime()));
        return stored.getName().equals(name)
                && sameStart
                && stored.getProblem().isEmpty()
                && stored.getZone().equals(zone)
                && stored.getRule().equalsIgnoreCase(wanted.getRule())
                && stored.getDurationMs() == wanted.getDurationMs()
                && ScopeOptions.same(stored.getDatesList(), wanted.getDatesList())
                && ScopeOptions.same(stored.getExceptList(), wanted.getExceptList())
                && scope.is(stored.getScope());
    }

    private Window window() {
        LocalTime time = start.time().orElse(LocalTime.MIDNIGHT);
        LocalDate from = start.date().orElseGet(this::today);
        LocalDateTime first = (recurrence.common() ? recurrence.first(from) : from).atTime(time);
        return Window.newBuilder()
                .setName(name)
                .setZone(zone)
                .setStart(first.toString())
                .setRule(recurrence.rule())
                .addAllDates(starts(dates, first))
                .addAllExcept(starts(except, first))
                .setDurationMs(duration.toMillis())
                .setScope(scope.scope())
                .build();
    }

    private static List<String> starts(List<WallClockTime> days, LocalDateTime first) {
        return days.stream()
                .map(day -> day.or(first.toLocalDate(), first.toLocalTime()).toString())
                .toList();
    }

    private LocalDate today() {
        return ZoneParser.find(zone)
                .map(known -> LocalDate.ofInstant(context().session().clock().instant(), known))
                .orElseThrow(() -> CommandFailure.of(
                        ExitCode.USAGE,
                        "Invalid value for option '--zone': " + ZoneParser.unknown(zone),
                        "if --start includes a date, only the coordinators need to know the zone"));
    }
}
