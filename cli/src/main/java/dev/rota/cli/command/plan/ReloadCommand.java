package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.catalogue.ModuleSource;
import dev.rota.cli.exit.ExitCode;
import dev.rota.option.InvalidOption;
import dev.rota.option.PlanFlags;
import dev.rota.option.PlanKind;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota reload}: plans a module reload without a restart. */
@Command(
        name = "reload",
        customSynopsis = {
            "rota reload [OPTIONS] CLUSTER [--all-changed | --modules NAME,...]",
            "                   [--from FILE|DIR|VERSION|ROLLOUT]",
        },
        header = "Plan a module reload without a restart.",
        description = "Plan a reload of ejabberd code, Nextcloud apps or Mattermost plugins without a restart. The"
                + " plan compares the running and installed modules on every node. One node at a time then"
                + " loads the new files and verifies that it runs them. By default, a node that fails is rolled"
                + " back and the rollout ends. A change that needs a restart is refused, with the reason.",
        footer = {
            "  rota reload chat",
            "  rota reload chat --modules mod_muc,mod_ping --apply",
            "  rota reload chat --from ebin/mod_motd.beam --dry-run",
            "  rota reload chat --from 23.04.1 --canary n3 --pause-after canary",
            "  rota reload chat --from chat-7",
            "  rota nodes modules chat --changed"
        })
public final class ReloadCommand extends RemoteCommand {

    @Parameters(paramLabel = "CLUSTER", description = "The cluster to reload modules on.")
    String cluster = "";

    @Option(names = "--all-changed", description = "Reload all changed modules. This is the default without --modules.")
    boolean allChanged;

    @Mixin
    PlanFlags options = new PlanFlags(PlanKind.RELOAD);

    @Mixin
    ApplyOptions applyOptions = new ApplyOptions();

    private ModuleSource source = ModuleSource.NONE;

    @Override
    public void validate() throws IOException {
        CreatePlanRequest.Builder request = options.request();
        InvalidOption.require(
                !allChanged || !PlanOption.MODULES.isGiven(request),
                "modules",
                "use either --modules or --all-changed, not both");
        applyOptions.validate();
        source = ModuleSource.of(request.getReload().getRelease());
    }

    @Override
    protected ExitCode run(OperatorClient client) throws IOException, InterruptedException {
        CreatePlanRequest.Builder request =
                options.request().setCluster(cluster).setRequestId(context().requestId());
        source.into(request.getReloadBuilder(), client, context(), cluster);
        request.getReloadBuilder().setAttended(context().attended());
        return applyOptions.run(context(), client, request);
    }
}
