# shellcheck shell=bash
# The dnf side of fixture.sh.
needs() { echo "$*"; }

# [ARCH=...] build NAME VERSION [DEPENDENCIES [CONFLICTS [REPLACES]]]
build() {
    local top
    top=$(mktemp -d)
    payload "$top/tree" "$1" "$2"
    {
        [[ $2 != *:* ]] || echo "Epoch: ${2%:*}"
        # The RPM database of a Debian host does not know the shell that scriptlets need.
        [ "$1" != shop ] || echo 'Provides: /bin/sh'
        printf '%s\n' "Name: $1" "Version: ${2#*:}" 'Release: 1' 'Summary: test' 'License: MIT' "Requires: ${3:-}" "Conflicts: ${4:-}" \
            "Obsoletes: ${5:-}" %description test %install "cp -a $top/tree/. %{buildroot}" %files "/usr/share/$1" | sed '/: $/d'
        [ "$1" != shop ] || printf '%s\n' '%config /etc/shop.conf' /lib/systemd/system/shop.service %post "$(after_install)"
    } > "$top/spec"
    rpmbuild --quiet -bb --target "${ARCH:-noarch}" -D "_topdir $top" -D '__os_install_post %nil' "$top/spec"
    mv "$top"/RPMS/*/*.rpm "$1-${2#*:}${ARCH:+-$ARCH}.rpm"
}

# publish FILE...: replaces the repository's content.
publish() {
    rm -rf /srv/repository/* /var/cache/{dnf,libdnf5}/*
    [ $# = 0 ] || cp "$@" /srv/repository
    createrepo_c -q /srv/repository
    printf '[test]\nname=test\nbaseurl=file:///srv/repository\ngpgcheck=0\n' > /etc/yum.repos.d/test.repo
}

install_first_release() {
    # Debian enables the plugin that copies every package to a local repository.
    printf '[main]\nenabled=false\n' > /etc/dnf/plugins/local.conf
    rm -f /etc/dnf/libdnf5-plugins/local.conf
    # As on Fedora; rpm 6 requires signatures by default.
    echo '%_pkgverify_level digest' >> /etc/rpm/macros
    dnf -qy install shop-1.0
}

install_file() { realpath "$@" | xargs rpm -U --oldpackage; }
hold() { dnf -q versionlock add "$1"; }
held() { dnf -q versionlock list | sed -nE '/^Package name/{N;s/.*: (.*)\n.* = /\1-/p;d}; s/0://; s/\.\*$//p'; }
automatic() { dnf -q repoquery --installed --qf '%{name} %{reason}\n' | sed -n 's/ dependency//Ip' | xargs; }
versions() { rpm -qa --qf '%{NAME}-%{EVR}\n' | sed 's/-1$//'; }

# shellcheck disable=SC2034 # fixture.sh reads it
manager=dnf

add_unreachable_repository() {
    printf '[down]\nname=down\nbaseurl=http://127.0.0.1:23009/\ngpgcheck=0\nskip_if_unavailable=True\n' > /etc/yum.repos.d/down.repo
}

add_unreachable_mirror() { sed -i 's,^baseurl=,&http://127.0.0.1:23009/ ,' /etc/yum.repos.d/test.repo; }

require_signed_metadata() {
    echo invalid > /srv/repository/repodata/repomd.xml.asc
    echo repo_gpgcheck=1 >> /etc/yum.repos.d/test.repo
}

# advise NAME EPOCH:VERSION: publishes a built version as a security fix.
advise() {
    publish ./*
    echo "<updates><update type='security'><id>TEST-1</id><pkglist><collection>
        <package name='$1' epoch='${2%:*}' version='${2#*:}' release='1' arch='noarch'/>
        </collection></pkglist></update></updates>" > /srv/updateinfo.xml
    modifyrepo_c /srv/updateinfo.xml /srv/repository/repodata
}
