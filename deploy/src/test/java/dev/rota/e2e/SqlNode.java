package dev.rota.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rota.demo.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** One packaged ejabberd with a database on the same host, on which a test runs the recipe's {@code database.sh} without an agent. */
final class SqlNode implements AutoCloseable {
    static final String PASSWORD = "s3cret \"%' \\ $(x):#";
    private static final String HOST = "n1";

    /** Three virtual hosts: two share the database "chat", the third has "other". Servers are reached over TLS. */
    private static final String CONFIGURATION = """
            hosts: [localhost, alias.test, other.test]
            acme: {auto: false}
            auth_method: sql
            default_db: sql
            modules: {mod_mam: {}, mod_last: {db_type: mnesia}}
            append_host_config: {alias.test: {modules: {mod_muc: {db_type: mnesia}}}, other.test: {modules: {mod_muc: {}}}}
            sql_pool_size: 1
            sql_start_interval: 1
            sql_password: '%s'
            """.formatted(PASSWORD.replace("'", "''"));

    private static final String SERVER = """
            sql_database: chat
            sql_ssl: true
            host_config: {other.test: {sql_database: other, sql_ssl: false}}
            """;

    enum Database {
        POSTGRESQL(
                "postgresql erlang-p1-pgsql",
                "sql_type: pgsql\n" + SERVER,
                "runuser -u ejabberd -- psql -qAt -v ON_ERROR_STOP=1 $1",
                """
                runuser -u postgres -- psql -v ON_ERROR_STOP=1 -v "password=$1" <<< "CREATE USER ejabberd PASSWORD :'password';
                    CREATE DATABASE chat OWNER ejabberd ENCODING UTF8 TEMPLATE template0; CREATE DATABASE other OWNER ejabberd"
                cat /srv/server.pem | tee /etc/ssl/{private,certs}/ssl-cert-snakeoil.* > /dev/null
                systemctl restart 'postgresql@*'
                runuser -u postgres -- psql chat -c 'CREATE EXTENSION pg_stat_statements'
                for name in chat other; do sql $name < /usr/share/ejabberd/sql/pg.sql; done
                """),
        MYSQL(
                "mariadb-server erlang-p1-mysql",
                "sql_type: mysql\n" + SERVER,
                "mariadb -nNB --default-character-set=utf8mb4 $1",
                """
                printf '[mysqld]\\nssl_cert=/srv/server.pem\\n' > /etc/mysql/conf.d/tls.cnf
                systemctl restart mariadb
                sql <<< "SET sql_mode = NO_BACKSLASH_ESCAPES; CREATE USER ejabberd@localhost IDENTIFIED BY '${1//\\'/\\'\\'}'"
                for name in chat other; do
                    sql <<< "CREATE DATABASE $name; GRANT ALL ON $name.* TO ejabberd@localhost"
                    sql $name < /usr/share/ejabberd/sql/mysql.sql
                done
                """),
        SQLITE(
                "sqlite3 erlang-p1-sqlite3",
                """
                sql_type: sqlite
                sql_database: "/var/lib/ejabberd/it's chat.db"
                host_config: {other.test: {sql_database: "/var/lib/ejabberd/it's other.db"}}
                """,
                "runuser -u ejabberd -- sqlite3 -bail \"/var/lib/ejabberd/it's $1.db\"",
                "for name in chat other; do sql $name < /usr/share/ejabberd/sql/lite.sql; done");

        private final String packages;
        private final String configuration;
        private final String client;
        private final String setup;

        Database(String packages, String configuration, String client, String setup) {
            this.packages = packages;
            this.configuration = configuration;
            this.client = client;
            this.setup = setup;
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final PackagedCluster cluster;
    private final Database database;

    SqlNode(Path directory, String image, Database database) throws IOException, InterruptedException {
        this.cluster = PackagedCluster.boot(directory, image, 1);
        this.database = database;
    }

    void start() throws IOException, InterruptedException {
        cluster.hosts().install(HOST, database.packages.split(" ", -1));
        sh("""
                for name in server unrelated; do
                    openssl req -x509 -nodes -subj /CN=localhost -keyout /srv/key -out /srv/$name.crt
                    cat /srv/key /srv/$name.crt > /srv/$name.pem
                done
                """);
        sh(database.setup, PASSWORD);
        cluster.hosts().write(HOST, "/etc/ejabberd/ejabberd.yml", CONFIGURATION + database.configuration);
        cluster.product().startNodes();
    }

    /** Runs a bash script in which {@code database} is the script under test and {@code sql NAME} an independent client. */
    Processes.Outcome run(String script, String... arguments) throws IOException, InterruptedException {
        return cluster.hosts().run(HOST, """
                cd /
                scripts=/opt/rota/proto/src/main/resources/dev/rota/recipes/ejabberd
                export ROTA_COMMON=$scripts/common.sh ROTA_PRELUDE_ERL=$scripts/prelude.erl ROTA_DATABASE_ERL=$scripts/database.erl
                export ROTA_DATABASE_LIB=$scripts/../lib/database.sh ROTA_MESSAGES=$scripts/messages.sh
                export ROTA_STATE=/srv/state ROTA_USER=ejabberd ROTA_NODE=ejabberd@n1 ROTA_APPLY_SQL=yes
                database() { HOME=~ejabberd sh $scripts/database.sh "$@"; }
                sql() { %s; }
                %s
                """.formatted(database.client, script), arguments);
    }

    String sh(String script, String... arguments) throws IOException, InterruptedException {
        return run(script, arguments).orThrow(script).strip();
    }

    String sql(String name, String statements) throws IOException, InterruptedException {
        return sh("sql $1 <<< $2", name, statements);
    }

    void erlang(String expression) throws IOException, InterruptedException {
        assertThat(new EjabberdOperator(cluster).erlang(HOST, expression + ", done"))
                .isEqualTo("done");
    }

    /** Writes the statements to {@code /srv/sql}, as the agent would. */
    void statements(String... statements) throws IOException, InterruptedException {
        sh(
                "rm -rf /srv/sql; mkdir -m 700 /srv/sql; for text; do printf %s \"$text\" > /srv/sql/000$((++n)).sql; done",
                statements);
    }

    Processes.Outcome apply(String key, String... statements) throws IOException, InterruptedException {
        statements(statements);
        return run("database apply /srv/sql $1", key);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
