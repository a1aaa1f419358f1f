package dev.rota.agent.action.compose;

import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.contract.Compose;
import dev.rota.contract.internal.ComposeScript;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A call of the Compose script that the agent answers in its own process. That spares the start of a JVM in each observation, and in
 * each step of an outage. These commands can be repeated at any point, so they need not outlive the agent.
 */
public final class ComposeCall {
    private static final Set<String> QUERIES = Set.of(
            "running",
            "alive",
            "stopped",
            "version",
            "details",
            "name",
            "moving",
            "census",
            "releases",
            "survey",
            "find",
            "applications",
            "databases",
            "services");
    private static final Set<String> SHORT_ACTIONS = Set.of("fence", "stop", "volumes", "install", "start", "unfence");

    private final CommandLine line;

    private ComposeCall(CommandLine line) {
        this.line = line;
    }

    /** Empty for any other command, and for the script of a released recipe. */
    public static Optional<ComposeCall> of(CommandLine line, StepContext context) {
        List<String> words = line.argv();
        boolean callsScript = context.isComposeService()
                && ComposeScript.isCurrent(context.recipe())
                && words.size() > 2
                && words.subList(0, 2)
                        .equals(Compose.command(List.of())
                                .expand(context.values())
                                .command());
        if (!callsScript) {
            return Optional.empty();
        }
        // A migration must not begin again because the agent was restarted.
        boolean mayMigrate = words.get(2).equals("start")
                && !new ServiceSettings(line.environment()).migration().isEmpty();
        boolean direct = QUERIES.contains(words.get(2)) || (SHORT_ACTIONS.contains(words.get(2)) && !mayMigrate);
        return direct ? Optional.of(new ComposeCall(line)) : Optional.empty();
    }

    /** {@code progress} receives each line of output when it is printed. */
    public CommandRunner.Result run(Deadline deadline, Consumer<String> progress) throws InterruptedException {
        StringBuilder output = new StringBuilder();
        Consumer<String> print = text -> {
            output.append(text).append('\n');
            progress.accept(text + "\n");
        };
        ComposeProgram.Ending ending = new ComposeProgram(
                        line.environment(), new Programs(line.environment(), deadline), new Printer(print, print))
                .run(line.argv().subList(2, line.argv().size()));
        return new CommandRunner.Result(ending.exit(), output.toString(), ending.timedOut(), false);
    }

    public CommandRunner.Result run(Duration limit) throws InterruptedException {
        return run(Deadline.in(limit, Clock.systemUTC()), text -> {});
    }

    /** A command as messages name it. The path of the script would tell the operator nothing. */
    public static String describe(CommandLine line, StepContext context) {
        return of(line, context).map(call -> "compose " + line.argv().get(2)).orElseGet(line::text);
    }
}
