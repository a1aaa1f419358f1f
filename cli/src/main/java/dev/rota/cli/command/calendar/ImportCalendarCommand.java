package dev.rota.cli.command.calendar;

import com.google.protobuf.ByteString;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.calendar.ImportView;
import dev.rota.input.InputFiles;
import dev.rota.wire.operator.v1.CalendarImport;
import dev.rota.wire.operator.v1.CalendarProblem;
import dev.rota.wire.operator.v1.ImportCalendarRequest;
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
    /** Problems that are told one by one. */
    private static final int MAX_TOLD = 20;

    @Parameters(paramLabel = "FILE", description = "The file (.ics), at most 1 MiB; /dev/stdin for standard input.")
    Path file = Path.of("");

    @Option(
            names = "--prefix",
            paramLabel = "NAME",
            defaultValue = "",
            description = "Begins the name of all that comes from the file, and tells it from that of other files.")
    String prefix = "";

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            defaultValue = "",
            description =
                    "Whose clocks times go by that do not say it, such as Europe/Berlin. Default: those of the file.")
    String zone = "";

    @Mixin
    ScopeOptions scope = new ScopeOptions();

    @Option(names = "--prune", description = "Remove what came from the file before and is no longer in it.")
    boolean prune;

    @Option(names = "--dry-run", description = "Only show what would change. Viewers may.")
    boolean dryRun;

    private final boolean freezes;
    private ByteString content = ByteString.EMPTY;

    ImportCalendarCommand(CommandContext context, boolean freezes) {
        super(context);
        this.freezes = freezes;
    }

    @Override
    public void validate() {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw CommandFailure.of(
                    ExitCode.USAGE, file + (Files.isDirectory(file) ? " is a folder" : " does not exist"));
        }
        try {
            content = ByteString.copyFrom(InputFiles.bytes(file, MAX_BYTES));
        } catch (FileSystemException e) {
            throw CommandFailure.of(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        CalendarImport done = client.importCalendar(ImportCalendarRequest.newBuilder()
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
                (problems.size() == 1 ? "there is a problem" : "there are " + problems.size() + " problems") + " in "
                        + file + "; nothing was imported",
                "correct it in the calendar it comes from, or in the file");
    }

    @Command(
            name = "import",
            header = "Imports windows from a calendar file.",
            description = {
                "Makes a window of every event of an iCalendar file (.ics), as Google Calendar, Outlook, Thunderbird and others export it, with"
                        + " its recurrence: of all of them, or of none if one cannot be a window. Each is called as its event. Events that are over"
                        + " or called off are passed over.",
                "Imported again, an event replaces the window it was before, whatever it is called or when it is now; a file that has not"
                        + " changed changes nothing. Windows that were added by hand stay as they are.",
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  rota windows import maintenance.ics --dry-run",
                "  rota windows import maintenance.ics --prefix shop --cluster shop --prune",
                "  curl -sf https://calendar.example.org/ops.ics \\",
                "      | rota windows import /dev/stdin --prune"
            })
    public static final class Windows extends ImportCalendarCommand {
        public Windows(CommandContext context) {
            super(context, false);
        }
    }

    @Command(
            name = "import",
            header = "Imports freezes from a calendar file.",
            description = {
                "Makes a freeze of every event of an iCalendar file (.ics), with its title as the reason: of all of them, or of none if one"
                        + " cannot be a freeze. Days are whole days. Of an event that recurs come the freezes of the next 400 days; import it again"
                        + " now and then.",
                "Imported again, an event replaces the freezes it was before. Freezes that were added by hand stay as they are.",
            },
            footerHeading = "%nExamples:%n",
            footer = {
                "  rota freezes import holidays.ics --zone Europe/Berlin --dry-run",
                "  rota freezes import sales.ics --prefix shop --cluster shop --prune"
            })
    public static final class Freezes extends ImportCalendarCommand {
        public Freezes(CommandContext context) {
            super(context, true);
        }
    }
}
