# shellcheck shell=bash
# A Patroni cluster with its etcd on the hosts n1, n2 and n3 of the image bookworm-patroni, and a client for any host.
export PGHOST=n1,n2,n3 PGUSER=postgres PGPASSWORD=super-pass PGTARGETSESSIONATTRS=read-write PGCONNECT_TIMEOUT=2

address() { getent ahostsv4 "$1" | awk '{ print $1; exit }'; }

start_etcd() {
    local own
    own=$(address "$HOSTNAME")
    cat >> /etc/default/etcd << END
ETCD_NAME=$HOSTNAME
ETCD_LISTEN_CLIENT_URLS=http://$own:2379,http://127.0.0.1:2379
ETCD_ADVERTISE_CLIENT_URLS=http://$own:2379
ETCD_LISTEN_PEER_URLS=http://$own:2380
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://$own:2380
ETCD_INITIAL_CLUSTER=n1=http://$(address n1):2380,n2=http://$(address n2):2380,n3=http://$(address n3):2380
END
    systemctl enable --now --no-block etcd
}

# Debian's template, with passwords for the REST API and the superuser, and a shorter cycle. The member is named pg-HOST.
# n3 runs the package's other unit, patroni@15-main.
start_patroni() {
    local unit=patroni@15-main
    echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/tests
    echo "etcd3: {hosts: '$(address n1):2379,$(address n2):2379,$(address n3):2379'}" > /etc/patroni/dcs.yml
    pg_createconfig_patroni --hostip="$(address "$HOSTNAME")" --network=samenet 15 main
    sed -i -e 's/^name: /&pg-/; s/loop_wait: 10/loop_wait: 2/' -e "s/^      password:$/& $PGPASSWORD/" \
        -e 's/^#\(  authentication:\|    username: username\)/\1/; s/^#    password: password/    password: rest-pass/' \
        -e 's/^#\(.*samenet\)/\1/' /etc/patroni/15-main.yml
    if [ "$HOSTNAME" != n3 ]; then
        mv /etc/patroni/{15-main,config}.yml
        unit=patroni
    fi
    systemctl enable --now "$unit"
}

sql() { psql -XAtq -v ON_ERROR_STOP=1 -c "$1"; }

# sql_at HOST STATEMENT
sql_at() { PGHOST=$1 PGTARGETSESSIONATTRS=any sql "$2"; }

# Inserts 1, 2, ... at the leader, and appends each acknowledged number and its time to /srv/acknowledged.
start_writer() {
    sql 'CREATE TABLE writes (id int PRIMARY KEY)'
    touch /srv/acknowledged
    systemd-run --unit writer -E PGHOST -E PGUSER -E PGPASSWORD -E PGTARGETSESSIONATTRS -E PGCONNECT_TIMEOUT python3 -uc '
import itertools, time, psycopg2
log, cursor = open("/srv/acknowledged", "a", buffering=1), None
for number in itertools.count(1):
    try:
        cursor = cursor or psycopg2.connect("").cursor()
        cursor.execute("INSERT INTO writes VALUES (%s)", [number])
        cursor.connection.commit()
        print(number, time.time(), file=log)
    except psycopg2.Error:
        cursor = None
    time.sleep(0.02)'
}

start_coordinator() {
    rota-coordinator init --config /etc/rota/coordinator.yaml --data /var/lib/rota --address "$(address "$HOSTNAME")"
    systemd-run --unit rota-coordinator "$(command -v rota-coordinator)" serve --config /etc/rota/coordinator.yaml
}

# Makes the security suite's minor release an update, as it is on a real host.
offer_update() { printf 'Package: *\nPin: release n=bookworm-security\nPin-Priority: 500\n' > /etc/apt/preferences; }

# release installed|offered: a minor release of PostgreSQL
release() { apt-cache policy postgresql-15 | sed -n "s/^  ${1/offered/candidate}: \([0-9.]*\).*/\1/ip"; }

# build_broken VERSION: builds /tmp/broken.deb, the installed package with another version and a server that exits at its start.
build_broken() {
    local server=/tmp/broken/usr/lib/postgresql/15/bin/postgres
    dpkg-deb --raw-extract /srv/mirror/bookworm/postgresql-15_*.deb /tmp/broken
    mv "$server" "$server.real"
    # About 60 lines follow the error as soon as Patroni tries again. Print as many at once, so that the test does not depend on timing.
    cat > "$server" << 'END'
#!/bin/sh
[ "$1" = -D ] || exec "$0.real" "$@"
"$0.real" "$@" -c removed_setting=on || { seq 60; exit 1; }
END
    chmod 755 "$server"
    sed -i "s/^Version: .*/Version: $1-1/" /tmp/broken/DEBIAN/control
    rm -r /tmp/broken/DEBIAN/md5sums /tmp/broken/usr/lib/postgresql/15/lib/bitcode /tmp/broken/usr/share/locale
    dpkg-deb -Znone --build /tmp/broken
}

# join_rota COMMAND...: runs the line that 'rota tokens create' printed. The host also runs etcd, so the product must be named.
join_rota() {
    "$@" --recipe patroni
    systemd-run --unit rota-agent --property KillMode=process "$(command -v rota-agent)" run --config /etc/rota/agent.yaml
}

configuration() { find /etc/patroni -name config.yml -o -name 15-main.yml; }

ctl() { patronictl -c "$(configuration)" "$@"; }

# configure TAGS DELAY: replaces this member's tags, given in YAML, and its recovery_min_apply_delay. Waits until they apply.
configure() {
    python3 - "$(configuration)" "$1" "$2" << 'END'
import json, pathlib, subprocess, sys, time, urllib.request, yaml
file = pathlib.Path(sys.argv[1])
config = yaml.safe_load(file.read_text())
config['tags'] = yaml.safe_load(sys.argv[2])
config['postgresql']['recovery_conf'] = {'recovery_min_apply_delay': sys.argv[3]}
file.write_text(yaml.safe_dump(config))
subprocess.run('systemctl reload patroni || systemctl reload patroni@15-main', shell=True, check=True)
url = f"http://{config['restapi']['connect_address']}/cluster"
while [m.get('tags', {}) for m in json.load(urllib.request.urlopen(url))['members'] if m['name'] == config['name']] != [config['tags']]:
    time.sleep(0.5)
END
    until [ "$(sql_at "$HOSTNAME" 'SHOW recovery_min_apply_delay')" = "$2" ]; do sleep 0.5; done
}

# parameter LINE: adds a line to postgresql.parameters in this member's file.
parameter() { sed -i "s/^    logging_collector:.*/&\n    $1/" "$(configuration)"; }

# renew NAME: replaces PostgreSQL's certificate and key.
renew() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj "/CN=$1" \
        -keyout /etc/ssl/private/ssl-cert-snakeoil.key -out /etc/ssl/certs/ssl-cert-snakeoil.pem
}

# offer_geo VERSION: apt offers the extension geo, whose library has the version in its name, as that of PostGIS had. It is PostgreSQL's seg.
offer_geo() {
    local lib=usr/lib/postgresql/15/lib share=usr/share/postgresql/15/extension tree=/tmp/geo-$1
    install -D "/$lib/seg.so" "$tree/$lib/geo-$1.so"
    install -D "/$share/seg--1.1.sql" "$tree/$share/geo--$1.sql"
    printf "default_version = '%s'\nmodule_pathname = '\$libdir/geo-%s'\n" "$1" "$1" > "$tree/$share/geo.control"
    mkdir -p "$tree/DEBIAN" /srv/geo
    printf '%s\n' 'Package: postgresql-15-geo' "Version: $1" 'Architecture: all' 'Maintainer: tests' 'Description: geo' > "$tree/DEBIAN/control"
    dpkg-deb -Znone --build "$tree" /srv/geo/geo.deb
    cat "$tree/DEBIAN/control" - > /srv/geo/Packages << END
Filename: ./geo.deb
Size: $(stat -c %s /srv/geo/geo.deb)
SHA256: $(sha256sum < /srv/geo/geo.deb | cut -d ' ' -f 1)
END
    echo 'deb [trusted=yes] file:/srv/geo ./' > /etc/apt/sources.list.d/geo.list
}

# Prints five times a second how many hosts accept connections for etcd, and how many for PostgreSQL.
count_members() {
    exec python3 -uc '
import socket, time
def listens(host, port):
    with socket.socket() as probe:
        probe.settimeout(0.5)
        return probe.connect_ex((host, port)) == 0
while True:
    print(*(sum(listens(host, port) for host in ("n1", "n2", "n3")) for port in (2379, 5432)))
    time.sleep(0.2)'
}
