# shellcheck shell=bash
# Debian 13 with the unmodified ejabberd 26.07 of its backports, not yet enabled.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian trixie trixie-backports
mirror trixie haproxy postgresql curl
mirror trixie-backports 'ejabberd=26.07*' erlang-p1-pgsql
use_mirror trixie
apt-get -y --no-install-recommends -t trixie-backports install ejabberd
systemctl disable ejabberd
