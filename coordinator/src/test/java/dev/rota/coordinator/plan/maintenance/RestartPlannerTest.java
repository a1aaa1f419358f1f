package dev.rota.coordinator.plan.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.codec.domain.StoredPlans;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.Canaries;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.PlanRequests;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.PlanResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartPlannerTest {
    private static Situation shop(String... nodes) {
        return Situation.of("shop", "23.04", "23.04", nodes);
    }

    private static PlanResult result(Situation s) {
        return RestartPlanner.plan(s.inputs(), s.request());
    }

    private static Plan plan(Situation s) {
        assertThat(result(s)).isInstanceOf(PlanResult.Planned.class);
        return PlanCodec.address(((PlanResult.Planned) result(s)).plan());
    }

    private static PlanResult.Refused refused(Situation s) {
        assertThat(result(s)).isInstanceOf(PlanResult.Refused.class);
        return (PlanResult.Refused) result(s);
    }

    private static List<String> lines(Plan plan) {
        return plan.batches().stream()
                .flatMap(b -> b.lanes().stream()
                        .map(l -> b.title() + ": " + l.node() + " "
                                + String.join(
                                        " ",
                                        l.steps().stream()
                                                .map(Plan.PlannedStep::title)
                                                .toList())))
                .toList();
    }

    @Test
    void everyNodeTakesTheTurnOfAnUpgradeInWhichNothingIsInstalled() {
        Plan plan = plan(shop("n1", "n2"));

        StoredPlans.assertOperation(plan, "restart");
        assertThat(plan.mode()).isEqualTo(Mode.SOFT);
        assertThat(lines(plan))
                .containsExactly(
                        "prepare: n1 check",
                        "prepare: n2 check",
                        "restart n1: n1 backup drain leave stop start join verify undrain",
                        "restart n2: n2 backup drain leave stop start join verify undrain");
        assertThat(plan.to()).isEqualTo(plan.from());
        assertThat(plan.replicasCompared()).isTrue();
    }

    @Test
    void boundsAndTurnsHoldAsForAnUpgrade() {
        assertThat(refused(shop("n1", "n2").bounds(1, 2)).code()).isEqualTo("MIN_SERVING");
        Situation s = shop("n1", "n2", "n3");
        s.ask(r -> PlanRequests.like(r)
                .canaries(new Canaries(0, List.of("n3"), false))
                .request());
        assertThat(lines(plan(s)).get(3)).startsWith("restart n3");
    }

    @Test
    void anOutageMustBeMeant() {
        PlanResult.Refused no = refused(shop("n1"));

        assertThat(no.code()).isEqualTo("OUTAGE");
        assertThat(no.sentence()).contains("rota restart chat --mode full-stop");
        Plan plan = plan(shop("n1").mode(Mode.FULL_STOP));
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(lines(plan))
                .contains("stop n1: n1 stop", "start n1: n1 start verify")
                .noneMatch(l -> l.contains("install"));
    }

    /** An upgrade of this product saves all its users' files while it is stopped. */
    @Test
    void nobodyWaitsForTheBackupOfDataThatStays() {
        Situation cloud = Situation.of("nextcloud", "25.0.13", "25.0.13", "n1").mode(Mode.FULL_STOP);
        assertThat(lines(plan(cloud)))
                .containsSubsequence("drain: n1 drain", "stop n1: n1 stop", "start n1: n1 start verify")
                .noneMatch(line -> line.contains("backup"));
    }

    @Test
    void nodesOfTwoReleasesAreBroughtToOneFirst() {
        assertThat(refused(shop("n1", "n2").runs("n2", "24.12")).code()).isEqualTo("MIXED_VERSIONS");
    }
}
