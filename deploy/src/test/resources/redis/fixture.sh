# shellcheck shell=bash
# Redis or Valkey with Sentinel on hosts of the image trixie-redis. The first host is the primary, and also runs the coordinator.
export REDISCLI_AUTH='open%sesame#1'
flavour=${FLAVOUR:-redis}

cli() { "$flavour-cli" -e "$@"; }

# set_up SUITE: installs that suite's release, with passwords and without persistence.
set_up() {
    local password='"open%ses\x61me#1"'
    DEBIAN_FRONTEND=noninteractive apt-get -qq -y install "$flavour"-{server,sentinel,tools}/"$1"
    systemctl stop "$flavour"-{server,sentinel}
    rm -f "/var/lib/$flavour/dump.rdb"
    printf '%s\n' 'bind 0.0.0.0' 'save ""' 'repl-diskless-sync-delay 0' "requirepass $password" "masterauth $password" >> "/etc/$flavour/$flavour.conf"
    [ "$(hostname)" = n1 ] || echo 'replicaof 10.77.0.11 6379' >> "/etc/$flavour/$flavour.conf"
    sed -i '/^sentinel monitor/s/127.0.0.1/10.77.0.11/; /^sentinel myid/d; /^user default/d' "/etc/$flavour/sentinel.conf"
    printf '%s\n' 'requirepass watchword' "sentinel auth-pass mymaster $password" >> "/etc/$flavour/sentinel.conf"
    systemctl start "$flavour"-{server,sentinel}
}

formed() { [ "$(grep -c '^sentinel known-' "/etc/$flavour/sentinel.conf")" = 4 ]; }

start_coordinator() {
    rota-coordinator init --address 10.77.0.11
    systemd-run --unit rota-coordinator "$(command -v rota-coordinator)" serve --config /etc/rota/coordinator.yaml
}

start_agent() { systemd-run --unit rota-agent --property KillMode=process "$(command -v rota-agent)" run --config /etc/rota/agent.yaml; }

# use_account USER:PASSWORD
use_account() {
    echo "$1" > /etc/rota/redis-user
    echo 'parameters: {credentials: /etc/rota/redis-user}' >> /etc/rota/agent.yaml
    systemctl restart rota-agent
}

sentinel() { REDISCLI_AUTH=watchword cli -p 26379 sentinel "$@"; }

primary_host() { sentinel get-master-addr-by-name mymaster | sed -n 's/^10\.77\.0\.1/n/p'; }

load_function() { cli function load $'#!lua name=shop\nredis.register_function("price", function() return 1 end)'; }

# before_start COMMAND: root runs it before each start of the server.
before_start() {
    mkdir -p "/etc/systemd/system/$flavour-server.service.d"
    printf '[Service]\nExecStartPre=+/bin/sh -c "%s"\n' "$1" > "/etc/systemd/system/$flavour-server.service.d/test.conf"
    systemctl daemon-reload
}

# refuse_to_start VERSION: that release of the server exits at once.
refuse_to_start() { before_start "! $flavour-server --version | grep -F v=$1"; }

# Adds numbers to a set on the server that the Sentinels name, and records each acknowledged one with its time. Like a real client, it keeps its
# connection until a write fails.
write() {
    local n=0 host primary reply
    trap '' PIPE
    while [ ! -e /tmp/stop-writing ]; do
        for host in n1 n2 n3; do
            primary=$(REDISCLI_AUTH=watchword /tmp/cli -h "$host" -p 26379 sentinel get-master-addr-by-name mymaster | head -n 1)
            [ -z "$primary" ] || break
        done
        {
            printf "AUTH '%s'\r\n" "$REDISCLI_AUTH" >&3 && read -ru 3 reply
            while [ ! -e /tmp/stop-writing ] && printf 'SADD written %s\r\n' $((++n)) >&3 && read -ru 3 reply && [[ $reply == :1* ]]; do
                echo "$n $EPOCHREALTIME" >> /shared/acknowledged
                read -rt 0.01 -u 3 || true
            done
        } 3<> "/dev/tcp/$primary/6379"
        sleep 0.05
    done
}

# Creates and deletes keys, lets keys expire, and fills and drains a queue that is its database's only key.
churn() {
    local n=0 host i
    while [ ! -e /tmp/stop-writing ]; do
        for i in {1..40}; do
            ((++n))
            printf '%s\n' 'select 0' "set order:$n x" "del order:$((n - 200))" "setex session:$n 2 x" 'select 1' "setex cache:$n 1 x" 'select 2'
            if ((n / 40 % 2)); then echo 'del jobs'; else echo "lpush jobs $i"; fi
        done > /tmp/commands
        for host in n1 n2 n3; do timeout 5 /tmp/cli -h "$host" --pipe < /tmp/commands > /dev/null 2>&1 && break; done
        sleep 0.7
    done
}

start_writer() {
    cp "/usr/bin/$flavour-cli" /tmp/cli
    rm -f /tmp/stop-writing
    systemd-run --unit writer bash -c ". ${BASH_SOURCE[0]}; write"
    systemd-run --unit churn bash -c ". ${BASH_SOURCE[0]}; churn"
}

stop_writer() {
    touch /tmp/stop-writing
    while systemctl --quiet is-active writer churn; do sleep 0.1; done
}

# The number of acknowledged writes that this host's server lacks.
lost() {
    cli smembers written | sort > /tmp/stored
    cut -d ' ' -f 1 /shared/acknowledged | sort | comm -23 - /tmp/stored | wc -l
}
