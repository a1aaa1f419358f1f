# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# A shop with a worker, and Debian's nginx in another project. A free address below the shop's lets a new container get another one.
site() { curl -s -m 5 -H 'Host: shop.example' 127.0.0.1:8001/version; }
address() { docker inspect -f '{{.NetworkSettings.Networks.edge.IPAddress}}' project-web-1; }

project() {
    image shop:1.0 1.0
    base_image
    docker network create edge
    docker run -d --name older --network edge "$registry/shop:1.0"
    cat > compose.yaml <<END
services:
  web: {image: "$registry/shop:1.0", restart: always, networks: [edge], volumes: ["./data:/data", "\${CONFIG}/web:/config"]}
  worker: {image: "$registry/shop:1.0", restart: always}
networks: {edge: {external: true}}
END
    echo 'CONFIG=~/.shop-cfg' > .env
    useradd -m ops
    HOME=/home/ops docker compose --progress quiet up -d
    echo 'services: {worker: {environment: {SMTP_HOST: mail}}}' > compose.override.yaml
    HOME=/home/ops docker compose --progress quiet up -d
    mkdir -p /srv/proxy
    echo 'daemon off; pid /tmp/pid; events {} http { server { listen 80; server_name shop.example; location / { proxy_pass http://web:8080; } } }' > /srv/proxy/nginx.conf
    cat > /srv/proxy/compose.yaml <<END
services:
  front: {image: "$registry/base:1", command: [nginx, -c, /conf/nginx.conf], ports: ["8001:80"], networks: [edge], volumes: [$programs".:/conf:ro"]}
networks: {edge: {external: true}}
END
    docker compose --progress quiet --project-directory /srv/proxy up -d
    until [ "$(site)" = 1.0 ]; do sleep 0.2; done
    docker rm -f older
} > /dev/null

# arm_image NAME:TAG
arm_image() { push "$1" "$(mktemp -d)" --platform linux/arm64 -c 'CMD ["serve"]'; }
