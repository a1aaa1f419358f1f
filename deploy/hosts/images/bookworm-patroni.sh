# shellcheck shell=bash
# Debian 12 with its unmodified Patroni, etcd and PostgreSQL 15, not yet enabled and without a database. The installed minor release is
# the main suite's. apt also offers that of the security suite, if it is newer.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

packages=(patroni python3-etcd etcd-server etcd-client postgresql-15)
use_debian bookworm
mirror bookworm "${packages[@]}"
use_mirror bookworm
mkdir -p /etc/postgresql-common/createcluster.d
echo 'create_main_cluster = false' > /etc/postgresql-common/createcluster.d/patroni.conf
apt-get -y --no-install-recommends install "${packages[@]}"
systemctl disable etcd patroni

echo "deb ${MIRROR%/}-security bookworm-security main" > /etc/apt/sources.list
apt-get update --error-on=any
mirror bookworm-security postgresql-15 postgresql-client-15 libpq5
use_mirror bookworm
