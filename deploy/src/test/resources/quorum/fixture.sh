# shellcheck shell=bash
# Installations of etcd and RabbitMQ on one host of the image bookworm-quorum or bookworm-etcd. /shared/old holds the programs of etcd 3.3.15.
export ROTA_COORDINATOR=127.0.0.1:7443 ROTA_IDENTITY=/etc/rota/admin ETCDCTL_API=3

# start_rota RECIPE NODE...: the cluster is named after the recipe. A node's parameters are in /etc/rota/NODE.parameters, if any.
start_rota() {
    local recipe=$1 node nodes=
    shift
    rota-coordinator init --data /var/lib/rota --name c1 --address 127.0.0.1
    rota-coordinator issue operator admin --role admin --data /var/lib/rota --out "$ROTA_IDENTITY"
    for node in "$@"; do
        nodes+="${nodes:+, }{name: $node}"
        rota-coordinator issue agent "$node" --data /var/lib/rota --out "/etc/rota/$node"
        {
            echo "{node: $node, coordinators: ['$ROTA_COORDINATOR'], data: /var/lib/rota-$node, recipe: $recipe,"
            [ ! -f "/etc/rota/$node.parameters" ] || echo "parameters: {$(cat "/etc/rota/$node.parameters")},"
            echo "tls: {ca: $node/ca.pem, cert: $node/cert.pem, key: $node/key.pem}}"
        } > "/etc/rota/$node.yaml"
    done
    echo "{name: c1, data: /var/lib/rota, listen: '$ROTA_COORDINATOR', clusters: {$recipe: {recipe: $recipe, nodes: [$nodes]}}}" \
        > /etc/rota/coordinator.yaml
    systemd-run --unit rota-coordinator "$(command -v rota-coordinator)" serve --config /etc/rota/coordinator.yaml
    for node in "$@"; do
        systemd-run --unit "rota-$node" --property KillMode=process "$(command -v rota-agent)" run --config "/etc/rota/$node.yaml"
    done
}

serving() { rota nodes "$1" --output json | grep -c '"serving": true' || true; }

# roll WORD...: applies the plan that this rota command makes.
roll() {
    rota "$@" --stable 0s --gate-every 200ms --output json > /tmp/plan.json
    rota apply "$(grep -om 1 '[0-9a-f]\{64\}' /tmp/plan.json)" --wait
}

# build_package TREE VERSION: builds /tmp/TREE.deb.
build_package() {
    sed -i "s/^Version: .*/Version: $2/" "/tmp/$1/DEBIAN/control"
    rm "/tmp/$1/DEBIAN/md5sums"
    dpkg-deb -Znone --build "/tmp/$1"
}

# Debian's package with the server of 3.3.15 in it.
packaged_etcd() {
    dpkg-deb --raw-extract /srv/mirror/bookworm/etcd-server_*.deb /tmp/old
    cp /shared/old/etcd /tmp/old/usr/bin/etcd
    build_package old 3.3.15-1
    dpkg --install /tmp/old.deb
    systemctl start etcd
}

secure_etcdctl() { etcdctl --endpoints https://127.0.0.1:23791 --cacert /srv/tls/ca.pem --cert /srv/tls/cert.pem --key /srv/tls/key.pem "$@"; }

# Three members from copied binaries, with client certificates and a password. Also packs Debian's 3.4.23 as /tmp/etcd.tar.
secure_etcd() {
    local n cluster=n1=http://127.0.0.1:23801,n2=http://127.0.0.1:23802,n3=http://127.0.0.1:23803
    mkdir -p /srv/tls /etc/rota
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout /srv/tls/ca.key -out /srv/tls/ca.pem
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=member -CA /srv/tls/ca.pem -CAkey /srv/tls/ca.key \
        -addext subjectAltName=IP:127.0.0.1 -keyout /srv/tls/key.pem -out /srv/tls/cert.pem
    chown etcd /srv/tls/key.pem
    echo root:secret > /etc/rota/etcd-user
    for n in 1 2 3; do
        install -D -t "/srv/n$n/bin" /shared/old/etcd /shared/old/etcdctl
        cat > "/srv/n$n/etcd.yaml" << END
name: n$n
data-dir: /var/lib/etcd/n$n
listen-client-urls: https://127.0.0.1:2379$n
advertise-client-urls: "https://127.0.0.1:2379$n" # for clients
listen-peer-urls: http://127.0.0.1:2380$n
initial-advertise-peer-urls: http://127.0.0.1:2380$n
initial-cluster: $cluster
peer-transport-security:
  cert-file:
client-transport-security:
  client-cert-auth: true
  trusted-ca-file: /srv/tls/ca.pem
  cert-file: /srv/tls/cert.pem
  key-file: /srv/tls/key.pem
END
        printf '[Service]\nType=notify\nUser=etcd\nExecStart=/srv/n%s/bin/etcd --config-file=/srv/n%s/etcd.yaml\n' "$n" "$n" \
            > "/etc/systemd/system/etcd-n$n.service"
        echo "unit: etcd-n$n, root: /srv/n$n, credentials: /etc/rota/etcd-user" > "/etc/rota/n$n.parameters"
    done
    systemctl start etcd-n1 etcd-n2 etcd-n3
    secure_etcdctl user add root:secret
    secure_etcdctl user grant-role root root
    secure_etcdctl auth enable
    install -D /bin/true /tmp/bin/etcdutl # it comes with 3.5
    tar -cf /tmp/etcd.tar -C /usr bin/etcd bin/etcdctl -C /tmp bin/etcdutl
}

# start_member NUMBER CLUSTER STATE: runs the member nNUMBER from a copy of Debian's binaries.
start_member() {
    install -D -t "/srv/n$1/bin" /usr/bin/etcd /usr/bin/etcdctl
    printf '%s\n' '[Service]' User=etcd "ExecStart=/srv/n$1/bin/etcd --name n$1 --data-dir /var/lib/etcd/n$1 \\" \
        "--listen-client-urls http://127.0.0.1:2379$1 --advertise-client-urls http://127.0.0.1:2379$1 \\" \
        "--listen-peer-urls http://127.0.0.1:2380$1 --initial-advertise-peer-urls http://127.0.0.1:2380$1 \\" \
        "--initial-cluster $2 --initial-cluster-state $3" > "/etc/systemd/system/etcd-n$1.service"
    echo "unit: etcd-n$1, root: /srv/n$1" > "/etc/rota/n$1.parameters"
    systemctl start "etcd-n$1"
}

first_etcdctl() { etcdctl --endpoints http://127.0.0.1:23791 "$@"; }

# Three voters and the learner n4. Also packs 3.5 as /tmp/etcd.tar.
etcd_with_learner() {
    local n cluster=n1=http://127.0.0.1:23801,n2=http://127.0.0.1:23802,n3=http://127.0.0.1:23803
    mkdir -p /etc/rota
    for n in 1 2 3; do start_member "$n" "$cluster" new; done
    # etcd refuses this until its members have been connected for five seconds.
    for n in {1..60}; do
        first_etcdctl member add n4 --learner --peer-urls http://127.0.0.1:23804 && break
        sleep 1
    done
    start_member 4 "$cluster,n4=http://127.0.0.1:23804" existing
    tar -cf /tmp/etcd.tar -C /srv/etcd-3.5/usr bin
}

# Starts Debian's 3.10.8, and builds it again as 3.10.9 in /tmp/new.deb.
packaged_rabbitmq() {
    local library=/tmp/new/usr/lib/rabbitmq link
    systemctl start rabbitmq-server
    dpkg-deb --raw-extract /srv/mirror/bookworm/rabbitmq-server_*.deb /tmp/new
    mv "$library"/lib/rabbitmq_server-3.10.{8,9}
    mv "$library"/lib/rabbitmq_server-3.10.9/plugins/rabbit-3.10.{8,9}
    sed -i 's/"3\.10\.8"/"3.10.9"/' "$library"/lib/*/plugins/rabbit-3.10.9/ebin/rabbit.app
    for link in "$library"/bin/*; do
        [ ! -L "$link" ] || ln -sfn "$(readlink "$link" | sed 's/3\.10\.8/3.10.9/')" "$link"
    done
    build_package new 3.10.9-1
}

# issue NAME OWNER ADDRESS: writes a new /srv/tls/NAME.pem and its key. Connections on loopback come from 127.0.0.1.
issue() {
    local new=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90)
    mkdir -p /srv/tls
    [ -e /srv/tls/ca.pem ] || "${new[@]}" -subj /CN=ca -keyout /srv/tls/ca.key -out /srv/tls/ca.pem
    "${new[@]}" -subj "/CN=$1" -CA /srv/tls/ca.pem -CAkey /srv/tls/ca.key -addext basicConstraints=CA:FALSE \
        -addext "subjectAltName=IP:$3,IP:127.0.0.1" -keyout "/srv/tls/$1.key" -out "/srv/tls/$1.pem"
    chown "$2" "/srv/tls/$1.key"
}

# served HOST:PORT
served() { { openssl s_client -connect "$1" < /dev/null 2> /dev/null || true; } | openssl x509; }

# Three copies of Debian's unit, with TLS between the members. n1 is configured by a file, n2 by flags and n3 by variables.
etcd_with_peer_tls() {
    local n
    mkdir -p /etc/rota
    for n in 1 2 3; do
        issue "n$n" etcd "127.0.1.$n"
        cp /lib/systemd/system/etcd.service "/etc/systemd/system/etcd-n$n.service"
        echo "unit: etcd-n$n" > "/etc/rota/n$n.parameters"
        printf '%s\n' "name=n$n" "data-dir=/var/lib/etcd/n$n" {listen,advertise}"-client-urls=http://127.0.1.$n:2379" \
            {listen,initial-advertise}"-peer-urls=https://127.0.1.$n:2380" \
            initial-cluster=n1=https://127.0.1.1:2380,n2=https://127.0.1.2:2380,n3=https://127.0.1.3:2380 \
            peer-trusted-ca-file=/srv/tls/ca.pem "peer-cert-file=/srv/tls/n$n.pem" "peer-key-file=/srv/tls/n$n.key" > "/tmp/n$n"
    done
    sed 's/=/: /; s/^peer-/  /; /trusted-ca/i peer-transport-security:' /tmp/n1 > /etc/etcd-n1.yaml
    echo ETCD_CONFIG_FILE=/etc/etcd-n1.yaml > /etc/default/etcd-n1
    printf '%s\n' ETCD_NAME=n2 ETCD_DATA_DIR=/var/lib/etcd/n2 "DAEMON_ARGS=\"$(sed '1,2d; s/^/--/' /tmp/n2 | xargs)\"" > /etc/default/etcd-n2
    sed 'y/-/_/; s/^[^=]*/ETCD_\U&/' /tmp/n3 > /etc/default/etcd-n3
    systemctl start etcd-n1 etcd-n2 etcd-n3
    # A member is ready before it has both streams from each peer.
    for n in {1..300}; do
        [ "$(journalctl --identifier etcd | grep -c 'established a TCP streaming connection.*reader')" -lt 12 ] || return 0
        sleep 0.1
    done
    return 1
}

# etcd_quota NUMBER: that of the running member.
etcd_quota() {
    { printf 'GET /metrics HTTP/1.0\r\n\r\n' >&3 && sed -n 's/^etcd_server_quota_backend_bytes //p' <&3; } 3<> "/dev/tcp/127.0.1.$1/2379"
}

rabbitmq_with_tls() {
    issue broker rabbitmq 127.0.0.1
    mkdir -p /etc/rabbitmq/conf.d
    printf '%s\n' 'listeners.ssl.default = 5671' ssl_options.{'cacertfile = /srv/tls/ca.pem','certfile = /srv/tls/broker.pem','keyfile = /srv/tls/broker.key'} \
        > /etc/rabbitmq/rabbitmq.conf
    systemctl start rabbitmq-server
}
