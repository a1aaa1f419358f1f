package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rota.contract.recipe.Recipe;
import dev.rota.contract.recipe.RehearsalSpec;
import dev.rota.contract.recipe.RehearsalSpec.Stage;
import dev.rota.contract.yaml.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RehearsalSectionTest {
    private static final String RECIPE = """
            format: 1
            recipe: shop
            clustered: false
            version: {detect: {run: [cat, /version], capture: '(?<version>[0-9.]+)'}}
            path: {rule: direct}
            health: [{file: /version}]
            installed: /opt/shop
            phases: {check: {do: [{run: [check]}]}}
            """;
    private static final String SECTION = """
            rehearsal:
              backup: {do: [{run: [dump, "${backup.dir}"]}]}
              restore: {do: [{run: [load, "${rehearsal.dir}", "${sql.dir}"]}]}
              start: {do: [{run: [start]}]}
              stop: {do: [{run: [stop]}]}
            """;

    private static Recipe load(String text) {
        return RecipeLoader.load(text, "shop.yaml");
    }

    @Test
    void readsTheSectionAndKeepsItInCopies() {
        Recipe recipe = load(RECIPE + SECTION + """
                  schema: {run: [list], within: 1m}
                  mounts: [{path: /data, from: "${rehearsal.dir}/data", when: {node.name: n1}}]
                """);

        RehearsalSpec section = recipe.withQuorum().rehearsal().orElseThrow();
        assertThat(section.stages())
                .containsOnlyKeys(Stage.BACKUP, Stage.RESTORE, Stage.SCHEMA, Stage.START, Stage.STOP);
        assertThat(section.mounts().get(0).appliesTo(Map.of("node.name", "n1"))).isTrue();
        assertThat(section.mounts().get(0).appliesTo(Map.of("node.name", "n2"))).isFalse();
        assertThat(load(RECIPE).rehearsal()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            verify: {do: [{service: {unit: shop, do: stop}}]} | cannot change production
            stage: {do: [{service: {stop: /run/shop.pid}}]} | cannot change production
            stage: {do: [{package: {name: shop, do: install}}]} | cannot change production
            stage: {do: [{remove: {paths: [/opt/shop/old]}}]} | may write only below
            stage: {do: [{unpack: {from: /a, to: "${rehearsal.dir}/../b"}}]} | may write only below
            migrate: {do: [{fetch: artifact}]} | has no network
            migrate: {do: [{run: ["${peer.name}"]}]} | peer.name
            migrate: {do: []} | at least one action
            migrate: {once: true, do: [{run: [a]}]} | once
            schema: {do: [{http: {get: "http://localhost/"}}]} | can only run commands
            mounts: [{path: /data, from: /data}] | expected a path below
            mounts: [{path: data, from: "${rehearsal.dir}"}] | absolute path
            verfy: {} | verify
            """)
    void refuses(String line, String message) {
        assertThatThrownBy(() -> load(RECIPE + SECTION + "  " + line + "\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @Test
    void needsItsStagesAndKeepsItsValueToItself() {
        assertThatThrownBy(() -> load(RECIPE + SECTION.replaceAll("  restore.*\n", "")))
                .hasMessageContaining("'restore' is missing");
        assertThatThrownBy(() -> load(RECIPE.replace("[check]", "[\"${rehearsal.dir}\"]") + SECTION))
                .hasMessageContaining("rehearsal.dir");
    }

    @Test
    void warnsOfARehearsalThatProvesLittle() {
        assertThat(RecipeLint.warnings(load(RECIPE + SECTION), RECIPE + SECTION, "shop.yaml"))
                .extracting(RecipeLint.Finding::text)
                .anyMatch(text -> text.contains("add 'schema'"))
                .anyMatch(text -> text.contains("nothing proves that the copy has started"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            evidence: [{tested: ["2.0", "1.0"], for: [soft]}] | oldest first
            evidence: [{tested: ["1.0"], for: [soft]}] | at least two releases
            evidence: [{for: [soft]}] | either tested
            evidence: [{promised: the manual}] | key 'for' is missing
            evidence: [{promised: the manual, for: [fast]}] | rollback
            smoke: [{title: a, file: /a}, {title: a, file: /b}] | already a smoke test 'a'
            smoke: [{title: a}] | a condition
            doctor: [nothing] | action in the phase check
            """)
    void refusesEvidenceAndTestsThatSayNothing(String line, String message) {
        assertThatThrownBy(() -> load(RECIPE + line + "\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }
}
