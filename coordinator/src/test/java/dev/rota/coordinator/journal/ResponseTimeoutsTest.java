package dev.rota.coordinator.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class ResponseTimeoutsTest {
    private final ResponseTimeouts overdue = new ResponseTimeouts(Duration.ofMillis(20));

    @Test
    void whatDoesNotComeFailsEachTime() {
        for (int i = 0; i < 3; i++) {
            CompletableFuture<Long> never = overdue.bound(new CompletableFuture<>());
            assertThatThrownBy(never::join)
                    .isInstanceOf(CompletionException.class)
                    .hasCauseInstanceOf(TimeoutException.class);
        }
    }

    @Test
    void whatHasComeStays() {
        CompletableFuture<Long> there = overdue.bound(CompletableFuture.completedFuture(7L));
        CompletableFuture<Long> never = overdue.bound(new CompletableFuture<>());
        assertThatThrownBy(never::join).hasCauseInstanceOf(TimeoutException.class);
        assertThat(there).isCompletedWithValue(7L);
    }
}
