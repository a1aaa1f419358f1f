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
    rm -rf /srv/repository/* /var/cache/dnf/*
    [ $# = 0 ] || cp "$@" /srv/repository
    createrepo_c -q /srv/repository
    printf '[test]\nname=test\nbaseurl=file:///srv/repository\ngpgcheck=0\n' > /etc/yum.repos.d/test.repo
}

install_first_release() {
    # Debian enables the plugin that copies every package to a local repository.
    printf '[main]\nenabled=false\n' > /etc/dnf/plugins/local.conf
    dnf -qy install shop-1.0
}

install_file() { rpm -U --oldpackage "$@"; }
hold() { dnf -q versionlock add "$1"; }
held() { dnf -q versionlock list | sed 's/0://; s/\.\*$//'; }
automatic() { dnf -q repoquery --installed --qf '%{name} %{reason}' | sed -n 's/ dependency//p' | xargs; }
versions() { rpm -qa --qf '%{NAME}-%{EVR}\n' | sed 's/-1$//'; }
