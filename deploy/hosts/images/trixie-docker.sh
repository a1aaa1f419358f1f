# shellcheck shell=bash
# Debian 13 with Docker, Compose and a disabled registry. The engine uses no registry and no name server outside the site.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian trixie
apt-get -y --no-install-recommends install docker.io docker-cli docker-compose docker-registry iptables nftables busybox-static curl restic
systemctl disable docker-registry
echo '{"insecure-registries": ["10.77.0.0/24"], "dns": ["127.0.0.1"]}' | install -D -m 644 /dev/stdin /etc/docker/daemon.json
printf '%s\n' 'version: 0.1' 'log: {level: warn}' 'storage: {filesystem: {rootdirectory: /var/lib/docker-registry}}' 'http: {addr: ":5000"}' \
    > /etc/docker/registry/config.yml
mirror trixie haproxy
use_mirror trixie
