package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.protocol.Phase;
import dev.rota.contract.recipe.Availability;
import dev.rota.contract.recipe.Recipe;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityReaderTest {
    private static final String BASE = """
            format: 1
            recipe: vault
            version: {detect: {run: [v], capture: '(?<version>.+)'}}
            path: {rule: direct}
            members: {run: [m], each: '(?<member>.+)'}
            health: [{tcp: "127.0.0.1:1"}]
            installed: /opt/vault
            phases: {finalize: {once: true, do: [{run: [f]}]}}
            """;

    @Test
    void theKeysAreOptional() {
        assertThat(RecipeLoader.load(BASE, "vault.yaml").availability())
                .isEqualTo(new Availability(false, Optional.empty(), List.of(), true, Set.of()));
    }

    @Test
    void allKeysAreRead() {
        Recipe recipe = RecipeLoader.load(BASE + """
                quorum: majority
                voters: {run: [l], each: '(?<member>.+)'}
                ok_to_stop: [{run: [spare]}]
                while_stopped: [backup]
                """, "vault.yaml");

        assertThat(recipe.availability().quorum()).isTrue();
        assertThat(recipe.availability().voters()).isPresent();
        assertThat(recipe.availability().okToStop()).hasSize(1);
        assertThat(Stream.of(Phase.BACKUP, Phase.DRAIN, Phase.INSTALL).map(recipe::worksWhileStopped))
                .containsExactly(true, false, true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quorum: 2                               | majority
            quorum: true                            | majority
            voters: {run: [l], each: '(?<name>.+)'} | member
            downgrade: {update: true, upgrade: true} | until-last-drain
            downgrade: {update: true}               | upgrade
            while_stopped: [install]                | backup
            rollback: {finalize: {do: [{run: [f]}]}} | not allowed in a rollback
            """)
    void aWrongValueIsReportedWithItsLine(String line, String hint) {
        assertThatThrownBy(() -> RecipeLoader.load(BASE + line + "\n", "vault.yaml"))
                .hasMessageContaining("vault.yaml:9:")
                .hasMessageContaining(hint);
    }

    @Test
    void aProductWithoutAClusterHasNoQuorum() {
        assertThatThrownBy(() -> RecipeLoader.load(BASE + "clustered: false\nquorum: majority\n", "vault.yaml"))
                .hasMessageContaining("has no 'quorum'");
    }
}
