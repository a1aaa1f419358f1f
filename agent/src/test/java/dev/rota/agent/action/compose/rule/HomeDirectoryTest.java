package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class HomeDirectoryTest {
    private static final Path PROJECT = Path.of("/srv/flows");

    @Test
    void theMountsShowWhoseHomeWasMeant() {
        List<Path> bound = List.of(Path.of("/srv/flows/data"), Path.of("/home/ops/data"), Path.of("/etc/localtime"));
        assertThat(HomeDirectory.of("volumes: [./data:/a, ~/data/:/b]", PROJECT, bound))
                .contains(Path.of("/home/ops"));
        assertThat(HomeDirectory.of("- \"${HOME}/data:/b\"", PROJECT, bound)).contains(Path.of("/home/ops"));
        assertThat(HomeDirectory.of("volumes: [./data:/a]", PROJECT, bound)).isEmpty();
        assertThat(HomeDirectory.of("volumes: [~/other:/a]", PROJECT, bound)).isEmpty();
    }

    @Test
    void aVariableMayNameTheParentOfTheMounts() {
        List<Path> bound = List.of(Path.of("/home/ops/.meet-cfg/web"), Path.of("/home/ops/.meet-cfg/prosody/config"));
        assertThat(HomeDirectory.of("CONFIG=~/.meet-cfg", PROJECT, bound)).contains(Path.of("/home/ops"));
    }
}
