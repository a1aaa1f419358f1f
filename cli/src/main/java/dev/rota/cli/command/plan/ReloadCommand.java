package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.catalogue.ModuleSource;
import dev.rota.cli.command.option.Choices;
import dev.rota.cli.command.option.OptionValidator;
import dev.rota.cli.command.option.TurnCommandOptions;
import dev.rota.cli.exit.ExitCode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.ModuleChoice;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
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
public final class ReloadCommand extends RemoteCommand implements PlanRequestSource {
    private static final int MAX_MODULES = 200;

    @Parameters(paramLabel = "CLUSTER", description = "The cluster to reload modules on.")
    String cluster = "";

    @Option(
            names = "--modules",
            paramLabel = "NAME",
            split = ",",
            description = "Reload only these modules, comma-separated. A module that no node knows is an error.")
    List<String> modules = List.of();

    @Option(names = "--all-changed", description = "Reload all changed modules. This is the default without --modules.")
    boolean allChanged;

    @Option(
            names = "--from",
            paramLabel = "FILE|DIR|VERSION|ROLLOUT",
            defaultValue = "",
            description = "Source of the new files: a file, a directory, a tar.gz archive or a release in the"
                    + " catalogue. They are installed on every node first. Give the id of an earlier reload to"
                    + " complete it on the remaining nodes. Default: the files already installed.")
    String from = "";

    @Mixin
    SelectionOptions selection = new SelectionOptions();

    @Mixin
    CanaryOptions canaries = new CanaryOptions();

    @Mixin
    GateOptions gate = new GateOptions();

    @Option(
            names = "--on-failure",
            paramLabel = "WHAT",
            completionCandidates = Choices.OnFailures.class,
            description = "Action when a node fails: rollback-node restores its previous modules (default);"
                    + " rollback-all also rolls back the nodes already reloaded; hold waits for an operator.")
    Choices.@Nullable OnFailure onFailure;

    @Mixin
    TurnCommandOptions commands = new TurnCommandOptions();

    @Mixin
    WindowOptions binding = new WindowOptions();

    @Mixin
    ApplyOptions applyOptions = new ApplyOptions();

    private ModuleSource source = ModuleSource.NONE;

    @Override
    public void validate() throws IOException {
        var options = new OptionValidator("reload");
        options.require(modules.isEmpty() || !allChanged, "modules", "use either --modules or --all-changed, not both");
        options.require(
                modules.size() <= MAX_MODULES && new HashSet<>(modules).size() == modules.size(),
                "modules",
                "--modules takes up to " + MAX_MODULES + " distinct names");
        selection.validate(options);
        canaries.validate(options);
        binding.validate(options);
        applyOptions.validate(options);
        source = ModuleSource.of(from);
    }

    /** The plan request without local files; the caller uploads those and sets their source. */
    @Override
    public CreatePlanRequest.Builder request() {
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder()
                .setCluster(cluster)
                .setReload(ModuleChoice.newBuilder().addAllNames(modules).setRelease(source.release()));
        selection.into(request);
        canaries.into(request);
        gate.into(request);
        commands.into(request);
        binding.into(request);
        if (onFailure != null) {
            request.setFailure(FailurePolicy.newBuilder().setThen(Choices.word(onFailure)));
        }
        return request;
    }

    @Override
    protected ExitCode run(OperatorClient client) throws IOException, InterruptedException {
        CreatePlanRequest.Builder request = request().setRequestId(context().requestId());
        source.into(request.getReloadBuilder(), client, context(), cluster);
        request.getReloadBuilder().setAttended(context().attended());
        return applyOptions.run(context(), client, request);
    }
}
