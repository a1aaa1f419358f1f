package dev.rota.coordinator.service.audit;

import static dev.rota.coordinator.grpc.operator.ShopCalls.refusal;
import static dev.rota.coordinator.service.audit.AuditedShop.ADA;
import static dev.rota.coordinator.service.audit.AuditedShop.BOB;
import static dev.rota.coordinator.service.audit.AuditedShop.VIC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.rota.coordinator.codec.RecordedHistory;
import dev.rota.coordinator.codec.SnapshotCodec;
import dev.rota.coordinator.codec.domain.TimeCodec;
import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.domain.audit.AuditEvent.Outcome;
import dev.rota.coordinator.ledger.CoordinatorState;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.port.Journal;
import dev.rota.coordinator.port.JournalFullException;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.runtime.MemoryJournal;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.loop.Refusal;
import dev.rota.coordinator.security.Identity;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.enrollment.v1.EnrollRequest;
import dev.rota.wire.enrollment.v1.JoiningNode;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.AuditEventList;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.HoldAllRequest;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import dev.rota.wire.operator.v1.OperatorGrpc;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import dev.rota.wire.operator.v1.RunScriptRequest;
import dev.rota.wire.operator.v1.Script;
import dev.rota.wire.operator.v1.ScriptStep;
import dev.rota.wire.operator.v1.StepDownRequest;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditTrailTest {
    private static final HoldAllRequest HOLD = HoldAllRequest.newBuilder()
            .setRequestId("hold")
            .setReason("disk failure")
            .build();

    private AuditedShop site;
    private MemoryJournal journal;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        site = new AuditedShop(directory, recipe -> recipe, ClusterChecks.none());
        journal = site.shop.journal();
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void changesAndDenialsAreListedWithTheirPlanButReadsAndPreviewsAreNot() {
        Plan unused = site.as(VIC).createPlan(site.upgrade().setDryRun(true).build());
        Plan plan = site.as(ADA).createPlan(site.upgrade().build());
        assertThat(refusal(() -> site.apply(VIC, plan.getId().substring(0, 8)))).startsWith("PERMISSION_DENIED");
        Rollout rollout = site.reached(site.apply(BOB, plan.getId()), "succeeded");
        assertThat(refusal(() -> site.as(ADA)
                        .controlRollout(ControlRolloutRequest.newBuilder()
                                .setRequestId("abort")
                                .setRollout("chat")
                                .setControl(RolloutControl.ROLLOUT_CONTROL_ABORT)
                                .build())))
                .startsWith("ENDED");

        assertThat(site.events())
                .allSatisfy(e -> assertThat(e.getPlanId()).isEqualTo(plan.getId()))
                .allSatisfy(e -> assertThat(e.getClustersList()).containsExactly("chat"))
                .extracting(AuditEvent::getActor, AuditEvent::getAction, AuditEvent::getOutcome, AuditEvent::getSubject)
                .containsExactlyInAnyOrder(
                        tuple("ada", "create-plan", "done", ""),
                        tuple("vic", "apply-plan", "denied", ""),
                        tuple("bob", "apply-plan", "done", rollout.getId()),
                        tuple("ada", "abort-rollout", "refused", rollout.getId()));
    }

    @Test
    void filtersAndPagesSelectEvents() {
        Plan plan = site.as(ADA).createPlan(site.upgrade().build());
        Instant later = Shop.NOON.plusSeconds(60);
        site.shop.at(later);
        var unused = site.as(BOB).holdAll(HOLD);
        assertThat(refusal(() -> site.as(VIC).holdAll(HOLD))).startsWith("PERMISSION_DENIED");

        assertThat(actors(q -> q.setActor("bob"))).containsExactly("bob");
        assertThat(actors(q -> q.setCluster("chat"))).containsExactly("ada");
        assertThat(actors(q -> q.setAction("hold"))).containsExactly("bob", "vic");
        assertThat(actors(q -> q.setAction("old"))).isEmpty();
        assertThat(actors(q -> q.setDenied(true))).containsExactly("vic");
        assertThat(actors(q -> q.setPlanId(plan.getId().substring(0, 6)))).containsExactly("ada");
        assertThat(actors(q -> q.setSince(TimeCodec.timestamp(later)))).containsExactly("bob", "vic");
        assertThat(actors(q -> q.setUntil(TimeCodec.timestamp(later)))).containsExactly("ada");
        AuditEventList page = site.list(ListAuditEventsRequest.newBuilder().setLimit(2));
        assertThat(page.getMore()).isTrue();
        assertThat(actors(q -> q.setBefore(page.getEvents(0).getSequence()))).containsExactly("ada");
        assertThat(refusal(() -> actors(q -> q.setLimit(501)))).startsWith("USAGE");
    }

    private List<String> actors(UnaryOperator<ListAuditEventsRequest.Builder> filter) {
        return site.list(filter.apply(ListAuditEventsRequest.newBuilder())).getEventsList().stream()
                .map(AuditEvent::getActor)
                .toList();
    }

    @Test
    void aChangeHasItsTraceWhenTheLeaderDiesBeforeItsOutcomeIsCommitted() {
        journal.slow();
        Future<?> reply = OperatorGrpc.newFutureStub(site.channel(ADA)).holdAll(HOLD);
        await().until(() -> journal.undecided() == 2);

        journal.commitOldest();
        assertThat(site.shop.coordinator().state().calendar().globalPause()).isEmpty();
        journal.commitOldest();
        await().until(reply::isDone);

        CoordinatorState survived = SnapshotCodec.decode(
                RecordedHistory.snapshot(site.shop.coordinator().state()));
        assertThat(survived.calendar().globalPause()).isPresent();
        assertThat(survived.registry())
                .isEqualTo(site.shop.coordinator().state().registry());
        assertThat(survived.registry().audit().events().values())
                .extracting(e -> e.origin().actor(), e -> e.request().summary(), e -> e.outcome())
                .containsExactly(tuple("ada", "reason=\"disk failure\"", Outcome.UNKNOWN));
    }

    @Test
    void anAnonymousChangeOfTheRegistryFollowsItsTraceAndKeepsIt() throws Refusal {
        AuditedCall call = site.trail.call(Optional.empty(), "192.0.2.7", "rota.future.v1.Future", "Enroll");
        call.request(EnrollRequest.newBuilder()
                .setToken("hunter2")
                .setPublicKey(ByteString.copyFromUtf8("hunter3"))
                .setNode(JoiningNode.newBuilder().setName("n4\n\u001b[2J").setRecipe("rota_" + "ab".repeat(16)))
                .build());
        Coordinator c = site.shop.coordinator();
        Revocation change = new Revocation(new Principal(Principal.Kind.AGENT, "n9"), "ada", "", Shop.NOON);
        c.proposer()
                .submit(() -> {
                    Registry before = c.stateReader().get().registry();
                    return c.proposer()
                            .propose(new Entry.RegistryChanged(
                                    "", "", before.withAccess(before.access().with(change))));
                })
                .join();

        assertThat(c.state().registry().access().revocations()).hasSize(1);
        assertThat(site.events())
                .extracting(AuditEvent::getRole, AuditEvent::getSource, AuditEvent::getRequest, AuditEvent::getOutcome)
                .containsExactly(tuple(
                        "anonymous",
                        "192.0.2.7",
                        "token=[hidden] public_key=[hidden] node.name=\"n4  [2J\" node.recipe=[hidden]",
                        "unknown"));
    }

    @Test
    void aRetryIsOneEventAndAnotherRequestUnderItsIdIsNot() {
        var unused = site.as(ADA).holdAll(HOLD);
        var unusedRetry = site.as(ADA).holdAll(HOLD);
        assertThat(site.events()).hasSize(1);

        var unusedOther = site.as(BOB).holdAll(HOLD);
        assertThat(site.events()).extracting(AuditEvent::getActor).containsExactly("ada", "bob");
    }

    @Test
    void aFloodIsCountedInAFewRecords() throws Refusal {
        var unused = site.as(ADA).holdAll(HOLD);
        assertThat(site.events()).hasSize(1);
        long records = journal.committedIndex();

        for (int i = 0; i < 20_000; i++) {
            AuditedCall call = site.trail.call(Optional.empty(), "2001:db8::" + i % 5_000, "Any", "Enroll");
            call.request(EnrollRequest.newBuilder()
                    .setNode(JoiningNode.newBuilder().setName("n" + i))
                    .build());
            call.failed(Outcome.DENIED, "UNAUTHENTICATED", "the token is unknown");
        }
        site.recorder.flush().join();

        var kept = site.shop.coordinator().state().registry().audit().events().values();
        assertThat(kept).hasSizeLessThan(1_300).anyMatch(e -> e.outcome() == Outcome.DONE);
        assertThat(kept.stream().mapToLong(e -> e.count()).sum()).isEqualTo(20_001);
        assertThat(journal.committedIndex() - records).isLessThanOrEqualTo(6);
    }

    @Test
    void aHugeRequestMakesASmallEvent() {
        Script.Builder script = Script.newBuilder();
        for (int i = 0; i < 100; i++) {
            script.addStepsBuilder().getOperationBuilder().setCluster(i + "\uD83D\uDE00".repeat(1_000));
        }
        RunScriptRequest request =
                RunScriptRequest.newBuilder().setScript(script).build();

        assertThat(refusal(() -> site.as(VIC).runScript(request))).startsWith("PERMISSION_DENIED");

        assertThat(site.events()).singleElement().matches(event -> event.getSerializedSize() < 2_000);
    }

    @Test
    void theBrakeWorksWhileTheAuditLogIsFullOfOpenRequests() throws Refusal {
        for (int i = 0; i < 1_000; i++) {
            site.trail.call(Optional.empty(), "192.0.2.7", "Any", "Enroll").request(EnrollRequest.getDefaultInstance());
        }
        assertThatThrownBy(() -> site.trail
                        .call(Optional.empty(), "192.0.2.7", "Any", "Enroll")
                        .request(EnrollRequest.getDefaultInstance()))
                .hasMessageContaining("too many requests");

        assertThat(site.as(ADA).holdAll(HOLD).hasStandstill()).isTrue();
    }

    @Test
    void aLeaderWithAFullDiskStillStepsDownAndRecordsItLater() {
        journal.members(List.of(
                new Journal.Member("c1", Journal.Role.LEADER, true, OptionalLong.empty()),
                new Journal.Member("c2", Journal.Role.FOLLOWER, true, OptionalLong.empty())));
        journal.slow();
        Future<?> reply = OperatorGrpc.newFutureStub(site.channel(new Identity.Operator("root", Role.ADMIN)))
                .stepDown(StepDownRequest.newBuilder()
                        .setRequestId("down")
                        .setTerm(journal.term())
                        .build());
        await().until(() -> journal.undecided() == 1);
        assertThat(journal.changes()).isEmpty();

        journal.dropOldest(new JournalFullException("the disk is full"));

        await().until(reply::isDone);
        assertThat(journal.changes()).containsExactly("step down");
        await().until(() -> journal.undecided() == 1);
        journal.commitOldest();
        assertThat(site.events())
                .extracting(AuditEvent::getAction, AuditEvent::getOutcome)
                .containsExactly(tuple("step-down", "done"));
    }

    @Test
    void aRedirectIsNoEvent() {
        journal.lose("c2");
        assertThat(refusal(() -> site.as(ADA).holdAll(HOLD))).startsWith("NOT_LEADER");
        journal.lead();

        assertThat(site.events()).isEmpty();
    }

    @Test
    void theRolloutOfAScriptIsAttributedToTheOperatorWhoRanIt() {
        Script script = Script.newBuilder()
                .setName("sunday")
                .addSteps(ScriptStep.newBuilder().setOperation(site.upgrade().clearRequestId()))
                .build();
        String run = site.as(BOB)
                .runScript(RunScriptRequest.newBuilder()
                        .setRequestId("run")
                        .setScript(script)
                        .build())
                .getRun()
                .getId();

        await().untilAsserted(() -> assertThat(site.events())
                .extracting(AuditEvent::getActor, AuditEvent::getAction, AuditEvent::getSource, AuditEvent::getOutcome)
                .containsExactly(
                        tuple("bob", "run-script", "local", "done"),
                        tuple("bob", "apply-plan", "run " + run + " step 1", "done")));
        assertThat(site.events().get(1).getPlanId()).isEqualTo(site.get("chat").getPlanId());
    }
}
