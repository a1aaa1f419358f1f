package dev.rota.coordinator.runtime.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.coordinator.domain.monitoring.MetricGate;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.fixture.Unmonitored;
import dev.rota.coordinator.fixture.Watched;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanRequest;
import dev.rota.coordinator.port.check.Check;
import dev.rota.coordinator.port.check.CheckResult;
import dev.rota.coordinator.port.check.ClusterChecks;
import dev.rota.coordinator.port.check.ExternalMonitoring;
import dev.rota.coordinator.rollout.state.RolloutState;
import dev.rota.coordinator.runtime.Shop;
import dev.rota.coordinator.runtime.loop.ClusterConfig;
import dev.rota.coordinator.runtime.loop.Refusal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a coordinator checks about metric gates before the first node is touched. */
class MetricQueriesTest {
    private static final PlanRequest RESTART =
            new PlanRequest("chat", new OperationRequest.Restart(), RolloutOptions.DEFAULT, false);
    private static final CheckResult GOOD = new CheckResult(true, "", Map.of("", 0.01));

    private final Shop shop;
    private volatile Function<String, CheckResult> prometheus = promql -> GOOD;

    MetricQueriesTest(@TempDir Path directory) throws Exception {
        this.shop = new Shop(directory, gates(Watched.ERRORS));
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private ExternalMonitoring gates(MetricGate gate) {
        Optional<ClusterChecks.Metrics> metrics = Watched.metrics(gate)
                .metrics()
                .map(policy -> new ClusterChecks.Metrics(
                        policy, Map.of("Authorization", "Bearer s3cret"), Duration.ofMinutes(1)));
        return new ExternalMonitoring(
                (check, timeout, answer) -> answer.accept(
                        prometheus.apply(((Check.Query) check).query().promql())),
                Map.of("chat", Unmonitored.exceptFor(metrics)));
    }

    private Plan plan() {
        return shop.operations().plan("", RESTART, "ann").join();
    }

    private RolloutState apply(Plan plan) {
        return shop.coordinator().rollouts().apply("", plan.id(), "ann").join();
    }

    @Test
    void thePlanHasTheGatesAndNoSecret() {
        Plan plan = plan();

        assertThat(plan.monitoringPolicy().metrics())
                .isEqualTo(Watched.metrics(Watched.ERRORS).metrics());
        assertThat(plan.evidence().warnings()).isEmpty();
        assertThat(plan.toString()).doesNotContain("s3cret");
    }

    @Test
    void aFailingQueryRefusesBothPlanningAndApplying() {
        Plan earlier = plan();
        prometheus = promql -> new CheckResult(false, "parse error");

        assertThatThrownBy(this::plan)
                .cause()
                .isInstanceOfSatisfying(
                        Refusal.class, no -> assertThat(no.code()).isEqualTo("METRIC_QUERY"))
                .hasMessageContaining("parse error");
        assertThatThrownBy(() -> apply(earlier)).hasMessageContaining("parse error");
    }

    @Test
    void aNodeThatPrometheusDoesNotKnowIsAWarning() {
        prometheus = promql -> promql.contains("n2") ? new CheckResult(true, "") : GOOD;

        assertThat(plan().evidence().warnings())
                .singleElement()
                .asString()
                .contains("n2", "returned no data", "error_ratio{instance=~\"(n2)\"}");
    }

    @Test
    void aChangedGateMakesThePlanStale() {
        Plan plan = plan();
        ClusterConfig config = shop.coordinator().config();
        ClusterConfig.Settings before = config.settings();

        config.use(new ClusterConfig.Settings(before.inventory(), before.recipes(), gates(Watched.LATENCY)));

        assertThatThrownBy(() -> apply(plan))
                .hasMessageContaining("is stale: the metric gates of cluster chat changed");
    }
}
