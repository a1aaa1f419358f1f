package dev.rota.coordinator.plan.upgrade;

import static dev.rota.coordinator.fixture.Installations.ADD;
import static dev.rota.coordinator.fixture.Installations.TIGHTEN;
import static dev.rota.coordinator.fixture.Installations.facts;
import static dev.rota.coordinator.fixture.Installations.section;
import static dev.rota.coordinator.fixture.Installations.withNote;
import static dev.rota.coordinator.fixture.Installations.withSql;
import static dev.rota.coordinator.fixture.RehearsalSamples.ADDED;
import static dev.rota.coordinator.fixture.RehearsalSamples.DROPPED;
import static dev.rota.coordinator.fixture.RehearsalSamples.answered;
import static dev.rota.coordinator.fixture.RehearsalSamples.broken;
import static dev.rota.coordinator.fixture.RehearsalSamples.report;
import static dev.rota.coordinator.fixture.RehearsalSamples.running;
import static dev.rota.coordinator.fixture.RehearsalSamples.verified;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.codec.domain.EvidenceCodec;
import dev.rota.coordinator.codec.domain.PlanCodec;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.PlannedHop;
import dev.rota.coordinator.domain.plan.Reason;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.rehearsal.Rehearsal;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Answer;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.HopResult;
import dev.rota.coordinator.domain.rehearsal.RehearsalReport.Outcome;
import dev.rota.coordinator.domain.rehearsal.Rehearsals;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.plan.OperationRequest;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.rehearsal.PlanEvidence;
import dev.rota.coordinator.plan.rehearsal.RehearsalRules;
import dev.rota.coordinator.plan.rehearsal.RehearsalScope;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RehearsedPlanTest {
    private Rehearsals rehearsals = Rehearsals.NONE;

    private static Situation shop(String from, String to) {
        return Situation.of("shop", from, to, "n1", "n2", "n3")
                .recipeText(text -> text.replaceFirst("(?m)^path:.*(\n .*)*", "path: {rule: every-release}")
                        .replace("downgrade: true", ""));
    }

    private static Situation oneHop() {
        return shop("1.0", "2.0");
    }

    private static Situation twoHops() {
        return shop("1.0", "3.0").catalogue("2.0");
    }

    private PlanResult result(Situation s) {
        return UpgradePlanner.plan(
                s.inputs(), s.request(), (OperationRequest.Upgrade) s.request().operation(), rehearsals, List.of());
    }

    private Plan plan(Situation s) {
        return ((PlanResult.Planned) result(s)).plan();
    }

    private Rehearsal rehearse(Situation s, Outcome outcome, HopResult... hops) {
        Rehearsal r = running(plan(s), (int) rehearsals.nextSequence()).with(report(outcome, hops));
        rehearsals = rehearsals.with(r);
        return r;
    }

    private String obstacle(Plan plan) {
        return RehearsalRules.obstacle(rehearsals, plan)
                .map(PlanResult.Refused::code)
                .orElse("");
    }

    private static List<Duration> estimates(Plan plan, Phase phase) {
        return plan.batches().stream()
                .flatMap(b -> b.lanes().stream())
                .flatMap(l -> l.steps().stream())
                .filter(s -> s.phase() == phase)
                .flatMap(s -> s.estimate().stream())
                .distinct()
                .toList();
    }

    @Test
    void aHazardStopsOnlyItsHopAndMakesTheSoftPlanStale() {
        Plan before = plan(twoHops());
        rehearse(twoHops(), Outcome.PASSED, verified(ADDED), verified(DROPPED, ADDED));

        Plan after = plan(twoHops());

        assertThat(after.hops()).extracting(PlannedHop::mode).containsExactly(Mode.SOFT, Mode.FULL_STOP);
        assertThat(after.deciding().reasons())
                .last()
                .isEqualTo(new Reason(
                        Reason.Code.SCHEMA_HAZARD,
                        "rehearsal r-1 found that nodes on 2.0 cannot use the schema of 3.0: carts.kind (postgresql"
                                + " shop) dropped",
                        true));
        assertThat(obstacle(before)).isEqualTo("STALE_PLAN");
        assertThat(obstacle(after)).isEmpty();
        assertThat(plan(shop("2.0", "3.0")).mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(((PlanResult.Refused) result(twoHops().mode(Mode.SOFT))).code())
                .isEqualTo("SOFT_FORBIDDEN");
    }

    @Test
    void aHazardWithdrawsThePromiseOfARollbackOnTheNewData() {
        Situation downgradable = Situation.of("shop", "1.0", "2.0", "n1", "n2").mode(Mode.FULL_STOP);
        Plan before = plan(downgradable);
        assertThat(RollbackFeasibility.afterEachBatch(before)).last().isEqualTo(Reversibility.REVERSIBLE);

        rehearse(downgradable, Outcome.PASSED, verified(DROPPED));

        Plan after = plan(downgradable);
        assertThat(RollbackFeasibility.afterEachBatch(after)).last().isNotEqualTo(Reversibility.REVERSIBLE);
        assertThat(after.hops().get(0).undo()).noneMatch(note -> note.sentence().contains("can be downgraded"));
        assertThat(obstacle(before)).isEqualTo("STALE_PLAN");
        assertThat(obstacle(after)).isEmpty();
    }

    @Test
    void onlyAPassWithAComparisonRemovesAHazard() {
        rehearse(oneHop(), Outcome.PASSED, verified(DROPPED));
        rehearse(oneHop(), Outcome.FAILED, broken());
        rehearse(oneHop(), Outcome.INTERRUPTED, verified());
        rehearse(
                oneHop(),
                Outcome.PASSED,
                new HopResult(
                        true,
                        true,
                        true,
                        Duration.ZERO,
                        Duration.ZERO,
                        false,
                        List.of(),
                        0,
                        Answer.NONE,
                        Answer.NONE,
                        Answer.NONE));
        assertThat(plan(oneHop()).mode()).isEqualTo(Mode.FULL_STOP);

        rehearse(oneHop(), Outcome.PASSED, verified(ADDED));

        assertThat(plan(oneHop()).mode()).isEqualTo(Mode.SOFT);
    }

    @Test
    void aChangedRecipeDropsTheFailureButNotTheHazard() {
        rehearse(oneHop(), Outcome.FAILED, broken(DROPPED));

        Plan plan = plan(oneHop().recipeText(text -> text + "# edited\n"));

        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(obstacle(plan)).isEmpty();
        assertThat(obstacle(plan(oneHop()))).isEqualTo("REHEARSAL_FAILED");
    }

    @Test
    void aFailureBlocksThePlansWithTheFailedHop() {
        rehearse(twoHops(), Outcome.FAILED, verified(), broken());

        assertThat(obstacle(plan(oneHop()))).isEmpty();
        assertThat(obstacle(plan(shop("2.0", "3.0")))).isEqualTo("REHEARSAL_FAILED");

        rehearse(oneHop(), Outcome.PASSED, verified());
        assertThat(obstacle(plan(twoHops()))).isEqualTo("REHEARSAL_FAILED");

        rehearse(shop("2.0", "3.0"), Outcome.PASSED, verified());
        assertThat(obstacle(plan(twoHops()))).isEmpty();
    }

    @Test
    void aBackupThatDoesNotRestoreBlocksEveryHop() {
        rehearse(twoHops(), Outcome.FAILED);

        assertThat(obstacle(plan(oneHop()))).isEqualTo("REHEARSAL_FAILED");
        assertThat(obstacle(plan(shop("2.0", "3.0")))).isEqualTo("REHEARSAL_FAILED");
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "INTERRUPTED"})
    void rehearsalsWithoutAVerdictNeitherBlockNorDisplaceEvidence(Outcome outcome) {
        rehearse(oneHop(), outcome);
        assertThat(obstacle(plan(oneHop()))).isEmpty();
        assertThat(PlanCodec.address(plan(oneHop())).id())
                .isEqualTo(oneHop().plan().id());
        rehearse(oneHop(), Outcome.PASSED, verified(DROPPED));
        rehearse(oneHop(), Outcome.FAILED, broken());

        for (int i = 0; i < 2 * Rehearsals.MAX_PER_CLUSTER; i++) {
            rehearse(oneHop(), outcome);
        }

        assertThat(rehearsals.all()).hasSize(Rehearsals.MAX_PER_CLUSTER);
        assertThat(obstacle(plan(oneHop()))).isEqualTo("REHEARSAL_FAILED");
        assertThat(plan(oneHop()).mode()).isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void anOverrideCoversOneFailureAndNoHazard() {
        Plan soft = plan(oneHop());
        Rehearsal failed = rehearse(oneHop(), Outcome.FAILED, broken(DROPPED));
        rehearsals = rehearsals.with(failed.with(new Rehearsal.AdminOverride("cat", "known", Situation.T0)));
        assertThat(obstacle(soft)).isEqualTo("STALE_PLAN");
        assertThat(obstacle(plan(oneHop()))).isEmpty();

        rehearse(oneHop(), Outcome.FAILED, broken());

        assertThat(obstacle(plan(oneHop()))).isEqualTo("REHEARSAL_FAILED");
    }

    @Test
    void theMigrationTimeReplacesTheHistoryAndTheStartTimeCanOnlyRaiseIt() {
        rehearse(oneHop(), Outcome.PASSED, verified());

        Plan slow = plan(oneHop().took(Phase.MIGRATE, Duration.ofMinutes(9)).took(Phase.START, Duration.ofSeconds(8)));
        Plan fast = plan(oneHop().took(Phase.START, Duration.ofSeconds(1)));

        assertThat(estimates(slow, Phase.MIGRATE)).containsExactly(Duration.ofSeconds(20));
        assertThat(estimates(slow, Phase.START)).containsExactly(Duration.ofSeconds(8));
        assertThat(estimates(fast, Phase.START)).containsExactly(Duration.ofSeconds(3));
    }

    @Test
    void withoutAMigratePhaseTheTimeGoesToTheSqlThatWasRehearsed() {
        rehearse(withSql(ADD, TIGHTEN), Outcome.PASSED, verified());

        Plan plan = plan(withSql(ADD, TIGHTEN));

        assertThat(estimates(plan, Phase.EXPAND)).containsExactly(Duration.ofSeconds(20));
        assertThat(estimates(plan, Phase.CONTRACT)).isEmpty();
    }

    @Test
    void whatDiffersFromTheRehearsalIsNamed() {
        Rehearsal soft = rehearse(withSql(ADD, TIGHTEN), Outcome.PASSED, verified());
        Rehearsal first = rehearse(oneHop(), Outcome.PASSED, verified());

        assertThat(RehearsalRules.notCovered(rehearsals, soft, plan(withSql(ADD, TIGHTEN))))
                .isEmpty();
        assertThat(RehearsalRules.notCovered(
                        rehearsals, soft, plan(withSql(ADD, TIGHTEN).mode(Mode.FULL_STOP))))
                .containsExactly("this plan's SQL for 23.04");
        assertThat(RehearsalRules.notCovered(rehearsals, first, plan(twoHops())))
                .containsExactly("the hop to 3.0");
    }

    private static List<String> statements(Situation s) {
        Plan plan = s.plan();
        return RehearsalScope.of(plan, plan.hops().get(0)).statements();
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void theRehearsalGetsTheSqlBeforeTheFirstNodeEvenIfItIsManual(String applySql) {
        String table = "CREATE TABLE wishes (\n  id int\n)";
        Situation s = withSql(ADD, table, TIGHTEN)
                .recipeText(text -> text.substring(0, text.lastIndexOf("hazards:")))
                .surveyed(facts(Map.of("storage", "postgresql", "schema", "default", "apply_sql", applySql)));

        assertThat(statements(s)).containsExactly(ADD, table);
        assertThat(RehearsalScope.notTried(s.plan())).containsExactly("1 SQL statement due after the first node");
        assertThat(statements(s.mode(Mode.FULL_STOP))).containsExactly(ADD, table, TIGHTEN);
    }

    @Test
    void alternativesForAnUnknownDatabaseAreLeftOut() {
        Situation s = withNote(section("MySQL", "CREATE TABLE a (id int)") + section("PostgreSQL", ADD))
                .surveyed(facts(Map.of()));

        assertThat(statements(s)).isEmpty();
        assertThat(RehearsalScope.notTried(s.plan())).containsExactly("2 manual steps");
    }

    @Test
    void manualSqlIsStoredAsDataAndRecoveredFromOlderRecords() {
        String notes = section("MySQL", "CREATE TABLE a (id int)")
                + section("PostgreSQL", ADD + ";\n" + TIGHTEN)
                + section("SQLite", "CREATE TABLE b (id text DEFAULT '\\d')");
        List<ManualStep> steps =
                withNote(notes).surveyed(facts(Map.of())).plan().evidence().manual();

        assertThat(steps.stream().flatMap(step -> step.sql().stream()))
                .contains(new ManualStep.Sql(1, "mysql", ""), new ManualStep.Sql(0, "sqlite", ""));
        for (ManualStep step : steps) {
            var stored = EvidenceCodec.encode(step);
            assertThat(EvidenceCodec.decode(stored.toBuilder().clearSql().build()))
                    .isEqualTo(step);
            assertThat(EvidenceCodec.decode(
                                    stored.toBuilder().setTitle("reworded").build())
                            .statements())
                    .isEqualTo(step.statements());
        }
    }

    @Test
    void releasesThatDoNotWorkTogetherNeedAFullStopUntilTheyDo() {
        Plan soft = plan(oneHop());
        rehearse(oneHop(), Outcome.PASSED, answered("no", "yes"));
        rehearse(oneHop(), Outcome.PASSED, answered("unanswered", "unanswered"));

        assertThat(obstacle(soft)).isEqualTo("STALE_PLAN");
        assertThat(plan(oneHop()).mode()).isEqualTo(Mode.FULL_STOP);
        rehearse(oneHop(), Outcome.PASSED, answered("yes", "yes"));
        assertThat(plan(oneHop()).mode()).isEqualTo(Mode.SOFT);
    }

    @Test
    void rewrittenRowsLeaveTheHopSoftButItsRollbackNeedsTheBackup() {
        Situation downgradable = oneHop().recipeText(text -> text + "downgrade: true\n");
        Plan before = plan(downgradable);
        rehearse(downgradable, Outcome.PASSED, answered("yes", "no"));
        Plan after = plan(downgradable);

        assertThat(after.mode()).isEqualTo(Mode.SOFT);
        assertThat(plan(oneHop().recipeText(text -> text + "shared_data: true\n"))
                        .mode())
                .isEqualTo(Mode.FULL_STOP);
        assertThat(RollbackFeasibility.afterEachBatch(before)).last().isEqualTo(Reversibility.REVERSIBLE);
        assertThat(RollbackFeasibility.afterEachBatch(after)).last().isNotEqualTo(Reversibility.REVERSIBLE);
        assertThat(obstacle(before)).isEqualTo("STALE_PLAN");
        assertThat(obstacle(after)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {tested: ["1.0", "2.0"], for: [soft]}                       | none       | TESTED    | UNPROVEN  | false
            {tested: ["1.0", "1.5", "2.0"], for: [soft]}                | unanswered | UNPROVEN  | UNPROVEN  | false
            {tested: ["1.0", "2.0"], when: {storage: sql}, for: [soft]} | none       | UNPROVEN  | UNPROVEN  | false
            {promised: the manual, for: [soft, rollback]}               | unanswered | PROMISED  | PROMISED  | true
            {promised: the manual, for: [soft]}                         | yes        | REHEARSED | REHEARSED | true
            {promised: the manual, for: [soft, rollback]}               | no         | UNPROVEN  | UNPROVEN  | true
            """)
    void aPlanStatesItsBestEvidence(
            String listed,
            String answer,
            PlanEvidence.Source soft,
            PlanEvidence.Source rollback,
            boolean meetsRequirement) {
        Situation s = oneHop().recipeText(text -> text + "evidence: [" + listed + "]\n");
        if (!answer.equals("none")) {
            rehearse(s, Outcome.PASSED, answered(answer, answer));
        }
        Plan plan = plan(s);
        PlanEvidence evidence = new PlanEvidence(plan, Optional.of(s.inputs().recipe()), rehearsals);

        assertThat(evidence.soft(plan.hops().get(0))).isEqualTo(soft);
        assertThat(evidence.rollback(plan.hops().get(0))).isEqualTo(rollback);
        assertThat(evidence.unrehearsed().isEmpty()).isEqualTo(meetsRequirement);
    }
}
