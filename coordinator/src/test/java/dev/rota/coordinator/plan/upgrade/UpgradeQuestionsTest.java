package dev.rota.coordinator.plan.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.version.Version;
import dev.rota.coordinator.domain.inventory.AddOn;
import dev.rota.coordinator.domain.inventory.HotFix;
import dev.rota.coordinator.domain.inventory.NodeObservation;
import dev.rota.coordinator.domain.inventory.Survey;
import dev.rota.coordinator.domain.plan.ManualStep;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.history.ConfirmedSteps;
import dev.rota.coordinator.plan.maintenance.DroppedFixes;
import dev.rota.coordinator.rollout.state.Event;
import dev.rota.coordinator.rollout.state.RolloutStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a plan asks and warns of, given what the nodes report and what was confirmed before. */
class UpgradeQuestionsTest {
    private static final String NOTES = """
        # Upgrade to 23.04

        ## System requirements

        * PHP 8.0 is no longer supported.
        * MariaDB 10.3 and 10.5 are no longer supported.
        """;

    private static Situation shop() {
        return Situation.of("shop", "23.01", "23.04", "n1", "n2", "n3");
    }

    @ParameterizedTest
    @CsvSource({
        "8.2, 10.11, 0",
        "8.0, 10.11, 1",
        "8.0.30, none, 1",
        "8.2, 10.4, 1",
        "8.2, 10.5, 1",
        "7.4, 10.3, 2",
        "'', '', 2"
    })
    void aRequirementThatTheFactsMeetIsNotAsked(String php, String mariadb, int asked) {
        Map<String, String> facts = php.isEmpty() ? Map.of() : Map.of("php", php, "mariadb", mariadb);
        Plan plan = shop().recipeText(text -> text + """
        needless:
          - {step: 'PHP [\\d.]+ is no longer supported\\.', above: php}
          - {step: 'MariaDB .* no longer supported\\.', above: mariadb}
        """)
                .note("23.04/upgrade.md", NOTES)
                .surveyed(new Survey(
                        facts,
                        List.of(),
                        "",
                        "",
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of()))
                .plan();
        assertThat(plan.evidence().manual()).hasSize(asked);
    }

    @Test
    void onlyALoginAddOnThatTheTargetExcludesNeedsADecision() {
        Situation shop = shop().surveyed(new Survey(
                Map.of(),
                List.of(),
                "",
                "",
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(
                        new AddOn("external", Version.parse("23.01"), true),
                        new AddOn("calendar", Version.parse("23.02"), false),
                        new AddOn("saml", Version.parse("23"), true)),
                List.of()));
        Plan plan = AddOnWarnings.added(shop.plan(), shop.inputs().observations());

        assertThat(plan.evidence().manual()).singleElement().satisfies(step -> {
            assertThat(step.title()).contains("external");
            assertThat(step.beforeBatch()).isEqualTo(ManualSteps.firstEffect(plan.batches()));
        });
        assertThat(plan.evidence().warnings())
                .singleElement()
                .asString()
                .contains("calendar, external")
                .doesNotContain("saml");
    }

    @Test
    void anUpgradeNamesTheHotFixesThatItDrops() {
        Situation shop = shop();
        Map<String, NodeObservation> seen = new TreeMap<>(shop.inputs().observations());
        assertThat(DroppedFixes.recorded(shop.plan(), seen).evidence().warnings())
                .isEmpty();
        seen.computeIfPresent("n2", (node, o) -> o.withHotFixes(List.of(new HotFix("carts", "abcd", false))));
        assertThat(DroppedFixes.recorded(shop.plan(), seen).evidence().warnings())
                .singleElement()
                .asString()
                .contains("carts on n2");
    }

    @Test
    void aStepOfTheReleaseIsAskedOnceButOneOfEveryUpgradeEachTime() {
        Situation shop = shop().recipeText(text ->
                text + "manual: [{release: '23.04', what: Rename the option.}, {what: Take a snapshot.}]\n");
        Plan plan = shop.plan();
        Recipe recipe = shop.inputs().recipe();
        Drive d = Drive.of(shop, plan).until(r -> r.status() instanceof RolloutStatus.Unconfirmed);
        assertThat(ConfirmedSteps.removed(plan, recipe, d.state()).evidence().manual())
                .hasSize(2);

        d.send(new Event.Confirmed(List.of(), "ann", d.now()));
        assertThat(ConfirmedSteps.removed(plan, recipe, d.state()).evidence().manual())
                .extracting(ManualStep::id, ManualStep::title)
                .containsExactly(tuple("m1", "Take a snapshot."));

        // The nodes are at the old release again, which no rollout explains.
        d.until(r -> r.status().ended());
        assertThat(ConfirmedSteps.removed(plan, recipe, d.state()).evidence().manual())
                .hasSize(2);
    }
}
