package dev.rota.coordinator.runtime;

import dev.rota.coordinator.port.Check;
import dev.rota.coordinator.port.CheckAnswer;
import dev.rota.coordinator.port.NamedCommand;
import dev.rota.coordinator.script.Question;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Asks what scripts want to know. */
final class Questions {
    private static final Duration FOR_HTTP = Duration.ofSeconds(10);
    private final ClusterConfig config;
    private final Checks checks;

    Questions(ClusterConfig config, Checks checks) {
        this.config = config;
        this.checks = checks;
    }

    /** Why it cannot be asked; empty: it can. */
    Optional<String> problem(Question q) {
        return q instanceof Question.Command c && !config.commands().containsKey(c.name())
                ? Optional.of(unknown(c))
                : Optional.empty();
    }

    /** Asks once; answers on the loop's thread, with what was asked where the answer is not good. */
    void ask(Question q, Consumer<CheckAnswer> answer) {
        if (q instanceof Question.Http h) {
            ask(http(h), FOR_HTTP, "GET " + h.url(), answer);
            return;
        }
        Question.Command c = (Question.Command) q;
        NamedCommand command = config.commands().get(c.name());
        if (command == null) {
            answer.accept(new CheckAnswer(false, unknown(c)));
        } else {
            ask(command.run(), command.timeout(), "command " + c.name(), answer);
        }
    }

    private void ask(Check check, Duration timeout, String what, Consumer<CheckAnswer> answer) {
        checks.ask(check, timeout, a -> answer.accept(a.ok() ? a : new CheckAnswer(false, what + ": " + a.said())));
    }

    private static Check http(Question.Http h) {
        List<Check.Status> status =
                h.status().stream().flatMap(s -> Check.Status.of(s).stream()).toList();
        return new Check.Http(
                URI.create(h.url()),
                h.contains().isEmpty() ? Optional.empty() : Optional.of(Pattern.compile(h.contains(), Pattern.LITERAL)),
                Optional.empty(),
                status.isEmpty() ? Check.Status.SUCCESS : status);
    }

    private String unknown(Question.Command c) {
        TreeSet<String> known = new TreeSet<>(config.commands().keySet());
        return "there is no command '" + c.name() + "' in the coordinator's configuration; "
                + (known.isEmpty()
                        ? "it has none: its key 'commands' names them"
                        : "known are: " + String.join(", ", known));
    }
}
