package dev.rota.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.SettingsLoader;
import dev.rota.contract.loader.RecipeLoader;
import dev.rota.contract.yaml.ConfigException;
import dev.rota.coordinator.config.CoordinatorConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Loads the manual's YAML examples with the real loaders. An example names its kind in its first line, and may omit keys. GuideTest covers
 * the recipe guide, and the CLI's RunTest the script.
 */
class YamlExamplesTest {
    private static final String COORDINATOR = """
            name: c1
            data: data
            listen: 127.0.0.1:7443
            clusters: {chat: {recipe: ejabberd, nodes: [{name: n1}]}}
            """;
    private static final String AGENT = """
            node: n1
            coordinators: ["127.0.0.1:7443"]
            tls: {ca: ca.pem, cert: cert.pem, key: key.pem}
            recipe: ejabberd
            """;
    private static final String RECIPE = """
            format: 1
            recipe: shop
            clustered: true
            members: {run: [shop, members], each: '(?<member>.+)'}
            version: {detect: {run: [shop, version], capture: '(?<version>.+)'}}
            path: {rule: direct}
            health: [{run: [shop, status]}]
            installed: /opt/shop
            phases:
            """;
    private static final String PHASES = """
              stop: {do: [{run: [shop, stop]}]}
              install: {do: [{run: [shop, install]}]}
              start: {do: [{run: [shop, start]}]}
            """;

    @TempDir
    private Path directory;

    static Stream<Arguments> examples() throws IOException {
        return ManualPage.all().stream()
                .filter(page -> !page.file().endsWith("write-a-recipe.md"))
                .flatMap(page -> page.blocks("yaml").stream().map(example -> Arguments.of(page, example)));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("examples")
    void theExampleLoads(ManualPage page, String example) throws IOException {
        String kind = example.lines().findFirst().orElseThrow();
        switch (kind) {
            case "# coordinator.yaml" -> CoordinatorConfig.load(write(complete(example, COORDINATOR)));
            case "# agent.yaml" -> loadAgent(write(complete(example, AGENT)));
            case "# recipe" -> RecipeLoader.load(completeRecipe(example), page.toString());
            case "# script" ->
                assertThat(page.file().getFileName().toString()).isIn("scripts.md", "backups.md", "README.md");
            default -> throw new AssertionError(page + " has an example of no known kind: " + kind);
        }
    }

    /** The certificates, directories and users of an example do not exist here. */
    private static void loadAgent(Path file) {
        ConfigException refused = catchThrowableOfType(
                ConfigException.class, () -> SettingsLoader.load(file, new HostChecks(Clock.systemUTC())));
        assertThat(refused.getMessage().lines()).allMatch(line -> line.matches(".*(\\.pem\\b|\\buser\\b).*"));
    }

    /** Writes a configuration, and the secret files that it names. */
    private Path write(String text) throws IOException {
        Matcher secret = Pattern.compile("file: /etc/rota/([\\w-]+)").matcher(text);
        while (secret.find()) {
            Path file = Files.writeString(directory.resolve(secret.group(1)), "https://example.org/secret");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        }
        return Files.writeString(directory.resolve("example.yaml"), text.replace("/etc/rota/", ""));
    }

    private static String complete(String example, String defaults) {
        return example + missing(example, defaults);
    }

    private static String completeRecipe(String example) {
        return complete(example, RECIPE).replaceFirst("(?m)^phases:.*\n", "$0" + missing(example, PHASES));
    }

    /** The lines of the defaults whose key the example lacks. */
    private static String missing(String example, String defaults) {
        return defaults.lines()
                .filter(line -> !example.contains("\n" + line.substring(0, line.indexOf(':') + 1)))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }
}
