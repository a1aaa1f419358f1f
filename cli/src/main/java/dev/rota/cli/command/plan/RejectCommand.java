package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.wire.operator.v1.PlanApprovalsGrpc;
import dev.rota.wire.operator.v1.RejectPlanRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota plan reject}: rejects a plan. */
@Command(
        name = "reject",
        header = "Reject a plan.",
        description =
                "Reject a plan, so that nobody can approve or apply it. This cannot be undone; make a new plan instead.",
        footerHeading = "%nExamples:%n",
        footer = "  rota plan reject 3f9a2c41d07e --reason 'the health gate is too short'")
public final class RejectCommand extends RemoteCommand {
    @Parameters(paramLabel = "PLAN", description = "The plan's id, or at least its first 6 characters.")
    String plan = "";

    @Option(names = "--reason", paramLabel = "TEXT", required = true, description = "The reason. Shown with the plan.")
    String reason = "";

    @Override
    protected ExitCode run(OperatorClient client) {
        RejectPlanRequest request = RejectPlanRequest.newBuilder()
                .setRequestId(context().requestId())
                .setPlanId(plan)
                .setReason(reason)
                .build();
        return context()
                .show(client, client.call(PlanApprovalsGrpc.getRejectPlanMethod(), request), new ExplainOption()::text);
    }
}
