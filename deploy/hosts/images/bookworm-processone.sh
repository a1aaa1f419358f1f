# shellcheck shell=bash
# Debian 12 without ejabberd or Erlang. /srv/processone has a .deb and a .run installer of 23.01 and 23.04, both made from Debian's
# 23.01 binaries. Their layout and behaviour follow tools/make-binaries, make-packages and make-installers in ejabberd's source.
# shellcheck disable=SC2016 # text in single quotes is expanded by the generated scripts
# shellcheck source=deploy/hosts/images/mirror.sh
. ./mirror.sh

# script FILE: writes an executable shell script from standard input.
script() {
    { printf '#!/bin/sh\nset -e\n' && cat; } | install -D /dev/stdin "$1"
}

# code_directory DIRECTORY VERSION: a Mix release. It has its own runtime, no default boot file, no development tools and no debug
# information, and it reports 23.01 as 23.1.0.
code_directory() {
    local code=$1 reported=${2/.0/.}.0 erts
    erts=$(basename /usr/lib/erlang/erts-*)
    mkdir -p "$code"/{bin,"releases/$reported"}
    cp -a /usr/lib/erlang/{lib,"$erts"} "$code"
    rm -r "$code"/lib/{dialyzer,eunit,proper,tools}-* "$code/$erts"/bin/{dialyzer,erlc,typer}
    cp -aL /usr/lib/*/ejabberd-23.01 "$code/lib/ejabberd-$reported"
    cp /usr/share/ejabberd/sql/* "$code/lib/ejabberd-$reported/priv/sql/"
    sed -i "s/{vsn, *\"[^\"]*\"}/{vsn,\"$reported\"}/" "$code/lib/ejabberd-$reported/ebin/ejabberd.app"
    erl -noinput -eval "{ok, _} = beam_lib:strip_release(\"$code\", [\"Attr\"]), halt()."
    cp /usr/lib/erlang/bin/start_clean.boot "$code/releases/$reported/"
    echo "${erts#erts-} $reported" > "$code/releases/start_erl.data"
    # Only the owner and mode of the PAM helper matter here.
    install -D /bin/false "$code/lib/epam-1.0.14/priv/bin/epam"
    script "$code/$erts/bin/erl" << 'END'
BINDIR=$(dirname "$(readlink -f "$0")")
export BINDIR ROOTDIR="${BINDIR%/*/*}" EMU=beam PROGNAME=erl
exec "$BINDIR/erlexec" "$@"
END
    sed -e '1s|bash|sh|' \
        -e "/^ERL=/i ERTS_VSN=\"$erts\"" \
        -e '/^\(ERL\|EPMD\)=/s|/usr|${SCRIPT_DIR%/*}/erts-${ERTS_VSN#erts-}|' \
        -e 's|^INSTALLUSER=.*|INSTALLUSER="ejabberd"|' \
        -e "s|^ERL_LIBS=.*|ERL_LIBS='\${SCRIPT_DIR%/*}/lib'|" \
        -e "s|^ERLANG_OPTS=\"|&-boot ../releases/$reported/start_clean -boot_var RELEASE_LIB ../lib |" \
        -e '/^ *cd ${SPOOL_DIR}$/d' \
        -e 's|/etc/ejabberd|/opt/ejabberd/conf|; s|/var/log/ejabberd|/opt/ejabberd/logs|' \
        -e 's|/var/lib/ejabberd|/opt/ejabberd/database/$ERLANG_NODE|' /usr/sbin/ejabberdctl > "$code/bin/ejabberdctl"
    chmod 755 "$code/bin/ejabberdctl"
    sed -E -e '/^(Requires|WatchdogSec|PrivateTmp|ProtectHome|ProtectSystem)=/d; s/epmd.service //' \
        -e "s#^(ExecStart|ExecReload)=/bin/sh -c '(.*)'#\\1=\\2#" \
        -e "s|/usr/sbin|/opt/ejabberd-$2/bin|g" /lib/systemd/system/ejabberd.service > "$code/bin/ejabberd.service"
}

data_directory() {
    install -d -m 750 "$1"/{conf,database,logs}
    sed 's|/etc/ejabberd/ejabberd.pem|/opt/ejabberd/conf/server.pem|' /etc/ejabberd/ejabberd.yml > "$1/conf/ejabberd.yml"
    grep '^#' /etc/default/ejabberd > "$1/conf/ejabberdctl.cfg"
    cp /etc/ejabberd/inetrc "$1/conf/"
    cp /etc/ejabberd/ejabberd.pem "$1/conf/server.pem"
}

# installer TREE VERSION: an upgrade installs beside the old release and rewrites the unit, but does not restart it.
installer() {
    script "$1/opt/setup" << END
if [ -t 0 ]; then
    printf 'Install ejabberd $2? (y/n) '
    read -r answer
    [ "\$answer" = y ]
fi
if [ -e /opt/ejabberd ]; then upgrade=true; else upgrade=false; fi
getent passwd ejabberd > /dev/null || useradd --system --home-dir /opt/ejabberd ejabberd
tar -c ejabberd | tar -x -C /opt --skip-old-files
tar -c ejabberd-$2 | tar -x -C /opt
\$upgrade || chown -R ejabberd: /opt/ejabberd
chown -R root:ejabberd /opt/ejabberd-$2
chmod -R g+rX /opt/ejabberd-$2
chmod 4750 /opt/ejabberd-$2/lib/epam-*/priv/bin/epam
echo 'rm -rf /opt/ejabberd-$2' > /opt/ejabberd-$2/uninstall.txt
cp /opt/ejabberd-$2/bin/ejabberd.service /etc/systemd/system/
systemctl daemon-reload
\$upgrade || systemctl enable --now ejabberd
END
    makeself --quiet --complevel 1 "$1/opt" "/srv/processone/ejabberd-$2.run" "ejabberd $2" ./setup
    rm "$1/opt/setup"
}

# package TREE VERSION: an upgrade replaces the old release. Whether upstream's also restarts the unit depends on the version of fpm
# that built it; this one does, which is the harder case.
package() {
    local unit=$1/opt/ejabberd-$2/bin/ejabberd.service
    script "$1/usr/sbin/ejabberdctl" <<< "exec '/opt/ejabberd-$2/bin/ejabberdctl' \"\$@\""
    sed "s|/opt/ejabberd-$2/bin|/usr/sbin|g" "$unit" | install -D -m 644 /dev/stdin "$1/lib/systemd/system/ejabberd.service"
    rm "$unit"
    script "$1/DEBIAN/preinst" <<< 'getent passwd ejabberd > /dev/null || useradd --system -m --home-dir /opt/ejabberd ejabberd'
    script "$1/DEBIAN/postinst" << END
[ "\$1" = configure ] || exit 0
[ -n "\$2" ] || chown -R ejabberd: /opt/ejabberd
chown root:ejabberd /opt/ejabberd-$2/lib/epam-*/priv/bin/epam
chmod 4750 /opt/ejabberd-$2/lib/epam-*/priv/bin/epam
systemctl daemon-reload
systemctl enable ejabberd || true
deb-systemd-invoke restart ejabberd || true
END
    find "$1/opt/ejabberd/conf" -type f -printf '/opt/ejabberd/conf/%P\n' > "$1/DEBIAN/conffiles"
    cat > "$1/DEBIAN/control" << END
Package: ejabberd
Version: $2-1
Architecture: $(dpkg --print-architecture)
Maintainer: Rota tests <root@localhost>
Provides: stun-server, turn-server, xmpp-server
Description: Debian's ejabberd 23.01 in ProcessOne's layout, for tests
END
    dpkg-deb -Zgzip -z1 --root-owner-group --build "$1" "/srv/processone/ejabberd-$2.deb"
}

use_debian bookworm
mirror bookworm haproxy bubblewrap
apt-get -y --no-install-recommends install ejabberd makeself
mkdir /srv/processone
for version in 23.01 23.04; do
    code_directory "$version/opt/ejabberd-$version" "$version"
    data_directory "$version/opt/ejabberd"
    installer "$version" "$version"
    package "$version" "$version"
done
# The shared libraries stay: upstream links statically, Debian does not.
apt-get -y purge ejabberd makeself 'erlang*'
apt-get clean
if getent passwd ejabberd; then userdel ejabberd; fi
if getent group ejabberd; then groupdel ejabberd; fi
rm -rf /etc/ejabberd /var/lib/ejabberd /var/log/ejabberd
use_mirror bookworm
