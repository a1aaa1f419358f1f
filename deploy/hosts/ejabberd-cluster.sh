#!/usr/bin/env bash
# Starts ejabberd on hosts of a site as one cluster. Only the node name and the Erlang cookie differ from a stock installation,
# and idle schedulers do not spin, because the hosts share this machine's cores.
# shellcheck disable=SC2016 # text in single quotes is expanded on the hosts
set -euo pipefail

if [ $# -lt 2 ]; then
    echo "usage: ejabberd-cluster.sh SITE HOST..." >&2
    exit 2
fi
site=$1
first=$2
shift
cookie=$(tr -d - < /proc/sys/kernel/random/uuid)

# on HOST SCRIPT ARGUMENT...
on() {
    "$(dirname "$0")/hosts.sh" exec "$site" "$1" timeout 300 bash -ec '
        trap "journalctl --no-pager -n 30 -u ejabberd >&2" ERR
        PATH=$PATH:$(echo /opt/ejabberd-*/bin)'"$2" "$1" "${@:3}"
}

jobs=()
for host in "$@"; do
    on "$host" '
        conf=/etc/ejabberd
        [ ! -d /opt/ejabberd/conf ] || conf=/opt/ejabberd/conf
        echo "ERLANG_NODE=ejabberd@$HOSTNAME" >> $conf/ejabberdctl.cfg
        echo "ERL_OPTIONS=\"\$ERL_OPTIONS +sbwt none +sbwtdcpu none +sbwtdio none\"" >> $conf/ejabberdctl.cfg
        printf %s "$1" | install -o ejabberd -g ejabberd -m 400 /dev/stdin ~ejabberd/.erlang.cookie
        systemctl --quiet enable --now ejabberd' "$cookie" &
    jobs+=($!)
done
for job in "${jobs[@]}"; do wait "$job"; done

for host in "${@:2}"; do
    on "$host" '
        ejabberdctl --no-timeout join_cluster "$1" > /dev/null
        # Newer releases join in the background.
        until ejabberdctl list_cluster | grep -qw "$1" && ejabberdctl status > /dev/null; do sleep 0.2; done' "ejabberd@$first"
    # The join tells systemd that the service is stopping, and systemd would kill it five minutes later.
    on "$host" '
        if ! systemctl --quiet is-active ejabberd; then
            ejabberdctl stop
            systemctl start ejabberd
        fi'
done
