# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# Mattermost's stand-in in the layout of mattermost/docker: two files, the tag in .env, bind mounts and no published port.

sql() { docker compose exec -T db psql -XqAt cloud -c "$1"; }

# mattermost_image VERSION
mattermost_image() {
    local tree=/var/tmp/image-$1
    skeleton "$tree"
    tar -C "$tree" -xf "/shared/mattermost-$1-linux-amd64.tar.gz"
    push "mattermost-enterprise-edition:$1" "$tree" -c 'ENV PATH=/mattermost/bin:/usr/bin' -c 'USER 2000' -c 'WORKDIR /mattermost' -c 'CMD ["mattermost"]'
}

# set_up VERSION
set_up() {
    base_image
    install -d -o 2000 volumes/{config,data,logs,plugins}
    echo '{"ServiceSettings": {"ListenAddress": "0.0.0.0:8065"}, "SqlSettings": {"DriverName": "postgres"},
      "FileSettings": {"Directory": "./data/"}, "ClusterSettings": {"Enable": false}, "Demo": {"Hook": "unused"}}' |
        install -o 2000 -m 600 /dev/stdin volumes/config/config.json
    printf '%s\n' COMPOSE_FILE=compose.yaml:restart.yaml MATTERMOST_IMAGE=mattermost-enterprise-edition "MATTERMOST_IMAGE_TAG=$1" > .env
    echo 'services: {mattermost: {restart: always}}' > restart.yaml
    cat > compose.yaml <<END
services:
$(postgresql_service)
  mattermost:
    image: $registry/\${MATTERMOST_IMAGE}:\${MATTERMOST_IMAGE_TAG}
    stop_grace_period: 1s
    depends_on: {db: {condition: service_healthy}}
    volumes: [$programs$(printf '"./volumes/%s:/mattermost/%s", ' config config data data logs logs plugins plugins)]
    environment: {MM_SQLSETTINGS_DATASOURCE: "postgres://cloud:secret-of-the-test@db:5432/cloud?sslmode=disable"}
volumes: {db: {}}
END
    docker compose --progress quiet up -d
    until grep -qs listening volumes/logs/*; do sleep 0.5; done
}
