package dev.rota.cli.command.rollout;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.rollout.ExplanationView;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetRolloutRequest;
import dev.rota.wire.operator.v1.Rollout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota why}: explains why a rollout, cluster, node or plan is waiting. */
@Command(
        name = "why",
        header = "Tells what is being waited for.",
        description =
                "Tells what a rollout, a cluster, a node or a plan that was not applied yet is waiting for, since when, on what evidence, and"
                        + " with which command it can be cleared. Of a rollout that waits for the calendar also when it goes on, with what,"
                        + " and when it will be over.",
        footerHeading = "%nExamples:%n",
        footer = {"  rota why chat", "  rota why n2", "  rota why 7c1d90", "  rota why 3f9a2c41d07e"})
public final class WhyCommand extends RemoteCommand {
    @Parameters(paramLabel = "SUBJECT", description = "A rollout (id or its beginning), a cluster, a node, or a plan.")
    String subject = "";

    @Option(names = "--all", description = "Show all evidence, however long. Default: what fits on one screen.")
    boolean all;

    public WhyCommand(CommandContext context) {
        super(context);
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        Explanation explanation =
                client.explain(ExplainRequest.newBuilder().setSubject(subject).build());
        return context().show(explanation, (e, page) -> {
            Rollout rollout = awaitingCalendar(client, e);
            return ExplanationView.text(e, rollout, page.in(context().clocks(client, rollout.getBinding())), all);
        });
    }

    /** The rollout that waits for the calendar, which knows what comes then; empty where it is about something else. */
    private static Rollout awaitingCalendar(OperatorClient client, Explanation explanation) {
        if (!explanation.getState().equals("waiting")) {
            return Rollout.getDefaultInstance();
        }
        try {
            return client.rollout(GetRolloutRequest.newBuilder()
                    .setRollout(explanation.getSubject())
                    .build());
        } catch (CommandFailure notOne) {
            return Rollout.getDefaultInstance();
        }
    }
}
