package dev.rota.cli.command.catalogue;

import dev.rota.cli.client.OperatorClient;
import dev.rota.cli.command.base.CommandContext;
import dev.rota.cli.exit.CommandFailure;
import dev.rota.cli.exit.ExitCode;
import dev.rota.cli.view.plan.ReviewView;
import dev.rota.contract.recipe.ComposeProducts;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetReviewRequest;
import dev.rota.wire.operator.v1.NotesReviewsGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.RecordReviewRequest;
import dev.rota.wire.operator.v1.ReleaseReview;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Shows the release notes that a plan needs a verdict on, and asks for it. */
public final class ReviewPrompt {
    private static final Set<String> VERDICTS = Set.of("accept", "soft", "full-stop");

    /** A longer review is abridged. */
    private static final int WHOLE_LINES = 50;

    private final CommandContext context;
    private final OperatorClient client;

    public ReviewPrompt(CommandContext context, OperatorClient client) {
        this.context = context;
        this.client = client;
    }

    /**
     * Records the operator's verdicts and plans again, because a verdict can change the mode.
     *
     * @return empty after Ctrl-C
     * @throws CommandFailure if the operator gives no verdict
     */
    public Optional<Plan> review(Plan plan, CreatePlanRequest.Builder request) {
        List<ReleaseReview> open = plan.getReviewList().stream()
                .filter(ReleaseReview::getVerdictNeeded)
                .toList();
        for (ReleaseReview hop : open) {
            ReleaseReview shown = client.call(
                    NotesReviewsGrpc.getGetReviewMethod(),
                    GetReviewRequest.newBuilder()
                            .setProduct(hop.getProduct())
                            .setFrom(hop.getFrom())
                            .setVersion(hop.getTo())
                            .addAllAssume(hop.getAssumeList())
                            .build());
            boolean abridged = shown.getPassageCount() > 0
                    && ReviewView.passages(shown, context.console().page())
                                    .lines()
                                    .size()
                            > WHOLE_LINES;
            print(abridged ? ReviewView.abridged(shown, plan) : shown);
            if (context.session()
                            .interrupts()
                            .guard(() -> record(shown, abridged, ComposeProducts.isGeneric(plan.getProduct())))
                    == ExitCode.INTERRUPTED) {
                return Optional.empty();
            }
        }
        return Optional.of(
                open.isEmpty()
                        ? plan
                        : client.createPlan(
                                request.setRequestId(context.requestId()).build()));
    }

    private void print(ReleaseReview review) {
        context.console().print(ReviewView.passages(review, context.console().page()) + "\n");
    }

    /** With {@code alwaysStops}, the product has no soft upgrade, so there is nothing to choose between. */
    private ExitCode record(ReleaseReview shown, boolean abridged, boolean alwaysStops) {
        if (abridged) {
            context.console().note("The notes are abridged; more shows them in full.");
        }
        try {
            String verdict = alwaysStops ? acceptance(shown, abridged) : verdict(shown, abridged);
            client.call(
                    NotesReviewsGrpc.getRecordReviewMethod(),
                    RecordReviewRequest.newBuilder()
                            .setRequestId(context.requestId())
                            .setProduct(shown.getProduct())
                            .setFrom(shown.getFrom())
                            .setVersion(shown.getTo())
                            .addAllAssume(shown.getAssumeList())
                            .setDigest(shown.getDigest())
                            .setVerdict(verdict)
                            .setReason(verdict.equals("accept") ? "" : ask(shown, "Reason:"))
                            .build());
            return ExitCode.DONE;
        } catch (InterruptedException e) {
            return ExitCode.INTERRUPTED;
        }
    }

    private String acceptance(ReleaseReview shown, boolean abridged) throws InterruptedException {
        String answer = ask(shown, "Accept these notes? [y/N" + (abridged ? "/more]" : "]"))
                .toLowerCase(Locale.ROOT);
        while (!Set.of("y", "yes", "accept").contains(answer)) {
            if (answer.equals("more")) {
                print(shown);
            }
            answer = ask(shown, "Accept these notes? [y/N]").toLowerCase(Locale.ROOT);
        }
        return "accept";
    }

    private String verdict(ReleaseReview shown, boolean abridged) throws InterruptedException {
        context.console()
                .note("accept keeps the reader's conclusion; soft and full-stop replace it. An empty answer stops.");
        String verdict = ask(shown, "Verdict on these notes? [accept/soft/full-stop" + (abridged ? "/more]" : "]"))
                .toLowerCase(Locale.ROOT);
        while (!VERDICTS.contains(verdict)) {
            if (verdict.equals("more")) {
                print(shown);
            }
            verdict = ask(shown, "Type accept, soft or full-stop:").toLowerCase(Locale.ROOT);
        }
        return verdict;
    }

    private String ask(ReleaseReview shown, String question) throws InterruptedException {
        String answer = context.console().ask(question, context.session().input());
        if (answer.isEmpty() || answer.matches("(?i)n|no")) {
            throw CommandFailure.of(
                    ExitCode.REFUSED,
                    "the plan was not applied: the notes for " + shown.getTo() + " have no verdict",
                    "repeat the command, or run: " + ReviewView.command(shown));
        }
        return answer;
    }
}
