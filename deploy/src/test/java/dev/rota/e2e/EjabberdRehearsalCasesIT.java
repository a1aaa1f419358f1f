package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.rota.demo.Json;
import dev.rota.demo.Stage;
import dev.rota.demo.Unavailable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rehearsals of ejabberd with other configurations, databases and layouts than those of {@link EjabberdRehearsalIT}. */
@Tag("ejabberd")
class EjabberdRehearsalCasesIT {
    private static final String NODE = "n1";

    @Test
    void usesTheRealConfigurationAndFailsOnlyForWhatTheReleaseCannotDo(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = boot(directory, PackagedCluster.EJABBERD_23_01)) {
            cluster.sh(NODE, """
                    ip address add 10.77.1.1/32 dev lo
                    install -o ejabberd -m 600 /etc/ejabberd/ejabberd.pem /var/lib/ejabberd/listener.pem
                    install -o ejabberd -d /srv/www /srv/access
                    sed -i /etc/ejabberd/ejabberd.yml -e '/^hosts:/a\\  - directory.test' \\
                        -e '/^listen:/a\\  - {port: 443, ip: 10.77.1.1, module: ejabberd_http, tls: true, certfile: /var/lib/ejabberd/listener.pem}' \\
                        -e '/^modules:/a\\  mod_http_fileserver: {docroot: /srv/www, accesslog: /srv/access/access.log}'
                    cat >> /etc/ejabberd/ejabberd.yml <<END
                    host_config: {directory.test: {auth_method: ldap, ldap_servers: [services]}}
                    acme: {auto: true, ca_url: "https://services/directory"}
                    END
                    """);
            cluster.start(Map.of());
            cluster.rota().addReleases();
            new EjabberdOperator(cluster).contribute(NODE, "mod_muc_log:get_url(room)");

            EjabberdRehearsal same =
                    EjabberdRehearsal.of(cluster.rota(), "23.04").assertPassed();
            assertThat(same.hazards()).isEmpty();
            assertThat(same.harmlessChanges()).isEmpty();
            assertThat(same.leftOut()).contains("Uploaded files", "ACME", "LDAP", "Logins on directory.test");

            EjabberdRehearsal.of(cluster.rota(), "24.12")
                    .assertFailed("verify", "mod_local calls mod_muc_log:get_url/1");

            cluster.sh(NODE, "echo 'no_such_option: true' >> /etc/ejabberd/ejabberd.yml");
            EjabberdRehearsal.of(cluster.rota(), "24.12").assertFailed("start", "no_such_option");
            assertThat(cluster.product().verify("23.01")).isEmpty();
        }
    }

    /** 23.10 and 24.02 are the stand-ins of {@link PackagedSqlIT}. */
    @Test
    void withoutAutomaticSchemaUpdatesTheReleaseNeedsThePlansStatements(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = boot(directory, PackagedCluster.EJABBERD_23_01)) {
            cluster.sh("services", "/opt/rota/deploy/hosts/ejabberd-relabel.sh");
            cluster.sh(NODE, "echo 'deb [trusted=yes] file:/shared/23.10 ./' >> /etc/apt/sources.list; apt-get update");
            cluster.hosts().install(NODE, "ejabberd=23.10-1");
            cluster.sh(NODE, """
                    systemctl stop ejabberd
                    sed -i -e '/^modules:/a\\  mod_mam: {}' -e '$a update_sql_schema: false' /etc/ejabberd/ejabberd.yml
                    """);
            cluster.product().usePostgresql();
            cluster.start(Map.of("apply_sql", "yes"));
            List<String> command = new ArrayList<>(List.of("releases", "add", "ejabberd", "24.02"));
            try (Stream<Path> files = Files.list(cluster.hosts().shared().resolve("24.02"))) {
                files.forEach(file -> command.addAll(List.of("--file", file.toString())));
            }
            cluster.rota(command.toArray(String[]::new)).orThrow("rota releases add");

            EjabberdRehearsal.of(cluster.rota(), "24.02").assertRefused("install the package postgresql-15");

            cluster.hosts().install(NODE, "postgresql");
            EjabberdRehearsal.of(cluster.rota(), "24.02").assertFailed("verify", "origin_id");

            cluster.importNotes();
            EjabberdRehearsal rehearsal =
                    EjabberdRehearsal.of(cluster.rota(), "24.02").assertPassed();
            assertThat(Json.number(rehearsal.hop(), "sqlStatements")).isPositive();
            // One node means a full stop, whose statements also drop the column's default.
            assertThat(rehearsal.hazards()).singleElement().asString().contains("archive.origin_id");
            assertThat(rehearsal.harmlessChanges()).isEmpty();
        }
    }

    @Test
    void findsOriginIdOnMariaDbOverTls(@TempDir Path directory) throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = boot(directory, PackagedCluster.EJABBERD_23_01)) {
            cluster.hosts().install(NODE, "mariadb-server", "erlang-p1-mysql");
            cluster.sh(NODE, """
                    openssl req -x509 -nodes -subj /CN=localhost -keyout /srv/key -out /srv/server.crt
                    cat /srv/key /srv/server.crt > /srv/server.pem
                    printf '[mysqld]\\nssl_cert=/srv/server.pem\\n' > /etc/mysql/conf.d/tls.cnf
                    systemctl restart mariadb
                    mariadb -e "CREATE DATABASE chat; GRANT ALL ON chat.* TO ejabberd@localhost IDENTIFIED BY 'hidden'"
                    mariadb chat < /usr/share/ejabberd/sql/mysql.sql
                    """);

            EjabberdRehearsal rehearsal = rehearseWith(cluster, """
                    sql_type: mysql
                    sql_database: chat
                    sql_password: hidden
                    sql_ssl: true
                    """, "erlang-p1-mysql=1.0.25");

            assertThat(rehearsal.hop().toString()).contains("mysql chat", "archive.origin_id");
            assertThat(cluster.sh(NODE, "mariadb chat -e 'DESCRIBE archive'")).doesNotContain("origin_id");
        }
    }

    @Test
    void findsOriginIdInAnSqliteFileOutsideTheSpool(@TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = boot(directory, PackagedCluster.EJABBERD_23_01)) {
            cluster.hosts().install(NODE, "sqlite3", "erlang-p1-sqlite3");
            cluster.sh(NODE, """
                    install -o ejabberd -d /srv/chat
                    runuser -u ejabberd -- sqlite3 /srv/chat/chat.db < /usr/share/ejabberd/sql/lite.sql
                    """);

            EjabberdRehearsal rehearsal = rehearseWith(cluster, "sql_type: sqlite\nsql_database: /srv/chat/chat.db\n");

            assertThat(rehearsal.hop().toString()).contains("sqlite chat.db", "archive.origin_id");
            assertThat(cluster.sh(NODE, "sqlite3 /srv/chat/chat.db '.schema archive'"))
                    .doesNotContain("origin_id");
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"deb, dpkg --install", "run, sh"})
    void installsNothingInProcessOnesLayouts(String format, String installCommand, @TempDir Path directory)
            throws IOException, InterruptedException, Unavailable {
        try (PackagedCluster cluster = boot(directory, "bookworm-processone")) {
            cluster.sh(
                    NODE, installCommand + " /srv/processone/ejabberd-23.01." + format + "; systemctl stop ejabberd");
            cluster.start(Map.of());
            Path file = cluster.hosts().image().resolve("srv/processone/ejabberd-23.04." + format);
            cluster.rota("releases", "add", "ejabberd", "23.04", "--file", file.toString())
                    .orThrow("rota releases add");

            assertThat(EjabberdRehearsal.of(cluster.rota(), "23.04")
                            .assertPassed()
                            .hazards())
                    .isEmpty();

            assertThat(cluster.sh(NODE, "ls /opt").lines())
                    .contains("ejabberd-23.01")
                    .doesNotContain("ejabberd-23.04");
            assertThat(cluster.product().verify("23.01")).isEmpty();
        }
    }

    @Test
    void findsTheChangedArchiveRecordInTheLayoutTree(@TempDir Path directory) throws IOException, InterruptedException {
        try (Stage stage = new Stage(Scene.repository(), directory, "ejabberd", 2, Optional.empty())) {
            stage.bringUp();
            stage.rota().addReleases();

            EjabberdRehearsal rehearsal = EjabberdRehearsal.of(stage.rota(), "24.12");

            if (Json.text(rehearsal.report(), "code").equals("NO_ISOLATION")) {
                abort(Json.text(rehearsal.report(), "message"));
            }
            assertThat(rehearsal.assertPassed().hazards())
                    .singleElement()
                    .asString()
                    .startsWith("mnesia: archive_msg: ");
            assertThat(stage.product().verify("23.01")).isEmpty();
        } catch (Unavailable e) {
            abort(String.valueOf(e.getMessage()));
        }
    }

    private static PackagedCluster boot(Path directory, String image) throws IOException, InterruptedException {
        PackagedCluster cluster = PackagedCluster.boot(directory, image, 1);
        cluster.hosts().install(NODE, "bubblewrap");
        return cluster;
    }

    /** Starts the node with all its data in this database, and rehearses 24.12 with these further packages. */
    private static EjabberdRehearsal rehearseWith(PackagedCluster cluster, String settings, String... packages)
            throws IOException, InterruptedException, Unavailable {
        cluster.sh(NODE, """
                sed -i '/^modules:/a\\  mod_mam: {}' /etc/ejabberd/ejabberd.yml
                printf '%s\\n' "$1" 'auth_method: sql' 'default_db: sql' 'sql_pool_size: 1' >> /etc/ejabberd/ejabberd.yml
                """, settings);
        cluster.start(Map.of());
        List<String> command =
                new ArrayList<>(List.of("releases", "add", "ejabberd", "24.12", "--package", "ejabberd=24.12"));
        Stream.of(packages).forEach(name -> command.addAll(List.of("--package", name)));
        cluster.rota(command.toArray(String[]::new)).orThrow("rota releases add");
        return EjabberdRehearsal.of(cluster.rota(), "24.12").assertPassed();
    }
}
