package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.standin.MariaDb;
import dev.rota.demo.standin.Postgres;
import dev.rota.internal.census.Census;
import dev.rota.internal.census.CensusItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The censuses of Nextcloud and Seafile on real databases. */
@Tag("web")
class CensusScriptsIT {
    private static final String NEXTCLOUD = """
            create table nc_users (uid varchar(64));
            insert into nc_users values %s;
            create table nc_share (expiration int);
            insert into nc_share values (null), (1);
            create table nc_storages (numeric_id int, id varchar(64));
            insert into nc_storages values (1, 'home::ann'), (2, 'local::/data/');
            create table nc_filecache (storage int, path varchar(64));
            insert into nc_filecache values (1, 'files/a'), (1, 'files_trashbin/b'), (2, 'appdata_x/preview');
            create table nc_file_locks (id int);
            create table rota_restore (id int);
            create table nc_appconfig (appid varchar(64), configkey varchar(64), configvalue text);
            insert into nc_appconfig values ('files', 'enabled', 'yes'), ('dropped', 'enabled', 'yes'), ('own', 'enabled', '["admin"]');
            """.formatted(
                    IntStream.range(0, 10_001).mapToObj(i -> "(" + i + ")").collect(Collectors.joining(",")));
    private static final Map<String, String> SEAFILE = Map.of(
            "ccnet/GroupMgr/groupmgr.db", "create table `Group` (id int); insert into `Group` values (1), (2)",
            "seafile-data/seafile.db", "create table Repo (id int); insert into Repo values (1)",
            "seahub.db", "create table share_fileshare (id int)");
    private static final List<String> SEAFILE_COUNTS = List.of("groups=2", "libraries=1", "versioned: share-links=0");

    private final Path directory;
    private final RecipeCommands commands;
    private final Map<String, String> values = new HashMap<>();

    private interface Sql {
        void run(String statements) throws IOException, InterruptedException;
    }

    CensusScriptsIT(@TempDir Path temporary) throws IOException, InterruptedException {
        directory = temporary.toRealPath();
        commands = new RecipeCommands(directory);
    }

    @Test
    void postgresql() throws IOException, InterruptedException {
        Postgres server = new Postgres(commands.site(), commands.tools(), directory.resolve("postgres"));
        server.start();
        try {
            commands.program("psql", server.command("psql"));
            Files.setPosixFilePermissions(
                    commands.write("cloud/config/rota-dump.secret", "*:*:*:*:" + Postgres.PASSWORD + "\n"),
                    PosixFilePermissions.fromString("rw-------"));
            String name = "host=127.0.0.1 port=%d user=%s dbname=postgres".formatted(server.port(), Postgres.USER);
            nextcloud("pgsql", name, sql -> server.sql("postgres", sql));
        } finally {
            server.stop();
        }
    }

    @Test
    void mariaDb() throws IOException, InterruptedException {
        MariaDb server = new MariaDb(commands.site(), commands.tools(), directory.resolve("mariadb"));
        server.start();
        try {
            commands.program("mysql", commands.tools().command("mysql"));
            server.sql("mysql", "create database cloud; create database `ccnet-db`; create database hub");
            values.put("database_password", server.options().toString());
            nextcloud("mysql", "cloud", sql -> server.sql("cloud", sql));

            for (Map.Entry<String, String> part : SEAFILE.entrySet()) {
                server.sql(part.getKey().startsWith("ccnet") ? "ccnet-db" : "hub", part.getValue());
            }
            values.putAll(Map.of(
                    "databases",
                    "ccnet-db hub",
                    "dump_options",
                    server.options().toString()));
            assertThat(census("seafile", "databases").stream().map(CensusItem::line))
                    .containsAll(SEAFILE_COUNTS)
                    .contains("tables=3")
                    .hasSize(4);
        } finally {
            server.stop();
        }
    }

    @Test
    void sqlite() throws IOException, InterruptedException {
        commands.program("sqlite3", commands.tools().command("sqlite3"));
        Path cloud = directory.resolve("cloud.db");
        nextcloud("sqlite", cloud.toString(), sql -> sqlite(cloud, sql));

        for (Map.Entry<String, String> part : SEAFILE.entrySet()) {
            sqlite(commands.write(part.getKey(), ""), part.getValue());
        }
        values.putAll(Map.of("databases", "", "top", directory.toString()));
        assertThat(census("seafile", "databases").stream().map(CensusItem::line))
                .containsAll(SEAFILE_COUNTS)
                .hasSize(6);

        Files.writeString(directory.resolve("seafile-data/seafile.db"), "damaged");
        assertThat(commands.census("seafile", "databases", values).exit()).isOne();
    }

    private void nextcloud(String kind, String name, Sql sql) throws IOException, InterruptedException {
        values.putAll(Map.of("root", directory + "/cloud", "database", kind, "database_name", name));
        commands.write("cloud/config/config.php", "<?php\n$CONFIG = array (\n  'dbtableprefix' => 'nc_',\n);\n");
        commands.write("cloud/core/shipped.json", "{\"shippedApps\": [\"files\", \"dropped\"]}");
        commands.write("cloud/apps/files/appinfo/info.xml", "");
        Path dropped = commands.write("cloud/apps/dropped/appinfo/info.xml", "");
        Path own = commands.write("cloud/custom_apps/own/appinfo/info.xml", "");
        sql.run(NEXTCLOUD);
        Census before = census("nextcloud", "nextcloud");
        assertThat(before.stream().map(CensusItem::line))
                .contains("users=10000", "shares=1", "files=1", "tables=6", "versioned: enabled-app own=1");

        // What an upgrade may do. The new table of users has no statistics.
        sql.run("""
                create table nc_new as select * from nc_users; drop table nc_users; alter table nc_new rename to nc_users;
                drop table nc_file_locks; delete from nc_share where expiration = 1; delete from nc_filecache where path <> 'files/a';
                update nc_appconfig set configvalue = 'no' where appid <> 'files';
                """);
        Files.delete(dropped);
        assertThat(lost(before, true)).isEmpty();
        assertThat(lost(before, false)).containsExactly("app dropped", "enabled-app dropped", "enabled-app own");

        sql.run("delete from nc_users; drop table nc_share; update nc_appconfig set configvalue = 'no'");
        Files.delete(own);
        assertThat(lost(before, true)).containsExactly("app own", "enabled-app files", "shares", "users");

        sql.run("drop table nc_appconfig");
        assertThat(commands.census("nextcloud", "nextcloud", values).exit()).isOne();
    }

    private List<String> lost(Census before, boolean otherRelease) throws IOException, InterruptedException {
        Census now = census("nextcloud", "nextcloud");
        return before.stream()
                .filter(item -> now.loss(item, otherRelease).isPresent())
                .map(CensusItem::name)
                .toList();
    }

    private Census census(String recipe, String title) throws IOException, InterruptedException {
        return Census.parse(commands.census(recipe, title, values).orThrow("the census"));
    }

    private void sqlite(Path file, String statements) throws IOException, InterruptedException {
        commands.run(List.of("env", "sqlite3", file.toString(), statements)).orThrow("sqlite3");
    }
}
