# shellcheck shell=bash disable=SC2154,SC2016 # fixture.sh comes first
# Nextcloud's stand-in in the shape of the vendor's Apache image, with a floating tag, cron, another user than www-data, MariaDB, and a cache on a Unix socket.
# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/products.sh"

sql() { docker compose exec -T db mariadb -NB "$@"; }
owners() { find html -mindepth 1 ! -name '*.lock' -printf '%U:%G\n' | sort -u | xargs; }

# nextcloud_image VERSION: like the vendor's, its entrypoint heeds Apache's user only before an Apache command.
nextcloud_image() {
    local tree=/var/tmp/image-$1
    skeleton "$tree"
    tar -C "$tree/usr/src" -xf "/shared/nextcloud-$1.tar.gz"
    mkdir -p "$tree"/{usr/src/nextcloud/data,var/www/html}
    install /dev/stdin "$tree/entrypoint.sh" <<'END'
#!/bin/sh -e
case $1 in apache2*) owner=$APACHE_RUN_USER ;; *) owner=www-data ;; esac
if ! cmp -s version.php /usr/src/nextcloud/version.php; then
    rsync -rlog --chown "$owner:$owner" --delete --exclude /config --exclude /data /usr/src/nextcloud/ .
    [ ! -e config/config.php ] || su -p "$owner" -s /bin/sh -c '/docker-entrypoint-hooks.d/pre-upgrade/cache.sh && php occ upgrade'
fi
exec "$@"
END
    echo '<?php header("Server: Apache"); require "/var/www/html/index.php";' > "$tree/router.php"
    install /dev/stdin "$tree/usr/local/bin/apache2-foreground" <<'END'
#!/bin/sh
exec setpriv --reuid "$APACHE_RUN_USER" --regid "$APACHE_RUN_GROUP" --clear-groups php -S 0.0.0.0:80 /router.php
END
    printf '#!/bin/sh\ntrap "exit 0" INT\nsleep infinity &\nwait\n' | install /dev/stdin "$tree/cron.sh"
    push "nextcloud:$1-apache" "$tree" -c 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin' -c 'WORKDIR /var/www/html' -c 'VOLUME /var/www/html' \
        -c 'STOPSIGNAL SIGINT' -c 'ENTRYPOINT ["/entrypoint.sh"]' -c 'CMD ["apache2-foreground"]'
    local type=application/vnd.docker.distribution.manifest.v2+json manifests=http://$registry/v2/nextcloud/manifests
    curl -fsS -H "Accept: $type" "$manifests/$1-apache" | curl -fsS -X PUT --data-binary @- -H "Content-Type: $type" "$manifests/apache"
}

# set_up VERSION
set_up() {
    mariadb_image
    redis_image
    install -d -m 777 socket
    install -D /dev/stdin hooks/cache.sh <<'END'
#!/bin/sh
exec php -r 'exit(stream_socket_client("unix://" . getenv("REDIS_HOST")) ? 0 : 1);'
END
    cat > compose.yaml <<END
services:
  db: {image: $registry/mariadb:10.11, restart: always, volumes: [$programs"db:/var/lib/mysql"], healthcheck: $mariadb_health}
  redis: {image: $registry/redis, restart: always, volumes: [$programs"./socket:/run/redis"], environment: {LISTEN: "unix:///run/redis/redis.sock"}}
  app:
    image: $registry/nextcloud:apache
    restart: always
    ports: ["8080:80"]
    depends_on: {db: {condition: service_healthy}, redis: {condition: service_started}}
    volumes: [$programs"./html:/var/www/html", "./socket:/run/redis", "./hooks:/docker-entrypoint-hooks.d/pre-upgrade:ro"]
    environment: {APACHE_RUN_USER: backup, APACHE_RUN_GROUP: backup, REDIS_HOST: /run/redis/redis.sock}
  cron: {image: $registry/nextcloud:apache, restart: always, entrypoint: /cron.sh, depends_on: [db, redis], volumes: [$programs"./html:/var/www/html"]}
volumes: {db: {}}
END
    install -d -o 34 -g 34 html
    docker compose --progress quiet up -d
    sql -e "CREATE DATABASE cloud; GRANT ALL ON cloud.* TO cloud IDENTIFIED BY 'secret-of-the-test'; USE cloud;
        CREATE TABLE oc_appconfig (appid VARCHAR(64), configkey VARCHAR(64), configvalue TEXT, PRIMARY KEY (appid, configkey));
        CREATE TABLE oc_migrations (app VARCHAR(64), version VARCHAR(64), PRIMARY KEY (app, version));
        CREATE TABLE oc_files (name VARCHAR(190) PRIMARY KEY, content VARCHAR(64))"
    install -d -o 34 -g 34 html/{config,data}
    install -o 34 -g 34 /dev/stdin html/config/config.php <<END
<?php
\$CONFIG = [
  'version' => '$1.1',
  'installed' => true, 'appstore' => '/nonexistent',
  'dbtype' => 'mysql', 'dbhost' => 'db', 'dbport' => 3306, 'dbname' => 'cloud', 'dbuser' => 'cloud', 'dbpassword' => 'secret-of-the-test'];
END
    until curl -fs -X PUT -d before localhost:8080/kv/note; do sleep 0.5; done
}

# start_other_images: a project for each of two images that are called nextcloud and have another layout.
start_other_images() {
    for maker in linuxserver other; do
        echo 'sleep infinity' | script_image $maker/nextcloud:26.0.13 -c 'STOPSIGNAL SIGKILL'
        echo "services: {web: {image: $registry/$maker/nextcloud:26.0.13, volumes: [$programs./$maker:/config]}}" > $maker.yaml
        docker compose --progress quiet --project-name $maker --file $maker.yaml up -d
    done
}
