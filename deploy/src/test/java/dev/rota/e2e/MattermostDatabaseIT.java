package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import dev.rota.contract.protocol.Phase;
import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mattermost's database check against real databases. The server is an idle process with a server's arguments and environment. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("web")
class MattermostDatabaseIT {
    private static final String PASSWORD = "p@ss &/\"ä";
    private static final String ENCODED = "p%40ss%20&%2F%22%C3%A4";
    private static final String CONTENT = """
            CREATE TABLE Systems (Name text, Value text);
            INSERT INTO Systems VALUES ('DiagnosticId', 'abc');
            CREATE TABLE Configurations (Value text, Active boolean);
            """;
    private static final String USERS = "CREATE TABLE Users (Id int); INSERT INTO Users VALUES (1), (2)";

    private final Path directory;
    private final RecipeCommands commands;
    private final Postgres postgres;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();
    private final List<String> arguments = new ArrayList<>();

    MattermostDatabaseIT(@TempDir Path temporary) throws IOException, InterruptedException {
        directory = temporary.toRealPath();
        commands = new RecipeCommands(directory);
        postgres = new Postgres(commands.site(), commands.tools(), directory.resolve("postgres"));
        postgres.start();
        postgres.sql(
                "postgres",
                "CREATE USER mmuser PASSWORD U&'p@ss &/\"\\00e4'; CREATE USER reader PASSWORD 'r' IN ROLE pg_read_all_data");
        for (String name : List.of("chat", "staging")) {
            postgres.sql("postgres", "CREATE DATABASE " + name);
        }
        Files.setPosixFilePermissions(
                commands.write("chat/config/rota-dump.secret", "*:*:*:reader:r\n*:*:*:mmuser:" + PASSWORD + "\n"),
                PosixFilePermissions.fromString("rw-------"));
    }

    @AfterAll
    void stop() throws InterruptedException {
        postgres.stop();
    }

    /** The two databases are copies, with the same DiagnosticId. */
    @BeforeEach
    void reset() throws IOException, InterruptedException {
        for (String name : List.of("chat", "staging")) {
            postgres.sql(
                    name, "DROP OWNED BY mmuser; GRANT CREATE ON SCHEMA public TO mmuser; SET ROLE mmuser;" + CONTENT);
        }
        for (String program : List.of("psql", "pg_dump")) {
            commands.program(program, postgres.command(program));
        }
        commands.program("df", List.of("/bin/df"));
        answer("curl", "{\"DiagnosticId\":\"abc\"}");
        environment.clear();
        arguments.clear();
        values.clear();
        values.putAll(Map.of("root", directory + "/chat", "release.previous", "4.10.0", "release.version", "10.11.4"));
        dumpAs("mmuser", "chat");
        configure("postgres", source("chat"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"config.json", "keywords", "environment", "-c", "--config=", "MM_CONFIG", "database"})
    void aCopyIsRefusedWhereverTheDatabaseIsConfigured(String place) throws IOException, InterruptedException {
        configure("postgres", source("staging"));
        String json = json("postgres", source("chat"));
        Path other = commands.write("chat/config/other file.json", json);
        switch (place) {
            case "config.json" -> configure("postgres", source("chat"));
            case "keywords" ->
                configure(
                        "postgres",
                        "host=127.0.0.1 port = %d user=mm\\user password='%s' dbname=chat"
                                .formatted(postgres.port(), PASSWORD));
            case "environment" -> environment.put("MM_SQLSETTINGS_DATASOURCE", source("chat"));
            case "-c" -> arguments.addAll(List.of("server", "-c", "other file.json"));
            case "--config=" -> arguments.add("--config=" + other);
            case "MM_CONFIG" -> environment.put("MM_CONFIG", other.toString());
            default -> {
                postgres.sql("staging", "INSERT INTO configurations VALUES ('" + json + "', true), ('{}', null)");
                environment.put("MM_CONFIG", source("staging"));
            }
        }
        assertPasses();
        dumpAs("mmuser", "staging");
        assertRefused("Rota would back up staging", "another database or schema: chat");
    }

    @Test
    void aConfigurationEditedSinceTheStartIsRefused() throws IOException, InterruptedException {
        answer("curl", "{\"DiagnosticId\":\"xyz\"}");
        assertRefused("runs on another database than its configuration names");
    }

    @Test
    void aFailedQueryIsRefused() throws IOException, InterruptedException {
        configure("postgres", source("absent"));
        assertRefused("cannot connect with the server's data source");
        configure("postgres", "");
        assertRefused("cannot parse the server's data source");
        Files.delete(directory.resolve("chat/config/config.json"));
        assertRefused("cannot read the server's configuration");
    }

    @Test
    void theServerNeedsCreateEvenIfRotaIsASuperuser() throws IOException, InterruptedException {
        values.put("database_name", postgres.connection("chat"));
        assertPasses();
        postgres.sql("chat", "REVOKE CREATE ON SCHEMA public FROM mmuser");
        assertRefused("could not migrate", "GRANT CREATE ON SCHEMA public TO mmuser");
    }

    @Test
    void aUserWhoCanDumpButNotRestoreIsRefusedExceptForARestart() throws IOException, InterruptedException {
        dumpAs("reader", "chat");
        assertRefused("could not restore", "reader lacks CREATE");
        postgres.sql("chat", "GRANT CREATE ON SCHEMA public TO reader");
        assertRefused("reader does not own public.configurations");
        values.put("release.previous", "10.11.4");
        assertPasses();
    }

    @Test
    void anotherApplicationsTablesAreNoObstacle() throws IOException, InterruptedException {
        postgres.sql("chat", "CREATE SCHEMA other AUTHORIZATION mmuser CREATE TABLE t (i int)");
        postgres.sql("chat", "CREATE TABLE shop_orders (i int); ALTER TABLE shop_orders OWNER TO reader");
        assertPasses();
        commands.execute("mattermost", Phase.BACKUP, false, "dump the database", values)
                .orThrow("dump");
        assertThat(directory.resolve("chat.rota/dump/database.sql"))
                .content()
                .contains("public.systems")
                .doesNotContain("shop_orders", "other.t");
    }

    @Test
    void aDedicatedSchemaWithAnotherRolesDefaultPrivilegesIsRestored() throws IOException, InterruptedException {
        postgres.sql("chat", """
                CREATE SCHEMA AUTHORIZATION mmuser;
                ALTER TABLE systems SET SCHEMA mmuser;
                ALTER DEFAULT PRIVILEGES IN SCHEMA mmuser GRANT ALL ON TABLES TO mmuser;
                INSERT INTO mmuser.systems VALUES ('CREATE SCHEMA x', ';'), ('ALTER DEFAULT PRIVILEGES FOR ROLE x', ';');
                """);
        String before = postgres.sql("chat", "TABLE mmuser.systems");
        assertPasses();
        commands.execute("mattermost", Phase.BACKUP, false, "dump the database", values)
                .orThrow("dump");
        Files.move(
                directory.resolve("chat.rota/dump"),
                Files.createDirectory(directory.resolve("chat.rota/restored")).resolve("dump"));
        postgres.sql("chat", "TRUNCATE mmuser.systems");
        commands.execute("mattermost", Phase.RESTORE, true, "restore the database, once for all nodes", values)
                .orThrow("restore");
        assertThat(postgres.sql("chat", "TABLE mmuser.systems")).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "9.6.24, 5.31.9, 5.32.0, 10",
        "10.23, 7.10.5, 8.0.0, 11",
        "12.9, 10.5.14, 10.11.0, 13",
        "13.1, 10.12.0, 11, 14"
    })
    void anOldPostgresqlIsRefused(String found, String accepted, String refused, String minimum)
            throws IOException, InterruptedException {
        List<String> psql = new ArrayList<>(
                List.of("sh", "-c", "sed \"s/SHOW server_version/SELECT '$0 (Debian)'/\" | \"$@\"", found));
        psql.addAll(postgres.command("psql"));
        commands.program("psql", psql);
        values.put("release.version", accepted);
        assertPasses();
        values.put("release.version", refused);
        assertRefused("needs PostgreSQL " + minimum + " or newer, but the database runs " + found);
    }

    @Test
    void aDumpThatCannotFitIsRefused() throws IOException, InterruptedException {
        answer("df", "header\n/dev/vda 100 99 1 99% /");
        assertRefused("has 1 KB free");
    }

    @Test
    void theCensusCountsInTheServersOwnDatabase() throws IOException, InterruptedException {
        postgres.sql("chat", "SET ROLE mmuser;" + USERS);
        assertThat(census()).containsExactly("tables=3", "users=2");

        configure("postgres", source("staging"));
        assertThat(census()).containsExactly("tables=2");
    }

    @Test
    void mySqlIsCheckedToo() throws IOException, InterruptedException {
        MariaDb server = new MariaDb(commands.site(), commands.tools(), directory.resolve("mariadb"));
        server.start();
        try {
            commands.program("mysql", commands.tools().command("mysql"));
            String socket = server.sql("mysql", "SELECT @@socket").strip();
            asRoot(
                    socket,
                    "CREATE DATABASE staging; CREATE DATABASE chat; USE chat;" + CONTENT
                            + "GRANT ALL ON chat.* TO mmuser@localhost IDENTIFIED BY 'p@ss:/(', mmuser@'127.0.0.1' IDENTIFIED BY 'p@ss:/('");
            configure("mysql", "mmuser:p@ss:/(@unix(" + socket + ")/chat");
            assertRefused("set the parameter database to mysql");
            values.putAll(Map.of(
                    "database",
                    "mysql",
                    "database_name",
                    "chat",
                    "database_password",
                    server.options().toString()));
            assertPasses();
            String source =
                    "mmuser:p@ss:/(@tcp(127.0.0.1:" + server.port() + ")/chat?charset=utf8mb4,utf8&writeTimeout=30s";
            server.sql(
                    "chat",
                    "INSERT INTO Configurations VALUES ('"
                            + json("mysql", source).replace("\\", "\\\\") + "', true)");
            environment.put("MM_CONFIG", "mysql://" + source);
            assertPasses();
            server.sql("chat", USERS);
            assertThat(census()).contains("users=2", "tables=3");
            for (String privilege : List.of("INDEX", "DROP", "ALTER", "CREATE")) {
                asRoot(socket, "REVOKE " + privilege + " ON chat.* FROM mmuser@localhost, mmuser@'127.0.0.1'");
                assertRefused(privilege + " command denied");
            }
            values.put("database_name", "staging");
            assertRefused("Rota would back up staging");
        } finally {
            server.stop();
        }
    }

    private void asRoot(String socket, String statements) throws IOException, InterruptedException {
        commands.run(List.of(
                        "env",
                        "mysql",
                        "--no-defaults",
                        "--socket=" + socket,
                        "--user=root",
                        "--execute=" + statements))
                .orThrow("mysql");
    }

    private String source(String database) {
        return "postgres://mmuser:%s@127.0.0.1:%d/%s?sslmode=disable&binary_parameters=yes"
                .formatted(ENCODED, postgres.port(), database);
    }

    /** Gson escapes ampersands as Go does. */
    private static String json(String driver, String source) {
        return """
                {"A": {"B": "}\\"\\\\", "C": ""}, "SqlSettings": {"DriverName": "%s", "DataSourceReplicas": ["x"], "DataSource":
                  %s, "ReplicaLagSettings": [{"DataSource": "x"}]}, "Z": {"DriverName": "local"}}
                """.formatted(driver, new Gson().toJson(source));
    }

    private void configure(String driver, String source) throws IOException {
        commands.write("chat/config/config.json", json(driver, source));
    }

    private void dumpAs(String user, String database) {
        values.put(
                "database_name", "host=127.0.0.1 port=%d user=%s dbname=%s".formatted(postgres.port(), user, database));
    }

    private void answer(String program, String output) throws IOException {
        commands.program(program, List.of("sh", "-c", "echo \"$0\"", output));
    }

    private Outcome check() throws IOException, InterruptedException {
        return whileServing(() -> commands.execute(
                "mattermost",
                Phase.CHECK,
                false,
                "the database is the server's, and can be migrated and restored",
                values));
    }

    private List<String> census() throws IOException, InterruptedException {
        return whileServing(() -> commands.census("mattermost", "database", values))
                .orThrow("the census")
                .lines()
                .toList();
    }

    private interface Query {
        Outcome run() throws IOException, InterruptedException;
    }

    private Outcome whileServing(Query query) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-s", "--");
        builder.command().addAll(arguments);
        builder.environment().putAll(environment);
        Process server = builder.start();
        try {
            answer("systemctl", "MainPID=" + server.pid());
            return query.run();
        } finally {
            server.destroy();
        }
    }

    private void assertPasses() throws IOException, InterruptedException {
        Outcome outcome = check();
        assertThat(outcome.exit()).as(outcome.output()).isZero();
    }

    private void assertRefused(String... parts) throws IOException, InterruptedException {
        Outcome outcome = check();
        assertThat(outcome.output()).contains(parts).doesNotContain("p@ss", ENCODED);
        assertThat(outcome.exit()).isOne();
    }
}
