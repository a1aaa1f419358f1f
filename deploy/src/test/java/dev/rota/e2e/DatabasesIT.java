package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.contract.protocol.Phase;
import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Postgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dumps of real databases: taken by the recipes' own commands, and put back by them after an upgrade has changed everything. */
@Tag("web")
class DatabasesIT {
    /** A table of a product, and one that its next release adds. */
    private enum Tables {
        NEXTCLOUD("oc_files", "oc_added"),
        MATTERMOST("fileinfo", "drafts"),
        SEAFILE("repoinfo", "webhooks"),
        EJABBERD("spool", "motd");

        private final String existing;
        private final String added;

        Tables(String existing, String added) {
            this.existing = existing;
            this.added = added;
        }

        String content(String key) {
            return """
                    create table %1$s (id %2$s, name text);
                    insert into %1$s (name) values ('Käse'), ('it''s'), (null);
                    """.formatted(existing, key);
        }

        String upgrade() {
            return """
                    alter table %1$s add column mtime bigint;
                    delete from %1$s where name = 'Käse';
                    create table %2$s (id int);
                    """.formatted(existing, added);
        }

        static String all() {
            return Stream.of(values())
                    .map(tables -> tables.content("serial primary key"))
                    .collect(Collectors.joining());
        }
    }

    @TempDir
    private Path directory;

    private RecipeCommands commands;

    /** Restores always use the current recipes. */
    private boolean dumpsByFirstRelease;

    @BeforeEach
    void prepare() throws IOException, InterruptedException {
        directory = directory.toRealPath();
        commands = new RecipeCommands(directory);
        commands.program("sqlite3", commands.tools().command("sqlite3"));
    }

    @Test
    void postgres() throws IOException, InterruptedException {
        Postgres postgres = new Postgres(commands.site(), commands.tools(), directory.resolve("postgres"));
        postgres.start();
        try {
            for (String program : List.of("psql", "pg_dump", "pg_restore")) {
                commands.program(program, postgres.command(program));
            }
            postgres.sql("postgres", "create database cloud");
            postgres.sql("cloud", Tables.all() + """
                    create type kind as enum ('open');
                    create table systems (kind kind);
                    create view names as select name from oc_files;
                    """);
            String address = "127.0.0.1:" + postgres.port() + ":cloud:" + Postgres.USER;
            Path secret = commands.write("nextcloud/config/rota-dump.secret", address + ":" + Postgres.PASSWORD + "\n");
            run(List.of("chmod", "600", secret.toString()));
            String name = "host=127.0.0.1 port=%d user=%s dbname=cloud".formatted(postgres.port(), Postgres.USER);
            String before = dump(postgres);
            Function<Tables, Change> upgrade = tables -> () -> postgres.sql("cloud", tables.upgrade());
            for (boolean released : List.of(false, true)) {
                dumpsByFirstRelease = released;
                backUpAndRestore(Map.of("database", "pgsql", "database_name", name), upgrade.apply(Tables.NEXTCLOUD));
                postgres.sql("cloud", "drop table rota_restore");
                assertThat(dump(postgres))
                        .as("Nextcloud, released: %s", released)
                        .isEqualTo(before)
                        .contains("Käse");

                Change restore = mattermost("postgres", name, secret, upgrade.apply(Tables.MATTERMOST));
                postgres.sql("cloud", "create table after_the_first_node (id int)");
                restore.make();
                postgres.sql("cloud", "drop table after_the_first_node; comment on table systems is null");
                assertThat(dump(postgres))
                        .as("Mattermost, released: %s", released)
                        .isEqualTo(before);
            }
            ejabberd(
                    "postgresql",
                    upgrade.apply(Tables.EJABBERD),
                    "cloud",
                    "127.0.0.1",
                    String.valueOf(postgres.port()),
                    Postgres.USER,
                    Postgres.PASSWORD);
            assertThat(dump(postgres)).as("ejabberd").isEqualTo(before);
            assertThat(postgres.sql("cloud", "insert into spool (name) values ('next') returning id"))
                    .startsWith("4");

            postgres.sql("postgres", "create database shared");
            Files.writeString(secret, address.replace("cloud", "shared") + ":" + Postgres.PASSWORD + "\n");
            SharedDatabaseIT.restore(commands, "postgresql", name.replace("cloud", "shared"), secret.toString());
        } finally {
            postgres.stop();
        }
    }

    @Test
    void mariaDb() throws IOException, InterruptedException {
        MariaDb server = new MariaDb(commands.site(), commands.tools(), directory.resolve("mariadb"));
        server.start();
        try {
            for (String program : List.of("mysql", "mysqldump")) {
                commands.program(program, commands.tools().command(program));
            }
            List<String> both = List.of("cloud", "hub");
            for (String name : both) {
                server.sql("mysql", "create database " + name);
                server.sql(name, Tables.all());
            }
            String before = server.dump(both);
            Function<Tables, Change> upgrade = tables -> () -> server.sql("cloud", tables.upgrade());
            for (boolean released : List.of(false, true)) {
                dumpsByFirstRelease = released;
                backUpAndRestore(
                        Map.of(
                                "database_name",
                                "cloud",
                                "database_password",
                                server.options().toString()),
                        upgrade.apply(Tables.NEXTCLOUD));
                server.sql("cloud", "drop table rota_restore");
                assertThat(server.dump(both))
                        .as("Nextcloud, released: %s", released)
                        .isEqualTo(before)
                        .contains("Käse");

                Change restore = mattermost("mysql", "cloud", server.options(), upgrade.apply(Tables.MATTERMOST));
                assertThat(server.dump(both))
                        .as("Mattermost, released: %s", released)
                        .isEqualTo(before);
                server.sql("mysql", "drop database cloud");
                restore.make();

                seafile(server.options(), () -> {
                    upgrade.apply(Tables.SEAFILE).make();
                    server.sql("hub", Tables.SEAFILE.upgrade());
                });
                server.sql("cloud", "drop table rota_restore");
                assertThat(server.dump(both))
                        .as("Seafile, released: %s", released)
                        .isEqualTo(before);
            }
            String socket = server.sql("mysql", "select @@socket").strip();
            ejabberd(
                    "mysql",
                    upgrade.apply(Tables.EJABBERD),
                    "cloud",
                    "unix:" + socket,
                    "0",
                    MariaDb.USER,
                    MariaDb.PASSWORD);
            assertThat(server.dump(both)).as("ejabberd").isEqualTo(before);
            aViewOfAnotherAccountIsRestored(server);

            server.sql("mysql", "create database shared");
            SharedDatabaseIT.restore(
                    commands, "mysql", "shared", server.options().toString());
        } finally {
            server.stop();
        }
    }

    private void aViewOfAnotherAccountIsRestored(MariaDb server) throws IOException, InterruptedException {
        server.tryRoot(
                        "create database own; create user app@localhost identified by 'p', app@'127.0.0.1' identified by 'p';"
                                + " grant all on own.* to app@localhost, app@'127.0.0.1'")
                .orThrow("making an account without global privileges");
        server.sql("own", "create table oc_t (a text)");
        server.sql("own", "insert into oc_t values ('DEFINER=`a`@`b`'); create view oc_report as select a from oc_t");
        server.sql("own", "create trigger keep before insert on oc_t for each row set new.a = new.a");
        Path options = directory.resolve("app.cnf");
        Files.writeString(options, Files.readString(server.options()) + "user=app\npassword=p\n");
        dumpsByFirstRelease = false;

        backUpAndRestore(
                Map.of("database_name", "own", "database_password", options.toString()),
                () -> server.sql("own", "delete from oc_t"));

        assertThat(server.sql("own", "select a from oc_report").strip()).isEqualTo("DEFINER=`a`@`b`");
        assertThat(server.sql("own", "show triggers")).contains("keep");
    }

    @Test
    void ejabberdOnSqlite() throws IOException, InterruptedException {
        Path file = directory.resolve("it's chat.db");
        sqlite(file, Tables.EJABBERD.content("integer primary key"));
        String before = sqlite(file, ".dump");
        ejabberd("sqlite", () -> sqlite(file, Tables.EJABBERD.upgrade()), file.toString(), "", "", "", "");
        assertThat(sqlite(file, ".dump")).isEqualTo(before).contains("Käse");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nextcloudOnSqlite(boolean released) throws IOException, InterruptedException {
        dumpsByFirstRelease = released;
        Path file = Files.createDirectories(directory.resolve("nextcloud/data")).resolve("owncloud.db");
        sqlite(file, Tables.NEXTCLOUD.content("integer primary key"));
        String before = sqlite(file, ".dump");
        backUpAndRestore(
                Map.of("database", "sqlite", "database_name", file.toString()),
                () -> sqlite(file, Tables.NEXTCLOUD.upgrade()));
        assertThat(sqlite(file, ".dump")).isEqualTo(before).contains("Käse");
    }

    @Test
    void nextcloudSharesItsSqliteFile() throws IOException, InterruptedException {
        Path file = Files.createDirectories(directory.resolve("nextcloud/data")).resolve("owncloud.db");
        sqlite(file, Tables.NEXTCLOUD.content("integer primary key") + "create table shop_orders (id int);");
        backUpAndRestore(
                Map.of("database", "sqlite", "database_name", file.toString()),
                () -> sqlite(file, Tables.NEXTCLOUD.upgrade() + "insert into shop_orders values (7);"));
        assertThat(sqlite(file, ".dump"))
                .contains("Käse", "INSERT INTO shop_orders VALUES(7)")
                .doesNotContain("oc_added");
    }

    /** SQLite dumps what it can read, and ends with 0. */
    @Test
    void aDumpOfSqliteThatIsNotWholeIsNoBackup() throws IOException, InterruptedException {
        Path file = directory.resolve("owncloud.db");
        sqlite(file, Tables.NEXTCLOUD.content("integer primary key"));
        run(List.of("truncate", "-s", "200", file.toString()));
        Map<String, String> values =
                Map.of("database", "sqlite", "database_name", file.toString(), "dump", directory.toString());
        assertThat(commands.execute("nextcloud", Phase.BACKUP, false, "dump the database", values)
                        .exit())
                .isOne();
        assertThat(directory.resolve("database.sql")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void seafileOnSqlite(boolean released) throws IOException, InterruptedException {
        dumpsByFirstRelease = released;
        Path top = directory.resolve("seafile");
        List<Path> files = List.of(
                top.resolve("seahub.db"),
                top.resolve("ccnet/PeerMgr/usermgr.db"),
                top.resolve("seafile-data/seafile.db"));
        for (Path file : files) {
            Files.createDirectories(Objects.requireNonNull(file.getParent()));
            sqlite(file, Tables.SEAFILE.content("integer primary key"));
        }
        Path settings = commands.write("seafile/seahub_settings.py", "DATABASES = {}\n");
        commands.write("seafile/conf/seafile.conf", "[fileserver]\n");
        commands.write("seafile/seahub-data/avatars/default.png", "");
        Map<String, String> values = Map.of("top", top.toString(), "databases", "");
        execute("seafile", false, "dump the databases", values);
        Path restored = Files.createDirectories(top.resolve("rota/restored"));
        for (String saved : List.of("rota/dump", "conf", "seahub-data", "seafile-data")) {
            run(List.of("cp", "-a", top.resolve(saved).toString(), restored.toString()));
        }
        for (Path file : files) {
            sqlite(file, Tables.SEAFILE.upgrade());
        }
        Files.writeString(top.resolve("seahub.db-journal"), "of the newer release");
        Files.writeString(settings, "# moved to conf by 5.0\n");
        assertThat(settings.toFile().setReadOnly()).isTrue();
        execute("seafile", true, "restore databases, configuration and libraries", values);
        for (Path file : files) {
            assertThat(sqlite(file, ".dump")).as("%s", file).contains("Käse").doesNotContain("mtime", "webhooks");
        }
        assertThat(settings).hasContent("DATABASES = {}");
    }

    private interface Change {
        void make() throws IOException, InterruptedException;
    }

    /** Dumps, upgrades and restores; returns the restore, to repeat it as another node would. */
    private Change mattermost(String kind, String name, Path secret, Change upgrade)
            throws IOException, InterruptedException {
        Path root = Files.createTempDirectory(directory, "mattermost");
        Map<String, String> values = Map.of(
                "root",
                root.toString(),
                "database",
                kind,
                "database_name",
                name,
                "database_password",
                secret.toString());
        execute("mattermost", false, "dump the database", values);
        unpackDump(Path.of(root + ".rota"));
        upgrade.make();
        Change restore = () -> execute("mattermost", true, "restore the database, once for all nodes", values);
        restore.make();
        return restore;
    }

    private void seafile(Path options, Change upgrade) throws IOException, InterruptedException {
        Path top = Files.createTempDirectory(directory, "seafile");
        Map<String, String> values =
                Map.of("top", top.toString(), "databases", "cloud hub", "dump_options", options.toString());
        execute("seafile", false, "dump the databases", values);
        unpackDump(top.resolve("rota"));
        upgrade.make();
        execute("seafile", true, "restore databases, configuration and libraries", values);
    }

    private static void unpackDump(Path work) throws IOException {
        Files.move(
                work.resolve("dump"),
                Files.createDirectory(work.resolve("restored")).resolve("dump"));
    }

    /** For a stopped node, whose saved settings are database, server, port, user and password. */
    private void ejabberd(String type, Change upgrade, String... settings) throws IOException, InterruptedException {
        String fields = Stream.concat(Stream.of(settings), Stream.of("off", "", ""))
                .map(field -> Base64.getEncoder().encodeToString(field.getBytes(StandardCharsets.UTF_8)))
                .collect(Collectors.joining(":"));
        commands.write("state/sql-connections", type + "-0123456789abcdef:" + fields + "\n");
        ejabberdDatabase("check");
        ejabberdDatabase("dump dumps yes");
        upgrade.make();
        ejabberdDatabase("restore dumps");
    }

    private void ejabberdDatabase(String arguments) throws IOException, InterruptedException {
        Path scripts = commands.site().repository().resolve("proto/src/main/resources/dev/rota/recipes/ejabberd");
        run(List.of("sh", "-c", """
                export ROTA_COMMON="$0/common.sh" ROTA_DATABASE_LIB="$0/../lib/database.sh" ROTA_DATABASE_ERL="$0/database.erl"
                ROTA_MESSAGES="$0/messages.sh" ROTA_STATE=$PWD/state ROTA_USER= ROTA_NODE=stopped@localhost sh "$0/database.sh" $1
                """, scripts.toString(), arguments));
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
        execute("nextcloud", false, "dump the database", values);
        run(List.of("rm", "-rf", directory.resolve("reloads/restored").toString()));
        Path restored = Files.createDirectories(directory.resolve("reloads/restored"));
        run(List.of("cp", "-a", directory.resolve("reloads/rota-dump").toString(), restored.toString()));
        for (String saved : List.of("config", "themes", "apps", "data")) {
            run(List.of("cp", "-a", root.resolve(saved).toString(), restored.toString()));
        }
        upgrade.make();
        String back = "restore database, configuration, themes and files";
        // A node that has failed in the middle of it is not waited for.
        Path dump = restored.resolve("rota-dump/database.sql");
        String whole = Files.readString(dump);
        for (String damaged : List.of(whole.substring(0, whole.length() / 2), "nonsense;\n" + whole)) {
            Files.writeString(dump, damaged);
            assertThat(commands.execute("nextcloud", Phase.RESTORE, true, back, values)
                            .exit())
                    .isOne();
        }
        Files.writeString(dump, whole);
        values.put("node.name", "n2");
        execute("nextcloud", true, back, values);
        execute("nextcloud", true, back, values);
    }

    private void execute(String recipe, boolean back, String title, Map<String, String> values)
            throws IOException, InterruptedException {
        commands.useReleased(dumpsByFirstRelease && !back);
        commands.execute(recipe, back ? Phase.RESTORE : Phase.BACKUP, back, title, values)
                .orThrow(title);
        commands.useReleased(false);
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
