# shellcheck shell=sh disable=SC2154 # the caller sets scratch
# Copies parts of an installation for a rehearsal, in the stage `backup`. Each appears at its own path in the sandbox. Links in a path are
# resolved, so a directory that an installation links to needs a call of its own. Name a directory before those inside it.
#
# The caller defines fail, and sets scratch to ${rehearsal.dir}.
#   mirror PATH [EXCLUDED]...   copies a directory or a file, if it exists. Excluded directories stay empty
#   mirror_empty DIRECTORY      an empty directory with the same owner, mode and ACL
#   mirror_saved SAVED PATH     in the stage `drill`: moves a directory of the backup there, if it has one. PATH must be excluded or new
#   mirror_entry PATH           copies an entry of a directory that is mirrored as empty; if it is a link, also what it leads to

mirror() (
  [ -e "$1" ] || exit 0
  source=$(readlink -e -- "$1") && shift || exit 1
  mirror_locate "$source"
  # It came with its parent, unless it was excluded there.
  if [ -f "$location" ] || [ -n "$(ls -A "$location" 2>/dev/null)" ]; then exit 0; fi
  for excluded; do shift && set -- "$@" "$(readlink -m -- "$excluded")"; done
  mirror_tree "$source" "$location" "$@" "$(readlink -m "$scratch")" || fail "cannot copy $source for the rehearsal as $(id -un)"
)

mirror_empty() (
  [ -d "$1" ] || exit 0
  source=$(readlink -e -- "$1") || exit 1
  mirror_locate "$source"
  mirror_directory "$source" "$location" || fail "cannot create the copy of $source"
)

mirror_saved() (
  mirror_empty "$2" || exit 1
  [ -d "$1" ] && [ -d "$2" ] || exit 0
  mirror_locate "$(readlink -e -- "$2")"
  mv -T -- "$1" "$location" || fail "cannot put the backup of $2 in place"
)

mirror_entry() (
  if [ -L "$1" ]; then
    mirror_locate "$(readlink -e -- "${1%/*}")"
    [ -L "$location/${1##*/}" ] || cp -P -- "$1" "$location/" || exit 1
  fi
  mirror "$@"
)

# Sets $location to the copy of a resolved path. A path outside all earlier ones becomes a new mount.
mirror_locate() {
  touch "$scratch/mirrors" || exit 1
  number=1
  while IFS= read -r mounted; do
    case $1/ in "$mounted"/*) location=$scratch/mirror-$number${1#"$mounted"} && return ;; esac
    number=$((number + 1))
  done <"$scratch/mirrors"
  location=$scratch/mirror-$number
  printf '%s\n' "$1" >>"$scratch/mirrors" && printf 'fact: rehearsal.mount.mirror-%s=%s\n' "$number" "$1" || exit 1
}

# mirror_directory SOURCE TARGET: creates it, and missing parents, like their sources.
mirror_directory() {
  [ ! -d "$2" ] || return 0
  mirror_directory "${1%/*}" "${2%/*}" && mkdir "$2" && chmod --reference="$1" "$2" && mirror_acl "$1" "$2" && chmod u+rwx "$2" &&
    { [ "$(id -u)" != 0 ] || chown --reference="$1" "$2"; }
}

# Not the default ACL, which the copies in the directory would inherit.
mirror_acl() { case $(ls -ld -- "$1/") in ??????????+*) getfacl -anp -- "$1/" | setfacl --set-file=- -- "$2" ;; esac }

# mirror_tree SOURCE TARGET EXCLUDED...
mirror_tree() (
  from=$1 to=$2 whole=yes
  shift 2
  # What a rollback has replaced is locked.
  case ${from##*/} in .rota-replaced-*) exit 0 ;; esac
  for excluded; do
    [ "$excluded" != "$from" ] || { [ ! -d "$from" ] || mirror_directory "$from" "$to"; exit; }
    case $excluded in "$from"/*) whole= ;; esac
  done
  [ -z "$whole" ] || [ -z "$(find "$from" -name '.rota-replaced-*' -prune -print -quit 2>/dev/null)" ] || whole=
  if [ ! -d "$from" ] || [ -L "$from" ] || { [ -n "$whole" ] && [ ! -e "$from/lost+found" ]; }; then
    mirror_directory "${from%/*}" "${to%/*}" && cp -aT -- "$from" "$to"
    exit
  fi
  mirror_directory "$from" "$to" && ls "$from" >/dev/null || exit 1
  for entry in "$from"/* "$from"/.[!.]* "$from"/..?*; do
    if [ -e "$entry" ] || [ -L "$entry" ]; then mirror_tree "$entry" "$to/${entry##*/}" "$@" "$from/lost+found" || exit 1; fi
  done
)
