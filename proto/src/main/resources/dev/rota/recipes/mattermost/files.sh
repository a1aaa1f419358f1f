# shellcheck shell=sh
# Restores configuration, plugins and uploads: sh files BACKUP ROOT DATA SECRET
backup=$1 root=${2:?the parameter root is empty} data=$3 secret=$4
# shellcheck source=../lib/replace.sh
. "$ROTA_REPLACE_LIB"

listing() { find "$1/" -name '.rota-replaced-*' -prune -o ! -type d -printf '%s %Ts %P\0' | LC_ALL=C sort -z; }

# Uploaded files never change, so newer ones can stay: the restored database does not refer to them.
restore_uploads() {
  mkdir -p "$data" && listing "$data" >"$backup/.uploads" || return 1
  # shellcheck disable=SC2016 # for the inner shell
  listing "$1" | LC_ALL=C comm -z -23 - "$backup/.uploads" | cut -z -d ' ' -f 3- | xargs -0 -r sh -c '. "$ROTA_REPLACE_LIB"
    replace_exposed=$(readlink -m "$0")
    for file; do set_aside "$0/$file" || exit 1; done' "$data" &&
    cp -au "$1/." "$data/" && match_acls "$1" "$data" && sync -f "$data"
}

# The current password may be newer than the backup.
saved_secret=$backup/$(basename "$(dirname "$secret")")/$(basename "$secret")
if [ -s "$secret" ] && [ -d "${saved_secret%/*}" ]; then cmp -s "$secret" "$saved_secret" || cp --preserve=all "$secret" "$saved_secret" || exit 1; fi
for part in config plugins; do replace_path "$backup/$part" "$root/$part" || exit 1; done
name=$(basename "$data")
case $name in
  config | plugins) ;;
  *) restore_uploads "$backup/$name" ;;
esac
