# shellcheck shell=bash
# Debian 12 with curl and its etcd 3.4, not enabled. /srv/etcd-3.5 has the programs of Debian 13's etcd.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian bookworm
apt-get -y --no-install-recommends install etcd-server etcd-client curl
systemctl disable etcd
use_debian trixie
(cd /tmp && apt-get download etcd-server/trixie etcd-client/trixie)
for deb in /tmp/etcd-*.deb; do dpkg-deb --extract "$deb" /srv/etcd-3.5; done
rm /tmp/etcd-*.deb
