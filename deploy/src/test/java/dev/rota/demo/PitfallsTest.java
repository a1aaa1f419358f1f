package dev.rota.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code deploy/doc/contributing/pitfalls.md} names tests that are there. */
class PitfallsTest {
    private static final Pattern NAMED = Pattern.compile("`(\\w+(?:Test|IT))\\.(\\w+)`");

    @Test
    void everyPitfallHasATest() throws IOException {
        Path repository = Path.of("").toAbsolutePath().resolveSibling("");
        Map<String, String> sources = new TreeMap<>();
        try (Stream<Path> files = Files.walk(repository, 12)) {
            for (Path file : files.filter(f -> f.toString().matches(".*/src/test/java/.*(Test|IT)\\.java"))
                    .toList()) {
                String name = file.toString().replaceFirst(".*/", "").replace(".java", "");
                sources.merge(name, Files.readString(file), String::concat);
            }
        }
        List<String> rows = Files.readAllLines(repository.resolve("deploy/doc/contributing/pitfalls.md")).stream()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| pitfall"))
                .toList();
        assertThat(rows).hasSizeGreaterThan(50);
        List<String> missing = new ArrayList<>();
        for (String row : rows) {
            Matcher test = NAMED.matcher(row);
            boolean named = row.endsWith("| the same |");
            while (test.find()) {
                named = true;
                if (!sources.getOrDefault(test.group(1), "").contains("void " + test.group(2) + "(")) {
                    missing.add(test.group());
                }
            }
            if (!named) {
                missing.add(row);
            }
        }
        assertThat(missing).isEmpty();
    }
}
