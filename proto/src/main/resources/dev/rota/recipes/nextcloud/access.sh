# shellcheck shell=sh
# Names all that the owner of the installation must write and cannot: sh access ROOT RELOADS
root=$1 reloads=$2
me=$(id -un)

denied=''
for directory in "$root" "$root/apps" "$root/core"; do
  [ -w "$directory" ] || denied="${denied:+$denied, }$directory"
done
problem=${denied:+$me, who replaces the release, cannot write to $denied}
if ! mkdir -p "$reloads" 2>/dev/null || [ ! -w "$reloads" ]; then
  problem="${problem:+$problem; }$me cannot write to $reloads: create it with install -d -o $me $reloads"
fi
[ -z "$problem" ] || { echo "error: $problem" && exit 1; }
