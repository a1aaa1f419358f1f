# shellcheck shell=sh
# shellcheck disable=SC2015 # A && B || fail is meant to fail for either
# shellcheck disable=SC2016 # PHP code is in single quotes
# shellcheck disable=SC2154 # occ.sh sets php and root
# shellcheck disable=SC3013 # every Linux shell has test -ef
# Apps of a Nextcloud: apps COMMAND KEPT NAMES ARTIFACT [DONE HOP]
# During an upgrade KEPT is the rollout, and a setting of an app "rota" in the database records for whom each third-party app was enabled: yes is everybody.
command=$1 kept=$2 names=$3 artifact=$4 done=$5 hop=$6

# NAME VERSION of each app that is enabled.
enabled() {
  json=$(answer '\{"enabled":.*\}' occ app:list --output=json "$@") &&
    decoded "$json" 'foreach ($data["enabled"] as $app => $version) { say("$app $version"); }'
}
# NAME ROLLOUT VERSION WHO of each app that was enabled when an upgrade began. VERSION is that of Nextcloud when Rota disabled the app, or "-".
remembered() {
  json=$(answer '\{"apps":.*\}' occ config:list rota --output=json) &&
    decoded "$json" 'foreach ($data["apps"]["rota"] as $app => $who) { say("$app $who"); }'
}
# NAME VERSION of each for which the app store has a newer one.
newer() {
  said=$(occ app:update --showonly) || no_answer "$said" || return
  # occ reports no updates when the store is unreachable, and does not try again for five minutes.
  failed=$(answer '[0-9]+' occ config:app:get settings appstore-fetcher-lastFailure --default-value=0) || return
  [ $(($(date +%s) - failed)) -gt 300 ] || no_answer "Nextcloud could not connect to the app store in the last five minutes" || return
  printf '%s\n' "$said" | sed -n 's/^\(\S*\) new version available: \(\S*\).*/\1 \2/p'
}
# of LINES NAME: what follows that name.
of() { printf '%s\n' "$1" | sed -n "s/^$2 //p"; }
# yes, no, or groups as JSON.
who_has() { answer 'yes|no|\[(".*")?\]|\{".*"\}' occ config:app:get "$1" enabled --default-value=no; }
is_off() {
  has=$(who_has "$1") || fail "occ cannot report whether $1 is enabled"
  [ "$has" = no ]
}
give() { has=$(who_has "$1") && { [ "$has" = "$2" ] || occ config:app:set "$1" enabled --value="$2"; }; }
# Has Nextcloud look whether an app is ready, and set it up, before it is given to WHO. Groups it does not find, such as those of LDAP in
# maintenance mode, would mean everybody; admin is always there.
set_up() { if [ "$2" = yes ]; then occ app:enable "$1"; else occ app:enable "$1" --groups=admin; fi; }
switch_on() { { ! is_off "$1" || set_up "$1" "$2"; } && give "$1" "$2" || fail "cannot enable $1 for $2"; }
# The plan has asked about the login apps that declare themselves incompatible, but not about one that fails although it does not.
require_without_login() {
  path=$(answer "/.*/$1" occ app:getpath "$1" 2>/dev/null) && info=$(tr -d '\n' <"$path/appinfo/info.xml") && now=$(installed_version) || return 0
  newest=$(printf '%s\n' "$info" | sed -n 's/.*<nextcloud[^>]*max-version=.\([0-9]*\).*/\1/p')
  case $info in *'<authentication'*) [ "${newest:-${now%%.*}}" -lt "${now%%.*}" ] ||
    fail "$1 cannot be enabled again, so its users could not log in; fix that, or accept it with 'occ config:app:delete rota $1', and retry" ;;
  esac
}
old_code() {
  path=$(cat "$kept/$1.path") || exit 1
  rm -rf "${path:?}.rota" && cp -a "$kept/$1" "$path.rota" && rm -rf "${path:?}" && mv "$path.rota" "$path" || fail "cannot restore $path"
}

[ -z "$artifact" ] || fail "apps come from the app store: leave out --from"
case $command in list | check) [ -z "${ROTA_COMPOSE_SERVICE:-}" ] || fail "apps are not reloaded under Compose: run occ app:update in the container" ;; esac
case $command in
  save)
    # Directories of apps (apps_paths) beside ROOT/apps, each with its path: apps-1.tar, apps-1.path
    rm -f "$kept"/apps-*
    json=$(answer '"false"|\[(\{".*\})?\]|\{".*\}' occ config:system:get apps_paths --default-value=false --output=json) &&
      paths=$([ "$json" = '"false"' ] || decoded "$json" 'foreach ($data as $apps) { say($apps["path"]); }') || fail "occ cannot report the app directories"
    number=0
    printf '%s\n' "$paths" | while read -r path; do
      # Where the owner cannot write, the upgrade changes nothing.
      if [ ! -w "$path" ] || [ "$path" -ef "$root/apps" ]; then continue; fi
      number=$((number + 1))
      tar -C "$path" --xattrs --xattrs-include='*' --exclude='.rota-replaced-*' -cf "$kept/apps-$number.tar" . && readlink -e "$path" >"$kept/apps-$number.path" || exit 1
    done || fail "the apps cannot be saved"
    ;;
  note)
    apps=$(enabled --shipped=false) || fail "occ cannot list the apps"
    for app in $(printf '%s\n' "$apps" | cut -d ' ' -f 1); do
      who=$(who_has "$app") && occ config:app:set rota "$app" --value="$kept - $who" || fail "occ cannot report whether $app is enabled"
    done
    ;;
  aside)
    known=$(remembered) && from=$(installed_version) || fail "occ cannot report which apps were enabled"
    printf '%s\n' "$known" | while read -r app rollout _ who; do
      case " $names " in *" $app "*) continue ;; esac
      [ "$rollout" = "$kept" ] || continue
      # Not by app:disable, which also runs what an app does when it is removed.
      occ config:app:set rota "$app" --value="$kept $from $who" && give "$app" no || exit 1
    done || fail "cannot disable the third-party apps"
    echo "$hop" >"$done" && sync "$done"
    ;;
  resume)
    known=$(remembered) && now=$(installed_version) || fail "occ cannot report which apps were enabled"
    printf '%s\n' "$known" | while read -r app _ version who; do
      [ "$version" != "$now" ] || give "$app" "$who" || exit 1
    done
    ;;
  back)
    known=$(remembered) || fail "occ cannot report which apps were enabled"
    printf '%s\n' "$known" | while read -r app rollout _ who; do
      # What an earlier upgrade has left off, a reload offers.
      [ "$rollout" = "$kept" ] || continue
      if is_off "$app"; then
        # Without the app store it stays what it is, and may be ready all the same.
        occ app:update "$app"
        set_up "$app" "$who" || { require_without_login "$app"; continue; }
      fi
      give "$app" "$who" || fail "cannot enable $app for $who"
    done
    ;;
  suspects)
    # The records last until cleanup, so every app server can name the apps when its login page fails.
    known=$(remembered) && now=$(enabled) || exit 1
    again='' others=''
    for app in $(printf '%s\n' "$now" | cut -d ' ' -f 1); do
      case $(of "$known" "$app" | cut -d ' ' -f 2) in
        '') ;;
        -) others="${others:+$others, }$app" ;;
        *) again="${again:+$again, }$app" ;;
      esac
    done
    echo "${again:+Apps enabled again: $again. }${others:+Third-party apps that stayed enabled: $others. }"
    ;;
  missing)
    known=$(remembered) || fail "occ cannot report which apps were enabled"
    printf '%s\n' "$known" | while read -r app rollout _; do
      if [ -z "$app" ]; then continue; fi
      if ! is_off "$app"; then
        occ config:app:delete rota "$app" || fail "cannot clear the record of $app"
        [ -z "$kept" ] || echo "fact: notice.app.$app="
      elif [ "$rollout" = "$kept" ]; then
        echo "fact: notice.app.$app=the app $app is still disabled; install a compatible version and enable it"
        echo "$app is still disabled after the upgrade. When a compatible version exists, run 'rota reload $names --modules $app'; after fixing another cause, run 'occ app:enable $app'"
      fi
    done
    ;;
  untried)
    known=$(remembered) || fail "occ cannot report which apps were enabled"
    off=''
    for app in $(printf '%s\n' "$known" | awk -v rollout="$kept" '$2 == rollout { print $1 }'); do
      if is_off "$app"; then off="${off:+$off, }$app"; fi
    done
    [ -z "$off" ] || echo "fact: rehearsal.left_out.apps=apps that stayed disabled, because their installed version is not compatible: $off"
    ;;
  list)
    now=$(enabled) && [ -n "$now" ] || fail "occ cannot list the apps"
    next=$(newer) || fail "cannot query the app store"
    printf '%s\n' "$now" | while read -r app version; do
      newest=$(of "$next" "$app")
      echo "app $app loaded=$version installed=${newest:-$version}"
    done
    # Those an upgrade has left off are offered as soon as there is a version for this release.
    known=$(remembered) || fail "occ cannot report which apps were enabled"
    printf '%s\n' "$known" | while read -r app _; do
      if [ -n "$app" ] && ! printf '%s\n' "$now" | grep -q "^$app "; then
        echo "app $app loaded= installed=$(of "$next" "$app")"
      fi
    done
    echo "done"
    ;;
  check)
    for app in $names; do occ app:getpath "$app" || fail "$app is not installed"; done
    ;;
  install)
    mkdir -p "$kept" || exit 1
    for app in $names; do
      # Another try may have done it, and the database knows its new version.
      if [ -e "$kept/$app.done" ]; then echo "fact: module.$app.before=$(cat "$kept/$app.done")"; continue; fi
      if [ -e "$kept/$app.path" ]; then
        # An interrupted attempt may have left no code, or new code without its migrations, which would be taken for current.
        old_code "$app"
      else
        path=$(answer "/.*/$app" occ app:getpath "$app") && [ -d "$path" ] || fail "$app is not installed"
        # Only in the first try: after one that broke off it may be on or off.
        who=$(who_has "$app") && known=$(remembered) && now=$(enabled) || fail "occ cannot report whether $app is enabled"
        # One that an upgrade has left off; another app server may have switched it on just now.
        had=$(of "$known" "$app" | cut -d ' ' -f 3-)
        [ "${had:-$who}" != no ] || fail "$app is disabled: exclude it with --modules, or enable it with occ app:enable"
        if [ -n "$had" ]; then touch "$kept/$app.off" || exit 1; fi
        printf '%s\n' "${had:-$who}" >"$kept/$app.who" && of "$now" "$app" >"$kept/$app.before" || exit 1
        rm -rf "${kept:?}/${app:?}" && cp -a "$path" "$kept/$app" && echo "$path" >"$kept/$app.part" && sync -f "$kept" && mv "$kept/$app.part" "$kept/$app.path" || exit 1
      fi
      who=$(cat "$kept/$app.who") || exit 1
      # 1 for "couldn't be updated".
      occ app:update "$app" || fail "$app could not be updated"
      if [ -e "$kept/$app.off" ]; then switch_on "$app" "$who"; fi
      cp "$kept/$app.before" "$kept/$app.done" || exit 1
      echo "fact: module.$app.before=$(cat "$kept/$app.done")"
    done
    ;;
  prove)
    left=$(newer) || fail "cannot query the app store"
    now=$(enabled) || fail "occ cannot list the apps"
    for app in $names; do
      version=$(of "$now" "$app")
      [ -n "$version" ] || fail "$app is not enabled any more"
      [ -z "$(of "$left" "$app")" ] || fail "$app is still $version"
      echo "fact: module.$app.after=$version"
    done
    # It would send every visitor to the page for upgrades.
    if needs_upgrade; then fail "an app has pending migrations: run occ upgrade"; fi
    ;;
  restore)
    for app in $names; do
      [ -e "$kept/$app.path" ] || continue
      who=$(cat "$kept/$app.who") && rm -f "$kept/$app.done" && old_code "$app" || exit 1
      if [ -e "$kept/$app.off" ]; then
        # A reload after this one offers it again.
        occ config:app:set rota "$app" --value="${kept##*/} - $who" && give "$app" no || exit 1
      elif [ -e "$kept/$app.returns" ] || is_off "$app"; then
        # An interrupted attempt may leave it enabled for the wrong groups.
        touch "$kept/$app.returns" && switch_on "$app" "$who" && rm "$kept/$app.returns" || exit 1
      fi
    done
    ;;
  prove-back)
    now=$(enabled) || fail "occ cannot list the apps"
    for app in $names; do [ -e "$kept/$app.off" ] || [ -n "$(of "$now" "$app")" ] || fail "$app is not enabled"; done
    ;;
esac
