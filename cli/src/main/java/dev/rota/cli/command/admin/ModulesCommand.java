package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.plan.ModulesView;
import dev.rota.wire.operator.v1.ListModulesRequest;
import dev.rota.wire.operator.v1.NodeModuleList;
import dev.rota.wire.operator.v1.OperatorGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota modules}: lists the loaded and installed modules of nodes. */
@Command(
        name = "modules",
        header = "List the modules that can be reloaded at run time.",
        description = "List the modules of a node or a cluster: the loaded version, the installed version, and what a"
                + " reload would change. Queries the agents. 'rota reload' loads the changed modules. Exits with 7"
                + " if the list is incomplete.",
        footer = {
            "  rota nodes modules n1",
            "  rota nodes modules chat --changed",
            "  rota nodes modules n1 --output json"
        })
public final class ModulesCommand extends RemoteCommand {
    @Parameters(paramLabel = "NODE|CLUSTER", description = "A node, or a cluster for all its nodes.")
    String subject = "";

    @Option(
            names = "--changed",
            description = "Only modules whose loaded version differs from the installed one, or between nodes.")
    boolean changed;

    @Override
    protected ExitCode run(OperatorClient client) {
        NodeModuleList found = client.call(
                OperatorGrpc.getListModulesMethod(),
                ListModulesRequest.newBuilder()
                        .setSubject(subject)
                        .setChanged(changed)
                        .build());
        context().show(found, ModulesView::text);
        return found.getProblemsCount() == 0 ? ExitCode.DONE : ExitCode.HELD;
    }
}
