# shellcheck shell=bash
# Builds the apt repositories in /srv/mirror that replace Debian's mirror on hosts without a route out. Sourced by image scripts.

# use_debian SUITE...
use_debian() {
    local suite
    for suite in "$@"; do
        echo "deb $MIRROR $suite main"
    done > /etc/apt/sources.list
    apt-get update --error-on=any
}

# mirror SUITE PACKAGE...: copies the packages, and those of their dependencies that are not installed, to /srv/mirror/SUITE.
mirror() {
    local suite=$1 deb
    shift
    apt-get -y --no-install-recommends --download-only -t "$suite" install "$@"
    mkdir -p "/srv/mirror/$suite"
    for deb in /var/cache/apt/archives/*.deb; do
        mv "$deb" "/srv/mirror/$suite/$(basename "$deb" | sed 's/_[0-9]*%3a/_/')"
    done
}

# index SUITE MAIN_SUITE: every suite but the main one has the priority of backports.
index() (
    cd "/srv/mirror/$1" || exit
    for deb in *.deb; do
        dpkg-deb --field "$deb"
        printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$deb" "$(stat -c %s "$deb")" "$(sha256sum < "$deb" | cut -c 1-64)"
    done > Packages
    {
        printf 'Suite: %s\nCodename: %s\nDate: %s\n' "$1" "$1" "$(date -Ru)"
        [ "$1" = "$2" ] || printf 'NotAutomatic: yes\nButAutomaticUpgrades: yes\n'
        printf 'SHA256:\n %s %s Packages\n' "$(sha256sum < Packages | cut -c 1-64)" "$(stat -c %s Packages)"
    } > Release
)

# use_mirror MAIN_SUITE: makes /srv/mirror the only source of packages.
use_mirror() {
    local directory
    for directory in /srv/mirror/*; do
        index "$(basename "$directory")" "$1"
        echo "deb [trusted=yes] file:$directory ./"
    done > /etc/apt/sources.list
    apt-get update --error-on=any
}
