package dev.rota.coordinator.codec.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.coordinator.domain.catalogue.Release;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArtifactNameTest {
    /** The rule of the agent of d9bb2f7. */
    private static final String ACCEPTED = "[A-Za-z0-9_+~-][A-Za-z0-9._+~-]{0,127}";

    private static String sent(String name) {
        return StepCodec.artifact(new Release.ArtifactRef("ab".repeat(32), 1, name))
                .getFileName();
    }

    @Test
    void agentsAcceptTheNameOfAnyStoredRelease() {
        for (String stem : List.of("shop (1)", ".shop", "Menü", "a/b", "x.".repeat(100))) {
            assertThat(sent(stem + ".tar.gz")).matches(ACCEPTED).endsWith(".tar.gz");
        }
        assertThat(sent("-shop_1.0~rc+2.zip")).isEqualTo("-shop_1.0~rc+2.zip");
    }
}
