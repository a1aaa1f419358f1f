package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota nodes rejoin}: plans to join nodes to the rest of their cluster. */
@Command(
        name = "rejoin",
        header = "Plan to join nodes to the others, whose data they get.",
        description = {
            "Plan to stop these nodes, give them the release of the other nodes, and join them to those. Use it for a node that was replaced or emptied, or for one side of a partition. The other nodes keep serving.",
            "",
            "Whatever only these nodes have is lost to the service; the plan says whether a copy is kept. 'rota recover' offers this when it applies."
        },
        footer = {"  rota nodes rejoin n2 --dry-run", "  rota nodes rejoin n2 n3 --accept-loss"})
public final class RejoinCommand extends RemoteCommand {
    @Parameters(paramLabel = "NODE", arity = "1..*", description = "The nodes that join.")
    List<String> nodes = List.of();

    @Mixin
    PlanFlags options = new PlanFlags(PlanKind.REJOIN);

    @Mixin
    ExplainOption explain = new ExplainOption();

    @Option(names = "--dry-run", description = "Show the plan without saving it. The viewer role may do this.")
    boolean dryRun;

    @Override
    public void validate() {
        options.validate();
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        CreatePlanRequest.Builder request = options.request()
                .setRequestId(context().requestId())
                .addAllRejoin(nodes)
                .setDryRun(dryRun);

        return context().show(client, client.createPlan(request.build()), explain::text);
    }
}
