package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rota.demo.Processes.Outcome;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The private servers of {@code lib/rehearsal.sh}, filled from real databases. */
@Tag("web")
class RehearsalDatabasesIT {
    private static final String TABLES = """
            create table files (id %s primary key, name varchar(20) not null, size int default 0, note text);
            create unique index by_name on files (size, name);
            create view names as select name from files;
            insert into files (name) values ('Brie');
            """;

    @TempDir
    private Path directory;

    private RecipeCommands commands;

    @BeforeEach
    void prepare() throws IOException, InterruptedException {
        directory = directory.toRealPath();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        commands = new RecipeCommands(directory);
        assumeTrue(inside("", "true").exit() == 0, "bubblewrap cannot make a sandbox here");
    }

    @Test
    void postgresHasProductionsRolesEncodingAndAddress() throws IOException, InterruptedException {
        Postgres server = new Postgres(commands.site(), commands.tools(), directory.resolve("postgres"));
        for (String program : List.of("psql", "pg_dump", "pg_restore", "initdb", "pg_ctl")) {
            commands.program(program, server.command(program));
        }
        server.start();
        try {
            server.sql("postgres", "create role app login password 'pw'");
            server.sql("postgres", "create database cloud owner app template template0 encoding 'LATIN1' locale 'C'");
            server.sql("cloud", "create extension pg_trgm; set role app;" + TABLES.formatted("serial"));
            String settings = """
                    type=postgresql secret=/none database='host=127.0.0.1 port=%d user=app password=pw dbname=cloud'
                    """.formatted(server.port());
            outside(
                            settings,
                            "rehearsal_check && rehearsal_describe && database_dump dump --format=custom --schema=public")
                    .orThrow("the backup");
            String output = inside(settings, """
                            echo 9.6.24 >"$copy/version" && sed -i 's/^collate=.*/collate=xx_XX/' "$copy/settings"
                            rehearsal_start /run/postgresql %d && rehearsal_load dump && rehearsal_schema || exit
                            echo "SELECT name, current_setting('server_encoding'), similarity(name, name) FROM names; DELETE FROM files;" | database_sql
                            psql -h /run/postgresql -p %1$d -U app -Atc "SELECT 'socket'" cloud
                            psql -h 127.0.0.1 -p %1$d -U app -c 'CREATE ROLE other' cloud || true
                            """.formatted(server.port())).orThrow("the copy");
            assertSchema(output, "postgresql cloud", "integer\tnot-null", "character varying(20)", "integer");
            assertThat(output)
                    .contains("Brie|LATIN1|1", "socket", "permission denied")
                    .contains("PostgreSQL 9: the copy ran on PostgreSQL 15", "locale xx_XX");
            assertThat(server.sql("cloud", "select count(*) from files")).startsWith("1");
        } finally {
            server.stop();
        }
    }

    @Test
    void mariaDbHasProductionsSettingsAndTheProductsLogin() throws IOException, InterruptedException {
        MariaDb server = new MariaDb(commands.site(), commands.tools(), directory.resolve("mariadb"));
        MariaDb.installPrograms(commands.tools(), directory.resolve("bin"));
        server.start();
        try {
            server.sql("", "create database cloud collate utf8mb4_bin; set global sql_mode = 'NO_ZERO_DATE'");
            server.sql("cloud", TABLES.formatted("int auto_increment"));
            String settings = "type=mysql database=cloud secret=" + server.options();
            outside(settings, "rehearsal_check && rehearsal_describe && database_dump dump")
                    .orThrow("the backup");
            String output = inside(settings, """
                            rehearsal_start /run/mysqld/mysqld.sock %d && rehearsal_login root "it's\\\\" && rehearsal_load dump && rehearsal_schema || exit
                            for way in '--socket=/run/mysqld/mysqld.sock' '--host=127.0.0.1 --port=%1$d'; do
                              MYSQL_PWD="it's\\\\" mysql --no-defaults --default-character-set=utf8mb4 -uroot -N $way \\
                                -e 'SELECT name, @@collation_database, @@sql_mode FROM names' cloud || exit
                            done
                            echo 'DELETE FROM files;' | rehearsal_sql
                            """.formatted(server.port())).orThrow("the copy");
            assertSchema(output, "mysql cloud", "int(11)\tnot-null", "varchar(20)", "int(11)");
            assertThat(output).contains("Brie\tutf8mb4_bin\tNO_ZERO_DATE").doesNotContain("left_out");
            assertThat(server.sql("cloud", "select count(*) from files")).startsWith("1");
        } finally {
            server.kill();
        }
    }

    @Test
    void sqlite() throws IOException, InterruptedException {
        commands.program("sqlite3", commands.tools().command("sqlite3"));
        commands.run(List.of("sqlite3", "cloud.db", TABLES.formatted("integer")))
                .orThrow("sqlite3");
        String output = outside(
                        "type=sqlite database=cloud.db",
                        "rehearsal_check && database_dump dump && database=copy.db && rehearsal_load dump && rehearsal_schema")
                .orThrow("the copy");
        assertSchema(output, "sqlite copy.db", "integer\tnull", "varchar(20)", "int");
    }

    @Test
    void remoteServersAndSocketsAreMappedIntoTheSandbox() throws IOException, InterruptedException {
        String output = outside("type=postgresql", """
                        for host in localhost /tmp db.example /run/postgresql; do rehearsal_address $host; done
                        """).orThrow("the addresses");
        assertThat(output.lines().map(line -> line.replaceAll("\\d", "")))
                .containsExactly(
                        "fact: rehearsal.host.database-=db.example", "fact: rehearsal.mount.socket-=/run/postgresql");
    }

    @Test
    void aMissingServerNamesItsPackage() throws IOException, InterruptedException {
        Outcome outcome = outside("type=postgresql database=cloud", "database_sql() { echo 99.1; }; rehearsal_check");
        assertThat(outcome.exit()).isOne();
        assertThat(outcome.output()).contains("install the package postgresql-99");
    }

    private static void assertSchema(String output, String store, String id, String name, String size) {
        assertThat(output.lines().filter(line -> line.matches("(table|column|key)\t.*")))
                .containsExactlyInAnyOrder(
                        "table\t" + store + "\tfiles",
                        "column\t" + store + "\tfiles\tid\t" + id + "\tdefault",
                        "column\t" + store + "\tfiles\tname\t" + name + "\tnot-null\tno-default",
                        "column\t" + store + "\tfiles\tsize\t" + size + "\tnull\tdefault",
                        "column\t" + store + "\tfiles\tnote\ttext\tnull\tno-default",
                        "key\t" + store + "\tfiles\tprimary\tid",
                        "key\t" + store + "\tfiles\tunique\tsize,name");
    }

    private Outcome outside(String settings, String script) throws IOException, InterruptedException {
        return commands.run(List.of("sh", write(settings, script)));
    }

    private Outcome inside(String settings, String script) throws IOException, InterruptedException {
        return commands.run(List.of("sh", "-c", """
                exec bwrap --unshare-net --unshare-pid --unshare-ipc --die-with-parent --cap-add ALL --ro-bind / / --dev /dev --proc /proc \\
                  --tmpfs /run --perms 1777 --tmpfs /tmp --bind "$PWD" "$PWD" sh "$0"
                """, write(settings, script)));
    }

    private String write(String settings, String script) throws IOException {
        Path lib = commands.site().repository().resolve("proto/src/main/resources/dev/rota/recipes/lib");
        for (String name : List.of("database.sh", "rehearsal.sh")) {
            commands.write(name, Files.readString(lib.resolve(name)));
        }
        String start = "fail() { echo \"error: $*\"; exit 1; }; . ./database.sh; . ./rehearsal.sh; copy=$PWD/copy\n";
        return commands.write("script.sh", start + settings + "\n" + script).toString();
    }
}
