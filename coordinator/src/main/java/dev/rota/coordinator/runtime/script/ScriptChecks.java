package dev.rota.coordinator.runtime.script;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.NamedCommand;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.runtime.monitoring.LoopChecks;
import dev.rota.coordinator.script.CheckTarget;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Validates and runs the HTTP and command checks of scripts. */
public final class ScriptChecks {
    private static final Duration FOR_HTTP = Duration.ofSeconds(10);
    private final ClusterConfig config;
    private final LoopChecks checks;

    public ScriptChecks(ClusterConfig config, LoopChecks checks) {
        this.config = config;
        this.checks = checks;
    }

    /** Why the check cannot be run; empty if it can. */
    Optional<String> problem(CheckTarget q) {
        return q instanceof CheckTarget.Command c && !config.commands().containsKey(c.name())
                ? Optional.of(unknown(config, c.name()))
                : Optional.empty();
    }

    /** Runs the check once. {@code answer} runs on the loop, and a failed result names the check. */
    void ask(CheckTarget q, Consumer<CheckResult> answer) {
        if (q instanceof CheckTarget.Http h) {
            ask(http(h), FOR_HTTP, "GET " + h.url(), answer);
            return;
        }
        CheckTarget.Command c = (CheckTarget.Command) q;
        NamedCommand command = config.commands().get(c.name());
        if (command == null) {
            answer.accept(new CheckResult(false, unknown(config, c.name())));
        } else {
            ask(command.run(), command.timeout(), "command " + c.name(), answer);
        }
    }

    private void ask(Check check, Duration timeout, String what, Consumer<CheckResult> answer) {
        checks.ask(check, timeout, a -> answer.accept(a.ok() ? a : new CheckResult(false, what + ": " + a.said())));
    }

    private static Check http(CheckTarget.Http h) {
        List<Check.Status> status =
                h.status().stream().flatMap(s -> Check.Status.of(s).stream()).toList();
        return new Check.Http(
                URI.create(h.url()),
                h.contains().isEmpty() ? Optional.empty() : Optional.of(Pattern.compile(h.contains(), Pattern.LITERAL)),
                Optional.empty(),
                status.isEmpty() ? Check.Status.SUCCESS : status);
    }

    /** The leader's command of that name. */
    static NamedCommand command(ClusterConfig config, String name) throws Refusal {
        return Optional.ofNullable(config.commands().get(name))
                .orElseThrow(() -> new Refusal(Refusal.Kind.NOT_FOUND, RefusalCode.NO_COMMAND, unknown(config, name)));
    }

    private static String unknown(ClusterConfig config, String name) {
        TreeSet<String> known = new TreeSet<>(config.commands().keySet());
        return "there is no command '" + name + "' in the coordinator's configuration; "
                + (known.isEmpty()
                        ? "define it under the key 'commands'"
                        : "known commands: " + String.join(", ", known));
    }
}
