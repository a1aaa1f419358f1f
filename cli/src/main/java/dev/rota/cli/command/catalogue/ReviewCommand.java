package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.RemoteCommand;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.plan.ReviewView;
import dev.rota.wire.operator.v1.GetReviewRequest;
import dev.rota.wire.operator.v1.NotesReviewsGrpc;
import dev.rota.wire.operator.v1.RecordReviewRequest;
import dev.rota.wire.operator.v1.ReleaseReview;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rota releases review}: shows the passages to review and records a verdict. */
@Command(
        name = "review",
        header = "Review the passages of release notes that Rota cannot judge.",
        description = {
            "List the passages that concern the upgrade and that no rule explains, and the missing and skipped"
                    + " notes. With --accept, --soft or --full-stop, also record a verdict for all clusters of the"
                    + " product. By default, a plan with such passages needs one before it can be applied.",
            "",
            "A verdict covers one hop and lapses when its notes change, except that --full-stop keeps forbidding"
                    + " a soft upgrade. Only an admin can override a definite ban or an earlier --full-stop."
        },
        footer = {
            "  rota releases review ejabberd 24.02",
            "  rota releases review ejabberd 24.02 --accept",
            "  rota releases review shop 2.4 --soft --reason 'the ban is about clients'"
        })
public final class ReviewCommand extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "PRODUCT", description = "The product.")
    String product = "";

    @Parameters(index = "1", paramLabel = "VERSION", description = "The release that the hop leads to.")
    String version = "";

    @Option(
            names = "--from",
            paramLabel = "VERSION",
            description = "Where the hop starts; default: as for the cluster that is furthest behind.")
    String from = "";

    @Option(
            names = "--assume",
            paramLabel = "NAME=VALUE",
            description =
                    "Leave out the passages that cannot concern a cluster with this storage, or with container=no."
                            + " The verdict then covers only such clusters.")
    List<String> assume = new ArrayList<>();

    @Option(names = "--accept", description = "Record that the passages do not change the reader's conclusion.")
    boolean accept;

    @Option(names = "--soft", description = "Record that nothing in the notes forbids a soft upgrade.")
    boolean soft;

    @Option(names = "--full-stop", description = "Record that the notes forbid a soft upgrade.")
    boolean fullStop;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why; required with --soft and --full-stop.")
    String reason = "";

    @Option(
            names = "--digest",
            paramLabel = "HEX",
            description = "Record the verdict only if the notes still have the digest that was shown.")
    String digest = "";

    @Override
    public void validate() {
        long verdicts = Stream.of(accept, soft, fullStop).filter(given -> given).count();
        if (verdicts > 1 || (verdicts == 0 && !(reason.isEmpty() && digest.isEmpty()))) {
            throw CommandFailure.of(ExitCode.USAGE, "give one of --accept, --soft and --full-stop");
        }
        if ((soft || fullStop) && reason.isBlank()) {
            throw CommandFailure.of(ExitCode.USAGE, "--" + verdict() + " needs --reason TEXT");
        }
    }

    @Override
    protected ExitCode run(OperatorClient client) {
        ReleaseReview review = accept || soft || fullStop
                ? client.call(
                        NotesReviewsGrpc.getRecordReviewMethod(),
                        RecordReviewRequest.newBuilder()
                                .setRequestId(context().requestId())
                                .setProduct(product)
                                .setVersion(version)
                                .setFrom(from)
                                .addAllAssume(assume)
                                .setVerdict(verdict())
                                .setReason(reason)
                                .setDigest(digest)
                                .build())
                : client.call(
                        NotesReviewsGrpc.getGetReviewMethod(),
                        GetReviewRequest.newBuilder()
                                .setProduct(product)
                                .setVersion(version)
                                .setFrom(from)
                                .addAllAssume(assume)
                                .build());
        return context().show(review, ReviewView::text);
    }

    private String verdict() {
        if (accept) {
            return "accept";
        }
        return soft ? "soft" : "full-stop";
    }
}
