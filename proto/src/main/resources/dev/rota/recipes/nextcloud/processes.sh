# shellcheck shell=sh
# shellcheck disable=SC3013 # every Linux shell has test -ef
# Fails while this installation runs a permanent occ worker, or with "jobs" also cron.php: sh processes ROOT workers|jobs
# Files are compared by inode, so it does not matter by which path, or in which container, a process has reached them.
root=$1 kind=$2 config=${ROTA_CONFIG:-$1/config}/config.php

# is_script PATH NAME: a container may have its own copy of the code, but has the installation's configuration.
is_script() { [ "$1" -ef "$root/$2" ] || { [ "${1##*/}" = "$2" ] && [ "${1%/*}/config/config.php" -ef "$config" ]; }; }

# runs_script PROCESS NAME: $arguments has its command line, one argument on each line.
runs_script() {
  # PHP keeps its script open.
  for file in "$1"/fd/*; do [ ! "$file" -ef "$root/$2" ] || return 0; done
  while IFS= read -r argument; do
    case $argument in --file=*) argument=${argument#*=} ;; -f?*) argument=${argument#-f} ;; esac
    case $argument in /*) file=$1/root$argument ;; *) file=$1/cwd/$argument ;; esac
    ! is_script "$file" "$2" || return 0
    [ "${argument##*/}" = "$2" ] || continue
    # Nextcloud changes into its directory, which invalidates a relative path.
    case $argument in /*) ;; *) ! is_script "$1/cwd/$2" "$2" || return 0 ;; esac
    # The process cannot be inspected. Nextcloud runs only as the owner of its configuration.
    [ -e "$1/root/" ] || [ "$(awk '$1 == "Uid:" { print $3 }' "$1/status" 2>/dev/null)" != "$(stat -L -c %u "$config")" ] || return 0
  done <<END
$arguments
END
  return 1
}

# The titles of PHP-FPM's processes, which may be hundreds, have a colon.
candidates=$(LC_ALL=C grep -alszE '(^|/)((ls)?php[^/:]*|cron\.php|occ|console\.php)$' /proc/[0-9]*/cmdline)
for file in $candidates; do
  process=${file%/*}
  arguments=$(tr '\0' '\n' 2>/dev/null <"$file") || continue
  case $arguments in
    *taskprocessing:worker* | *background-job:worker*) runs_script "$process" occ || runs_script "$process" console.php ;;
    *) [ "$kind" = jobs ] && runs_script "$process" cron.php ;;
  esac || continue
  echo "error: process ${process##*/} runs background jobs of $root"
  exit 1
done
