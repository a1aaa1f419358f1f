# shellcheck shell=bash disable=SC2154,SC2016 # fixture.sh comes first, and Compose expands the variables
# Mattermost's stand-in in the shape of mattermost/docker: two files named with -f, everything in .env, bind mounts, read-only
# containers, and nginx in front.
# shellcheck source=/dev/null
. "${BASH_SOURCE[0]%/*}/products.sh"

# As the vendor's manual has it, no variable names the files.
docker() {
    if [ "$1" = compose ]; then set -- compose -f docker-compose.yml -f docker-compose.nginx.yml "${@:2}"; fi
    command docker "$@"
}

sql() { docker compose exec -T postgres psql -XqAt -U mmuser mattermost -c "$1"; }
schema() { sql "SELECT string_agg(table_name || '.' || column_name, ' ' ORDER BY table_name, column_name) FROM information_schema.columns WHERE table_schema = 'public'"; }
served() { curl -fsS localhost/login; }

# mattermost_image VERSION
mattermost_image() {
    local tree=/var/tmp/image-$1
    skeleton "$tree"
    tar -C "$tree" -xf "/shared/mattermost-$1-linux-amd64.tar.gz"
    push "mattermost/mattermost-enterprise-edition:$1" "$tree" -c 'ENV PATH=/mattermost/bin:/usr/bin MM_LOGSETTINGS_ENABLEFILE=false' -c 'USER 2000' -c 'WORKDIR /mattermost' \
        -c 'VOLUME /mattermost/data /mattermost/logs /mattermost/config /mattermost/plugins /mattermost/client/plugins' -c 'CMD ["mattermost"]'
}

# write_project VERSION
write_project() {
    cat > .env <<END
DOMAIN=chat.test
TZ=UTC
RESTART_POLICY=unless-stopped
POSTGRES_IMAGE_TAG=15-alpine
POSTGRES_USER=mmuser
POSTGRES_PASSWORD=secret-of-the-test
POSTGRES_DB=mattermost
NGINX_IMAGE_TAG=alpine
APP=./volumes/app
MATTERMOST_IMAGE=mattermost-enterprise-edition
MATTERMOST_IMAGE_TAG=$1
MM_SQLSETTINGS_DRIVERNAME=postgres
MM_SQLSETTINGS_DATASOURCE=postgres://\${POSTGRES_USER}:\${POSTGRES_PASSWORD}@postgres:5432/\${POSTGRES_DB}?sslmode=disable&connect_timeout=10
MM_SERVICESETTINGS_SITEURL=https://\${DOMAIN}
END
    local common='restart: "${RESTART_POLICY}", security_opt: ["no-new-privileges:true"], read_only: true'
    cat > docker-compose.yml <<END
services:
  postgres: {image: "$registry/postgres:\${POSTGRES_IMAGE_TAG}", $common, tmpfs: [/tmp, /var/run/postgresql],
    volumes: [$programs"./volumes/db:/var/lib/postgresql/data"], environment: [TZ, POSTGRES_USER, POSTGRES_PASSWORD, POSTGRES_DB]}
  mattermost: {image: "$registry/mattermost/\${MATTERMOST_IMAGE}:\${MATTERMOST_IMAGE_TAG}", $common, tmpfs: [/tmp], depends_on: [postgres],
    volumes: [$programs$(for each in config data logs plugins client/plugins bleve-indexes; do printf '"${APP}/%s:/mattermost/%s:rw", ' $each $each; done)],
    environment: [TZ, MM_SQLSETTINGS_DRIVERNAME, MM_SQLSETTINGS_DATASOURCE, MM_SERVICESETTINGS_SITEURL]}
END
    cat > docker-compose.nginx.yml <<END
services:
  nginx: {image: "$registry/nginx:\${NGINX_IMAGE_TAG}", $common, container_name: nginx_mattermost, depends_on: [mattermost], ports: ["80:80"],
    tmpfs: [/run, /var/lib/nginx, /var/log/nginx], volumes: [$programs"./nginx.conf:/etc/nginx/nginx.conf", "webroot:/var/www"]}
  mattermost: {ports: ["8443:8443/udp"]}
volumes: {webroot: {name: shared-webroot}}
networks: {default: {name: mattermost}}
END
    echo 'events {} http { server { location / { proxy_pass http://mattermost:8065; proxy_connect_timeout 2s; } } }' > nginx.conf
}

# set_up VERSION
set_up() {
    postgres_image
    nginx_image
    write_project "$1"
    install -d -o 2000 volumes/app/{config,data,logs,plugins,client/plugins,bleve-indexes}
    echo '{"ServiceSettings": {"ListenAddress": "0.0.0.0:8065"}, "FileSettings": {"Directory": "./data/"},
      "ClusterSettings": {"Enable": false}, "Demo": {"Hook": "unused"}}' | install -o 2000 -m 600 /dev/stdin volumes/app/config/config.json
    docker compose --progress quiet up -d postgres
    until sql 'SELECT 1'; do sleep 0.5; done &> /dev/null
    # It leaves a lower address free, so the first new container of Mattermost gets another one than nginx has resolved.
    docker run --detach --name gap --network mattermost --volume /shared/tree/usr:/usr:ro "$registry/nginx:alpine" sleep infinity &> /dev/null
    docker compose --progress quiet up -d
    docker rm --force gap > /dev/null
    until served; do sleep 0.5; done &> /dev/null
}
