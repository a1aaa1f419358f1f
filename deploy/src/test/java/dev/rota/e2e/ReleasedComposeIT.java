package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** On real Docker, the current recipe restores each release's backup of two volumes, a directory and a file. */
@Tag("packages")
class ReleasedComposeIT {
    static List<Path> backups() throws IOException {
        return RotaPackages.releases().stream()
                .map(release -> Path.of("src/test/resources/released", release, "compose.tar.gz"))
                .dropWhile(Files::notExists)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("backups")
    void everyMountIsRestored(Path backup, @TempDir Path directory) throws IOException, InterruptedException {
        try (ComposeSite site = new ComposeSite(directory, "trixie-docker", "released", ComposeSite.FIRST)) {
            site.share(backup.toAbsolutePath());
            site.sh("service_and_agent; tar -C /srv -xf /shared/compose.tar.gz");
            site.sh("write_contents later; touch uploads/new");

            site.sh("for name in stop restore start undrain; do phase $name --back; done");

            assertThat(site.sh("cat \"${contents[@]}\"; stat -c '%n %u:%g %a' uploads/*; policies"))
                    .isEqualTo("before\n".repeat(4) + "uploads/row 33:34 640\nalways");
        }
    }
}
