# shellcheck shell=bash
# SeaweedFS with every role on each of the hosts h1, h2 and h3, and haproxy and a client on lb. /shared/VERSION is a release's program.
# shellcheck source=deploy/src/test/resources/hosts/rota.sh
. /opt/rota/deploy/src/test/resources/hosts/rota.sh
hosts=(10.77.0.11 10.77.0.12 10.77.0.13)
masters=10.77.0.11:9333,10.77.0.12:9333,10.77.0.13:9333
own=$(getent ahostsv4 "$HOSTNAME" | awk '{ print $1; exit }')

# release VERSION DIRECTORY: a release that runs the shared program, which has 250 MB.
release() {
    mkdir -p "$2"
    printf '#!/bin/sh\nexec /shared/%s "$@"\n' "$1" > "$2/weed"
    chmod 755 "$2/weed"
}

# start_role VERSION ROLE OPTION...
start_role() {
    local root=/opt/weed/$2
    release "$1" "$root/releases/$1"
    ln -s "releases/$1" "$root/current"
    mkdir "/srv/$2"
    printf '[Service]\nWorkingDirectory=/srv/%s\nExecStart=%s/current/weed %s -ip=%s\n' "$2" "$root" "${*:2}" "$own" > "/etc/systemd/system/weed-$2.service"
    systemctl start "weed-$2"
}

start_master_and_volume() {
    install_units
    mkdir -p /etc/rota/recipes
    cp /opt/rota/deploy/doc/examples/seaweedfs.yaml /etc/rota/recipes
    start_role "$1" master -mdir=. -peers=$masters -defaultReplication=001 -volumeSizeLimitMB=64 -raftHashicorp
    start_role "$1" volume -dir=. -master=$masters -max=50
}

# Returns when the filer serves. A filer of 4.09 can overlook one that starts at the same moment, and then never gets its first files.
start_filer() {
    start_role "$1" filer -defaultStoreDir=. -master=$masters
    curl -fs -o /dev/null --retry 120 --retry-delay 1 --retry-all-errors "http://$own:8888/healthz"
}

# join ROLE LINE...: runs the line that 'rota tokens create --role ROLE' printed.
join() {
    local instance=(--instance "$1")
    [ -e /etc/rota/agent.yaml ] || instance=()
    "${@:2}" "${instance[@]}" --recipe seaweedfs --recipes /etc/rota/recipes --parameter "ip=$own" \
        --parameter haproxy=lb:9999 --parameter sample=/sample
}

start_balancer() {
    {
        printf 'global\n stats socket *:9999 level admin\ndefaults\n mode http\n timeout connect 5s\n timeout client 2m\n timeout server 2m\n'
        printf 'listen filers\n bind *:8888\n balance roundrobin\n'
        sed -n 's/^#   / /p' /opt/rota/deploy/doc/examples/seaweedfs.yaml
        for host in "${hosts[@]}"; do echo " server $host $host:8888 check inter 500"; done
    } > /etc/haproxy/haproxy.cfg
    systemctl start haproxy
}

start_coordinator() {
    rota-coordinator init --config /etc/rota/coordinator.yaml --data /var/lib/rota --address "$own"
    mkdir /etc/rota/recipes
    cp /opt/rota/deploy/doc/examples/seaweedfs.yaml /etc/rota/recipes
    echo 'recipes: /etc/rota/recipes' >> /etc/rota/coordinator.yaml
    systemd-run --unit rota-coordinator "$(command -v rota-coordinator)" serve --config /etc/rota/coordinator.yaml
}

put() { echo "$2" | curl -fsS -m 100 -o /dev/null -T - "http://lb:8888/$1"; }

# Writes a new file and reads /sample until /srv/stop exists. No request is repeated.
load() {
    local n=0
    while [ ! -e /srv/stop ]; do
        n=$((n + 1))
        if put "load/$n" "$n"; then echo "$n" >> /srv/acknowledged; else echo "put $n $(date +%T)" >> /srv/failed; fi
        [ "$(curl -fsS -m 100 http://lb:8888/sample)" = sample ] || echo "get $n $(date +%T)" >> /srv/failed
        sleep 0.2
    done
    touch /srv/failed
}

# Prints the acknowledged files that some filer does not return.
lost() {
    for host in "${hosts[@]}"; do
        sed "s|.*|url = http://$host:8888/load/&|" /srv/acknowledged | curl -s -K - | diff /srv/acknowledged - | sed "s/^/$host: /" || :
    done
}
