# shellcheck shell=bash disable=SC2154 # fixture.sh comes first
# Lets the host's own registry answer for the public ones, and fills it with images of real databases and of a stand-in application.
# /shared/tree has the files of the host image bookworm-databases.
public='registry-1.docker.io ghcr.io lscr.io quay.io gcr.io codeberg.org docker.gitea.com docker.n8n.io'
programs=/opt/rota/deploy/src/test/resources/compose/shapes/bin
api=http://localhost:5000/v2

impersonate_registries() {
    local certificate=/usr/local/share/ca-certificates/registries.crt
    echo "127.0.0.1 $public api.github.com" >> /etc/hosts
    openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=registries -addext "subjectAltName=DNS:${public// /,DNS:}" \
        -keyout /srv/registries.key -out $certificate
    update-ca-certificates
    "$(dirname "$(readlink -f "$(command -v java)")")/keytool" -importcert -noprompt -file $certificate -keystore /srv/trust.p12 -storepass public-names
    echo "DefaultEnvironment=\"ROTA_JAVA_OPTS=$ROTA_JAVA_OPTS\"" >> /etc/systemd/system.conf
    systemctl daemon-reexec
    systemctl start docker-registry
    systemd-run --unit public-registry -E REGISTRY_HTTP_ADDR=127.0.0.1:443 -E REGISTRY_HTTP_TLS_CERTIFICATE=$certificate \
        -E REGISTRY_HTTP_TLS_KEY=/srv/registries.key docker-registry serve /etc/docker/registry/config.yml
    systemctl restart docker
    base_layer
} > /dev/null
ROTA_JAVA_OPTS+=' -Djavax.net.ssl.trustStore=/srv/trust.p12 -Djavax.net.ssl.trustStorePassword=public-names'

# eventually COMMAND...: waits for a server that is starting.
eventually() {
    local end=$((SECONDS + 60))
    until "$@" > /dev/null 2>&1; do
        [ $SECONDS -lt $end ] || { "$@"; return; }
        sleep 0.5
    done
}

digest() { echo "sha256:$(sha256sum < "$1" | cut -d ' ' -f 1)"; }

# upload REPOSITORY FILE
upload() {
    local place
    place=$(curl -fsS -X POST -w '%header{location}' "$api/$1/blobs/uploads/")
    curl -fsS -T "$2" -H 'Content-Type: application/octet-stream' "$place&digest=$(digest "$2")"
}

# One layer has the programs of all images.
base_layer() {
    local root=/var/tmp/layer files
    files=$(cd /shared/tree && echo usr/lib/postgresql/15/bin/{initdb,postgres,psql,pg_isready} usr/lib/postgresql/15/lib/{plpgsql,dict_snowball}.so \
        usr/bin/{redis-server,redis-check-rdb,redis-cli,sqlite3,curl,mariadb} usr/sbin/mariadbd)
    mkdir -p $root/{usr/{bin,lib,lib64,sbin,local/bin},etc,var}
    install -d -m 1777 $root/{tmp,run,run/{postgresql,mysqld}}
    ln -s usr/{bin,lib,lib64} $root
    ln -s /run $root/var
    # shellcheck disable=SC2046,SC2086 # the paths are words
    (cd /shared/tree && cp -RL --parents $files usr/share/{postgresql,zoneinfo/UTC,mysql} etc/{passwd,group} $root &&
        chroot . tar -ch $(chroot . ldd $files | grep -o '/[^ ]*\.so[^ :]*' | grep -v postgresql/15 | sort -u) | tar -x --keep-directory-symlink -C $root)
    cp /shared/tree/bin/busybox $root/usr/bin/
    chroot $root /usr/bin/busybox --install -s /usr/bin
    install $programs/* $root/usr/local/bin/
    tar -C $root -cf /var/tmp/layer.tar .
    eventually curl -fsS $api/
    upload layer /var/tmp/layer.tar
    echo "$(digest /var/tmp/layer.tar) $(stat -c %s /var/tmp/layer.tar)" > /var/tmp/layer.id
}

# publish REPOSITORY 'TAG...' ENTRYPOINT [NAME=VALUE]...: these become variables, except label, created, volume and check.
publish() {
    local layer size setting tag config=/var/tmp/config.json created extra='' variables='"PATH=/usr/local/bin:/usr/lib/postgresql/15/bin:/usr/sbin:/usr/bin"'
    read -r layer size < /var/tmp/layer.id
    created=$(date -u +%FT%TZ)
    for setting in "${@:4}"; do
        case $setting in
            label=*) extra+=", \"Labels\": {\"org.opencontainers.image.version\": \"${setting#*=}\"}" ;;
            created=*) created=${setting#*=}T00:00:00Z ;;
            volume=*) extra+=", \"Volumes\": {\"${setting#*=}\": {}}" ;;
            check=*) extra+=", \"Healthcheck\": {\"Test\": [\"CMD-SHELL\", \"${setting#*=}\"], \"Interval\": 30000000000, \"StartPeriod\": 60000000000, \"StartInterval\": 1000000000}" ;;
            APP_PORT=*) extra+=", \"ExposedPorts\": {\"${setting#*=}/tcp\": {}}" ;;&
            *) variables+=", \"$setting\"" ;;
        esac
    done
    echo "{\"architecture\": \"$(dpkg --print-architecture)\", \"os\": \"linux\", \"created\": \"$created\", \"rootfs\": {\"type\": \"layers\", \"diff_ids\": [\"$layer\"]},
        \"config\": {\"Entrypoint\": [\"$3\"], \"Env\": [$variables]$extra}}" > $config
    curl -fsS -X POST "$api/$1/blobs/uploads/?mount=$layer&from=layer"
    upload "$1" $config
    echo "{\"schemaVersion\": 2, \"mediaType\": \"application/vnd.oci.image.manifest.v1+json\",
        \"config\": {\"mediaType\": \"application/vnd.oci.image.config.v1+json\", \"digest\": \"$(digest $config)\", \"size\": $(stat -c %s $config)},
        \"layers\": [{\"mediaType\": \"application/vnd.oci.image.layer.v1.tar\", \"digest\": \"$layer\", \"size\": $size}]}" > /var/tmp/manifest.json
    for tag in $2; do curl -fsS -T /var/tmp/manifest.json -H 'Content-Type: application/vnd.oci.image.manifest.v1+json' "$api/$1/manifests/$tag"; done
}

publish_postgres() { publish "$1" "$2" start-postgres volume=/var/lib/postgresql/data "${3:-PG_MAJOR=15}"; }
publish_redis() { publish "$1" "$2" start-redis volume=/data; }
