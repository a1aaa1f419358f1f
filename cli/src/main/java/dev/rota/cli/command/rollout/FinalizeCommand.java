package dev.rota.cli.command.rollout;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.command.console.Console;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.IdFormat;
import dev.rota.cli.view.rollout.OutcomeView;
import dev.rota.wire.operator.v1.Cluster;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.Rollout;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota rollouts finalize}: runs the finalize phase that an upgrade left pending. */
@Command(
        name = "finalize",
        header = "Run an upgrade's pending finalize phase.",
        description = {
            "Run the recipe's finalize phase for an upgrade that deferred it, failed in it or did not cover all nodes. This is the"
                    + " point of no return: the upgrade cannot be rolled back afterwards. It is refused unless every"
                    + " node runs the new version.",
            "",
            "Only yes or y confirms; any other answer exits with code 3. The phase runs as a rollout of its own, which"
                    + " the command follows with the exit codes of 'rota apply --wait'."
        },
        footer = {"  rota rollouts finalize chat", "  rota rollouts finalize chat-7 --yes --output json"})
public final class FinalizeCommand extends RemoteCommand {
    @Parameters(paramLabel = "ROLLOUT", description = "The upgrade's id or id prefix, or its cluster.")
    String name = "";

    @Option(
            names = "--yes",
            description = "Do not ask. Required if standard input is not a terminal, and with --output json.")
    boolean yes;

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    public void validate() {
        if (!yes && context().json()) {
            throw CommandFailure.of(ExitCode.USAGE, "--output json needs --yes");
        }
        if (!yes && !context().session().input().interactive()) {
            throw CommandFailure.of(
                    ExitCode.USAGE,
                    "cannot ask for confirmation: standard input is not a terminal",
                    "add --yes to finalize without asking; the upgrade cannot be rolled back afterwards");
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        Rollout upgrade = upgrade(client);
        return ifNeeded.unlessFound(
                context(),
                () -> Optional.of(upgrade).filter(r -> r.getFinalization().equals("done")),
                "rollout " + upgrade.getId() + " is finalized",
                () -> start(client, upgrade));
    }

    private ExitCode start(OperatorClient client, Rollout upgrade) {
        ExitCode answer = yes ? ExitCode.DONE : context().session().interrupts().guard(() -> confirm(upgrade));
        if (answer != ExitCode.DONE) {
            return answer;
        }
        FinalizeRolloutRequest request = FinalizeRolloutRequest.newBuilder()
                .setRequestId(context().requestId())
                .setRollout(upgrade.getId())
                .build();
        return context().follow(client, client.finalizeRollout(request));
    }

    /** A cluster's newest rollout may be a later restart, so a cluster's name stands for its pending upgrade. */
    private Rollout upgrade(OperatorClient client) {
        String reference = client.status().getClustersList().stream()
                .filter(cluster -> cluster.getName().equals(name))
                .map(Cluster::getFinalizePending)
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse(name);
        return client.rollout(reference);
    }

    /** Returns {@code DONE} if the operator confirms, otherwise the command's exit code. */
    private ExitCode confirm(Rollout upgrade) {
        if (!OutcomeView.finalizePending(upgrade)) {
            throw CommandFailure.of(
                    ExitCode.REFUSED,
                    "rollout " + IdFormat.shown(upgrade.getId()) + " has no pending finalize phase",
                    "see: rota rollouts show " + IdFormat.shown(upgrade.getId()));
        }
        Console console = context().console();
        console.print(OutcomeView.pointOfNoReturn(upgrade, console.page()));
        ExitCode exitCode = ExitCode.REFUSED;
        try {
            if (console.confirm("Finalize this upgrade?", context().session().input())) {
                return ExitCode.DONE;
            }
        } catch (InterruptedException e) {
            exitCode = ExitCode.INTERRUPTED;
        }
        console.note("rota: the upgrade was not finalized");
        return exitCode;
    }
}
