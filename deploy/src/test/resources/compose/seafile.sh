# shellcheck shell=bash disable=SC2154,SC2016 # fixture.sh comes first, and Compose expands the variables
# Seafile in the shape of its manual's files: COMPOSE_FILE and floating tags in .env, MariaDB, Redis, a proxy, SeaDoc and the notification
# server. All but MariaDB are stand-ins. The upgrade scripts and schemas are real if /shared has the release's archive.
# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/products.sh"

sql() { docker compose exec -T db mariadb -NB "$@"; }
schema() { sql -e "SELECT table_name, column_name FROM information_schema.columns WHERE table_schema LIKE '%\_db' ORDER BY 1, 2"; }
served() { curl -fsS -H 'Host: files.test' localhost/api2/server-info/; }

# standin_release DIRECTORY: 14.0 adds a column, and then a key that equal comments violate.
standin_release() {
    local standin=/opt/rota/deploy/standin/seafile
    mkdir -p "$1"/{upgrade/sql/{13,14}.0.0/mysql,sql/mysql,seahub/sql} "$1/../../../usr/local/bin"
    install "$standin"/{minor-upgrade.sh,db_update_helper.py} "$1/upgrade/"
    for series in 12.0_13.0 13.0_14.0; do install "$standin/upgrade.sh" "$1/upgrade/upgrade_$series.sh"; done
    ln -s /usr/bin/php "$1/../../../usr/local/bin/python3"
    echo 'CREATE TABLE EmailUser (email VARCHAR(190) PRIMARY KEY);' > "$1/sql/mysql/ccnet.sql"
    echo 'CREATE TABLE Repo (repo_id CHAR(36) PRIMARY KEY);' > "$1/sql/mysql/seafile.sql"
    echo 'CREATE TABLE base_filecomment (uuid INT);' > "$1/seahub/sql/mysql.sql"
    echo 'ALTER TABLE EmailUser ADD COLUMN department INT;' > "$1/upgrade/sql/13.0.0/mysql/ccnet.sql"
    echo 'ALTER TABLE Repo ADD COLUMN kind INT;' > "$1/upgrade/sql/14.0.0/mysql/seafile.sql"
    echo 'ALTER TABLE base_filecomment ADD UNIQUE KEY uuid (uuid);' > "$1/upgrade/sql/14.0.0/mysql/seahub.sql"
}

# seafile_image VERSION: also moves the tags SERIES-latest. Unlike the vendor's, it does not migrate when it starts, so the version
# stamp of another series is an error.
seafile_image() {
    local tree=/var/tmp/image-$1 archive=(/shared/seafile-server_"$1"_*.tar.gz)
    skeleton "$tree"
    mkdir -p "$tree/opt/seafile/seafile-server-$1/seahub/media/avatars"
    if [ -e "${archive[0]}" ]; then tar -C "$tree/opt/seafile" -xf "${archive[0]}"; else standin_release "$tree/opt/seafile/seafile-server-$1"; fi
    printf '#!/bin/sh\nln -sf /shared/seafile/* /opt/seafile\n' | install -D /dev/stdin "$tree/etc/my_init.d/01_create_data_links.sh"
    echo '<?php if ($_SERVER["HTTP_HOST"] !== "files.test") { http_response_code(400); } echo json_encode(["version" => getenv("SEAFILE_VERSION")]);' > "$tree/router.php"
    install /dev/stdin "$tree/start" <<'END'
#!/bin/bash
grep "^${SEAFILE_VERSION%.*}\." /shared/seafile/seafile-data/current_version || exit 1
(exec -a seaf-server sleep infinity) &
(exec -a 'gunicorn seahub' php -S 0.0.0.0:80 /router.php) &
trap exit TERM
wait
END
    push "seafileltd/seafile-mc:$1" "$tree" -c "ENV PATH=/usr/local/bin:/usr/bin SEAFILE_SERVER=seafile-server SEAFILE_VERSION=$1" -c 'CMD ["/start"]'
    echo "echo $1 > /version; trap exit TERM; sleep infinity & wait" | script_image "seafileltd/notification-server:$1"
    move_tag seafile-mc "$1"
    move_tag notification-server "$1"
}

# move_tag NAME VERSION: only in the registry.
move_tag() {
    local manifests=http://$registry/v2/seafileltd/$1/manifests type=application/vnd.docker.distribution.manifest.v2+json
    curl -fsS -H "Accept: $type" "$manifests/$2" | curl -fsS -X PUT -H "Content-Type: $type" --data-binary @- "$manifests/${2%.*}-latest"
}

# SeaDoc saves its open documents to Seafile when it ends.
seadoc_image() {
    script_image seafileltd/sdoc-server:2.0-latest <<'END'
trap 'sleep 1; if curl -so /dev/null -m 2 "$SEAHUB_SERVICE_URL"; then echo saved; else echo lost; fi >> /shared/log; exit' TERM
sleep infinity &
wait
END
}

# write_project SERIES: Seafile 12 has its database login in seafile.conf, and no cache among its variables.
write_project() {
    cat > .env <<END
COMPOSE_FILE='seafile-server.yml,caddy.yml,seadoc.yml,notification-server.yml'
COMPOSE_PATH_SEPARATOR=','
SEAFILE_IMAGE=$registry/seafileltd/seafile-mc:$1-latest
NOTIFICATION_SERVER_IMAGE=$registry/seafileltd/notification-server:$1-latest
SEADOC_IMAGE=$registry/seafileltd/sdoc-server:2.0-latest
BASIC_STORAGE_PATH=/opt
SEAFILE_VOLUME=\$BASIC_STORAGE_PATH/seafile-data
SEAFILE_SERVER_HOSTNAME=files.test
SEAFILE_MYSQL_DB_PASSWORD="it's secret"
CACHE_PROVIDER=redis # or memcached
END
    local common='restart: unless-stopped, networks: [seafile-net]' network='networks: {seafile-net: {name: seafile-net}}' since_13=''
    local password='${SEAFILE_MYSQL_DB_PASSWORD:?is not set}' database='db: {condition: service_healthy}'
    [ "$1" = 12.0 ] || since_13="SEAFILE_MYSQL_DB_HOST: db, SEAFILE_MYSQL_DB_PASSWORD: '$password', CACHE_PROVIDER: '\${CACHE_PROVIDER}', REDIS_HOST: redis,"
    cat > seafile-server.yml <<END
services:
  db: {image: $registry/mariadb:10.11, container_name: seafile-mysql, $common, volumes: [$programs"/opt/seafile-mysql/db:/var/lib/mysql"],
    healthcheck: $mariadb_health}
  redis: {image: $registry/redis, container_name: seafile-redis, $common, volumes: [$programs]}
  seafile: {image: "\${SEAFILE_IMAGE:-seafileltd/seafile-mc:$1-latest}", container_name: seafile, $common,
    volumes: [$programs"\${SEAFILE_VOLUME:-/opt/seafile-data}:/shared"], depends_on: {$database, redis: {condition: service_started}},
    healthcheck: {test: [CMD-SHELL, "curl -s localhost"], interval: 1m, start_period: 5m, start_interval: 1s},
    labels: {caddy: "http://\${SEAFILE_SERVER_HOSTNAME}"},
    environment: {$since_13
      SEAFILE_SERVER_HOSTNAME: "\${SEAFILE_SERVER_HOSTNAME:?is not set}", SITE_ROOT: /, JWT_PRIVATE_KEY: key-of-the-test}}
$network
END
    cat > seadoc.yml <<END
services:
  seadoc: {image: "\${SEADOC_IMAGE}", container_name: seadoc, $common, volumes: [$programs"/opt/seadoc-data/:/shared"], depends_on: {$database},
    environment: {DB_HOST: db, DB_PASSWORD: '$password', DB_NAME: seahub_db, SEAHUB_SERVICE_URL: "http://seafile"}}
$network
END
    cat > notification-server.yml <<END
services:
  notification-server: {image: "\${NOTIFICATION_SERVER_IMAGE}", container_name: notification-server, $common,
    volumes: [$programs"\${SEAFILE_VOLUME}/seafile/logs:/shared/seafile/logs"], environment: {SEAFILE_MYSQL_DB_HOST: db},
    depends_on: {$database, seafile: {condition: service_healthy}}}
$network
END
    cat > caddy.yml <<END
services:
  caddy: {image: $registry/lucaslorentz/caddy-docker-proxy:2.12-alpine, container_name: seafile-caddy, $common, ports: ["80:80"],
    volumes: [$programs"/var/run/docker.sock:/var/run/docker.sock", "/opt/seafile-caddy:/data/caddy"]}
$network
END
}

# set_up VERSION
set_up() {
    local release=/var/tmp/image-$1/opt/seafile/seafile-server-$1 top=/opt/seafile-data/seafile
    mariadb_image
    redis_image
    seadoc_image
    # Like the real one, it follows a container to a new address.
    script_image lucaslorentz/caddy-docker-proxy:2.12-alpine <<'END'
echo 'events {} http { server { resolver 127.0.0.11 valid=1s ipv6=off; set $to seafile;
  location / { proxy_pass http://$to; proxy_set_header Host $host; } } }' > /etc/nginx/nginx.conf
exec nginx -g 'daemon off;'
END
    mkdir -p $top/{conf,logs,seafile-data,seahub-data/avatars}
    echo "$1" > $top/seafile-data/current_version
    touch $top/conf/{seafile.conf,gunicorn.conf.py}
    echo "ALLOWED_HOSTS = ['files.test']" > $top/conf/seahub_settings.py
    if [ "${1%%.*}" = 12 ]; then
        printf '%s\n' '[database]' 'type = mysql' 'host = db' 'user = seafile' "password = it's secret" 'db_name = seafile_db' > $top/conf/seafile.conf
        echo "DATABASES = {'default': {'NAME': 'seahub_db'}}" >> $top/conf/seahub_settings.py
    fi
    write_project "${1%.*}"
    docker compose --progress quiet up -d
    sql -e "CREATE DATABASE ccnet_db; CREATE DATABASE seafile_db; CREATE DATABASE seahub_db; GRANT ALL ON *.* TO seafile IDENTIFIED BY 'it''s secret'"
    sql ccnet_db < "$release/sql/mysql/ccnet.sql"
    sql seafile_db < "$release/sql/mysql/seafile.sql"
    sql seahub_db < "$release/seahub/sql/mysql.sql"
}

# add_variables NAME=VALUE...
add_variables() {
    for variable; do sed -i "/JWT_PRIVATE_KEY/i\\      ${variable%%=*}: \"${variable#*=}\"," seafile-server.yml; done
    docker compose --progress quiet up -d
}
