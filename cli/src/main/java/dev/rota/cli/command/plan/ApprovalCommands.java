package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.wire.operator.v1.ApprovePlanRequest;
import dev.rota.wire.operator.v1.PlanApprovalsGrpc;
import dev.rota.wire.operator.v1.RejectPlanRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota plan approve} and {@code rota plan reject}. */
public final class ApprovalCommands {
    private ApprovalCommands() {}

    @Command(
            name = "approve",
            header = "Approve another operator's plan.",
            description = "Approve a plan, so that it can be applied to a cluster with 'approval: required'. Review it"
                    + " first with 'rota plan show'. The approval covers exactly this plan, and lapses if your identity is"
                    + " revoked. Exits with code 8 for your own plan.",
            footer = "  rota plan approve 3f9a2c41d07e")
    public static final class Approve extends RemoteCommand {
        @Parameters(paramLabel = "PLAN", description = "The plan's id, or at least its first 6 characters.")
        String plan = "";

        @Mixin
        ExplainOption explain = new ExplainOption();

        @Override
        protected ExitCode run(OperatorClient client) {
            ApprovePlanRequest request = ApprovePlanRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setPlanId(plan)
                    .build();
            return context()
                    .show(client, client.call(PlanApprovalsGrpc.getApprovePlanMethod(), request), explain::text);
        }
    }

    @Command(
            name = "reject",
            header = "Reject a plan.",
            description =
                    "Reject a plan, so that nobody can approve or apply it. This cannot be undone; make a new plan instead.",
            footer = "  rota plan reject 3f9a2c41d07e --reason 'the health gate is too short'")
    public static final class Reject extends RemoteCommand {
        @Parameters(paramLabel = "PLAN", description = "The plan's id, or at least its first 6 characters.")
        String plan = "";

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                required = true,
                description = "The reason. Shown with the plan.")
        String reason = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            RejectPlanRequest request = RejectPlanRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setPlanId(plan)
                    .setReason(reason)
                    .build();
            return context()
                    .show(
                            client,
                            client.call(PlanApprovalsGrpc.getRejectPlanMethod(), request),
                            new ExplainOption()::text);
        }
    }
}
