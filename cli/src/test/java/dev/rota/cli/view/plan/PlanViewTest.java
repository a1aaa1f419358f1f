package dev.rota.cli.view.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.cli.view.layout.Page;
import dev.rota.wire.operator.v1.Batch;
import dev.rota.wire.operator.v1.Lane;
import dev.rota.wire.operator.v1.Plan;
import dev.rota.wire.operator.v1.SqlStep;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanViewTest {
    private static final Page PAGE = new Page(100, false, Instant.EPOCH);
    private static final Plan PLAN = Plan.newBuilder()
            .setFrom("23.01")
            .putDetected("storage", "postgresql")
            .addWarnings("n1: 2 rooms will be closed")
            .setRollbackObstacle("n2: no old packages")
            .addBatches(
                    Batch.newBuilder().addLanes(Lane.newBuilder().setNode("n1").addPhases("expand")))
            .addSql(SqlStep.newBuilder().addStatements("CREATE TABLE t (\nid int)"))
            .build();

    @Test
    void showsDetectedFactsAndEveryLineOfSql() {
        assertThat(PlanView.text(PLAN, PAGE, false))
                .containsSubsequence(
                        "detected", "storage=postgresql", "batch 1, expand on n1", "| CREATE TABLE t (", "| id int);");
    }

    @Test
    void warnsInTheFullAndTheBriefForm() {
        assertThat(List.of(PlanView.text(PLAN, PAGE, false), PlanView.brief(PLAN, PAGE)))
                .allSatisfy(text -> assertThat(text)
                        .contains(
                                "rollback to 23.01 is impossible: n2: no old packages", "n1: 2 rooms will be closed"));
    }
}
