package dev.rota.cli.command;

import dev.rota.cli.command.admin.AcceptCommand;
import dev.rota.cli.command.admin.BackupsCommand;
import dev.rota.cli.command.admin.CoordinatorsCommand;
import dev.rota.cli.command.admin.DoctorCommand;
import dev.rota.cli.command.admin.ModulesCommand;
import dev.rota.cli.command.admin.NodesCommand;
import dev.rota.cli.command.admin.NotificationsCommand;
import dev.rota.cli.command.admin.StatusCommand;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.GlobalOptions;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.command.calendar.AddFreezeCommand;
import dev.rota.cli.command.calendar.AddWindowCommand;
import dev.rota.cli.command.calendar.FreezesCommand;
import dev.rota.cli.command.calendar.HoldCommand;
import dev.rota.cli.command.calendar.ImportCalendarCommand;
import dev.rota.cli.command.calendar.WindowsCommand;
import dev.rota.cli.command.catalogue.AddReleaseCommand;
import dev.rota.cli.command.catalogue.ImportNotesCommand;
import dev.rota.cli.command.catalogue.RecipesCommand;
import dev.rota.cli.command.catalogue.ReleasesCommand;
import dev.rota.cli.command.catalogue.WithdrawCommands;
import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.Converters;
import dev.rota.cli.command.plan.ApplyCommand;
import dev.rota.cli.command.plan.PatchCommand;
import dev.rota.cli.command.plan.PlanCommand;
import dev.rota.cli.command.plan.ReloadCommand;
import dev.rota.cli.command.plan.RestartCommand;
import dev.rota.cli.command.plan.RestoreCommand;
import dev.rota.cli.command.plan.UpgradeCommand;
import dev.rota.cli.command.rollout.ControlCommands;
import dev.rota.cli.command.rollout.FinalizeCommand;
import dev.rota.cli.command.rollout.LogsCommand;
import dev.rota.cli.command.rollout.RolloutsCommand;
import dev.rota.cli.command.rollout.WhyCommand;
import dev.rota.cli.command.script.RunCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.input.CommandLines;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Builds the command tree for a session and executes a command line. */
public final class Rota {
    private Rota() {}

    /** Runs one command line; returns the exit code. */
    public static int run(Session session, String version, String... arguments) {
        return CommandLines.execute(commandLine(session, version), arguments);
    }

    /** The tree of commands. */
    static CommandLine commandLine(Session session, String version) {
        GlobalOptions options = new GlobalOptions();
        CommandContext context = new CommandContext(session, options);
        CommandLine rota = new CommandLine(new RotaCommand(options));
        rota.addSubcommand(new StatusCommand(context))
                .addSubcommand(new CommandLine(new NodesCommand(context))
                        .addSubcommand(new BackupsCommand(context))
                        .addSubcommand(new RestoreCommand(context))
                        .addSubcommand(new ModulesCommand(context))
                        .addSubcommand(new AcceptCommand(context)))
                .addSubcommand(new CommandLine(new ReleasesCommand())
                        .addSubcommand(new AddReleaseCommand(context))
                        .addSubcommand(new ReleasesCommand.List(context))
                        .addSubcommand(new ReleasesCommand.Show(context))
                        .addSubcommand(new ImportNotesCommand(context))
                        .addSubcommand(new WithdrawCommands.Withdraw(context))
                        .addSubcommand(new WithdrawCommands.Remove(context)))
                .addSubcommand(new UpgradeCommand(context))
                .addSubcommand(new CommandLine(new PlanCommand(context)).addSubcommand(new PlanCommand.Show(context)))
                .addSubcommand(new PatchCommand(context))
                .addSubcommand(new ReloadCommand(context))
                .addSubcommand(new RestartCommand(context))
                .addSubcommand(new ApplyCommand(context))
                .addSubcommand(new CommandLine(new RolloutsCommand())
                        .addSubcommand(new RolloutsCommand.List(context))
                        .addSubcommand(new RolloutsCommand.Show(context))
                        .addSubcommand(new RolloutsCommand.Report(context))
                        .addSubcommand(new RolloutsCommand.Watch(context))
                        .addSubcommand(new ControlCommands.Pause(context))
                        .addSubcommand(new ControlCommands.Resume(context))
                        .addSubcommand(new ControlCommands.Abort(context))
                        .addSubcommand(new ControlCommands.Retry(context))
                        .addSubcommand(new ControlCommands.Rollback(context))
                        .addSubcommand(new ControlCommands.Skip(context))
                        .addSubcommand(new ControlCommands.AcceptMigration(context))
                        .addSubcommand(new ControlCommands.AdoptRecipe(context))
                        .addSubcommand(new FinalizeCommand(context))
                        .addSubcommand(new ControlCommands.Confirm(context)))
                .addSubcommand(new CommandLine(new WindowsCommand(context))
                        .addSubcommand(new WindowsCommand.List(context))
                        .addSubcommand(new WindowsCommand.Show(context))
                        .addSubcommand(new AddWindowCommand(context))
                        .addSubcommand(new ImportCalendarCommand.Windows(context))
                        .addSubcommand(new WindowsCommand.Preview(context))
                        .addSubcommand(new WindowsCommand.Remove(context)))
                .addSubcommand(new CommandLine(new FreezesCommand(context))
                        .addSubcommand(new FreezesCommand.List(context))
                        .addSubcommand(new AddFreezeCommand(context))
                        .addSubcommand(new ImportCalendarCommand.Freezes(context))
                        .addSubcommand(new FreezesCommand.Remove(context)))
                .addSubcommand(new HoldCommand(context))
                .addSubcommand(new CommandLine(new RunCommand(context))
                        .addSubcommand(new RunCommand.Runs(context))
                        .addSubcommand(new RunCommand.Show(context))
                        .addSubcommand(new RunCommand.Watch(context))
                        .addSubcommand(new RunCommand.Confirm(context))
                        .addSubcommand(new RunCommand.Abort(context)))
                .addSubcommand(new WhyCommand(context))
                .addSubcommand(new DoctorCommand(context))
                .addSubcommand(new CommandLine(new NotificationsCommand(context))
                        .addSubcommand(new NotificationsCommand.List(context))
                        .addSubcommand(new NotificationsCommand.Test(context)))
                .addSubcommand(new LogsCommand(context))
                .addSubcommand(new CommandLine(new RecipesCommand())
                        .addSubcommand(new RecipesCommand.List(context))
                        .addSubcommand(new RecipesCommand.Show(context))
                        .addSubcommand(new RecipesCommand.New(context))
                        .addSubcommand(new RecipesCommand.Lint(context)))
                .addSubcommand(new CommandLine(new CoordinatorsCommand())
                        .addSubcommand(new CoordinatorsCommand.List(context))
                        .addSubcommand(new CoordinatorsCommand.Add(context))
                        .addSubcommand(new CoordinatorsCommand.Remove(context))
                        .addSubcommand(new CoordinatorsCommand.StepDown(context)))
                .addSubcommand(new CompletionCommand(context))
                .addSubcommand(new HelpCommand(context));
        FailureReporter report = new FailureReporter(context);
        Converters.register(rota)
                .registerConverter(CompletionCommand.Shell.class, Choices.converter(CompletionCommand.Shell.values()))
                .setOut(session.out())
                .setErr(session.err())
                .setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF))
                .setExecutionExceptionHandler(report)
                .setParameterExceptionHandler(report);
        rota.getCommandSpec().version("rota " + version);
        rota.getCommandSpec()
                .usageMessage()
                .exitCodeListHeading("%nExit codes:%n")
                .exitCodeList(exitCodes());
        layOutHelp(rota);
        TaskHelp.install(rota);
        return rota;
    }

    /** Arguments and a command's own options come before the options that all commands share. */
    private static void layOutHelp(CommandLine commandLine) {
        commandLine
                .getCommandSpec()
                .usageMessage()
                .sortOptions(false)
                .abbreviateSynopsis(true)
                .parameterListHeading("%nArguments:%n")
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n")
                .synopsisHeading(commandLine.getParent() == null ? "Usage: " : "%nUsage: ")
                .descriptionHeading("%n");
        commandLine.getSubcommands().values().forEach(Rota::layOutHelp);
        inheritExamples(commandLine);
    }

    /** A group without examples of its own shows the first one-line example of each subcommand. */
    private static void inheritExamples(CommandLine group) {
        UsageMessageSpec usage = group.getCommandSpec().usageMessage();
        if (usage.footer().length == 0) {
            usage.footerHeading("%nExamples:%n")
                    .footer(group.getSubcommands().values().stream()
                            .flatMap(command -> Stream.of(command.getCommandSpec()
                                            .usageMessage()
                                            .footer())
                                    .filter(line -> line.startsWith("  rota ") && !line.endsWith("\\"))
                                    .limit(1))
                            .toArray(String[]::new));
        }
    }

    private static Map<String, String> exitCodes() {
        Map<String, String> list = new LinkedHashMap<>();
        for (ExitCode exitCode : ExitCode.values()) {
            list.put(" " + exitCode.code(), exitCode.meaning());
        }
        return list;
    }
}
