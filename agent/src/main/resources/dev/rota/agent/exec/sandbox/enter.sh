# shellcheck shell=sh
# Prepares new mount and network namespaces, then runs bubblewrap.
# sh THIS DIRECTORY PROGRAM [ARGUMENT ...]
# DIRECTORY has three lists: the host's mount points, the mount points to add, and the addresses of the loopback interface.
set -eu
directory=$1
shift
root=$directory/mirror/root points=$directory/mirror/points
agent_path=$PATH
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:$PATH
agent_umask=$(umask)
umask 022

has_mounts_below() {
  while IFS= read -r point; do
    case $point in "$1"/?*) return 0 ;; esac
  done < "$directory/mounts"
  return 1
}

# Shows a directory of the host below $root; the host's root is the empty name. An overlay has inodes of its own, so that the
# host's sockets, FIFOs and locks do not work through it. The second layer adds mount points.
mirror() (
  mkdir -p "$points$1"
  cd "$1/" 2> /dev/null || exit 0
  if problem=$(mount -n -t overlay -o ro,lowerdir=.:/proc/self/fd/9 rota "$root$1" 2>&1 9< "$points$1"); then
    exit 0
  fi
  if ! has_mounts_below "$1"; then
    [ ! -r . ] || echo "${1:-/} is not visible in the sandbox: ${problem##*"$root$1": }" | head -n 1 >&2
    exit 0
  fi
  # In a user namespace, a directory with mounts below it cannot be a layer. Rebuild it from its entries.
  mount -n -t tmpfs -o "mode=$(stat -c %a .)" rota "$root$1"
  chown --reference=. "$root$1" 2> /dev/null || :
  for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    if [ -L "$entry" ]; then
      cp -P "$entry" "$root$entry"
    elif [ -d "$entry" ]; then
      mkdir "$root$entry"
      case $entry in /proc | /sys | /dev | /run) ;; *) mirror "$entry" ;; esac
    elif [ -f "$entry" ] && [ -r "$entry" ]; then
      : > "$root$entry"
      mount -n --bind "$entry" "$root$entry"
    fi
  done
  for entry in "$points$1"/* "$points$1"/.[!.]*; do
    [ ! -e "$entry" ] || [ -e "$root${entry#"$points"}" ] || cp -R "$entry" "$root$1/"
  done
)

mount -n -t tmpfs -o mode=755 rota "$directory/mirror"
mkdir "$root" "$points"
while IFS= read -r point; do
  mkdir -p "$points${point%/*}"
  case $point in */) ;; *) : > "$points$point" ;; esac
done < "$directory/points"
mirror ''
while IFS= read -r point; do
  if [ ! -e "$root$point" ] || mountpoint -q "$root$point"; then
    continue
  elif [ -d "$point" ]; then
    mirror "$point"
  elif [ -f "$point" ]; then
    mount -n --bind "$point" "$root$point"
  fi
done < "$directory/mounts"

ip link set lo up
while IFS= read -r address; do
  ip address replace "$address" dev lo || echo "the address $address is not available in the sandbox" >&2
done < "$directory/addresses"
# This setting belongs to the new network namespace. A container's /proc/sys is read-only, so it gets a /proc of its own.
unshare --pid --fork --mount-proc sh -c 'echo 0 > /proc/sys/net/ipv4/ip_unprivileged_port_start' ||
  echo "ports below 1024 need privileges in the sandbox" >&2

umask "$agent_umask"
program=$(command -v "$1") || { echo "$1 is not installed" >&2; exit 127; }
shift
PATH=$agent_path
exec "$program" "$@"
