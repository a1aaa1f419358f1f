package dev.rota.cli.command.calendar;

import com.google.protobuf.ByteString;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.calendar.ImportView;
import dev.rota.input.InputFiles;
import dev.rota.wire.operator.v1.CalendarImport;
import dev.rota.wire.operator.v1.CalendarProblem;
import dev.rota.wire.operator.v1.ImportCalendarRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Atomically imports an iCalendar file as windows or freezes. */
public abstract class ImportCalendarCommand extends RemoteCommand {
    private static final int MAX_BYTES = 1 << 20;
    /** The most problems that are listed individually. */
    private static final int MAX_TOLD = 20;

    @Parameters(paramLabel = "FILE", description = "The file (.ics), at most 1 MiB; /dev/stdin for standard input.")
    Path file = Path.of("");

    @Option(
            names = "--prefix",
            paramLabel = "NAME",
            defaultValue = "",
            description =
                    "Prefix for the imported names. It also distinguishes this file's entries from those of other files.")
    String prefix = "";

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            defaultValue = "",
            description = "Time zone for times that specify none, such as Europe/Berlin. Default: the file's.")
    String zone = "";

    @Mixin
    ScopeOptions scope = new ScopeOptions();

    @Option(names = "--prune", description = "Remove previously imported entries that are no longer in the file.")
    boolean prune;

    @Option(names = "--dry-run", description = "Show the changes without making them. The viewer role is sufficient.")
    boolean dryRun;

    private final boolean freezes;
    private ByteString content = ByteString.EMPTY;

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    ImportCalendarCommand(boolean freezes) {
        this.freezes = freezes;
    }

    @Override
    public void validate() {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw CommandFailure.of(
                    ExitCode.USAGE, file + (Files.isDirectory(file) ? " is a directory" : " does not exist"));
        }
        try {
            content = ByteString.copyFrom(InputFiles.bytes(file, MAX_BYTES));
        } catch (FileSystemException e) {
            throw CommandFailure.of(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        CalendarImport done = client.call(
                OperatorGrpc.getImportCalendarMethod(),
                ImportCalendarRequest.newBuilder()
                        .setRequestId(context().requestId())
                        .setFile(content)
                        .setFreezes(freezes)
                        .setPrefix(prefix)
                        .setZone(zone)
                        .setScope(scope.scope())
                        .setPrune(prune)
                        .setDryRun(dryRun)
                        .build());
        if (done.getProblemsCount() == 0) {
            ifNeeded.begin(context());
            context()
                    .console()
                    .changed(done.getChangesList().stream()
                            .anyMatch(c -> !c.getChange().equals("unchanged")));
            return context().show(done, (answer, page) -> ImportView.text(answer, dryRun, page));
        }
        if (context().json()) {
            context().show(done, (answer, page) -> "");
        }
        throw refused(done.getProblemsList());
    }

    private CommandFailure refused(List<CalendarProblem> problems) {
        problems.stream()
                .limit(MAX_TOLD)
                .forEach(p -> context().console().note(ImportView.problem(file.toString(), p)));
        return CommandFailure.of(
                ExitCode.USAGE,
                (problems.size() == 1 ? "1 problem" : problems.size() + " problems") + " in " + file
                        + "; nothing was imported",
                "correct the source calendar or the file");
    }

    @Command(
            name = "import",
            header = "Import windows from a calendar file.",
            description = {
                "Create a window, with its recurrence, from each event of an iCalendar file (.ics), as exported"
                        + " by Google Calendar, Outlook, Thunderbird and others. If one event is invalid, nothing is"
                        + " imported. Each window is named after its event. Past and cancelled events are skipped.",
                "On a later import, an event replaces its window, even if it was renamed or moved. An unchanged"
                        + " file changes nothing. Manually added windows are kept.",
            },
            footer = {
                "  rota windows import maintenance.ics --dry-run",
                "  rota windows import maintenance.ics --prefix shop --cluster shop --prune",
                "  curl -sf https://calendar.example.org/ops.ics \\",
                "      | rota windows import /dev/stdin --prune"
            })
    public static final class Windows extends ImportCalendarCommand {
        public Windows() {
            super(false);
        }
    }

    @Command(
            name = "import",
            header = "Import freezes from a calendar file.",
            description = {
                "Create a freeze from each event of an iCalendar file (.ics), with its title as the reason. If"
                        + " one event is invalid, nothing is imported. All-day events cover whole days. A recurring event"
                        + " yields freezes for the next 400 days, so repeat the import regularly.",
                "On a later import, an event replaces its freezes. Manually added freezes are kept.",
            },
            footer = {
                "  rota freezes import holidays.ics --zone Europe/Berlin --dry-run",
                "  rota freezes import sales.ics --prefix shop --cluster shop --prune"
            })
    public static final class Freezes extends ImportCalendarCommand {
        public Freezes() {
            super(true);
        }
    }
}
