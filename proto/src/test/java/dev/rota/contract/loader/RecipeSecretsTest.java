package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecipeSecretsTest {
    private static List<String> lint(String parameters, String action) {
        String text = """
                format: 1
                recipe: shop
                clustered: false
                version: {detect: {run: [v], capture: '(?<version>.+)'}}
                path: {rule: direct}
                health: [{file: /opt}]
                installed: /opt
                parameters: {%s}
                phases: {verify: {do: [%s]}}
                """.formatted(parameters, action);
        return RecipeLint.warnings(RecipeLoader.load(text, "shop.yaml"), text, "shop.yaml").stream()
                .map(finding -> finding.line() + ": " + finding.text())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{run: [x, '--password=${pin}']}",
                "{run: [x], until: [{run: [y, '${pin}']}]}",
                "{service: {start: [x, '${pin}'], pid: /run/x.pid}}"
            })
    void lintWarnsOfASecretOnACommandLine(String action) {
        assertThat(lint("pin: {secret: true}", action))
                .singleElement()
                .asString()
                .startsWith("9: '${pin}' puts a secret on a command line");
    }

    @Test
    void lintFollowsDefaults() {
        assertThat(lint("pin: {secret: true}, dsn: {default: 'u:${pin}@db'}", "{run: [x, '${dsn}']}"))
                .singleElement()
                .asString()
                .contains("'${dsn}' puts a secret");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "password | {} | looks like a secret",
                "api-key | {} | looks like a secret",
                "db_pass | {} | looks like a secret",
                "password | {secret: true, default: changeme} | sees the default",
                "password | {secret: true} |",
                "password | {secret: false} |",
                "password_file | {} |",
                "bypass | {} |"
            })
    void lintChecksDeclarations(String name, String declaration, String warning) {
        List<String> found =
                lint(name + ": " + declaration, "{run: [x], env: {P: '${" + name + "}'}, stdin: '${" + name + "}'}");

        assertThat(found).hasSize(warning == null ? 0 : 1).allMatch(text -> text.contains(warning));
    }

    @Test
    void secretIsTrueOrFalse() {
        assertThatThrownBy(() -> lint("pin: {secret: yes}", "{run: [x, '${pin}']}"))
                .hasMessageContaining("expected true or false, found 'yes'");
    }

    @ParameterizedTest
    @CsvSource({
        "ejabberd, balancer_authorization test_password",
        "seafile, test_token test_password balancer_authorization",
        "mattermost, announce token test_token test_password"
    })
    void builtInRecipesMarkTheirSecrets(String name, String parameters) {
        assertThat(Recipes.load(null).find(name).orElseThrow().secretParameters())
                .containsExactly(parameters.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "mattermost | ${database_password} | db:5432:*:mm\\:user:pw-1",
                "mattermost | ${database_password} | password = \"pw-1\"",
                "mattermost | config.json | `  \"DataSource\": \"postgres://mmuser:pw-1@db:5432/mm?sslmode=disable\",`",
                "mattermost | config.json | `  \"DataSource\": \"mmuser:pw-1@tcp(db:3306)/mm\",`",
                "mattermost | config.json | `  \"SMTPPassword\": \"pw-1\", \"SMTPServer\": \"mail\",`",
                "nextcloud | ${database_password} | password=pw-1",
                "nextcloud | config.php | `  'dbpassword' => 'pw-1', 'dbuser' => 'nc',`",
                "seafile | seafile.conf | password = pw-1",
                "seafile | .env | SEAFILE_MYSQL_DB_PASSWORD='pw-1'",
                "seafile | seahub_settings.py | `  'PASSWORD': 'pw-1',`",
                "seafile | seahub_settings.py | SECRET_KEY = \"pw-1\"",
                "etcd | ${credentials} | root:pw-1",
                "patroni | ${config} | `      password: \"pw-1\"`",
                "rabbitmq | cookie | pw-1",
                "rabbitmq | environment | RABBITMQ_ERLANG_COOKIE=pw-1",
                "rabbitmq | environment | RABBITMQ_CTL_ERL_ARGS=-setcookie pw-1 -hidden",
                "ejabberd | ${secrets_file} | `  sql_password: \"pw-1\" # production`",
                "redis | ${flavour}.conf | requirepass \"pw-1\"",
                "redis | sentinel.conf | sentinel auth-pass mymaster pw-1",
                "ejabberd | ${secrets_file} | sql_password: pw-1",
                "ejabberd | environment | EJABBERD_MACRO_SQL_PASSWORD=pw-1"
            })
    void builtInRecipesFindTheProductsSecrets(String name, String file, String line) {
        Stream<String> found = Recipes.load(null).find(name).orElseThrow().installation().secrets().stream()
                .filter(secrets -> secrets.path().endsWith(file))
                .flatMap(secrets -> values(secrets.pattern(), "\r\n" + line + "\r\n"));

        assertThat(found).containsOnly("pw-1");
    }

    private static Stream<String> values(String pattern, String text) {
        Matcher found = Pattern.compile(pattern, Pattern.MULTILINE).matcher(text);
        Stream.Builder<String> values = Stream.builder();
        while (found.find()) {
            values.add(found.group("value"));
        }
        return values.build();
    }
}
