# shellcheck shell=sh
# The parameter skip on a host: ROTA_SKIP has paths that are neither backed up nor restored. Under Compose, the agent applies it.
# Sets replace_skipped (see replace.sh). The action archive reads ROTA_SKIP_LIST, and puts it into the backup.

# A link stands for itself and for its target.
replace_skipped=$(
  [ -z "${ROTA_COMPOSE_SERVICE:-}" ] || exit 0
  set -f
  for path in ${ROTA_SKIP:-}; do
    case $path in /*) readlink -m "$path" && parent=$(readlink -m "$(dirname "$path")") && realpath -ms "$parent/$(basename "$path")" ;; esac
  done | sort -u
)

# is_left_out PATH: whether it is a skipped path, or inside one.
is_left_out() (
  [ -n "$replace_skipped" ] || exit 1
  real=$(readlink -m "$1")
  while IFS= read -r path; do
    case $real/ in "${path%/}"/*) exit 0 ;; esac
  done <<END
$replace_skipped
END
  exit 1
)

# skipped_below DIRECTORY: the skipped paths inside it, relative to it.
skipped_below() (
  real=$(readlink -m "$1")
  printf '%s\n' "$replace_skipped" | while IFS= read -r path; do
    case $path in "$real"/?*) printf '%s\n' "${path#"$real"/}" ;; esac
  done
)

# with_unskipped COMMAND DIRECTORY...: runs the command with the directories that are not left out.
with_unskipped() {
  unskipped_command=$1
  shift
  for one; do
    shift
    is_left_out "$one" || set -- "$@" "$one"
  done
  "$unskipped_command" "$@"
}

# write_skip_list DIRECTORY...: for a backup of these directories. An archive has each of its paths, so one that is left out is saved empty.
write_skip_list() (
  set -f
  for path in ${ROTA_SKIP:-}; do
    case $path in /*) ;; *) echo "error: the parameter skip has '$path', which is no absolute path" && exit 1 ;; esac
  done
  mkdir -p "${ROTA_SKIP_LIST%/*}" && partial=$(mktemp "$ROTA_SKIP_LIST.XXXXXX") || exit 1
  trap 'rm -f "$partial"' EXIT
  [ -z "$replace_skipped" ] || printf '%s\n' "$replace_skipped" >"$partial" || exit 1
  printf '%s\n' "$replace_skipped" | xargs -r -d '\n' stat -c '# %i %W %n' -- >>"$partial" 2>/dev/null
  for directory; do
    if [ -d "$directory" ] && is_left_out "$directory"; then find "$(readlink -e "$directory")" -mindepth 1 -maxdepth 1 >>"$partial" || exit 1; fi
  done
  mv "$partial" "$ROTA_SKIP_LIST"
)

# skip_as_backup RESTORED: the parameter may have changed, and a restore must not take away what the unpacked backup has left out.
skip_as_backup() {
  if [ -z "${ROTA_COMPOSE_SERVICE:-}" ] && [ -e "$1/.rota-skip" ]; then
    left_out=$(cat "$1/.rota-skip") || exit 1
    # shellcheck disable=SC2034 # replace.sh reads it
    replace_unsaved=$(printf '%s\n' "$left_out" | grep -a '^#')
    replace_skipped=$(printf '%s\n' "$replace_skipped" "$left_out" | grep -a '^/' | sort -u)
  fi
}

# note_skipped DIRECTORY...: tells the rollback's result what stays in them. Needs replace.sh.
note_skipped() (
  for directory; do
    if is_left_out "$directory"; then printf '%s\n' "$directory"; else skipped_below "$directory" | while IFS= read -r path; do printf '%s\n' "$directory/$path"; done; fi
  done | sort -u | while IFS= read -r path; do restore_note "$path was not restored, because of the parameter skip" || exit 1; done
)

# report_directory DIRECTORY NAME DETAIL: the inventory's lines for a directory of the backup. The caller defines "place STATE NAME DETAIL".
report_directory() {
  if is_left_out "$1"; then place uncovered "$2" "$3, in the parameter skip" && return; fi
  place restored "$2" "$3"
  skipped_below "$1" | while IFS= read -r path; do place uncovered "$1/$path" 'in the parameter skip'; done
}
