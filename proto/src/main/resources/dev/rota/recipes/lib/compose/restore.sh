# shellcheck shell=sh disable=SC2154,SC2034 # project.sh comes first, and replace.sh reads the variables
# Which mounts a rollback restores, and how.
#   ROTA_COMPOSE_RESTORE_SHARED   paths in containers whose mounts are restored although other containers can write to them
#   ROTA_SPARED_MOUNTS            |SERVICE:PATH|...| for the mounts that the plan does not restore; it restores all others
# Without the latter, $state/shared lists the mounts that were found to be shared since the rollout's check.

# inspect_existing KIND FORMAT: for the names on standard input. Other projects remove theirs at any time.
inspect_existing() (
  { problems=$(xargs -r docker "$1" inspect --format "$2" 2>&1 >&3) && exit; } 3>&1
  if [ -z "$problems" ] || printf '%s\n' "$problems" | grep . | grep -qiv 'no such'; then fail "cannot inspect the host's ${1}s: $problems"; fi
)

# foreign_mounts SERVICES [--all]: CONTAINER|SOURCE|WRITABLE for all running containers of the host but those of these services.
foreign_mounts() (
  ids=$(docker ps --quiet ${2:+"$2"}) || fail "the container engine does not answer"
  found=$(echo "$ids" | inspect_existing container "{{range .Mounts}}{{index . \"Name\"}}|{{.Type}}|{{urlquery (index \$.Config.Labels \"$label.project\")}}/{{urlquery (index \$.Config.Labels \"$label.service\")}}/{{urlquery (index \$.Config.Labels \"$label.oneoff\")}}|{{\$.Name}}|{{.Source}}|{{.RW}}
{{end}}") || exit
  for each in $1; do found=$(printf '%s\n' "$found" | grep -vF "|$project/$each/False|" || true); done
  bound=$(printf '%s\n' "$found" | sed -n 's/|volume|.*//p' | inspect_existing volume '{{.Name}}|{{index .Options "type"}}|{{index .Options "device"}}') || exit
  printf '%s\n' "$found" | while IFS='|' read -r volume _ _ name source writable; do
    case $newline$bound in *"$newline$volume|none|/"*) source=$newline$bound && source=${source#*"$newline$volume|none|"} && source=${source%%"$newline"*} ;; esac
    [ -z "$source" ] || printf '%s\n' "${name#/}|$(readlink -m "$source")|$writable"
  done
)

# shared_mounts SAVED SKIPPED FOREIGN: SERVICE|PATH|CONTAINER for each saved mount that such a container can write to.
shared_mounts() {
  printf '%s\n' "$2" - "$3" - "$1" | awk -F '|' '
    function within(inner, outer) { return outer == "/" || index(inner "/", outer "/") == 1 }
    function reaches(source, mount,  path) {
      for (path in skipped) if (within(source, path) && within(path, mount)) return 0
      return within(source, mount) || within(mount, source)
    }
    $0 == "-" { part++; next }
    !NF { next }
    part == 0 { skipped[$0] }
    part == 1 && $3 == "true" { name[++count] = $1; source[count] = $2 }
    part == 2 { for (i = 1; i <= count; i++) if (reaches(source[i], $3)) { print $1 "|" $2 "|" name[i]; break } }'
}

# outside_writer SERVICE PATH: the container in $shared for which that mount is not restored, if any.
outside_writer() {
  among "$2" "${ROTA_COMPOSE_RESTORE_SHARED:-}" ||
    printf '%s\n' "$shared" | awk -F '|' -v owner="$1" -v path="$2" '$1 == owner && $2 == path { print $3; exit }'
}

shared_remedy() {
  if [ -n "${ROTA_COMPOSE_RESTORE_SHARED+set}" ]; then echo "add $1 to the parameter restore_shared"; else echo "stop that container"; fi
}

# Whether the plan spares SERVICE:PATH. It has *** in place of a secret in a name.
plan_spares() (
  set -f
  IFS='|'
  for planned in ${ROTA_SPARED_MOUNTS:-}; do
    case $planned in
      "$1") return 0 ;;
      *'***'*) case $1 in "${planned%%\*\*\**}"*"${planned##*\*\*\*}") return 0 ;; esac ;;
    esac
  done
  return 1
)

# is_spared SERVICE PATH
is_spared() {
  if plan_spares "$1:$2"; then ! among "$2" "${ROTA_COMPOSE_RESTORE_SHARED:-}"; else [ -n "$(outside_writer "$1" "$2")" ]; fi
}

# Restoring only some of the planned mounts would start the old release on a mixture of old and new data.
require_planned_mounts() {
  printf '%s\n' "$shared" | while IFS='|' read -r owner path writer; do
    if plan_spares "$owner:$path"; then continue; fi
    [ -z "$owner" ] || ! is_spared "$owner" "$path" ||
      fail "the container $writer can now write to $owner:$path, which the plan restores in a rollback. Stop that container to have its files there replaced too, or plan again"
  done
}

# survey_mounts CONFIGURATION MOUNTS SAVED: prints warnings, and rota_mount=SERVICE:PATH|SIZE|WRITER for each saved mount.
survey_mounts() (
  skipped=$(skipped_paths "$2") && own=$(companions "$1") && foreign=$(foreign_mounts "$own") && existing=$(foreign_mounts "$own" --all) || exit
  shared=$(shared_mounts "$3" "$skipped" "$foreign") possible=$(shared_mounts "$3" "$skipped" "$existing")
  # A size that takes longer is left out.
  # shellcheck disable=SC2016 # for the inner shell
  sizes=$(printf '%s\n' "$3" | cut -d '|' -f 3 | xargs -r -d '\n' -n 1 -P 16 timeout 2 sh -c \
    'exec du -shl --apparent-size --exclude=".rota-replaced-*" -X - "$1" <<END
$0
END' "$skipped" 2>/dev/null || true)
  while IFS='|' read -r owner path source _; do
    [ -n "$owner" ] || continue
    size=$(printf '%s\n' "$sizes" | awk -F '\t' -v source="$source" '$2 == source { sub(/[A-Z]?$/, " &B", $1); print $1 }')
    writer=$(outside_writer "$owner" "$path")
    printf '%s\n' "rota_mount=$owner:$path|$size|$writer"
    if [ -z "$writer" ]; then
      stopped=$(shared=$possible outside_writer "$owner" "$path")
      [ -z "$stopped" ] || echo "warning=a rollback also replaces what the stopped container $stopped has written to $owner:$path; to prevent that, add $path to skip"
      continue
    fi
    echo "warning=a rollback does not restore $owner:$path${size:+ ($size)}, because the container $writer can write to it. If it holds the service's own data, the old release may fail on what the new one leaves there: $(shared_remedy "$path"). Otherwise add it to skip"
  done <<END
$3
END
)

# look_at_mounts: updates $state/volumes and $state/shared, and sets $current, $shared and the lists for replace.sh.
look_at_mounts() {
  all=$(configuration)
  # A retry may find no container.
  [ -z "$(containers "$service" --all)" ] || link_volumes "$all"
  current=$(cat "$state/volumes/mounts.txt")
  replace_skipped=$(cat "$state/volumes/.rota-skip" 2>/dev/null || true)
  foreign=$(foreign_mounts "$(companions "$all")")
  shared=$(shared_mounts "$current" "$replace_skipped" "$foreign")
  if [ -n "${ROTA_SPARED_MOUNTS:-}" ]; then
    require_planned_mounts
  else
    shared=$({ cat "$state/shared" 2>/dev/null || true; printf '%s\n' "$shared"; } | sort -u)
    printf '%s\n' "$shared" | store "$state/shared"
  fi
  replace_pinned=$(printf '%s\n' "$foreign" | cut -d '|' -f 2)
  replace_exposed=$replace_skipped$newline$(printf '%s\n' "$current" | cut -d '|' -f 3)
}

# restore_targets begin|continue|DIRECTORY: prints omit=ENTRY for what the agent need not unpack from a backup. It checks a hop with begin,
# and the rollback of a turn with continue. In the directory that it is about to unpack into, each mount gets a link to its own file system.
restore_targets() {
  restoring=''
  case $1 in begin) rm -f "$state/shared" ;; /*) restoring=yes ;; esac
  look_at_mounts
  sed 's/^/omit=/' "$state/skipped-mounts" 2>/dev/null || true
  printf '%s\n' "$current" | while IFS='|' read -r owner path source _; do
    [ -n "$owner" ] || continue
    name=$(entry_name "$owner" "$path")
    if is_spared "$owner" "$path"; then printf 'omit=%s\n' "$name" && continue; fi
    printf '%s\n' "$replace_skipped" | while IFS= read -r inner; do
      case $inner in "$source"/*) printf 'omit=%s\n' "$name${inner#"$source"}" ;; esac
    done
    [ -z "$restoring" ] || [ ! -d "$source" ] || unpack_beside "$source" "$1/$name"
  done
}

# current_source SERVICE PATH
current_source() { printf '%s\n' "$current" | awk -F '|' -v owner="$1" -v path="$2" '$1 == owner && $2 == path { print $3 }'; }

# restore_volumes DIRECTORY: replaces the content of each mount with that of an unpacked backup. The mounts themselves stay.
restore_volumes() {
  restoring=yes unpacked=$1
  trap 'discard_unpacked "$unpacked"' EXIT
  # After a reboot the agent repeats this command alone.
  [ -f "$1/mounts.txt" ] || [ ! -f "$1/mounts.done" ] || return 0
  fence "$(cat "$state/stopped" 2>/dev/null || true)"
  require_stopped
  [ -f "$1/mounts.txt" ] || fail "the backup was not made of a Compose service"
  look_at_mounts
  require_same_mounts "$1"
  replace_mounts "$1"
  mv "$1/mounts.txt" "$1/mounts.done"
  sync "$1"
}

require_same_mounts() {
  while IFS='|' read -r owner path before _; do
    if [ -z "$owner" ] || grep -sqxF -- "$(entry_name "$owner" "$path")" "$state/skipped-mounts"; then continue; fi
    now=$(current_source "$owner" "$path")
    [ -n "$now" ] || fail "the backup has the mount $path of the service $owner, but the service no longer does"
    [ "$now" = "$before" ] || [ "$now" = "$(readlink -f "$before")" ] ||
      fail "$path of the service $owner was backed up from $before, and is now $now, which a restore would overwrite. Undo that edit and run 'docker compose create'; or if the data has only moved, link the old path to the new"
  done <"$1/mounts.txt"
}

replace_mounts() {
  # What was skipped then is not in the backup.
  [ ! -f "$1/.rota-skip" ] || replace_skipped=$replace_skipped$newline$(sed '/^$/d' "$1/.rota-skip" | xargs -r -d '\n' readlink -m)
  printf '%s\n' "$current" | while IFS='|' read -r owner path source _; do
    [ -n "$owner" ] || continue
    saved=$1/$(entry_name "$owner" "$path") writer=$(outside_writer "$owner" "$path")
    if [ -n "$writer" ]; then
      restore_note "$owner:$path was not restored, because the container $writer can write to it; it still has what the new release wrote"
    elif ! cut -d '|' -f 1,2 "$1/mounts.txt" | grep -qxF -- "$owner|$path"; then
      restore_note "$owner:$path was not restored, because it is not in the backup"
    elif is_spared "$owner" "$path"; then
      restore_note "$owner:$path was not restored, as planned; it still has what the new release wrote"
    else
      replace_path "$saved" "$source"
    fi
  done
}
