package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.IfNeeded;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.catalogue.ReleasesView;
import dev.rota.wire.operator.v1.Release;
import dev.rota.wire.operator.v1.ReleaseHeader;
import java.io.IOException;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Uploads a release and its artifact. */
@Command(
        name = "add",
        customSynopsis = {
            "rota releases add PRODUCT VERSION (--file [ARCH=]FILE... |",
            "           --package NAME=VERSION... | --image NAME:TAG |",
            "           --url URL --sha256 HEX)",
            "           [(--soft | --full-stop) --reason TEXT] [--follows VERSION]",
            "           [--date YYYY-MM-DD] [--notes FILE]... [OPTIONS]",
        },
        header = "Add a release to the catalogue.",
        description = "Upload a release and its artifact to the coordinators. The size and SHA-256 are computed"
                + " before the upload and verified by the coordinator. --soft or --full-stop declares whether"
                + " clusters may be upgraded to this release node by node, with the reason in --reason. Without"
                + " either, the product's own procedure decides. Files given with --notes are stored as"
                + " VERSION/NAME and read for every plan whose path includes this release.",
        footer = {
            "  rota releases add ejabberd 24.02 --file ejabberd-24.02.tar.gz",
            "  rota releases add ejabberd 24.12 --package ejabberd=24.12",
            "  rota releases add ejabberd 26.07 --file ejabberd_26.07-1_amd64.deb \\",
            "      --file ejabberd_26.07-1_arm64.deb",
            "  rota releases add ejabberd 24.02 --file ejabberd-24.02.tar.gz \\",
            "      --full-stop --reason 'table roster changes its format' --follows 23.10",
            "  rota releases add ejabberd 24.02 \\",
            "      --url https://example.org/ejabberd-24.02.tar.gz --sha256 \"$SHA256\" \\",
            "      --date 2024-02-27 --notes upgrade.md"
        })
public final class AddReleaseCommand extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "PRODUCT", description = "The product.")
    String product = "";

    @Parameters(index = "1", paramLabel = "VERSION", description = "The release's version.")
    String version = "";

    @ArgGroup(multiplicity = "1")
    ArtifactOptions source = new ArtifactOptions();

    @Mixin
    UploadOptions upload = new UploadOptions();

    @ArgGroup
    @Nullable Judgement judgement;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "The reason for --soft or --full-stop. Shown in every plan.")
    String reason = "";

    @Option(
            names = "--follows",
            paramLabel = "VERSION",
            defaultValue = "",
            description = "The release directly before this one, if the recipe does not know it.")
    String follows = "";

    @Option(names = "--date", paramLabel = "YYYY-MM-DD", description = "The release date.")
    @Nullable LocalDate date;

    static final class Judgement {
        @Option(names = "--soft", description = "Allow node-by-node upgrades to this release. Needs --reason.")
        boolean soft;

        @Option(names = "--full-stop", description = "Require a full stop for this release. Needs --reason.")
        boolean fullStop;
    }

    @Mixin
    IfNeeded ifNeeded = new IfNeeded();

    @Override
    public void validate() throws IOException {
        if (judgement != null && reason.isBlank()) {
            throw CommandFailure.of(ExitCode.USAGE, (judgement.soft ? "--soft" : "--full-stop") + " needs a --reason");
        }
        if (judgement == null && !reason.isBlank()) {
            throw CommandFailure.of(ExitCode.USAGE, "--reason needs --soft or --full-stop");
        }
        upload.check(source, version);
    }

    @Override
    protected ExitCode run(OperatorClient client) throws IOException, InterruptedException {
        if (ifNeeded.begin(context())) {
            // The coordinator accepts an identical release again, and refuses any other.
            context()
                    .console()
                    .changed(UploadOptions.find(client, product, version).isEmpty());
        }
        Release release = upload.add(context(), client, source, header());
        if (upload.importNotes(context(), client, product)) {
            release = UploadOptions.release(client, release.getProduct(), release.getVersion());
        }
        return context().show(release, ReleasesView::text);
    }

    private ReleaseHeader header() {
        ReleaseHeader.Builder header = ReleaseHeader.newBuilder()
                .setProduct(product)
                .setVersion(version)
                .setReason(reason)
                .setFollows(follows)
                .setReleased(date == null ? "" : date.toString());
        if (judgement != null) {
            header.setSoft(judgement.soft);
        }
        return header.build();
    }
}
