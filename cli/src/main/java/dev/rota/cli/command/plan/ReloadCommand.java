package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.option.Choices;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.FailurePolicy;
import dev.rota.wire.operator.v1.ModuleChoice;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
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
        header = "Plans to load modules again while the product runs.",
        description =
                "Plans to have every node load modules again without a restart: code of an ejabberd, apps of a Nextcloud, plugins of a"
                        + " Mattermost. All nodes are asked what they run and what is installed. One node after the other then loads"
                        + " the new files and proves that it runs them; one that fails goes back to what it had by itself, and no"
                        + " other is touched. What cannot be loaded without a restart is refused, and the answer says why.",
        footerHeading = "%nExamples:%n",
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

    @Parameters(paramLabel = "CLUSTER", description = "The cluster whose nodes load modules.")
    String cluster = "";

    @Option(
            names = "--modules",
            paramLabel = "NAME",
            split = ",",
            description = "Only these, separated by commas. One that no node knows is an error.")
    List<String> modules = List.of();

    @Option(
            names = "--all-changed",
            description = "All that have changed. This is what happens without --modules, too.")
    boolean allChanged;

    @Option(
            names = "--from",
            paramLabel = "FILE|DIR|VERSION|ROLLOUT",
            defaultValue = "",
            description =
                    "Where the new files come from: a file, all files of a directory, a tar.gz of them, or a release of the catalogue. They"
                            + " are installed on every node first. An earlier reload that did not reach all nodes is completed by its id."
                            + " Default: the files that are installed already.")
    String from = "";

    @Mixin
    CanaryOptions canaries = new CanaryOptions();

    @Mixin
    GateOptions gate = new GateOptions();

    @Option(
            names = "--on-failure",
            paramLabel = "WHAT",
            completionCandidates = Choices.OnFailures.class,
            description =
                    "What a node that fails leads to: rollback-node has it load what it had before (default), rollback-all those before it, too;"
                            + " hold waits for a person.")
    Choices.@Nullable OnFailure onFailure;

    @Mixin
    WindowOptions binding = new WindowOptions();

    @Mixin
    ApplyOptions carryOut = new ApplyOptions();

    private ModuleSource source = ModuleSource.NONE;

    public ReloadCommand(CommandContext context) {
        super(context);
    }

    @Override
    public void validate() throws IOException {
        String names = !modules.isEmpty() && allChanged
                ? "either --modules or --all-changed, not both"
                : modules.size() > MAX_MODULES || new HashSet<>(modules).size() < modules.size()
                        ? "--modules takes up to " + MAX_MODULES + " names, each once"
                        : "";
        Stream.of(names, canaries.problem(), binding.problem(), carryOut.problem())
                .filter(problem -> !problem.isEmpty())
                .findFirst()
                .ifPresent(problem -> {
                    throw CommandFailure.of(ExitCode.USAGE, problem, "more about it: rota help reload");
                });
        source = ModuleSource.of(from);
    }

    /** Without files that are here: whoever has them sent says where they are. */
    @Override
    public CreatePlanRequest.Builder request() {
        CreatePlanRequest.Builder request = CreatePlanRequest.newBuilder()
                .setCluster(cluster)
                .setReload(ModuleChoice.newBuilder().addAllNames(modules).setRelease(source.release()));
        canaries.into(request);
        gate.into(request);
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
        return carryOut.run(context(), client, request);
    }
}
