# shellcheck shell=bash
# Debian 13 without Redis or Valkey. apt offers its own releases of both, and the older ones of Debian 12 and its backports.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian trixie bookworm bookworm-backports
apt-get -y --no-install-recommends -t trixie install adduser libatomic1 libjemalloc2 liblzf1
apt-get clean
mirror trixie {redis,valkey}-{server,sentinel}
mirror bookworm redis-{server,sentinel,tools}/bookworm
mirror bookworm-backports valkey-{server,sentinel,tools}/bookworm-backports
use_mirror trixie
