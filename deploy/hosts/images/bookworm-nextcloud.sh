# shellcheck shell=bash
# Debian 12 with both web servers, PHP-FPM and both database servers, all disabled. Containers of other tests use its programs too.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

use_debian bookworm
apt-get -y --no-install-recommends install apache2 nginx postgresql mariadb-server bubblewrap bzip2 curl python3-pymysql restic rsync ssl-cert \
    php-{cli,fpm,curl,gd,mbstring,mysql,pgsql,sqlite3,xml,zip}
systemctl disable apache2 nginx postgresql mariadb php8.2-fpm
apt-get clean
: > /etc/apt/sources.list
apt-get update
