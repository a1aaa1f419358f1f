# shellcheck shell=sh
# shellcheck disable=SC2015 # A && B || fail is meant to fail for either
# shellcheck disable=SC2016 # PHP code is in single quotes
# shellcheck disable=SC2154 # occ.sh sets php and root
# shellcheck disable=SC3013 # every Linux shell has test -ef
# Apps of a Nextcloud: apps COMMAND KEPT NAMES ARTIFACT [DONE HOP]
# During an upgrade KEPT is the rollout, and a setting of an app "rota" in the database records for whom each third-party app was enabled: yes is everybody.
# The operator names apps, each for one major release, in two more: rota_without may stay disabled, and rota_wait is supplied manually.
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
# The apps that were enabled when the service closed, until it opens again. The list outlasts an aborted rollout.
required() { said=$(answer 'apps( .*)?' occ config:app:get rota_upgrade required --default-value=apps) && echo "${said#apps}"; }
# unnamed LIST MAJOR APP...: those that the operator has not put on that list for that major release.
unnamed() (
  list=$1 major=$2
  shift 2
  for app; do
    named=$(answer '[0-9]+(\.[0-9.]+)?' occ config:app:get "$list" "$app" --default-value=0) || exit 1
    [ "${named%%.*}" = "$major" ] || printf '%s ' "$app"
  done
)
# naming LIST MAJOR APP...: the command that puts an app on the list.
naming() { echo "'occ config:app:set $1 $([ $# = 3 ] && echo "$3" || echo APP) --value=$2'"; }
# An app that is off may be the one that restricts access or checks logins.
# shellcheck disable=SC2086 # lists of names
require_enabled() {
  wanted=$(required) || fail "occ cannot report which apps were enabled"
  [ -n "$wanted" ] || return 0
  now=$(enabled) || fail "occ cannot list the apps"
  off=$(for app in $wanted; do printf '%s\n' "$now" | grep -q "^$app " || echo "$app"; done)
  [ -n "$off" ] || return 0
  version=$(installed_version) && off=$(unnamed rota_without "${version%%.*}" $off) || fail "occ cannot report which apps may stay disabled"
  [ -z "$off" ] || fail "Nextcloud stays in maintenance mode, because these apps were enabled and are not now: ${off% }." \
    "Install a compatible version on every app server and enable it, or go on without the app: $(naming rota_without "${version%%.*}" $off). Then retry"
}
# outdated RELEASE CONFIG-SCRIPT SHIPPED-LIST: the enabled apps that do not support that release, and that it does not ship.
outdated() {
  now=$(enabled --shipped=false) && found=$("$php" "$2" "$root" facts </dev/null) || return
  old=$(printf '%s\n' "$found" | sed -n 's/^app=//p' | while IFS='|' read -r app newest _; do
    if [ -n "$newest" ] && [ "${newest%%.*}" -lt "${1%%.*}" ] && printf '%s\n' "$now" | grep -q "^$app "; then echo "$app"; fi
  done)
  [ -n "$old" ] || return 0
  shipped=$("$php" -r 'echo "\n", implode("\n", json_decode(file_get_contents($argv[1]), true)["shippedApps"]), "\n";' -- "$3" </dev/null) || return
  printf '%s\n' "$old" | grep -vxF -e "$shipped" || true
}
# offered RELEASE: the apps that the app store has for it. No occ command tells that; Nextcloud's update page asks in the same way.
offered() {
  answer 'offered:.*' "$php" -r 'define("OC_CONSOLE", 1);
    require "$argv[1]/lib/base.php";
    ini_set("memory_limit", "-1");
    $store = OC::$server->get(OC\App\AppStore\Fetcher\AppFetcher::class);
    $store->setVersion($argv[2], "future-apps.json", false);
    echo "\noffered: ", implode(" ", array_column($store->get(), "id")), " \n";' -- "$root" "$1" </dev/null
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
    # shellcheck source=../lib/skip.sh
    . "$ROTA_SKIP_LIB"
    printf '%s\n' "$paths" | while read -r path; do
      # Where the owner cannot write, the upgrade changes nothing.
      if [ ! -w "$path" ] || [ "$path" -ef "$root/apps" ] || is_left_out "$path"; then continue; fi
      number=$((number + 1))
      skipped_below "$path" | sed 's,^,./,' |
        tar -C "$path" --xattrs --xattrs-include='*' --exclude='.rota-replaced-*' --anchored --no-wildcards -X - -cf "$kept/apps-$number.tar" . &&
        readlink -e "$path" >"$kept/apps-$number.path" || exit 1
    done || fail "the apps cannot be saved"
    ;;
  ahead)
    # apps ahead RELEASE CONFIG-SCRIPT "" SHIPPED-LIST
    release=$kept major=${kept%%.*}
    old=$(outdated "$release" "$names" "$done") || fail "cannot find out which apps support Nextcloud $major"
    # shellcheck disable=SC2086 # lists of names
    old=$(unnamed rota_without "$major" $old) && old=$(unnamed rota_wait "$major" $old) || fail "occ cannot report which apps may stay disabled"
    [ -n "$old" ] || exit 0
    store=$(offered "$release") ||
      { echo "warning: the app store cannot be asked for newer versions of ${old% }; the rollout holds in maintenance mode if it has none" && exit; }
    lacking=$(for app in $old; do case $store in *" $app "*) ;; *) printf '%s ' "$app" ;; esac done)
    case $store in 'offered:  ') cause='is off or cannot be reached' ;; *) cause='has no version that does' ;; esac
    # shellcheck disable=SC2086 # a list of names
    [ -z "$lacking" ] || fail "these apps do not support Nextcloud $major, and the app store $cause: ${lacking% }." \
      "To upgrade without an app, run $(naming rota_without "$major" $lacking); to install it yourself in maintenance mode, run" \
      "$(naming rota_wait "$major" $lacking). Then retry"
    ;;
  note)
    apps=$(enabled --shipped=false) && wanted=$(required) || fail "occ cannot list the apps"
    # shellcheck disable=SC2086 # a list of names
    wanted=$(printf '%s\n' $wanted "$apps" | awk 'NF && !seen[$1]++ { printf " %s", $1 }')
    [ -z "$wanted" ] || occ config:app:set rota_upgrade required --value="apps$wanted" || fail "cannot record the enabled apps"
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
  back | rehearse)
    known=$(remembered) || fail "occ cannot report which apps were enabled"
    printf '%s\n' "$known" | while read -r app rollout _ who; do
      # What an earlier upgrade has left off, a reload offers.
      [ "$rollout" = "$kept" ] || continue
      if is_off "$app"; then
        # Without the app store it stays what it is, and may be ready all the same.
        occ app:update "$app"
        set_up "$app" "$who" || continue
      fi
      give "$app" "$who" || fail "cannot enable $app for $who"
    done || exit 1
    # The other app servers adopt the apps afterwards. A rehearsal has no app store, and lists the apps in its report.
    [ "$command" = rehearse ] || require_enabled
    ;;
  reopen)
    require_enabled
    [ -z "$wanted" ] || occ config:app:delete rota_upgrade required || fail "cannot clear the record of the enabled apps"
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
