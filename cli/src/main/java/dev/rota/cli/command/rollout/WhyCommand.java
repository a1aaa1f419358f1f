package dev.rota.cli.command.rollout;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.rollout.ExplanationView;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Rollout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota why}: explains why a rollout, cluster, node or plan is waiting. */
@Command(
        name = "why",
        header = "Explain a hold or a wait, and show the next command.",
        description = "Explain why a rollout, script run, cluster, node or unapplied plan is held or waiting: the"
                + " cause, the next command, the evidence and the other options. For a rollout that waits for the"
                + " calendar, also show when it resumes, its next work and its expected end.",
        footer = {"  rota why chat", "  rota why n2", "  rota why 7c1d90", "  rota why 3f9a2c41d07e"})
public final class WhyCommand extends RemoteCommand {
    @Parameters(paramLabel = "SUBJECT", description = "A rollout (id or id prefix), script run, cluster, node or plan.")
    String subject = "";

    @Option(names = "--all", description = "Show all evidence, however long. Default: what fits on one screen.")
    boolean all;

    @Override
    protected ExitCode run(OperatorClient client) {
        Explanation explanation = client.call(
                OperatorGrpc.getExplainMethod(),
                ExplainRequest.newBuilder().setSubject(subject).build());
        return context().show(explanation, (e, page) -> {
            Rollout rollout = awaitingCalendar(client, e);
            return ExplanationView.text(e, rollout, page.in(context().clocks(client, rollout.getBinding())), all);
        });
    }

    /** The explained rollout if it waits for the calendar, for its forecast; otherwise the default instance. */
    private static Rollout awaitingCalendar(OperatorClient client, Explanation explanation) {
        if (!explanation.getState().equals("waiting")) {
            return Rollout.getDefaultInstance();
        }
        try {
            return client.rollout(explanation.getSubject());
        } catch (CommandFailure notOne) {
            return Rollout.getDefaultInstance();
        }
    }
}
