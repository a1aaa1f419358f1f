# shellcheck shell=sh
# Waits until standard input closes, then ends the processes of a rehearsal and deletes its directory.
# sh -c THIS rota-job DIRECTORY MARK
directory=$1 mark=$2
trap '' HUP INT TERM PIPE
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

# The running processes that have the mark as their limit on file locks, and their descendants.
members() {
  marked=$(grep -ls "^Max file locks  *$mark " /proc/[0-9]*/limits | cut -d / -f 3 | tr '\n' ' ')
  cat /proc/[0-9]*/stat 2> /dev/null | awk -v marked="$marked" '
    { pid = $1; sub(/.*\) /, ""); if ($1 != "Z") parent[pid] = $2 }
    END {
      for (i = split(marked, list); i > 0; i--) member[list[i]] = 1
      do {
        grown = 0
        for (pid in parent) if (!(pid in member) && (parent[pid] in member)) member[pid] = grown = 1
      } while (grown)
      for (pid in parent) if (pid in member) print pid
    }'
}

cat > /dev/null
round=0
while pids=$(members) && [ -n "$pids" ] && [ "$round" -lt 600 ]; do
  # TERM lets scripts remove their temporary files.
  # shellcheck disable=SC2086
  case $round in
    0) kill -TERM $pids ;;
    [1-5]) ;;
    *) kill -KILL $pids ;;
  esac 2> /dev/null
  round=$((round + 1))
  sleep 0.05
done
find "$directory" -xdev -type d ! -perm -700 -exec chmod u+rwx {} \; 2> /dev/null
nice ionice -t -c 2 -n 7 rm -rf --one-file-system "$directory" && [ -z "$pids" ]
