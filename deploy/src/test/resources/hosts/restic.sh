# shellcheck shell=bash
# A restic repository in SeaweedFS's S3 server on the host "store". /shared/weed is its program.
repository=s3:http://store:8333/rota

# start_store [DIRECTORY]
start_store() {
    local data=${1:-/srv/weed} own
    own=$(getent ahostsv4 "$HOSTNAME" | awk '{ print $1; exit }')
    mkdir -p "$data"
    echo '{"identities": [{"name": "rota", "credentials": [{"accessKey": "rota", "secretKey": "secret-of-the-store"}], "actions": ["Admin"]}]}' > /srv/s3.json
    systemd-run --unit weed /shared/weed server -ip="$own" -dir="$data" -master.volumeSizeLimitMB=1024 -volume.max=30 -master.telemetry=false -s3 -s3.config=/srv/s3.json
    curl -s -o /dev/null --retry 120 --retry-delay 1 --retry-all-errors "http://$own:8333/"
}

write_secrets() {
    install -D -m 600 /dev/stdin /etc/rota/restic.env <<END
RESTIC_REPOSITORY=$repository
RESTIC_PASSWORD='password of the repository'
AWS_ACCESS_KEY_ID=rota
AWS_SECRET_ACCESS_KEY=secret-of-the-store
END
}

write_coordinator_secrets() {
    sed "s|^RESTIC_REPOSITORY=.*|&-coordinator|; s/of the repository/of the coordinator/" /etc/rota/restic.env |
        install -m 600 /dev/stdin /etc/rota/coordinator-restic.env
}

# Deletes the largest file of the repository's data.
remove_pack() {
    local pack
    pack=$(curl -fsS -H 'Accept: application/json' 'http://store:8888/buckets/rota/data/' | grep -o '"/buckets[^"]*/data/..' | tr -d '"' | while read -r directory; do
        curl -fsS -H 'Accept: application/json' "http://store:8888$directory/" | grep -oE '"FullPath":"[^"]*"|"FileSize":[0-9]+' | paste - -
    done | sort -t : -k 3 -n | tail -n 1 | cut -d '"' -f 4)
    curl -fsS -X DELETE "http://store:8888$pack"
}

# alter_copy SCRIPT: adds a newer variant of the last copy, whose archive was already faulty when it was made.
alter_copy() (
    local snapshot id tags
    snapshot=$(in_repository snapshots --json --tag setup=yes | sed 's/.*{"time"//')
    id=$(grep -oP '"id":"\K\w+' <<< "$snapshot")
    tags=$(grep -oP '"tags":\[\K[^]]*' <<< "$snapshot" | tr -d '"')
    cd "$(mktemp -d /var/tmp/copy.XXXXXX)" || return
    in_repository restore --quiet --target . "$id"
    content() { find . -mindepth 1 -printf '%y %s\n' | awk '$1 == "f" { bytes += $2 } END { print NR, bytes }'; }
    read -r files bytes < <(content)
    (cd archives/* && eval "$1")
    read -r files_now bytes_now < <(content)
    [[ $tags =~ content=([0-9]+)/([0-9]+) ]]
    tags=${tags/${BASH_REMATCH[0]}/content=$((BASH_REMATCH[1] + files_now - files))/$((BASH_REMATCH[2] + bytes_now - bytes))}
    in_repository backup --quiet --tag "$tags" .
)

# in_repository ARGUMENT...: runs restic.
in_repository() { (eval "$(sed 's/^/export /' /etc/rota/restic.env)" && restic "$@"); }
