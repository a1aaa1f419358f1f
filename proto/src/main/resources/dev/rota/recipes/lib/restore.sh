# shellcheck shell=sh disable=SC2154 # the caller sets the variables below
# Restores data that nodes share. All nodes restore at the same time: the first to claim the hop in the table rota_restore uses its
# backup, and the others wait. Needs database.sh, replace.sh, and:
#   restored   the unpacked backup
#   hop, node  the ids of the hop and of this node

# The current password may be newer than the backup, and an interrupted restore may have removed its file. Changes $secret.
keep_secret() {
  saved_secret=$restored/$(basename "$(dirname "$secret")")/$(basename "$secret")
  if [ ! -s "$secret" ]; then
    secret=$saved_secret
  elif [ -f "$saved_secret" ]; then
    cmp -s "$secret" "$saved_secret" || cp --preserve=all "$secret" "$saved_secret" || exit 1
    secret=$saved_secret
  fi
}

# Whether all in a directory can be copied and moved; lost+found and snapshots are the file system's, and a server deletes files meanwhile.
require_access() {
  # The exit status of the search is useless while files come and go.
  find / -prune -readable >/dev/null || { echo "error: cannot check access to $1: install GNU findutils"; exit 1; }
  # shellcheck disable=SC2034 # find_unskipped reads it
  other=$(skipped=$(snapshot_directories "${1%/}")$newline${replace_skipped:-} && find_unskipped "${1%/}/" -name '.rota-replaced-*' -prune -o -name lost+found ! -readable -prune -o \( -type d ! \( -readable -writable -executable \) -o -type f ! -readable \) \
    -exec test -e {} \; -print -quit)
  [ ! -d "$1" ] || { [ -r "$1" ] && [ -w "$1" ] && [ -x "$1" ]; } || other=$1/
  [ -z "$other" ] || { echo "error: $(id -un), who restores backups, cannot replace $other: give it to that user (chown, chmod), or move it away"; exit 1; }
}

# require_replaceable DIRECTORY [SAVED]: a partial restore does not search the whole directory, because that would prolong the outage.
require_replaceable() {
  # An empty parameter would be the root directory.
  case $1 in
    /?*) ;;
    *) echo "error: '$1' is not a directory that can be restored"; exit 1 ;;
  esac
  case $(readlink -m "$restored")/ in
    "$(readlink -m "$1")"/*) echo "error: $restored, where a backup is unpacked, is inside $1 and would be replaced with it: choose another location"; exit 1 ;;
  esac
  [ ! -e "$1" ] || ! has_acl "$1/" || require_setfacl "$1" || exit 1
  is_partial "${2:-/nowhere}" || require_access "$1"
}

# An SQLite file in $directory that has another application's tables takes the place of the saved one. database_restore then restores the rest.
keep_other_tables() (
  [ "${type:-}" = sqlite ] || exit 0
  file=$(readlink -m "${database:-/}") inside=$(readlink -m "$directory")/
  case $file in "$inside"*) file=$saved/${file#"$inside"} ;; *) exit 0 ;; esac
  # A partial backup lacks the file if only its log has changed.
  model=$file
  [ -f "$file" ] || ! is_partial "${file%/*}" || model=$database
  [ -f "$model" ] && sqlite_is_shared || exit 0
  rm -f "$file-wal" "$file-shm" "$file-journal" && sqlite_export >"$file.rota-current" &&
    cp --attributes-only --preserve=all "$model" "$file.rota-current" && mv "$file.rota-current" "$file"
)

# restore_directory DIRECTORY SAVED: replaces only the content, as the directory may be a link or a mount. A marker tells other nodes.
restore_directory() {
  directory=$1 saved=$2
  if [ ! -d "$restored" ] || [ ! -x "$restored" ]; then echo "error: $(id -un) cannot read the unpacked backup $restored"; exit 1; fi
  # Not every backup has every directory.
  if [ ! -d "$saved" ] || [ "$(cat "$directory/.rota-restore" 2>/dev/null)" = "$hop" ]; then return; fi
  require_replaceable "$directory" "$saved"
  # A directory that is restored read-only could not be replaced by the next attempt.
  find "$saved/" -type d -readable ! -writable -exec chmod u+w {} + 2>/dev/null
  require_access "$saved"
  find "$saved/" -name lost+found ! -readable -prune -exec rmdir {} + 2>/dev/null
  echo "== $directory"
  keep_other_tables || exit 1
  replace_path "$saved" "$directory" || exit 1
  # The backup may have an earlier marker, to which this one is linked now.
  rm -f "$directory/.rota-restore" && echo "$hop" >"$directory/.rota-restore" || exit 1
}

restore_directories() { for one; do restore_directory "$one" "$restored/$(basename "$one")"; done; }

claim() {
  case $type in
    postgresql) ignore='' conflict='ON CONFLICT DO NOTHING' quiet='SET client_min_messages = warning;' ;;
    *) ignore=IGNORE conflict='' quiet='' ;;
  esac
  echo "$quiet CREATE TABLE IF NOT EXISTS rota_restore (hop varchar(190) PRIMARY KEY, node varchar(190), done int);
    INSERT $ignore INTO rota_restore VALUES ('$hop', '$node', 0) $conflict;" | database_sql
}

claim_column() { echo "SELECT $1 FROM rota_restore WHERE hop = '$hop';" | database_sql; }

# restore_once COMMAND...: returns when the command has succeeded on one node. After a failure, a waiting node takes over.
restore_once() {
  announced=
  while :; do
    # PostgreSQL fails when two nodes create the table at the same moment.
    { claim || claim; } && claimant=$(claim_column node) && finished=$(claim_column 'done') || exit 1
    [ "$finished" != 1 ] || return 0
    [ "$claimant" != "$node" ] || break
    [ "$claimant" = "$announced" ] || echo "$claimant is restoring the database"
    announced=$claimant
    sleep 1
  done
  if ("$@") && echo "UPDATE rota_restore SET done = 1 WHERE hop = '$hop';" | database_sql; then return; fi
  echo "DELETE FROM rota_restore WHERE hop = '$hop' AND done = 0;" | database_sql
  exit 1
}

# remove_markers DIRECTORY...
remove_markers() {
  for directory; do rm -f "$directory/.rota-restore"; done
  [ "$type" = sqlite ] || echo 'DROP TABLE IF EXISTS rota_restore;' | database_sql
}
