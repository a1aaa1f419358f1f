package dev.rota.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.CountOrPercent;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.RolloutOptions.GateOverrides;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.runtime.request.RequestOptions;
import dev.rota.option.PlanOption;
import dev.rota.wire.operator.v1.CreatePlanRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster's keys {@code quorum} and {@code defaults}. */
final class DefaultsConfigTest {
    @TempDir
    Path directory;

    private ClusterChecks load(String keys) throws IOException {
        Path file = Files.writeString(directory.resolve("coordinator.yaml"), """
                name: c1
                data: data
                listen: 127.0.0.1:7443
                clusters:
                  chat:
                    recipe: sample
                    nodes: [{name: n1}, {name: n2}, {name: n3}]
                """ + keys.indent(4));
        return Objects.requireNonNull(CoordinatorConfig.load(file).checks().get("chat"));
    }

    @Test
    void bothAreOptional() throws IOException {
        assertThat(load("review: optional")).isEqualTo(ClusterChecks.none());
    }

    @Test
    void theCommandsOfTurnsAreRead() throws IOException {
        assertThat(load("defaults: {before-turn: flush, while_stopped: compact, after-turn: warm}")
                        .defaults()
                        .values())
                .isEqualTo(Map.of(
                        PlanOption.BEFORE_TURN,
                        "flush",
                        PlanOption.WHILE_STOPPED,
                        "compact",
                        PlanOption.AFTER_TURN,
                        "warm"));
    }

    @Test
    void everyKeyIsReadWithHyphensOrUnderscores() throws IOException {
        ClusterChecks read = load("""
                quorum: majority
                defaults:
                  mode: soft
                  max-unavailable: 30%
                  min_serving: 2
                  canary: 1
                  pause-after: canary
                  gate-wait: 1s
                  stable: 2m
                  gate-retry: 3m
                  gate-every: 4s
                  on-failure: rollback-node
                  retries: 2
                  retry-backoff: 5s
                  defer_finalize: true
                """);

        assertThat(read.quorum()).isTrue();
        assertThat(RequestOptions.read(CreatePlanRequest.getDefaultInstance(), read.defaults()))
                .isEqualTo(RolloutOptions.DEFAULT
                        .withMode(Optional.of(Mode.SOFT))
                        .withBounds(new CountOrPercent(30, true), CountOrPercent.count(2))
                        .withCanaries(new Canaries(1, List.of(), true))
                        .withGate(new GateOverrides(seconds(1), seconds(120), seconds(180), seconds(4)))
                        .with(new FailurePolicy(2, Duration.ofSeconds(5), FailurePolicy.Then.ROLLBACK_NODE))
                        .withDeferFinalize(true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            quorum: 2                                  | 8:13: expected majority, found '2'
            defaults: {max-unavailable: 0}             | 8:33: max-unavailable must be at least 1
            defaults: {max-unavailable: 101%}          | 8:33: max-unavailable: '101%' is not between 1% and 100%
            defaults: {min-serving: 70%}               | 8:29: min-serving must be less than the cluster's 3 nodes
            defaults: {canary: n1}                     | 8:24: a default for canary is a number of nodes
            defaults: {pause-after: canary}            | 8:29: pause-after needs the key canary
            defaults: {retry-backoff: 0s}              | 8:31: retry-backoff must be from 1ms to 10m
            defaults: {mode: fullstop}                 | 8:22: mode: 'fullstop' is not one of soft, full-stop
            defaults: {after-turn: a/b}                | 8:28: 'a/b' is not a valid name
            defaults: {nodes: [n1]}                    | 8:16: unknown key 'nodes'
            defaults: {min-serving: 1, min_serving: 2} | 8:32: unknown key 'min_serving'
            defaults: [soft]                           | 8:15: expected keys and values
            """)
    void aMistakeIsReportedAtItsPlace(String keys, String message) {
        assertThatThrownBy(() -> load(keys)).hasMessageContaining("coordinator.yaml:" + message);
    }

    private static Optional<Duration> seconds(int seconds) {
        return Optional.of(Duration.ofSeconds(seconds));
    }
}
