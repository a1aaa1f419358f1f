# shellcheck shell=bash
# Debian 13 with dnf 5 and rpm from the next Debian release, and an empty RPM database.
# The index of a testing suite expires within a week, which a caching mirror can exceed. Its signature is still checked.
echo "deb [check-valid-until=no] $MIRROR forky main" > /etc/apt/sources.list.d/forky.list
apt-get update
apt-get install -y --no-install-recommends -t forky dnf5 rpm createrepo-c gpg gpg-agent python3
apt-get clean
rm /etc/apt/sources.list.d/forky.list
ln -sf dnf5 /usr/bin/dnf
# Debian's rpm keeps its database in the user's home directory.
mkdir -p /etc/rpm /etc/dnf/vars /etc/dnf/plugins /etc/yum.repos.d
echo '%_dbpath /var/lib/rpm' > /etc/rpm/macros
echo 13 > /etc/dnf/vars/releasever
