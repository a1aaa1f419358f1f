package dev.rota.cli.command.admin;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.admin.BackupsView;
import dev.rota.wire.operator.v1.BackupList;
import dev.rota.wire.operator.v1.ListBackupsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rota backups}: lists the backups stored by agents. */
@Command(
        name = "backups",
        header = "List backups.",
        description =
                "List the backups that the agents keep, with rollout and hop, time, version, size, digest and"
                        + " path, and their copies in a repository. Queries the agents. Exits with 7 if the list is incomplete.",
        footer = {"  rota nodes backups", "  rota nodes backups chat", "  rota nodes backups n2 --output json"})
public final class BackupsCommand extends RemoteCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "CLUSTER|NODE",
            defaultValue = "",
            description = "Only this cluster or node. Default: all.")
    String subject = "";

    @Override
    protected ExitCode run(OperatorClient client) {
        BackupList found = client.call(
                OperatorGrpc.getListBackupsMethod(),
                ListBackupsRequest.newBuilder().setSubject(subject).build());
        context().show(found, BackupsView::text);
        return found.getProblemsCount() == 0 ? ExitCode.DONE : ExitCode.HELD;
    }
}
