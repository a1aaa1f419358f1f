package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Processes;
import dev.rota.e2e.SqlNode.Database;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ejabberd recipe's {@code database.sh} against real ejabberd, PostgreSQL, MariaDB and SQLite. */
@Tag("ejabberd")
class PackagedSqlScriptIT {
    private static final String INCREMENT = "UPDATE carboncopy SET n = n + 1";

    private static void assertFails(Processes.Outcome outcome, String... message) {
        assertThat(outcome.output()).contains(message).doesNotContain("s3cret");
        assertThat(outcome.exit()).isOne();
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class AnyDatabase {
        private final String image;
        private final Database database;
        SqlNode node;

        AnyDatabase(String image, Database database) {
            this.image = image;
            this.database = database;
        }

        @BeforeAll
        void start(@TempDir Path directory) throws IOException, InterruptedException {
            node = new SqlNode(directory, image, database);
            node.start();
        }

        /** The tests count in a table that ejabberd no longer has, but that a restore knows as its own. */
        @BeforeEach
        void reset() throws IOException, InterruptedException {
            node.sh("""
                    systemctl start ejabberd
                    rm -rf /srv/dump
                    for name in chat other; do
                        sql $name <<< 'DROP TABLE IF EXISTS rota_applied; DROP TABLE IF EXISTS shop_orders; DROP TABLE IF EXISTS carboncopy;
                            CREATE TABLE carboncopy (n int); INSERT INTO carboncopy VALUES (0)'
                    done
                    """);
        }

        @AfterAll
        void stop() {
            if (node != null) {
                node.close();
            }
        }

        List<String> counters() throws IOException, InterruptedException {
            return node.sh("for name in chat other; do sql $name <<< 'SELECT n FROM carboncopy'; done")
                    .lines()
                    .toList();
        }

        @Test
        void reportsItsStorageAndKeepsTheSettingsPrivate() throws IOException, InterruptedException {
            assertThat(node.sh("database facts").lines())
                    .containsExactly(
                            "storage=mnesia," + database.label(),
                            "schema=default",
                            "auto_schema=yes",
                            "apply_sql=yes",
                            "old_hats=no",
                            "pep=no");
            assertThat(node.sh("database inventory").lines())
                    .hasSize(3)
                    .allMatch(line -> line.startsWith("data=restored|"));
            assertThat(node.sh("database health; database check; stat -c %a /srv/state/sql* | sort -u"))
                    .isEqualTo("600");
        }

        @ParameterizedTest
        @ValueSource(strings = {"alias.test", "other.test"})
        void reportsHatsThatALaterReleaseConverts(String host) throws IOException, InterruptedException {
            String store = """
                    mod_muc:store_room(<<"HOST">>, <<"conference.HOST">>, <<"team">>, [{hats_users, USERS}])""".replace("HOST", host);

            node.erlang(store.replace("USERS", """
                    [{{<<"alice">>, <<"localhost">>, <<>>}, [{<<"urn:hat">>, <<"Chair">>}]}]"""));
            String withHats = node.sh("database facts");
            node.erlang(store.replace("USERS", "[]"));

            assertThat(withHats.lines())
                    .contains(image.equals(PackagedCluster.EJABBERD_23_01) ? "old_hats=yes" : "old_hats=no");
            assertThat(node.sh("database facts").lines()).contains("old_hats=no");
        }

        @Test
        void restoresExactlyWhatWasDumpedEvenWithoutTheAgentsState() throws IOException, InterruptedException {
            node.sh("ejabberdctl register alice localhost secret; database dump /srv/dump yes");
            assertFails(node.run("database restore /srv/dump"), "stop ejabberd");
            node.sh("ejabberdctl unregister alice localhost; systemctl stop ejabberd");
            node.apply(
                            "hop",
                            INCREMENT,
                            "ALTER TABLE carboncopy ADD m int",
                            "CREATE TABLE irc_custom (n int)",
                            "CREATE TABLE shop_orders AS SELECT n FROM carboncopy")
                    .orThrow("apply on a stopped node");

            node.sh("database restore /srv/dump; rm -r /srv/state; database restore /srv/dump");

            assertThat(counters()).containsExactly("0", "0");
            assertThat(node.sql("chat", "SELECT n FROM shop_orders")).isEqualTo("1");
            for (String gone : List.of("m FROM carboncopy", "* FROM irc_custom", "* FROM rota_applied")) {
                assertThat(node.run("sql chat <<< \"SELECT $1\"", gone).exit())
                        .as(gone)
                        .isNotZero();
            }
            node.sh("systemctl start ejabberd; ejabberdctl register bob localhost secret");
            assertThat(node.sh("ejabberdctl registered_users localhost").lines())
                    .containsExactly("alice", "bob");
        }

        @Test
        void aRestoreKeepsWhatItReplacesAlsoAfterAFullDiskAndARetry() throws IOException, InterruptedException {
            assertThat(node.sh("database check /srv yes").lines()).hasSize(2).allMatch(kb -> Long.parseLong(kb) > 0);
            node.sh("database dump /srv/dump yes; systemctl stop ejabberd");
            node.apply("hop", "UPDATE carboncopy SET n = 4711").orThrow("apply");
            String restore = "ROTA_REPLACED_DIR=/srv/kept database restore /srv/dump";

            node.sh("mkdir /srv/kept; mount -t tmpfs -o size=4k kept /srv/kept");
            assertFails(node.run(restore), "cannot keep");
            assertThat(counters()).containsExactly("4711", "4711");

            node.sh("mount -o remount,size=20m /srv/kept");
            node.sh(restore);
            node.sh(restore);
            assertThat(counters()).containsExactly("0", "0");
            String read = switch (database) {
                case POSTGRESQL -> "pg_restore --data-only --table carboncopy --file - /srv/kept/*.1/chat.dump";
                case MYSQL -> "cat /srv/kept/*.1/chat.dump";
                case SQLITE -> "sqlite3 /srv/kept/*.1/*chat.db '.dump carboncopy'";
            };
            assertThat(node.sh(read)).contains("4711");
        }

        @Test
        void aMissingOrDamagedDumpChangesNoDatabase() throws IOException, InterruptedException {
            assertFails(node.run("database restorable /srv/dump"), "has no dump");
            node.sh("database dump /srv/dump yes; truncate -s -100 $(ls /srv/dump/*.dump | tail -n 1)");
            node.apply("hop", INCREMENT).orThrow("apply");

            assertFails(node.run("database restore /srv/dump"), "is damaged");
            assertThat(counters()).containsExactly("1", "1");
        }

        @Test
        void dumpsOnlyWhatThisNodeIsResponsibleFor() throws IOException, InterruptedException {
            assertThat(
                            node.sh(
                                    "export ROTA_SQL_BACKUP=no; database dump /srv/dump yes; test ! -e /srv/dump; database inventory"))
                    .contains("data=uncovered|database ", "sql_backup is off");
            assertThat(node.sh("database dump /srv/dump ''; database restorable /srv/dump ''")
                            .lines())
                    .hasSize(database == Database.SQLITE ? 2 : 0);
        }

        @Test
        void appliesEachStatementOncePerDatabaseAndKey() throws IOException, InterruptedException {
            assertFails(node.apply("hop", INCREMENT, "UPDATE missing SET n = 1"), "0002.sql", "failed on");
            assertFails(node.run("database apply /srv/sql hop"), "already applied 0001.sql", "failed on");
            node.apply("hop", INCREMENT, "-- it's a comment\nUPDATE carboncopy SET n = n * 10; ")
                    .orThrow("retry");
            assertThat(counters()).containsExactly("10", "10");

            node.apply("next", INCREMENT, INCREMENT).orThrow("another hop");
            assertFails(node.run("ROTA_APPLY_SQL=no database apply /srv/sql third"), "apply_sql");
            assertThat(counters()).containsExactly("12", "12");
        }

        @Test
        void skipsAStatementOnlyIfItsSingleEffectIsThere() throws IOException, InterruptedException {
            String[] statements = {
                "ALTER TABLE carboncopy ADD COLUMN m decimal(5, 2)",
                "CREATE INDEX i_counter ON carboncopy (n, m)",
                "CREATE TABLE carboncopy (n int)",
                "ALTER TABLE carboncopy DROP COLUMN absent",
                "DROP TABLE absent"
            };
            node.apply("aborted", statements).orThrow("apply");

            assertThat(node.apply("again", statements).orThrow("apply").lines())
                    .filteredOn(line -> line.contains(": skipped "))
                    .hasSize(10);
            assertFails(node.apply("again", "ALTER TABLE carboncopy ADD COLUMN m int, ADD COLUMN k int"), "failed on");
        }

        @Test
        void clientCommandsAreNotRun() throws IOException, InterruptedException {
            for (String command : List.of(
                    "\\! touch /tmp/ran",
                    "system touch /tmp/ran",
                    ".shell touch /tmp/ran",
                    "SELECT writefile('/tmp/ran', '')")) {
                assertFails(node.apply("hop", INCREMENT, command), "nothing was applied");
                assertFails(node.apply("hop", INCREMENT + ";\n" + command + "\n"), "0001.sql");
            }
            assertThat(node.sh("ls /tmp").lines()).doesNotContain("ran");
            assertThat(counters()).containsExactly("0", "0");
        }

        @Test
        void aStatementThatWaitsForALockGivesWayAndTriesAgain() throws IOException, InterruptedException {
            node.apply("hop", INCREMENT).orThrow("apply");
            node.statements("ALTER TABLE carboncopy ADD m int DEFAULT 7");

            assertThat(node.sh("""
                    coproc sql chat
                    echo 'BEGIN; SELECT n FROM carboncopy;' >&${COPROC[1]}
                    read -r <&${COPROC[0]}
                    while read -r line; do
                        echo "$line"
                        [[ $line != *'waiting for a lock'* ]] || echo 'COMMIT;' >&${COPROC[1]}
                    done < <(database apply /srv/sql hop)
                    """)).contains("waiting for a lock");
            assertThat(node.sql("chat", "SELECT m FROM carboncopy")).isEqualTo("7");
        }
    }

    abstract static class AnyServer extends AnyDatabase {
        AnyServer(String image, Database database) {
            super(image, database);
        }

        @ParameterizedTest
        @ValueSource(
                strings = {
                    "",
                    "DELETE FROM archive WHERE timestamp = 7",
                    "UPDATE archive SET txt = 'edited' WHERE timestamp = 7",
                    "UPDATE archive SET timestamp = 6 WHERE timestamp = 7",
                    "ALTER TABLE archive ADD later int DEFAULT 1 NOT NULL"
                })
        void oldMessagesAreLeftOutOfTheLastDumpUnlessTheyHaveChanged(String change)
                throws IOException, InterruptedException {
            String insert =
                    "INSERT INTO archive (username, timestamp, peer, bare_peer, xml, txt) SELECT 'alice', %s, 'bob', 'bob', %s, NULL";
            String all = "sql chat <<< 'SELECT * FROM archive ORDER BY id' | md5sum";
            String database = "ROTA_MESSAGES_DIR=/srv/dump/messages database ";
            node.sql("chat", """
                    DELETE FROM archive; DELETE FROM carboncopy;
                    INSERT INTO carboncopy VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9);
                    %s FROM carboncopy a, carboncopy b, carboncopy c, carboncopy d;
                    """.formatted(
                            insert.formatted("a.n + b.n * 10 + c.n * 100 + d.n * 1000", "'\\\\.\n\tKöln 😀 old'")));
            node.sh(database + "messages yes; systemctl stop ejabberd");
            node.sql("chat", insert.formatted("9000000000000000", "'new'") + ";" + change);
            String expected = node.sh(all);

            node.sh(database + "dump /srv/dump/sql yes");
            node.sql("chat", "DELETE FROM archive");
            node.sh(database + "restore /srv/dump/sql");

            assertThat(node.sh(all)).isEqualTo(expected);
            assertThat(node.sh("grep -rl Köln /srv/dump"))
                    .hasLineCount(1)
                    .startsWith(change.isEmpty() ? "/srv/dump/messages/" : "/srv/dump/sql/");
            node.sql("chat", insert.formatted("1", "'next'"));
            assertThat(node.sql("chat", "SELECT count(*) - count(DISTINCT id) FROM archive"))
                    .isEqualTo("0");
            node.sql("chat", "DELETE FROM archive; ALTER TABLE archive DROP COLUMN IF EXISTS later");
        }

        @Test
        void verifiesTheServersCertificateIfEjabberdIsConfiguredTo() throws IOException, InterruptedException {
            String check = """
                    cd /etc/ejabberd
                    trap 'cat ejabberd.yml.saved > ejabberd.yml; ejabberdctl reload_config' EXIT
                    sed -i.saved ejabberd.yml -e '1a sql_ssl_verify: true' -e "1a sql_ssl_cafile: /srv/$1.crt"
                    ejabberdctl reload_config
                    database check
                    """;

            node.sh(check, "server");
            assertFails(node.run(check, "unrelated"), "cannot query", "certificate");
        }
    }

    @Nested
    class Postgresql extends AnyServer {
        Postgresql() {
            super(PackagedCluster.EJABBERD_23_01, Database.POSTGRESQL);
        }

        @Test
        void aRestoreThatFailsHalfwayChangesNothing() throws IOException, InterruptedException {
            node.sh("database dump /srv/dump yes; systemctl stop ejabberd");
            node.apply("hop", INCREMENT).orThrow("apply");
            node.sh("for f in /srv/dump/*.dump; do truncate -s -100 $f; sha256sum $f | cut -c 1-64 > $f.sha256; done");

            assertFails(node.run("database restore /srv/dump"), "cannot restore");
            assertThat(counters()).containsExactly("1", "1");
        }

        @Test
        void aTableOfAnotherOwnerIsReportedBeforeAnythingStops() throws IOException, InterruptedException {
            node.sh(
                    "database dump /srv/dump yes; runuser -u postgres -- psql chat -c 'ALTER TABLE carboncopy OWNER TO postgres'");

            assertThat(node.sh("database facts")).contains("apply_sql=no", "a rollback cannot restore");
            assertFails(node.run("database restorable /srv/dump"), "does not own public.carboncopy");
        }

        @Test
        void buildsAnIndexConcurrently() throws IOException, InterruptedException {
            for (String key : List.of("aborted", "again")) {
                node.apply(key, "CREATE INDEX CONCURRENTLY i_counter ON carboncopy (n)")
                        .orThrow("apply");
            }
            assertThat(node.sql("chat", "SELECT indisvalid FROM pg_index WHERE indrelid = 'carboncopy'::regclass"))
                    .isEqualTo("t");
        }
    }

    @Nested
    class PostgresqlWithEjabberd2607 extends AnyDatabase {
        PostgresqlWithEjabberd2607() {
            super(PackagedCluster.EJABBERD_26_07, Database.POSTGRESQL);
        }

        @Test
        void followsTheSocketAndSchemaOptions() throws IOException, InterruptedException {
            assertThat(node.sh("""
                    cd /etc/ejabberd
                    trap 'systemctl stop ejabberd; cat ejabberd.yml.saved > ejabberd.yml' EXIT
                    sed -i.saved ejabberd.yml -e '/^sql_ssl/c sql_server: "unix:/run/postgresql/.s.PGSQL.5432"' \\
                        -e '1a update_sql_schema: false' -e '1a sql_schema_multihost: true'
                    systemctl restart ejabberd
                    database facts
                    database dump /srv/dump yes
                    """))
                    .contains("schema=new", "auto_schema=no", "dumped the postgresql database chat at unix:");
        }
    }

    @Nested
    class MariaDb extends AnyServer {
        MariaDb() {
            super(PackagedCluster.EJABBERD_23_01, Database.MYSQL);
        }

        @Test
        void anInterruptedStatementIsNotRepeated() throws IOException, InterruptedException {
            node.statements("UPDATE carboncopy SET n = 1 + SLEEP(60)");
            assertFails(node.run("""
                    database apply /srv/sql hop &
                    until id=$(sql <<< "SELECT id FROM information_schema.processlist WHERE state = 'User sleep'" | grep .); do
                        kill -0 $!
                    done
                    sql <<< "KILL $id"
                    wait $!
                    """), "outcome is unknown");

            assertFails(node.run("database apply /srv/sql hop"), "outcome is unknown", "DELETE FROM rota_applied");
        }

        @Test
        void aRestoreCanBeRepeatedAfterItDroppedTheDatabase() throws IOException, InterruptedException {
            node.sh(
                    "database dump /srv/dump yes; systemctl stop ejabberd; sql <<< 'DROP DATABASE chat'; database restore /srv/dump");

            assertThat(counters()).containsExactly("0", "0");
        }

        @Test
        void aTriggerThatTheUserCannotRecreateRefusesTheRestore() throws IOException, InterruptedException {
            node.sql("chat", "CREATE TRIGGER by_root BEFORE INSERT ON carboncopy FOR EACH ROW SET NEW.n = 1");
            node.sh("database dump /srv/dump yes");

            assertFails(node.run("database restorable /srv/dump"), "Access denied");
        }
    }

    @Nested
    class Sqlite extends AnyDatabase {
        Sqlite() {
            super(PackagedCluster.EJABBERD_23_01, Database.SQLITE);
        }

        @Test
        void aMissingClientNamesItsPackage() throws IOException, InterruptedException {
            assertFails(
                    node.run("mv /usr/bin/sqlite3 /srv; trap 'mv /srv/sqlite3 /usr/bin' EXIT; database check"),
                    "install the package sqlite3");
        }
    }
}
