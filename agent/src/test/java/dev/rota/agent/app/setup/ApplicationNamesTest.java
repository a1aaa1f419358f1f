package dev.rota.agent.app.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.recipe.ComposeProducts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationNamesTest {
    @Test
    void aTakenNameGivesWayToTheLongerOneAndThenToANumber() {
        ApplicationNames names = new ApplicationNames(List.of("sonarr"));
        List<String> wanted = List.of("sonarr", "media-sonarr");

        assertThat(List.of(names.take(wanted), names.take(wanted), names.take(wanted)))
                .containsExactly("media-sonarr", "sonarr-2", "sonarr-3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "My.App",
                "_",
                "-x",
                "2fauth",
                "a-project-whose-name-is-far-longer-than-the-name-of-any-node-may-be"
            })
    void everyNameIsValidForAProduct(String text) {
        ApplicationNames names = new ApplicationNames(List.of());

        assertThat(List.of(names.take(List.of(text)), names.take(List.of(text))))
                .doesNotHaveDuplicates()
                .map(ComposeProducts::of)
                .allMatch(product -> ComposeProducts.isApplication(product) && product.length() <= 63);
    }
}
