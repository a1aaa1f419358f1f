# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# Nextcloud's FPM variant with nginx, cron and PostgreSQL. /shared has the release archives, and the vendor's image files in docker.

occ() { docker compose exec -T -u www-data app php occ "$@"; }
dav() { curl -fsS -u admin:for-this-test-only "$@" http://localhost:8080/remote.php/dav/files/admin/note.txt; }
html() { docker volume inspect -f '{{.Mountpoint}}' project_html; }

# nextcloud_image VERSION
nextcloud_image() {
    local tree=/var/tmp/image-$1
    skeleton "$tree"
    busybox bzcat "/shared/nextcloud-$1.tar.bz2" | tar -C "$tree/usr/src" -x
    rm -r "$tree/usr/src/nextcloud/updater"
    mkdir "$tree"/usr/src/nextcloud/{data,custom_apps}
    cp /shared/docker/config/{apps,upgrade-disable-web}.config.php "$tree/usr/src/nextcloud/config/"
    install /shared/docker/{entrypoint.sh,cron.sh,upgrade.exclude} "$tree"
    install -d -o www-data "$tree/var/www/html"
    cp /bin/busybox "$tree/usr/local/bin/"
    install -d -m 1777 "$tree"/{var/lib/php/sessions,run/php,var/spool/cron/crontabs}
    printf '#!/bin/sh\nexec php-fpm8.2 --nodaemonize\n' | install /dev/stdin "$tree/usr/local/bin/php-fpm"
    sed -i 's/^listen = .*/listen = 9000/; s/^;clear_env/clear_env/' "$tree/etc/php/8.2/fpm/pool.d/www.conf"
    push "nextcloud:$1-fpm" "$tree" -c 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin' -c 'WORKDIR /var/www/html' -c 'VOLUME /var/www/html' \
        -c 'ENTRYPOINT ["/entrypoint.sh"]' -c 'CMD ["php-fpm"]'
    rm -r "$tree"
}

# set_up VERSION
set_up() {
    base_image
    cat > nginx.conf <<'END'
events {}
http { server {
    root /var/www/html;
    location ~ \.php($|/) { include /etc/nginx/snippets/fastcgi-php.conf; fastcgi_pass app:9000; }
} }
END
    cat > compose.yaml <<END
services:
$(postgresql_service)
  app:
    image: $registry/nextcloud:$1-fpm   # one major at a time
    restart: always
    depends_on: {db: {condition: service_healthy}}
    volumes: [$programs"html:/var/www/html", "./hooks:/docker-entrypoint-hooks.d/pre-upgrade:ro"]
    environment: {POSTGRES_HOST: db, POSTGRES_DB: cloud, POSTGRES_USER: cloud, POSTGRES_PASSWORD: secret-of-the-test,
      NEXTCLOUD_ADMIN_USER: admin, NEXTCLOUD_ADMIN_PASSWORD: for-this-test-only, NC_skeletondirectory: ""}
  cron:
    image: '$registry/nextcloud:$1-fpm'
    restart: always
    stop_grace_period: 1s
    entrypoint: /cron.sh
    depends_on: [db]
    volumes: [$programs"html:/var/www/html"]
  web:
    image: $registry/base:1
    restart: always
    command: [nginx, -g, "daemon off;"]
    ports: ["8080:80"]
    depends_on: [app]
    volumes: [$programs./nginx.conf:/etc/nginx/nginx.conf:ro, "html:/var/www/html:ro"]
volumes: {db: {}, html: {}}
END
    mkdir hooks
    docker compose --progress quiet up -d
    until curl -fs localhost:8080/status.php | grep -q '"installed":true'; do sleep 1; done
    occ config:system:set appstoreenabled --type=boolean --value=false
    occ config:system:set has_internet_connection --type=boolean --value=false
    dav -X PUT -d before
    curl -fsS -o /dev/null localhost:8080/index.php/login
}
