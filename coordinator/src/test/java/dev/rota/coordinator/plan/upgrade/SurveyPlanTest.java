package dev.rota.coordinator.plan.upgrade;

import static dev.rota.coordinator.fixture.Installations.facts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.coordinator.domain.Mode;
import dev.rota.coordinator.domain.StepReport.Outcome;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.FailurePolicy;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.domain.plan.Reversibility;
import dev.rota.coordinator.domain.plan.RollbackNote;
import dev.rota.coordinator.domain.plan.RolloutOptions;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.history.MissedHazards;
import dev.rota.coordinator.history.RolloutHistory;
import dev.rota.coordinator.plan.PlanResult;
import dev.rota.coordinator.plan.maintenance.RestartPlanner;
import dev.rota.coordinator.rollout.state.Event.Control;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurveyPlanTest {
    private static final Survey FAILED = new Survey(
            Map.of(),
            List.of(),
            "timed out",
            "",
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());
    private static final Survey NO_PACKAGES = new Survey(
            Map.of(),
            List.of(),
            "",
            "the old packages are gone",
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());

    private static Situation shop() {
        return Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
    }

    private static Situation hazardFor(String storage) {
        return shop().recipeText(t ->
                t + "hazards: [{release: '23.04', when: {storage: " + storage + "}, why: changes a table}]\n");
    }

    private static Survey storage(String value) {
        return facts(Map.of("storage", value));
    }

    private static Optional<String> change(Plan plan, Survey now) {
        return shop().surveyed(now).inputs().survey().changeSince(plan);
    }

    @ParameterizedTest
    @CsvSource({
        "mnesia,postgresql,SOFT",
        "sql,mnesia,SOFT",
        "mysql,mariadb,FULL_STOP",
        "mnesia,'mnesia,postgresql',FULL_STOP",
        "sql,'mnesia,postgresql',FULL_STOP"
    })
    void detectedStorageAnswersHazards(String hazard, String detected, Mode mode) {
        Plan plan = hazardFor(hazard).surveyed(storage(detected)).plan();
        assertThat(plan.mode()).isEqualTo(mode);
        assertThat(plan.evidence().detected()).containsEntry("storage", detected);
        assertThat(plan.evidence().assumed()).isEmpty();
    }

    @Test
    void aBanForOneOfSeveralBackendsIsNotLifted() {
        Situation s = shop().note(
                        "23.04.md",
                        "# Upgrade to shop 23.04\n\nIf you use Mnesia, a rolling upgrade is not possible.\n");
        assertThat(s.surveyed(storage("mysql,redis")).plan().mode()).isEqualTo(Mode.SOFT);
        assertThat(s.surveyed(storage("mnesia,mysql")).plan().mode()).isEqualTo(Mode.FULL_STOP);
    }

    @Test
    void anAssumptionThatAnyNodeContradictsIsIgnored() {
        Situation s = hazardFor("mnesia").assume("storage", "sql").surveyed(storage("postgresql"));
        assertThat(s.plan().evidence().warnings()).isEmpty();
        Plan plan = s.surveyed("n2", storage("mnesia,postgresql")).plan();
        assertThat(plan.mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(plan.evidence().detected()).isEmpty();
        assertThat(plan.evidence().warnings())
                .anyMatch(w -> w.startsWith("storage is not detected"))
                .anyMatch(w -> w.startsWith("the assumption storage=sql is ignored"));
    }

    @Test
    void oneUnsupportedInstallationRefusesThePlan() {
        var refusal = shop().surveyed("n2", facts(Map.of("unsupported_installation", "shop is a snap")))
                .refused();
        assertThat(refusal.code()).isEqualTo("UNSUPPORTED_INSTALLATION");
        assertThat(refusal.sentence()).isEqualTo("n2: shop is a snap");
    }

    @Test
    void aNodeThatCannotInstallRefusesAnUpgrade() {
        var refusal = shop().surveyed("n2", facts(Map.of("cannot_install", "built by hand")))
                .refused();
        assertThat(refusal.code()).isEqualTo("UNSUPPORTED_INSTALLATION");
        assertThat(refusal.sentence()).isEqualTo("n2: built by hand");
    }

    @Test
    void aRefusalAfterAFailedDiscoveryNamesThatFirst() {
        Survey survey = new Survey(
                Map.of("unsupported_installation", "no unit"),
                List.of(),
                "timed out",
                "",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());

        assertThat(shop().surveyed("n2", survey).refused().sentence())
                .isEqualTo("n2: timed out. If that was temporary, plan again. Otherwise: no unit");
    }

    @ParameterizedTest
    @CsvSource({"23.01, 1", "22, 1", "23, 0", "23.04, 0", "24.02, 0"})
    void aTargetBeyondTheNewestKnownReleaseIsAWarning(String newest, int warnings) {
        assertThat(shop().recipeText(t -> t + "newest: '" + newest + "'\n")
                        .plan()
                        .evidence()
                        .warnings())
                .filteredOn(w -> w.startsWith("the recipe knows shop up to " + newest))
                .hasSize(warnings);
    }

    @Test
    void aFailedSurveyLeavesFactsToTheOperator() {
        Situation s = hazardFor("mnesia").surveyed(storage("postgresql")).surveyed("n3", FAILED);
        assertThat(s.plan().mode()).isEqualTo(Mode.FULL_STOP);
        assertThat(s.plan().evidence().warnings()).singleElement().asString().contains("n3", "timed out");
        assertThat(s.assume("storage", "sql").plan().mode()).isEqualTo(Mode.SOFT);
    }

    @Test
    void factsAndObstaclesMakeAPlanStaleAndWarningsDoNot() {
        Plan plan = shop().surveyed(storage("mnesia,mysql")).plan();
        assertThat(change(
                        plan,
                        new Survey(
                                Map.of("storage", "mysql,mnesia"),
                                List.of("3 rooms"),
                                "",
                                "",
                                List.of(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                List.of())))
                .isEmpty();
        assertThat(change(plan, storage("mysql"))).contains("storage was mnesia,mysql and is now mysql on n1");
        assertThat(change(plan, FAILED).orElseThrow()).contains("timed out");
        assertThat(change(shop().plan(), NO_PACKAGES).orElseThrow()).contains("rollback has become impossible");
    }

    @Test
    void onlyNodesThatAreStoppedWarn() {
        Survey rooms = new Survey(
                Map.of(),
                List.of("2 rooms"),
                "",
                "",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
        assertThat(shop().runs("n1", "23.04").surveyed(rooms).plan().evidence().warnings())
                .containsExactly(
                        "n2: 2 rooms", "n3: 2 rooms", "the migration to 23.04 has already run, and is not repeated");
        assertThat(restart(shop().surveyed("n1", rooms)).evidence().warnings()).containsExactly("n1: 2 rooms");
    }

    @Test
    void withAnObstacleNothingPromisesARollback() {
        Situation s = shop().surveyed("n2", NO_PACKAGES);
        assertThat(s.plan().hops().get(0).undo())
                .filteredOn(RollbackNote::possible)
                .singleElement()
                .extracting(RollbackNote::sentence)
                .asString()
                .startsWith("aborting before");
        assertThat(RollbackFeasibility.afterEachBatch(s.plan()).stream().skip(1))
                .containsOnly(Reversibility.IRREVERSIBLE);
        Drive d = Drive.of(s).untilWorking("n2", Phase.START).answer("n2", Outcome.FAILED);
        assertThat(d.control(Control.ROLLBACK).rejection()).isEqualTo("NO_WAY_BACK");
        assertThat(RolloutHistory.sentence(d.rollout(), MissedHazards.NONE))
                .startsWith("not possible")
                .contains("packages are gone");
        s.ask(r -> r.with(RolloutOptions.DEFAULT.with(
                new FailurePolicy(0, Duration.ofSeconds(1), FailurePolicy.Then.ROLLBACK_NODE))));
        assertThat(s.refused().code()).isEqualTo("NO_WAY_BACK");
    }

    @Test
    void despiteAnObstacleANodeReturnsToServiceIfNothingWasInstalled() {
        Drive d = Drive.of(shop().surveyed(NO_PACKAGES))
                .untilWorking("n2", Phase.STOP)
                .answer("n2", Outcome.FAILED);
        assertThat(d.control(Control.ROLLBACK_ALL).rejection()).isEqualTo("NO_WAY_BACK");
        assertThat(d.control(Control.ROLLBACK)
                        .until(r -> r.status().ended())
                        .rollout()
                        .status())
                .isInstanceOf(RolloutStatus.RolledBack.class);
    }

    @Test
    void versionsAreSpelledAsInTheCatalogueOrElseTheRecipe() {
        Situation s = Situation.of("shop", "23.1.0", "23.04", "n1", "n2");
        assertThat(s.plan().from().text()).isEqualTo("23.01");
        assertThat(restart(s).to().text()).isEqualTo("23.01");
        assertThat(s.catalogue("23.1").plan().member("n1").version().text()).isEqualTo("23.1");
    }

    private static Plan restart(Situation s) {
        return ((PlanResult.Planned) RestartPlanner.plan(s.inputs(), s.request())).plan();
    }
}
