#!/usr/bin/env bash
# Builds container images from Debian's ejabberd 23.01, 23.04 and 24.12, pushes them to a registry on the site's host "services", and
# writes a Compose project for 23.01 to /srv/chat on each HOST. The site's image is trixie-docker. Nothing is started.
# shellcheck disable=SC2016 # text in single quotes is expanded on the hosts
set -euo pipefail

if [ $# -lt 2 ]; then
    echo "usage: ejabberd-images.sh SITE HOST..." >&2
    exit 2
fi
site=$1
shift
hosts=$(dirname "$0")/hosts.sh
debian=$("$hosts" image bookworm-ejabberd)

on() { "$hosts" exec "$site" "$1" bash -ec "$2" "$1" "${@:3}"; }

registry=$(on services 'getent ahostsv4 services | sed "s/ .*/:5000/; q"')
cp -R "$debian"/srv/ejabberd-* "$site/shared/"
cp -RL "$debian/etc/ejabberd" "$site/shared/conf"
# As in the vendor's images, a start also forks a helper that polls the node, and a health check starts further Erlang VMs.
install /dev/stdin "$site/shared/ejabberdctl" << 'END'
#!/bin/sh
case " $*" in *" foreground") /usr/sbin/ejabberdctl started & ;; esac
exec /usr/sbin/ejabberdctl "$@"
END
tar -C "$debian" -c --exclude={./srv,./usr/share/{doc,man,locale},./var/lib/apt/lists,./var/cache/apt,./usr/lib/systemd,./usr/lib/*/{gconv,systemd}} . |
    on services '
        systemctl start docker docker-registry
        docker import -c "ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin LANG=C.UTF-8" - debian
        for version in 23.01 23.04 24.12; do
            docker run --name build --network none -v /shared:/shared:ro -e DEBIAN_FRONTEND=noninteractive debian sh -ec "
                printf \"#!/bin/sh\nexit 101\n\" | install /dev/stdin /usr/sbin/policy-rc.d
                install /shared/ejabberdctl /usr/local/bin/
                [ $version = 23.01 ] || dpkg --force-confold --force-unsafe-io --install /shared/ejabberd-$version/*.deb"
            docker commit -c "USER ejabberd" -c "VOLUME /var/lib/ejabberd" -c "ENTRYPOINT [\"ejabberdctl\"]" -c "CMD [\"foreground\"]" \
                -c "HEALTHCHECK --interval=1m --start-period=6s --retries=10 CMD ejabberdctl status" build "$1/ejabberd:$version"
            docker rm build
            docker push --quiet "$1/ejabberd:$version"
        done' "$registry"

cookie=$(tr -d - < /proc/sys/kernel/random/uuid)
jobs=()
for host in "$@"; do
    on "$host" '
        cp -R /shared/conf /etc/ejabberd && chmod -R a+rX /etc/ejabberd
        printf "%s\n" "ERLANG_NODE=ejabberd@$HOSTNAME" ERL_DIST_PORT=5210 "ERL_OPTIONS=\"+sbwt none +sbwtdcpu none +sbwtdio none\"" \
            > /etc/ejabberd/ejabberdctl.cfg
        mkdir /srv/chat && cd /srv/chat
        echo EJABBERD_VERSION=23.01 > .env
        cat > compose.yaml << END
services:
  ejabberd:
    image: $1/ejabberd:\${EJABBERD_VERSION}
    restart: unless-stopped
    hostname: $HOSTNAME
    extra_hosts: [$(awk -v own="$HOSTNAME" "/^10\\./ && \$2 != own { printf \"%s=%s, \", \$2, \$1 }" /etc/hosts)]
    ports: ["5210:5210", "5222:5222", "5281:5281"]
    volumes: ["/etc/ejabberd:/etc/ejabberd:ro", "data:/var/lib/ejabberd"]
volumes: {data: {}}
END
        systemctl start docker
        printf %s "$2" | docker compose --progress quiet run --rm -T --entrypoint install ejabberd -m 400 /dev/stdin /var/lib/ejabberd/.erlang.cookie
        ' "$registry" "$cookie" &
    jobs+=($!)
done
for job in "${jobs[@]}"; do wait "$job"; done
