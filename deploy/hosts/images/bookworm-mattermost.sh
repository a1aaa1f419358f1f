# shellcheck shell=bash
# Debian 12 with what Mattermost and its stand-in need: a running PostgreSQL, PHP, curl, and bubblewrap for rehearsals. Tests install Mattermost themselves.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian bookworm
apt-get -y --no-install-recommends install postgresql bubblewrap php-cli php-pgsql curl libcap2-bin restic
apt-get clean
: > /etc/apt/sources.list
apt-get update
