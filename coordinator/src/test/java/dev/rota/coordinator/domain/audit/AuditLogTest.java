package dev.rota.coordinator.domain.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rota.coordinator.domain.audit.AuditEvent.Outcome;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class AuditLogTest {
    @Test
    void theOutcomeReplacesTheIntentOfTheSameCall() {
        AuditLog log =
                with(AuditLog.EMPTY, event("a", 1, "admin", Outcome.UNKNOWN), event("a", 1, "admin", Outcome.DENIED));

        assertThat(log.events().values()).extracting(AuditEvent::outcome).containsExactly(Outcome.DENIED);
        assertThat(log.with(List.of(event("a", 1, "admin", Outcome.DENIED)))).isEmpty();
    }

    @Test
    void aRejectedRetryDoesNotEraseAnAttemptThatMayHaveTakenEffect() {
        for (Outcome first : List.of(Outcome.UNKNOWN, Outcome.DONE)) {
            AuditLog log = with(
                    AuditLog.EMPTY,
                    event("a", 1, "admin", first),
                    event("a", 2, "admin", Outcome.UNKNOWN),
                    event("a", 2, "admin", Outcome.REFUSED));

            assertThat(log.events().values()).extracting(AuditEvent::outcome).containsExactly(first);
        }
    }

    @Test
    void aSuccessfulRetrySettlesTheEvent() {
        AuditLog log =
                with(AuditLog.EMPTY, event("a", 1, "admin", Outcome.UNKNOWN), event("a", 2, "admin", Outcome.DONE));

        assertThat(log.events().values())
                .extracting(AuditEvent::outcome, AuditEvent::sequence, AuditEvent::at, AuditEvent::lastAt)
                .containsExactly(tuple(Outcome.DONE, 1L, Instant.ofEpochSecond(1), Instant.ofEpochSecond(2)));
    }

    @Test
    void onlyChangesEvictChanges() {
        int limit = AuditLog.Pool.CHANGES.limit();
        AuditLog log = with(AuditLog.EMPTY, many("change", limit, "operator", Outcome.DONE));
        log = with(log, many("running", 100, "operator", Outcome.UNKNOWN));
        log = with(log, many("running", 100, "operator", Outcome.DENIED));
        log = with(log, many("denied", 6_000, "anonymous", Outcome.DENIED));
        log = with(log, many("renewal", 6_000, "agent", Outcome.DONE));

        assertThat(log.events()).hasSize(limit + 10_000).containsKeys("change0", "denied1000", "renewal1000");
        assertThat(log.events()).doesNotContainKeys("denied999", "renewal999");

        log = with(log, event("newest", 1, "operator", Outcome.DONE));

        assertThat(log.events()).containsKeys("change1", "newest").doesNotContainKey("change0");
    }

    private static AuditLog with(AuditLog log, AuditEvent... reports) {
        return log.with(List.of(reports)).orElseThrow();
    }

    private static AuditEvent[] many(String prefix, int count, String role, Outcome outcome) {
        return IntStream.range(0, count)
                .mapToObj(i -> event(prefix + i, 1, role, outcome))
                .toArray(AuditEvent[]::new);
    }

    private static AuditEvent event(String key, long attempt, String role, Outcome outcome) {
        Instant at = Instant.ofEpochSecond(attempt);
        return new AuditEvent(
                key,
                attempt,
                0,
                at,
                at,
                1,
                new AuditEvent.Origin("ada", role, "192.0.2.1", "c1"),
                new AuditEvent.Request("hold-all", "", key),
                AuditEvent.Target.NONE,
                new AuditEvent.Result(outcome, "", ""));
    }
}
