# shellcheck shell=bash disable=SC2154 # shapes.sh comes first
# Small projects for what operators and publishers really do.

# app REPOSITORY SCHEMA [SETTING]...: release SCHEMA.0.0 of an application on SQLite, also as latest.
app() { publish "$1" "latest $2.0.0" application "APP_SCHEMA=$2" APP_PORT=8080 APP_FILES=/data 'APP_SQL=sqlite3 /data/db.sqlite3' "${@:3}"; }

# part REPOSITORY NUMBER [SETTING]...: the same without data.
part() { publish "$1" "latest $2.0.0" application "APP_SCHEMA=$2" APP_PORT=8080 "${@:3}"; }

# wrap_in_index REPOSITORY NOTE: points latest at a new index around the image that was published last.
wrap_in_index() {
    local manifest=/var/tmp/manifest.json type=application/vnd.oci.image.index.v1+json
    echo "{\"schemaVersion\": 2, \"mediaType\": \"$type\", \"annotations\": {\"note\": \"$2\"}, \"manifests\": [{
        \"mediaType\": \"application/vnd.oci.image.manifest.v1+json\", \"digest\": \"$(digest $manifest)\", \"size\": $(stat -c %s $manifest),
        \"platform\": {\"os\": \"linux\", \"architecture\": \"$(dpkg --print-architecture)\"}}]}" |
        curl -fsS -X PUT --data-binary @- -H "Content-Type: $type" "$api/$1/manifests/latest"
}

# start PROJECT: with the Compose file on standard input.
start() {
    mkdir -p "/srv/$1" && cd "/srv/$1" && cat > compose.yaml
    docker compose --progress quiet "${@:2}" up -d
}

# join_all CLUSTER: prints what init does, and waits for that cluster.
join_all() {
    rota-coordinator init --local --yes
    eventually sh -c "rota nodes | grep -E '^$1 .* yes '"
}

started() { docker compose ps --quiet "$@" | xargs docker inspect -f '{{.State.StartedAt}}'; }
releases() { docker compose ps --quiet "$@" | xargs docker inspect -f '{{join .Config.Env "\n"}}' | sed -n 's/^APP_SCHEMA=//p' | xargs; }

# leave PROJECT...
leave() {
    local project
    for project; do
        grep -sl "\"$project/" /etc/rota/agents/*.yaml | xargs -r rm
        docker compose --progress quiet --project-name "$project" down --timeout 0
    done
    systemctl reload rota-agents
}
