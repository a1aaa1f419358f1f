# shellcheck shell=sh
# Replaces the program files of an archive installation: sh install ROOT RELEASES OLD NEW EXTRA USER PRIVILEGED-PORT
root=${1:?the parameter root is empty} releases=$2 old=$3 new=$4 stays=" config data logs plugins client $5 " user=$6 port=$7
kept=$root.rota/kept edited=$root.rota/edited/$old

fail() { echo "error: $*"; exit 1; }
# Everything that belongs to the release.
each() {
  for entry in * .[!.]* client/* client/.[!.]*; do
    case "$stays" in *" $entry "*) continue ;; esac
    # An entry that neither release has is a local addition.
    case "$entry" in
      client/* | .rota-artifact) ;;
      *) [ -e "$releases/$old/mattermost/$entry" ] || [ -e "$from/mattermost/$entry" ] || continue ;;
    esac
    if [ "$entry" != client/plugins ] && { [ -e "$entry" ] || [ -L "$entry" ]; }; then "$@" "$entry" || exit 1; fi
  done
}
# Only a complete copy gets its final name. Hard links need no space, but work only within one file system.
keep() {
  [ ! -e "$kept/$old/mattermost/$1" ] || return 0
  mkdir -p "$kept/$old/mattermost/client" && rm -rf "${kept:?}/part" || return 1
  cp -al "./$1" "$kept/part" 2>/dev/null || { rm -rf "${kept:?}/part" && cp -a "./$1" "$kept/part"; } || return 1
  mv "$kept/part" "$kept/$old/mattermost/$1"
}
# Deletes only what a release can supply again. An earlier attempt may have installed the new one.
discard() {
  for tree in "$releases/$old" "$kept/$old" "$from"; do
    if [ "$1" = .rota-artifact ] || diff -rq --no-dereference "./$1" "$tree/mattermost/$1" >/dev/null 2>&1; then rm -rf "./$1"; return; fi
  done
  mkdir -p "$edited/$(dirname "./$1")" && mv -T --backup=numbered "./$1" "$edited/$1"
}

cd "$root" || exit 1
sh "$ROTA_CAPABILITY" save "$port" || exit 1
from=$releases/$new
[ -d "$from/mattermost" ] || from=$kept/$new
[ -d "$from/mattermost" ] || fail "there is no $new in $releases"
# A manually installed release exists nowhere else, and a rollback needs it.
if [ ! -d "$releases/$old" ] && [ ! -e "$kept/$old/complete" ]; then
  each keep
  touch "$kept/$old/complete" || exit 1
fi
# If saving it was interrupted, it is still installed.
if [ "$from" != "$kept/$new" ] || [ -e "$from/complete" ]; then
  # A rehearsal has no old release to compare with.
  if [ -d "$releases/$old/mattermost" ] || [ -d "$kept/$old" ]; then each discard; else each rm -rf; fi
fi
[ ! -d "$edited" ] || echo "fact: notice.edited.$old=program files with local changes were replaced, and are kept in $edited"
own() { [ "$(id -u)" != 0 ] || chown "$@"; }
mkdir -p client && own "$user:" client || exit 1
for file in "$from"/mattermost/* "$from"/mattermost/.[!.]* "$from"/mattermost/client/*; do
  entry=${file#"$from/mattermost/"}
  # Existing entries keep their owner: uploads may be numerous, or on a file server that forbids chown.
  if [ -e "$file" ] && [ ! -e "$entry" ]; then cp -a "$file" "$entry" && own -R "$user:" "$entry" || exit 1; fi
done
sh "$ROTA_CAPABILITY" grant || exit 1
if [ -e "$from/.rota-artifact" ]; then cp "$from/.rota-artifact" . || exit 1; fi
