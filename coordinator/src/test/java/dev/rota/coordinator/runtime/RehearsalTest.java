package dev.rota.coordinator.runtime;

import static dev.rota.coordinator.runtime.RehearsalSite.ADA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.notification.Notification;
import dev.rota.coordinator.domain.notification.NotificationKind;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.port.JournalException;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import dev.rota.coordinator.runtime.loop.Futures;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.agent.v1.RehearsalOutcome;
import dev.rota.wire.agent.v1.RehearsalProgress;
import dev.rota.wire.agent.v1.RehearsalResult;
import dev.rota.wire.agent.v1.Rehearse;
import dev.rota.wire.agent.v1.RehearsedHop;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.CancelRehearsalRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.GetPlanRequest;
import dev.rota.wire.operator.v1.GetRehearsalRequest;
import dev.rota.wire.operator.v1.OverrideRehearsalRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rehearsal;
import dev.rota.wire.operator.v1.RejectPlanRequest;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.StartRehearsalRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RehearsalTest {
    private static final Identity CAT = new Identity.Operator("cat", Role.ADMIN);

    private RehearsalSite site;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        site = new RehearsalSite(directory, RehearsalSite.SECTION);
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void aRehearsalRunsOnOneNodeAndBlocksApplyUntilItPasses() {
        Plan plan = plan();
        assertThat(plan.hasRehearsal()).isFalse();

        Rehearsal started = start(plan, "");

        Rehearse request = site.request(0);
        assertThat(site.sent).extracting(Map.Entry::getKey).containsExactly("n1");
        assertThat(request.getResend()).isFalse();
        assertThat(request.getRecipeDigest()).isEqualTo(plan.getRecipeDigest());
        assertThat(request.getHops(0).getArtifact().getSha256()).isEqualTo(plan.getArtifactSha256());
        assertThat(request.getHops(0).getValuesMap())
                .containsEntry("release.previous", "1.0")
                .containsEntry("release.version", "2.0")
                .containsEntry("backup.shared", "yes");
        assertThat(refusal(() -> apply(plan))).startsWith("REHEARSAL_RUNNING");
        assertThat(start(plan(), "").getId()).isEqualTo(started.getId());
        assertThat(refusal(() -> start(plan, "n2"))).startsWith("REHEARSAL_RUNNING");

        site.coordinator()
                .agentEvents()
                .rehearsalProgress(
                        "n1",
                        RehearsalProgress.newBuilder()
                                .setId(started.getId())
                                .setStage("restore")
                                .setAction("load")
                                .build());
        site.settle();
        assertThat(get("chat").getProgress()).isEqualTo("restore: load");

        report(started, passed());

        assertThat(shown(plan).getRehearsal().getReport().getLeftOutList()).containsExactly("uploaded files");
        assertThat(site.agents.ran()).isEmpty();
        reaches(apply(plan), RolloutStatus.Succeeded.class);
    }

    @Test
    void aHazardMakesTheSoftPlanStaleAndTheNextPlanAFullStop() {
        Plan soft = plan();

        report(start(soft, ""), hazard());

        assertThat(refusal(() -> apply(soft))).startsWith("STALE_PLAN").contains("archive_msg (mnesia) changed");
        assertThat(shown(soft).getRehearsal().getObstacleCode()).isEqualTo("STALE_PLAN");
        assertThat(refusal(() -> site.plan(q -> q.setMode("soft")))).startsWith("SOFT_FORBIDDEN");
        Plan stop = plan();
        assertThat(stop.getReasonsList())
                .last()
                .satisfies(r -> assertThat(r.getCode()).isEqualTo("SCHEMA_HAZARD"));
        assertThat(stop.getWarningsList()).noneMatch(w -> w.contains("archive_msg"));
        assertThat(site.plan(q -> q.setMode("full-stop")).getWarningsList())
                .anyMatch(w -> w.contains("archive_msg") && w.endsWith("[SCHEMA_HAZARD]"));
        assertThat(apply(stop).plan().id()).isEqualTo(stop.getId());
    }

    @Test
    void aFailureBlocksNewPlansUntilAnAdminOverridesIt() {
        Rehearsal failed = report(start(plan(), ""), failed());
        Plan plan = plan();
        report(start(plan, ""), result(RehearsalOutcome.REHEARSAL_OUTCOME_REFUSED));

        assertThat(refusal(() -> apply(plan))).startsWith("REHEARSAL_FAILED").contains(failed.getId());
        assertThat(refusal(() -> override(ADA, plan.getId(), "known"))).contains("admin is needed");
        assertThat(refusal(() -> override(CAT, plan.getId(), " "))).startsWith("USAGE");
        assertThat(refusal(() -> override(CAT, get("chat").getId(), "known"))).startsWith("NOT_NOW");
        assertThat(override(CAT, plan.getId(), "known").getId()).isEqualTo(failed.getId());

        assertThat(site.notifications)
                .extracting(Notification::kind, Notification::code)
                .containsExactly(
                        tuple(NotificationKind.REHEARSAL, "failed"),
                        tuple(NotificationKind.REHEARSAL, "refused"),
                        tuple(NotificationKind.REHEARSAL, "overridden"));
        assertThat(shown(plan).getRehearsal().getReport().getOverride().getBy()).isEqualTo("cat");
        reaches(apply(plan), RolloutStatus.Succeeded.class);
    }

    @Test
    void onlyAPassOnTheSameNodeLiftsAFailure() {
        Plan plan = plan();
        report(start(plan, "n2"), failed());
        report(start(plan, "n1"), passed());
        assertThat(refusal(() -> apply(plan))).startsWith("REHEARSAL_FAILED").contains("failed on n2");

        assertThat(report(start(plan, ""), passed()).getNode()).isEqualTo("n2");
        reaches(apply(plan), RolloutStatus.Succeeded.class);
    }

    @Test
    void aNodeThatRefusedIsTriedLast() {
        Plan plan = plan();
        Rehearsal refused = report(start(plan, ""), result(RehearsalOutcome.REHEARSAL_OUTCOME_REFUSED));
        assertThat(start(plan, "").getNode()).isNotEqualTo(refused.getNode());
    }

    @Test
    void aScriptWhoseUpgradeFailedItsRehearsalDoesNotStart() {
        report(start(plan(), ""), failed());
        RunScriptRequest.Builder request = RunScriptRequest.newBuilder().setRequestId(site.id());
        request.getScriptBuilder()
                .setName("night")
                .addStepsBuilder()
                .getOperationBuilder()
                .setCluster("chat")
                .setTo("2.0");

        ScriptAnswer answer = site.api().scripts().run(ADA, request.build()).join();

        assertThat(answer.hasRun()).isFalse();
        assertThat(answer.getProblems(0).getCode()).isEqualTo("REHEARSAL_FAILED");
    }

    @Test
    void aRejectedPlanIsNotRehearsed() {
        Plan plan = plan();
        reject(plan.getId());

        assertThat(refusal(() -> start(plan, ""))).startsWith("PLAN_REJECTED");
        assertThat(site.sent).isEmpty();
    }

    private void reject(String plan) {
        site.approvals()
                .reject(
                        ADA,
                        RejectPlanRequest.newBuilder()
                                .setRequestId(site.id())
                                .setPlanId(plan)
                                .setReason("no")
                                .build())
                .join();
    }

    @Test
    void aRehearsalIsResentAfterAReconnectAndAFailover() throws Exception {
        Rehearsal started = start(plan(), "n2");
        site.request(0);

        site.agents.disconnect("n2");
        assertThat(get("chat").getProgress()).isEqualTo("the agent of n2 is not connected");
        site.agents.connectAll(site.coordinator());
        assertThat(site.request(1).getResend()).isTrue();
        site.failOver();

        Rehearse last = await().until(() -> site.request(site.requests().size() - 1), r -> r.getTerm() == 2);
        assertThat(last.getResend()).isTrue();
        assertThat(last.getId()).isEqualTo(started.getId());
        report(started, failed());
        site.failOver();
        assertThat(refusal(() -> apply(plan()))).startsWith("REHEARSAL_FAILED");
    }

    @Test
    void aResultThatCannotBeCommittedIsRequestedAgain() {
        Rehearsal started = start(plan(), "");
        site.request(0);
        site.journal().slow();

        deliver("n1", started, passed());
        await().until(() -> {
            while (site.journal().undecided() > 0) {
                site.journal().dropOldest(new JournalException("the disk is full"));
            }
            return site.requests().size() > 1;
        });

        assertThat(site.request(1).getResend()).isTrue();
    }

    @Test
    void aRepeatedRequestGetsItsRehearsalEvenAfterItsEnd() {
        StartRehearsalRequest request = StartRehearsalRequest.newBuilder()
                .setRequestId("once")
                .setPlanId(plan().getId())
                .build();
        Rehearsal ended = report(site.service().start(ADA, request).join(), passed());

        assertThat(site.service().start(ADA, request).join()).isEqualTo(ended);
    }

    @Test
    void aCancelledRehearsalIgnoresItsLateResultAndItsAgentIsInformedWhenItReturns() {
        Rehearsal started = start(plan(), "");
        site.request(0);
        site.agents.disconnect("n1");

        assertThat(cancel().getMessage()).isEqualTo("cancelled by ada");

        site.agents.connectAll(site.coordinator());
        await().until(() -> site.sent.stream()
                .anyMatch(m -> m.getValue().getCancelRehearsal().getId().equals(started.getId())));
        assertThat(report(started, passed()).getState()).isEqualTo("interrupted");
        assertThat(refusal(this::cancel)).startsWith("NOT_NOW");
    }

    @Test
    void theDeadlineEndsARehearsalWithoutAVerdict() {
        Plan plan = plan();
        Rehearsal started = start(plan, "");
        Instant deadline = TimeCodec.instant(started.getDeadline());
        assertThat(Duration.between(TimeCodec.instant(started.getStartedAt()), deadline))
                .hasMinutes(45);

        site.at(deadline.plusSeconds(1));

        await().until(() -> get("chat").getState().equals("interrupted"));
        assertThat(shown(plan).getRehearsal().getObstacle()).isEmpty();
    }

    @Test
    void onlyTheChosenNodeCanReportAndAPassMustCoverEveryHop() {
        Rehearsal started = start(plan(), "");

        deliver("n2", started, passed());
        site.settle();
        assertThat(get("chat").getState()).isEqualTo("running");

        assertThat(report(started, passed().clearHops()).getState()).isEqualTo("interrupted");
    }

    @Test
    void anOversizedReportIsCutAndKeepsItsHazard() {
        RehearsalResult.Builder result = passed().setOutputTail("x".repeat(100_000));
        for (int i = 0; i <= 1_000; i++) {
            result.getHopsBuilder(0)
                    .addSchemaChangesBuilder()
                    .setChange("y".repeat(1_000))
                    .setBreaksOldNodes(i == 1_000);
        }

        Rehearsal kept = report(start(plan(), ""), result);

        assertThat(kept.getSerializedSize()).isLessThan(120_000);
        assertThat(kept.getHops(0).getSchemaChangesOmitted()).isEqualTo(801);
        assertThat(plan().getMode()).isEqualTo("full-stop");
    }

    @Test
    void anotherOperationInterruptsTheRehearsalAndNoneStartsDuringARollout() {
        Plan upgrade = plan();
        Rehearsal started = start(upgrade, "");
        Plan restart = site.plan(q -> q.clearTo().setRestart(true));
        assertThat(refusal(() -> start(restart, ""))).startsWith("NOT_REHEARSABLE: only upgrades");
        site.agents.answer(step -> StepOutcome.STEP_OUTCOME_UNSPECIFIED);

        apply(restart);

        assertThat(report(started, failed()))
                .extracting(Rehearsal::getState, Rehearsal::getCode)
                .containsExactly("interrupted", "CLUSTER_BUSY");
        assertThat(refusal(() -> start(upgrade, ""))).startsWith("CLUSTER_BUSY");
    }

    @Test
    void theNodeMustAnswerAndRunTheOldVersion() {
        Plan plan = plan();
        site.agents.version("n1", "2.0");
        site.agents.disconnect("n2");

        assertThat(refusal(() -> start(plan, "n1"))).endsWith("runs 1.0: n1 runs 2.0");
        assertThat(refusal(() -> start(plan, "n9"))).startsWith("NO_NODE");
        assertThat(refusal(() -> get("chat"))).startsWith("NO_REHEARSAL");
        assertThat(refusal(() -> get("nonsense"))).startsWith("NO_REHEARSAL");
        assertThat(start(plan, "").getNode()).isEqualTo("n3");
    }

    @Test
    void aRecipeWithoutTheSectionIsRefused(@TempDir Path directory) throws Exception {
        site.close();
        site = new RehearsalSite(directory, "");

        assertThat(refusal(() -> start(plan(), "")))
                .startsWith("NOT_REHEARSABLE")
                .contains("no section 'rehearsal'");
    }

    @Test
    void aRolloutThatWaitsForItsWindowStartsOnlyAfterAPass() {
        Plan plan = inWindow();
        RolloutState rollout = apply(plan);
        reaches(rollout, RolloutStatus.WaitingForCalendar.class);
        report(start(plan, ""), failed());

        site.at(Shop.NOON.plusSeconds(3_660));
        waitsFor(rollout, "failed");
        assertThat(site.api()
                        .status()
                        .explain(
                                ADA,
                                ExplainRequest.newBuilder().setSubject("chat-1").build())
                        .join()
                        .getWaitingFor())
                .endsWith("--reason TEXT'");
        Rehearsal second = start(plan, "");
        waitsFor(rollout, "is running");
        assertThat(site.agents.ran()).doesNotContain("n1.stop.1");

        report(second, passed());
        reaches(rollout, RolloutStatus.Succeeded.class);
    }

    @Test
    void aHazardKeepsAWaitingRolloutOutOfItsOpenWindow() {
        Plan plan = inWindow();
        RolloutState rollout = apply(plan);
        reaches(rollout, RolloutStatus.WaitingForCalendar.class);
        Rehearsal started = start(plan, "");
        site.at(Shop.NOON.plusSeconds(3_660));
        waitsFor(rollout, "is running");

        report(started, hazard());

        waitsFor(rollout, "is stale");
        assertThat(site.agents.ran()).doesNotContain("n1.stop.1");
    }

    @Test
    void aLongMigrationDoesNotFitTheWindowAndOneBeyondTheTimeOutIsAWarning() {
        Plan plan = inWindow();

        report(start(plan, ""), migratedIn(Duration.ofMinutes(40)));

        assertThat(refusal(() -> apply(plan)))
                .startsWith("STALE_PLAN")
                .contains("phase migrate of 2.0 took 40m 00s in the rehearsal, and the plan reserves only 2m 00s");
        assertThat(refusal(() -> site.plan(q -> q.setInWindow("hourly")))).startsWith("NEVER_FITS");
        assertThat(plan().getEstimateMs()).isGreaterThan(Duration.ofHours(2).toMillis());

        report(start(plan, ""), migratedIn(Duration.ofHours(3)));
        assertThat(plan().getWarningsList()).anyMatch(w -> w.contains("exceeds the recipe's time-out of 2h"));
    }

    private Plan inWindow() {
        site.api()
                .calendar()
                .addWindow(
                        ADA,
                        AddWindowRequest.newBuilder()
                                .setRequestId(site.id())
                                .setWindow(ShopCalls.hourly("hourly", Duration.ofMinutes(59)))
                                .build())
                .join();
        return site.plan(q -> q.setInWindow("hourly"));
    }

    private Plan plan() {
        return site.plan(q -> q);
    }

    private Plan shown(Plan plan) {
        return site.api()
                .plans()
                .get(ADA, GetPlanRequest.newBuilder().setPlanId(plan.getId()).build())
                .join();
    }

    private RolloutState apply(Plan plan) {
        return site.coordinator()
                .rollouts()
                .apply(site.id(), plan.getId(), "ada")
                .join();
    }

    private RolloutStatus status(RolloutState rollout) {
        return site.coordinator().state().rollout(rollout.id()).orElseThrow().status();
    }

    private void reaches(RolloutState rollout, Class<? extends RolloutStatus> status) {
        await().until(() -> status(rollout), status::isInstance);
    }

    private void waitsFor(RolloutState rollout, String words) {
        await().until(
                        () -> status(rollout),
                        s -> s instanceof RolloutStatus.WaitingForCalendar w
                                && w.sentence().contains(words));
    }

    private Rehearsal start(Plan plan, String node) {
        return site.service()
                .start(
                        ADA,
                        StartRehearsalRequest.newBuilder()
                                .setRequestId(site.id())
                                .setPlanId(plan.getId())
                                .setNode(node)
                                .build())
                .join();
    }

    private Rehearsal get(String subject) {
        return site.service()
                .get(ADA, GetRehearsalRequest.newBuilder().setSubject(subject).build())
                .join();
    }

    private Rehearsal cancel() {
        return site.service()
                .cancel(
                        ADA,
                        CancelRehearsalRequest.newBuilder()
                                .setRequestId(site.id())
                                .setSubject("chat")
                                .build())
                .join();
    }

    private Rehearsal override(Identity caller, String subject, String reason) {
        return site.service()
                .override(
                        caller,
                        OverrideRehearsalRequest.newBuilder()
                                .setRequestId(site.id())
                                .setSubject(subject)
                                .setReason(reason)
                                .build())
                .join();
    }

    private void deliver(String node, Rehearsal rehearsal, RehearsalResult.Builder result) {
        site.coordinator()
                .agentEvents()
                .rehearsalResult(node, result.setId(rehearsal.getId()).build());
    }

    private Rehearsal report(Rehearsal rehearsal, RehearsalResult.Builder result) {
        deliver(rehearsal.getNode(), rehearsal, result);
        site.settle();
        return get(rehearsal.getId());
    }

    private static RehearsalResult.Builder result(RehearsalOutcome outcome) {
        return RehearsalResult.newBuilder().setOutcome(outcome);
    }

    private static RehearsalResult.Builder failed() {
        return result(RehearsalOutcome.REHEARSAL_OUTCOME_FAILED).setMessage("the backup is damaged");
    }

    private static RehearsalResult.Builder passed() {
        return migratedIn(Duration.ofSeconds(5));
    }

    private static RehearsalResult.Builder migratedIn(Duration time) {
        return result(RehearsalOutcome.REHEARSAL_OUTCOME_PASSED)
                .setRestored(true)
                .addLeftOut("uploaded files")
                .addHops(RehearsedHop.newBuilder()
                        .setMigrated(true)
                        .setMigrateMs(time.toMillis())
                        .setStarted(true)
                        .setVerified(true)
                        .setSchemaCompared(true));
    }

    private static RehearsalResult.Builder hazard() {
        RehearsalResult.Builder result = passed();
        result.getHopsBuilder(0)
                .addSchemaChangesBuilder()
                .setStore("mnesia")
                .setObject("archive_msg")
                .setChange("changed")
                .setBreaksOldNodes(true);
        return result;
    }

    private static String refusal(ThrowingCallable call) {
        Throwable thrown = catchThrowable(call);
        assertThat(thrown).hasCauseInstanceOf(Refusal.class);
        Refusal refusal = (Refusal) Futures.cause(thrown);
        return refusal.code() + ": " + refusal.getMessage();
    }
}
