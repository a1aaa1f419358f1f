package dev.rota.cli.command.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.Golden;
import dev.rota.cli.PlanSamples;
import dev.rota.cli.Samples;
import dev.rota.cli.client.InProcess;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Rota;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.command.console.Input;
import dev.rota.cli.view.layout.Page;
import dev.rota.cli.view.plan.PlanView;
import dev.rota.cli.view.plan.ReviewView;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.GetReviewRequest;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.NotesReviewsGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Reason;
import dev.rota.wire.operator.v1.RecordReviewRequest;
import dev.rota.wire.operator.v1.ReleaseReview;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReviewCommandTest {
    private final List<RecordReviewRequest> recorded = new ArrayList<>();
    private String surroundings = "";
    private final Harness rota = new Harness();
    private final InProcess coordinators = new InProcess().serve("c1:1", new Reviews(), rota.operator);

    @AfterEach
    void close() {
        coordinators.close();
        rota.close();
    }

    private static ReleaseReview.Builder review() {
        ReleaseReview.Builder b = ReleaseReview.newBuilder()
                .setProduct("shop")
                .setFrom("1.0")
                .setTo("2.0")
                .setDigest("5d41402abc4b" + "0".repeat(52))
                .setOutcome("unclear")
                .setPassageCount(6);
        b.addPassagesBuilder().setKind("missing-notes").setQuote("there are no release notes for 1.5");
        b.addPassagesBuilder().setKind("skipped-note").setFile("2.0.pdf").setQuote("is not text");
        for (int line = 10; line <= 40; line += 10) {
            b.addPassagesBuilder()
                    .setKind("upgrading")
                    .setFile("2.0.md")
                    .setFirstLine(line)
                    .setQuote("Mind the format.");
        }
        b.addObjectionsBuilder()
                .setSentence("a ban that depends on something unknown")
                .getCitedBuilder()
                .setFile("2.0.md")
                .setFirstLine(5)
                .setQuote("If you use gossip, stop all nodes.");
        return b;
    }

    private final class Reviews extends NotesReviewsGrpc.NotesReviewsImplBase {
        @Override
        public void getReview(GetReviewRequest q, StreamObserver<ReleaseReview> to) {
            to.onNext(review().addAllAssume(q.getAssumeList())
                    .addAllTexts(List.of("", "", "Mind the [format](a.md). It is new." + surroundings))
                    .addAllExcerpts(List.of("", "", "Mind the [format](a.md)."))
                    .build());
            to.onCompleted();
        }

        @Override
        public void recordReview(RecordReviewRequest q, StreamObserver<ReleaseReview> to) {
            recorded.add(q);
            ReleaseReview.Builder b = review().setReviewed(true);
            b.getVerdictBuilder()
                    .setVerdict(q.getVerdict())
                    .setReason(q.getReason())
                    .setBy("ada");
            to.onNext(b.build());
            to.onCompleted();
        }
    }

    @Test
    void withoutAVerdictItOnlyShowsTheList() {
        Golden.check("review", run("shop 2.0").out());
        assertThat(recorded).isEmpty();
    }

    @Test
    void aVerdictIsSentWithItsHopAndDigest() {
        assertThat(run("shop 2.0 --from 1.0 --digest 5d41402a --soft --reason clients")
                        .out())
                .contains("soft, by ada")
                .doesNotContain("record a verdict");
        assertThat(recorded)
                .singleElement()
                .extracting(
                        RecordReviewRequest::getFrom, RecordReviewRequest::getDigest, RecordReviewRequest::getReason)
                .containsExactly("1.0", "5d41402a", "clients");
    }

    @Test
    void ambiguousVerdictsAreUsageErrors() {
        for (String options : List.of("--soft", "--accept --full-stop --reason x", "--reason x")) {
            assertThat(run("shop 2.0 " + options).err()).as(options).containsAnyOf("needs --reason", "give one of");
        }
        assertThat(recorded).isEmpty();
    }

    @Test
    void aPlanShowsTheFirstPassagesAndTheCommand() {
        Plan plan = Plan.newBuilder()
                .setId("3f9a2c41d07e")
                .setReviewRequired(true)
                .addReview(review().setVerdictNeeded(true))
                .addHops(Hop.getDefaultInstance())
                .build();
        assertThat(PlanView.text(plan, new Page(Page.UNLIMITED, false, Instant.EPOCH, ZoneOffset.UTC), false))
                .contains(
                        "To review for 2.0 (3 of 6)",
                        "no release notes for 1.5",
                        "2.0.md:10",
                        "Review:   rota releases review shop 2.0 --from 1.0")
                .doesNotContain("2.0.md:20");
    }

    @Test
    void upgradeShowsThePassagesAsksAndPlansAgain() {
        Harness.Result result = upgrade("", "yes\nfull-stop\nnew protocol\nyes\n");

        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).contains("Mind the format. It is new.");
        assertThat(recorded).singleElement().satisfies(q -> {
            assertThat(List.of(q.getVerdict(), q.getReason(), q.getDigest()))
                    .containsExactly("full-stop", "new protocol", review().getDigest());
            assertThat(q.getAssumeList()).containsExactly("storage=mnesia");
        });
        assertThat(rota.operator.requests())
                .filteredOn(CreatePlanRequest.class::isInstance)
                .hasSize(2);
    }

    @Test
    void upgradeShowsTheRestOfALongReviewOnRequest() {
        surroundings = "\n\nThanks.".repeat(60);

        assertThat(upgrade("", "accept\nyes\n").out())
                .contains("Mind the format.")
                .doesNotContain("Thanks.");
        assertThat(upgrade("", "more\naccept\nyes\n").out()).contains("Thanks.");
        assertThat(recorded).extracting(RecordReviewRequest::getVerdict).containsExactly("accept", "accept");
    }

    @Test
    void onlyAHopThatSkipsReleasesHasPassagesReducedToTheirQuotes() {
        ReleaseReview whole = review().addAllTexts(Collections.nCopies(6, "text"))
                .addAllExcerpts(Collections.nCopies(6, ""))
                .build();
        Plan.Builder plan = Plan.newBuilder();
        Reason.Builder reason =
                plan.addHopsBuilder().setTo("2.0").addReasonsBuilder().setDecided(true);

        reason.setCode("NOTES_UNCLEAR");
        assertThat(ReviewView.abridged(whole, plan.build()).getTextsList()).containsOnly("text");
        reason.setCode("PATH_SKIPS");
        assertThat(ReviewView.abridged(whole, plan.build()).getTextsList())
                .containsExactly("text", "text", "text", "", "", "");
    }

    @Test
    void upgradeRecordsNothingWithoutAnAnswerOrWithYes() {
        for (String typed : List.of("", "y\n", "no\naccept\n", "soft\n\n")) {
            assertThat(upgrade("", typed).exitCode()).isEqualTo(3);
        }
        assertThat(rota.operator.requests()).noneMatch(ApplyPlanRequest.class::isInstance);
        upgrade(" --yes", "accept\n");

        assertThat(recorded).isEmpty();
    }

    private Harness.Result upgrade(String options, String typed) {
        rota.operator.plan(PlanSamples.softPlan().toBuilder()
                .addReview(review().setVerdictNeeded(true).addAssume("storage=mnesia"))
                .build());
        rota.operator.watchEnds(Samples.running(), Samples.succeeded());
        rota.input = new Input(new BufferedReader(new StringReader(typed)), true);
        return line("upgrade chat --to 24.02" + options);
    }

    private Harness.Result run(String arguments) {
        return line("releases review " + arguments);
    }

    private Harness.Result line(String arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Session base = rota.session(out, err);
        Session session = new Session(
                base.input(),
                base.out(),
                base.err(),
                base.terminal(),
                Map.of("ROTA_COORDINATOR", "c1:1"),
                base.home(),
                coordinators,
                base.clock(),
                base.pacer(),
                base.requestIds(),
                base.interrupts());
        int exitCode = Rota.run(session, "1.2.3", arguments.split(" ", -1));
        return new Harness.Result(exitCode, out.toString(), err.toString());
    }
}
