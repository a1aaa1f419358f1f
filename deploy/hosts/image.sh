# shellcheck shell=bash
# Builds and caches the root file systems of test hosts. Sourced by hosts.sh.

images=$(cd "$(dirname "${BASH_SOURCE[0]}")/images" && pwd -P)
cache=${ROTA_HOSTS_CACHE:-/var/cache/rota-hosts}

debian_mirror() {
    # shellcheck disable=SC2016 # apt expands these
    {
        apt-get indextargets --format '$(REPO_URI)' 'Label: Debian'
        apt-get indextargets --no-release-info --format '$(REPO_URI)' | sed -n '\|/debian/*$|p'
    } | sed -n 1p
}

# bootstrap ROOT SUITE
bootstrap() {
    local root=$1 suite=$2 mirror proxy=''
    mirror=$(debian_mirror)
    [ -n "$mirror" ] || unavailable "apt has no source for Debian's main archive"
    eval "$(apt-config shell proxy Acquire::http::Proxy)"
    http_proxy=${proxy:-${http_proxy:-}} unshare --mount --pid --kill-child --mount-proc debootstrap --variant=minbase \
        --include=systemd,systemd-sysv,dbus,iproute2,procps,ca-certificates "$suite" "$root" "$mirror"
    rm -f "$root"/var/cache/apt/archives/*.deb
    # These units would act on the machine's kernel or disks, or take apt's lock during a test.
    systemctl --root="$root" mask systemd-binfmt.service proc-sys-fs-binfmt_misc.automount fstrim.timer e2scrub_all.timer \
        e2scrub_reap.service console-getty.service apt-daily.timer apt-daily-upgrade.timer
}

# provision ROOT BASE NAME: runs images/NAME.sh in a copy of BASE, with the machine's network.
provision() {
    local root=$1 base=$2 name=$3
    cp -a "$base" "$root"
    cp --remove-destination /etc/hosts /etc/resolv.conf "$root/etc/"
    cp -r "$images" "$root/tmp/images"
    { apt-config dump Acquire::http Acquire::https && echo 'DPkg::Options:: "--force-unsafe-io";'; } > "$root/tmp/images/apt.conf"
    printf '#!/bin/sh\nexit 101\n' > "$root/usr/sbin/policy-rc.d"
    chmod 755 "$root/usr/sbin/policy-rc.d"
    MIRROR=$(debian_mirror) APT_CONFIG=/tmp/images/apt.conf DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 TMPDIR=/tmp HOME=/root \
        unshare --mount --pid --kill-child --root="$root" --wd=/tmp/images --mount-proc bash -euo pipefail "$name.sh"
    rm -r "$root/usr/sbin/policy-rc.d" "$root/tmp/images"
}

# cached NAME INPUTS BUILDER ARGUMENT...: prints the directory built from these inputs, building it if necessary.
# Changed inputs give a new directory, because running hosts may still use the old one.
cached() (
    root=$cache/$1-$(sha256sum <<< "$2" | cut -c 1-12)
    mkdir -p "$cache"
    exec 9> "$root.lock"
    flock 9
    if [ ! -d "$root" ]; then
        echo "hosts: building image $1 (log: $root.log)" >&2
        rm -rf --one-file-system "$root.partial"
        "$3" "$root.partial" "${@:4}" > "$root.log" 2>&1 &
        wait $! || {
            status=$?
            tail -n 20 "$root.log" >&2
            exit "$status"
        }
        mv "$root.partial" "$root"
    fi
    echo "$root"
)

# image NAME: prints the root directory of an image. NAME is a Debian suite, or SUITE-PRODUCT for a script in images/.
image() {
    local name=$1 suite=${1%%-*} base
    [[ $name =~ ^(bookworm|trixie)$ || ($name == *-* && -f $images/$name.sh) ]] || usage "there is no image '$name'"
    base=$(cached "$suite" "$(declare -f bootstrap)" bootstrap "$suite")
    if [ "$name" = "$suite" ]; then
        echo "$base"
    else
        cached "$name" "$base $(declare -f provision) $(cat "$images/$name.sh" "$images/mirror.sh")" provision "$base" "$name"
    fi
}
