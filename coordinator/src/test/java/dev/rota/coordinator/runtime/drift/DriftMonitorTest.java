package dev.rota.coordinator.runtime.drift;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.Recipes;
import dev.rota.coordinator.fixture.Drive;
import dev.rota.coordinator.fixture.Situation;
import dev.rota.coordinator.runtime.agents.LiveNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DriftMonitorTest {
    @Test
    void aBuiltInRecipeThatChangedWithRotaIsNoDrift() {
        Situation before = Situation.of("sample", "1.0", "1.1", "n1", "n2")
                .recipeText(t -> t.replaceFirst("(?m)^about:.*", "about: An older recipe."));
        Drive d = Drive.of(before).until(r -> r.status().ended()).wait(Duration.ofDays(1));
        Recipes recipes = Recipes.load(null);
        String builtIn = recipes.find("sample").orElseThrow().digest();
        assertThat(builtIn).isNotEqualTo(before.plan().recipeDigest());
        assertThat(drift(d, builtIn, recipes)).isEmpty();
        assertThat(drift(d, "e".repeat(64), recipes).orElseThrow()).contains("uses another recipe", "found eeee");
    }

    private static Optional<String> drift(Drive d, String digest, Recipes recipes) {
        LiveNode agent = LiveNode.unknown().connected("1", "sample", digest, List.of(), d.now());
        return DriftMonitor.refusal(d.state(), d.state().inventory().clusters().get(0), d.view(), n -> agent, recipes);
    }
}
