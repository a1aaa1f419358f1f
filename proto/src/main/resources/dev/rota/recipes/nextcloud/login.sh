# shellcheck shell=sh
# shellcheck disable=SC2154 # occ.sh sets php and root
# Verifies the login page, because status.php answers even when an app breaks every other page: login COMMAND PROBE URL STATE [APPS-SCRIPT [LOG]]
#   note      records whether the web server lets this node request the page
#   verify    fails unless the page works, or was already blocked
#   smoke     fails unless the first request works
#   open      ends maintenance mode, which hides the page, and verifies it
#   rehearse  the same for a rehearsal's copy, where no web server can block the page
command=$1 probe=$2 url=$3 reachable=$4/login-reachable apps=${5:-} log=${6:-}

request() {
  result=$(answer '(works|blocked|unavailable|broken) .*' "$php" -d allow_url_fopen=1 "$probe" "$url" 30) ||
    result="broken PHP cannot request the login page"
  kind=${result%% *} text=${result#* }
}

verify() {
  # PHP's code cache may hold the old config.php for a minute.
  deadline=$(($(cut -d . -f 1 /proc/uptime) + 90))
  while request && [ "$kind" = unavailable ] && [ "$(cut -d . -f 1 /proc/uptime)" -lt "$deadline" ]; do sleep 1; done
  if [ "$kind" = blocked ] && [ ! -e "$reachable" ]; then
    echo "warning: not verified: $text. Check it in a browser"
  else
    [ "$kind" = works ] && echo "$text"
  fi
}

# An app can crash occ too, except in maintenance mode, where apps are not loaded. The variable has that effect for one command.
fail_in_maintenance() {
  if (export NC_maintenance=1 && occ config:system:set maintenance --value=true --type=boolean >/dev/null 2>&1); then
    mode="Maintenance mode is on again"
  else
    mode="Maintenance mode could not be enabled again"
  fi
  suspects=$(sh "$0" "$php" "$root" "$apps" suspects "" "" "" 2>/dev/null) || suspects="occ cannot list the apps. "
  fail "$1. $mode. ${suspects}See nextcloud.log and fix the cause${suspects:+ (to disable an app: occ config:app:set APP enabled --value=no)}, then retry"
}

# The log is deleted with the copy, so its last error is shown.
fail_in_copy() {
  suspects=$(NC_maintenance=1 sh "$0" "$php" "$root" "$apps" suspects "" "" "" 2>/dev/null) || suspects="occ cannot list the apps. "
  logged=$(grep -as '"level":[34]' "$log" | tail -n 1 | grep -aoE '"message":"([^"\\]|\\.)*"' | head -n 1 | cut -c 11-600)
  fail "$1. $suspects${logged:+Last error in the log: $logged}"
}

case $command in
  note)
    request
    case $kind in
      works) touch "$reachable" ;;
      blocked) rm -f "$reachable" ;;
      *) echo "$text" ;;
    esac
    ;;
  verify) verify || fail "$text. See nextcloud.log" ;;
  smoke)
    request
    [ "$kind" = works ] || { echo "failed: $kind: $text" && exit 1; }
    ;;
  open)
    occ maintenance:mode --off || fail_in_maintenance "occ cannot end maintenance mode"
    verify || fail_in_maintenance "$text"
    installed_version >/dev/null || fail_in_maintenance "occ fails when the apps are loaded"
    ;;
  rehearse)
    touch "$reachable" || exit 1
    occ maintenance:mode --off || fail_in_copy "occ cannot end maintenance mode"
    verify || fail_in_copy "$text"
    installed_version >/dev/null || fail_in_copy "occ fails when the apps are loaded"
    ;;
esac
