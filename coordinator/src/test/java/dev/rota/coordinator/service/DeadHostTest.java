package dev.rota.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rota.coordinator.domain.access.Principal;
import dev.rota.coordinator.domain.access.Revocation;
import dev.rota.coordinator.grpc.operator.ShopCalls;
import dev.rota.coordinator.ledger.Entry;
import dev.rota.coordinator.ledger.Registry;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.loop.Proposer;
import dev.rota.coordinator.security.Role;
import dev.rota.wire.agent.v1.StepOutcome;
import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.ApplyPlanRequest;
import dev.rota.wire.operator.v1.ControlRolloutRequest;
import dev.rota.wire.operator.v1.ExplainRequest;
import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator sees and can do while the result of a step does not come. */
class DeadHostTest {
    private final ShopCalls calls;
    private final Shop shop;

    DeadHostTest(@TempDir Path directory) throws Exception {
        calls = new ShopCalls(directory);
        shop = calls.shop();
    }

    @BeforeEach
    void n1DiesWhileItInstalls() {
        shop.stepsEnd("install", StepOutcome.STEP_OUTCOME_UNSPECIFIED);
        Plan plan = calls.stub().createPlan(calls.upgrade("").build());
        calls.stub()
                .applyPlan(ApplyPlanRequest.newBuilder()
                        .setRequestId(calls.id())
                        .setPlanId(plan.getId())
                        .build());
        await().until(() -> shop.ran("n1.install.1"));
        shop.disconnect("n1");
    }

    @AfterEach
    void close() {
        calls.close();
    }

    private Explanation why() {
        return calls.stub()
                .explain(ExplainRequest.newBuilder().setSubject("chat-1").build());
    }

    private Rollout forceAbort(String reason) {
        return calls.stub()
                .controlRollout(ControlRolloutRequest.newBuilder()
                        .setRequestId(calls.id())
                        .setRollout("chat")
                        .setControl(RolloutControl.ROLLOUT_CONTROL_FORCE_ABORT)
                        .setReason(reason)
                        .build());
    }

    @Test
    void anAdminWithAReasonEndsTheRolloutAtOnce() {
        assertThat(why().getAnswersList()).extracting(Answer::getName).contains("force-abort");
        assertThat(ShopCalls.refusal(() -> forceAbort("it burned"))).contains("admin");
        calls.role(Role.ADMIN);
        assertThat(ShopCalls.refusal(() -> forceAbort(" "))).contains("needs a reason");

        Rollout ended = forceAbort("it burned");

        assertThat(ended.getState()).isEqualTo("aborted");
        assertThat(ended.getNodes(0).getStepsList()).last().satisfies(step -> {
            assertThat(step.getOutcome()).isEqualTo("unknown");
            assertThat(step.getMessage()).contains("ada", "it burned");
        });
        assertThat(why().getWaitingFor()).contains("install of n1 was in progress");
        assertThat(shop.coordinator().state().clusterFacts().leftOver("chat")).isNotEmpty();
    }

    @Test
    void revokingTheAgentHoldsTheRolloutBeforeTheDeadline() {
        Proposer proposer = shop.coordinator().proposer();
        Revocation revocation = new Revocation(new Principal(Principal.Kind.AGENT, "n1"), "ada", "dead", shop.now());
        proposer.submit(() -> {
                    Registry registry = proposer.visibleState().registry();
                    return proposer.propose(new Entry.RegistryChanged(
                            "", "", registry.withAccess(registry.access().with(revocation))));
                })
                .join();
        shop.lookForSilentAgents();

        assertThat(why().getState()).isEqualTo("held");
        assertThat(why().getWaitingFor()).contains("cannot report the install step of n1: ada revoked");
    }

    @Test
    void aFullJournalIsNamedInsteadOfTheAgent() {
        shop.journal().full(Optional.of("only 5 bytes are free"));
        assertThat(why().getCode()).isEqualTo("JOURNAL");
        assertThat(why().getWaitingFor()).contains("only 5 bytes are free").doesNotContain("agent");
        assertThat(why().getAnswersList()).isEmpty();
    }
}
