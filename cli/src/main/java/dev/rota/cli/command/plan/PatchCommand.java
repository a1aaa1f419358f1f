package dev.rota.cli.command.plan;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.command.option.Choices;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.contract.RefusalCode;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.PatchChoice;
import dev.rota.wire.operator.v1.Plan;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code rota patch}: plans operating system package updates. */
@Command(
        name = "patch",
        header = "Plans to update the operating systems, node by node.",
        description =
                "Plans the turns of a restart in which packages of the operating system are installed (apt or dnf) while the product is"
                        + " stopped: every node is backed up, drained, taken out, stopped, updated, started anew where that is needed, and"
                        + " proven healthy before the next one. All nodes are asked first what they could install, and the plan shows it;"
                        + " these versions are installed and no others. Packages that are held stay as they are. What updates the systems"
                        + " automatically is suspended until all nodes are done. Where no node has anything to install, that is said, and"
                        + " the exit code is 0.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  rota patch chat --dry-run",
            "  rota patch chat --security-only --apply",
            "  rota patch chat --reboot always --in-window --apply",
            "  rota patch wiki --mode full-stop --reboot never"
        })
public final class PatchCommand extends SameVersionCommand {
    @Option(
            names = "--reboot",
            paramLabel = "WHEN",
            completionCandidates = Choices.Reboots.class,
            description =
                    "Whether a node is started anew once its packages are installed: when-needed (default), always or never. With always,"
                            + " nodes that have nothing to install take their turns, too.")
    Choices.@Nullable Reboot reboot;

    @Option(names = "--security-only", description = "Only updates that close security holes.")
    boolean securityOnly;

    public PatchCommand(CommandContext context) {
        super(context);
    }

    @Override
    String verb() {
        return "patch";
    }

    @Override
    public CreatePlanRequest.Builder request() {
        return super.request()
                .setPatch(PatchChoice.newBuilder()
                        .setReboot(reboot == null ? "" : Choices.word(reboot))
                        .setSecurityOnly(securityOnly));
    }

    /** Nobody wants to be woken by a scheduled job that had nothing to do. */
    @Override
    protected ExitCode run(OperatorClient client) {
        try {
            return super.run(client);
        } catch (CommandFailure failure) {
            if (!RefusalCode.UP_TO_DATE.matches(failure.rotaCode())) {
                throw failure;
            }
            Plan nothing =
                    Plan.newBuilder().setCluster(cluster).setOperation(verb()).build();
            return context().show(nothing, (plan, page) -> failure.sentence() + "\n");
        }
    }
}
