package dev.rota.hold;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * What {@code rota why} prints for each kind of hold, from the rollout to the screen.
 * {@code -Dgolden.rewrite=true} writes the files; read the difference before committing it.
 */
class HoldScreensTest {
    private static final Path ROOT = Path.of("src", "test", "resources", "golden", "hold");
    private static final Path DOCUMENTED = Path.of("doc", "reference", "codes.md");
    /** Those of a terminal, less the prompt. */
    private static final int LINES = 23;

    private static final Pattern CODE = Pattern.compile("\\Achat-1: \\w+ \\(([A-Z_]+)\\)\n");

    /** A hold must be resolvable from this many lines. */
    private static final int FIRST_LINES = 5;

    @TestFactory
    Stream<DynamicTest> everyHoldFitsAScreenAndSaysWhatToDo() {
        return Holds.screens().entrySet().stream()
                .map(e -> DynamicTest.dynamicTest(e.getKey(), () -> check(e.getKey(), e.getValue())));
    }

    private static void check(String name, String actual) throws IOException {
        Path file = ROOT.resolve(name + ".txt");
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.createDirectories(ROOT);
            Files.writeString(file, actual);
        }
        assertThat(actual).as("%s (-Dgolden.rewrite=true rewrites it)", file).isEqualTo(Files.readString(file));
        assertThat(actual.lines()).as(actual).hasSizeLessThanOrEqualTo(LINES);
        assertThat(actual).doesNotContain("Exception", "\tat ").contains("\n  rota ");
    }

    @TestFactory
    Stream<DynamicTest> theFirstLinesOfAHoldGiveTheWholeCauseAndACommand() {
        Map<String, String> held = new TreeMap<>(Holds.screens());
        held.values().removeIf(screen -> !screen.matches("(?s)chat-1: (held|paused)\\b.*"));
        assertThat(held).containsKeys("step-failed", "node-unhealthy", "manual-step", "paused-after-canary");
        return held.keySet().stream()
                .map(name -> DynamicTest.dynamicTest(name, () -> {
                    assertThat(firstLines(held.get(name)))
                            .containsPattern("\\A.*\n {2}cause +\\S")
                            .containsPattern("\n {2}next +rota rollouts \\w+ r[12].*\n {15}\\S");
                    assertThat(held.get(name)).doesNotContain("full cause");
                }));
    }

    @Test
    void theFirstLinesNameTheNodeAtFaultAndTheRemedy() {
        Map<String, String> screens = Holds.screens();

        assertThat(firstLines(screens.get("step-failed")))
                .contains("n2 failed to start: the process exited", "fix the cause on n2 (rota logs r1)");
        assertThat(firstLines(screens.get("step-timed-out"))).contains("slow or hanging on n1");
        assertThat(firstLines(screens.get("node-unhealthy")))
                .contains("n2 cannot be taken out: n3 is not serving", "bring n3 back into service");
        assertThat(firstLines(screens.get("version-wrong"))).contains("expected version 23.04, found 23.01");
        assertThat(firstLines(screens.get("manual-step"))).contains("run 1 SQL statement", "confirm r1 m1");
        assertThat(firstLines(screens.get("all-held"))).contains("the storage is failing", "rota hold --release");
        assertThat(firstLines(screens.get("no-window"))).contains("rota windows add");
        assertThat(firstLines(screens.get("stale-plan"))).contains("rota rollouts abort r1", "new plan");
    }

    private static String firstLines(@Nullable String screen) {
        return String.valueOf(screen).lines().limit(FIRST_LINES).collect(Collectors.joining("\n"));
    }

    @Test
    void everyDocumentedCodeHasAScreenAndEveryCodeOnAScreenIsDocumented() throws IOException {
        Set<String> shown = Holds.screens().values().stream()
                .map(CODE::matcher)
                .filter(Matcher::find)
                .map(m -> m.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(shown).isEqualTo(documented());
    }

    private static Set<String> documented() throws IOException {
        return Files.readAllLines(DOCUMENTED).stream()
                .dropWhile(l -> !l.equals("## Holds"))
                .skip(1)
                .takeWhile(l -> !l.startsWith("## "))
                .filter(l -> l.matches("\\| [A-Z_, ]+ \\|.*"))
                .flatMap(l -> Stream.of(l.split("\\|", 3)[1].strip().split(", ")))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
