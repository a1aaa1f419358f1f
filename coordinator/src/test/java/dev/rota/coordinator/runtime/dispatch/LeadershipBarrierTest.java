package dev.rota.coordinator.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.port.JournalException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LeadershipBarrierTest {
    private final Deque<CompletableFuture<Void>> asked = new ArrayDeque<>();
    private final List<String> went = new ArrayList<>();
    private final LeadershipBarrier leadershipBarrier = new LeadershipBarrier(this::barrier, Runnable::run);

    private CompletableFuture<Void> barrier() {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        asked.add(answer);
        return answer;
    }

    private boolean given(String node) {
        return leadershipBarrier.given(node, () -> went.add("on"));
    }

    @Test
    void anAgentThatHasNotConnectedAgainNeedsNone() {
        assertThat(given("n1")).isTrue();
        assertThat(asked).isEmpty();
    }

    @Test
    void oneThatHasJustConnectedWaitsUntilThisMemberIsSureToLead() {
        leadershipBarrier.connected("n1");
        assertThat(given("n1")).isFalse();
        assertThat(given("n1")).isFalse();
        assertThat(asked).hasSize(1);
        asked.remove().complete(null);
        assertThat(went).containsExactly("on");
        assertThat(given("n1")).isTrue();
    }

    @Test
    void oneAnswerIsForAllThatHadConnectedBeforeTheQuestion() {
        leadershipBarrier.connected("n1");
        leadershipBarrier.connected("n2");
        assertThat(given("n1")).isFalse();
        leadershipBarrier.connected("n3");
        leadershipBarrier.connected("n2");
        asked.remove().complete(null);
        assertThat(given("n1")).isTrue();
        assertThat(given("n3")).isFalse();
        assertThat(given("n2")).as("connected again meanwhile").isFalse();
        assertThat(asked).hasSize(1);
    }

    @Test
    void whereNobodyConfirmsItThatIsAskedAgain() {
        leadershipBarrier.connected("n1");
        assertThat(given("n1")).isFalse();
        asked.remove().completeExceptionally(JournalException.unknownOutcome("nobody answers", null));
        assertThat(went).isEmpty();
        assertThat(given("n1")).isFalse();
        asked.remove().complete(null);
        assertThat(given("n1")).isTrue();
    }

    @Test
    void anAnswerThatIsThereAtOnceCountsAtOnce() {
        LeadershipBarrier at = new LeadershipBarrier(() -> CompletableFuture.completedFuture(null), Runnable::run);
        at.connected("n1");
        assertThat(at.given("n1", () -> went.add("on"))).isTrue();
        assertThat(went).isEmpty();
    }
}
