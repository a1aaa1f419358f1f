package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.ReleasesView;
import dev.rota.contract.protocol.RefusalCode;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.RemoveReleaseRequest;
import dev.rota.wire.operator.v1.WithdrawReleaseRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that withdraw or remove a release. */
public final class WithdrawCommands {
    private WithdrawCommands() {}

    @Command(
            name = "withdraw",
            header = "Withdraw a release.",
            description =
                    "Mark a release as not installable, also before it is fetched. New and existing plans that lead to it are"
                            + " refused, except for rollbacks. A rollout in progress continues.",
            footer = "  rota releases withdraw ejabberd 24.02 --reason 'loses offline messages'")
    public static final class Withdraw extends OneRelease {
        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "The reason. Shown when a plan for this release is refused.")
        String reason = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            WithdrawReleaseRequest request = WithdrawReleaseRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setProduct(product)
                    .setVersion(version)
                    .setReason(reason)
                    .build();
            return ifNeeded.unlessFound(
                    context(),
                    () -> UploadOptions.find(client, product, version)
                            .filter(r -> r.hasWithdrawn()
                                    && r.getWithdrawn().getReason().equals(reason)),
                    product + " " + version + " is withdrawn",
                    () -> context()
                            .show(client.call(OperatorGrpc.getWithdrawReleaseMethod(), request), ReleasesView::text));
        }
    }

    @Command(
            name = "remove",
            header = "Remove a release.",
            description = "Remove a release from the catalogue, and its artifact unless another release shares it."
                    + " Refused while a rollout in progress needs it, or a cluster's newest plan that has not been"
                    + " fully applied. Release notes are kept.",
            footer = "  rota releases remove ejabberd 22.10")
    public static final class Remove extends OneRelease {
        @Override
        protected ExitCode run(OperatorClient client) {
            RemoveReleaseRequest request = RemoveReleaseRequest.newBuilder()
                    .setRequestId(context().requestId())
                    .setProduct(product)
                    .setVersion(version)
                    .build();
            return ifNeeded.unlessAbsent(
                    context(),
                    RefusalCode.NO_RELEASE,
                    () -> context()
                            .show(client.call(OperatorGrpc.getRemoveReleaseMethod(), request), ReleasesView::removed));
        }
    }

    abstract static class OneRelease extends RemoteCommand {
        @Parameters(index = "0", paramLabel = "PRODUCT", description = "The product.")
        String product = "";

        @Parameters(index = "1", paramLabel = "VERSION", description = "The release's version.")
        String version = "";

        @Mixin
        IfNeeded ifNeeded = new IfNeeded();
    }
}
