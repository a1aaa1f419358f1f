# shellcheck shell=sh
# Collects what a backup archives, and restores its data:
#   sh backup check DIRECTORY [SHARED VERSION PREVIOUS RESTORING]
#   sh backup collect DIRECTORY SHARED [WHEN MODE]
#   sh backup restorable|restore DIRECTORY
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
directory=$2
# ejabberd's unit may not be able to write anywhere else.
dump=${ROTA_DUMP_DIRECTORY:-$ROTA_SPOOL}/rota.backup
# The doctor may run check while a rehearsal makes its dump.
[ "$1" = check ] || trap 'as_user rm -rf "$dump" "$dump.read"' EXIT
trap 'exit 143' INT TERM

free_kb() { df -Pk "$1" | awk 'NR == 2 { print $4 }'; }
total() { awk '{ sum += $1 } END { printf "%.0f\n", sum }'; }
mnesia_kb() { sizes=$(mnesia_files "$spool" -printf '%k\n') && echo "$sizes" | total; }

# require_room PURPOSE SPOOL-KB DIRECTORY-KB
require_room() {
  if [ "$(stat -L -c %d "$spool")" = "$(stat -L -c %d "$directory")" ]; then set -- "$1" 0 $(($2 + $3)); fi
  [ "$(free_kb "$spool")" -ge "$2" ] || fail "$(($2 / 1024 + 1)) MB must be free at $spool for $1"
  [ "$(free_kb "$directory")" -ge "$3" ] || fail "$(($3 / 1024 + 1)) MB must be free at $directory for $1"
}

# Mnesia replaces files in the spool at any time. Of a directory, tar takes only the owner and the mode.
only_directories_changed() {
  [ -s "$directory/errors" ] || return 1
  while IFS= read -r complaint; do
    changed=${complaint%: file changed as we read it}
    [ "$changed" != "$complaint" ] && [ -d "${changed#tar: }" ] || return 1
  done <"$directory/errors"
}

# Copies a file or a tree below another directory, following links; a link that leads nowhere holds no data.
copy() {
  {
    # The parents keep their owners and modes too, so that the tree can be copied over a root directory.
    parent=$1
    while [ "$parent" != . ]; do parent=${parent%/*} && printf '%s\0' "$parent"; done
    LC_ALL=C find -L "$1" ! -type l ! -type s ! -type p -print0 2>"$directory/errors" ||
      # A loop of links hides no data.
      { [ -s "$directory/errors" ] && ! grep -v -e 'File system loop' -e 'Too many levels' "$directory/errors" >&2; } ||
      fail "cannot list all files of $PWD/$1 for the backup"
  } >"$directory/list"
  LC_ALL=C sort --zero-terminated --output "$directory/list" "$directory/list"
  LC_ALL=C tar --create --file "$directory/files.tar" --acls --xattrs --xattrs-include='*' --dereference --hard-dereference \
    --no-recursion --null --files-from "$directory/list" 2>"$directory/errors" || only_directories_changed || { cat "$directory/errors" >&2 && exit 1; }
  tar --extract --file "$directory/files.tar" --acls --xattrs --xattrs-include='*' --preserve-permissions --directory "$2"
}

copy_from_host() {
  cd "$ROTA_CONFIG"
  copy . "$directory/conf"
  units=
  [ -z "$ROTA_UNIT" ] || units=$(unit_property FragmentPath,DropInPaths)
  cd /
  {
    printf '%s\n' "$files"
    readlink -e "$ROTA_CONFIG/ejabberdctl.cfg" || true
    printf '%s\n' "$units" | tr ' ' '\n' | sed '/\/rota-maintenance.conf$/d'
  } | while IFS= read -r file; do
    if [ -r "$file" ]; then
      copy ".$(realpath "$(dirname "$file")")/$(basename "$file")" "$directory/node/files"
    elif [ -n "$file" ]; then
      echo "not in the backup, because the agent cannot read it: $file"
    fi
  done
}

copy_from_container() {
  compose copy "$ROTA_CONFIG/." "$directory/conf"
  printf '%s\n' "$files" | while IFS= read -r file; do
    if [ -n "$file" ]; then mkdir -p "$directory/node/files${file%/*}" && compose copy "$file" "$directory/node/files${file%/*}/" || exit 1; fi
  done
}

# Also notes what only the running node knows, for the backup after its stop.
dump_running() {
  as_user rm -rf "$dump"
  { output=$(ctl --no-timeout backup "$dump" 2>&1) && [ -s "$host_dump" ]; } || fail "ejabberdctl backup failed: $(printf '%s\n' "$output" | head -n 3)"
  # Mnesia restores a truncated file without complaint. Only an intact one comes out unchanged when it is rewritten.
  evaluate "$ROTA_BACKUP_ERL" Command=read "File=$dump"
  cmp "$host_dump" "$host_dump.read" || fail "the backup $dump is incomplete"
  as_user rm "$dump.read"
  as_user cat "$dump" >"$directory/rota.backup"
  files=$(evaluate "$ROTA_BACKUP_ERL" Command=files File=)
  installation=$(status installation)
  printf '%s\n' "$files" | store "$ROTA_STATE/backup-files"
  printf '%s\n' "$installation" | store "$ROTA_STATE/installation"
}

# The files of a stopped database are a backup as they are, and are copied much faster than Mnesia dumps them.
copy_stopped() {
  ! vm_pid >/dev/null || fail "$ROTA_NODE is still running"
  mkdir "$directory/mnesia"
  copy_mnesia "$spool" "$directory/mnesia"
  [ -s "$directory/mnesia/schema.DAT" ] || fail "there is no Mnesia database in $spool"
  files=$(cat "$ROTA_STATE/backup-files")
  installation=$(cat "$ROTA_STATE/installation")
}

# A full stop dumps its SQL databases while the nodes serve, and again after the last write. Both backups share the old messages.
dump_sql() {
  if [ "${3:-}" != full-stop ]; then
    sh "$ROTA_DATABASE" dump "$directory/node/sql" "$1"
    return
  fi
  export ROTA_MESSAGES_DIR="$ROTA_STATE/messages"
  if [ "$2" != stopped ]; then
    rm -rf "$ROTA_MESSAGES_DIR"
    sh "$ROTA_DATABASE" messages "$1" || { rm -rf "$ROTA_MESSAGES_DIR" && echo "warning: all messages will be dumped during the outage"; }
  fi
  sh "$ROTA_DATABASE" dump "$directory/node/sql" "$1"
  if [ -d "$ROTA_MESSAGES_DIR" ]; then ln -s "$ROTA_MESSAGES_DIR" "$directory/messages"; fi
}

from_backup() { ROTA_MESSAGES_DIR=$directory/messages sh "$ROTA_DATABASE" "$1" "$directory/node/sql"; }

saved_mnesia() { if [ -d "$directory/mnesia" ]; then echo mnesia; else echo rota.backup; fi; }

# The files travel through ejabberd's user, who must own them.
restore_files() {
  as_user rm -rf "$dump"
  as_user mkdir "$dump"
  tar --create --directory "$directory/mnesia" . | as_user tar -xof - -C "$dump"
  replace_offline "$ROTA_BACKUP_ERL" Command=restore-files "File=$dump"
}

spool=$(on_host "$ROTA_SPOOL")
host_dump=${ROTA_DUMP_DIRECTORY:-$spool}/rota.backup
case $1 in
  check)
    sql_sizes=$(sh "$ROTA_DATABASE" check "$directory" "${3-yes}")
    size=$(mnesia_kb)
    all=$((size + $(echo "$sql_sizes" | total)))
    if [ "${4:-}" != "${5:-}" ] && [ -z "${6:-}" ]; then
      # The archive, its unpacked content, and a copy of what that replaces.
      require_room 'the backup and its restore' $((2 * size)) $((3 * all))
    else
      # The spool's two copies are gone before the archive is made.
      require_room 'the backup' $((2 * size)) 0
      require_room 'the backup' 0 $((2 * all))
    fi
    ;;
  restorable)
    trap 'chmod -R u+w "$directory" && rm -r "$directory"' EXIT
    # The backup may be larger than the database is now.
    require_room 'the restore' $((2 * $(du -k --summarize "$directory/$(saved_mnesia)" | total))) "$(mnesia_kb)"
    from_backup restorable
    ;;
  collect)
    rm -rf "$directory"
    mkdir -p "$directory/conf" "$directory/node/files"
    if [ "${4:-}" = stopped ]; then copy_stopped; else dump_running; fi
    if in_compose; then copy_from_container; else copy_from_host; fi
    printf '%s\n' "$installation" >"$directory/node/installation"
    rm -f "$directory/errors" "$directory/list" "$directory/files.tar"
    shift 2
    dump_sql "$@"
    ;;
  restore)
    from_backup restorable
    if [ "$(saved_mnesia)" = mnesia ]; then
      restore_files
    else
      as_user rm -rf "$dump"
      as_user tee "$dump" <"$directory/rota.backup" >/dev/null
      replace_offline "$ROTA_BACKUP_ERL" Command=restore "File=$dump"
    fi
    as_user rm -f "$ROTA_SPOOL/rota.left"
    sync -f "$spool"
    from_backup restore
    ;;
  *) fail "unknown command $1" ;;
esac
