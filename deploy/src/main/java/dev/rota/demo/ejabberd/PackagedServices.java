package dev.rota.demo.ejabberd;

import dev.rota.demo.SystemdHosts;
import dev.rota.demo.standin.Haproxy;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** haproxy and PostgreSQL for a packaged cluster, from Debian's packages, on a host of their own. */
final class PackagedServices {
    static final String HOST = "services";
    private static final int STATISTICS_PORT = 8404;

    private final SystemdHosts hosts;
    private final List<String> nodes;
    private final String password = UUID.randomUUID().toString();

    PackagedServices(SystemdHosts hosts, List<String> nodes) {
        this.hosts = hosts;
        this.nodes = nodes;
    }

    void startHaproxy() throws IOException, InterruptedException {
        hosts.install(HOST, "haproxy");
        hosts.write(
                HOST,
                "/etc/haproxy/haproxy.cfg",
                Haproxy.configuration(
                        Balancer.text(hosts.address(HOST, STATISTICS_PORT)),
                        password,
                        Balancer.sections(
                                hosts.address(HOST, PackagedNodes.C2S_PORT),
                                hosts.address(HOST, PackagedNodes.API_PORT),
                                hosts.addresses(nodes, PackagedNodes.C2S_PORT),
                                hosts.addresses(nodes, PackagedNodes.API_PORT))));
        hosts.sh(HOST, "systemctl restart haproxy");
    }

    Map<String, String> balancerParameters() {
        return Map.of(
                "balancer",
                "http://" + HOST + ":" + STATISTICS_PORT + "/balancer",
                "balancer_authorization",
                Haproxy.authorization(password));
    }

    /** Creates the database with the installed release's default schema, and configures the stopped nodes to use it. */
    void startPostgresql() throws IOException, InterruptedException {
        hosts.install(HOST, "postgresql");
        hosts.sh(HOST, """
                cd /etc/postgresql/*/main
                echo "listen_addresses = '*'" >> postgresql.conf
                echo 'host all ejabberd samenet scram-sha-256' >> pg_hba.conf
                systemctl restart 'postgresql@*'
                runuser -u postgres -- psql -v ON_ERROR_STOP=1 \\
                    -c "CREATE USER ejabberd PASSWORD '$1'" -c 'CREATE DATABASE ejabberd OWNER ejabberd'
                runuser -u ejabberd -- psql -v ON_ERROR_STOP=1 -f /usr/share/ejabberd/sql/pg.sql
                """, password);
        for (String node : nodes) {
            hosts.install(node, "erlang-p1-pgsql", "^postgresql-client-[0-9]+$");
            hosts.sh(node, "printf %s \"$1\" >> /etc/ejabberd/ejabberd.yml", """
                    sql_type: pgsql
                    sql_server: %s
                    sql_database: ejabberd
                    sql_username: ejabberd
                    sql_password: "%s"
                    sql_pool_size: 4
                    auth_method: sql
                    default_db: sql
                    """.formatted(HOST, password));
        }
    }
}
