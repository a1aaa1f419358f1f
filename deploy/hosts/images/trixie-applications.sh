# shellcheck shell=bash
# Debian 13 with applications, all disabled. Tests run their programs in containers.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian trixie
apt-get -y --no-install-recommends install prometheus redis-server radicale nodejs git curl
systemctl disable prometheus redis-server radicale
apt-get clean
