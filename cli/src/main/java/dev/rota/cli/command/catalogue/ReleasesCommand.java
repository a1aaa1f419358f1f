package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandGroup;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.ReleasesView;
import dev.rota.wire.operator.v1.GetReleaseRequest;
import dev.rota.wire.operator.v1.ListReleasesRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code rota releases}: lists and shows releases. */
@Command(
        name = "releases",
        header = "Manage releases and their release notes.",
        description = "Manage the catalogue: the releases that clusters can be upgraded to, their artifacts, and"
                + " the release notes that decide the upgrade mode.",
        footer = {"  rota releases add ejabberd 24.02 --file ejabberd-24.02.tar.gz", "  rota releases list"})
public final class ReleasesCommand extends CommandGroup {

    @Command(
            name = "list",
            header = "List releases.",
            description = "List the releases in the catalogue, for one product or all: the release date, whether it was"
                    + " withdrawn, and how many notes cover hops to it.",
            footer = {"  rota releases list", "  rota releases list ejabberd --output json"})
    public static final class List extends RemoteCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "PRODUCT",
                defaultValue = "",
                description = "Only this product; default: all.")
        String product = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            return context()
                    .show(
                            client.call(
                                    OperatorGrpc.getListReleasesMethod(),
                                    ListReleasesRequest.newBuilder()
                                            .setProduct(product)
                                            .build()),
                            ReleasesView::list);
        }
    }

    @Command(
            name = "show",
            header = "Show one release.",
            description = "Show a release's artifact with size and SHA-256, whether it allows a soft upgrade, whether"
                    + " it was withdrawn, and what the release notes say about each hop to it.",
            footer = "  rota releases show ejabberd 24.02")
    public static final class Show extends RemoteCommand {
        @Parameters(index = "0", paramLabel = "PRODUCT", description = "The product.")
        String product = "";

        @Parameters(index = "1", paramLabel = "VERSION", description = "The release's version.")
        String version = "";

        @Override
        protected ExitCode run(OperatorClient client) {
            GetReleaseRequest request = GetReleaseRequest.newBuilder()
                    .setProduct(product)
                    .setVersion(version)
                    .build();
            return context().show(client.call(OperatorGrpc.getGetReleaseMethod(), request), ReleasesView::text);
        }
    }
}
