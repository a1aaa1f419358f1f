# shellcheck shell=bash
# Debian 12 with its unmodified ejabberd 23.01, not yet enabled. The mirror offers 24.12 and 23.04, which is 23.01 repackaged.
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

repackage() (
    dpkg-deb --raw-extract /srv/mirror/bookworm/ejabberd_*.deb tree
    cd tree || exit
    old=$(sed -n 's/^Version: //p' DEBIAN/control)
    new=23.04-1
    library=$(echo usr/lib/*/"ejabberd-$old")
    mv "$library" "${library/"$old"/$new}"
    mv "${library%/*}"/ejabberd-{23.01,23.04}
    find . -lname "*ejabberd-$old*" -printf '%p %l\n' | while read -r link target; do
        ln -sfn "${target/"$old"/$new}" "$link"
    done
    grep -rlIF "$old" . | xargs sed -i "s/$old/$new/g"
    grep -q "vsn, *\"$new\"" usr/lib/*/"ejabberd-$new/ebin/ejabberd.app"
    cut -c 35- DEBIAN/md5sums | xargs -d '\n' md5sum > ../md5sums
    mv ../md5sums DEBIAN/md5sums
    mkdir /srv/mirror/repackaged
    dpkg-deb -Zgzip --build . /srv/mirror/repackaged
)

drivers=(erlang-p1-pgsql erlang-p1-mysql erlang-p1-sqlite3)
use_debian bookworm bookworm-backports
mirror bookworm ejabberd "${drivers[@]}" haproxy postgresql mariadb-server sqlite3 makeself bubblewrap
apt-get -y --no-install-recommends install ejabberd curl restic
apt-get clean
systemctl disable ejabberd
mirror bookworm-backports ejabberd
# The files that upgrade a stock node, without the optional drivers.
cp -al /srv/mirror/bookworm-backports /srv/ejabberd-24.12
mirror bookworm-backports "${drivers[@]}"
repackage
cp -al /srv/mirror/repackaged /srv/ejabberd-23.04
use_mirror bookworm
