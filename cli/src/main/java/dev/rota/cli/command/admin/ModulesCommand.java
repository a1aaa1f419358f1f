package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.plan.ModulesView;
import dev.rota.wire.operator.v1.ListModulesRequest;
import dev.rota.wire.operator.v1.NodeModuleList;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota modules}: lists the loaded and installed modules of nodes. */
@Command(
        name = "modules",
        header = "Lists what can be loaded while the product runs.",
        description =
                "Lists the modules of a node, or of all nodes of a cluster: what runs, what is installed, and what loading it would change."
                        + " The agents compare both now. 'rota reload' loads what has changed. Ends with 7 when something could not be found out.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  rota nodes modules n1",
            "  rota nodes modules chat --changed",
            "  rota nodes modules n1 --output json"
        })
public final class ModulesCommand extends RemoteCommand {
    @Parameters(paramLabel = "NODE|CLUSTER", description = "The node, or the cluster for all its nodes.")
    String subject = "";

    @Option(
            names = "--changed",
            description = "Only those that do not run as they are installed, or not alike on all nodes.")
    boolean changed;

    public ModulesCommand(CommandContext context) {
        super(context);
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        NodeModuleList found = client.modules(ListModulesRequest.newBuilder()
                .setSubject(subject)
                .setChanged(changed)
                .build());
        context().show(found, ModulesView::text);
        return found.getProblemsCount() == 0 ? ExitCode.DONE : ExitCode.HELD;
    }
}
