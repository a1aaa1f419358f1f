package dev.rota.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownCoordinatorsTest {
    @TempDir
    Path directory;

    @Test
    void learnedAddressesFollowTheConfiguredOnesAndSurviveARestart() throws IOException {
        new KnownCoordinators(List.of("proxy:443"), directory)
                .learn(List.of("c1:7443", "[::1]:7443", "dns:///x:1", "c2:99999", "c3:1\nc4:1"));

        KnownCoordinators restarted = new KnownCoordinators(List.of("proxy:443", "c1:7443"), directory);
        assertThat(restarted.all()).containsExactly("proxy:443", "c1:7443", "[::1]:7443");

        restarted.learn(List.of());
        assertThat(new KnownCoordinators(List.of("proxy:443"), directory).all()).containsExactly("proxy:443");
    }
}
