package dev.rota.coordinator.service.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.Answer;
import dev.rota.wire.operator.v1.Requirement;
import org.junit.jupiter.api.Test;

class RequirementViewsTest {
    @Test
    void aDryRunNamesNoCommandForItsPlan() {
        Answer review =
                Answer.newBuilder().setCommand("rota releases review shop 2.0").build();
        Requirement stored = Requirement.newBuilder()
                .setSentence("cluster shop requires approval: an operator other than ann must run"
                        + " 'rota plan approve 3f9a2c41d07e'; then run 'rota apply 3f9a2c41d07e --wait'")
                .addAnswers(Answer.newBuilder().setCommand("rota plan approve 3f9a2c41d07e"))
                .addAnswers(review)
                .build();

        Requirement dry = RequirementViews.unstored(stored, "3f9a2c41d07e");

        assertThat(dry.getSentence()).isEqualTo("cluster shop requires approval");
        assertThat(dry.getAnswersList()).containsExactly(review);
    }
}
