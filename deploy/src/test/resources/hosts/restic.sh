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
    sed "s|^RESTIC_REPOSITORY=.*|&-coordinator|; s/of the repository/of the coordinator/" /etc/rota/restic.env |
        install -m 600 /dev/stdin /etc/rota/coordinator-restic.env
}

# in_repository ARGUMENT...: runs restic.
in_repository() { (eval "$(sed 's/^/export /' /etc/rota/restic.env)" && restic "$@"); }
