# shellcheck shell=sh
# shellcheck disable=SC2154 # occ.sh sets php and root
# Runs what is waiting for cron.php: jobs note|run FILE
command=$1 file=$2

if [ "$command" = note ]; then
  who=$(answer '[a-z]+' occ config:app:get core backgroundjobs_mode --default-value=unset) || fail "occ does not tell who runs background jobs"
  mkdir -p "$(dirname "$file")" && echo "${who#unset}" >"$file"
  exit
fi
for _ in 1 2 3; do "$php" -f "$root/cron.php"; done
# Running it says that cron does so from now on, and where that is not so, nobody would. The note is from before any node has run it.
[ -e "$file" ] || exit 0
who=$(cat "$file")
if [ -n "$who" ]; then
  occ config:app:set core backgroundjobs_mode --value="$who"
else
  occ config:app:delete core backgroundjobs_mode
fi
