# shellcheck shell=bash disable=SC2154,SC2034,SC2016 # fixture.sh comes first, and the commands are for the tests' images
# A service that writes outside its mounts.
generate='echo generated > /www/config.js'
generate_many='busybox mkdir -p /www/assets; for i in $(busybox seq 40); do echo $i > /www/assets/$i; done'
save_at_exit='trap "[ ! -e /dirty ] || echo keys > /dump.rdb" EXIT'

# start_shop IMAGE VOLUME...
start_shop() {
    {
        printf '%s\n' 'volumes: {all: {external: true, name: project_all}}' 'services:' '  web:' "    image: $registry/$1" '    volumes:'
        printf '      - %s\n' "${@:2}"
    } > compose.yaml
    docker compose --progress quiet up -d
}

volume() { docker volume inspect -f '{{.Mountpoint}}' project_all; }
subpath() { echo "{type: volume, source: all, target: $2, volume: {subpath: $1}}"; }
inside() { docker compose exec -T web busybox ash -c "$1"; }
records() { dirname "$(find /var/lib/rota-agent -name serving)"; }
eventually() { timeout 60 bash -c 'until "$@"; do sleep 0.5; done' - "$@" > /dev/null; }

# Waits until what the container writes no longer counts as part of its start.
await_use() {
    local id
    id=$(containers)
    eventually grep -rq --include serving "$id" /var/lib/rota-agent
    until [ "$(date +%s)" -gt $(($(grep "$id" "$(records)/serving" | tail -n 1 | cut -d ' ' -f 3 | date -f - +%s) + 6)) ]; do sleep 0.2; done
}

# Runs the script that a refusal names, and adds the volumes that it prints.
follow_advice() {
    local volumes
    volumes=$(sh "$(records)/move-files.sh" | grep '^      - ')
    echo "$volumes" >> compose.yaml
    docker compose --progress quiet up -d
}

# Makes the list of changes longer than a megabyte.
fill_cache() { inside 'mkdir /cache; cd /cache; seq 6000 | sed "s/$/$(printf %0200d 0)/" | xargs touch'; }

# fail_diff_of IMAGE: for the containers of that image.
fail_diff_of() {
    install /dev/stdin /usr/local/bin/docker <<END
#!/bin/sh
if [ "\$1" = diff ] && /usr/bin/docker inspect -f '{{.Config.Image}}' "\$2" | grep -q '$1\$'; then echo 'input/output error' >&2; exit 1; fi
exec /usr/bin/docker "\$@"
END
}
