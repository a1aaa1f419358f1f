# shellcheck shell=bash disable=SC2154,SC2016 # fixture.sh comes first, and the commands are for the containers
# Real applications, with the data directories of their usual images. /shared has the files of trixie-applications, gitea, node-red and
# verdaccio. Both releases of an image have the same program. Each project APP-typo has its mount misspelt.
applications='gitea node-red prometheus radicale redis verdaccio'
declare -A data=([gitea]=/data [node-red]=/data [prometheus]=/prometheus [radicale]=/var/lib/radicale [redis]=/data [verdaccio]=/verdaccio/storage)
declare -A port=([gitea]=3000 [node-red]=1880 [prometheus]=9090 [radicale]=5232 [redis]=6379 [verdaccio]=4873)

# entrypoint APP: as most do, it writes its configuration at each start.
entrypoint() {
    echo '#!/bin/sh -e'
    case $1 in
        gitea) cat <<'END' ;;
mkdir -p /data/gitea/conf
[ -e /data/gitea/conf/app.ini ] || printf '%s\n' '[database]' 'DB_TYPE = sqlite3' '[security]' 'INSTALL_LOCK = true' '[cron.update_checker]' 'ENABLED = false' > /data/gitea/conf/app.ini
exec /shared/gitea web
END
        node-red) echo 'exec node /shared/node-red/node_modules/node-red/red.js --userDir /data --no-telemetry' ;;
        prometheus) cat <<'END' ;;
echo '{global: {scrape_interval: 1s}, scrape_configs: [{job_name: self, static_configs: [{targets: ["localhost:9090"]}]}]}' > /etc/prometheus/prometheus.yml
exec prometheus --config.file /etc/prometheus/prometheus.yml --storage.tsdb.path /prometheus
END
        radicale) cat <<'END' ;;
printf '%s\n' '[server]' 'hosts = 0.0.0.0:5232' '[auth]' 'type = none' > /etc/radicale/config
exec radicale
END
        redis) echo 'exec redis-server --dir /data --protected-mode no --pidfile /run/redis.pid --logfile /var/log/redis.log' ;;
        verdaccio) cat <<'END' ;;
echo '{storage: /verdaccio/storage/data, auth: {htpasswd: {file: /verdaccio/storage/htpasswd}}, packages: {"**": {access: $all, publish: $all}}}' > /verdaccio/config.yaml
exec node /shared/verdaccio/node_modules/verdaccio/bin/verdaccio --config /verdaccio/config.yaml --listen 0.0.0.0:4873
END
    esac
}

# deploy APP: publishes 1.0.0 and 2.0.0, and starts both projects.
deploy() {
    local tree=/var/tmp/$1 version project mount
    skeleton "$tree"
    mkdir -p "$tree"/{"${data[$1]}",home/app}
    entrypoint "$1" | install /dev/stdin "$tree/start"
    chown -R 1000 "$tree"/{"${data[$1]%/storage}",home/app,run,var/log,etc/{prometheus,radicale}}
    echo 'app:x:1000:1000::/home/app:/bin/sh' >> "$tree/etc/passwd"
    for version in 1.0.0 2.0.0; do
        # Rota takes an image that is called redis for another application's cache.
        push "apps/${1/redis/keys}:$version" "$tree" -c "ENV PATH=/usr/bin RELEASE=$version USER=app GITEA_WORK_DIR=/data GITEA_CUSTOM=/data/gitea" \
            -c 'USER 1000' -c 'WORKDIR /home/app' -c "EXPOSE ${port[$1]}" -c 'CMD ["/start"]'
    done
    for project in "$1" "$1-typo"; do
        mount=${data[$1]}
        [ "$project" = "$1" ] || mount=${mount%?}
        install -d -o 1000 "/srv/$project/files"
        echo "services: {web: {image: '$registry/apps/${1/redis/keys}:1.0.0', volumes: [$programs'/shared:/shared:ro', './files:$mount']}}" > "/srv/$project/compose.yaml"
        docker compose --progress quiet --project-directory "/srv/$project" up -d
    done
}

inside() { docker exec -i "$1-web-1" "${@:2}"; }

# request PROJECT PATH [OPTION]...
request() { inside "$1" curl -fsS "${@:3}" "localhost:${port[${1%-typo}]}$2"; }

await_port() { timeout 120 docker exec "$1-web-1" bash -c "until : < /dev/tcp/127.0.0.1/${port[${1%-typo}]}; do sleep 0.5; done 2> /dev/null"; }

# use PROJECT: stores the word "precious".
use() {
    local json=(-H 'Content-Type: application/json')
    case ${1%-typo} in
        gitea)
            inside "$1" /shared/gitea admin user create --username ada --password for-this-test --email ada@example.org --must-change-password=false
            request "$1" /api/v1/user/repos -u ada:for-this-test "${json[@]}" -d '{"name": "precious", "auto_init": true}'
            ;;
        node-red) request "$1" /flows "${json[@]}" -d '[{"id": "a1", "type": "tab", "label": "precious"}]' ;;
        prometheus) eventually remembers "$1" ;;
        radicale) request "$1" /ada/precious/ -u ada:any -X MKCALENDAR ;;
        redis) inside "$1" redis-cli set word precious && inside "$1" redis-cli save ;;
        verdaccio)
            request "$1" /precious -X PUT "${json[@]}" -d '{"name": "precious", "dist-tags": {"latest": "1.0.0"}, "versions": {"1.0.0": {"name": "precious",
                "version": "1.0.0", "dist": {"tarball": "http://localhost/precious-1.0.0.tgz"}}}, "_attachments": {"precious-1.0.0.tgz": {"data": "AAAA", "length": 3}}}'
            ;;
    esac > /dev/null
}

# recall PROJECT: prints what has that word. Prometheus is asked for a sample from before its current start.
recall() {
    case ${1%-typo} in
        gitea) request "$1" /api/v1/repos/ada/precious ;;
        node-red) request "$1" /flows ;;
        prometheus)
            [ -s "/srv/$1/sampled" ] || request "$1" '/api/v1/query?query=up' | grep -oP '"value":\[\K[0-9.]+' > "/srv/$1/sampled"
            request "$1" /api/v1/query -d "time=$(< "/srv/$1/sampled")" --data-urlencode 'query=label_replace(up, "word", "precious", "", "")'
            ;;
        radicale) request "$1" /ada/ -u ada:any -X PROPFIND -H 'Depth: 1' ;;
        redis) inside "$1" redis-cli get word ;;
        verdaccio) request "$1" /precious ;;
    esac
}

remembers() { [[ $(recall "$1") == *precious* ]]; }

# each COMMAND: runs it for all projects.
each() {
    local application
    for application in $applications; do
        "$1" "$application"
        "$1" "$application-typo"
    done
}

# Waits until what the containers write no longer counts as part of their start.
await_use() {
    eventually all_have_settled
}

all_have_settled() { [ "$(find /var/lib/rota-agents -name serving -size +0 ! -newermt '6 seconds ago' | wc -l)" = $((2 * ${#data[@]})) ]; }

# eventually COMMAND...
eventually() {
    local end=$((SECONDS + 45))
    until "$@"; do
        [ $SECONDS -lt $end ] || { echo "timed out: $*" >&2 && return 1; }
        sleep 0.5
    done
}
