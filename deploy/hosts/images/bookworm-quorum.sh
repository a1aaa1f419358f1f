# shellcheck shell=bash
# Debian 12 with its unmodified etcd and RabbitMQ, not yet enabled. apt offers their packages.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian bookworm
mirror bookworm etcd-server etcd-client rabbitmq-server openssl curl restic
use_mirror bookworm
apt-get -y --no-install-recommends install etcd-server etcd-client rabbitmq-server openssl curl restic
systemctl disable etcd rabbitmq-server
