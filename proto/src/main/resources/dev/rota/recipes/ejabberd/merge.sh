# shellcheck shell=sh
# Compares the Mnesia files that a restore has replaced with its backup, and returns the difference: sh merge COMMAND PROGRAM [UNPACKED-BACKUP]
# In $ROTA_REPLACED_DIR, restored has that backup until the two are compared. Then mergeable has the rows that are still to be returned.
set -eu
[ -n "${ROTA_REPLACED_DIR:-}" ] || exit 0
# shellcheck source-path=SCRIPTDIR source=common.sh
. "$ROTA_COMMON"
erlang=$2 copy=$ROTA_REPLACED_DIR
# ejabberd can read neither the replaced data nor, in a container, the agent's directory.
work=$ROTA_SPOOL/${copy##*/}

has_sql() { set -- "$copy"/*-*.1 && [ -d "$1" ]; }

# Takes over the program's result, also that of a call which was interrupted.
collect() {
  if as_user test -f "$work/remaining"; then
    as_user cat "$work/remaining" >"$copy/remaining" && summary=$(as_user cat "$work/summary") || return
    if has_sql; then others='other tables and the SQL dump'; else others='other tables'; fi
    echo "$summary; $others were not compared" | store "$copy/beyond.txt"
    if [ -s "$copy/remaining" ]; then store "$copy/mergeable" <"$copy/remaining"; else rm -f "$copy/mergeable"; fi
    rm -rf "$copy/remaining" "$copy/restored" && sync "$copy"
  fi
  as_user rm -rf "$work"
}

# lend DIRECTORY FILE...: copies those that exist into a new directory.
lend() {
  lent=$1
  shift
  needed=$(($(du -Lck "$@" 2>/dev/null | awk 'END { print $1 }') * 2 / 1024 + 200))
  [ "$(df -Pm "$(on_host "$ROTA_SPOOL")" | awk 'NR == 2 { print $4 }')" -ge "$needed" ] || fail "$needed MB must be free at $ROTA_SPOOL"
  as_user mkdir -m 700 "$lent"
  for file; do
    if [ -f "$file" ] && [ ! -L "$file" ]; then as_user tee "$lent/${file##*/}" <"$file" >/dev/null; fi
  done
}

lend_tables() { lend "$work/$1" "$2/rota.backup" "$2/schema.DAT" "$2"/*.LOG "$2"/passwd.D* "$2"/roster.D* "$2"/offline_msg.D*; }

# A backup has a dump, or the files of the stopped database.
link_backup() {
  rm -rf "$copy/restored" "$copy/linking"
  mkdir "$copy/linking"
  if [ -d "$1/mnesia" ]; then ln "$1/mnesia"/* "$copy/linking"; else ln "$1/rota.backup" "$copy/linking"; fi
  mv "$copy/linking" "$copy/restored"
}

begin() {
  collect
  trap collect EXIT
  trap 'exit 143' INT TERM
}

compare() {
  as_user mkdir -m 700 "$work"
  lend_tables replaced "$copy/mnesia.1"
  lend_tables restored "$copy/restored"
  evaluate_installed "$erlang" Command=compare "Work=$work"
  collect
}

case $1 in
  # During the outage, so it copies nothing.
  remember) [ ! -d "$copy/mnesia.1" ] || link_backup "$3" ;;
  # The service is up again, so a failure must not hold the rollback.
  describe)
    if [ -d "$copy/restored" ] && ! cause=$(timeout 200 sh "$0" compare "$erlang" 2>&1); then
      echo "warning: cannot compare the replaced data: ${cause:-it takes too long}"
      echo "unknown, because the comparison has failed; 'rota nodes merge-data' repeats it" >"$copy/beyond.txt"
    fi
    ;;
  compare) begin; compare ;;
  merge)
    begin
    [ ! -d "$copy/restored" ] || compare
    # Without the backup, a row that users have deleted or fetched since looks like one that was lost.
    [ -f "$copy/beyond.txt" ] || fail "this copy was not compared with a restored backup, so its lost rows are unknown; merge the complete copy instead"
    if [ -f "$copy/mergeable" ]; then
      lend "$work" "$copy/mergeable"
      result=$(evaluate "$erlang" Command=merge "Work=$work")
      collect
      [ ! -f "$copy/mergeable" ] || fail "$result"
      echo "$result"
    elif has_sql; then
      fail "Mnesia lacks nothing, and an SQL database cannot be merged; its dump is in $copy"
    else
      echo "no account, roster entry or offline message is left to return"
    fi
    ;;
  *) fail "unknown command $1" ;;
esac
