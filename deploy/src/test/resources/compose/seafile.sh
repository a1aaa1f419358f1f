# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# Images with the real upgrade scripts of /shared/seafile-server_*.tar.gz and a stand-in for the servers, and MariaDB with the real schemas.

sql() { docker compose exec -T db mariadb -NB "$@"; }
schema() { sql -e "SELECT table_name, column_name FROM information_schema.columns WHERE table_schema LIKE '%\_db' ORDER BY 1, 2"; }

# seafile_image VERSION: unlike the vendor's, it does not migrate when it starts, so an old version stamp is an error.
seafile_image() {
    local tree=/var/tmp/image-$1
    skeleton "$tree"
    mkdir -p "$tree/opt/seafile/seafile-server-$1/seahub/media/avatars"
    tar -C "$tree/opt/seafile" -xf /shared/seafile-server_"$1"_*.tar.gz
    printf '#!/bin/sh\nln -sf /shared/seafile/* /opt/seafile\n' | install -D /dev/stdin "$tree/etc/my_init.d/01_create_data_links.sh"
    echo '<?php echo json_encode(["version" => getenv("SEAFILE_VERSION")]);' > "$tree/router.php"
    install /dev/stdin "$tree/start" <<'END'
#!/bin/bash
grep -x "$SEAFILE_VERSION" /shared/seafile/seafile-data/current_version || exit 1
(exec -a seaf-server sleep infinity) &
(exec -a 'gunicorn seahub' php -S 0.0.0.0:80 /router.php) &
trap exit TERM
wait
END
    push "seafile-mc:$1" "$tree" -c "ENV PATH=/usr/bin SEAFILE_SERVER=seafile-server SEAFILE_VERSION=$1" -c 'CMD ["/start"]'
}

# set_up VERSION: as Seafile 12, which has its database login in seafile.conf.
set_up() {
    local release=/var/tmp/image-$1/opt/seafile/seafile-server-$1
    base_image
    mkdir -p data/seafile/{conf,seafile-data,seahub-data/avatars}
    echo "$1" > data/seafile/seafile-data/current_version
    printf '%s\n' '[database]' 'type = mysql' 'host = db' 'user = seafile' "password = it's secret" 'db_name = seafile_db' > data/seafile/conf/seafile.conf
    echo "DATABASES = {'default': {'NAME': 'seahub_db'}}" > data/seafile/conf/seahub_settings.py
    echo "SEAFILE_IMAGE=$registry/seafile-mc:$1" > .env
    cat > compose.yaml <<END
services:
  db:
    image: $registry/base:1
    restart: always
    command: [sh, -c, "[ -d /data/mysql ] || mariadb-install-db --no-defaults --skip-test-db --datadir=/data; exec mariadbd --no-defaults --user=root --datadir=/data --socket=/run/mysqld/mysqld.sock --innodb-flush-method=nosync"]
    volumes: [$programs"db:/data"]
    healthcheck: {test: [CMD, mariadb, -e, DO 1], interval: 1s, start_period: 5m, start_interval: 1s}
  seafile:
    image: \${SEAFILE_IMAGE:-seafileltd/seafile-mc:12.0-latest}
    restart: always
    depends_on: {db: {condition: service_healthy}}
    volumes: [$programs"./data:/shared"]
    environment:
      JWT_PRIVATE_KEY: key-of-the-test
volumes: {db: {}}
END
    docker compose --progress quiet up -d
    sql -e "CREATE DATABASE ccnet_db; CREATE DATABASE seafile_db; CREATE DATABASE seahub_db; GRANT ALL ON *.* TO seafile IDENTIFIED BY 'it''s secret'"
    sql ccnet_db < "$release/sql/mysql/ccnet.sql"
    sql seafile_db < "$release/sql/mysql/seafile.sql"
    sql seahub_db < "$release/seahub/sql/mysql.sql"
}

# add_variables NAME=VALUE...
add_variables() {
    for variable; do sed -i "/JWT_PRIVATE_KEY/a\\      ${variable%%=*}: \"${variable#*=}\"" compose.yaml; done
    docker compose --progress quiet up -d
}
