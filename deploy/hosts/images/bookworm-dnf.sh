# shellcheck shell=bash
# Debian 12 with its own builds of dnf and rpm, and an empty RPM database.
apt-get update
apt-get install -y --no-install-recommends dnf dnf-plugins-core rpm createrepo-c
apt-get clean
# Debian's rpm keeps its database in the user's home directory.
mkdir -p /etc/rpm /etc/dnf/vars /etc/yum.repos.d
echo '%_dbpath /var/lib/rpm' > /etc/rpm/macros
echo 12 > /etc/dnf/vars/releasever
