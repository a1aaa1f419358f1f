# shellcheck shell=sh
# Restores configuration, plugins and uploads: sh files BACKUP ROOT DATA SECRET
backup=$1 root=${2:?the parameter root is empty} data=$3 secret=$4

# The current password may be newer than the backup.
kept=$backup/$(basename "$(dirname "$secret")")
if [ -s "$secret" ] && [ -d "$kept" ]; then cp -p "$secret" "$kept/" || exit 1; fi
for part in config plugins; do
  mkdir -p "$root/$part" && find "$root/$part/" -mindepth 1 -delete && cp -a "$backup/$part/." "$root/$part/" || exit 1
done
# Uploaded files never change, so newer ones can stay: the restored database does not refer to them.
name=$(basename "$data")
case $name in
  config | plugins) ;;
  *) mkdir -p "$data" && cp -a "$backup/$name/." "$data/" && sync -f "$data" ;;
esac && sync -f "$root"
