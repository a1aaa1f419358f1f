package dev.rota.agent.action.compose.rule;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonPrimitive;
import dev.rota.agent.action.compose.host.HostFiles;
import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.JsonFields;
import dev.rota.agent.action.compose.model.ProjectConfig;
import dev.rota.secret.Redactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ContainerSecretsTest {
    private static String redacted(String variable, String more, String log) {
        Container container = Container.of(JsonFields.parse("""
                {"Name": "/wiki-web-1", "Config": {"Image": "postgres:16.4-alpine", "Env": [%s],
                 "Cmd": ["redis-server", "--requirepass", "cmd-Zq81xT", "--port", "6379"]} %s}
                """.formatted(new JsonPrimitive(variable), more)));
        return new Redactor(ContainerSecrets.of(List.of(container), HostFiles::secret)).text(log);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DATABASE_URL=postgres://app:Zq81xTr0pLm4@db/app | DATABASE_URL=postgres://app:***@db/app
            REDIS=redis://:p@ss-word@cache:6379             | REDIS=redis://:***@cache:6379
            DATABASE_URL=postgres://app:postgres@db/app     | DATABASE_URL=postgres://app***db/app
            PGPASSWORD=secret                               | PGPASSWORD=***
            GITEA__database__PASSWD=hunter22                | GITEA__database__PASSWD=***
            SECRET_KEY_BASE=0123456789abcdef                | SECRET_KEY_BASE=***
            ADMIN_TOKEN=/base64+may/begin=so                | ADMIN_TOKEN=***
            CONNECTION=Host=db;Password=hunter22;Port=5432  | CONNECTION=Host=db;Password=***;Port=5432
            """)
    void aVariableLosesItsSecret(String variable, String shown) {
        assertThat(redacted(variable, "", variable)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KEYCLOAK_VERSION=24.0.1-final",
                "POSTGRES_PASSWORD=postgres",
                "ALLOW_EMPTY_PASSWORD=yes",
                "PASSWORD_LOGIN=disabled",
                "TOKEN_LIFETIME=86400000",
                "AUTH_URL=https://login.example.org/realms/main",
                "DB_PASSWORD_FILE=/run/secrets/db",
                "PWD=/var/www/html"
            })
    void otherSettingsStayReadable(String variable) {
        assertThat(redacted(variable, "", variable)).isEqualTo(variable);
    }

    @Test
    void aPasswordInTheCommandIsFound() {
        assertThat(redacted("A=b", "", "wrong cmd-Zq81xT on 6379")).isEqualTo("wrong *** on 6379");
    }

    @ParameterizedTest
    @CsvSource({"A=b, /run/secrets/db", "DB_PASSWORD_FILE=/etc/db, /etc/db"})
    void aMountedSecretIsRead(String variable, String path, @TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("db"), "file-Zq81xT\n");
        String mounts = ", \"Mounts\": [{\"Type\": \"bind\", \"Source\": \"%s\", \"Destination\": \"%s\"}]"
                .formatted(file, path);

        assertThat(redacted(variable, mounts, "denied: file-Zq81xT")).isEqualTo("denied: ***");
    }

    @Test
    void theFilesNameTheSecretsOfContainersThatDoNotExistYet(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("db"), "file-Zq81xT\n");
        ProjectConfig config = new ProjectConfig(JsonFields.parse("""
                {"name": "wiki", "services": {"web": {"image": "wiki:2", "environment": {"API_KEY": "new-Zq81xT"}}},
                 "secrets": {"a": {"file": "%s"}, "b": {"environment": "MAIL"}, "c": {"file": "/absent"}}}
                """.formatted(file)));

        assertThat(ContainerSecrets.of(config, "TAG=2.0.0-rc1\nMAIL='env-Zq81xT' # relay\n", HostFiles::secret))
                .containsExactlyInAnyOrder("new-Zq81xT", "file-Zq81xT", "env-Zq81xT");
    }
}
