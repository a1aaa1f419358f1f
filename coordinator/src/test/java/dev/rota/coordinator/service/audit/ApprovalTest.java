package dev.rota.coordinator.service.audit;

import static dev.rota.coordinator.grpc.operator.ShopCalls.refusal;
import static dev.rota.coordinator.service.audit.AuditedShop.ADA;
import static dev.rota.coordinator.service.audit.AuditedShop.BOB;
import static dev.rota.coordinator.service.audit.AuditedShop.VIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.domain.review.ReviewRule;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.plan.defaults.PlanDefaults;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.approval.ApprovalCommands;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.operator.v1.AddWindowRequest;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Approver;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.FinalizeRolloutRequest;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import dev.rota.wire.operator.v1.ModuleChoice;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlanApproval;
import dev.rota.wire.operator.v1.RepairRequest;
import dev.rota.wire.operator.v1.RepairResult;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.Script;
import dev.rota.wire.operator.v1.ScriptAnswer;
import dev.rota.wire.operator.v1.ScriptStep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ApprovalTest {
    private static final Identity CAT = new Identity.Operator("cat", Role.ADMIN);

    private AuditedShop site;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        site = new AuditedShop(
                directory,
                recipe -> recipe.replace("\n  stage:", "\n  finalize: {do: [{run: [\"/bin/finalize\"]}]}\n  stage:"),
                new ClusterChecks(
                        Optional.empty(),
                        List.of(),
                        false,
                        PlanDefaults.NONE,
                        true,
                        ReviewRule.OPTIONAL,
                        Optional.empty(),
                        false));
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void aPlanIsAppliedOnlyAfterAnotherOperatorHasApprovedIt() {
        Plan plan = plan(ADA, site.upgrade());
        String id = plan.getId().substring(0, 12);
        assertThat(plan.getApproval())
                .isEqualTo(PlanApproval.newBuilder().setRequired(true).build());
        assertThat(refusal(() -> site.apply(CAT, id)))
                .isEqualTo("APPROVAL_REQUIRED: cluster chat requires approval; an operator other than ada must run"
                        + " 'rota plan approve " + id + "'; then run 'rota apply " + id + " --wait'");
        assertThat(site.as(VIC)
                        .explain(ExplainRequest.newBuilder().setSubject(id).build())
                        .getAnswersList())
                .extracting(Answer::getCommand)
                .containsExactly("rota plan approve " + id);

        assertThat(site.approve(BOB, id).getApproval().getApproved()).isTrue();
        assertThat(site.approve(BOB, id).getApproval().getApproversList())
                .extracting(Approver::getName)
                .containsExactly("bob");

        site.reached(site.apply(ADA, id), "succeeded");
        assertThat(refusal(() -> site.approve(CAT, id))).startsWith("PLAN_APPLIED");
    }

    @Test
    void aRejectionOverridesApprovalsAndIsFinal() {
        String id = plan(ADA, site.upgrade()).getId().substring(0, 12);
        site.approve(BOB, id);
        assertThat(refusal(() -> site.reject(VIC, id, "no"))).startsWith("PERMISSION_DENIED");
        assertThat(refusal(() -> site.reject(CAT, id, " "))).contains("needs a reason");

        site.reject(CAT, id, "not before the audit");

        assertThat(site.reject(BOB, id, "again").getApproval())
                .extracting(PlanApproval::getApproved, PlanApproval::getRejectedBy, PlanApproval::getRejectionReason)
                .containsExactly(false, "cat", "not before the audit");
        String rejected = "PLAN_REJECTED: plan " + id + " was rejected by cat: not before the audit";
        assertThat(refusal(() -> site.apply(ADA, id))).isEqualTo(rejected);
        assertThat(refusal(() -> site.approve(CAT, id))).isEqualTo(rejected);
        assertThat(site.list(ListAuditEventsRequest.newBuilder()).getEventsList())
                .extracting(AuditEvent::getAction, AuditEvent::getActor, AuditEvent::getOutcome)
                .contains(tuple("reject-plan", "cat", "done"));
    }

    @Test
    void anAppliedPlanCannotBeRejected() {
        String id = plan(ADA, site.upgrade()).getId();
        site.approve(BOB, id);
        site.reached(site.apply(ADA, id), "succeeded");

        assertThat(refusal(() -> site.reject(BOB, id, "too late"))).startsWith("PLAN_APPLIED");
    }

    @Test
    void nobodyApprovesTheirOwnPlanUnderAnyRoleAndAViewerApprovesNone() {
        String id = plan(ADA, site.upgrade()).getId();

        assertThat(refusal(() -> site.approve(ADA, id))).startsWith("OWN_PLAN: ada created plan");
        assertThat(refusal(() -> site.approve(new Identity.Operator("Ada", Role.ADMIN), id)))
                .startsWith("OWN_PLAN");
        assertThat(refusal(() -> site.approve(VIC, id))).startsWith("PERMISSION_DENIED");

        assertThat(refusal(() -> site.apply(ADA, id))).startsWith("APPROVAL_REQUIRED");
        assertThat(site.list(ListAuditEventsRequest.newBuilder().setDenied(true))
                        .getEventsList())
                .extracting(AuditEvent::getAction, AuditEvent::getPlanId)
                .hasSize(3)
                .containsOnly(tuple("approve-plan", id));
    }

    @Test
    void anApprovalDoesNotCoverAnIdenticalPlanOfTheApprover() {
        Plan adas = plan(ADA, site.upgrade());
        Plan bobs = plan(BOB, site.upgrade());
        site.approve(BOB, adas.getId());

        assertThat(refusal(() -> site.approve(BOB, bobs.getId()))).startsWith("OWN_PLAN");
        assertThat(refusal(() -> site.apply(BOB, bobs.getId()))).startsWith("APPROVAL_REQUIRED");
        site.reached(site.apply(BOB, adas.getId()), "succeeded");
    }

    @Test
    void anApprovalLapsesWithItsOperator() {
        String id = plan(ADA, site.upgrade()).getId();
        site.approve(BOB, id);
        revoke("bob");

        assertThat(refusal(() -> site.apply(ADA, id))).contains("approver bob has since been revoked");

        assertThat(site.approve(CAT, id).getApproval().getApproversList())
                .extracting(Approver::getName, Approver::getRevoked)
                .containsExactly(tuple("bob", true), tuple("cat", false));
        site.reached(site.apply(ADA, id), "succeeded");
    }

    @Test
    void aRolloutThatWaitsForItsWindowNeedsANewApprovalAfterARevocation() {
        var unused = site.as(ADA)
                .addWindow(AddWindowRequest.newBuilder()
                        .setRequestId(site.id())
                        .setWindow(ShopCalls.hourly("hourly", Duration.ofMinutes(59)))
                        .build());
        String id = plan(ADA, site.upgrade().setInWindow("hourly")).getId();
        site.approve(BOB, id);
        Rollout rollout = site.apply(ADA, id);
        await().until(() -> site.get(rollout.getId()).hasBarred());
        revoke("bob");

        site.shop.at(Shop.NOON.plusSeconds(3_660));
        site.shop.agentsAt(site.shop.now());

        await().until(() -> site.get(rollout.getId()).getBarred().getSentence().contains("bob has since been revoked"));
        assertThat(site.shop.ran("n1.stop.1")).isFalse();
        site.approve(CAT, id);
        site.reached(rollout, "succeeded");
        assertThat(site.shop.ran("n1.stop.1")).isTrue();
    }

    @Test
    void restartsReloadsAndRollbacksNeedApprovalToo() {
        Rollout upgrade = approvedUpgrade();
        site.shop.moduleChanged();
        for (CreatePlanRequest.Builder request : List.of(
                site.upgrade().clearTo().setRestart(true),
                site.upgrade().clearTo().setReload(ModuleChoice.newBuilder().addNames("carts")),
                site.upgrade().clearTo().setRollbackOf(upgrade.getId()))) {
            String id = plan(ADA, request).getId();

            assertThat(refusal(() -> site.apply(ADA, id))).startsWith("APPROVAL_REQUIRED");
        }
    }

    @Test
    void finalizingLeavesAPlanToApproveWhichIsAppliedOnce() {
        Rollout upgrade = approvedUpgrade();
        String first = planToFinalize(upgrade);
        site.shop.at(Shop.NOON.plusSeconds(1));
        String second = planToFinalize(upgrade);
        assertThat(site.get(upgrade.getId()).getFinalization()).isEqualTo("pending");
        site.approve(BOB, first);
        site.approve(BOB, second);

        site.reached(site.apply(ADA, first), "succeeded");

        assertThat(site.get(upgrade.getId()).getFinalization()).isEqualTo("done");
        assertThat(refusal(() -> site.apply(ADA, second))).contains("no longer awaits finalization");
    }

    private String planToFinalize(Rollout upgrade) {
        String refusal = refusal(() -> site.as(ADA)
                .finalizeRollout(FinalizeRolloutRequest.newBuilder()
                        .setRequestId(site.id())
                        .setRollout(upgrade.getId())
                        .build()));
        assertThat(refusal).startsWith("APPROVAL_REQUIRED");
        return refusal.replaceAll(".*rota plan approve (\\w+).*", "$1");
    }

    @Test
    void aScriptCannotChangeTheCluster() {
        Script script = Script.newBuilder()
                .setName("sunday")
                .addSteps(ScriptStep.newBuilder().setOperation(site.upgrade().clearRequestId()))
                .build();

        ScriptAnswer answer = site.as(ADA)
                .runScript(RunScriptRequest.newBuilder()
                        .setRequestId(site.id())
                        .setScript(script)
                        .build());

        assertThat(answer.hasRun()).isFalse();
        assertThat(answer.getProblems(0).getSentence()).contains("'rota plan chat --to VERSION'");
        assertThat(site.events())
                .extracting(AuditEvent::getOutcome, AuditEvent::getCode)
                .containsExactly(tuple("refused", "APPROVAL_REQUIRED"));
    }

    @Test
    void oneOperatorCanAbortAndRepair() {
        site.shop.stepsEnd("install", StepOutcome.STEP_OUTCOME_FAILED);
        String id = plan(ADA, site.upgrade()).getId();
        site.approve(BOB, id);
        Rollout held = site.reached(site.apply(ADA, id), "held");
        site.shop.stepsEnd("start", StepOutcome.STEP_OUTCOME_FAILED);
        site.reached(
                site.as(ADA)
                        .controlRollout(ControlRolloutRequest.newBuilder()
                                .setRequestId(site.id())
                                .setRollout(held.getId())
                                .setControl(RolloutControl.ROLLOUT_CONTROL_ABORT)
                                .build()),
                "aborted");

        RepairResult repair = site.as(ADA)
                .repair(RepairRequest.newBuilder()
                        .setRequestId(site.id())
                        .setCluster("chat")
                        .build());

        assertThat(repair.getRollout().getOperation()).isEqualTo("repair");
    }

    @Test
    void adoptingARecipeTakesTwoAdminsWhoAskForTheSameOne() {
        String rollout = approvedUpgrade().getId();
        Coordinator c = site.shop.coordinator();
        ApprovalCommands approvals = new ApprovalCommands(c.stateReader(), c.config(), c.proposer(), c.clock());
        BiFunction<String, String, Optional<String>> adopt = (by, digest) -> c.proposer()
                .submit(() -> approvals.seconded(c.stateReader().rollout(rollout), digest, by))
                .join();

        assertThatThrownBy(() -> adopt.apply("cat", "d1"))
                .hasMessageContaining("an admin other than cat must also run");
        assertThatThrownBy(() -> adopt.apply("cat", "d1")).hasMessageContaining("an admin other than cat");
        assertThatThrownBy(() -> adopt.apply("dan", "d2")).hasMessageContaining("an admin other than dan");
        assertThat(adopt.apply("dan", "d1")).contains("cat");
    }

    private Rollout approvedUpgrade() {
        String id = plan(ADA, site.upgrade().setDeferFinalize(true)).getId();
        site.approve(BOB, id);
        return site.reached(site.apply(ADA, id), "succeeded");
    }

    private Plan plan(Identity author, CreatePlanRequest.Builder request) {
        return site.as(author).createPlan(request.build());
    }

    private void revoke(String operator) {
        Coordinator c = site.shop.coordinator();
        Revocation revocation =
                new Revocation(new Principal(Principal.Kind.OPERATOR, operator), "cat", "left", site.shop.now());
        c.proposer()
                .submit(() -> {
                    Registry before = c.stateReader().get().registry();
                    return c.proposer()
                            .propose(new Entry.RegistryChanged(
                                    "", "", before.withAccess(before.access().with(revocation))));
                })
                .join();
    }
}
