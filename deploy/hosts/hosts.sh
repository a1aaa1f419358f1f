#!/usr/bin/env bash
# Test hosts with systemd as PID 1. See deploy/doc/contributing/testing.md.
#
# A site's processes are identified by their cgroup, never by a name or a stored process id. Its mounts and network interfaces exist
# only in namespaces of those processes, so they disappear with them, and nothing is ever mounted where `down` deletes.
set -euo pipefail
shopt -s inherit_errexit nullglob
umask 022
PATH=$PATH:/usr/sbin:/sbin

self=$(readlink -f "${BASH_SOURCE[0]}")
repository=${self%/deploy/hosts/*}
readonly subnet=10.77.0
# shellcheck source=deploy/hosts/image.sh
. "$repository/deploy/hosts/image.sh"

usage() {
    cat >&2 << END
usage: hosts.sh check                        install the tools; exit with 77 if this machine cannot run hosts
       hosts.sh image IMAGE                  build an image unless it is cached, and print its directory
       hosts.sh up SITE IMAGE [OPTION...] HOST...
                                             create the directory SITE and boot hosts at $subnet.11, .12, ...
           --bare                            give the hosts neither Java nor Rota
           --bind DIR                        share DIR with every host, writable, at the same path
           --owner PID                       remove the site when this process ends
           --here                            put the bridge into the current network namespace, which must be empty
       hosts.sh exec SITE HOST COMMAND...    run a command on a host, as root
       hosts.sh run SITE COMMAND...          run a command of this machine on the site's network, at $subnet.1
       hosts.sh reboot|crash|boot SITE HOST  reboot in order; kill every process at once; boot after a crash
       hosts.sh snapshot|revert SITE HOST    crash, copy the disk or return to that copy, and boot
       hosts.sh down SITE                    end the site's processes and delete it
hosts: $*
END
    exit 2
}

fail() {
    echo "hosts: $*" >&2
    exit 1
}

unavailable() {
    echo "hosts: cannot run test hosts: $*" >&2
    exit 77
}

# await DESCRIPTION COMMAND...
await() {
    local deadline=$((SECONDS + 180))
    until "${@:2}"; do
        [ "$SECONDS" -lt "$deadline" ] || fail "timed out waiting until $1"
        sleep 0.1
    done
}

# The cgroup v2 hierarchy, then systemd's v1 hierarchy on machines that have both.
hierarchies() {
    findmnt --first-only -n -o TARGET -t cgroup2 && { findmnt --first-only -n -o TARGET -t cgroup -O name=systemd || true; }
}

check() {
    local mounts probe killable=''
    unshare --mount --net --pid --fork true 2> /dev/null || unavailable "creating namespaces is not permitted"
    mounts=$(hierarchies) || unavailable "cgroup v2 is not mounted"
    probe=${mounts%%$'\n'*}/rota-hosts-probe-$$
    mkdir "$probe" 2> /dev/null || unavailable "creating cgroups is not permitted"
    [ ! -e "$probe/cgroup.kill" ] || killable=yes
    rmdir "$probe"
    [ -n "$killable" ] || unavailable "Linux 5.14 or newer is required"
    command -v apt-get > /dev/null || unavailable "the images are built with apt, which is not installed"
    "$repository/deploy/lib/install.sh" "debootstrap systemd-nspawn ip" debootstrap systemd-container iproute2
}

# open_site SITE [HOST]: sets $site and $cgroups.
open_site() {
    site=$(readlink -m "$1")
    [ -f "$site/rota-hosts-id" ] || fail "$site is not a site"
    [ $# = 1 ] || [ -f "$site/hosts/$2/number" ] || fail "$site has no host '$2'"
    mapfile -t cgroups < <(hierarchies)
    cgroups=("${cgroups[@]/%//rota-hosts-$(< "$site/rota-hosts-id")}")
}

join_cgroup() {
    local cgroup
    for cgroup in "${cgroups[@]}"; do
        mkdir -p "$cgroup/$1"
        echo "$BASHPID" > "$cgroup/$1/cgroup.procs"
    done
}

is_empty() { ! grep -qsx 'populated 1' "${cgroups[0]}/$1/cgroup.events"; }

remove_cgroup() {
    local cgroup
    is_empty "$1" || echo 1 > "${cgroups[0]}/$1/cgroup.kill"
    await "the processes of $site/$1 have ended" is_empty "$1"
    for cgroup in "${cgroups[@]}"; do
        [ ! -d "$cgroup/$1" ] || find "$cgroup/$1" -depth -type d -delete
    done
}

# The process that holds the network namespace of the bridge.
bridge_pid() { grep -sm1 . "${cgroups[0]}/bridge/cgroup.procs" || fail "$site is not running"; }

init_pid() {
    local pid
    while read -r pid; do
        if grep -Eqs '^NSpid:.*[0-9]\s+1$' "/proc/$pid/status"; then
            echo "$pid"
            return
        fi
    done 2> /dev/null < "${cgroups[0]}/hosts/$1/payload/init.scope/cgroup.procs"
    return 1
}

# enter HOST COMMAND...: replaces this shell.
enter() {
    local pid
    pid=$(init_pid "$1") || fail "$1 is not running"
    echo "$BASHPID" > "${cgroups[0]}/hosts/$1/payload/init.scope/cgroup.procs"
    exec nsenter -t "$pid" -m -u -i -n -p -C -r -w /usr/bin/env -i HOME=/root LANG=C.UTF-8 \
        PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "${@:2}"
}

start_bridge() {
    local here=$1 isolate=(unshare --net)
    [ -z "$here" ] || isolate=()
    (
        join_cgroup bridge
        "${isolate[@]}" sh -ec "ip link set lo up
            ip link add hosts address 02:77:00:00:00:01 type bridge
            ip address add $subnet.1/24 dev hosts
            ip link set hosts up
            setsid --fork sleep infinity < /dev/null > /dev/null 2>&1"
    ) || unavailable "a network bridge cannot be created"
}

# Writes the binds that give every host this machine's JDK and Rota's programs, and prints the path of java.
bind_programs() {
    local java directory
    java=$(readlink -f "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")") || fail "java is not on the PATH"
    for directory in "${java%/bin/java}" /etc/java-* /etc/ssl/certs/java; do
        [ ! -d "$directory" ] || echo "--bind-ro=$directory"
    done >> "$site/binds"
    echo "--bind-ro=$repository:/opt/rota" >> "$site/binds"
    echo "$java"
}

create_hosts() {
    local host upper number=10
    printf '127.0.0.1 localhost\n::1 localhost\n%s.1 machine\n' "$subnet" > "$site/names"
    for host in "$@"; do
        mkdir -p "$site/hosts/$host"/{root,upper/etc}
        echo $((++number)) > "$site/hosts/$host/number"
        echo "$subnet.$number $host" >> "$site/names"
    done
    for host in "$@"; do
        upper=$site/hosts/$host/upper
        echo "$host" > "$upper/etc/hostname"
        cp "$site/names" "$upper/etc/hosts"
        : > "$upper/etc/resolv.conf"
        tr -d - < /proc/sys/kernel/random/uuid > "$upper/etc/machine-id"
    done
}

link_programs() {
    local host upper java
    java=$(bind_programs)
    for host in "$@"; do
        upper=$site/hosts/$host/upper
        mkdir -p "$upper"/usr/{local/bin,lib/rota}
        ln -s "$java" /opt/rota/deploy/bin/{rota,rota-agent,rota-coordinator} "$upper/usr/local/bin/"
        ln -s /opt/rota/deploy/bin "$upper/usr/lib/rota/bin"
    done
}

# Runs in a host's own mount and network namespaces until the host is powered off.
supervise() {
    local host=$1 number binds bridge status=133
    cd "$site/hosts/$host"
    number=$(< number)
    bridge=$(bridge_pid)
    mapfile -t binds < "$site/binds"
    ip link set lo up
    # A fixed MAC address keeps the neighbours' ARP entries valid after a crash.
    ip link add eth0 address "$(printf '02:77:00:00:00:%02x' "$number")" type veth peer name "to-$host" netns "$bridge"
    ip address add "$subnet.$number/24" dev eth0
    ip link set eth0 up
    nsenter -t "$bridge" -n ip link set "to-$host" master hosts up
    rm -rf work
    mkdir work
    mount -t overlay -o lowerdir=../../image,upperdir=upper,workdir=work,volatile overlay root
    mount -t tmpfs tmpfs /run
    # A container engine needs a real file system, this host's network settings, and two system calls that weaken the isolation.
    if [ -d root/etc/docker ]; then
        mkdir -p docker
        binds+=("--bind=$PWD/docker:/var/lib/docker" '--system-call-filter=@keyring bpf')
        export SYSTEMD_NSPAWN_API_VFS_WRITABLE=network
    fi
    while [ "$status" = 133 ]; do # nspawn's exit code for a reboot
        status=0
        (
            join_cgroup "hosts/$host"
            SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 exec systemd-nspawn --boot --directory=root --machine="$host" --register=no \
                --keep-unit --link-journal=no --resolv-conf=off --timezone=off --console=pipe --capability=CAP_NET_ADMIN "${binds[@]}"
        ) || status=$?
        remove_cgroup "hosts/$host"
    done
}

power_on() (
    join_cgroup "supervisors/$1"
    setsid --fork unshare --mount --net "$self" supervise "$site" "$1" < /dev/null >> "$site/hosts/$1/console.log" 2>&1
)

# The link goes first: a machine that loses power does not close its connections.
power_off() {
    local bridge
    bridge=$(bridge_pid)
    nsenter -t "$bridge" -n ip link delete "to-$1" 2> /dev/null || is_empty "hosts/$1"
    remove_cgroup "supervisors/$1"
    remove_cgroup "hosts/$1"
}

# has_booted HOST [PREVIOUS_INIT]: services may still be starting.
has_booted() {
    ! is_empty "supervisors/$1" || fail "$1 did not boot: $(tail -n 5 "$site/hosts/$1/console.log")"
    [ "$(init_pid "$1")" != "${2:-}" ] && (enter "$1" systemctl --quiet is-active basic.target) 2> /dev/null
}

# copy_disk HOST FROM TO: a container engine's storage is not part of the disk.
copy_disk() {
    local disks=$site/hosts/$1
    [ -d "$disks/$2" ] || fail "$1 has no snapshot"
    power_off "$1"
    rm -rf --one-file-system "${disks:?}/$3"
    cp -a "$disks/$2" "$disks/$3"
    power_on "$1"
    await "$1 has booted" has_booted "$1"
}

up() {
    local directory=$1 name=$2 shared='' owner='' here='' bare='' root host
    shift 2
    while [[ ${1:-} == --* ]]; do
        case $1 in
            --bind)
                [ -d "${2:-}" ] || usage "--bind needs a directory"
                shared+="--bind=$(readlink -f "$2")"$'\n'
                shift
                ;;
            --owner)
                owner=${2:-}
                [[ $owner =~ ^[0-9]+$ && -d /proc/$owner ]] || usage "--owner needs the id of a running process"
                shift
                ;;
            --here) here=yes ;;
            --bare) bare=yes ;;
            *) usage "unknown option $1" ;;
        esac
        shift
    done
    [ $# -gt 0 ] || usage "name at least one host"
    for host in "$@"; do
        [[ $host =~ ^[a-z][a-z0-9]{0,11}$ ]] || usage "'$host' is not a host name of up to 12 lower-case letters and digits"
    done
    [ -z "$(printf '%s\n' "$@" | sort | uniq -d)" ] || usage "a host is named twice"
    [ ! -e "$directory" ] || fail "$directory already exists"
    check
    [[ -z $here || -z $(ip -o address show scope global) ]] || usage "--here needs an empty network namespace: use unshare --net"
    [ "$(stat -f -c %T "$(dirname "$directory")")" != overlayfs ] || unavailable "$directory is on an overlay file system"
    root=$(image "$name")
    mkdir -m 700 "$directory"
    cat /proc/sys/kernel/random/uuid > "$directory/rota-hosts-id"
    open_site "$directory"
    trap down EXIT
    [ -z "$owner" ] || setsid --fork "$self" watch "$site" "$owner" < /dev/null > /dev/null 2>&1
    ln -s "$root" "$site/image"
    mkdir -m 1777 "$site/shared"
    echo "$shared--bind=$site/shared:/shared" > "$site/binds"
    create_hosts "$@"
    [ -n "$bare" ] || link_programs "$@"
    start_bridge "$here"
    for host in "$@"; do power_on "$host"; done
    for host in "$@"; do await "$host has booted" has_booted "$host"; done
    trap - EXIT
}

down() {
    local mounted
    remove_cgroup ''
    # --one-file-system does not recognise a bind mount of the same file system.
    if mounted=$(findmnt --list -n -o TARGET | grep -F "$site/"); then
        fail "$site is stopped but not deleted; unmount this first: $mounted"
    fi
    rm -rf --one-file-system "$site"
}

# The waiting process belongs to the site, so `down` ends it, and this one with it.
watch_owner() {
    (join_cgroup owner && exec tail --pid="$1" -f /dev/null) && down
}

command=${1:-}
case $command:$# in
    check:1 | image:2 | down:2 | reboot:3 | crash:3 | boot:3 | snapshot:3 | revert:3 | supervise:3 | watch:3) ;;
    up:* | exec:*) [ $# -ge 4 ] || usage "too few arguments for $command" ;;
    run:*) [ $# -ge 3 ] || usage "too few arguments for $command" ;;
    *) usage "unknown command or wrong number of arguments: $*" ;;
esac
shift
[ "$EUID" = 0 ] || unavailable "root is required"
case $command in
    exec | reboot | crash | boot | snapshot | revert | supervise) open_site "$1" "$2" ;;
    run | watch | down) open_site "$1" ;;
esac
case $command in
    check) check ;;
    image)
        check
        image "$1"
        ;;
    up) up "$@" ;;
    exec) enter "${@:2}" ;;
    run)
        bridge=$(bridge_pid)
        join_cgroup commands
        exec nsenter -t "$bridge" -n "${@:2}"
        ;;
    reboot)
        previous=$(init_pid "$2") || fail "$2 is not running"
        kill -s RTMIN+5 "$previous" # starts reboot.target; see systemd(1)
        await "$2 has rebooted" has_booted "$2" "$previous"
        ;;
    crash) power_off "$2" ;;
    boot)
        is_empty "supervisors/$2" || fail "$2 is already running"
        power_off "$2"
        power_on "$2"
        await "$2 has booted" has_booted "$2"
        ;;
    snapshot) copy_disk "$2" upper snapshot ;;
    revert) copy_disk "$2" snapshot upper ;;
    down) down ;;
    supervise) supervise "$2" ;;
    watch) watch_owner "$2" ;;
esac
