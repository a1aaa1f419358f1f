package dev.rota.cli.command.base;

import com.google.protobuf.Message;
import dev.rota.cli.client.Address;
import dev.rota.cli.client.ConnectionSettings;
import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.command.option.Choices.Output;
import dev.rota.cli.command.watch.RolloutWatch;
import dev.rota.cli.command.watch.RunWatch;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.Page;
import dev.rota.input.UserPaths;
import dev.rota.wire.operator.v1.Binding;
import dev.rota.wire.operator.v1.Hold;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.Run;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Gives a command its console and client, configured from the session and the global options. */
public final class CommandContext {
    private final Session session;
    private final GlobalOptions options;
    private final Console console;

    /** Whether routine progress is left out, as for each of many upgrades. */
    private final boolean brief;

    public CommandContext(Session session, GlobalOptions options) {
        this(session, options, false);
    }

    private CommandContext(Session session, GlobalOptions options, boolean brief) {
        this.session = session;
        this.options = options;
        this.brief = brief;
        this.console = new Console(session.out(), session.err(), session.terminal(), this::page);
    }

    /** A context that prints only failures, remarks and questions. JSON and {@code --verbose} keep everything. */
    public CommandContext briefly() {
        return json() || verbose() ? this : new CommandContext(session, options, true);
    }

    public boolean isBrief() {
        return brief;
    }

    public Session session() {
        return session;
    }

    public Console console() {
        return console;
    }

    public boolean verbose() {
        return options.verbose;
    }

    public boolean json() {
        return options.output == Output.JSON;
    }

    /** Opens the connection. */
    OperatorClient connect() {
        return session.clients()
                .open(new ConnectionSettings(
                        options.coordinators.isEmpty()
                                ? RememberedCoordinators.withLearned(coordinators(), identity())
                                : options.coordinators,
                        identity(),
                        options.timeout));
    }

    /** Prints a response in the requested format. */
    public <M extends Message> ExitCode show(M answer, BiFunction<M, Page, String> view) {
        if (json()) {
            console.document(answer);
        } else {
            console.print(view.apply(answer, console.page()));
        }
        return ExitCode.DONE;
    }

    /** Shows a plan in its window's time zone. */
    public ExitCode show(OperatorClient client, Plan plan, BiFunction<Plan, Page, String> view) {
        return show(plan, (shown, page) -> view.apply(shown, page.in(clocks(client, plan.getBinding()))));
    }

    /** Shows a rollout in its window's time zone. */
    public ExitCode show(OperatorClient client, Rollout rollout, BiFunction<Rollout, Page, String> view) {
        return show(rollout, (shown, page) -> view.apply(shown, page.in(clocks(client, rollout.getBinding()))));
    }

    /** Follows a rollout to its end, in its window's time zone. */
    public ExitCode follow(OperatorClient client, Rollout rollout) {
        return follow(client, rollout, true);
    }

    /** Unless {@code patient}, returns {@code OUTSIDE_WINDOW} when the rollout has to wait for the calendar. */
    public ExitCode follow(OperatorClient client, Rollout rollout, boolean patient) {
        return follow(client, rollout, patient, hold -> false);
    }

    /** Does not describe a hold that the caller will show itself. */
    public ExitCode follow(OperatorClient client, Rollout rollout, boolean patient, Predicate<Hold> shownLater) {
        Console shown = json() ? console : console.in(clocks(client, rollout.getBinding()));
        return new RolloutWatch(shown, session.interrupts(), session.pacer(), json(), patient, shownLater)
                .briefly(brief)
                .follow(client, rollout);
    }

    /** The time zone of the bound window, otherwise the local one. */
    public ZoneId clocks(OperatorClient client, Binding binding) {
        return WindowZones.of(binding, client, session.clock().getZone());
    }

    /** Shows a script run in its window's time zone. */
    public ExitCode show(OperatorClient client, Run run, BiFunction<Run, Page, String> view) {
        return show(run, (shown, page) -> view.apply(shown, page.in(clocks(client, WindowZones.binding(run)))));
    }

    /** Follows a script run to its end, in its window's time zone. */
    public ExitCode follow(OperatorClient client, Run run) {
        Console shown = json() ? console : console.in(clocks(client, WindowZones.binding(run)));
        return new RunWatch(shown, session.interrupts(), session.pacer(), json()).follow(client, run);
    }

    /** Asks a question: {@code DONE} for yes, {@code INTERRUPTED} after Ctrl-C, otherwise {@code REFUSED}. */
    public ExitCode confirm(String question) {
        try {
            return console.confirm(question, session.input()) ? ExitCode.DONE : ExitCode.REFUSED;
        } catch (InterruptedException e) {
            return ExitCode.INTERRUPTED;
        }
    }

    /** Whether an operator sees the output and can answer a question. */
    public boolean attended() {
        return session.input().interactive() && session.terminal().interactive() && !json();
    }

    public String requestId() {
        return session.requestIds().get();
    }

    private Page page() {
        boolean terminal = session.terminal().interactive();
        boolean colours = switch (options.color) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO ->
                terminal && variable("NO_COLOR").isEmpty() && !variable("TERM").equals("dumb");
        };
        return new Page(
                terminal ? session.terminal().columns() : Page.UNLIMITED,
                colours,
                session.clock().instant(),
                session.clock().getZone());
    }

    /** The coordinator addresses from the options, otherwise the environment, otherwise the identity directory. */
    public List<Address> coordinators() {
        if (!options.coordinators.isEmpty()) {
            return options.coordinators;
        }
        String variable = variable("ROTA_COORDINATOR");
        if (variable.isBlank()) {
            List<Address> remembered = RememberedCoordinators.read(identity());
            if (!remembered.isEmpty()) {
                return remembered;
            }
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "no coordinator given",
                    "pass --coordinator HOST:PORT or set ROTA_COORDINATOR",
                    "to get an identity that lists them, use 'rota join' or, for a new installation, 'rota-coordinator init'");
        }
        try {
            return Arrays.stream(variable.split(",", -1))
                    .map(String::strip)
                    .map(Address::parse)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.of(ExitCode.USAGE, "ROTA_COORDINATOR: " + e.getMessage());
        }
    }

    /** The operator's identity directory. */
    public Path identity() {
        if (options.identity != null) {
            return options.identity;
        }
        String variable = variable("ROTA_IDENTITY");
        return variable.isBlank() ? session.home().resolve(".config/rota/identity") : UserPaths.of(variable);
    }

    private String variable(String name) {
        return session.environment().getOrDefault(name, "");
    }
}
