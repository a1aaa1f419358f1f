# shellcheck shell=sh
# Restores configuration, plugins and uploads: sh files BACKUP ROOT DATA SECRET
backup=$1 root=${2:?the parameter root is empty} data=$3 secret=$4
# shellcheck source=../lib/replace.sh
. "$ROTA_REPLACE_LIB"
# shellcheck source=../lib/skip.sh
. "$ROTA_SKIP_LIB"

name=$(basename "$data")
uploads=$(readlink -m "$backup/$name")

# for_saved DIRECTORY TYPES COMMAND...: runs it there for the names of the saved entries, so that other uploads cost no time.
for_saved() (cd "$1" && types=$2 && shift 2 && find "$uploads" -mindepth 1 -type "$types" -printf '%P\0' | xargs -0 -r "$@" -- 2>/dev/null)
listing() { for_saved "$1" f,l stat --printf '%s %Y %n\0' | LC_ALL=C sort -z; }
has_acls() { for_saved "$1" f,d ls -ldnq | grep -q '^..........+'; }

drop_skipped() {
  skipped_below "$data" | while IFS= read -r path; do
    parent=$(dirname "$uploads/$path")
    [ "$(readlink -m "$parent")" != "$parent" ] || discard "$uploads/$path" || exit 1
  done
}

copy_whole() {
  drop_skipped && listing "$data" >"$backup/.uploads" || return 1
  # shellcheck disable=SC2016 # for the inner shell
  listing "$uploads" | LC_ALL=C comm -z -23 - "$backup/.uploads" | cut -z -d ' ' -f 3- | xargs -0 -r sh -c '. "$ROTA_REPLACE_LIB"
    for file; do set_aside "$0/$file" || exit 1; done' "$data" && cp -au "$uploads/." "$data/" || return 1
  if has_acls "$uploads" || has_acls "$data"; then match_acls "$uploads" "$data" || return 1; fi
  sync -f "$data"
}

# With empty lists, only the names that the backup has are replaced. Nodes that share the uploads take turns, if their file system has locks.
merge_partial() {
  find "$uploads" -type f -name .rota-replaced-list -size +0 -exec truncate -s 0 {} + &&
    { flock 9 2>/dev/null || :; replace_path "$uploads" "$data"; } 9>>"$data/.rota-replaced-lock"
}

# Newer uploads can stay: the restored database does not refer to them.
restore_uploads() {
  replace_exposed=$(readlink -m "$data") && export replace_exposed && mkdir -p "$data" || return 1
  if is_partial "$uploads"; then merge_partial; else copy_whole; fi
}

# On a replaced host, the product's user may have another id.
former=$(stat -Lc %u "$backup/config" 2>/dev/null) && owner=$(stat -Lc %u "$root/config" 2>/dev/null) || former=0
if [ "$former" != 0 ] && [ "$former" != "$owner" ]; then chown -hR --from="$former" --reference="$root/config" "$backup" || exit 1; fi

# The current password may be newer than the backup.
saved_secret=$backup/$(basename "$(dirname "$secret")")/$(basename "$secret")
if [ -s "$secret" ] && [ -d "${saved_secret%/*}" ]; then cmp -s "$secret" "$saved_secret" || cp --preserve=all "$secret" "$saved_secret" || exit 1; fi
skip_as_backup "$backup" && note_skipped "$root/config" "$root/plugins" "$data" || exit 1
for part in config plugins; do is_left_out "$root/$part" || replace_path "$backup/$part" "$root/$part" || exit 1; done
case $name in
  config | plugins) ;;
  *) is_left_out "$data" || restore_uploads ;;
esac
