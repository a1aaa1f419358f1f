# shellcheck shell=sh
# shellcheck disable=SC2154 # occ.sh sets php and root
# Runs what is waiting for cron.php: jobs note|run FILE
command=$1 file=$2

if [ "$command" = note ]; then
  who=$(answer '[a-z]+' occ config:app:get core backgroundjobs_mode --default-value=unset) || fail "occ cannot report the background job mode"
  mkdir -p "$(dirname "$file")" && echo "${who#unset}" >"$file"
  exit
fi
for _ in 1 2 3; do "$php" -f "$root/cron.php" || echo "warning: cron.php failed, so background jobs may be pending. See nextcloud.log"; done
# cron.php sets the mode to cron, even on a host without a cron job. The record is from before any node ran it.
[ -e "$file" ] || exit 0
who=$(cat "$file") || exit 1
if [ -n "$who" ]; then
  occ config:app:set core backgroundjobs_mode --value="$who"
else
  occ config:app:delete core backgroundjobs_mode
fi
