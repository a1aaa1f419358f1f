package dev.rota.coordinator.runtime.agents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.recipe.Recipe;
import dev.rota.coordinator.domain.inventory.Inventory;
import dev.rota.coordinator.domain.plan.Plan;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClusterRecipesTest {
    private static final Recipes RECIPES = Recipes.load(null);
    private static final Recipe CURRENT = RECIPES.find("ejabberd").orElseThrow();
    private static final Recipe PREVIOUS = previous("ejabberd");

    private final Situation released =
            Situation.of("ejabberd", "24.12", "25.03", "n1", "n2").recipeText(text -> Recipes.text(PREVIOUS));
    private final Plan oldPlan = released.plan();
    private final Inventory.Cluster cluster =
            Drive.of(released).state().inventory().clusters().get(0);
    private final Map<String, LiveNode> nodes = new HashMap<>(Map.of("n1", upgraded(), "n2", upgraded()));
    private final ClusterRecipes revisions =
            new ClusterRecipes(() -> RECIPES, node -> nodes.getOrDefault(node, LiveNode.unknown()), cluster -> false);

    private static Recipe previous(String name) {
        return RECIPES.revisions(name).get(RECIPES.revisions(name).size() - 1);
    }

    private static LiveNode upgraded() {
        return agent(CURRENT.digest(), CURRENT, PREVIOUS, RECIPES.system(), previous("system"));
    }

    private static LiveNode agent(String digest, Recipe... reported) {
        List<String> digests = Stream.of(reported).map(Recipe::digest).toList();
        return LiveNode.unknown().connected("1", "ejabberd", digest, digests, Instant.EPOCH);
    }

    @Test
    void upgradedAgentsGetTheCurrentRevisions() {
        assertThat(revisions.product(cluster)).isSameAs(CURRENT);
        assertThat(revisions.system(cluster.nodeNames())).isSameAs(RECIPES.system());
        assertThat(revisions.warnings(
                        Situation.of("ejabberd", "24.12", "25.03", "n1", "n2").plan()))
                .isEmpty();
    }

    @Test
    void oneOldAgentKeepsItsClusterOnTheEarlierRevisions() {
        nodes.put("n2", agent(PREVIOUS.digest(), PREVIOUS, previous("system")));
        assertThat(revisions.product(cluster)).isSameAs(PREVIOUS).isNotSameAs(CURRENT);
        assertThat(revisions.system(cluster.nodeNames())).isSameAs(previous("system"));
        assertThat(revisions.observedWith(cluster, Optional.empty())).isEqualTo(PREVIOUS.digest());
        assertThat(revisions.sharesRevision(cluster, "n2")).isTrue();
        assertThat(revisions.warnings(oldPlan)).singleElement().asString().contains("earlier revision", "agent of n2");
    }

    @Test
    void aPlanKeepsItsRevisionAfterAllAgentsAreUpgraded() {
        assertThat(revisions.of(oldPlan)).containsSame(PREVIOUS);
        assertThat(revisions.lacking(PREVIOUS, cluster.nodeNames())).isEmpty();
        assertThat(revisions.observedWith(cluster, Optional.of(oldPlan))).isEqualTo(PREVIOUS.digest());
        assertThat(revisions.forRepair(cluster, Optional.of(oldPlan))).isSameAs(PREVIOUS);
    }

    @Test
    void aRepairUsesTheCurrentRevisionIfAnAgentNoLongerOffersThePlans() {
        nodes.put("n2", agent(CURRENT.digest(), CURRENT));
        assertThat(revisions.forRepair(cluster, Optional.of(oldPlan))).isSameAs(CURRENT);
    }

    @Test
    void anAgentWithAnUnknownRecipeIsNamed() {
        nodes.put("n2", agent("e".repeat(64)));
        assertThat(revisions.lacking(revisions.product(cluster), cluster.nodeNames()))
                .contains("n2");
        assertThat(revisions.sharesRevision(cluster, "n2")).isFalse();
    }
}
