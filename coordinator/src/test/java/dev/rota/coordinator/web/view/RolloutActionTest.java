package dev.rota.coordinator.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.Explanation;
import dev.rota.wire.operator.v1.Remedy;
import dev.rota.wire.operator.v1.Rollout;
import dev.rota.wire.operator.v1.RolloutControl;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutActionTest {
    @Test
    void everyControlHasAButtonAndOnlyHarmlessOnesActAtOnce() {
        Explanation.Builder why = Explanation.newBuilder();
        for (RolloutControl control : RolloutControl.values()) {
            if (control != RolloutControl.UNRECOGNIZED && control.getNumber() > 0) {
                why.addAnswersBuilder()
                        .setName(RolloutAction.valueOf(control.name().replace("ROLLOUT_CONTROL_", ""))
                                .label());
            }
        }

        List<Action> offered =
                RolloutAction.offered(Rollout.newBuilder().setId("chat-1").build(), why.build(), true);

        assertThat(offered).allMatch(action -> action.href().startsWith("/rollouts/chat-1/"));
        assertThat(offered)
                .filteredOn(action -> action.kind() == Action.Kind.DIRECT)
                .extracting(Action::label)
                .containsExactly("Pause", "Resume", "Retry");
    }

    @Test
    void anOperatorGetsOnlyTheCommandOfAnAdminsAnswer() {
        Explanation.Builder why = Explanation.newBuilder();
        why.addAnswersBuilder().setName("force-abort");
        why.addAnswersBuilder().setName("abort");
        Rollout.Builder rollout = Rollout.newBuilder().setId("chat-1");

        assertThat(RolloutAction.offered(rollout.build(), why.build(), false))
                .extracting(Action::href)
                .containsExactly("", "/rollouts/chat-1/abort");
        assertThat(RolloutAction.offered(rollout.setOperation("self-upgrade").build(), why.build(), false))
                .extracting(Action::href)
                .containsExactly("", "");
    }

    @Test
    void theSameFailureAfterARetryIsAnotherHold() {
        Rollout.Builder rollout = Rollout.newBuilder();
        assertThat(RolloutAction.holdId(rollout.build())).isEmpty();

        rollout.getHoldBuilder().setCode("STEP_FAILED").getSinceBuilder().setSeconds(1);
        String first = RolloutAction.holdId(rollout.build());
        rollout.getHoldBuilder().getSinceBuilder().setSeconds(2);

        assertThat(RolloutAction.holdId(rollout.build())).isNotEmpty().isNotEqualTo(first);
    }

    @Test
    void theButtonsOfAHoldKeepTheirPlacesWhateverTheRanking() {
        Rollout.Builder held = Rollout.newBuilder().setId("chat-1");
        held.getHoldBuilder().setCode("STEP_FAILED");

        for (List<String> ranking :
                List.of(List.of("retry", "rollback", "abort"), List.of("abort", "rollback", "retry"))) {
            Explanation.Builder why = Explanation.newBuilder();
            ranking.forEach(name -> why.addAnswersBuilder().setName(name));

            assertThat(RolloutAction.offered(held.build(), why.build(), true))
                    .extracting(Action::label)
                    .containsExactly("Retry", "Roll back", "Abort");
        }
    }

    @Test
    void theStepsOfARemedyDecideWhereItsButtonLeads() {
        Rollout rollout =
                Rollout.newBuilder().setId("chat-1").setCluster("chat").build();
        Explanation.Builder why = Explanation.newBuilder();
        Remedy.Builder remedy = why.addAnswersBuilder()
                .setName("rollback")
                .setCommand("any text")
                .getRemedyBuilder()
                .setName("rollback")
                .setKind("rollback");
        remedy.addStepsBuilder().getControlBuilder().setRollout("chat-1");
        assertThat(RolloutAction.offered(rollout, why.build(), true))
                .extracting(Action::href)
                .containsExactly("/rollouts/chat-1/rollback");

        remedy.setPartial(true);
        assertThat(RolloutAction.offered(rollout, why.build(), true))
                .extracting(Action::href)
                .containsExactly("/clusters/chat/recover?choose=rollback");
    }
}
