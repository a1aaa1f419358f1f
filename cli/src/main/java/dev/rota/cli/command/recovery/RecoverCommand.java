package dev.rota.cli.command.recovery;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.rollout.RecoveryView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.Recovery;
import dev.rota.wire.operator.v1.Remedy;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rota recover}: lists a cluster's checked remedies, and takes the chosen one. */
@Command(
        name = "recover",
        header = "Show what is wrong with a cluster, and take a checked way out.",
        description = {
            "Say what is wrong and whether users are affected, list up to three ways out that address the cause, and"
                    + " take the one that you choose. The best is first: by loss of data, then by downtime.",
            "",
            "Without a terminal, it only lists them, unless --choose names one. It exits with 0 if nothing is wrong"
                    + " at its end, and with 7 otherwise."
        },
        footer = {"  rota recover chat", "  rota recover chat --choose finish --yes"})
public final class RecoverCommand extends RecoveryCommand {
    @Option(names = "--choose", paramLabel = "NAME", description = "Take the choice with this name.")
    String choose = "";

    @Option(names = "--reason", paramLabel = "TEXT", description = "For a choice that records a reason.")
    String reason = "";

    @Option(names = "--all", description = "List every checked choice, not only the best three that address the cause.")
    boolean all;

    @Override
    public void validate() {
        if (choose.isEmpty() && (yes || !reason.isEmpty())) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    (yes ? "--yes" : "--reason") + " needs --choose",
                    "list the choices with: rota recover " + cluster);
        }
    }

    @Override
    ExitCode converse(OperatorClient client) throws InterruptedException {
        Recovery advice = client.recovery(cluster);
        if (!choose.isEmpty()) {
            return takeNamed(client, advice);
        }
        context().show(advice, this::choices);
        while (canAsk() && RecoveryView.listed(advice, all).stream().anyMatch(r -> r.getStepsCount() > 0)) {
            Optional<Remedy> chosen = ask(advice);
            if (chosen.isEmpty()) {
                break;
            }
            if (take(client, chosen.get()) == ExitCode.INTERRUPTED) {
                return ExitCode.INTERRUPTED;
            }
            advice = client.recovery(cluster);
            context().show(advice, this::choices);
        }
        return exitCode(advice);
    }

    private String choices(Recovery advice, Page page) {
        return RecoveryView.choices(advice, page, all);
    }

    private ExitCode takeNamed(OperatorClient client, Recovery advice) throws InterruptedException {
        Optional<Remedy> chosen = named(advice, choose);
        show(
                advice,
                page -> chosen.map(remedy -> RecoveryView.choice(advice, remedy, page))
                        .orElseGet(() -> RecoveryView.choices(advice, page, true)));
        Remedy remedy = chosen.orElseThrow(() ->
                CommandFailure.refused(RefusalCode.NOT_NOW.name(), "'" + choose + "' is not among the choices now"));
        requirePermitted(remedy);
        confirm("Do this?");
        if (take(client, remedy) == ExitCode.INTERRUPTED) {
            return ExitCode.INTERRUPTED;
        }
        Recovery after = client.recovery(cluster);
        show(after, page -> choices(after, page));
        return exitCode(after);
    }

    /** Empty if the operator chooses nothing. */
    private Optional<Remedy> ask(Recovery advice) throws InterruptedException {
        Console console = context().console();
        while (true) {
            String answer = console.ask(
                    "Which one? [number, or Enter for none]",
                    context().session().input());
            int number = answer.matches("\\d{1,3}") ? Integer.parseInt(answer) : 0;
            List<Remedy> listed = RecoveryView.listed(advice, all);
            Optional<Remedy> chosen =
                    number > 0 && number <= listed.size() ? Optional.of(listed.get(number - 1)) : named(advice, answer);
            if (answer.isEmpty() || chosen.isPresent()) {
                return chosen;
            }
            console.note("rota: there is no choice '" + answer + "'");
        }
    }

    private ExitCode take(OperatorClient client, Remedy remedy) throws InterruptedException {
        String why = remedy.getNeedsReason() && reason.isBlank() && canAsk() && !yes
                ? context()
                        .console()
                        .ask("Reason, for the audit log:", context().session().input())
                : reason;
        if (remedy.getNeedsReason() && why.isBlank()) {
            throw CommandFailure.of(ExitCode.USAGE, "this choice needs a reason", "give it with --reason TEXT");
        }
        if (!remedy.getLoses().isEmpty() || remedy.getStepsCount() == 0) {
            requirePermitted(remedy);
        }
        return runner(client, why).run(remedy);
    }

    private static ExitCode exitCode(Recovery advice) {
        return advice.getProblemsCount() == 0 ? ExitCode.DONE : ExitCode.HELD;
    }
}
