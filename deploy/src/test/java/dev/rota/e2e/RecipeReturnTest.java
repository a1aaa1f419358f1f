package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Compose;
import dev.rota.contract.recipe.Recipe;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A built-in recipe with a backup must prove that a lost host comes back, in each way that it can be installed. */
class RecipeReturnTest {
    /** {@link EjabberdLostHostIT} and {@link LostHostIT} bring these back together with their coordinator. */
    private static final List<String> WITH_COORDINATOR = List.of("ejabberd", "nextcloud", "compose-compose");

    @Test
    void everyRecipeWithABackupHasAScenario() {
        List<String> needed = new ArrayList<>();
        for (Recipe recipe : Recipes.load(null).all()) {
            if (recipe.phases().containsKey(Phase.BACKUP) && !recipe.name().equals(Recipes.COMPOSE)) {
                needed.add(recipe.name());
            }
            if (recipe.phases().containsKey(Phase.BACKUP) && Compose.supports(recipe)) {
                needed.add(recipe.name() + "-compose");
            }
        }

        assertThat(Stream.concat(
                        WITH_COORDINATOR.stream(),
                        Stream.of(ReturnScenario.values()).map(ReturnScenario::installation)))
                .hasSameElementsAs(needed);
    }
}
