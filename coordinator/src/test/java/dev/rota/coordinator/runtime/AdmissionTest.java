package dev.rota.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.calendar.Freeze;
import dev.rota.coordinator.domain.calendar.Scope;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.domain.review.NotesReview;
import dev.rota.coordinator.domain.review.ReviewFacts;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.ArtifactReplication;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.wire.agent.v1.Observation;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.RunStep;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.agent.v1.StepResult;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Requirement;
import dev.rota.wire.operator.v1.StartRehearsalRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No event leads to a rollout's first change while a requirement is unmet or cannot be checked. */
final class AdmissionTest {
    /** Continues the recipe's phases. */
    private static final String BACKUPS = """
              backup: {do: [{archive: {paths: [/srv/shop], to: '${backup.dir}/backup.tar.gz'}}]}
            rollback:
              restore: {do: [{restore: {from: '${backup.dir}/backup.tar.gz', to: /srv}}]}
            """;

    private final List<RunStep> unanswered = new CopyOnWriteArrayList<>();
    private RehearsalSite site;
    private String id = "";

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        site = new RehearsalSite(directory, RehearsalSite.SECTION);
        site.agents.artifactVersion("1.0", "2.0");
        site.agents.connectAll(site.coordinator());
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"soft", "full-stop"})
    void aWithdrawalDuringThePreparationBlocksWithItsReason(String mode) {
        prepare(plan(mode));
        withdraw("2.0");

        finishPreparation();

        assertBlocked("STALE_PLAN", "shop 2.0 was withdrawn by ada: loses data", "rota rollouts abort " + id);
        assertThat(why().getRequirementsList())
                .extracting(Requirement::getName, Requirement::getState, Requirement::getCode)
                .contains(tuple("inputs", "unmet", "RELEASE_WITHDRAWN"), tuple("nodes", "met", ""));
        assertThat(control(Control.ABORT).status()).isInstanceOf(RolloutStatus.Aborted.class);
    }

    @Test
    void anAbortDuringThePreparationEndsABlockedRollout() {
        prepare(plan("soft"));
        withdraw("2.0");
        control(Control.ABORT);

        finishPreparation();

        reaches(r -> r.status() instanceof RolloutStatus.Aborted);
        assertUntouched();
    }

    @Test
    void aNewLeaderKeepsAStaleRolloutBlocked() throws Exception {
        applyFrozen(plan("soft"));
        withdraw("2.0");
        thaw();
        assertBlocked("STALE_PLAN", "loses data");

        site.failOver();

        assertBlocked("STALE_PLAN", "loses data");
        assertThat(site.agents.ran()).isEmpty();
    }

    @Test
    void aNewLeaderSurveysTheNodesItself() throws Exception {
        prepare(plan("full-stop"));
        site.agents.version("n2", "1.5");
        site.agents.answer(step -> StepOutcome.STEP_OUTCOME_DONE);

        site.failOver();

        assertBlocked("STALE_PLAN", "node n2 ran 1.0 and now runs 1.5");
    }

    @Test
    void anOpeningSurveysFactsThatNoPeriodicReportHas() {
        site.agents.survey(facts("mnesia"));
        applyFrozen(plan("full-stop"));
        site.agents.survey(facts("sql"));

        thaw();

        assertBlocked("STALE_PLAN", "storage was mnesia and is now sql");
        site.agents.survey(facts("mnesia"));
        site.at(Shop.NOON.plusSeconds(20));
        succeeds();
    }

    @Test
    void reportsThatAreTooOldDoNotAdmit() {
        prepare(plan("full-stop"));
        site.agents.version("n2", "1.5");
        site.at(Shop.NOON.plus(Duration.ofMinutes(3)));

        finishPreparation();

        assertBlocked("STALE_PLAN", "node n2 ran 1.0 and now runs 1.5");
    }

    @Test
    void aSilentAgentBlocksUntilItIsBack() {
        applyFrozen(plan("full-stop"));
        site.agents.disconnect("n2");

        thaw();

        assertBlocked("NOT_CHECKED", "the agent of node n2 does not respond");
        assertThat(why().getRequirementsList())
                .extracting(Requirement::getName, Requirement::getState)
                .contains(tuple("nodes", "not-checked"));
        site.agents.connectAll(site.coordinator());
        succeeds();
    }

    @Test
    void pauseAndResumeDoNotBypassAnApproval() {
        Plan plan = plan("soft");
        applyFrozen(plan);
        configure(true, false);
        control(Control.PAUSE);
        thaw();

        control(Control.RESUME);

        assertBlocked("STALE_PLAN", "requires approval");
        Explanation why = why();
        assertThat(why.getWaitingFor()).doesNotContain("end this rollout");
        assertThat(why.getAnswersList()).extracting(Answer::getName).startsWith("approve");
        assertThat(site.api()
                        .plans()
                        .get(
                                RehearsalSite.ADA,
                                GetPlanRequest.newBuilder()
                                        .setPlanId(plan.getId())
                                        .build())
                        .join()
                        .getRequirementsList())
                .isEqualTo(why.getRequirementsList());
        control(Control.PAUSE);
        Coordinator c = site.coordinator();
        new ApprovalCommands(c.stateReader(), c.config(), c.proposer(), c.clock())
                .approve(plan.getId(), "bob")
                .join();
        control(Control.RESUME);
        succeeds();
    }

    @Test
    void aReviewThatBecomesRequiredDuringTheWaitBlocks() {
        applyFrozen(plan("soft"));
        configure(false, true);

        thaw();

        assertBlocked("STALE_PLAN", "requires a review of release notes");
    }

    @Test
    void aRetriedPreparationIsCheckedAgain() {
        holdAtStage();
        ban();
        site.agents.answer(step -> StepOutcome.STEP_OUTCOME_DONE);

        control(Control.RETRY);

        assertBlocked("STALE_PLAN", "a review of the notes for 2.0");
    }

    @Test
    void aSkipIsCheckedAgainWithoutTheSkippedNode() {
        holdAtStage();
        site.agents.disconnect("n3");
        configure(true, false);

        control(Control.SKIP);

        assertBlocked("STALE_PLAN", "requires approval");
        assertThat(why().getRequirementsList())
                .extracting(Requirement::getName, Requirement::getState)
                .contains(tuple("nodes", "met"));
    }

    @Test
    void theNormalPathNeverWaits() {
        apply(plan("full-stop"));

        succeeds();

        assertThat(site.notifications).noneMatch(n -> n.kind() == NotificationKind.WAITING);
    }

    @Test
    void aWaitingRollbackIsNotMadeStaleByItselfOrByWithdrawingTheBadRelease() {
        upgrade();
        site.coordinator().calendar().holdAll(site.id(), "wait", "ada").join();
        apply(rollback("soft"));
        assertThat(rollout().status()).isInstanceOf(RolloutStatus.WaitingForCalendar.class);
        withdraw("2.0");

        site.coordinator().calendar().releaseAll(site.id(), "ada").join();

        succeeds();
        assertThat(site.agents.version("n1")).isEqualTo("1.0");
    }

    @Test
    void aRollbackFromBackupsIsStaleOnlyIfAnotherRolloutRanAfterItsPlanning(@TempDir Path directory) throws Exception {
        site.close();
        site = new RehearsalSite(directory, BACKUPS);
        site.agents.artifactVersion("1.0", "2.0");
        site.agents.connectAll(site.coordinator());
        upgrade();
        String first = id;
        Plan overtaken = fromBackups(first);
        apply(rollback(""));
        succeeds();

        assertThatThrownBy(() -> apply(overtaken)).hasMessageContaining("rollout " + id + " has run since");

        apply(fromBackups(first));
        succeeds();
    }

    @Test
    void aRollbackOfARollbackObeysABan() {
        upgradeAndRollBack();
        ban();
        Plan soft = rollback("");

        assertThatThrownBy(() -> apply(soft)).hasMessageContaining("corrupts").hasMessageContaining("--mode full-stop");

        apply(rollback("full-stop"));
        succeeds();
    }

    @Test
    void aRollbackOfARollbackNeedsItsReview() {
        upgradeAndRollBack();
        configure(false, true);
        Plan again = rollback("");

        assertThatThrownBy(() -> apply(again)).hasMessageContaining("requires a review of release notes");
    }

    @Test
    void aRollbackOfARollbackObeysAFailedRehearsal() {
        upgradeAndRollBack();
        String rehearsal = site.service()
                .start(
                        RehearsalSite.ADA,
                        StartRehearsalRequest.newBuilder()
                                .setRequestId(site.id())
                                .setPlanId(site.plan(q -> q.setAgain("fixed")).getId())
                                .build())
                .join()
                .getId();
        site.coordinator()
                .agentEvents()
                .rehearsalResult(
                        "n1",
                        RehearsalResult.newBuilder()
                                .setId(rehearsal)
                                .setOutcome(RehearsalOutcome.REHEARSAL_OUTCOME_FAILED)
                                .build());
        site.settle();
        Plan again = rollback("");

        assertThatThrownBy(() -> apply(again)).hasMessageContaining("rehearsal " + rehearsal + " failed");
    }

    private Plan plan(String mode) {
        return site.plan(q -> q.setMode(mode));
    }

    private Plan rollback(String mode) {
        return site.plan(q -> q.clearTo().setRollbackOf(id).setMode(mode));
    }

    private Plan fromBackups(String rollout) {
        return site.plan(
                q -> q.clearTo().setRollbackOf(rollout).setFromBackups(true).setAcceptLoss(true));
    }

    private void upgrade() {
        apply(plan("soft"));
        succeeds();
    }

    private void upgradeAndRollBack() {
        upgrade();
        apply(rollback(""));
        succeeds();
    }

    private void apply(Plan plan) {
        id = site.coordinator()
                .rollouts()
                .apply(site.id(), plan.getId(), "ada")
                .join()
                .id();
    }

    /** Applies a plan, and leaves the stage step of n1 running. */
    private void prepare(Plan plan) {
        site.agents.answer(step -> {
            if (step.getId().getNode().equals("n1") && step.getId().getPhase().equals("stage")) {
                unanswered.add(step);
                return StepOutcome.STEP_OUTCOME_UNSPECIFIED;
            }
            return StepOutcome.STEP_OUTCOME_DONE;
        });
        apply(plan);
        reaches(r -> r.history().size() == 2 && !unanswered.isEmpty());
    }

    private void finishPreparation() {
        site.coordinator()
                .agentEvents()
                .result(
                        "n1",
                        StepResult.newBuilder()
                                .setId(unanswered.get(0).getId())
                                .setToken(unanswered.get(0).getToken())
                                .setOutcome(StepOutcome.STEP_OUTCOME_DONE)
                                .build());
    }

    private void holdAtStage() {
        site.agents.answer(step ->
                step.getId().getNode().equals("n3") ? StepOutcome.STEP_OUTCOME_FAILED : StepOutcome.STEP_OUTCOME_DONE);
        apply(plan("soft"));
        reaches(r -> r.status() instanceof RolloutStatus.Held && r.history().size() == 3);
    }

    private void applyFrozen(Plan plan) {
        Freeze freeze = new Freeze("f", Shop.NOON, Shop.NOON.plusSeconds(7200), Scope.ALL, "wait", "ada", Shop.NOON);
        site.coordinator().calendar().add(site.id(), freeze, false).join();
        apply(plan);
        assertThat(rollout().status()).isInstanceOf(RolloutStatus.WaitingForCalendar.class);
    }

    private void thaw() {
        site.coordinator().calendar().removeFreeze(site.id(), "f", "ada").join();
    }

    private void withdraw(String version) {
        site.coordinator()
                .newCatalogue(new MemoryArtifacts(), ArtifactReplication.ALONE)
                .withdraw(site.id(), "shop", Version.parse(version), "loses data", "ada")
                .join();
    }

    private void ban() {
        Coordinator c = site.coordinator();
        NotesReview ban = new NotesReview(
                "shop",
                Version.parse("1.0"),
                Version.parse("2.0"),
                "d",
                NotesReview.Verdict.FULL_STOP,
                "corrupts",
                "bob",
                false,
                Shop.NOON,
                ReviewFacts.NONE);
        c.proposer()
                .submit(() -> {
                    Registry before = c.stateReader().get().registry();
                    return c.proposer()
                            .propose(new Entry.RegistryChanged(
                                    "", "", before.withReviews(before.reviews().with(ban))));
                })
                .join();
    }

    private void configure(boolean approval, boolean review) {
        ClusterConfig config = site.coordinator().config();
        ClusterChecks checks = new ClusterChecks(
                Optional.empty(),
                List.of(),
                false,
                PlanDefaults.NONE,
                approval,
                review ? ReviewRule.REQUIRED : ReviewRule.OPTIONAL,
                Optional.empty(),
                false);
        config.use(new ClusterConfig.Settings(
                config.settings().inventory(),
                config.recipes(),
                new ExternalMonitoring(Unmonitored.monitoring().checks(), Map.of("chat", checks))));
    }

    private static Observation facts(String storage) {
        return Observation.newBuilder()
                .setSurveyKnown(true)
                .putFacts("storage", storage)
                .build();
    }

    private RolloutState control(Control control) {
        return site.coordinator()
                .rollouts()
                .control(site.id(), id, control, "ada")
                .join();
    }

    private RolloutState rollout() {
        return site.coordinator().state().rollout(id).orElseThrow();
    }

    private Explanation why() {
        return site.api()
                .status()
                .explain(
                        RehearsalSite.ADA,
                        ExplainRequest.newBuilder().setSubject(id).build())
                .join();
    }

    /** A gate waits 10 s for a disconnected agent after a change of leader, which is also the default patience. */
    private void reaches(Predicate<RolloutState> state) {
        await().atMost(Duration.ofSeconds(40))
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(state.test(rollout()))
                        .as("%s %s", rollout().status(), rollout().nodes())
                        .isTrue());
    }

    private void succeeds() {
        reaches(r -> r.status() instanceof RolloutStatus.Succeeded);
    }

    private void assertBlocked(String code, String... words) {
        reaches(r -> r.status() instanceof RolloutStatus.WaitingForCalendar w
                && w.code().equals(code));
        assertThat(why().getWaitingFor()).contains(words);
        assertUntouched();
    }

    private void assertUntouched() {
        site.settle();
        assertThat(rollout().untouched()).isTrue();
        assertThat(site.agents.ran()).allMatch(step -> step.contains(".stage."));
    }
}
