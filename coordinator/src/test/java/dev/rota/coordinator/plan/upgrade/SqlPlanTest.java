package dev.rota.coordinator.plan.upgrade;

import static dev.rota.coordinator.fixture.Installations.ADD;
import static dev.rota.coordinator.fixture.Installations.TIGHTEN;
import static dev.rota.coordinator.fixture.Installations.facts;
import static dev.rota.coordinator.fixture.Installations.lanes;
import static dev.rota.coordinator.fixture.Installations.section;
import static dev.rota.coordinator.fixture.Installations.withNote;
import static dev.rota.coordinator.fixture.Installations.withSql;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.domain.plan.SqlStep;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlPlanTest {
    private static final String INDEX = "CREATE INDEX i_origin ON carts USING btree (origin)";

    private static List<List<String>> statements(Plan plan) {
        return plan.evidence().sql().stream().map(SqlStep::statements).toList();
    }

    private static List<String> manual(Plan plan) {
        return plan.evidence().manual().stream()
                .flatMap(m -> m.lines().stream())
                .toList();
    }

    @Test
    void aSoftHopExpandsAfterTheDumpAndContractsAfterTheLastNode() {
        Plan plan = withSql(ADD, TIGHTEN, INDEX).plan();
        assertThat(statements(plan)).containsExactly(List.of(ADD, INDEX), List.of(TIGHTEN));
        assertThat(lanes(plan))
                .containsSequence("n1 backup", "n1 expand", "n1 drain leave stop install start join verify undrain")
                .containsSequence("n3 backup drain leave stop install start join verify undrain", "n1 contract");
        assertThat(manual(plan)).isEmpty();
        assertThat(plan.sharedBackupNode(plan.hops().get(0))).contains("n1");
        int contract = plan.evidence().sql().get(1).batch();
        assertThat(RollbackFeasibility.afterEachBatch(plan).subList(contract - 1, contract + 1))
                .containsExactly(Reversibility.REVERSIBLE, Reversibility.WITH_RESTORE);
    }

    @Test
    void aFullStopContractsWhileNoNodeRuns() {
        Plan plan = withSql(ADD, TIGHTEN).mode(Mode.FULL_STOP).plan();
        assertThat(lanes(plan))
                .containsSequence(
                        "n3 backup",
                        "n3 expand",
                        "n1 drain leave stop install",
                        "n2 drain leave stop install",
                        "n3 drain backup stop",
                        "n3 contract",
                        "n3 install start verify undrain");
        assertThat(plan.sharedBackupNode(plan.hops().get(0))).contains("n3");
    }

    @Test
    void onlyTheClustersDatabaseAndSchemaCount() {
        Plan plan = withNote(section("MySQL", "DROP TABLE a")
                        + section("PostgreSQL new schema", "DROP TABLE b")
                        + section("PostgreSQL default schema\n\nIf you use the default schema:", ADD))
                .plan();
        assertThat(statements(plan)).containsExactly(List.of(ADD));
        assertThat(manual(plan)).isEmpty();
    }

    @Test
    void anIndexIsRecreatedOnlyAfterItWasDropped() {
        Plan plan = withSql("DROP INDEX IF EXISTS public.i_origin", INDEX, "CREATE TABLE wishes (id int)")
                .plan();
        assertThat(plan.mode()).isEqualTo(Mode.SOFT);
        assertThat(statements(plan))
                .containsExactly(
                        List.of("CREATE TABLE wishes (id int)"),
                        List.of("DROP INDEX IF EXISTS public.i_origin", INDEX));
    }

    @Test
    void aNewColumnDoesNotWaitForAStatementDueAfterTheUpgrade() {
        Plan plan = withSql(ADD)
                .note(
                        "23.02/upgrade.md",
                        section(
                                "PostgreSQL\n\nAfter the upgrade, change the table:",
                                "ALTER TABLE carts DROP COLUMN kind"))
                .plan();
        assertThat(lanes(plan))
                .containsSequence("n2 start join verify undrain", "n1 verify", "n2 verify", "n3 contract");
        assertThat(manual(plan)).contains(ADD + ";");
        assertThat(plan.batches()
                        .get(plan.evidence().manual().get(0).beforeBatch())
                        .title())
                .isEqualTo("upgrade n3");
    }

    @Test
    void releasesAreAppliedOldestFirst() {
        Plan plan = withSql(INDEX)
                .note("older/from_23.01_to_23.02.md", section("PostgreSQL", ADD))
                .plan();
        assertThat(statements(plan)).containsExactly(List.of(ADD, INDEX));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE carts ADD COLUMN kind int NOT NULL",
                "DROP TABLE carts; CREATE TABLE carts (id int)",
                "UPDATE carts SET kind = 1",
                "ALTER TABLE carts CHANGE COLUMN kind sort int"
            })
    void whatNewNodesNeedAndOldOnesMayNotSurviveIsAFullStop(String sql) {
        Plan plan = withSql(sql).plan();
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(lanes(plan)).contains("n3 contract").doesNotContain("n3 expand");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE carts ADD COLUMN host text DEFAULT '<HOST>'",
                "ALTER TABLE carts ADD COLUMN host text \\gexec"
            })
    void aStatementWithAProblemAndItsDependentsStayManual(String bad) {
        Plan plan = withSql(ADD, bad, INDEX).plan();
        assertThat(statements(plan)).containsExactly(List.of(ADD));
        assertThat(manual(plan)).containsSequence(bad + ";", INDEX + ";");
        assertThat(plan.evidence().manual().get(0).beforeBatch())
                .isEqualTo(plan.evidence().sql().get(0).batch() + 1);
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void withoutConsentOrCertaintyAllStaysManualAndTheHazardApplies() {
        assertThat(List.of(
                        withSql(ADD).assume("apply_sql", "no"),
                        withSql(ADD)
                                .surveyed(
                                        "n2",
                                        facts(Map.of(
                                                "storage", "postgresql", "schema", "default", "auto_schema", "no")))
                                .assume("apply_sql", "yes"),
                        withSql(ADD)
                                .surveyed(facts(
                                        Map.of("storage", "postgresql", "apply_sql", "yes", "auto_schema", "no"))),
                        withSql("BEGIN", ADD, "COMMIT"),
                        withNote(section(
                                "PostgreSQL\n\nIf you converted your tables, a column is missing.\n\nAdd it:", ADD))))
                .allSatisfy(s -> {
                    assertThat(statements(s.plan())).isEmpty();
                    assertThat(manual(s.plan())).contains(ADD + ";");
                    assertThat(s.plan().mode()).isEqualTo(Mode.FULL_STOP);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "23.10,24.02,yes,no,SOFT",
        "23.10,24.02,yes,yes,FULL_STOP",
        "23.10,24.02,no,no,FULL_STOP",
        "24.12,25.03,yes,no,FULL_STOP",
        "26.2.0,26.03,yes,no,SOFT",
        "26.2.0,26.03,no,yes,FULL_STOP",
        "23.01,24.12,yes,no,FULL_STOP"
    })
    void ejabberdIsSoftOnlyWhereRotaAloneChangesTheSchema(
            String from, String to, String apply, String auto, Mode mode) {
        Plan plan = Situation.of("ejabberd", from, to, "n1", "n2")
                .note(to + "/upgrade.md", section("PostgreSQL", ADD, TIGHTEN))
                .surveyed(facts(
                        Map.of("storage", "postgresql", "schema", "default", "apply_sql", apply, "auto_schema", auto)))
                .assume("pep", "no")
                .plan();
        assertThat(plan.mode()).isEqualTo(mode);
        assertThat(statements(plan)).hasSize(apply.equals("yes") ? 2 : 0);
    }

    @Test
    void notesWithoutStatementsDoNotLiftTheHazard() {
        assertThat(withNote("Nothing special.\n").mode(Mode.SOFT).refused().sentence())
                .contains("apply_sql=no", "the notes require no statements");
    }

    @ParameterizedTest
    @EnumSource(names = {"EXPAND", "CONTRACT"})
    void aFailedStepHoldsWhateverThePolicyAndCanBeRetried(Phase phase) {
        Situation s = withSql(ADD, TIGHTEN)
                .ask(r -> r.with(RolloutOptions.DEFAULT.with(
                        new FailurePolicy(0, Duration.ofSeconds(1), FailurePolicy.Then.ROLLBACK_ALL))));
        Drive d = Drive.of(s).untilWorking("n1", phase).answer("n1", Outcome.FAILED);
        assertThat(d.held().phase()).isEqualTo(phase);
        assertThat(d.control(Control.ROLLBACK).rejection()).isEqualTo("NO_WAY_BACK");
        d.control(Control.RETRY).until(r -> r.status() instanceof RolloutStatus.Succeeded);
        assertThat(d.rollout().attempts("n1", phase)).isEqualTo(2);
    }

    @Test
    void skippingAFailedStepLeavesNoNodeBehind() {
        Drive d =
                Drive.of(withSql(ADD, TIGHTEN)).untilWorking("n1", Phase.EXPAND).answer("n1", Outcome.FAILED);
        d.control(Control.SKIP).until(r -> r.status().ended());
        assertThat(d.rollout().facts().upgraded()).containsExactly("n1", "n2", "n3");
    }

    @Test
    void noSqlRunsWithoutAVerifiedBackup() {
        Drive d = Drive.of(withSql(ADD)
                .recipeText(
                        t -> t.replaceAll("(?s)  leave:.*(?=  stop:)|  join:.*(?=  undrain:)|full_stop: [^\\n]*", "")));
        d.untilWorking("n1", Phase.BACKUP).answer("n1", Drive.report(Outcome.DONE, false));
        assertThat(d.held().code()).isEqualTo("BACKUP_UNVERIFIED");
        assertThat(d.control(Control.SKIP).rejection()).isEqualTo("NOT_SAFE_TO_SKIP");
    }
}
