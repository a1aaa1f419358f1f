package dev.rota.coordinator.grpc.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.RefusalCode;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GrpcCallsTest {
    private static String description(String message) {
        return String.valueOf(GrpcCalls.refused(new Refusal(Refusal.Kind.REFUSED, RefusalCode.STALE_PLAN, message))
                .getStatus()
                .getDescription());
    }

    @ParameterizedTest
    @ValueSource(strings = {"node-0001 differs; ", "узел отличается; ", "%%%%"})
    void aRefusalAboutEveryNodeFitsIntoTheTrailersAndKeepsItsAdvice(String perNode) {
        String sent = description("cluster big: " + perNode.repeat(1_000) + "run 'rota nodes accept'");

        int encoded = 0;
        for (byte b : sent.getBytes(StandardCharsets.UTF_8)) {
            encoded += b < ' ' || b == '%' ? 3 : 1;
        }
        assertThat(encoded).isLessThan(7_500);
        assertThat(sent)
                .startsWith("cluster big: " + perNode)
                .containsPattern("\\[\\d+ characters omitted]")
                .endsWith("run 'rota nodes accept'");
    }

    @Test
    void aRefusalThatFitsIsUnchanged() {
        assertThat(description("x".repeat(7_000))).isEqualTo("x".repeat(7_000));
    }
}
