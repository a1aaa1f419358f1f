package dev.rota.agent.action.compose;

import dev.rota.agent.action.api.Activity;
import dev.rota.agent.action.api.Deadline;
import dev.rota.agent.action.api.StepContext;
import dev.rota.agent.action.compose.barrier.ClientBarrier;
import dev.rota.agent.action.compose.host.ComposeFailure;
import dev.rota.agent.action.compose.host.Printer;
import dev.rota.agent.action.compose.host.Programs;
import dev.rota.agent.exec.CommandLine;
import dev.rota.agent.exec.CommandRunner;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Compose;
import dev.rota.internal.ClientFacts;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A call of the Compose script that the agent answers in its own process. That spares the start of a JVM in each observation, and in
 * each step of an outage. These commands can be repeated at any point, so they need not outlive the agent.
 */
public final class ComposeCall {
    /** The exit code of a condition whose service runs, and answers with an error. */
    public static final int ERRING_EXIT = 69;

    private static final Duration LOOK = Duration.ofSeconds(15);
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
    private static final Set<String> SHORT_ACTIONS =
            Set.of("fence", "stop", "volumes", "install", "start", "open", "unfence");

    private final CommandLine line;

    private ComposeCall(CommandLine line) {
        this.line = line;
    }

    /** Empty for any other command. */
    public static Optional<ComposeCall> of(CommandLine line, StepContext context) {
        List<String> words = line.argv();
        boolean callsScript = context.isComposeService()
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

    /** What an ended step has to say about clients, whatever its outcome. In any doubt it says nothing. */
    public static Map<String, String> clientFacts(Phase phase, StepContext context) throws InterruptedException {
        if (!context.isComposeService() || (phase != Phase.INSTALL && phase != Phase.START)) {
            return Map.of();
        }
        Predicate<ClientBarrier> holds = phase == Phase.INSTALL ? ClientBarrier::isClosed : ClientBarrier::hasHeld;
        return ask(context, service -> holds.test(service.barrier())).orElse(false)
                ? Map.of(ClientFacts.CLOSED, "yes")
                : Map.of();
    }

    /** What the service and its companions are doing; empty if Docker does not say. */
    public static Optional<Activity> activity(StepContext context) throws InterruptedException {
        return ask(context, service -> service.docker().activity(service.activeWithCompanions()));
    }

    private static <T> Optional<T> ask(StepContext context, Function<ManagedService, T> question)
            throws InterruptedException {
        try {
            Map<String, String> variables = context.environment();
            return Optional.of(question.apply(new ManagedService(
                    new ServiceSettings(variables),
                    new Programs(variables, Deadline.in(LOOK, context.clock())),
                    new Printer(text -> {}, text -> {}))));
        } catch (ComposeFailure failure) {
            if (failure.kind() == ComposeFailure.Kind.INTERRUPTED) {
                throw new InterruptedException(failure.getMessage());
            }
            return Optional.empty();
        } catch (UncheckedIOException | IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }

    /** A command as messages name it. The path of the script would tell the operator nothing. */
    public static String describe(CommandLine line, StepContext context) {
        return of(line, context).map(call -> "compose " + line.argv().get(2)).orElseGet(line::text);
    }
}
