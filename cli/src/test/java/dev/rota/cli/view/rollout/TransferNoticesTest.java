package dev.rota.cli.view.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.wire.operator.v1.Rollout;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferNoticesTest {
    private final TransferNotices notices = new TransferNotices();

    private List<String> at(int second, String activity) {
        Rollout.Builder rollout = Rollout.newBuilder();
        rollout.addNodesBuilder()
                .setNode("n1")
                .setDetail(activity)
                .getTransferBuilder()
                .setActivity(activity);
        rollout.addNodesBuilder().setNode("n2").setDetail("carried out by n1");
        return notices.due(rollout.build(), Instant.ofEpochSecond(second));
    }

    @Test
    void eachTransferIsPrintedAtOnceAndThenEveryHalfMinute() {
        assertThat(at(0, "archiving")).containsExactly("rota: n1: archiving");
        assertThat(at(29, "archiving")).isEmpty();
        assertThat(at(30, "archiving")).hasSize(1);
        assertThat(at(31, "verifying")).containsExactly("rota: n1: verifying");
    }
}
