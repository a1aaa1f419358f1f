# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# Images whose volumes, labels and links point at /srv/unrelated, a directory of the host that no project mounts.

# variant NAME:TAG [DOCKER-IMPORT-OPTION]...: an image that only sleeps. It also has the files of ./extra.
variant() {
    local tree
    tree=$(mktemp -d)
    install -D /bin/busybox "$tree/bin/busybox"
    [ ! -d extra ] || cp -a extra/. "$tree"
    push "$1" "$tree" -c 'ENV PATH=/bin' -c 'CMD ["busybox", "sleep", "3600"]' -c 'STOPSIGNAL SIGKILL' "${@:2}"
}

# run_project WEB-IMAGE DB-IMAGE: replaces the project, and what Rota's script has recorded of it.
run_project() {
    [ ! -f compose.yaml ] || docker compose --progress quiet down --volumes
    rm -rf /run/state
    cat > compose.yaml <<END
services:
  web: {image: "$registry/$1", volumes: [./data:/data], network_mode: none}
  db: {image: "$registry/$2", network_mode: none}
END
    docker compose --progress quiet up -d
}

# script COMMAND...: Rota's Compose script, for the service web.
script() {
    ROTA_COMPOSE=/shared/rota-compose ROTA_COMPOSE_PROGRAM=$(compose_program) \
        ROTA_COMPOSE_SERVICE=project/web ROTA_COMPOSE_STATE=/run/state ROTA_COMPOSE_WITH=auto sh /shared/rota-compose "$@"
}
