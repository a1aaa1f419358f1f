# shellcheck shell=sh
# Replaces the program files of an archive installation: sh install ROOT RELEASES OLD NEW EXTRA USER PRIVILEGED-PORT [prepare]
# With "prepare", it only copies the new release beside the installation and compares the old one, so that the outage just renames.
root=${1:?the parameter root is empty} releases=$2 old=$3 new=$4 stays=" config data logs plugins client $5 " user=$6 port=$7
kept=$root.rota/kept edited=$root.rota/edited/$old prepared=$root.rota/prepared
# shellcheck source=/dev/null # its subshells use the same names for variables
. "$ROTA_REPLACE_LIB"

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
# Whether a release can supply it again. An earlier attempt may have installed the new one.
is_shipped() {
  [ "$1" != .rota-artifact ] || return 0
  for tree in "$releases/$old" "$kept/$old" "$from"; do
    ! diff -rq --no-dereference "./$1" "$tree/mattermost/$1" >/dev/null 2>&1 || return 0
  done
  return 1
}
note_if_shipped() { ! is_shipped "$1" || printf '%s\n' "$1" >>"$prepared/shipped"; }
is_still_shipped() { has_path "$shipped" "$1" && changed=$(find "./$1" -cnewer "$prepared/compared" -print -quit) && [ -z "$changed" ]; }
# What is moved aside is deleted after the outage.
remove() {
  if ! is_still_shipped "$1" && ! is_shipped "$1"; then
    mkdir -p "$edited/$(dirname "./$1")" && mv -T --backup=numbered "./$1" "$edited/$1"
  elif [ -n "$aside" ]; then
    mv -T "./$1" "$aside/$1"
  else
    rm -rf "./$1"
  fi
}
own() { [ "$(id -u)" != 0 ] || chown "$@"; }
has_room() { [ "$(df -Pk . | awk 'NR == 2 { print $4 }')" -ge $(($(du -sk "$from/mattermost/" | cut -f 1) + 1048576)) ]; }
# The stamp is older than the comparison by more than the clock's tick.
prepare() (
  mkdir -p "$root.rota" && mkdir -m 700 "$prepared" && [ "$(rename_domain "$prepared")" = "$(rename_domain .)" ] && has_room || exit 1
  cp -a --reflink=auto "$from/mattermost/." "$prepared/new" && own -R "$user:" "$prepared/new" || exit 1
  touch -d '2 seconds ago' "$prepared/compared" && : >"$prepared/shipped" && each note_if_shipped &&
    sync -f "$prepared" && printf '%s\n' "$old $from" >"$prepared/releases"
)

cd "$root" || exit 1
from=$releases/$new
[ -d "$from/mattermost" ] || from=$kept/$new
[ -d "$from/mattermost" ] || fail "there is no $new in $releases"
if [ "${8:-}" = prepare ]; then
  rm -f "$prepared/releases" && rm -rf "$prepared" || exit 1
  prepare || { rm -rf "$prepared" && echo "warning: the release will be copied after the stop, because $root.rota is on another mount or has no room"; }
  exit
fi
sh "$ROTA_CAPABILITY" save "$port" || exit 1
aside='' shipped=''
if [ "$(cat "$prepared/releases" 2>/dev/null)" = "$old $from" ]; then
  shipped=$(cat "$prepared/shipped") && aside=$(mktemp -d "$prepared/old.XXXXXX") && mkdir "$aside/client" || exit 1
fi
# A manually installed release exists nowhere else, and a rollback needs it.
if [ ! -d "$releases/$old" ] && [ ! -e "$kept/$old/complete" ]; then
  each keep
  touch "$kept/$old/complete" || exit 1
fi
# If saving it was interrupted, it is still installed.
if [ "$from" != "$kept/$new" ] || [ -e "$from/complete" ]; then
  # A rehearsal has no old release to compare with.
  if [ -d "$releases/$old/mattermost" ] || [ -d "$kept/$old" ]; then each remove; else each rm -rf; fi
fi
[ ! -d "$edited" ] || echo "fact: notice.edited.$old=program files with local changes were replaced, and are kept in $edited"
mkdir -p client && own "$user:" client || exit 1
for file in "$from"/mattermost/* "$from"/mattermost/.[!.]* "$from"/mattermost/client/*; do
  entry=${file#"$from/mattermost/"}
  # Existing entries keep their owner: uploads may be numerous, or on a file server that forbids chown.
  if [ ! -e "$file" ] || [ -e "$entry" ]; then continue; fi
  if [ -n "$aside" ] && [ -e "$prepared/new/$entry" ]; then
    mv -T "$prepared/new/$entry" "$entry"
  else
    cp -a "$file" "$entry" && own -R "$user:" "$entry"
  fi || exit 1
done
sh "$ROTA_CAPABILITY" grant || exit 1
if [ -e "$from/.rota-artifact" ]; then cp "$from/.rota-artifact" . || exit 1; fi
