# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# etcd and RabbitMQ with the programs of bookworm-quorum. /shared/bin has etcd 3.3.15.

etcdctl() { docker compose exec -T -e ETCDCTL_API=3 etcd etcdctl "$@"; }
rabbitmqctl() { docker compose exec -T broker rabbitmqctl --quiet "$@"; }

# etcd_image VERSION DIRECTORY: like the project's own image, it has no shell.
etcd_image() {
    local tree=/var/tmp/image-$1
    install -D -t "$tree/usr/local/bin" "$2"/{etcd,etcdctl}
    install -D -t "$tree/lib64" /shared/tree/usr/lib/*-linux-gnu/{ld-linux*,libc.so.6,libpthread.so.0,libresolv.so.2}
    ln -s lib64 "$tree/lib"
    push "etcd:v$1" "$tree" -c 'ENV PATH=/usr/local/bin' -c 'CMD ["/usr/local/bin/etcd"]'
}

# start_etcd [VERSION]
start_etcd() {
    local number=${HOSTNAME#n}
    cat > compose.yaml <<END
services:
  etcd:
    image: $registry/etcd:v${1:-3.3.15}
    restart: always
    ports: ["2379:2379", "2380:2380"]
    volumes: ["data:/data"]
    command: [/usr/local/bin/etcd, --name, $HOSTNAME, --data-dir=/data/member, --listen-client-urls, "http://0.0.0.0:2379"]
    environment:
      ETCD_ADVERTISE_CLIENT_URLS: http://10.77.0.1$number:2379
      ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://10.77.0.1$number:2380
      ETCD_INITIAL_CLUSTER: n1=http://10.77.0.11:2380,n2=http://10.77.0.12:2380,n3=http://10.77.0.13:2380
volumes: {data: {}}
END
    docker compose --progress quiet up -d
}

# rabbitmq_image VERSION: Debian's 3.10.8 under that version, where the official image has RabbitMQ.
rabbitmq_image() {
    local tree=/var/tmp/image-$1
    skeleton "$tree"
    cp -a /shared/tree/usr/lib/rabbitmq/lib/rabbitmq_server-3.10.8 "$tree/opt/rabbitmq"
    [ "$1" = 3.10.8 ] || mv "$tree"/opt/rabbitmq/plugins/rabbit-{3.10.8,"$1"}
    sed -i "s/\"3\.10\.8\"/\"$1\"/" "$tree/opt/rabbitmq/plugins/rabbit-$1/ebin/rabbit.app"
    install -d -o 999 "$tree"/var/{lib,log}/rabbitmq
    chmod -R a+rX "$tree/etc/rabbitmq"
    push "rabbitmq:$1" "$tree" -c 'ENV PATH=/opt/rabbitmq/sbin:/usr/bin HOME=/var/lib/rabbitmq LANG=C.UTF-8' -c 'USER 999' \
        -c 'VOLUME /var/lib/rabbitmq' -c 'CMD ["rabbitmq-server"]'
}

# start_rabbitmq [KEY: VALUE]
start_rabbitmq() {
    echo "{services: {broker: {image: '$registry/rabbitmq:3.10.8', restart: always, volumes: [$programs'data:/var/lib/rabbitmq'], ${1:-}}},
      volumes: {data: {}}}" > compose.yaml
    docker compose --progress quiet up -d
    until docker compose logs broker | grep -q 'completed with'; do sleep 0.5; done
}
