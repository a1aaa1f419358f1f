package dev.rota.agent.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.agent.TestAuthority;
import dev.rota.agent.config.HostChecks;
import dev.rota.agent.config.Settings;
import dev.rota.agent.config.SettingsLoader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.Arrays;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretParametersTest {
    private final String secret = "Zq" + UUID.randomUUID();
    private final StringWriter shown = new StringWriter();

    @TempDir
    Path dir;

    @BeforeEach
    void recipe() throws IOException {
        new TestAuthority().agent(dir.resolve("tls"), "n1");
        Files.createDirectory(dir.resolve("recipes"));
        Files.writeString(dir.resolve("recipes/shop.yaml"), """
                format: 1
                recipe: shop
                clustered: false
                version: {detect: {run: [echo, "1.0"], capture: '(?<version>.+)'}}
                path: {rule: direct}
                parameters:
                  password: {secret: true}
                  cookie: {secret: true, default: ""}
                  other: {default: ""}
                discover: {run: [sh, "%s/discover"], each: '^(?<name>\\w+)=(?<value>.*)$'}
                health: [{run: [sh, -c, 'echo "$@"; exit 1', sh, "${password}", "${cookie}", "${other}"]}]
                installed: /opt/shop
                phases:
                  stop: {do: [{run: [sh, -c, 'cat; exit 1', "${password}"], stdin: "${password}", env: {P: "${password}"}}]}
                """.formatted(dir));
        Files.writeString(dir.resolve("discover"), "");
    }

    private Path config(String parameters) throws IOException {
        return Files.writeString(dir.resolve("agent.yaml"), """
                node: n1
                coordinators: ["localhost:1"]
                data: var
                tls: {ca: tls/ca.pem, cert: tls/cert.pem, key: tls/key.pem}
                recipe: shop
                recipes: recipes
                parameters: {%s}
                """.formatted(parameters));
    }

    private Path file(byte[] content, String mode) throws IOException {
        return Files.setPosixFilePermissions(
                Files.write(dir.resolve("pw"), content), PosixFilePermissions.fromString(mode));
    }

    private Settings load(String parameters) throws IOException {
        return SettingsLoader.load(config(parameters), new HostChecks(Clock.systemUTC()));
    }

    private int run(Object... words) {
        PrintWriter out = new PrintWriter(shown, true);
        return RotaAgent.run(Arrays.stream(words).map(Object::toString).toArray(String[]::new), out, out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"~/p ä#", "~/p ä#\n", "~/p ä#\r\n", "\uFEFF~/p ä#\r\n\r\n"})
    void aFileIsReadAsEditorsWriteIt(String content) throws IOException {
        file(content.getBytes(StandardCharsets.UTF_8), "rw-r-----");

        assertThat(load("password: {file: pw}").parameters()).containsEntry("password", "~/p ä#");
    }

    @Test
    void aValueFromTheEnvironmentIsSecretWithoutAMarkInTheRecipe() throws IOException {
        Settings settings = load("password: x, other: {env: PATH}");

        assertThat(settings.parameters()).containsEntry("other", System.getenv("PATH"));
        assertThat(settings.recipe().secretParameters()).contains("other");
        assertThat(settings.recipe().digest())
                .isEqualTo(load("password: x").recipe().digest());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{file: pw} | UTF-8 | rw-r--r-- | is accessible to other users (rw-r--r--); run: chmod 600",
                "{file: pw} | UTF-16LE | rw------- | has a control character",
                "{file: absent} | UTF-8 | rw------- | absent: there is no such file",
                "{file: tls} | UTF-8 | rw------- | this is a directory",
                "{env: ROTA_TEST_UNSET} | UTF-8 | rw------- | ROTA_TEST_UNSET is not set",
                "{env: $SECRET} | UTF-8 | rw------- | without $",
                "{SECRET} | UTF-8 | rw------- | expected text, {file: PATH} or {env: NAME}",
                "{file: pw, env: PATH} | UTF-8 | rw------- | expected text, {file: PATH} or {env: NAME}"
            })
    void aBadSourceIsReportedWithoutTheSecret(String value, String charset, String mode, String problem)
            throws IOException {
        file(secret.getBytes(charset), mode);

        assertThat(run("check", "--config", config("password: " + value.replace("SECRET", secret))))
                .isEqualTo(2);
        assertThat(shown.toString()).contains("agent.yaml:7:", problem).doesNotContain(secret);
    }

    @Test
    void anEmptyFileIsAnError() throws IOException {
        file(new byte[] {'\n'}, "rw-------");

        assertThat(run("check", "--config", config("password: {file: pw}"))).isEqualTo(2);
        assertThat(shown.toString()).contains("pw is empty");
    }

    @ParameterizedTest
    @CsvSource({"rw-r--r--, true", "rw-------, false"})
    void checkWarnsOfAnInlineSecretThatEveryoneCanRead(String mode, boolean warns) throws IOException {
        Path config =
                Files.setPosixFilePermissions(config("password: " + secret), PosixFilePermissions.fromString(mode));

        assertThat(run("check", "--config", config)).isZero();
        assertThat(shown.toString().contains("holds the secret 'password'")).isEqualTo(warns);
    }

    @ParameterizedTest
    @CsvSource({"0, 'discovered cookie: ***'", "1, 'discovery failed: cannot query the installation: cookie=***'"})
    void observeShowsNeitherConfiguredNorDiscoveredSecrets(int exit, String line) throws IOException {
        String cookie = "c" + UUID.randomUUID();
        Files.writeString(dir.resolve("discover"), "echo cookie=" + cookie + "; exit " + exit);

        assertThat(run("observe", "--config", config("password: " + secret))).isZero();

        assertThat(shown.toString())
                .contains("version: 1.0", "healthy: no: ***", line)
                .doesNotContain(secret, cookie);
    }

    @Test
    void tryShowsNoSecret() throws IOException {
        Path recipe = dir.resolve("recipes/shop.yaml");
        Path config = config("password: " + secret);

        assertThat(run("try", recipe, "--phase", "stop", "--dry-run", "--config", config))
                .isZero();
        assertThat(run("try", recipe, "--phase", "stop", "--yes", "--config", config))
                .isEqualTo(1);

        assertThat(shown.toString())
                .contains("with P=***", "reads ***", "EXIT_STATUS: ***")
                .doesNotContain(secret);
    }
}
