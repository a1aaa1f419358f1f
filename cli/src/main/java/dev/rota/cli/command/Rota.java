package dev.rota.cli.command;

import dev.rota.cli.command.access.ConsoleCommand;
import dev.rota.cli.command.access.IdentitiesCommand;
import dev.rota.cli.command.access.JoinCommand;
import dev.rota.cli.command.access.TokensCommand;
import dev.rota.cli.command.admin.AcceptCommand;
import dev.rota.cli.command.admin.AddNodeCommand;
import dev.rota.cli.command.admin.AuditCommand;
import dev.rota.cli.command.admin.BackupsCommand;
import dev.rota.cli.command.admin.CoordinatorsCommand;
import dev.rota.cli.command.admin.DoctorCommand;
import dev.rota.cli.command.admin.ModulesCommand;
import dev.rota.cli.command.admin.NodesCommand;
import dev.rota.cli.command.admin.NotificationsCommand;
import dev.rota.cli.command.admin.RemoveNodeCommand;
import dev.rota.cli.command.admin.ReplaceNodeCommand;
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
import dev.rota.cli.command.catalogue.ReviewCommand;
import dev.rota.cli.command.catalogue.SourceCommands;
import dev.rota.cli.command.catalogue.WithdrawCommands;
import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.Converters;
import dev.rota.cli.command.plan.ApplyCommand;
import dev.rota.cli.command.plan.ApproveCommand;
import dev.rota.cli.command.plan.PatchCommand;
import dev.rota.cli.command.plan.PlanCommand;
import dev.rota.cli.command.plan.ReloadCommand;
import dev.rota.cli.command.plan.RestartCommand;
import dev.rota.cli.command.plan.RestoreCommand;
import dev.rota.cli.command.plan.SelfUpgradeCommand;
import dev.rota.cli.command.plan.UpgradeCommand;
import dev.rota.cli.command.rehearsal.RehearseCommand;
import dev.rota.cli.command.rollout.ControlCommands;
import dev.rota.cli.command.rollout.FinalizeCommand;
import dev.rota.cli.command.rollout.LogsCommand;
import dev.rota.cli.command.rollout.RolloutsCommand;
import dev.rota.cli.command.rollout.WhyCommand;
import dev.rota.cli.command.script.RunCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.input.CommandLines;
import dev.rota.internal.EmptyValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Builds the command tree for a session and executes a command line. */
public final class Rota {
    private static final List<String> COMMANDS = List.of(
            "status",
            "nodes",
            "releases",
            "upgrade",
            "plan",
            "rehearse",
            "patch",
            "reload",
            "restart",
            "apply",
            "rollouts",
            "windows",
            "freezes",
            "hold",
            "run",
            "why",
            "doctor",
            "notifications",
            "audit",
            "logs",
            "recipes",
            "coordinators",
            "console",
            "tokens",
            "join",
            "identities",
            "self-upgrade",
            "completion",
            "help");

    private Rota() {}

    /** Runs one command line; returns the exit code. */
    public static int run(Session session, String version, String... arguments) {
        return CommandLines.execute(commandLine(session, version, needed(arguments)), arguments);
    }

    /** Building every command by reflection takes longer than a request, so a command line that starts with one gets only that. */
    private static List<String> needed(String... arguments) {
        String first = arguments.length == 0 ? "" : arguments[0];
        return COMMANDS.contains(first) && !first.equals("help") && !first.equals("completion")
                ? List.of(first)
                : COMMANDS;
    }

    static CommandLine commandLine(Session session, String version) {
        return commandLine(session, version, COMMANDS);
    }

    private static CommandLine commandLine(Session session, String version, List<String> names) {
        GlobalOptions options = new GlobalOptions();
        CommandContext context = new CommandContext(session, options);
        CommandLine rota = new CommandLine(new RotaCommand(options));
        for (String name : names) {
            rota.addSubcommand(subcommand(name, context));
        }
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
        return EmptyValues.refuse(rota);
    }

    private static Object subcommand(String name, CommandContext context) {
        return switch (name) {
            case "status" -> new StatusCommand(context);
            case "nodes" ->
                new CommandLine(new NodesCommand(context))
                        .addSubcommand(new AddNodeCommand(context))
                        .addSubcommand(new ReplaceNodeCommand(context))
                        .addSubcommand(new RemoveNodeCommand(context))
                        .addSubcommand(new BackupsCommand(context))
                        .addSubcommand(new RestoreCommand(context))
                        .addSubcommand(new ModulesCommand(context))
                        .addSubcommand(new AcceptCommand(context));
            case "releases" ->
                new CommandLine(new ReleasesCommand())
                        .addSubcommand(new SourceCommands.Check(context))
                        .addSubcommand(new SourceCommands.Fetch(context))
                        .addSubcommand(new AddReleaseCommand(context))
                        .addSubcommand(new ReleasesCommand.List(context))
                        .addSubcommand(new ReleasesCommand.Show(context))
                        .addSubcommand(new ImportNotesCommand(context))
                        .addSubcommand(new ReviewCommand(context))
                        .addSubcommand(new WithdrawCommands.Withdraw(context))
                        .addSubcommand(new WithdrawCommands.Remove(context));
            case "upgrade" -> new UpgradeCommand(context);
            case "plan" ->
                new CommandLine(new PlanCommand(context))
                        .addSubcommand(new PlanCommand.Show(context))
                        .addSubcommand(new ApproveCommand(context));
            case "rehearse" ->
                new CommandLine(new RehearseCommand(context))
                        .addSubcommand(new RehearseCommand.Show(context))
                        .addSubcommand(new RehearseCommand.Cancel(context))
                        .addSubcommand(new RehearseCommand.OverrideFailure(context));
            case "self-upgrade" -> new SelfUpgradeCommand(context);
            case "patch" -> new PatchCommand(context);
            case "reload" -> new ReloadCommand(context);
            case "restart" -> new RestartCommand(context);
            case "apply" -> new ApplyCommand(context);
            case "rollouts" ->
                new CommandLine(new RolloutsCommand())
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
                        .addSubcommand(new ControlCommands.Confirm(context));
            case "windows" ->
                new CommandLine(new WindowsCommand(context))
                        .addSubcommand(new WindowsCommand.List(context))
                        .addSubcommand(new WindowsCommand.Show(context))
                        .addSubcommand(new AddWindowCommand(context))
                        .addSubcommand(new ImportCalendarCommand.Windows(context))
                        .addSubcommand(new WindowsCommand.Preview(context))
                        .addSubcommand(new WindowsCommand.Remove(context));
            case "freezes" ->
                new CommandLine(new FreezesCommand(context))
                        .addSubcommand(new FreezesCommand.List(context))
                        .addSubcommand(new AddFreezeCommand(context))
                        .addSubcommand(new ImportCalendarCommand.Freezes(context))
                        .addSubcommand(new FreezesCommand.Remove(context));
            case "audit" -> new AuditCommand(context);
            case "hold" -> new HoldCommand(context);
            case "run" ->
                new CommandLine(new RunCommand(context))
                        .addSubcommand(new RunCommand.Runs(context))
                        .addSubcommand(new RunCommand.Show(context))
                        .addSubcommand(new RunCommand.Watch(context))
                        .addSubcommand(new RunCommand.Confirm(context))
                        .addSubcommand(new RunCommand.Abort(context));
            case "why" -> new WhyCommand(context);
            case "doctor" -> new DoctorCommand(context);
            case "notifications" ->
                new CommandLine(new NotificationsCommand(context))
                        .addSubcommand(new NotificationsCommand.List(context))
                        .addSubcommand(new NotificationsCommand.Test(context));
            case "logs" -> new LogsCommand(context);
            case "recipes" ->
                new CommandLine(new RecipesCommand())
                        .addSubcommand(new RecipesCommand.List(context))
                        .addSubcommand(new RecipesCommand.Show(context))
                        .addSubcommand(new RecipesCommand.New(context))
                        .addSubcommand(new RecipesCommand.Lint(context));
            case "coordinators" ->
                new CommandLine(new CoordinatorsCommand())
                        .addSubcommand(new CoordinatorsCommand.List(context))
                        .addSubcommand(new CoordinatorsCommand.Add(context))
                        .addSubcommand(new CoordinatorsCommand.Remove(context))
                        .addSubcommand(new CoordinatorsCommand.StepDown(context));
            case "tokens" ->
                new CommandLine(new TokensCommand())
                        .addSubcommand(new TokensCommand.Create(context))
                        .addSubcommand(new TokensCommand.List(context))
                        .addSubcommand(new TokensCommand.Delete(context));
            case "console" -> new ConsoleCommand(context);
            case "join" -> new JoinCommand(context);
            case "identities" ->
                new CommandLine(new IdentitiesCommand())
                        .addSubcommand(new IdentitiesCommand.List(context))
                        .addSubcommand(new IdentitiesCommand.Revoke(context));
            case "completion" -> new CompletionCommand(context);
            case "help" -> new HelpCommand(context);
            default -> throw new IllegalArgumentException(name);
        };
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
