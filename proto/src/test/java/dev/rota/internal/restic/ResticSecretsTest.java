package dev.rota.internal.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResticSecretsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RESTIC_PASSWORD='a b#c'",
                "export RESTIC_PASSWORD=\"a b#c\" # note",
                "\uFEFF# ours\r\n\r\n  RESTIC_PASSWORD='a b#c'  \r\n"
            })
    void aValueIsReadAsAShellReadsIt(String text) throws IOException {
        assertThat(read(text, "rw-------").variables()).containsExactly(Map.entry("RESTIC_PASSWORD", "a b#c"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RESTIC_PASSWORD=hunter two",
                "RESTIC_PASSWORD=hunter$2",
                "RESTIC_PASSWORD=hunter;2",
                "RESTIC_PASSWORD=hunter&2",
                "RESTIC_PASSWORD=hunter|2",
                "RESTIC_PASSWORD=hunter>2",
                "RESTIC_PASSWORD=hunter<2",
                "RESTIC_PASSWORD=hunter(2)",
                "RESTIC_PASSWORD_FILE=~/hunter",
                "RESTIC_PASSWORD=hunter:~",
                "export RESTIC_PASSWORD=hunter{1,2}",
                "RESTIC_PASSWORD = hunter",
                "hunter",
                "RESTIC_PASSWORD='hunter",
                "AWS_ACCESS_KEY_ID=hunter",
                ""
            })
    void anythingElseIsRefusedWithoutBeingQuoted(String text) {
        assertThatThrownBy(() -> read(text, "rw-------"))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("hunter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a~b", "s3:https://host/a?b=c#d", "a+b/c==", "a*[b]!%^@,{c}"})
    void whatAShellLeavesAloneNeedsNoQuotes(String value) throws IOException {
        assertThat(read("RESTIC_PASSWORD=" + value, "rw-------").variables()).containsValue(value);
    }

    @Test
    void aFileThatOthersCanReadIsRefused() {
        assertThatThrownBy(() -> read("RESTIC_PASSWORD=x", "rw-r--r--")).isInstanceOf(IOException.class);
    }

    @Test
    void theCredentialsAreNotSentToAnotherRepository() throws IOException {
        ResticSecrets secrets =
                read("RESTIC_PASSWORD=x\nRESTIC_REPOSITORY=rest:https://ada:hunter@backup.example.org/", "rw-------");

        assertThat(new Restic("rest:https://backup.example.org", secrets, Optional.empty()))
                .isNotNull();
        assertThat(secrets.secretValues()).contains("hunter");
        assertThatThrownBy(() -> new Restic("rest:https://other.example.org", secrets, Optional.empty()))
                .isInstanceOf(IOException.class)
                .hasMessageNotContaining("hunter");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backups",
                "-o",
                "sftp:-oProxyCommand=x:/",
                "sftp://-oProxyCommand=x/",
                "rest:https://ada:hunter@host/",
                "s3:a b",
                "https://s3.example.org/rota"
            })
    void aConfigurationCannotNameThese(String repository) {
        assertThat(Restic.locationProblem(repository)).isPresent();
    }

    private ResticSecrets read(String text, String mode) throws IOException {
        return ResticSecrets.read(Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("restic.env"), text), PosixFilePermissions.fromString(mode)));
    }
}
