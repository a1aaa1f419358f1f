# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# Images of the products' companions, under their usual names and with their usual variables and paths.

# script_image NAME:TAG [DOCKER-IMPORT-OPTION]...: its command is the script on standard input.
script_image() {
    local tree
    tree=$(mktemp -d -p /var/tmp)
    chmod 755 "$tree"
    skeleton "$tree"
    install -d -m 1777 "$tree"/{data,run/mysqld,var/lib/{nginx,mysql},var/log/nginx}
    { echo '#!/bin/bash -e' && cat; } | install /dev/stdin "$tree/start"
    push "$1" "$tree" -c 'ENV PATH=/usr/lib/postgresql/15/bin:/usr/sbin:/usr/bin' -c 'CMD ["/start"]' "${@:2}"
    rm -r "$tree"
}

postgres_image() {
    script_image postgres:15-alpine -c 'VOLUME /var/lib/postgresql/data' -c 'STOPSIGNAL SIGINT' <<'END'
export PGDATA=/var/lib/postgresql/data
chown postgres "$PGDATA" /run/postgresql
as='setpriv --reuid postgres --regid postgres --clear-groups'
if [ ! -e $PGDATA/PG_VERSION ]; then
    echo "$POSTGRES_PASSWORD" | $as sh -c 'cat > /tmp/password; initdb -N -E UTF8 -U "$POSTGRES_USER" --pwfile /tmp/password'
    echo 'host all all all scram-sha-256' >> $PGDATA/pg_hba.conf
    echo "CREATE DATABASE $POSTGRES_DB" | $as postgres --single -F postgres
fi
exec $as postgres -h '*' -F
END
}

mariadb_image() {
    script_image mariadb:10.11 -c 'VOLUME /var/lib/mysql' <<'END'
[ -d /var/lib/mysql/mysql ] || mariadb-install-db --no-defaults --skip-test-db --datadir=/var/lib/mysql --innodb-flush-method=nosync
exec mariadbd --no-defaults --user=root --datadir=/var/lib/mysql --socket=/run/mysqld/mysqld.sock --innodb-flush-method=nosync
END
}
# shellcheck disable=SC2034 # for the products' fixtures
mariadb_health='{test: [CMD, mariadb, -e, DO 1], interval: 1m, start_period: 5m, start_interval: 1s}'

# A stand-in that only accepts connections, at $LISTEN.
redis_image() {
    script_image redis:latest -c 'VOLUME /data' -c 'STOPSIGNAL SIGKILL' <<'END'
umask 0
rm -f /run/redis/*.sock
exec php -r '$server = stream_socket_server(getenv("LISTEN") ?: "tcp://0.0.0.0:6379"); while (true) { @stream_socket_accept($server, 600); }'
END
}

nginx_image() { echo 'exec nginx -g "daemon off;"' | script_image nginx:alpine; }

running() { docker compose ps --services | sort | xargs; }
started() { docker compose ps --quiet "$@" | xargs docker inspect -f '{{.State.StartedAt}}' | sort | xargs; }
