# shellcheck shell=bash
# Debian 12 with database servers, all disabled. Tests copy their programs into container images.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian bookworm
apt-get -y --no-install-recommends install postgresql mariadb-server redis-server sqlite3 curl busybox-static
systemctl disable postgresql mariadb redis-server
apt-get clean
: > /etc/apt/sources.list
apt-get update
