package dev.rota.coordinator.service.audit;

import static dev.rota.coordinator.grpc.operator.ShopCalls.refusal;
import static dev.rota.coordinator.service.audit.AuditedShop.ADA;
import static dev.rota.coordinator.service.audit.AuditedShop.BOB;
import static dev.rota.coordinator.service.audit.AuditedShop.VIC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.text.Digest;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.catalogue.NoteRef;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.Citation;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.GetReviewRequest;
import dev.rota.wire.operator.v1.NotesReviewsGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Reason;
import dev.rota.wire.operator.v1.RecordReviewRequest;
import dev.rota.wire.operator.v1.ReleaseReview;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reviews of release notes, from the review list to the plan that is applied. */
final class NotesReviewTest {
    private static final Identity CAT = new Identity.Operator("cat", Role.ADMIN);
    private static final String HEAD = "# 2.0\n\n## Upgrade notes\n\n";
    private static final String ODD = HEAD + "Mind the compatibility of the journal format when you upgrade.\n";
    private static final String DOUBT = HEAD + "If you use gossip, all nodes must be stopped.\n";
    private static final String BAN = HEAD + "A rolling upgrade is not possible.\n";

    private static final String BY_STORAGE =
            ODD + "\n## MySQL\n\nMind the compatibility of the row format when you upgrade.\n"
                    + "\n## PostgreSQL\n\nMind the compatibility of the page format when you upgrade.\n";

    private AuditedShop site;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        site = new AuditedShop(
                directory, UnaryOperator.identity(), ClusterChecks.none().withReview(ReviewRule.REQUIRED));
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void aPlanWithUnreviewedPassagesIsAppliedOnlyAfterAVerdict() {
        notes("2.0.md", ODD);
        Plan plan = plan();
        assertThat(plan.getMode()).isEqualTo("soft");
        assertThat(plan.getReview(0).getPassagesList())
                .extracting(Citation::getFirstLine)
                .containsExactly(1);
        assertThat(refusal(() -> site.apply(ADA, plan.getId())))
                .isEqualTo("REVIEW_REQUIRED: cluster chat requires a review of release notes, and 1 passage of the"
                        + " notes for 2.0 is unreviewed: run 'rota releases review shop 2.0 --from 1.0'");
        assertThat(site.as(VIC)
                        .explain(ExplainRequest.newBuilder()
                                .setSubject(plan.getId())
                                .build())
                        .getAnswersList())
                .extracting(a -> a.getSubject() + ": " + a.getCommand())
                .containsExactly("2.0: rota releases review shop 2.0 --from 1.0");

        assertThat(show().getDigest()).isEqualTo(plan.getReview(0).getDigest());
        assertThat(refusal(() -> record(VIC, "accept"))).startsWith("PERMISSION_DENIED");
        assertThat(record(BOB, "accept").getReviewed()).isTrue();

        site.reached(site.apply(ADA, plan.getId()), "succeeded");
        assertThat(site.events()).extracting(AuditEvent::getAction).contains("record-review");
    }

    @Test
    void missingNotesAreListedAndOnlyWarnedAboutWithoutTheSetting(@TempDir Path directory) throws Exception {
        assertThat(refusal(() -> site.apply(ADA, plan().getId()))).contains("there are no release notes for 2.0");

        site.close();
        site = new AuditedShop(directory, UnaryOperator.identity(), ClusterChecks.none());
        Plan plan = plan();
        assertThat(plan.getWarningsList()).singleElement().asString().contains("no release notes for 2.0");
        site.reached(site.apply(ADA, plan.getId()), "succeeded");
    }

    @Test
    void theRuleForPassagesAsksForNoReviewOfMissingNotes(@TempDir Path directory) throws Exception {
        site.close();
        site = new AuditedShop(
                directory, UnaryOperator.identity(), ClusterChecks.none().withReview(ReviewRule.PASSAGES));
        Plan plan = plan();
        assertThat(plan.getReviewList()).isEmpty();
        assertThat(plan.getRequirementsList()).allMatch(r -> r.getCode().isEmpty());
        assertThat(plan.getWarningsList()).singleElement().asString().contains("no release notes for 2.0");

        notes("2.0.md", ODD);
        assertThat(plan().getRequirementsList()).extracting(r -> r.getCode()).contains("REVIEW_REQUIRED");
    }

    @Test
    void aVerdictLapsesWithTheNotesOfItsHopOnly() {
        notes("2.0.md", ODD);
        String digest = record(BOB, "accept").getDigest();
        notes("3.0.md", "# 3.0\n\nFaster.\n");
        assertThat(show().getReviewed()).isTrue();

        notes("2.0.md", ODD + "\nThanks.\n");
        assertThat(show().getReviewed()).isFalse();
        assertThat(refusal(() -> site.apply(ADA, plan().getId()))).startsWith("REVIEW_REQUIRED");
        assertThat(refusal(() -> record(BOB, request("accept").setDigest(digest))))
                .contains("no longer have that digest");
    }

    @Test
    void anOperatorClearsAFalseAlarmUntilTheVerdictIsReplaced() {
        notes("2.0.md", DOUBT);
        Plan stop = plan();
        assertThat(decided(stop).getCode()).isEqualTo("NOTES_UNCLEAR");
        assertThat(show().getObjectionsList()).isNotEmpty();

        record(BOB, "soft");
        Plan soft = plan();
        assertThat(soft.getMode()).isEqualTo("soft");
        assertThat(soft.getReasonsList()).anyMatch(r -> r.getSentence().endsWith("cleared by bob: checked"));
        assertThat(refusal(() -> site.apply(ADA, stop.getId()))).startsWith("STALE_PLAN");

        record(BOB, "accept");
        assertThat(refusal(() -> site.apply(ADA, soft.getId()))).startsWith("STALE_PLAN");
    }

    @Test
    void onlyAnAdminOverridesADefiniteBan() {
        notes("2.0.md", BAN);
        assertThat(refusal(() -> record(BOB, "soft"))).contains("only an admin");
        assertThat(decided(plan()).getCode()).isEqualTo("NOTES_BAN");

        record(CAT, "soft");
        assertThat(plan().getMode()).isEqualTo("soft");
        assertThat(decided(plan()).getSentence()).endsWith("cat dismissed what the notes say against it");
        assertThat(decided(plan()).getCited().getQuote()).isEqualTo("A rolling upgrade is not possible.");
    }

    @Test
    void anOperatorsVerdictDoesNotClearABanThatTheFactsMakeDefinite() {
        notes("2.0.md", DOUBT);
        record(BOB, "soft");
        Plan plan = site.as(ADA)
                .createPlan(site.upgrade().putAssume("gossip", "true").build());
        assertThat(plan.getMode()).isEqualTo("full-stop");
        assertThat(decided(plan).getSentence()).endsWith("only an admin can override a definite ban");
    }

    @Test
    void aReviewersBanOutlastsTheNotesAndNeedsAnAdminToLiftIt() {
        notes("2.0.md", ODD);
        Plan soft = plan();
        record(BOB, "full-stop");
        assertThat(refusal(() -> site.apply(ADA, soft.getId()))).startsWith("STALE_PLAN");

        notes("2.0.md", ODD + "\nThanks.\n");
        assertThat(decided(plan()).getSentence()).contains("bob reviewed the notes from 1.0 to 2.0 and forbade");
        assertThat(refusal(() -> record(ADA, "accept"))).contains("only an admin");

        assertThat(refusal(() -> record(CAT, request("accept").clearReason()))).contains("to lift that ban");
        record(CAT, "accept");
        assertThat(plan().getMode()).isEqualTo("soft");
    }

    @Test
    void aStoredPlanKeepsItsReviewList() {
        notes("2.0.md", DOUBT + "\n" + ODD);
        record(BOB, "soft");
        String id = plan().getId();
        var stored =
                Objects.requireNonNull(site.shop.coordinator().state().plans().get(id));
        assertThat(stored.evidence().review()).singleElement().matches(list -> list.count() > 0);
        assertThat(PlanCodec.decode(PlanCodec.encode(stored))).isEqualTo(stored);
    }

    @Test
    void badRequestsRecordNothing() {
        assertThat(refusal(() -> record(BOB, "fine"))).contains("accept, soft or full-stop");
        assertThat(refusal(() -> record(BOB, request("soft").setReason(" ")))).contains("needs a reason");
        assertThat(refusal(() -> record(BOB, request("accept").setFrom("2.0")))).contains("must be older");
        assertThat(refusal(() -> record(BOB, request("accept").setVersion("9"))))
                .startsWith("NO_RELEASE");
        assertThat(show().hasVerdict()).isFalse();
    }

    @Test
    void silentNotesNeedAVerdictOnlyWithAlways(@TempDir Path directory) throws Exception {
        notes("2.0.md", "# 2.0\n\nFaster.\n");
        assertThat(plan().getReviewList()).isEmpty();

        site.close();
        site = new AuditedShop(
                directory, UnaryOperator.identity(), ClusterChecks.none().withReview(ReviewRule.ALWAYS));
        notes("2.0.md", "# 2.0\n\nFaster.\n");
        Plan plan = plan();

        assertThat(plan.getReview(0).getVerdictNeeded()).isTrue();
        assertThat(refusal(() -> site.apply(ADA, plan.getId()))).contains("REVIEW_REQUIRED", "has no verdict");
        assertThat(record(BOB, "accept").getOtherNotes(0).getQuote()).endsWith("Faster.");
        site.reached(site.apply(ADA, plan.getId()), "succeeded");
    }

    @Test
    void aTestedHopNeedsAVerdictOnlyForItsPassages(@TempDir Path directory) throws Exception {
        site.close();
        site = new AuditedShop(
                directory,
                recipe -> recipe + "evidence: [{tested: ['1.0', '2.0'], for: [soft]}]\n",
                ClusterChecks.none().withReview(ReviewRule.ALWAYS));
        notes("2.0.md", ODD);
        assertThat(plan().getReview(0).getVerdictNeeded()).isTrue();

        notes("2.0.md", "# 2.0\n\nFaster.\n");
        site.reached(site.apply(ADA, plan().getId()), "succeeded");
    }

    @Test
    void aVerdictOnAFilteredListCoversOnlyClustersWithThoseFacts() {
        notes("2.0.md", BY_STORAGE);
        assertThat(list("mnesia").getPassageCount()).isEqualTo(1);
        assertThat(list("mysql").getPassageCount()).isEqualTo(2);

        record(BOB, request("accept").addAssume("storage=mnesia"));
        assertThat(list("mysql").getReviewed()).isFalse();
        assertThat(plan().getReview(0).getReviewed()).isFalse();

        record(BOB, request("accept").addAssume("storage=mysql"));
        assertThat(List.of(list("mnesia"), list("mysql"))).allMatch(ReleaseReview::getReviewed);
        assertThat(list("postgresql").getReviewed()).isFalse();

        record(BOB, "accept");
        assertThat(list("postgresql").getReviewed()).isTrue();
    }

    @Test
    void aBanOnAFilteredListHoldsForEveryCluster() {
        notes("2.0.md", BY_STORAGE);
        record(BOB, request("full-stop").addAssume("storage=mnesia"));
        record(BOB, request("accept").addAssume("storage=mysql"));

        assertThat(plan().getMode()).isEqualTo("full-stop");
        assertThat(refusal(() -> record(CAT, request("soft").addAssume("storage=mysql"))))
                .contains("without --assume");
        assertThat(refusal(() -> record(BOB, "accept"))).contains("only an admin");
    }

    private ReleaseReview list(String storage) {
        return site.as(ADA)
                .createPlan(site.upgrade().putAssume("storage", storage).build())
                .getReview(0);
    }

    private void notes(String path, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        site.shop.store().with(Digest.sha256(bytes), bytes);
        site.shop
                .catalogue()
                .importNotes(site.id(), "shop", List.of(new NoteRef(path, Digest.sha256(bytes), bytes.length)), false)
                .join();
    }

    private Plan plan() {
        return site.as(ADA).createPlan(site.upgrade().build());
    }

    private static Reason decided(Plan plan) {
        return plan.getReasonsList().stream()
                .filter(Reason::getDecided)
                .findFirst()
                .orElseThrow();
    }

    private ReleaseReview show() {
        return NotesReviewsGrpc.newBlockingStub(site.channel(VIC))
                .getReview(GetReviewRequest.newBuilder()
                        .setProduct("shop")
                        .setVersion("2.0")
                        .build());
    }

    private RecordReviewRequest.Builder request(String verdict) {
        return RecordReviewRequest.newBuilder()
                .setRequestId(site.id())
                .setProduct("shop")
                .setVersion("2.0")
                .setVerdict(verdict)
                .setReason("checked");
    }

    private ReleaseReview record(Identity caller, String verdict) {
        return record(caller, request(verdict));
    }

    private ReleaseReview record(Identity caller, RecordReviewRequest.Builder request) {
        return NotesReviewsGrpc.newBlockingStub(site.channel(caller)).recordReview(request.build());
    }
}
