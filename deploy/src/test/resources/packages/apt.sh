# shellcheck shell=bash disable=SC2016 # dpkg expands ${Field}
# The apt side of fixture.sh. The repository has the low priority of Debian's backports.
needs() { echo "$1 ($2 $3-1)"; }

# [ARCH=...] build NAME VERSION [DEPENDENCIES [CONFLICTS [REPLACES]]]
build() {
    local tree
    tree=$(mktemp -d)/tree
    payload "$tree" "$1" "$2"
    mkdir "$tree/DEBIAN"
    printf '%s\n' "Package: $1" "Version: $2-1" "Architecture: ${ARCH:-all}" 'Maintainer: Test <test@example.org>' 'Description: test' \
        "Multi-Arch: ${ARCH:+same}" "Pre-Depends: ${3:-}" "Conflicts: ${4:-}" "Replaces: ${5:-}" | sed '/: $/d' > "$tree/DEBIAN/control"
    if [ "$1" = shop ]; then
        echo /etc/shop.conf > "$tree/DEBIAN/conffiles"
        { echo '#!/bin/sh' && after_install; } > "$tree/DEBIAN/postinst"
        chmod 755 "$tree/DEBIAN/postinst"
    fi
    dpkg-deb -Zgzip --build "$tree" "$1-${2#*:}${ARCH:+-$ARCH}.deb"
}

# publish FILE...: replaces the repository's content.
publish() {
    local file index=/srv/repository/Packages
    rm -f /srv/repository/*
    for file; do
        cp "$file" /srv/repository
        dpkg-deb -f "$file"
        printf 'Filename: ./%s\nSize: %s\nSHA256: %.64s\n\n' "$file" "$(stat -c %s "$file")" "$(sha256sum "$file")"
    done > $index
    printf 'Suite: test-backports\nNotAutomatic: yes\nDate: %s\nSHA256:\n %.64s %s Packages\n' \
        "$(date -Ru)" "$(sha256sum $index)" "$(stat -c %s $index)" > /srv/repository/Release
    echo 'deb [trusted=yes] file:/srv/repository ./' > /etc/apt/sources.list
    rm -rf /var/lib/apt/lists/*
    apt-get -qq update
}

install_first_release() { apt-get -qq install shop=1.0-1 lib=1.0-1 && apt-mark auto lib; }
install_file() { dpkg --force-confold -i "$@"; }
hold() { apt-mark hold "$1"; }
held() { apt-mark showhold | xargs -r dpkg-query -W -f '${Package}-${Version}\n'; }
automatic() { apt-mark showauto shop lib extra | xargs; }
versions() { dpkg-query -W -f '${Package}-${Version} ${Status}\n' shop lib extra other 2> /dev/null | sed -n 's/-1 .* ok installed//p'; }

# shellcheck disable=SC2034 # fixture.sh reads it
manager=apt

add_unreachable_repository() { echo 'deb [trusted=yes] http://127.0.0.1:23009/debian stable main' > /etc/apt/sources.list.d/down.list; }

add_unreachable_mirror() {
    printf '%s\tpriority:%s\n' http://127.0.0.1:23009/debian 1 file:/srv/repository 2 > /srv/mirrors
    echo 'deb [trusted=yes] mirror+file:/srv/mirrors ./' > /etc/apt/sources.list
}

require_signed_metadata() {
    echo invalid > /srv/repository/Release.gpg
    sed -i 's/\[trusted=yes\]//' /etc/apt/sources.list
}

# advise NAME VERSION: publishes a built version as a security fix.
advise() {
    publish "$1-${2#*:}.deb"
    cp -r /srv/repository /srv/security
    sed -i s/backports/security/ /srv/security/Release
    echo 'deb [trusted=yes] file:/srv/security ./' > /etc/apt/sources.list.d/security.list
    publish ./*
}
