package dev.rota.agent.app;

import dev.rota.agent.host.RestoreHostCommand;
import dev.rota.agent.host.RestoreSetupCommand;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.enrollment.EnrollmentException;
import dev.rota.input.CommandLines;
import dev.rota.input.UserPaths;
import dev.rota.internal.EmptyValues;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The agent's entry point. Exit codes: 0 success, 1 agent or host failure, 2 usage or configuration error. */
@Command(
        name = "rota-agent",
        description = "Run the steps of a rolling upgrade on this node.",
        subcommands = {
            JoinCommand.class,
            JoinAllCommand.class,
            RunCommand.class,
            CheckCommand.class,
            ObserveCommand.class,
            ConfigurationCommand.class,
            TryCommand.class,
            RehearseCommand.class,
            RestoreHostCommand.class,
            RestoreSetupCommand.class,
            RemoveAccountCommand.class
        },
        mixinStandardHelpOptions = true,
        versionProvider = RotaAgent.Version.class)
public final class RotaAgent implements Runnable {
    @Spec
    private CommandSpec spec;

    @Option(names = "--verbose", scope = ScopeType.INHERIT, description = "Print stack traces and debug logs.")
    private boolean verbose;

    /** For picocli. */
    @SuppressWarnings("NullAway.Init") // set by picocli before anything is called
    public RotaAgent() {}

    /** Runs the program and ends the process. */
    public static void main(String[] args) {
        System.exit(run(args, writer(System.out), writer(System.err)));
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    /** Runs the program with its output going to these writers; returns the exit code. */
    static int run(String[] args, PrintWriter out, PrintWriter err) {
        // The service's command line is not given to picocli, whose classes would stay in memory.
        if (args.length == 3 && args[0].equals("run") && args[1].equals("--config") && args[2].startsWith("/")) {
            try {
                return RunCommand.serve(new ConfigOption(UserPaths.of(args[2])), false);
            } catch (IOException | InterruptedException | RuntimeException e) {
                return report(e, err, false);
            }
        }
        CommandLine program =
                new CommandLine(new RotaAgent()).setOut(out).setErr(err).setExecutionExceptionHandler(new Faults());
        // Recipes give a meaning to empty parameters, such as ejabberd's unit.
        return CommandLines.execute(EmptyValues.refuse(program, "--parameter", "--set"), args);
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "missing command: join, run, check, observe, try or rehearse");
    }

    /** Prints the error, with its stack trace only under {@code --verbose}. */
    private static int report(Exception e, PrintWriter err, boolean verbose) {
        if (e instanceof ConfigException) {
            err.println(e.getMessage());
        } else {
            new RedactedOutput(err)
                    .println("error: " + Optional.ofNullable(e.getMessage()).orElse(e.toString()));
        }
        if (verbose) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            new RedactedOutput(err).println(trace.toString().stripTrailing());
        }
        boolean refused =
                e instanceof EnrollmentException failure && failure.reason() != EnrollmentException.Reason.UNREACHABLE;
        return (refused || e instanceof ConfigException || e instanceof InvalidPathException
                        ? ExitCode.USAGE
                        : ExitCode.INTERNAL)
                .code();
    }

    private static final class Faults implements IExecutionExceptionHandler {
        @Override
        public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
            RotaAgent root = command.getCommandSpec().root().commandLine().getCommand();
            return report(e, command.getErr(), root.verbose);
        }
    }

    /** Reads the version from the jar's manifest. */
    static final class Version implements IVersionProvider {
        static String text() {
            return Optional.ofNullable(RotaAgent.class.getPackage().getImplementationVersion())
                    .orElse("development");
        }

        @Override
        public String[] getVersion() {
            return new String[] {"rota-agent " + text()};
        }
    }
}
