# shellcheck shell=bash
# Debian 12 with curl and a disabled haproxy, for products that come as an archive.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian bookworm
mirror bookworm haproxy curl
apt-get -y --no-install-recommends install haproxy curl
apt-get clean
systemctl disable haproxy
