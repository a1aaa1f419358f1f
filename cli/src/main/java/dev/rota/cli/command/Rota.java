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
import dev.rota.cli.command.admin.DataCommand;
import dev.rota.cli.command.admin.DoctorCommand;
import dev.rota.cli.command.admin.ModulesCommand;
import dev.rota.cli.command.admin.NodesCommand;
import dev.rota.cli.command.admin.NotificationsCommand;
import dev.rota.cli.command.admin.RemoveNodeCommand;
import dev.rota.cli.command.admin.ReplaceNodeCommand;
import dev.rota.cli.command.admin.ReplacedDataCommand;
import dev.rota.cli.command.admin.StatusCommand;
import dev.rota.cli.command.admin.TestAccountCommand;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.GlobalOptions;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.command.base.Subcommand;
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
import dev.rota.cli.command.plan.ApprovalCommands;
import dev.rota.cli.command.plan.PatchCommand;
import dev.rota.cli.command.plan.PlanCommand;
import dev.rota.cli.command.plan.ReconfigureCommand;
import dev.rota.cli.command.plan.RejoinCommand;
import dev.rota.cli.command.plan.ReloadCommand;
import dev.rota.cli.command.plan.RestartCommand;
import dev.rota.cli.command.plan.RestoreCommand;
import dev.rota.cli.command.plan.SelfUpgradeCommand;
import dev.rota.cli.command.plan.UpgradeCommand;
import dev.rota.cli.command.recovery.BackupCommand;
import dev.rota.cli.command.recovery.RecoverCommand;
import dev.rota.cli.command.recovery.RollbackCommand;
import dev.rota.cli.command.rehearsal.RehearseCommand;
import dev.rota.cli.command.rollout.ControlCommands;
import dev.rota.cli.command.rollout.FinalizeCommand;
import dev.rota.cli.command.rollout.LogsCommand;
import dev.rota.cli.command.rollout.RolloutsCommand;
import dev.rota.cli.command.rollout.WhyCommand;
import dev.rota.cli.command.script.RunCommand;
import dev.rota.cli.command.script.StandingScriptCommand;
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
            "backup",
            "reconfigure",
            "apply",
            "rollouts",
            "windows",
            "freezes",
            "hold",
            "run",
            "why",
            "recover",
            "rollback",
            "data",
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
        if (List.of(arguments).equals(List.of("--version"))) {
            return List.of();
        }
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
            rota.addSubcommand(subcommand(name));
        }
        FailureReporter report = new FailureReporter(context);
        Converters.register(Subcommand.attach(rota, context))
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

    private static Object subcommand(String name) {
        return switch (name) {
            case "status" -> new StatusCommand();
            case "nodes" ->
                group(
                        new NodesCommand(),
                        new AddNodeCommand(),
                        new ReplaceNodeCommand(),
                        new RemoveNodeCommand(),
                        new TestAccountCommand(),
                        new BackupsCommand(),
                        new ReplacedDataCommand.Merge(),
                        new ReplacedDataCommand.Discard(),
                        new RestoreCommand(),
                        new RejoinCommand(),
                        new ModulesCommand(),
                        new AcceptCommand());
            case "releases" ->
                group(
                        new ReleasesCommand(),
                        new SourceCommands.Check(),
                        new SourceCommands.Fetch(),
                        new AddReleaseCommand(),
                        new ReleasesCommand.List(),
                        new ReleasesCommand.Show(),
                        new ImportNotesCommand(),
                        new ReviewCommand(),
                        new WithdrawCommands.Withdraw(),
                        new WithdrawCommands.Remove());
            case "data" -> group(new DataCommand(), new DataCommand.Accept(), new DataCommand.Revoke());
            case "upgrade" -> new UpgradeCommand();
            case "plan" ->
                group(
                        new PlanCommand(),
                        new PlanCommand.Show(),
                        new ApprovalCommands.Approve(),
                        new ApprovalCommands.Reject());
            case "rehearse" ->
                group(
                        new RehearseCommand(),
                        new RehearseCommand.Show(),
                        new RehearseCommand.Cancel(),
                        new RehearseCommand.OverrideFailure());
            case "self-upgrade" -> new SelfUpgradeCommand();
            case "patch" -> new PatchCommand();
            case "reload" -> new ReloadCommand();
            case "reconfigure" -> new ReconfigureCommand();
            case "restart" -> new RestartCommand();
            case "backup" -> new BackupCommand();
            case "apply" -> new ApplyCommand();
            case "rollouts" ->
                group(
                        new RolloutsCommand(),
                        new RolloutsCommand.List(),
                        new RolloutsCommand.Show(),
                        new RolloutsCommand.Report(),
                        new RolloutsCommand.Watch(),
                        new ControlCommands.Pause(),
                        new ControlCommands.Resume(),
                        new ControlCommands.Abort(),
                        new ControlCommands.Retry(),
                        new ControlCommands.Rollback(),
                        new ControlCommands.Skip(),
                        new ControlCommands.AcceptMigration(),
                        new ControlCommands.DismissEvidence(),
                        new ControlCommands.AdoptRecipe(),
                        new FinalizeCommand(),
                        new ControlCommands.Confirm());
            case "windows" ->
                group(
                        new WindowsCommand(),
                        new WindowsCommand.List(),
                        new WindowsCommand.Show(),
                        new AddWindowCommand(),
                        new ImportCalendarCommand.Windows(),
                        new WindowsCommand.Preview(),
                        new WindowsCommand.Remove());
            case "freezes" ->
                group(
                        new FreezesCommand(),
                        new FreezesCommand.List(),
                        new AddFreezeCommand(),
                        new ImportCalendarCommand.Freezes(),
                        new FreezesCommand.Remove());
            case "audit" -> new AuditCommand();
            case "hold" -> new HoldCommand();
            case "run" ->
                group(
                        new RunCommand(),
                        new RunCommand.Runs(),
                        new RunCommand.Show(),
                        new RunCommand.Watch(),
                        new RunCommand.Confirm(),
                        new RunCommand.Retry(),
                        new RunCommand.Abort(),
                        new StandingScriptCommand.Pause(),
                        new StandingScriptCommand.Resume(),
                        new StandingScriptCommand.Remove());
            case "why" -> new WhyCommand();
            case "recover" -> new RecoverCommand();
            case "rollback" -> new RollbackCommand();
            case "doctor" -> new DoctorCommand();
            case "notifications" ->
                group(new NotificationsCommand(), new NotificationsCommand.List(), new NotificationsCommand.Test());
            case "logs" -> new LogsCommand();
            case "recipes" ->
                group(
                        new RecipesCommand(),
                        new RecipesCommand.List(),
                        new RecipesCommand.Show(),
                        new RecipesCommand.New(),
                        new RecipesCommand.Lint());
            case "coordinators" ->
                group(
                        new CoordinatorsCommand(),
                        new CoordinatorsCommand.List(),
                        new CoordinatorsCommand.Add(),
                        new CoordinatorsCommand.Remove(),
                        new CoordinatorsCommand.StepDown());
            case "tokens" ->
                group(
                        new TokensCommand(),
                        new TokensCommand.Create(),
                        new TokensCommand.List(),
                        new TokensCommand.Delete());
            case "console" -> new ConsoleCommand();
            case "join" -> new JoinCommand();
            case "identities" ->
                group(new IdentitiesCommand(), new IdentitiesCommand.List(), new IdentitiesCommand.Revoke());
            case "completion" -> new CompletionCommand();
            case "help" -> new HelpCommand();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static CommandLine group(Object parent, Subcommand... children) {
        CommandLine group = new CommandLine(parent);
        Stream.of(children).forEach(group::addSubcommand);
        return group;
    }

    /** Arguments and a command's own options come before the options that all commands share. */
    private static void layOutHelp(CommandLine commandLine) {
        UsageMessageSpec usage = commandLine.getCommandSpec().usageMessage();
        usage.sortOptions(false)
                .abbreviateSynopsis(true)
                .parameterListHeading("%nArguments:%n")
                // A mixin may have set a note on its options.
                .optionListHeading(usage.optionListHeading() + "%nOptions:%n")
                .commandListHeading("%nCommands:%n")
                .footerHeading("%nExamples:%n")
                .synopsisHeading(commandLine.getParent() == null ? "Usage: " : "%nUsage: ")
                .descriptionHeading("%n");
        commandLine.getSubcommands().values().forEach(Rota::layOutHelp);
        inheritExamples(commandLine);
    }

    /** A group without examples of its own shows the first one-line example of each subcommand. */
    private static void inheritExamples(CommandLine group) {
        UsageMessageSpec usage = group.getCommandSpec().usageMessage();
        if (usage.footer().length == 0) {
            usage.footer(group.getSubcommands().values().stream()
                    .flatMap(command -> Stream.of(
                                    command.getCommandSpec().usageMessage().footer())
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
