package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How Seafile's recipe checks database settings, and checks and corrects upgrade SQL. The database client is a mock. */
class SeafileSqlTest {
    private static final String UPGRADE = "seafile-pro-server-13.0.2/upgrade/";
    private static final String PASSWORD = "it's $a \\ & secret";
    private static final String ENVIRONMENT = """
            SEAFILE_MYSQL_DB_HOST=127.0.0.1 # comment
            export SEAFILE_MYSQL_DB_CCNET_DB_NAME="ccnet-db"
            SEAFILE_MYSQL_DB_PASSWORD='it'"'"'s $a \\ & secret'
            """;

    @TempDir
    private Path top;

    private RecipeRun seafile;

    @BeforeEach
    void installation() throws IOException {
        seafile = new RecipeRun("seafile", top)
                .with("top", top.toString())
                .with("releases", top.toString())
                .with("package", "seafile-pro-server")
                .with("databases", "ccnet-db seafile_db seahub_db")
                .with("release.previous", "10.0.1")
                .with("release.version", "13.0.2")
                .with("hop.migrations", "upgrade_10.0_11.0.sh")
                .with("migration.accepted", "")
                .with("hop.id", "r1.1")
                .with("node.name", "n1");
        Files.createSymbolicLink(top.resolve("13.0.2"), Path.of("."));
        seafile.text("conf/ccnet.conf", "[Database]\nDB = ccnet-db\n");
        seafile.text("conf/.env", ENVIRONMENT);
        seafile.text("password", PASSWORD);
        seafile.text("version", "8.4.2\n");
        seafile.text("columns", "seahub_db\tt\ta\nseahub_db\torg_saml_config\tid\n");
        seafile.program("mysql", """
                cd "${0%/*}/.." && echo "$*" >>arguments
                case $* in *--user=stranger*) exec cat version ;; esac
                [ "$1" != --no-defaults ] || [ "$MYSQL_PWD" = "$(cat password)" ] || exit 1
                cat version columns""");
        seafile.executable(
                UPGRADE + "upgrade_10.0_11.0.sh",
                "cp sql/11.0.0/mysql/seahub.sql ../../executed; env | grep ^SEAFILE_MYSQL >../../exported");
        sql(11, "");
    }

    private Path sql(int major, String statements) throws IOException {
        return seafile.text(UPGRADE + "sql/" + major + ".0.0/mysql/seahub.sql", statements);
    }

    private Ended check() throws IOException, InterruptedException {
        return seafile.run(Phase.CHECK, "the upgrade SQL fits the databases");
    }

    private Ended migrate() throws IOException, InterruptedException {
        return seafile.run(Phase.MIGRATE, "run the migrations in order");
    }

    private void assertRefused(String reason) throws IOException, InterruptedException {
        Ended ended = check();
        assertThat(ended.output()).contains(reason).doesNotContain("secret");
        assertThat(ended.code()).isEqualTo(1);
    }

    @Test
    void databaseVariablesReachEveryScriptButNoCommandLine() throws IOException, InterruptedException {
        assertThat(check()).isEqualTo(new Ended(0, "", true));
        assertThat(migrate()).isEqualTo(new Ended(0, "== upgrade_10.0_11.0.sh\n", true));
        assertThat(Files.readAllLines(top.resolve("exported")))
                .contains(
                        "SEAFILE_MYSQL_DB_HOST=127.0.0.1",
                        "SEAFILE_MYSQL_DB_CCNET_DB_NAME=ccnet-db",
                        "SEAFILE_MYSQL_DB_PASSWORD=" + PASSWORD);
        assertThat(top.resolve("arguments")).content().doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            12.0.9 | unset SEAFILE_MYSQL_DB_CCNET_DB_NAME | set SEAFILE_MYSQL_DB_CCNET_DB_NAME=ccnet-db
            13.0.2 | unset SEAFILE_MYSQL_DB_HOST          | set SEAFILE_MYSQL_DB_HOST
            13.0.2 | unset SEAFILE_MYSQL_DB_PASSWORD      | set SEAFILE_MYSQL_DB_PASSWORD
            13.0.2 | SEAFILE_MYSQL_DB_PORT=               | set SEAFILE_MYSQL_DB_PORT
            13.0.2 | SEAFILE_MYSQL_DB_PASSWORD=old-secret | cannot log in as seafile at 127.0.0.1:3306
            13.0.2 | SEAFILE_MYSQL_DB_PASSWORD=a(secret   | bash cannot read
            13.0.2 | SEAFILE_MYSQL_DB_USER=stranger       | does not see the tables
            """)
    void wrongDatabaseVariablesFailTheCheck(String to, String line, String reason)
            throws IOException, InterruptedException {
        seafile.with("release.version", to).text("conf/.env", ENVIRONMENT + line);
        assertRefused(reason);
    }

    @Test
    void windowsLineEndsFailTheCheck() throws IOException, InterruptedException {
        seafile.text("conf/.env", ENVIRONMENT.replace("\n", "\r\n"));
        assertRefused("Windows line ends");
    }

    @Test
    void aDatabaseOutsideTheBackupFailsTheCheck() throws IOException, InterruptedException {
        seafile.with("release.version", "11.0.8")
                .text(
                        "conf/seahub_settings.py",
                        "DATABASES = {\n 'default': {\n # 'NAME': 'old',\n \"NAME\": 'hub-2'}}");
        assertRefused("the database hub-2, which would not be backed up");
    }

    @Test
    void aFailedSchemaQueryRunsNothing() throws IOException, InterruptedException {
        seafile.program("mysql", "exit 1");
        assertRefused("cannot read the schema");
        assertThat(migrate().code()).isEqualTo(1);
        assertThat(top.resolve("executed")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALTER TABLE `gone` ADD b INT                      | table seahub_db.gone
            /* why */ update gone set a = 1                   | table seahub_db.gone
            RENAME TABLE t TO u; CREATE INDEX i ON t (a)      | table seahub_db.t
            ALTER TABLE t MODIFY COLUMN b INT                 | column seahub_db.t.b
            ALTER TABLE t ADD c INT, ADD KEY `k`(c, `b`(10))  | column seahub_db.t.b
            ALTER TABLE t DROP a, ADD b INT; CREATE INDEX i ON t(a) | column seahub_db.t.a
            CREATE TABLE IF NOT EXISTS t (b INT); ALTER TABLE t CHANGE b c INT | column seahub_db.t.b
            """)
    void missingTablesAndColumnsFailTheCheck(String statements, String missing)
            throws IOException, InterruptedException {
        Path file = sql(11, statements);
        assertRefused("the " + missing + " does not exist");
        assertThat(file).hasContent(statements);
    }

    @ParameterizedTest
    @CsvSource({
        "seafile-server, 10.0.1, false",
        "seafile-server, 11.0.8, true",
        "seafile-server, 12.0.14, true",
        "seafile-pro-server, 10.0.1, true"
    })
    void theEventSqlOfAnImageIsCheckedIfSeafileAppliesIt(String edition, String version, boolean applied)
            throws IOException, InterruptedException {
        seafile.text("image/upgrade/sql/10.0.0/mysql/seafevents.sql", "ALTER TABLE gone ADD b INT;");
        Path compose = seafile.text("compose", """
                case $1 in
                  staged) printf '%%s\\n' %s %s ;;
                  extract) cp -r image/upgrade "$4" ;;
                esac
                """.formatted(edition, version));
        seafile.variable("ROTA_COMPOSE", compose.toString())
                .with("package", edition)
                .with("release.previous", "9.0.10")
                .with("release.version", version)
                .with("hop.migrations", "upgrade_9.0_10.0.sh");
        assertThat(seafile.run(Phase.CHECK, "the image has the expected release"))
                .isEqualTo(new Ended(0, "", true));

        if (applied) {
            assertRefused("the table seahub_db.gone does not exist");
        } else {
            assertThat(check()).isEqualTo(new Ended(0, "", true));
        }
    }

    @Test
    void theCheckKnowsWhatEarlierScriptsCreate() throws IOException, InterruptedException {
        sql(
                11,
                "-- it's new\r\nCREATE TABLE u (\r\n a DECIMAL(4,2) COMMENT 'a, b)',\r\n `key` INT, key_id INT, KEY k (a));");
        sql(12, "ALTER TABLE u MODIFY `key` INT, ADD INDEX (KEY_ID); ALTER TABLE FileAudit MODIFY eid INT;");
        seafile.with("hop.migrations", "upgrade_10.0_11.0.sh upgrade_11.0_12.0.sh");
        assertThat(check()).isEqualTo(new Ended(0, "", true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            8.4.2         | ALTER TABLE t ADD COLUMN IF NOT EXISTS b INT | ALTER TABLE t ADD COLUMN b INT;
            10.11-MariaDB | ALTER TABLE t ADD COLUMN IF NOT EXISTS b INT | ALTER TABLE t ADD COLUMN IF NOT EXISTS b INT;
            8.4.2         | create index if not exists i on t (a)        | create index i on t (a);
            8.4.2         | DROP INDEX IF EXISTS i ON t                  | DROP INDEX i ON t;
            8.4.2         | CREATE TABLE IF NOT EXISTS u (a INT)         | CREATE TABLE IF NOT EXISTS u (a INT);
            8.4.2         | ALTER TABLE t ADD b INT COMMENT "x if exists" | ALTER TABLE t ADD b INT COMMENT "x if exists";
            8.4.2         | ALTER TABLE t ADD KEY IF NOT EXISTS k (a), ADD b INT | ALTER TABLE t ADD KEY k (a);ALTER TABLE t ADD b INT;
            10.11-MariaDB | ALTER TABLE t ADD a INT, ADD b INT           | ALTER TABLE t ADD b INT;
            10.11-MariaDB | ALTER TABLE t CHANGE renamed a INT           | ;
            10.11-MariaDB | ALTER TABLE org_saml_config CHANGE domain domain CHAR(9) | ALTER TABLE org_saml_config ADD COLUMN `domain` CHAR(9), ADD UNIQUE KEY `domain` (`domain`);
            """)
    void statementsAreCorrectedForTheServer(String server, String shipped, String executed)
            throws IOException, InterruptedException {
        seafile.text("version", server + "\n");
        Path file = sql(11, shipped);
        assertThat(migrate().code()).isZero();
        assertThat(top.resolve("executed")).content().isEqualToIgnoringWhitespace(executed);
        assertThat(file).hasContent(shipped);
    }
}
