# shellcheck shell=bash disable=SC2154,SC2016 # fixture.sh comes first, and the containers' shells expand their own variables
# A shop that takes orders, its database, a proxy in another project, and a client on each way to the shop.
proxy=http://127.0.0.1:8001

# release VERSION [COMMAND]: needs its database in its first instant, takes orders at once, and then runs the command.
# It has no /version until the command says "ready".
release() {
    image "shop:$1" "$1" 'busybox timeout 0.9 busybox wget -qO- db:8080/version || exit 1
        busybox mkdir -p /www/cgi-bin
        printf "#!/bin/busybox ash\necho \$QUERY_STRING >> /data/orders && printf \"Content-Type: text/plain\r\n\r\ntaken\"" > /www/cgi-bin/order
        busybox chmod +x /www/cgi-bin/order
        busybox mv /www/version /
        ready() { busybox mv /version /www; }
        busybox httpd -p 8080 -h /www
        trap "exit 0" TERM
        '"${2:-ready; busybox sleep 1000000 & wait}"
}

project() {
    release 1.0
    image postgres:15 15
    docker network create --ipv6 --subnet fd77::/64 edge
    cat > compose.yaml <<END
services:
  web:
    image: $registry/shop:1.0
    restart: always
    ports: ["8080:8080"]
    networks: [default, edge]
    volumes: ["./data:/data"]
    environment: {DATABASE_URL: "postgres://app:Zq81xTr0pLm4@db/app"}
    depends_on: [db]
  db: {image: "$registry/postgres:15", restart: always, expose: [8080], volumes: ["./db:/data"]}
networks: {edge: {external: true}}
END
    docker compose --progress quiet up -d
    docker run -d --name proxy --restart always --network edge -p 8001:80 "$registry/postgres:15" \
        busybox nc -ll -p 80 -e busybox nc -w 1 web 8080
    until curl -sf -m 1 $proxy/version; do sleep 0.2; done
} > /dev/null

# The ways are docker-proxy, the same over IPv6, the kernel's translation, the proxy, and the container's IPv6 address.
order_forever() {
    local n=0 way address
    while :; do
        address=$(docker inspect -f '{{.NetworkSettings.Networks.edge.GlobalIPv6Address}}' project-web-1 2> /dev/null) || true
        for way in loopback=127.0.0.1:8080 six='[::1]:8080' routed=n1:8080 proxy=${proxy#*//} direct="[$address]:8080"; do
            n=$((n + 1))
            { [ "$(curl -sg -m 0.3 "http://${way#*=}/cgi-bin/order?${way%%=*}-$n")" != taken ] || echo "${way%%=*}-$n" >> /srv/acknowledged; } &
        done
        sleep 0.2
    done
}

start_clients() {
    echo "proxy=$proxy; $(declare -f order_forever); order_forever" > /srv/clients
    systemd-run --quiet --unit clients bash /srv/clients
}

# Waits until each way has had an order acknowledged from now on.
all_ways_work() {
    local before
    touch /srv/acknowledged
    before=$(wc -l < /srv/acknowledged)
    for _ in $(seq 100); do
        [ "$(tail -n +$((before + 1)) /srv/acknowledged | cut -d - -f 1 | sort -u | wc -l)" != 5 ] || return 0
        sleep 0.2
    done
    tail /srv/acknowledged data/orders; curl -si -m 1 127.0.0.1:8080/cgi-bin/order; nft list ruleset bridge
    return 1
}

lost() { local acknowledged && acknowledged=$(sort /srv/acknowledged) && comm -23 <(echo "$acknowledged") <(sort data/orders); }

barriers() { nft list tables bridge | sed 's/.* //; s/-[0-9a-f]*$//'; }
