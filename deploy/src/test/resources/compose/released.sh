# shellcheck shell=bash
# A service that a released agent backs up, and the current one restores. The recordings name its mounts, so they must not change.

service_and_agent() {
    mkdir -p /srv/project/uploads
    cd /srv/project || return
    touch shop.conf
    cat > compose.yaml <<'END'
services:
  web: {image: "n1:5000/shop:1.0", restart: always, depends_on: [db], volumes: [files:/data, ./uploads:/srv/c++, ./shop.conf:/shop.conf]}
  db: {image: "n1:5000/db:1.0", restart: always, volumes: [rows:/data]}
volumes: {files: {}, rows: {}}
END
    image shop:1.0 1.0
    image db:1.0 1.0
    docker compose --progress quiet up -d
    rota-coordinator init --data /srv/ca --name c1 --address 127.0.0.1
    rota-coordinator issue agent n1 --data /srv/ca --out /srv/tls
    cat > /srv/agent.yaml <<'END'
node: n1
coordinators: ["127.0.0.1:7443"]
data: /srv/agent
tls: {ca: /srv/tls/ca.pem, cert: /srv/tls/cert.pem, key: /srv/tls/key.pem}
recipe: compose
parameters: {compose: project/web}
END
}

# phase NAME [OPTION]...
phase() {
    rota-agent try compose --config /srv/agent.yaml --yes --set hop.id=shop-1.1 --set release.version=1.0 --set release.previous=1.0 --phase "$@"
}

contents=(/var/lib/docker/volumes/project_{files,rows}/_data/row /srv/project/{uploads/row,shop.conf})
write_contents() { for file in "${contents[@]}"; do echo "$1" > "$file"; done; }

# record TREE: for deploy/release.sh.
record() {
    PATH=$1/deploy/bin:$PATH
    systemctl start docker docker-registry
    service_and_agent
    write_contents before
    chown 33:34 uploads/row
    chmod 640 uploads/row
    for name in stop backup start; do phase $name; done
    tar -C /srv -czf /shared/compose.tar.gz agent/state agent/try/backups
}
