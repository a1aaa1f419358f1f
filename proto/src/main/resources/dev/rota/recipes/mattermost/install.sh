# shellcheck shell=sh
# Puts a release in the place of another one: sh install ROOT RELEASES OLD NEW EXTRA USER PRIVILEGED-PORT
root=${1:?the parameter root is empty} releases=$2 old=$3 new=$4 stays=" config data logs plugins client $5 " user=$6 port=$7
kept=$root.rota/kept

fail() { echo "error: $*"; exit 1; }
# Everything that belongs to the release.
each() {
  for entry in * .[!.]* client/* client/.[!.]*; do
    case "$stays" in *" $entry "*) continue ;; esac
    # What neither of the two releases has was added by somebody.
    case "$entry" in
      client/* | .rota-artifact) ;;
      *) [ -e "$releases/$old/mattermost/$entry" ] || [ -e "$from/mattermost/$entry" ] || continue ;;
    esac
    if [ "$entry" != client/plugins ] && { [ -e "$entry" ] || [ -L "$entry" ]; }; then "$@" "$entry" || exit 1; fi
  done
}
# What is there whole has its name; a copy that broke off has not. Links need no room, but work only on one file system.
keep() {
  [ ! -e "$kept/$old/mattermost/$1" ] || return 0
  mkdir -p "$kept/$old/mattermost/client" && rm -rf "${kept:?}/part" || return 1
  cp -al "./$1" "$kept/part" 2>/dev/null || { rm -rf "${kept:?}/part" && cp -a "./$1" "$kept/part"; } || return 1
  mv "$kept/part" "$kept/$old/mattermost/$1"
}

cd "$root" || exit 1
# The file that may listen on a low port is about to go, and a try that was killed must not forget it.
low=$root.rota/low-port
if [ "$port" = yes ] || { [ "$(id -u)" = 0 ] && getcap bin/mattermost bin/platform 2>/dev/null | grep -q cap_net_bind_service; }; then
  mkdir -p "$root.rota" && touch "$low" || exit 1
fi
from=$releases/$new
[ -d "$from/mattermost" ] || from=$kept/$new
[ -d "$from/mattermost" ] || fail "there is no $new in $releases"
# What was installed by hand is nowhere else, and a node may have to go back to it.
if [ ! -d "$releases/$old" ] && [ ! -e "$kept/$old/complete" ]; then
  each keep
  touch "$kept/$old/complete" || exit 1
fi
# If it was kept only in part, all of it is still here.
if [ "$from" != "$kept/$new" ] || [ -e "$from/complete" ]; then each rm -rf; fi
own() { [ "$(id -u)" != 0 ] || chown "$@"; }
mkdir -p client && own "$user:" client || exit 1
for file in "$from"/mattermost/* "$from"/mattermost/.[!.]* "$from"/mattermost/client/*; do
  entry=${file#"$from/mattermost/"}
  # Not what stays: uploaded files may be many, and on a server that lets nobody change their owner.
  if [ -e "$file" ] && [ ! -e "$entry" ]; then cp -a "$file" "$entry" && own -R "$user:" "$entry" || exit 1; fi
done
# Before 5.0 it was called platform.
program=bin/mattermost
[ -e $program ] || program=bin/platform
if [ -e "$low" ]; then setcap cap_net_bind_service=+ep $program && rm "$low" || exit 1; fi
# Which artifact it came from, where that is known.
if [ -e "$from/.rota-artifact" ]; then cp "$from/.rota-artifact" . || exit 1; fi
