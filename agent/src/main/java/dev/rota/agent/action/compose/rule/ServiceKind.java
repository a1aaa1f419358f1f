package dev.rota.agent.action.compose.rule;

import dev.rota.agent.action.compose.model.Container;
import dev.rota.agent.action.compose.model.ServiceConfig;
import dev.rota.internal.release.ImageNames;
import java.util.List;
import java.util.regex.Pattern;

/** What a service is, by the name of its image, its own name and its mounts. */
public enum ServiceKind {
    DATABASE,
    CACHE,
    /** It resolves its upstreams only when it starts. */
    PROXY,
    TOOL,
    APPLICATION;

    private static final Pattern CACHES =
            Pattern.compile("redis|redis-stack|redis-stack-server|valkey|redict|keydb|dragonfly|memcached");
    private static final Pattern PROXIES = Pattern.compile("nginx|nginx-unprivileged|openresty|haproxy|httpd|varnish");
    private static final Pattern TOOLS =
            Pattern.compile("traefik|caddy|caddy-docker-proxy|nginx-proxy|acme-companion|certbot|cloudflared|tailscale"
                    + "|gluetun|watchtower|autoheal|ofelia|adminer|pgadmin4|phpmyadmin|mongo-express|pgbouncer|mailhog"
                    + "|mailpit|busybox|alpine|.*socket-proxy|.*[-_]exporter|.*backup.*");
    private static final Pattern DATABASES = Pattern.compile(
            "postgres|postgresql|postgis|pgvector|pgvecto-rs|pgautoupgrade|timescaledb.*|mysql|mysql-server"
                    + "|mariadb|percona|percona-server.*|mongo|mongodb|mongodb-community-server|couchdb|cassandra|scylla"
                    + "|cockroach|neo4j|clickhouse|clickhouse-server|influxdb|elasticsearch|opensearch|solr|meilisearch"
                    + "|typesense|qdrant|weaviate|minio|rabbitmq|etcd|kafka|zookeeper");
    private static final Pattern DATABASE_NAMES =
            Pattern.compile("(.*[-_])?(db|database|postgres|postgresql|mysql|mariadb|mongo|mongodb)");
    private static final Pattern DATABASE_PATHS = Pattern.compile("/(var/lib/(postgresql(/data)?|mysql)|data/db)/?");

    public static ServiceKind of(ServiceConfig service) {
        return of(service.name(), service.image(), service.mountPaths());
    }

    public static ServiceKind of(Container container) {
        return of(
                container.service().isEmpty() ? container.name() : container.service(),
                container.reference(),
                container.mounts().stream().map(Container.Attachment::path).toList());
    }

    private static ServiceKind of(String name, String image, List<String> paths) {
        String base = ImageNames.untagged(image).replaceFirst(".*/", "");
        if (CACHES.matcher(base).matches()) {
            return CACHE;
        }
        if (PROXIES.matcher(base).matches()) {
            return PROXY;
        }
        if (TOOLS.matcher(base).matches()) {
            return TOOL;
        }
        boolean database = DATABASES.matcher(base).matches()
                || DATABASE_NAMES.matcher(name).matches()
                || paths.stream().anyMatch(DATABASE_PATHS.asMatchPredicate());
        return database ? DATABASE : APPLICATION;
    }

    /** Whether it holds the data of other services. */
    public boolean isStore() {
        return this == DATABASE || this == CACHE;
    }
}
