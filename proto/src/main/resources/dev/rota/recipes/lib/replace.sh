# shellcheck shell=sh
# Replaces files with those of an unpacked backup. What was there is renamed, so open files survive, to STORE/N/ITS-PATH. A store is
# ROTA_REPLACED_DIR, or a directory of that name on another file system. N counts from 1, and rises where a name is taken. Without
# that variable nothing is kept. The unpacked backup is only read, so an interrupted call can be repeated.
# The caller may set these to real paths, one on each line:
#   replace_skipped   paths that are not touched
#   replace_unsaved   "# INODE BIRTH PATH" for each skipped path, as it was at the time of the backup
#   replace_pinned    paths that keep their inode, because a container has mounted them
#   replace_exposed   directories that a product or a web server sees
#   replace_private   one directory that no web server publishes. Stores are then made in it or in the restored directory, and never
#                     beside that, where a web server that runs during the restore might publish them
# A partial directory of an unpacked backup has only what differs from its target, and a list of the names to set aside there.
# The agent locks the stores when the step has ended.

newline='
'

present() { [ -e "$1" ] || [ -L "$1" ]; }
real_directory() { [ -d "$1" ] && [ ! -L "$1" ]; }
is_partial() { [ -f "$1/.rota-replaced-list" ]; }

# has_path LIST PATH, has_path_below LIST PATH
has_path() { case $newline$1$newline in *"$newline$2$newline"*) ;; *) return 1 ;; esac }
has_path_below() { case $newline$1 in *"$newline$2/"*) ;; *) return 1 ;; esac }

has_acl() { case $(ls -ld -- "$1") in ??????????+*) ;; *) return 1 ;; esac }
require_setfacl() { command -v setfacl >/dev/null || { echo "error: restoring the ACLs in $1 needs the program setfacl: install the package acl" && false; }; }

# What is created in a directory inherits its default ACL, and not every cp removes that from a copy.
drop_acl() { ! has_acl "$1" || { require_setfacl "$1" && setfacl -b -k -- "$1"; }; }

copy_acl() { ! has_acl "$1" || { require_setfacl "$1" && getfacl -np -- "$1" | setfacl --set-file=- -- "$2"; }; }

# copy_attributes FROM TO: the mode, ACLs and extended attributes of a file or an empty directory.
copy_attributes() { drop_acl "$2" && cp -RT --attributes-only --preserve=all --no-preserve=links,ownership,timestamps -- "$1" "$2"; }

# match_acls FROM TO: after the entries of one directory were copied into the other, gives each the ACLs of its original and no others.
match_acls() {
  # shellcheck disable=SC2010 # only ls shows ACLs on every host
  ls -lAqnR -- "$1/" "$2/" 2>/dev/null | grep -q '^[-d][-rwxsStT]\{9\}+' || return 0
  require_setfacl "$2" && (cd "$1" && find . -mindepth 1 ! -type l -exec getfacl -n -p -- {} +) | (cd "$2" && setfacl --restore=-)
}

# Adds a line to the rollback's result.
restore_note() {
  printf 'warning: %s\n' "$1"
  [ -z "${ROTA_REPLACED_DIR:-}" ] || grep -sqxF -- "$1" "$ROTA_REPLACED_DIR/notes.txt" || printf '%s\n' "$1" >>"$ROTA_REPLACED_DIR/notes.txt"
}

# mount_points OPTIONS: those whose options begin like that.
mount_points() { printf '%b\n' "$(awk -v options="^$1" '$6 ~ options { print $5 }' /proc/self/mountinfo | sed 's/\\/\\0/g')"; }

# Between directories for which this differs, mv would copy and delete. Bind mounts share a device, and subvolumes share a mount.
rename_domain() { stat -L -c %d "$1/" && sed -n 's/^mnt_id://p' /proc/self/fdinfo/0 <"$1/"; }

path_key() { printf %s "$1" | sha256sum | cut -c 1-12; }

# store_for DIRECTORY: creates and prints the store for its entries.
store_for() (
  domain=$(rename_domain "$1") || exit 1
  own=${ROTA_REPLACED_DIR:-}
  if [ -n "$own" ] && [ "$(rename_domain "$own")" = "$domain" ]; then exec readlink -f "$own"; fi
  name=${own##*/} outside=${1%/*} above=$1
  while [ -n "$above" ]; do
    if has_path "${replace_exposed:-}" "$above"; then outside=${above%/*}; fi
    above=${above%/*}
  done
  for parent in "${replace_private:-$outside}" "$1"; do
    store=$parent/${name:-.rota-replaced-$(path_key "$1")}
    if [ ! -w "$parent/" ] || [ -L "$store" ] || [ "$(rename_domain "$parent" 2>/dev/null)" != "$domain" ]; then continue; fi
    link=$own/$(path_key "$store")
    [ -z "$own" ] || [ -L "$link" ] || { ln -s "$store" "$link" && sync "$own"; } || exit 1
    if [ -d "$store" ] || mkdir -m 700 "$store"; then printf '%s\n' "$store" && exit; fi
  done
  echo "error: $(id -un) cannot create a directory in or beside $1, for the files that the restore replaces" >&2
  exit 1
)

# Deletes one of Rota's own trees, which may have read-only directories.
discard() { rm -rf "$1" 2>/dev/null || { find "$1" -type d ! -perm -700 -exec chmod u+rwx {} \; && rm -rf "$1"; }; }

# unpack_beside DIRECTORY LINK: the action restore unpacks an entry where a link of its name leads.
unpack_beside() (
  store=$(store_for "$1") && place=$store/.unpacked-$(path_key "$1") && discard "$place" && mkdir -m 700 "$place" && ln -s "$place" "$2"
)

is_unpacked() { [ -L "$1" ] && case $(readlink "$1") in /*.rota-replaced-*/.unpacked-*) ;; *) false ;; esac }

# discard_unpacked DIRECTORY: deletes what its links from unpack_beside lead to.
discard_unpacked() (
  for link in "$1"/* "$1"/.[!.]*; do
    is_unpacked "$link" || continue
    # A partly deleted tree must not be found again.
    place=$(readlink "$link") && rm "$link" && sync "$1" && discard "$place" || exit 1
    [ -n "${ROTA_REPLACED_DIR:-}" ] || rmdir "${place%/*}" 2>/dev/null || true
  done
)

# move_into DIRECTORY PATH...: never overwrites. The caller looks at what is left, as the exit code of mv -n varies.
move_into() (
  into=$1
  shift
  printf '%s\0' "$@" | xargs -0 mv -n -t "$into/" 2>/dev/null || true
  for path; do
    if ! present "$path" || present "$into/${path##*/}"; then continue; fi
    if real_directory "$path" && [ ! -w "$path" ]; then
      chmod u+w "$path" && mv -n -t "$into/" "$path" && chmod u-w "$into/${path##*/}" || exit 1
    else
      mv -n -t "$into/" "$path" || ! present "$path" || present "$into/${path##*/}" || exit 1
    fi
  done
)

# free_place PATH...: creates and prints a directory below $kept in which none of these siblings' names is taken.
free_place() (
  number=0
  while :; do
    number=$((number + 1))
    place=$kept/$number${1%/*}
    above=$place
    while [ "$above" != "$kept" ]; do
      if present "$above" && ! real_directory "$above"; then continue 2; fi
      above=${above%/*}
    done
    for path; do ! present "$place/${path##*/}" || continue 2; done
    mkdir -p "$place" && printf '%s/\n' "$place"
    exit
  done
)

move_aside() ( [ $# = 0 ] || { place=$(free_place "$@") && move_into "$place" "$@"; } )

# set_aside PATH: takes it away without a replacement.
set_aside() (
  present "$1" || exit 0
  [ -n "${ROTA_REPLACED_DIR:-}" ] || exec rm -rf --one-file-system "$1"
  home=$(readlink -e "$(dirname "$1")") && kept=$(store_for "${home%/}") && move_aside "${home%/}/$(basename "$1")"
)

is_skipped() {
  case ${1##*/} in .rota-replaced-* | lost+found) return ;; esac
  has_path "$skipped" "$1"
}
stays_in_place() { is_skipped "$1" || has_path "$pinned" "$1" || has_path_below "$skipped$newline$pinned" "$1"; }

# with_movable DIRECTORY TARGET COMMAND...: appends the entries of the directory whose names in the target can be renamed.
with_movable() (
  from=$1 to=$2
  shift 2
  # Appending to the arguments one by one would take quadratic time.
  words=$(for path in "$from"/* "$from"/.[!.]* "$from"/..?*; do
    if present "$path" && ! stays_in_place "$to/${path##*/}"; then printf '%s\0' "$path"; fi
  done | LC_ALL=C sed -z "s/'/'\\\\''/g; s/^/'/; s/\$/'/" | tr '\0' ' ')
  [ -z "$words" ] || eval "\"\$@\" $words"
)

# move_in DIRECTORY PATH...: another program may have created a name again since it was moved aside.
move_in() (
  move_into "$@" || exit 1
  into=$1
  shift
  for path; do
    present "$path" || continue
    taken=$into/${path##*/}
    if real_directory "$path" && real_directory "$taken"; then
      swap_content "$path" "$taken" || exit 1
    else
      move_aside "$taken" && move_into "$into" "$path" || exit 1
      ! present "$path" || restore_note "$taken was not restored, because another program keeps creating it" || exit 1
    fi
  done
)

may_change() { [ "$(id -u)" = 0 ] || [ "$(stat -c %u "$1")" = "$(id -u)" ]; }

# overwrite_file SAVED FILE: for a file that is mounted, and so is copied aside.
overwrite_file() (
  cmp -s "$1" "$2" || { place=$(free_place "$2") && cp -a "$2" "$place" && sync -f "$place" && cp -p "$1" "$2"; } || exit 1
  if [ -w "$2" ] && may_change "$2"; then copy_attributes "$1" "$2" && sync "$2"; fi
)

# restore_in_place NEW PATH: for a path that cannot be renamed.
restore_in_place() {
  if real_directory "$2" && ! has_path "$mounted" "$2"; then
    swap_content "$1" "$2"
  elif real_directory "$2" && real_directory "$1"; then
    replace_path "$1" "$2"
  elif [ -f "$2" ] && [ -f "$1" ] && [ ! -L "$2" ] && [ ! -L "$1" ]; then
    overwrite_file "$1" "$2"
  else
    restore_note "$2 stays as it is, because it is mounted and not in the backup"
  fi
}

# merge_content NEW DIRECTORY STORE: uses up NEW, which is partial. The agent's program renames what it can, and prints the other paths.
merge_content() (
  left=$(printf '%s\0' "$1" "$2" "$3" "$skipped" "$pinned" | {
    IFS=$newline && set -f
    # shellcheck disable=SC2086 # split at line ends
    exec ${ROTA_MERGE_PROGRAM:?is not set}
  }) || exit 1
  while IFS= read -r path <&3; do
    new=$1${path#"$2"}
    if [ -z "$path" ]; then
      continue
    elif real_directory "$new" && is_partial "$new"; then
      replace_path "$new" "$path"
    elif stays_in_place "$path"; then
      restore_in_place "$new" "$path"
    else
      { ! present "$path" || move_aside "$path"; } && { ! present "$new" || move_in "${path%/*}" "$new"; }
    fi || exit 1
  done 3<<END
$left
END
)

# snapshot_directories DIRECTORY: those of Snapper, NetApp and ZFS, which backups leave out. The product's own may have such a name too.
snapshot_directories() (
  for path in "$1/.snapshots" "$1/.snapshot" "$1/.zfs"; do
    real_directory "$path" || continue
    if [ "$(stat -c %d "$path")" != "$(stat -c %d "$1/")" ] || { [ "$(stat -c %u "$path")" = 0 ] && [ "$(stat -c %u "$1/")" != 0 ]; }; then
      printf '%s\n' "$path"
    fi
  done
)

# swap_content NEW DIRECTORY: uses up NEW, which need not exist.
swap_content() (
  attributes=''
  if real_directory "$1"; then
    attributes=$(stat -c '%u:%g 0%04a @%Y' "$1") && { [ -w "$1" ] || chmod u+w "$1"; } || exit 1
  elif present "$1"; then
    restore_note "$2 was not restored, because it is no directory in the backup"
    exit
  fi
  { [ -w "$2" ] || chmod u+w "$2"; } && with_movable "$2" "$2" move_aside && with_movable "$1" "$2" move_in "$2" || exit 1
  for path in "$2"/* "$2"/.[!.]* "$2"/..?*; do
    if is_skipped "$path" || ! stays_in_place "$path"; then continue; fi
    restore_in_place "$1/${path##*/}" "$path" || exit 1
  done
  [ -n "$attributes" ] && may_change "$2" || exit 0
  emptied=$1
  # shellcheck disable=SC2086 # three words
  set -- "$2" $attributes
  [ "$(id -u)" != 0 ] || [ "$(stat -c %u:%g "$1")" = "$2" ] || chown -h "$2" "$1" || exit 1
  for path in "$emptied"/* "$emptied"/.[!.]* "$emptied"/..?*; do ! present "$path" || discard "$path" || exit 1; done
  copy_attributes "$emptied" "$1" || exit 1
  [ "$(stat -c 0%04a "$1")" = "$3" ] || chmod "$3" "$1" || exit 1
  touch -c -m -d "$4" "$1" 2>/dev/null || true
)

# find_unskipped DIRECTORY EXPRESSION...: entries may come and go meanwhile.
find_unskipped() (
  tree=$1
  shift
  while IFS= read -r path; do
    case $path in "${tree%/}"/*) set -- -path "$(printf %s "$path" | sed 's/[][*?\\]/\\&/g')" -prune -o "$@" ;; esac
  done <<END
$skipped
END
  find "$tree" -mindepth 1 "$@" 2>/dev/null || true
)

# keep_hard_links NEW DIRECTORY: an unchanged file stays the same file, because its other names may be outside the restore.
# It does not stay for two files that the backup has separately.
keep_hard_links() {
  # shellcheck disable=SC2016 # for the inner shell
  find_unskipped "$2" -type f -links +1 -exec sh -c 'top=$1; shift; for file; do
    new=$0${file#"$top"}
    [ -f "$new" ] && [ ! "$new" -ef "$file" ] && [ "$(stat -c "%f %u %g %s %Y" "$new")" = "$(stat -c "%f %u %g %s %Y" "$file")" ] &&
      [ "$(readlink -f "$new")" = "$new" ] && cmp -s "$new" "$file" || continue
    ! ls -ldq "$new" "$file" | grep -q "^..........+" || { acl=$(getfacl -cnp "$new") && [ "$acl" = "$(getfacl -cnp "$file")" ]; } || continue
    claim=$0.claims/$(stat -c %d:%i "$file") inode=$(stat -c %i "$new")
    [ -e "$claim" ] || { mkdir -p "$0.claims" && echo "$inode" >"$claim"; } || continue
    [ "$(cat "$claim")" = "$inode" ] || continue
    cp --attributes-only --preserve=xattr "$new" "$file"
    touch -r "${new%/*}" "$0.claims/time" && ln -f "$file" "$new" && touch -m -r "$0.claims/time" "${new%/*}"
  done' "$1" "$2" {} +
}

# return_renamed DIRECTORY STORE: a skipped path that was renamed since the backup has just been moved aside, and no backup has it.
return_renamed() (
  printf '%s\n' "${replace_unsaved:-}" | while read -r mark inode birth path; do
    case $mark$path in "#$1"/*) ;; *) continue ;; esac
    [ "$(stat -c '%i %W' -- "$path" 2>/dev/null)" != "$inode $birth" ] || continue
    # shellcheck disable=SC2016 # for the inner shell
    moved=$(find "$2"/[0-9]* -xdev -inum "$inode" -exec sh -c '[ "$(stat -c %W "$1")" = "$0" ]' "$birth" {} \; -print -quit 2>/dev/null)
    [ -n "$moved" ] || continue
    if [ "$(readlink -m "${path%/*}")" != "${path%/*}" ] || ! mkdir -p "${path%/*}" || ! mv -T --backup=numbered -- "$moved" "$path"; then
      echo "error: the skipped path $path was renamed since the backup, and is now in $moved: move it to a safe place" && exit 1
    fi
    restore_note "the skipped path $path was renamed since the backup, and has its earlier name again" || exit 1
  done
)

# copy_saved OPTION SAVED COPY: without the lost+found of a file system, which only root can read.
copy_saved() {
  if [ -d "$2/lost+found" ] && [ ! -r "$2/lost+found" ]; then
    mkdir "$3" && find "$2/" -mindepth 1 -maxdepth 1 ! -name lost+found -exec cp -a "$1" -t "$3/" {} + &&
      chmod --reference="$2" "$3" && copy_acl "$2" "$3" && touch -r "$2" "$3"
  else
    cp -a "$@"
  fi
}

# replace_path SAVED TARGET: follows both if they are links. Of a directory only the content is replaced, as it may be mounted.
replace_path() (
  saved=$(readlink -e "$1") || { echo "error: $(id -un) cannot read the unpacked backup $1" && exit 1; }
  target=$2
  if [ -e "$2" ]; then target=$(readlink -e "$2"); else target=$(readlink -e "$(dirname "$2")") && target=${target%/}/${2##*/}; fi || exit 1
  [ "$target" != / ] || { echo "error: the root directory cannot be restored" && exit 1; }
  if [ -d "$saved" ] && [ -d "$target" ]; then home=$target; else home=${target%/*}; fi
  store=$(store_for "$home") || exit 1
  work=$store/.new-$(path_key "$target") kept=$store
  [ -n "${ROTA_REPLACED_DIR:-}" ] || kept=$work/old
  trap 'discard "$work"; [ -n "${ROTA_REPLACED_DIR:-}" ] || rmdir "$store" 2>/dev/null || true' EXIT
  new=$work/new/${target##*/}
  { ! present "$target" || ! has_acl "$target" || require_setfacl "$target"; } || exit 1
  discard "$work" && mkdir -p "$work/new" && drop_acl "$work/new" || exit 1
  copy_saved -l "$saved" "$new" 2>/dev/null || { discard "$new" && copy_saved --reflink=auto "$saved" "$new"; } || exit 1

  mounted=$(mount_points r | existing_within "$target")
  pinned=$mounted$newline$(printf '%s\n' "${replace_pinned:-}" | existing_within "$target")
  skipped=$({ mount_points ro && printf '%s\n' "${replace_skipped:-}" && snapshot_directories "$target"; } | existing_within "$target")
  if is_partial "$saved"; then
    merge_content "$new" "$target" "$kept"
  elif [ "$home" = "$target" ]; then
    skipped=$skipped$newline$(find_unskipped "$target" -name '.rota-replaced-*' -prune -print)
    keep_hard_links "$new" "$target"
    swap_content "$new" "$target"
  elif [ -f "$new" ] && [ -f "$target" ] && has_path "$pinned" "$target"; then
    overwrite_file "$new" "$target"
  else
    move_in "$home" "$new"
  fi && return_renamed "$target" "$kept" && sync -f "$home/"
)

# existing_within DIRECTORY: filters a list of paths.
existing_within() {
  while IFS= read -r line; do
    case $line/ in "$1"/*) if present "$line"; then printf '%s\n' "$line"; fi ;; esac
  done
}
