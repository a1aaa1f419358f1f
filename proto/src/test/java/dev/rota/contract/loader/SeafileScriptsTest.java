package dev.rota.contract.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.contract.loader.RecipeRun.Ended;
import dev.rota.contract.protocol.Phase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shell lines of Seafile's recipe, run against directories that look like its own. */
class SeafileScriptsTest {
    @TempDir
    private Path top;

    private RecipeRun seafile;

    @BeforeEach
    void installation() throws IOException {
        seafile = new RecipeRun("seafile", top)
                .with("top", top.toString())
                .with("release.version", "10.0.1")
                .with("release.previous", "8.0.5")
                .with("migration.accepted", "")
                .with("hop.id", "r1.1")
                .with("node.name", "n1");
        Files.createDirectories(top.resolve("conf"));
    }

    private Path file(String name, String text) throws IOException {
        return seafile.text(name, text);
    }

    private void script(String name, String body) throws IOException {
        Path file = file("seafile-server-10.0.1/upgrade/" + name, "#!/bin/sh\nread dummy || exit 9\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Ended migrate(String migrations) throws IOException, InterruptedException {
        return seafile.with("hop.migrations", migrations).run(Phase.MIGRATE, "run the migrations in order");
    }

    private List<String> ran() throws IOException {
        Path ran = top.resolve("ran");
        return Files.exists(ran) ? Files.readAllLines(ran) : List.of();
    }

    private static String note(String name) {
        return "echo " + name + " >>../../ran";
    }

    @ParameterizedTest
    @CsvSource({"KEY = \"hidden\", 0", "KEY = \"hidden, 1"})
    void settingsMustBePython(String text, int code) throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "Python is not installed");
        Ended ended = seafile.variable(
                        "ROTA_CHANGED", file("conf/seahub_settings.py", text).toString())
                .script("configuration", "validate");
        assertThat(ended.code()).isEqualTo(code);
        assertThat(ended.output()).doesNotContain("hidden");
    }

    @ParameterizedTest
    @CsvSource({"5, true", "500, false"})
    void seahubHasReadTheSettingsThatAreOlderThanIt(int age, boolean active) throws IOException, InterruptedException {
        Path settings = file("conf/seahub_settings.py", "");
        seafile.program("pgrep", "echo 7");
        seafile.program("ps", "echo ' " + age + "'");
        seafile.program("date", "echo " + (Files.getLastModifiedTime(settings).toMillis() / 1000 + 60));
        assertThat(seafile.script("configuration", "status", top + "/conf")
                        .output()
                        .strip())
                .isEqualTo(active ? "active=" + settings : "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ALLOWED_HOSTS = ['.example.com', 'other']    | ``                        | host=example.com
            ALLOWED_HOSTS = [ # ours~  "a.example",~]    | http://127.0.0.1:8001     | host=a.example
            `# ALLOWED_HOSTS = ['a.example']`            | ``                        | host=
            ALLOWED_HOSTS = ['*']                        | ``                        | host=
            ALLOWED_HOSTS = ['a.example', 'b.example']   | https://b.example         | ``
            """)
    void requestsNameAHostThatSeahubAllows(String setting, String url, String found)
            throws IOException, InterruptedException {
        file("conf/seahub_settings.py", "DEBUG = False\n" + setting.replace('~', '\n') + "\n");
        Ended ended = discover(url, "");
        assertThat(ended.code()).isZero();
        assertThat(ended.output().lines().filter(line -> line.startsWith("host=")))
                .isEqualTo(found.lines().toList());
    }

    private Ended discover(String url, String options) throws IOException, InterruptedException {
        return seafile.script("discover", top.toString(), "", "", "", url, options, top.toString());
    }

    private void settingsOf(String version) throws IOException {
        Files.createSymbolicLink(top.resolve("seafile-server-latest"), Path.of("seafile-pro-server-" + version));
        file("conf/ccnet.conf", "[Database]\nDB = ccnet-db\n");
        file("conf/seahub_settings.py", "DATABASES = {'default': {'NAME': 'seahub-db'}}\n");
        file("conf/seafile.conf", """
                [database]
                host = localhost
                unix_socket = /run/db.sock
                user = files
                password = a"b#c
                db_name = seafile-db
                """);
        file("conf/.env", """
                SEAFILE_MYSQL_DB_HOST=127.0.0.2
                SEAFILE_MYSQL_DB_PASSWORD=other
                SEAFILE_MYSQL_DB_CCNET_DB_NAME=accounts
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            11.0.13 | ccnet-db seafile-db seahub-db | host="localhost" port="3306" user="files" password="a\\"b#c" socket="/run/db.sock"
            12.0.14 | accounts seafile-db seahub-db | host="localhost" port="3306" user="files" password="a\\"b#c" socket="/run/db.sock"
            13.0.2  | accounts seafile_db seahub_db | host="127.0.0.2" port="3306" user="seafile" password="other"
            """)
    void theDatabasesAndTheirLoginAreThoseOfTheInstalledRelease(String version, String databases, String login)
            throws IOException, InterruptedException {
        settingsOf(version);
        Path options = top.resolve("database.cnf");
        assertThat(discover("", "").output().lines()).contains("databases=" + databases, "dump_options=" + options);
        assertThat(Files.readAllLines(options)).containsExactly(("[client] " + login).split(" "));
        assertThat(Files.getPosixFilePermissions(options)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @CsvSource({"true, false, true", "true, true, false", "false, false, false"})
    void theLoginKeepsSeafilesVerificationOfTheDatabase(boolean tls, boolean skip, boolean kept)
            throws IOException, InterruptedException {
        settingsOf("12.0.14");
        file("conf/seafile.conf", "[database]\nuser = files\nuse_ssl = " + tls + "\nskip_verify = " + skip + "\n");
        assertThat(discover("", "").code()).isZero();
        assertThat(Files.readString(top.resolve("database.cnf")).endsWith("[client-mariadb]\nssl\n"))
                .isEqualTo(kept);
    }

    /** The program answers as those of MariaDB 11.8 do. */
    @ParameterizedTest
    @CsvSource({
        "from 11.8.9-MariaDB, --user=files, false, true",
        "from 12.1.2-MariaDB, --user=files, false, true",
        "from 11.8.9-MariaDB, --user=files, true, false",
        "from 11.8.9-MariaDB, --user=files --ssl, false, false",
        "from 11.8.9-MariaDB, --loose_ssl_ca=/etc/ca.pem, false, false",
        "from 11.3.2-MariaDB, --user=files, false, false",
        "Ver 8.4.0 for Linux, --user=files, false, false"
    })
    void onlyMariaDbsOwnDefaultOfVerifiedTlsIsGivenUp(String version, String options, boolean verifies, boolean givenUp)
            throws IOException, InterruptedException {
        file("conf/rota-dump.cnf", "[client]\n");
        seafile.with("databases", "files").program("mysqldump", """
                case $* in
                  --version) echo 'mysqldump %s, client 10.19' ;;
                  *--print-defaults) echo '%s' ;;
                  *--skip-ssl-verify-server-cert*) touch unverified ;;
                  *) %s || { echo 'mysqldump: Got error: 2026: "TLS/SSL error"' >&2; exit 2; } ;;
                esac""".formatted(version, options, verifies));
        seafile.program("mysql", "echo 0");
        Ended ended = seafile.run(Phase.CHECK, "the databases can be dumped");
        assertThat(ended.asWanted()).as(ended.output()).isEqualTo(verifies || givenUp);
        assertThat(Files.exists(top.resolve("unverified"))).isEqualTo(givenUp);
    }

    /** Runs the recipe's Python program against a module with the functions of Seafile's own. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            create | None                  | 0  | add a@example.invalid pw 0 1 | test_token=abc
            create | SimpleNamespace(id=7) | 0  | update DB 7 pw 0 1           | test_password=pw
            create | None                  | -1 | add a@example.invalid pw 0 1 | licence's user limit
            remove | SimpleNamespace(id=7) | 0  | remove DB a@example.invalid  | removed
            remove | SimpleNamespace(id=7) | -1 | remove DB a@example.invalid  | refuses to remove
            """)
    void theTestAccountIsChangedThroughThePythonApi(String command, String user, int result, String call, String said)
            throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")));
        file("seaserv.py", """
                from types import SimpleNamespace
                def call(name):
                    return lambda *words: print(name, *words, file=open("called", "w"), flush=True) or %d
                ccnet_api = SimpleNamespace(get_emailuser=lambda address: %s,
                    add_emailuser=call("add"), update_emailuser=call("update"), remove_emailuser=call("remove"))
                """.formatted(result, user));
        seafile.executable("seafile-server-latest/seahub.sh", "shift; \"$@\"; echo Done.");
        seafile.program("curl", "cat >/dev/null; printf '{\"token\":\"abc\"}\\n200'");
        Ended ended = seafile.variable("ROTA_ACCOUNT", "a")
                .variable("ROTA_ACCOUNT_PASSWORD", "pw")
                .variable("PYTHON", "/usr/bin/python3")
                .script("account", command, "${script.curl}", "${url}", "${top}", "${script.account-py}");
        assertThat(ended.output()).contains(said);
        assertThat(ended.asWanted()).isEqualTo(result == 0);
        assertThat(top.resolve("called")).hasContent(call);
    }

    @Test
    void theOperatorsOptionFileIsPreferred() throws IOException, InterruptedException {
        settingsOf("11.0.13");
        assertThat(discover("", "/etc/dump.cnf").output()).doesNotContain("databases=", "dump_options=");
        file("conf/rota-dump.cnf", "");
        assertThat(discover("", "").output()).doesNotContain("databases=", "dump_options=");
        assertThat(top.resolve("database.cnf")).doesNotExist();
    }

    @Test
    void theLastLoginStaysWhileARestoreHasMovedTheSettingsAway() throws IOException, InterruptedException {
        settingsOf("11.0.13");
        assertThat(discover("", "").code()).isZero();
        Files.move(top.resolve("conf"), top.resolve("moved"));
        assertThat(discover("", "").code()).isEqualTo(1);
        assertThat(top.resolve("database.cnf")).content().contains("files");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [ERROR] root:68 <module> Failed to import.                 | root:68 <module> Failed to import
            [ERROR] django.request:241 log_response Server Error: /f/a | django.request:241 log_response Server Error
            [ERROR] seahub.api2:12 post no user ada.byron@example.com  | seahub.api2:12 post no user
            """)
    void aRehearsalListsErrorsWithoutTheirValues(String logged, String listed)
            throws IOException, InterruptedException {
        file("logs/seahub.log", "[2025-01-01 10:00:00] " + logged + "\n");
        assertThat(seafile.script("rehearsal", "errors", "", top.toString(), "", "", "", "")
                        .output())
                .isEqualTo(listed + "\n");
    }

    @Test
    void migrationsRunInOrderAndAnswerTheirPrompts() throws IOException, InterruptedException {
        script("upgrade_8.0_9.0.sh", note("9.0"));
        script("upgrade_9.0_10.0.sh", note("10.0"));
        Ended ended = migrate("upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh");
        assertThat(ended).isEqualTo(new Ended(0, "== upgrade_8.0_9.0.sh\n== upgrade_9.0_10.0.sh\n", true));
        assertThat(ran()).containsExactly("9.0", "10.0");
    }

    @Test
    void aMigrationThatHasRunDoesNotRunAgain() throws IOException, InterruptedException {
        script("upgrade_8.0_9.0.sh", note("9.0"));
        script("upgrade_9.0_10.0.sh", "test -e ../../repaired || exit 3; " + note("10.0"));
        assertThat(migrate("upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh").code()).isEqualTo(3);
        file("repaired", "");
        assertThat(migrate("upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh").code()).isZero();
        assertThat(ran()).containsExactly("9.0", "10.0");
    }

    @Test
    void aStatementThatFailsIsAFailureAndNothingFollows() throws IOException, InterruptedException {
        script("upgrade_8.0_9.0.sh", "echo '[WARNING] Failed to execute sql: x'; echo Upgraded successfully.");
        script("upgrade_9.0_10.0.sh", note("10.0"));
        Ended ended = migrate("upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh");
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.output()).endsWith("Failed to execute sql: x\nfailed-migration: upgrade_8.0_9.0.sh\n");
        assertThat(ran()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    (1060, "Duplicate column name 'mtime'")                            | 0
                    (1050, "Table 'repo_auto_delete' already exists")                  | 0
                    (1091, "Can't DROP 'ix_FileAudit_user'; check that it exists")     | 0
                    (1146, "Table 'seahub_db.TotalStorageStat' doesn't exist")         | 0
                    (1064, "You have an error near 'IF EXISTS ix_FileAudit_user' at line 1") | 0
                    (1064, "You have an error near 'CREAT TABLE' at line 1")           | 1
                    (1146, "Table 'seahub-db.FileAudit' doesn't exist")                | 0
                    (1054, "Unknown column 'domain' in 'org_saml_config'")             | 1
                    (1064, "You have an error near 'IF NOT EXISTS a' at line 1")       | 1
                    (1146, "Table 'seafile_db.Repo' doesn't exist")                    | 1
                    (1062, "Duplicate entry 'a' for key 'name'")                       | 1
                    """)
    void aStatementThatFailsBecauseItIsDoneAlreadyIsNoFailure(String error, int code)
            throws IOException, InterruptedException {
        script("upgrade_8.0_9.0.sh", "cat <<'E'\n[WARNING] Failed to execute sql: " + error + "\nE");
        assertThat(migrate("upgrade_8.0_9.0.sh").code()).isEqualTo(code);
    }

    @Test
    void anErrorInColoursIsAFailureToo() throws IOException, InterruptedException {
        script("upgrade_8.0_9.0.sh", "printf '\\033[1;31m[ERROR] \\033[mno section\\n'");
        assertThat(migrate("upgrade_8.0_9.0.sh").code()).isEqualTo(1);
    }

    @Test
    void aMigrationThatFailsLeavesNothingInTheConfiguration() throws IOException, InterruptedException {
        Path settings = file("conf/seahub_settings.py", "DEBUG = False\n");
        script(
                "upgrade_8.0_9.0.sh",
                "echo SERVICE_URL >>../../conf/seahub_settings.py; test -e ../../repaired || exit 3");
        script("upgrade_9.0_10.0.sh", "test $(grep -c SERVICE_URL ../../conf/seahub_settings.py) = 1");
        String both = "upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh";
        assertThat(migrate(both).code()).isEqualTo(3);
        assertThat(settings).hasContent("DEBUG = False\n");
        file("repaired", "");
        assertThat(migrate(both).code()).isZero();
        assertThat(settings).hasContent("DEBUG = False\nSERVICE_URL\n");
    }

    @Test
    void aMigrationThatWasKilledBeginsWithTheConfigurationItHad() throws IOException, InterruptedException {
        Path settings = file("conf/seahub_settings.py", "DEBUG = False\nSERVICE_URL\n");
        file("rota/migrations.r1.1", "");
        file("rota/migrations.r1.1.step", "upgrade_8.0_9.0.sh\n");
        file("rota/migrations.r1.1.conf/seahub_settings.py", "DEBUG = False\n");
        script("upgrade_8.0_9.0.sh", "echo SERVICE_URL >>../../conf/seahub_settings.py");
        assertThat(migrate("upgrade_8.0_9.0.sh").code()).isZero();
        assertThat(settings).hasContent("DEBUG = False\nSERVICE_URL\n");
    }

    private Ended needs(String from, String to) throws IOException, InterruptedException {
        return needs("seafile_db", from, to);
    }

    private Ended needs(String databases, String from, String to) throws IOException, InterruptedException {
        Path link = top.resolve("seafile-server-latest");
        if (!Files.isSymbolicLink(link)) {
            Files.createSymbolicLink(link, Path.of("seafile-server-" + from));
        }
        return seafile.with("databases", databases)
                .with("release.previous", from)
                .with("release.version", to)
                .with("web_config", top.resolve("sites").toString())
                .run(Phase.CHECK, "the scripts' prerequisites are met");
    }

    /** Their notes have steps that packages do not know, such as moving certificates. */
    @Test
    void containersAreNotForThisRecipe() throws IOException, InterruptedException {
        Files.createDirectories(top.resolve("seafile-data"));
        seafile.with("release.previous", "9.0.5").with("release.version", "9.0.6");
        assertThat(seafile.run(Phase.CHECK, "the scripts' prerequisites are met")
                        .output())
                .contains("this recipe is for packages");
    }

    @ParameterizedTest
    @CsvSource({"/var/snap/seafile/common, snap", "/var/lib/docker/volumes/seafile/_data, container"})
    void unsupportedInstallationsAreRefusedByName(String directory, String kind)
            throws IOException, InterruptedException {
        Ended ended = seafile.with("top", directory).run(Phase.CHECK, "the installation is not a container or a snap");
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.output()).contains("Seafile is a " + kind + " installation");
    }

    @Test
    void community13IsRefusedByName() throws IOException, InterruptedException {
        Ended ended = needs("12.0.14", "13.0.2");
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.output()).contains("Seafile Community 13 and later have no binary release");
    }

    @Test
    void anAcceptedMigrationRunsWithoutItsSqlAndTheNextWithIt() throws IOException, InterruptedException {
        script("upgrade_8.0_9.0.sh", note("9.0:$SEAFILE_SKIP_DB_UPGRADE"));
        script("upgrade_9.0_10.0.sh", note("10.0:$SEAFILE_SKIP_DB_UPGRADE"));
        seafile.with("migration.accepted", "upgrade_8.0_9.0.sh");
        assertThat(migrate("upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh").code()).isZero();
        assertThat(ran()).containsExactly("9.0:1", "10.0:");
    }

    @Test
    void aBackupWithoutAnyDatabaseFails() throws IOException, InterruptedException {
        Ended ended = seafile.with("databases", "").run(Phase.BACKUP, "dump the databases");
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.output()).contains("has no SQLite database");
    }

    @Test
    void aRollbackToAPackageInstalledManuallyEndsOnTheArtifact() throws IOException, InterruptedException {
        file("10.0.1/.rota-artifact", "digest");
        file("10.0.1/seafile-server-10.0.1/seafile.sh", "shipped");
        file("seafile-server-10.0.1/seafile.sh", "edited");
        file("seafile-server-10.0.1/library.py", "added");
        seafile.with("releases", top.toString());
        Ended ended = seafile.run(Phase.INSTALL, true, "reinstall the old package, if its artifact is unknown");
        assertThat(ended.code()).isZero();
        assertThat(RecipeRun.tree(top.resolve("seafile-server-10.0.1")).values())
                .containsExactly("digest", "added", "shipped");
        assertThat(top.resolve("rota/seafile-server-10.0.1.before-rollback/seafile.sh"))
                .hasContent("edited");
    }

    @Test
    void aPreparedPackageTakesThePlaceOfAnEarlierCopy() throws IOException, InterruptedException {
        for (String copy : List.of("first", "second", "third")) {
            file(".rota-prepared/" + copy, copy);
            assertThat(seafile.run(Phase.INSTALL, "give the package its name").asWanted())
                    .isTrue();
            assertThat(RecipeRun.tree(top.resolve("seafile-server-10.0.1"))).containsOnlyKeys(copy);
        }
    }

    @Test
    void oneEditionDoesNotReplaceTheOther() throws IOException, InterruptedException {
        Files.createDirectories(top.resolve("seafile-data"));
        Files.createSymbolicLink(top.resolve("seafile-server-latest"), Path.of("seafile-pro-server-6.3.4"));
        assertThat(needs("6.3.4", "7.0.5").output())
                .contains(
                        "seafile-server-latest is seafile-pro-server-6.3.4, and the parameter package says seafile-server");
        seafile.with("package", "seafile-pro-server");
        assertThat(needs("6.3.4", "7.0.5").code()).isZero();
    }

    @Test
    void theScriptsRunWithThePythonThatHasSeafilesLibraries() throws IOException, InterruptedException {
        seafile.executable("python-venv/bin/python3", "echo in the venv");
        script("upgrade_9.0_10.0.sh", "python3");
        seafile.executable("seafile-server-latest/seafile.sh", "python3");
        seafile.executable("seafile-server-latest/seahub.sh", "python3");
        assertThat(List.of(
                        migrate("upgrade_9.0_10.0.sh"),
                        seafile.run(Phase.START, "start the server"),
                        seafile.run(Phase.START, "start the web part")))
                .allMatch(ended -> ended.output().endsWith("in the venv\n"));
    }

    @Test
    void aDatabaseThatCannotBeDumpedIsFoundOutBeforeAnythingStops() throws IOException, InterruptedException {
        String title = "the databases can be dumped";
        seafile.program("mysqldump", "case \"$*\" in *seahub_db) exit 2 ;; esac");
        assertThat(seafile.run(Phase.CHECK, title).asWanted()).isFalse();
        seafile.with("databases", "ccnet_db seafile_db");
        assertThat(seafile.run(Phase.CHECK, title).asWanted()).isTrue();
    }

    @Test
    void theDatabasesLeaveSqliteBeforeSeafile11() throws IOException, InterruptedException {
        Files.createDirectories(top.resolve("seafile-data"));
        assertThat(needs("", "10.0.1", "11.0.13").output())
                .contains("11.0.13 does not run with SQLite: move the databases to MySQL first");
        assertThat(needs("", "9.0.2", "10.0.1").output()).doesNotContain("SQLite:");
    }

    @Test
    void whatTheScriptsReadMustNotBeDeletedBeforeTheyHaveRun() throws IOException, InterruptedException {
        seafile.with("package", "seafile-pro-server");
        Files.createSymbolicLink(top.resolve("seafile-server-latest"), Path.of("seafile-pro-server-6.3.4"));
        Files.createDirectories(top.resolve("seafile-data"));
        assertThat(needs("6.3.4", "7.0.5").code()).isZero();
        assertThat(needs("9.0.2", "11.0.13").output()).contains("seahub-data/avatars is missing");
        Files.createDirectories(top.resolve("seahub-data/avatars"));
        assertThat(needs("9.0.2", "11.0.13").output()).contains("gunicorn.conf.py is missing");
        file("conf/gunicorn.conf.py", "");
        file("conf/seafile.conf", "[fileserver]\n");
        file("conf/seahub_settings.py", "DATABASES = {}\n");
        assertThat(needs("12.0.4", "13.0.2").output()).contains("needs one section [database]");
        file("conf/seafile.conf", "[database]\n");
        file("conf/seahub_settings.py", "DEBUG = False\n");
        assertThat(needs("12.0.4", "13.0.2").output()).contains("needs DATABASES until the migrations have run");
        seafile.with("hop.migrations", "upgrade_12.0_13.0.sh");
        assertThat(seafile.run(Phase.DRAIN, "the scripts' prerequisites are still met")
                        .output())
                .as("somebody may have followed the notes meanwhile")
                .contains("needs DATABASES until the migrations have run");
        file("conf/seahub_settings.py", "DATABASES = {}\n");
        assertThat(needs("9.0.2", "11.0.13"))
                .isEqualTo(new Ended(0, needs("9.0.2", "9.0.16").output(), true));
        assertThat(needs("11.0.13", "12.0.4").output()).contains(".env has no JWT_PRIVATE_KEY");
        file("conf/.env", "JWT_PRIVATE_KEY=x\n");
        assertThat(needs("11.0.13", "12.0.4").code()).isZero();
        file("conf/seahub_settings.py", "DATABASES = {}\nALLOWED_HOSTS = [\n  'files.example.com',\n]\n");
        assertThat(needs("11.0.13", "12.0.4").output()).contains("ALLOWED_HOSTS", "has no 127.0.0.1");
        file("conf/seahub_settings.py", "DATABASES = {}\nALLOWED_HOSTS = [\n  'files.example.com',\n  '127.0.0.1']\n");
        assertThat(needs("11.0.13", "12.0.4").code()).isZero();
        assertThat(needs("12.0.4", "13.0.2").output()).contains("set CACHE_PROVIDER");
        file("conf/.env", "JWT_PRIVATE_KEY=x\nCACHE_PROVIDER='memcached'\nREDIS_HOST=127.0.0.1\n");
        assertThat(needs("12.0.4", "13.0.2").output()).contains("has no MEMCACHED_HOST");
        try (ServerSocket cache = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            file(
                    "conf/.env",
                    "JWT_PRIVATE_KEY=x\nCACHE_PROVIDER=redis\nREDIS_HOST=127.0.0.1\nREDIS_PORT="
                            + cache.getLocalPort());
            assertThat(needs("12.0.4", "13.0.2").code()).isZero();
        }
        assertThat(needs("12.0.4", "13.0.2").output()).contains("does not accept connections");
        // From 13.0 on they may be gone.
        file("conf/seafile.conf", "[fileserver]\n");
        file("conf/seahub_settings.py", "DEBUG = False\n");
        assertThat(needs("13.0.2", "14.0.1").code()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"seahub.sh, ''", "seafile-background-tasks.sh, backend"})
    void onlyABackendIsStartedAsOne(String web, String mode) throws IOException, InterruptedException {
        seafile.executable("seafile-server-latest/seafile.sh", "echo \"$1 [$CLUSTER_MODE]\"");

        assertThat(seafile.with("web", web).run(Phase.START, "start the server").output())
                .isEqualTo("start [" + mode + "]\n");
    }

    @Test
    void dataOfAnotherOwnerIsFoundOutBeforeTheScriptsRefuseToWork() throws IOException, InterruptedException {
        Owners.anotherThanMe(top.resolve("seafile-data"));
        assertThat(needs("6.3.4", "7.0.5").output()).contains("seafile-data is not owned by");
    }

    /** Its script for stopping ends every server of that name, and its upgrade scripts refuse to work beside any, also of another user. */
    @Test
    void aSecondSeafileOnTheHostIsFoundOutBeforeItIsStoppedToo() throws IOException, InterruptedException {
        Files.createDirectories(top.resolve("seafile-data"));
        Path server = Files.copy(Path.of("/bin/sleep"), top.resolve("seaf-server"));
        List<String> other = new ArrayList<>(List.of(server.toString(), "60"));
        if (System.getProperty("user.name").equals("root")) {
            Files.setPosixFilePermissions(top, PosixFilePermissions.fromString("rwxr-xr-x"));
            other.addAll(0, List.of("setpriv", "--reuid=65534", "--clear-groups"));
        }
        List<Process> running = new ArrayList<>();
        try {
            running.add(new ProcessBuilder(server.toString(), "60").start());
            assertThat(needs("6.3.4", "7.0.5")).isEqualTo(new Ended(0, "", true));
            running.add(new ProcessBuilder(other).start());
            Ended ended = needs("6.3.4", "7.0.5");
            while (ended.code() == 0 && running.get(1).isAlive()) { // it may not have its name yet
                ended = needs("6.3.4", "7.0.5");
            }
            assertThat(ended.output()).contains("2 Seafile servers run on this host", "stopping one may stop them all");
        } finally {
            running.forEach(Process::destroyForcibly);
        }
    }

    /** Each script switches it, also when a later one fails. */
    @Test
    void aLinkToTheNewReleaseDoesNotEndTheChain() throws IOException, InterruptedException {
        script("upgrade_8.0_9.0.sh", "ln -sfn seafile-server-10.0.1 ../../seafile-server-latest; " + note("9.0"));
        script("upgrade_9.0_10.0.sh", "test -e ../../repaired || exit 3; " + note("10.0"));
        assertThat(migrate("upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh").code()).isEqualTo(3);
        assertThat(top.resolve("seafile-server-latest")).exists();
        file("repaired", "");
        assertThat(migrate("upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh").code()).isZero();
        assertThat(ran()).containsExactly("9.0", "10.0");
    }

    /** Its new pages would get the scripts and pictures of the old one. */
    @Test
    void aWebServerThatServesTheFilesOfOneReleaseIsFoundOut() throws IOException, InterruptedException {
        Files.createDirectories(top.resolve("seafile-data"));
        file(
                "sites/files",
                "  # root /opt/seafile/seafile-server-8.0.5;\n  root /opt/seafile/seafile-server-latest/seahub;\n");
        assertThat(needs("6.3.4", "7.0.5").code()).isZero();
        Path site = file("sites/old", "  root /opt/seafile/seafile-pro-server-6.3.4/seahub;\n");
        assertThat(needs("6.3.4", "7.0.5").output()).contains(site + " has the directory of one release");
    }

    @Test
    void afterARestoreTheCheckOfTheLibrariesIsNamed() throws IOException, InterruptedException {
        assertThat(seafile.run(Phase.RESTORE, true, "print how to check the libraries")
                        .output())
                .contains(top + "/seafile-server-latest/seaf-fsck.sh", "rebuild the search index");
    }

    @Test
    void aRenamedMigrationIsFoundUnderItsOldName() throws IOException, InterruptedException {
        script("upgrade_1.2_1.3_server.sh", note("old"));
        assertThat(migrate("upgrade_1.2_1.3.sh|upgrade_1.2_1.3_server.sh").code())
                .isZero();
        assertThat(ran()).containsExactly("old");
    }

    @Test
    void aMigrationThePackageLacksIsFoundOutBeforeAnythingStops() throws IOException, InterruptedException {
        file("10.0.1/seafile-server-10.0.1/upgrade/upgrade_9.0_10.0.sh", "");
        seafile.with("hop.migrations", "upgrade_8.0_9.0.sh|upgrade_8_9.sh upgrade_9.0_10.0.sh")
                .with("releases", top.toString());
        String title = "the new release has every upgrade script";
        Ended ended = seafile.run(Phase.CHECK, title);
        assertThat(ended.code()).isEqualTo(1);
        assertThat(ended.output()).contains("has no upgrade_8.0_9.0.sh|upgrade_8_9.sh");
        seafile.with("hop.migrations", "upgrade_9.0_10.0.sh");
        assertThat(seafile.run(Phase.CHECK, title).code()).isZero();
    }

    private Ended catchUp(String migrations) throws IOException, InterruptedException {
        String title = "update this node's links and configuration";
        return seafile.with("hop.migrations", migrations).run(Phase.RESTORE, title);
    }

    @Test
    void otherNodesLeaveTheDatabaseAlone() throws IOException, InterruptedException {
        script("upgrade_9.0_10.0.sh", "echo $SEAFILE_SKIP_DB_UPGRADE >>../../ran");
        assertThat(catchUp("upgrade_9.0_10.0.sh").code()).isZero();
        assertThat(ran()).containsExactly("1");
    }

    @Test
    void scriptsThatCannotLeaveTheDatabaseAloneDoNotRunOnOtherNodes() throws IOException, InterruptedException {
        script("upgrade_4.2_4.3.sh", note("4.3"));
        script("minor-upgrade.sh", note("links"));
        file("seafile-server-10.0.1/upgrade/db_update_helper.py", "import os\n");
        assertThat(catchUp("upgrade_4.2_4.3.sh").code()).isZero();
        assertThat(ran()).containsExactly("links");
    }

    /** The first script switches the link, so that it says nothing of those after it. */
    @Test
    void anotherNodeWhoseChainBrokeOffContinuesWithIt() throws IOException, InterruptedException {
        script("upgrade_8.0_9.0.sh", "ln -sfn seafile-server-10.0.1 ../../seafile-server-latest; " + note("9.0"));
        script("upgrade_9.0_10.0.sh", "test -e ../../repaired || exit 3; " + note("10.0"));
        String both = "upgrade_8.0_9.0.sh upgrade_9.0_10.0.sh";
        assertThat(catchUp(both).code()).isEqualTo(3);
        file("repaired", "");
        assertThat(catchUp(both).code()).isZero();
        assertThat(ran()).containsExactly("9.0", "10.0");
        assertThat(Recipes.load(null)
                        .find("seafile")
                        .orElseThrow()
                        .phase(Phase.RESTORE, false)
                        .orElseThrow()
                        .actions()
                        .get(0)
                        .unless())
                .isEmpty();
    }

    @Test
    void theNodeOfTheMigrationsHasNothingToCatchUpWith() throws IOException, InterruptedException {
        script("upgrade_9.0_10.0.sh", note("10.0"));
        assertThat(migrate("upgrade_9.0_10.0.sh").code()).isZero();
        assertThat(catchUp("upgrade_9.0_10.0.sh")).isEqualTo(new Ended(0, "", true));
        assertThat(ran()).containsExactly("10.0");
    }
}
