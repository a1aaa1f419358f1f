# shellcheck shell=sh
# Reloads modules of the running node: sh modules COMMAND KEPT NAMES ARTIFACT
#   COMMAND   list, fixes, check, install, load, prove; restore, load-back, prove-back in a rollback
#   KEPT      directory for the files that are replaced; an artifact is unpacked beside it
#   NAMES     the modules, separated by spaces; for list, none means all
#   ARTIFACT  archive with the new files; without one, the installed files are loaded
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
command=$1 kept=$2 names=$3 artifact=$4
umask 022
if in_compose && [ "$command" = fixes ]; then exit; fi
! in_compose || fail "modules are not reloaded under Compose; upgrade the image"

# The artifact's beams in one directory, whatever directories it has.
beams=
if [ -n "$artifact" ]; then
  beams=${kept%/*}/offered-$(basename "${artifact%/*}" | cut -c 1-16)
  if [ ! -d "$beams" ]; then
    part=$beams.$$
    mkdir -p "$part/all" "$part/beams"
    tar -xzf "$artifact" -C "$part/all" || fail "$artifact cannot be unpacked"
    find "$part/all" -name '*.beam' -type f -exec mv -f -t "$part/beams" {} +
    chmod -R a+rX "$part/beams"
    mv -T "$part/beams" "$beams" 2>/dev/null || [ -d "$beams" ] || fail "cannot create $beams"
    rm -rf "$part"
  fi
fi

ask() {
  answer=$(evaluate "$ROTA_MODULES_ERL" "Command=$1" "Names=$names" "Offered=$beams" "Kept=$kept" "Restarted=$ROTA_RESTARTED")
}

# A file is whole at any moment: the old one or the new one.
replace() { { install -m 644 -T "$1" "$2.rota" && sync "$2.rota" && mv -f "$2.rota" "$2"; } || fail "$2 cannot be replaced"; }

# For each release, the checksum of every file that a reload has replaced or added, as it was at first.
originals=$ROTA_STATE/originals

# The modules whose files are not the release's. Only a package also knows of those that were replaced without Rota.
patched_files() {
  if [ "$ROTA_LAYOUT" = package ] && sums=$(dpkg-query --control-path "$ROTA_PACKAGE" md5sums 2>/dev/null) && [ -n "$sums" ]; then
    grep '/ejabberd[^/]*/ebin/.*\.beam$' "$sums" | (cd / && md5sum --quiet --check 2>/dev/null) | sed 's/: FAILED.*//'
  elif [ "$ROTA_LAYOUT" = package ]; then
    rpm --verify --nodeps --noscripts "$ROTA_PACKAGE" 2>/dev/null | sed -n 's/^..5.* \(.*\.beam\)$/\1/p'
  fi
  [ ! -f "$originals" ] || while read -r release sum file; do
    if [ "$release" = "$(release_stamp "$file")" ] && [ "$sum" != "$(checksum "$file")" ]; then echo "$file"; fi
  done <"$originals"
}
checksum() { if [ -e "$1" ]; then md5sum <"$1" | cut -d ' ' -f 1; else echo none; fi; }
release_stamp() { checksum "${1%/*}/ejabberd.app"; }

remember_original() {
  stamp=$(release_stamp "$1")
  [ "$stamp" != none ] || return 0
  grep -s "^$stamp " "$originals" | grep -qF " $1" || echo "$stamp $(checksum "$1") $1" >>"$originals"
}

tab=$(printf '\t')
case $command in
  fixes)
    names=$(patched_files | sed 's|.*/||; s/\.beam$//' | sort -u | paste -sd ' ')
    ask fixes
    printf '%s\n' "$answer"
    ;;
  install)
    ask check
    mkdir -p "$kept" || exit 1
    printf '%s\n' "$answer" | while IFS=$tab read -r kind name file loaded; do
      [ "$kind" = file ] || continue
      [ "${file##*/}" = "$name.beam" ] || fail "$file is not the file of the module $name"
      # What was there before the first try is what the node goes back to.
      if [ ! -e "$kept/$name.before" ]; then
        if [ -e "$file" ]; then as_user cat "$file" >"$kept/$name.beam"; sync "$kept/$name.beam"; fi
        printf '%s\n%s\n' "$file" "$loaded" >"$kept/$name.part" && mv "$kept/$name.part" "$kept/$name.before" || exit 1
      fi
      if [ -e "$beams/$name.beam" ]; then remember_original "$file" && replace "$beams/$name.beam" "$file"; fi
      echo "$name is in place"
    done || exit 1
    ;;
  restore)
    for name in $names; do
      [ -e "$kept/$name.before" ] || continue
      file=$(head -n 1 "$kept/$name.before")
      if [ -e "$kept/$name.beam" ]; then replace "$kept/$name.beam" "$file"; else rm -f "$file"; fi
      echo "$name is restored"
    done
    ;;
  *)
    ask "$command"
    printf '%s\n' "$answer"
    ;;
esac
