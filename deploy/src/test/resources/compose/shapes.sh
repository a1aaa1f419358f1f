# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# Projects in the shapes that their vendors publish, in /srv/SHAPE. Releases 1 to 3 of each work, and the migration of release 4 fails.
# shellcheck source=deploy/src/test/resources/compose/registries.sh
. /opt/rota/deploy/src/test/resources/compose/registries.sh

publish_dependencies() {
    publish_postgres library/postgres 'alpine 17 16-alpine 14-alpine'
    publish_redis library/redis 'alpine 8 7-alpine'
    publish apache/tika latest application
    publish other/editor 1.0.0 application
    publish library/busybox 1 application
    publish linuxserver/qbittorrent latest application label=5.1.2-r1-ls404 APP_PORT=8080
    # An image of 2021 with a higher number than any release.
    publish linuxserver/sonarr 5.14 application created=2021-03-01 label=2.0.0
    publish louislam/uptime-kuma '2 2.1.0 latest' application APP_PORT=3001
}

# release SHAPE NUMBER
release() {
    local n=$2 common=(application "APP_SCHEMA=$2")
    [ "$n" != 4 ] || common+=("APP_FAILS=${failure:-exit}")
    on_sqlite() { common+=("APP_FILES=$1" "APP_SQL=sqlite3 $1/db.sqlite3"); }
    on_postgres() { common+=("APP_FILES=$1" "APP_SQL=psql -qtA $2 -c"); }
    case $1 in
        vaultwarden) on_sqlite /data && publish vaultwarden/server "latest 1.34.$n" "${common[@]}" "label=1.34.$n" APP_PORT=80 volume=/data ;;
        kuma) on_sqlite /app/data && publish louislam/uptime-kuma "1 1.23.1$n" "${common[@]}" APP_PORT=3001 ;;
        tv) on_sqlite /config && publish linuxserver/sonarr "latest 4.0.1$n 4.0.1$n.2941-ls29$n" "${common[@]}" "label=4.0.1$n.2941-ls29$n" APP_PORT=8989 ;;
        gitea) on_postgres /data postgresql://gitea@db/gitea && publish gitea/gitea "latest 1 1.25 1.25.$n" "${common[@]}" APP_PORT=3000 ;;
        paperless)
            on_postgres /usr/src/paperless/data postgresql://paperless@db/paperless
            publish paperless-ngx/paperless-ngx "latest 2.$n 2.$n.0" "${common[@]}" "label=2.$n.0" APP_PORT=8000
            ;;
        immich)
            on_postgres /data postgresql://postgres@database/immich
            publish immich-app/immich-server "release v2 v2.$n.0" "${common[@]}" "label=v2.$n.0" APP_PORT=2283 'check=curl -fs localhost:2283/health'
            publish immich-app/immich-machine-learning "release v2 v2.$n.0" application "APP_SCHEMA=$n" "label=v2.$n.0" APP_PORT=3003
            ;;
        authentik) on_postgres /media postgresql://authentik@postgresql/authentik && publish goauthentik/server "2025.6.$n" "${common[@]}" APP_PORT=9000 ;;
        mastodon)
            on_postgres /mastodon/public/system postgresql://postgres@db/postgres
            publish mastodon/mastodon "v4.3.$((16 + n))" "${common[@]}" APP_PORT=3000 APP_MANUAL=yes
            publish mastodon/mastodon-streaming "v4.3.$((16 + n))" application "APP_SCHEMA=$n" APP_PORT=4000
            ;;
        shop)
            on_postgres /files postgresql://postgres@db/postgres
            publish example/shop "$n.0.0" "${common[@]}" APP_PORT=8090 APP_MANUAL=yes
            publish_postgres example/shop-store "$n.0.0" "PG_MAJOR=${major:-15}"
            ;;
    esac
}

# set_up SHAPE SERVICE
set_up() {
    cp -r "$programs/../$1" /srv/
    cd "/srv/$1" || return
    release "$1" 1
    if [ "$1" = immich ]; then
        publish_redis valkey/valkey 8-bookworm && sed -i "s/VALKEY_DIGEST/$(digest /var/tmp/manifest.json)/" docker-compose.yml
        publish_postgres immich-app/postgres 14-vectorchord0.4.3 && sed -i "s/POSTGRES_DIGEST/$(digest /var/tmp/manifest.json)/" docker-compose.yml
    fi
    if [ "$1" = mastodon ]; then
        docker compose --progress quiet up -d --wait db
        eventually docker compose --progress quiet run --rm web db:migrate
    fi
    docker compose --progress quiet up -d
    eventually sql "$2" "INSERT INTO notes VALUES ('first')"
}

sql() { docker compose exec -T "$1" application sql "$2"; }

# state SERVICE: the releases that run, the schema of the database and of the files, and the notes.
state() {
    # shellcheck disable=SC2016 # for the container's shell
    {
        docker compose ps --quiet | xargs docker inspect -f '{{join .Config.Env "\n"}}' | sed -n 's/^APP_SCHEMA=//p'
        echo database && sql "$1" 'SELECT max(id) FROM versions'
        echo files && docker compose exec -T "$1" sh -c 'cat $APP_FILES/schema'
        sql "$1" 'SELECT text FROM notes'
    } | xargs
}

files() { cat ./*compose.y*ml .env 2> /dev/null || true; }

# set_parameter NODE NAME VALUE
set_parameter() {
    sed -i "/^  $2:/d" "/etc/rota/agents/$1.yaml"
    echo "  $2: \"$3\"" >> "/etc/rota/agents/$1.yaml"
    systemctl reload rota-agents
    # The node connects again with its new configuration.
    sleep 2
    eventually rota doctor "$1"
}

# retire SHAPE: a stopped project would still be observed.
retire() {
    cd "/srv/$1" && docker compose --progress quiet stop
    grep -sl "\"$1/" /etc/rota/agents/*.yaml | xargs -r rm
    systemctl reload rota-agents
}
