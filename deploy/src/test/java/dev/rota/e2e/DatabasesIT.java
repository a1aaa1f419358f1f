package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.Phase;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dumps of real databases: taken by the recipes' own commands, and put back by them after an upgrade has changed everything. */
class DatabasesIT {
    private static final String CONTENT = """
            create table oc_files (id %s, name text);
            insert into oc_files (name) values ('Käse'), ('it''s'), (null);
            """;
    private static final String UPGRADE = """
            alter table oc_files add column mtime bigint;
            delete from oc_files where name = 'Käse';
            create table oc_added (id int);
            """;

    @TempDir
    private Path directory;

    private RecipeCommands commands;

    @BeforeEach
    void prepare() throws IOException, InterruptedException {
        directory = directory.toRealPath();
        commands = new RecipeCommands(directory);
        commands.program("sqlite3", commands.tools().command("sqlite3"));
    }

    @Test
    void nextcloudOnPostgres() throws IOException, InterruptedException {
        Postgres postgres = new Postgres(commands.site(), commands.tools(), directory.resolve("postgres"));
        postgres.start();
        try {
            commands.program("psql", postgres.command("psql"));
            commands.program("pg_dump", postgres.command("pg_dump"));
            postgres.sql("postgres", "create database cloud");
            postgres.sql("cloud", CONTENT.formatted("serial primary key"));
            String address = "127.0.0.1:" + postgres.port() + ":cloud:" + Postgres.USER;
            Path secret = commands.write("nextcloud/config/rota-dump.secret", address + ":" + Postgres.PASSWORD + "\n");
            run(List.of("chmod", "600", secret.toString()));
            String before = dump(postgres);
            backUpAndRestore(
                    Map.of(
                            "database",
                            "pgsql",
                            "database_name",
                            "host=127.0.0.1 port=%d user=%s dbname=cloud".formatted(postgres.port(), Postgres.USER)),
                    () -> postgres.sql("cloud", UPGRADE));
            postgres.sql("cloud", "drop table rota_restore");
            assertThat(dump(postgres)).isEqualTo(before).contains("Käse");
            assertThat(postgres.sql("cloud", "insert into oc_files (name) values ('next') returning id"))
                    .startsWith("4");
        } finally {
            postgres.stop();
        }
    }

    @Test
    void nextcloudOnMariaDb() throws IOException, InterruptedException {
        MariaDb server = new MariaDb(commands.site(), commands.tools(), directory.resolve("mariadb"));
        server.start();
        try {
            for (String program : List.of("mysql", "mysqldump")) {
                commands.program(program, commands.tools().command(program));
            }
            server.sql("mysql", "create database cloud");
            server.sql("cloud", CONTENT.formatted("serial primary key"));
            String before = server.dump(List.of("cloud"));
            backUpAndRestore(
                    Map.of(
                            "database_name",
                            "cloud",
                            "database_password",
                            server.options().toString()),
                    () -> server.sql("cloud", UPGRADE));
            server.sql("cloud", "drop table rota_restore");
            assertThat(server.dump(List.of("cloud"))).isEqualTo(before).contains("Käse");
        } finally {
            server.stop();
        }
    }

    @Test
    void nextcloudOnSqlite() throws IOException, InterruptedException {
        Path file = Files.createDirectories(directory.resolve("nextcloud/data")).resolve("owncloud.db");
        sqlite(file, CONTENT.formatted("integer primary key"));
        String before = sqlite(file, ".dump");
        backUpAndRestore(Map.of("database", "sqlite", "database_name", file.toString()), () -> sqlite(file, UPGRADE));
        assertThat(sqlite(file, ".dump")).isEqualTo(before).contains("Käse");
    }

    /** SQLite dumps what it can read, and ends with 0. */
    @Test
    void aDumpOfSqliteThatIsNotWholeIsNoBackup() throws IOException, InterruptedException {
        Path file = directory.resolve("owncloud.db");
        sqlite(file, CONTENT.formatted("integer primary key"));
        run(List.of("truncate", "-s", "200", file.toString()));
        Map<String, String> values =
                Map.of("database", "sqlite", "database_name", file.toString(), "dump", directory.toString());
        assertThat(commands.carryOut("nextcloud", Phase.BACKUP, false, "dump the database", values)
                        .exit())
                .isOne();
        assertThat(directory.resolve("database.sql")).doesNotExist();
    }

    @Test
    void seafileOnSqlite() throws IOException, InterruptedException {
        Path top = directory.resolve("seafile");
        List<Path> files = List.of(
                top.resolve("seahub.db"),
                top.resolve("ccnet/PeerMgr/usermgr.db"),
                top.resolve("seafile-data/seafile.db"));
        for (Path file : files) {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            sqlite(file, CONTENT.formatted("integer primary key"));
        }
        Path settings = commands.write("seafile/seahub_settings.py", "DATABASES = {}\n");
        commands.write("seafile/conf/seafile.conf", "[fileserver]\n");
        commands.write("seafile/seahub-data/avatars/default.png", "");
        Map<String, String> values = Map.of("top", top.toString(), "databases", "");
        carryOut("seafile", false, "dump the databases", values);
        Path restored = Files.createDirectories(top.resolve("rota/restored"));
        for (String saved : List.of("rota/dump", "conf", "seahub-data", "seafile-data")) {
            run(List.of("cp", "-a", top.resolve(saved).toString(), restored.toString()));
        }
        for (Path file : files) {
            sqlite(file, UPGRADE);
        }
        Files.writeString(top.resolve("seahub.db-journal"), "of the newer release");
        Files.writeString(settings, "# moved to conf by 5.0\n");
        assertThat(settings.toFile().setReadOnly()).isTrue();
        carryOut("seafile", true, "put databases, configuration and libraries back, what is shared only once", values);
        for (Path file : files) {
            assertThat(sqlite(file, ".dump")).as("%s", file).contains("Käse").doesNotContain("mtime", "oc_added");
        }
        assertThat(settings).hasContent("DATABASES = {}");
    }

    private interface Change {
        void make() throws IOException, InterruptedException;
    }

    private void backUpAndRestore(Map<String, String> database, Change upgrade)
            throws IOException, InterruptedException {
        Path root = directory.resolve("nextcloud");
        commands.write("nextcloud/config/config.php", "<?php\n");
        commands.write("nextcloud/themes/README", "");
        commands.write("nextcloud/apps/README", "");
        commands.write("nextcloud/data/ncdata", "");
        Map<String, String> values = new TreeMap<>(database);
        values.put("root", root.toString());
        values.put("reloads", directory.resolve("reloads").toString());
        carryOut("nextcloud", false, "dump the database", values);
        Path restored = Files.createDirectories(directory.resolve("reloads/restored"));
        run(List.of("cp", "-a", directory.resolve("reloads/rota-dump").toString(), restored.toString()));
        for (String saved : List.of("config", "themes", "apps", "data")) {
            run(List.of("cp", "-a", root.resolve(saved).toString(), restored.toString()));
        }
        upgrade.make();
        String back = "put database, configuration, themes and files back, what is shared only once";
        // A node that has failed in the middle of it is not waited for.
        Path dump = restored.resolve("rota-dump/database.sql");
        String whole = Files.readString(dump);
        Files.writeString(dump, "nonsense;");
        assertThat(commands.carryOut("nextcloud", Phase.RESTORE, true, back, values)
                        .exit())
                .isOne();
        Files.writeString(dump, whole);
        values.put("node.name", "n2");
        carryOut("nextcloud", true, back, values);
        carryOut("nextcloud", true, back, values);
    }

    private void carryOut(String recipe, boolean back, String title, Map<String, String> values)
            throws IOException, InterruptedException {
        commands.carryOut(recipe, back ? Phase.RESTORE : Phase.BACKUP, back, title, values)
                .orThrow(title);
    }

    private String sqlite(Path file, String statements) throws IOException, InterruptedException {
        return run(List.of("sqlite3", file.toString(), statements));
    }

    private static String dump(Postgres postgres) throws IOException, InterruptedException {
        // Newer ones begin and end with a word of chance.
        return postgres.client("pg_dump", postgres.connection("cloud"))
                .orThrow("pg_dump")
                .replaceAll("(?m)^\\\\(un)?restrict .*$", "");
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        return commands.run(command).orThrow(command.toString());
    }
}
