package dev.rota.cli.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.JsonFormat;
import dev.rota.cli.Golden;
import dev.rota.cli.Samples;
import dev.rota.cli.client.InProcess;
import dev.rota.cli.command.Harness;
import dev.rota.cli.command.Rota;
import dev.rota.cli.command.base.Session;
import dev.rota.cli.exit.ExitCode;
import dev.rota.wire.operator.v1.ApprovePlanRequest;
import dev.rota.wire.operator.v1.AuditEvent;
import dev.rota.wire.operator.v1.AuditEventList;
import dev.rota.wire.operator.v1.AuditGrpc;
import dev.rota.wire.operator.v1.Hop;
import dev.rota.wire.operator.v1.ListAuditEventsRequest;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.PlanApprovalsGrpc;
import dev.rota.wire.operator.v1.RejectPlanRequest;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.StringWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class AuditCommandTest {
    private static final String PLAN = "3f9a2c41d07e" + "0".repeat(52);

    private final List<ListAuditEventsRequest> asked = new ArrayList<>();
    private final Harness rota = new Harness();
    private final InProcess coordinators =
            new InProcess().serve("audit:1", new Log()).serve("approval:1", new Approvals());

    @AfterEach
    void close() {
        coordinators.close();
        rota.close();
    }

    /** 1,200 events. */
    private final class Log extends AuditGrpc.AuditImplBase {
        @Override
        public void listAuditEvents(ListAuditEventsRequest q, StreamObserver<AuditEventList> to) {
            asked.add(q);
            long end = q.getBefore() == 0 ? 1_201 : q.getBefore();
            long start = Math.max(1, end - q.getLimit());
            AuditEventList.Builder list =
                    AuditEventList.newBuilder().setMore(start > 1).setRetention("the newest 20,000 changes");
            for (long n = start; n < end; n++) {
                AuditEvent.Builder event = list.addEventsBuilder()
                        .setSequence(n)
                        .setAt(Timestamp.newBuilder().setSeconds(Samples.NOON.getEpochSecond()))
                        .setSource("192.0.2.7");
                if (n % 2 == 0) {
                    event.setRole("anonymous")
                            .setAction("enroll")
                            .setOutcome("denied")
                            .setCount(3);
                    event.setRequest("token=[hidden]").setDetail("the token has expired");
                } else {
                    event.setActor("ada")
                            .setRole("operator")
                            .setAction("apply-plan")
                            .setOutcome("done");
                    event.setRequest("plan_id=" + PLAN)
                            .setPlanId(PLAN)
                            .addClusters("chat")
                            .setSubject("chat-7");
                }
            }
            to.onNext(list.build());
            to.onCompleted();
        }
    }

    private static final class Approvals extends PlanApprovalsGrpc.PlanApprovalsImplBase {
        @Override
        public void rejectPlan(RejectPlanRequest q, StreamObserver<Plan> to) {
            Plan.Builder plan = Plan.newBuilder()
                    .setId(PLAN)
                    .setCluster("chat")
                    .setCreatedBy("ada")
                    .addHops(Hop.getDefaultInstance());
            plan.getApprovalBuilder().setRequired(true).setRejectedBy("bob").setRejectionReason(q.getReason());
            to.onNext(plan.build());
            to.onCompleted();
        }

        @Override
        public void approvePlan(ApprovePlanRequest q, StreamObserver<Plan> to) {
            Plan.Builder plan = Plan.newBuilder()
                    .setId(PLAN)
                    .setCluster("chat")
                    .setCreatedBy("ada")
                    .addHops(Hop.getDefaultInstance());
            boolean revoked = q.getPlanId().equals("lapsed");
            plan.getApprovalBuilder()
                    .setRequired(true)
                    .setApproved(!revoked)
                    .addApproversBuilder()
                    .setName("bob")
                    .setRevoked(revoked);
            to.onNext(plan.build());
            to.onCompleted();
        }
    }

    @Test
    void eventsAreATableWithTheRetention() {
        Golden.check("audit", run("audit:1", "audit --limit 2").out());
    }

    @Test
    void allPagesFormOneJsonDocumentInOrder() throws IOException {
        AuditEventList.Builder list = AuditEventList.newBuilder();
        JsonFormat.parser().merge(run("audit:1", "audit --all --output json").out(), list);

        assertThat(list.getEventsList())
                .extracting(AuditEvent::getSequence)
                .hasSize(1_200)
                .isSorted();
        assertThat(list.getMore()).isFalse();
        assertThat(asked).extracting(ListAuditEventsRequest::getBefore).containsExactly(0L, 701L, 201L);
    }

    @Test
    void filtersReachTheCoordinator() {
        run(
                "audit:1",
                "audit --since 2h --until 2099-01-01 --actor ada --cluster chat --action plan --plan 3f9a --denied");

        assertThat(asked)
                .containsExactly(ListAuditEventsRequest.newBuilder()
                        .setSince(Timestamp.newBuilder().setSeconds(Samples.NOON.getEpochSecond() + 30 - 7_200))
                        .setUntil(Timestamp.newBuilder()
                                .setSeconds(
                                        Instant.parse("2099-01-02T00:00:00Z").getEpochSecond()))
                        .setActor("ada")
                        .setCluster("chat")
                        .setAction("plan")
                        .setPlanId("3f9a")
                        .setDenied(true)
                        .setLimit(50)
                        .build());
    }

    @Test
    void badFiltersAreUsageErrors() {
        for (String options : List.of("--since yesterday", "--limit 0", "--limit 5 --all", "--since 1h --until 2h")) {
            assertThat(run("audit:1", "audit " + options).exitCode())
                    .as(options)
                    .isEqualTo(ExitCode.USAGE.code());
        }
        assertThat(asked).isEmpty();
    }

    @Test
    void aPlanShowsItsApprovalAndTheNextCommand() {
        assertThat(run("approval:1", "plan approve 3f9a2c").out())
                .contains("approved by bob at", "rota apply 3f9a2c41d07e")
                .doesNotContain("Approve:");
        assertThat(run("approval:1", "plan approve lapsed").out())
                .contains("who has since been revoked", "Approve:  rota plan approve 3f9a2c41d07e", "other than ada");
    }

    @Test
    void aRejectedPlanHasNoNextCommand() {
        assertThat(run("approval:1", "plan reject 3f9a2c --reason untested").out())
                .contains("rejected by bob: untested")
                .doesNotContain("Approve:", "Apply:", "required from");
    }

    private Harness.Result run(String coordinator, String line) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Session base = rota.session(out, err);
        Session session = new Session(
                base.input(),
                base.out(),
                base.err(),
                base.terminal(),
                Map.of("ROTA_COORDINATOR", coordinator),
                base.home(),
                coordinators,
                base.clock(),
                base.pacer(),
                base.requestIds(),
                base.interrupts());
        int exitCode = Rota.run(session, "1.2.3", line.split(" ", -1));
        return new Harness.Result(exitCode, out.toString(), err.toString());
    }
}
