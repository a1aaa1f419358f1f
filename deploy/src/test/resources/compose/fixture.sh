# shellcheck shell=bash
# Rota and small images on trixie-docker hosts. The coordinator and the registry are on n1.
registry=n1:5000
export ROTA_JAVA_OPTS=-XX:TieredStopAtLevel=1

install_units() {
    useradd --system --home-dir /var/lib/rota rota
    cp /opt/rota/deploy/packaging/systemd/*.service /etc/systemd/system/
    echo "DefaultEnvironment=ROTA_JAVA_OPTS=$ROTA_JAVA_OPTS" >> /etc/systemd/system.conf
    systemctl daemon-reexec
    [ ! -d /etc/docker ] || systemctl start docker
}

# push NAME:TAG DIRECTORY [DOCKER-IMPORT-OPTION]...: the image is then in the registry, and not on this host.
push() {
    tar -C "$2" -c . | docker import "${@:3}" - "$registry/$1"
    docker push --quiet "$registry/$1"
    docker image rm "$registry/$1"
} > /dev/null

# image NAME:TAG VERSION [COMMAND]: a web server that first migrates /data. It refuses newer data, and has no program called sh.
image() {
    local tree
    tree=$(mktemp -d)
    install -D /bin/busybox "$tree/bin/busybox"
    mkdir "$tree"/{data,www}
    echo "$2" > "$tree/www/version"
    cat > "$tree/serve" <<END
${3:-}
[ "\$(busybox cat /data/schema 2>/dev/null || echo 0)" -le ${2%%.*} ] || { echo "error: the data is too new"; exit 1; }
echo ${2%%.*} > /data/schema
trap 'exit 0' TERM
busybox httpd -f -p 8080 -h /www &
wait
END
    chmod 755 "$tree"
    push "$1" "$tree" -c 'ENV PATH=/bin' -c 'CMD ["busybox", "ash", "/serve"]'
}

# The ids of a project's containers, and whether the operator's own command would change them.
# shellcheck disable=SC2120 # tests pass services
containers() { docker compose ps --all --quiet "$@" | sort | xargs; }
stays() { local before; before=$(containers) && docker compose --progress quiet up -d && [ "$before" = "$(containers)" ]; }
policies() { containers | xargs docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' | sort -u | xargs; }

# skeleton DIRECTORY: the root of an image whose programs are those of /shared/tree, mounted by $programs. That keeps the images small.
# shellcheck disable=SC2034 # for the products' fixtures
programs=$(printf '"/shared/tree/usr/%s:/usr/%s:ro", ' bin bin sbin sbin lib lib lib64 lib64 share share)
skeleton() {
    install -d "$1"/{usr/{src,local/bin},var/{lib,log,www},run,opt}
    install -d -m 1777 "$1"/{tmp,var/tmp}
    cp -a /shared/tree/{bin,sbin,lib,lib64,etc} "$1"
    ln -s /run "$1/var/run"
}

base_image() {
    skeleton /var/tmp/base
    install -d -m 1777 /var/tmp/base/{data,run/{postgresql,mysqld},var/lib/nginx,var/log/nginx}
    push base:1 /var/tmp/base -c 'ENV PATH=/usr/lib/postgresql/15/bin:/usr/sbin:/usr/bin'
}

# Prints the service db, with the user and the database "cloud".
postgresql_service() {
    cat > db.sh <<'END'
[ -d /data/main ] || { initdb -E UTF8 -D /data/main && echo 'host all all all scram-sha-256' >> /data/main/pg_hba.conf &&
  printf '%s\n' "CREATE USER cloud PASSWORD 'secret-of-the-test'" 'CREATE DATABASE cloud OWNER cloud' | postgres --single -D /data/main; }
exec postgres -D /data/main -h '*' -F
END
    cat <<END
  db:
    image: $registry/base:1
    restart: always
    user: postgres
    command: [sh, /db.sh]
    volumes: [$programs./db.sh:/db.sh:ro, "db:/data"]
    healthcheck: {test: [CMD, pg_isready, -h, db], interval: 1s, start_period: 5m, start_interval: 1s}
END
}

# Compose from /shared, and the image store of new Docker hosts. It needs a file system that is no overlay.
use_current_docker() {
    install -D -t /usr/local/lib/docker/cli-plugins /shared/docker-compose
    systemctl stop docker.socket docker containerd
    mkdir -p /var/lib/docker/containerd-root /var/lib/containerd
    echo '/var/lib/docker/containerd-root /var/lib/containerd none bind' >> /etc/fstab
    mount /var/lib/containerd
    sed -i 's/^{/{"features": {"containerd-snapshotter": true}, /' /etc/docker/daemon.json
    systemctl start docker
    docker info | grep -q io.containerd.snapshotter
}

# The variable with which the agent lets the Compose script call it.
compose_program() { printf '%s\n' java -cp '/opt/rota/agent/target/*:/opt/rota/agent/target/lib/*' dev.rota.agent.action.compose.ComposeProgram; }
