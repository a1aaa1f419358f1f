package dev.rota.coordinator.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.yaml.YamlDocument;
import dev.rota.contract.yaml.YamlMap;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedSettingsTest {
    private static final String SHARED = "review: always\nclusters:\n  chat: {approval: required}\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name: c1\ndata: d\nlisten: a:1\n" + SHARED,
                "---\r\nreview: 'always'\r\ncoordinators:\r\n- name: c1\r\n# ours\r\n  peer: a:2\r\nclusters: {chat: {approval: required}}\r\n\"name\": c1\r\n...\r\n",
                "{\"name\": \"c1\", \"review\": \"always\", \"clusters\": {\"chat\": {\"approval\": \"required\"}}}",
                "  name: c1\n  review: always\n  clusters:\n    chat: {approval: required}\n"
            })
    void theCopyHasOnlyTheSharedKeysWhateverTheLayout(String text) {
        YamlMap copy = YamlDocument.parse("name: c2\n" + SharedSettings.without(text, SharedSettings.OWN), "copy")
                .map();

        copy.problems().throwIfAny();
        assertThat(copy.keys()).containsExactly("name", "review", "clusters");
        assertThat(digests(copy))
                .isEqualTo(digests(YamlDocument.parse(SHARED, "shared").map()));
    }

    private static Map<String, String> digests(YamlMap map) {
        return SharedSettings.digests(map, node -> Path.of("unused"));
    }
}
