package dev.rota.coordinator.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.text.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The engine of formats 1 to 6 defines what stored journals mean, so neither it nor what it uses may change. */
class FrozenSourceTest {
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Path LEGACY = SOURCES.resolve("dev/rota/coordinator/legacy");

    /** Ignores white space, which belongs to the formatter. A fix to the engine goes into the live one. */
    @Test
    void theSourceIsUnchanged() throws IOException {
        String code = source(SOURCES, FrozenSourceTest::frozen).replaceAll("\\s", "");

        assertThat(Digest.sha256(code.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("e733e42bd20bdcd7f90b05bc00dec51280ebf1557316ba25f530d722492ff652");
    }

    @Test
    void itUsesNothingOfRotaButTheJournalMessages() throws IOException {
        assertThat(source(SOURCES, FrozenSourceTest::frozen).lines().filter(line -> line.contains("dev.rota.")))
                .isNotEmpty()
                .allMatch(line ->
                        line.contains("dev.rota.coordinator.legacy.") || line.contains("dev.rota.wire.journal."));
    }

    @Test
    void liveCodeUsesOnlyItsFacade() throws IOException {
        assertThat(source(Path.of("..").resolve(SOURCES), file -> true)
                        .lines()
                        .filter(line -> line.contains("coordinator.legacy.")))
                .containsOnly("import " + LegacyState.class.getName() + ";");
    }

    private static boolean frozen(Path file) {
        return file.startsWith(LEGACY) && !LEGACY.equals(file.getParent());
    }

    private static String source(Path root, Predicate<Path> selected) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(Files::isRegularFile).filter(selected).sorted().toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }
}
